# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'abroad.c',
  'clearing.c',
  'destroy_key.c',
  'keepers.c',
  'unplugged.c',
  'verdict.c',
)
