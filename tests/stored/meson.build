# SPDX-License-Identifier: GPL-3.0-or-later
# Whole productions that earlier releases wrote, each with the script that checks it.
foreach release, script : {'4a770ed': 'check-4a770ed.sh', 'c955554': 'check.sh',
                           '58d9246': 'check-58d9246.sh', 'b0c5f61': 'check-b0c5f61.sh',
                           'fe8bb14': 'check-fe8bb14.sh', '8f0770b': 'check-8f0770b.sh',
                           'd975cd1': 'check-d975cd1.sh', '96cae1c': 'check-96cae1c.sh'}
  test('stored ' + release, find_program('test_production.sh'), args: script, suite: 'stored',
    protocol: 'tap', timeout: 1200, priority: 100, depends: safelight,
    env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root(),
          'MALLOC_PERTURB_': '0'})
endforeach

# Sets of disks and updated disks, read by the script of recover.md.
test('stored sets_recover', find_program('test_disk_sets.py'), args: safelight,
  suite: 'stored', protocol: 'tap', timeout: 3600,
  env: {'PYTHONDONTWRITEBYTECODE': '1', 'MALLOC_PERTURB_': '0'})
