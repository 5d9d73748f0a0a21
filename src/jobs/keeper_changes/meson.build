# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'added_keepers.c',
  'cancelled_keepers.c',
  'chosen_paths.c',
  'follow_keepers.c',
  'keeper_claims.c',
  'keeper_records.c',
  'misplaced_files.c',
  'moved_keepers.c',
  'named_folder.c',
  'received.c',
  'renamed_folders.c',
  'replacements.c',
)
