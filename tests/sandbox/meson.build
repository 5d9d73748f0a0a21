# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['sockets', 'untrusted_text']
guards = executable('guards', 'test_guards.c', include_directories: ['..'],
  dependencies: module_dep['sandbox'], c_args: unoptimised)
test('sandbox guards', guards, suite: ['unit', 'main'], protocol: 'tap', timeout: 300)
foreach feature : ['landlock', 'seccomp']
  test('sandbox guards without ' + feature, find_program('without_feature.py'),
    args: [feature, guards, feature], suite: 'main', protocol: 'tap', timeout: 300)
endforeach
