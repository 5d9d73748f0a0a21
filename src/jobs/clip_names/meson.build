# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'camera_names.c',
  'clip_name.c',
  'clip_search.c',
  'name_scanner.c',
)
