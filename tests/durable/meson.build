unit_tests = ['read', 'write', 'direct', 'kill', 'power_cut']
