# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['bar', 'built_in_disks', 'find_keys', 'message', 'motion_json', 'out', 'panel',
              'question', 'request_text', 'signals', 'wrap']
test('cli options', find_program('test_options.py'), suite: ['unit', 'main'], protocol: 'tap',
  timeout: 300, env: program_path)
