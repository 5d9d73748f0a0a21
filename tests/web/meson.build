# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['reading']
tsan_tests = unit_tests
fuzzers = ['range']
