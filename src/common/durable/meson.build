# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'parent_folder.c',
  'read.c',
  'store.c',
  'temp.c',
)
