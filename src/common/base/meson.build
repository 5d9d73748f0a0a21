sources = files('alike.c', 'amount.c', 'base64.c', 'bytes.c', 'csv.c', 'err.c', 'fields.c',
  'hex.c', 'file_system.c', 'mounts.c', 'os.c', 'os_beneath.c', 'os_programs.c', 'os_real.c',
  'os_volumes.c', 'order.c', 'paged.c', 'pages.c', 'roster.c', 'say.c', 'slips.c', 'sorted.c',
  'systems.c', 'table.c', 'utf8.c')
