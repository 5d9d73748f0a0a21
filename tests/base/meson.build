unit_tests = ['alike', 'amount', 'base64', 'bytes', 'err', 'hex', 'mounts', 'say', 'order', 'os',
  'os_beneath', 'os_disk', 'os_programs', 'os_volumes', 'paged', 'name_index', 'edit_distance',
  'raid_plan', 'external_sort', 'system_files', 'table', 'utf8']
fuzzers = ['partition_table']
