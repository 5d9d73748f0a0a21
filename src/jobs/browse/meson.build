# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'entries.c',
  'ls.c',
  'random_access.c',
  'split.c',
)
