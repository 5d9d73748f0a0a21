unit_tests = ['walk', 'names', 'identity', 'maker', 'reading', 'second', 'content_hash', 'part',
              'proxy_pairs', 'clip_list', 'virtual']
