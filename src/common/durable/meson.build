sources = files('place.c', 'read.c', 'shelf.c', 'temp.c')
