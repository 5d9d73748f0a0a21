sources = files(
  'candidates.c',
  'match.c',
  'packs.c',
  'reuse.c',
  'reverify.c',
)
