sources = files('beside.c', 'book.c', 'book_renames.c', 'book_words.c', 'chain.c', 'check.c',
  'climb.c', 'compare.c', 'extend.c', 'folders.c', 'history.c', 'ignore.c', 'manifest.c', 'map.c',
  'moved.c', 'places.c', 'spelling.c', 'store.c', 'text.c', 'write.c')
