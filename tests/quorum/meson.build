unit_tests = ['answer', 'block', 'deal', 'dealing', 'examples', 'later_locker',
  'lessons', 'locker', 'locker_text', 'order', 'post', 'proof', 'yes']
long_tests = ['dealt_sets', 'subsets'] # every set of trustees: nothing but arithmetic
fuzzers = ['answer', 'block', 'dealing', 'locker', 'locker_text', 'order', 'post', 'request',
  'share', 'yes']
