# SPDX-License-Identifier: GPL-3.0-or-later
# Journeys back need the rooms above to have something to restore: tests/api/test_out_*.c.
unit_tests = ['gaps', 'swap']
tsan_tests = unit_tests
