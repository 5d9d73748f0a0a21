# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['days', 'tar']
fuzzers = ['export', 'tar']
