# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'advice.c',
  'copy_table.c',
  'rotation.c',
)
