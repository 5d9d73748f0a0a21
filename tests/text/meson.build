unit_tests = ['recovery_phrase_layouts', 'signature', 'text', 'recovery_phrase']
fuzzers = ['encrypted_mail', 'text', 'word_variants']
