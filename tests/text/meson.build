unit_tests = ['sheet', 'signature', 'text', 'typed']
fuzzers = ['sealed', 'text']
