unit_tests = ['text', 'history', 'folders', 'disagree', 'extend', 'faults', 'moved_files',
  'spelling']
fuzzers = ['manifest']
