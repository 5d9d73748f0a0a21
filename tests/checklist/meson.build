# SPDX-License-Identifier: GPL-3.0-or-later
fuzzers = ['list']
long_tests = ['killed']
unfilled = long_tests
