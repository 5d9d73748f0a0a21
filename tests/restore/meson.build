# SPDX-License-Identifier: GPL-3.0-or-later
# Whole restores need the modules above: see test_restore_*.c and test_out_*.c in tests/api/.
unit_tests = ['missing_shards', 'swap']
tsan_tests = unit_tests
