unit_tests = ['crew', 'line']
tsan_tests = unit_tests
