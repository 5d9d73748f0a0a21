unit_tests = ['pictures', 'report']
fuzzers = ['table']
