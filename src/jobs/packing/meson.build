# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'journal_packs.c',
  'journal_shards.c',
  'source.c',
  'source_journal.c',
  'source_list.c',
)
