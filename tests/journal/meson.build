# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['carry', 'copies', 'fetch_again', 'fetch_doubted', 'fetch_parts', 'places', 'heads',
  'listing', 'load', 'offices', 'once', 'people_only', 'rolls', 'seen', 'taken', 'want', 'who',
  'bundle']
main_tests = ['flood_limit', 'flood_passed', 'memory']
long_tests = ['authority', 'entry']
asan_tests = ['far'] # three servers
fuzzers = ['seen', 'sheet', 'silence']
