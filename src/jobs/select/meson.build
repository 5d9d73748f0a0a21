# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'camera_names.c',
  'clip_name.c',
  'clip_search.c',
  'complete_roll.c',
  'find_by_name.c',
  'name_scanner.c',
  'proxies.c',
  'proxy_selection.c',
  'restore_setup.c',
  'selection.c',
  'selection_totals.c',
  'used_in_edit.c',
)
