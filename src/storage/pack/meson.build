sources = files('fill.c', 'open.c')
