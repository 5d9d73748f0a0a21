# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'add.c',
  'add_set.c',
  'choose.c',
  'close_set.c',
  'credentials.c',
  'fill.c',
  'free_space.c',
  'list.c',
  'lost.c',
  'move.c',
  'new_keeper.c',
  'raids.c',
  'test_access.c',
  'try.c',
)
