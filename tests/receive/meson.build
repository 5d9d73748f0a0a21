# SPDX-License-Identifier: GPL-3.0-or-later
long_tests = ['memory']
unfilled = ['memory']
fuzzers = ['last_result', 'receipt']
