unit_tests = ['thumbnails', 'report']
fuzzers = ['stored_report']
