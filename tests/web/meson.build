# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['request_parsing']
tsan_tests = unit_tests
fuzzers = ['range']
