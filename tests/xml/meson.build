unit_tests = ['read']
fuzzers = ['xml', 'replies']
