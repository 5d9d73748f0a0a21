# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'decrypt.c',
  'fill.c',
  'part_keys.c',
)
