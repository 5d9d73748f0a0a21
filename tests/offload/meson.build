# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['check', 'facts', 'hashing', 'memory', 'pace']
tsan_tests = unit_tests
