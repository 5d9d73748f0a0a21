# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['look']
main_tests = ['run']
# Real file systems are mounted for it.
real = executable('test_clear_real', 'test_real.c', include_directories: '..',
  dependencies: module_dep[module])
test('clear real', real, protocol: 'tap', suite: 'root', timeout: 600)
test('clear fat', find_program('test_fat.sh'), args: real, protocol: 'tap',
  suite: 'root', timeout: 600)
