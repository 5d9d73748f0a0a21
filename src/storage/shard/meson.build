sources = files('code.c', 'head.c', 'matrix.c', 'slices.c')
