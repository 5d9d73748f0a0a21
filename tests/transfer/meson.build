# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['gather', 'ledger', 'old', 'places', 'ledger_proved', 'sending', 'spool', 'patience',
  'turns', 'outlook', 'inventory']
tsan_tests = unit_tests
unfilled = ['gather']
fuzzers = ['findings', 'old']
