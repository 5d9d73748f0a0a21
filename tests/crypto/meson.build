unit_tests = ['aead', 'age_debian', 'age_header', 'age_kit', 'age_parse', 'age_payload', 'armor',
  'bech32', 'certificate', 'derive', 'group', 'hash_index', 'keyring', 'key_wiping',
  'secret', 'sign', 'out_of_memory', 'words']
fuzzers = ['age_file', 'age_header', 'age_in_memory', 'armor', 'bech32', 'rsa']
