# SPDX-License-Identifier: GPL-3.0-or-later
# Pages for browsers, in a browser. They are skipped where page/build made none.
test('sheet_markdown', find_program('test_sheet_markdown.py'), suite: ['unit', 'main'],
  protocol: 'tap')
if 'cli' in module_dep
  foreach page : ['signatures', 'trustee', 'hand_over', 'trustee_seizure', 'testimony',
                  'testimony_seizure', 'testimony_year', 'joint_letter', 'trustee_setup', 'webkit']
    test('page ' + page, find_program('test_' + page + '.py'), suite: ['long', 'browser'],
      protocol: 'tap', timeout: 1200, depends: safelight,
      env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root()})
  endforeach
  # app.html, through its screens, and its engine alone. Mounts and networks take root.
  foreach part, suite : {'shell': 'long', 'film': 'long', 'firefox': 'long', 'disks': 'root',
                         'keepers': 'long', 'messages': 'long', 'scanner': 'long', 'lock': 'long',
                         'engine': 'long', 'network': 'root', 'people': 'long', 'parcels': 'long',
                         'team': 'long', 'answers': 'long', 'join': 'long', 'setup': 'long',
                         'editor': 'long', 'raid': 'long', 'computer': 'root',
                         'abroad': 'long', 'clicks': 'long', 'sets': 'long', 'shoot': 'long',
                         'unlock': 'long', 'webkit': 'long', 'proxies': 'long',
                         'evening': 'long', 'routine': 'long', 'mishaps': 'long',
                         'late_closes': 'long', 'whole': 'long', 'wrap': 'long',
                         'testimony_engine': 'long',
                         'old_kit': 'long', 'entrust': 'long', 'erase': 'root',
                         'archive': 'long', 'exchange': 'long', 'small_files': 'long'}
    test('app ' + part, find_program('test_app_' + part + '.py'), suite: [suite, 'browser'],
      protocol: 'tap', timeout: 2400, depends: safelight,
      env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root()})
  endforeach
  # The script that also runs on a Mac, where there is no native program.
  test('app laptop', find_program('test_app_laptop.py'), suite: ['long', 'browser'],
    protocol: 'tap', timeout: 2400)
  # The window of `safelight web`. Its cards and disks are mounted, which takes root.
  foreach part : ['server', 'practice', 'team', 'disks', 'raid', 'offload', 'setup', 'alone',
                  'film', 'health', 'people', 'home', 'arrest', 'proxies']
    test('window ' + part, find_program('test_web_' + part + '.py'), suite: ['root', 'browser'],
      protocol: 'tap', timeout: 2400, depends: safelight,
      env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root()})
  endforeach
  foreach name, suite : {'web_keepers': ['root', 'browser'], 'keeper_try': 'long',
                         'publish': ['root', 'browser'], 'every_screen': ['root', 'browser'],
                         'testimony_screens': ['root', 'browser']}
    test(name.replace('web_', 'window ').replace('_', ' '), find_program('test_' + name + '.py'),
      suite: suite, protocol: 'tap', timeout: 2400, depends: safelight,
      env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root()})
  endforeach
  test('long journal', find_program('test_long_journal.py'), suite: ['root', 'browser'],
    protocol: 'tap', timeout: 2400, depends: [safelight, bench_rolls],
    env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root(),
          'SL_ROLLS': bench_rolls.full_path()})
  test('app offload', find_program('test_app_offload.py'), suite: ['root', 'browser'],
    protocol: 'tap', timeout: 2400, depends: safelight,
    env: {'SAFELIGHT': safelight.full_path(), 'SL_SOURCE': meson.project_source_root()})
endif
