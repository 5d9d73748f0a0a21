# SPDX-License-Identifier: GPL-3.0-or-later
fuzzers = ['checklist']
long_tests = ['killed']
unfilled = long_tests
