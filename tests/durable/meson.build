unit_tests = ['read', 'write', 'direct', 'kill', 'cut']
