sources = files('again.c', 'earlier.c', 'known.c', 'match.c', 'packs.c')
