sources = files(
  'erasure_code.c',
  'header.c',
  'matrix.c',
  'slices.c',
)
