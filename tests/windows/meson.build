# SPDX-License-Identifier: GPL-3.0-or-later
# safelight.exe under Wine. ./check runs windows/build first.
foreach name : ['bad_input', 'browser_start', 'evening',
                'linux_interop', 'build', 'console', 'disks', 'journeys', 'large_clip',
                'no_guard', 'os', 'parcels', 'paths', 'stored', 'verdict', 'window']
  test('windows ' + name, find_program('test_' + name + '.py'), protocol: 'tap', timeout: 2400,
    suite: name == 'window' ? ['wine', 'browser'] : 'wine', priority: 100, depends: safelight,
    env: {'SAFELIGHT': safelight.full_path(), 'MALLOC_PERTURB_': '0'})
endforeach
# The script that also runs on Windows itself.
test('windows laptop', find_program('test_laptop.py'), suite: 'wine', protocol: 'tap',
  timeout: 2400, env: {'MALLOC_PERTURB_': '0'})
test('windows laptop_exfat', find_program('test_laptop.py'), args: '--exfat',
  suite: ['wine', 'root'], protocol: 'tap', timeout: 2400, env: {'MALLOC_PERTURB_': '0'})
test('windows erase', find_program('test_erase.py'), suite: ['wine', 'root'], protocol: 'tap',
  timeout: 2400, env: {'MALLOC_PERTURB_': '0'})
