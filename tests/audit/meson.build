# SPDX-License-Identifier: GPL-3.0-or-later
# How care is asked for, and what a raid leaves it: tests/story/9*.sh.
unit_tests = ['check', 'entry_round', 'fill', 'qualification']
tsan_tests = unit_tests
unit_tests += ['findings', 'health', 'misread']
unfilled = ['check', 'entry_round', 'fill', 'findings', 'misread', 'qualification']
