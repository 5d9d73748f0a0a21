# SPDX-License-Identifier: GPL-3.0-or-later
fuzzers = ['agent_request']
dialler_programs = [
  executable('dialler', '../../src/programs/dialler/main.c', dependencies: module_dep['dialler']),
  executable('stand_in', 'stand_in.c', dependencies: module_dep['sandbox'], c_args: unoptimised),
]
foreach name : ['processes', 'connections', 'agent']
  test('dialler ' + name, find_program('test_' + name + '.py'), args: dialler_programs,
    suite: ['main', 'asan'], protocol: 'tap', timeout: 600,
    env: {'PYTHONDONTWRITEBYTECODE': '1', 'SANITIZER': get_option('b_sanitize')})
endforeach
