# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['sticks']
test('disktest loop', find_program('test_loop.py'), protocol: 'tap', suite: 'root', timeout: 600,
  env: {'SAFELIGHT': meson.project_build_root() / 'safelight'})
