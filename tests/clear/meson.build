# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['preconditions']
main_tests = ['overwrite']
# Real file systems are mounted for it.
real = executable('test_clear_disk_images', 'test_disk_images.c', include_directories: '..',
  dependencies: module_dep[module])
test('clear disk_images', real, protocol: 'tap', suite: 'root', timeout: 600)
test('clear fat', find_program('test_fat.sh'), args: real, protocol: 'tap',
  suite: 'root', timeout: 600)
