# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'candidates.c',
  'match.c',
  'check_old_packs.c',
  'reuse.c',
  'reverify.c',
)
