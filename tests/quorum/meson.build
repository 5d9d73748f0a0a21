unit_tests = ['answer', 'block', 'deal', 'resharing', 'examples', 'later_locker',
  'lessons', 'locker', 'locker_text', 'motion', 'post', 'proof', 'vote']
long_tests = ['resharing_subsets', 'subsets'] # every set of trustees: nothing but arithmetic
fuzzers = ['answer', 'block', 'deposit_file', 'resharing', 'locker', 'locker_text', 'motion',
  'post', 'request', 'share', 'vote']
