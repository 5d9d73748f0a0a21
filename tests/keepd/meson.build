# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['keepd']
tsan_tests = unit_tests
fuzzers = ['invitation']
