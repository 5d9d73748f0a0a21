sources = files(
  'parent_folder.c',
  'read.c',
  'store.c',
  'temp.c',
)
