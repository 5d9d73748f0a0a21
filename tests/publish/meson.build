# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['release_folder', 'release_tells']
long_tests = ['changed'] # ssh-keygen, some 250 times
