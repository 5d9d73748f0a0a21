# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'in_place.c',
  'parent_folder.c',
  'read.c',
  'store.c',
  'temp.c',
)
