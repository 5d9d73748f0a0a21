# SPDX-License-Identifier: GPL-3.0-or-later
# Tests of the repository itself: the checkers find their faults, the public headers suit any C and
# C++ compiler, and an installation can be removed again.
test('checkers', find_program('test_checkers.py'), args: [meson.project_source_root()],
  suite: 'long', protocol: 'tap', timeout: 120)
test('compare_objects', find_program('test_compare_objects.py'),
  args: [meson.project_source_root()], suite: 'long', protocol: 'tap', timeout: 120)
test('prover', find_program('test_proofs.py'), args: [meson.project_source_root()],
  suite: 'long', protocol: 'tap', timeout: 900)
test('public_headers', find_program('test_public_headers.sh'), args: [meson.project_source_root()],
  suite: 'long', protocol: 'tap', timeout: 120)
vectors = executable('vectors', 'vectors.c',
  dependencies: [module_dep['card'], module_dep['shard']])
test('processors', find_program('test_processors.sh'), args: [vectors],
  suite: 'long', protocol: 'tap', timeout: 300)
test('cross_packages', find_program('test_cross_packages.sh'), args: [meson.project_source_root()],
  suite: 'main', protocol: 'tap')
test('release', find_program('test_release.sh'), args: [meson.project_source_root()],
  suite: 'long', protocol: 'tap', timeout: 300)
test('package_app', find_program('test_package_app.sh'), args: [meson.project_source_root()],
  suite: 'long', protocol: 'tap')
test('workflows', find_program('test_workflows.sh'), args: [meson.project_source_root()],
  suite: 'long', protocol: 'tap', timeout: 300)
test('source pins', find_program('test_source_pins.sh'), args: [meson.project_source_root()],
  suite: 'long', protocol: 'tap', timeout: 300)
test('install', find_program('test_install.sh'), args: [meson.project_build_root()],
  suite: 'main', protocol: 'tap', timeout: 300, is_parallel: false, depends: [safelight, man_pages])
with_tools = {'PYTHONPATH': meson.project_source_root() / 'tools'}
test('runner', find_program('test_runner.py'),
  suite: ['unit', 'main'], protocol: 'tap', timeout: 300, env: with_tools)
test('selection', find_program('test_selection.py'), args: [meson.project_build_root()],
  suite: ['unit', 'main'], protocol: 'tap', timeout: 300, env: with_tools)
test('form_fields', find_program('test_form_fields.py'), args: [meson.project_source_root()],
  suite: ['unit', 'main'], protocol: 'tap')
test('message_kinds', find_program('test_message_kinds.py'), args: [meson.project_source_root()],
  suite: ['unit', 'main'], protocol: 'tap', timeout: 120)
test('json_schemas', find_program('test_json_schemas.py'), suite: ['unit', 'main'],
  protocol: 'tap', timeout: 120, env: { 'PYTHONDONTWRITEBYTECODE': '1' })
test('manual', find_program('test_manual.py'), args: [meson.project_source_root()],
  suite: ['unit', 'main'], protocol: 'tap', timeout: 120)
test('man_pages', find_program('test_man_pages.py'), args: [meson.project_source_root(), safelight,
  man_pages], suite: ['unit', 'main'], protocol: 'tap', timeout: 120, env: with_tools)
test('terminal_picture', find_program('test_terminal_picture.py'),
  args: [meson.project_source_root()], suite: ['unit', 'main'], protocol: 'tap')
