# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'add.c',
  'choose.c',
  'credentials.c',
  'fill.c',
  'list.c',
  'lost.c',
  'move.c',
  'raids.c',
  'send.c',
  'test_access.c',
  'try.c',
)
