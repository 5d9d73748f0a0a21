unit_tests = ['signature', 'text', 'typed']
fuzzers = ['sealed', 'text']
