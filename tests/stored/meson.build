# SPDX-License-Identifier: GPL-3.0-or-later
# Whole productions that earlier releases wrote, each with the script that checks it.
foreach release, script : {'4a770ed': 'check-4a770ed.sh', 'c955554': 'check.sh',
                           '58d9246': 'check-58d9246.sh', 'b0c5f61': 'check-b0c5f61.sh'}
  test('stored ' + release, find_program('test_production.sh'), args: script, suite: 'stored',
    protocol: 'tap', timeout: 1200, priority: 100, depends: safelight,
    env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root(),
          'MALLOC_PERTURB_': '0'})
endforeach
