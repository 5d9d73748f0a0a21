# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'candidates.c',
  'match.c',
  'packs.c',
  'reuse.c',
  'reverify.c',
)
