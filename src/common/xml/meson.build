sources = files(
  'decode.c',
  'read.c',
)
