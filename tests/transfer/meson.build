# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['gather', 'ledger', 'old', 'keeper_locations', 'ledger_proved', 'upload', 'spool',
  'patience', 'upload_scheduler', 'upload_estimate', 'inventory']
tsan_tests = unit_tests
unfilled = ['gather']
fuzzers = ['findings', 'old', 'ledger_row']
