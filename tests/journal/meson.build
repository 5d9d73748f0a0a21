# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['carry', 'copies', 'entry', 'fetch_again', 'fetch_doubted', 'fetch_parts',
  'flood_limit', 'flood_passed', 'places', 'heads', 'listing', 'load', 'memory', 'offices', 'once',
  'people_only', 'rolls', 'seen', 'taken', 'want', 'who']
asan_tests = ['far', 'authority'] # three servers; thousands of entries
fuzzers = ['seen', 'sheet', 'silence']
