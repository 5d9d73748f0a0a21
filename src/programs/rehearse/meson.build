# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'before_raid.c',
  'card_copy.c',
  'false_answer.c',
  'key_search.c',
  'raid_rounds.c',
  'raid_tools.c',
  'rehearse.c',
  'release.c',
  'results.c',
  'sample.c',
  'setup.c',
  'snapshot.c',
  'folder_tree.c',
  'unlock.c',
  'work_folder.c',
)
