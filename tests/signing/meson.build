# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['classify', 'file', 'find_signatures', 'joint_letter', 'letter', 'page', 'release',
  'withdrawal']
asan_tests = ['stock'] # ssh-keygen, some 400 times
fuzzers = ['file', 'joint_letter', 'letter', 'release', 'withdrawal']
