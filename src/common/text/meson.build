sources = files('kept.c', 'letter.c', 'name.c', 'points.c', 'saved.c', 'sealed.c', 'signature.c',
  'spelling.c', 'typed.c', 'words.c', 'written.c')
