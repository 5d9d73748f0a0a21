unit_tests = ['crew', 'line']
