# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'add.c',
  'choose.c',
  'credentials.c',
  'keepers.c',
  'move.c',
  'send.c',
  'try.c',
)
