# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'erase.c',
  'fill.c',
  'volume.c',
)
