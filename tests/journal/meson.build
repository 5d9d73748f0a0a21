# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['carry', 'altered_copies', 'fetch_again', 'fetch_lying_keeper', 'fetch_parts',
  'heads', 'listing', 'load', 'succession', 'intern', 'people_only', 'rolls', 'seen',
  'taken', 'want', 'who', 'bundle']
main_tests = ['flood_limit', 'flood_passed', 'long_read', 'memory']
long_tests = ['succession_histories', 'spill']
asan_tests = ['far'] # three servers
fuzzers = ['seen', 'sheet', 'check_in']
