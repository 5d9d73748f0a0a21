# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'check.c',
  'check_entries.c',
  'facts.c',
  'fill.c',
  'other_offloads.c',
  'overview.c',
  'process_packs.c',
  'past_results.c',
  'verify.c',
)
