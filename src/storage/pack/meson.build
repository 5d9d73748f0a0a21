sources = files(
  'decrypt.c',
  'fill.c',
)
