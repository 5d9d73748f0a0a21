unit_tests = ['alike', 'amount', 'base64', 'bytes', 'err', 'hex', 'mounts', 'say', 'order', 'os',
              'os_beneath', 'os_disk', 'os_programs', 'os_volumes', 'paged', 'roster', 'slips',
              'raid_plan', 'sorted', 'systems', 'table', 'utf8']
fuzzers = ['table']
