# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['name', 'record', 'session', 'pack_head', 'slip', 'part', 'bodies',
  'deeds', 'manifest', 'manifest_extents', 'manifest_made', 'earlier', 'examples', 'person',
  'invitation', 'people_examples', 'keep', 'speech', 'recovery_record', 'testimony', 'timestamps',
  'arrival_code', 'tar']
long_tests = ['slip_bits'] # every bit of a slip: seconds of nothing but arithmetic
fuzzers = ['name', 'record', 'session', 'slip', 'part', 'bodies', 'deeds', 'manifest',
  'manifest_packed', 'card', 'invitation', 'keep', 'speech', 'testimony', 'mail', 'bundle', 'tar']
