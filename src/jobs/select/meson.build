# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'clip_name.c',
  'find.c',
  'mentions.c',
  'proxies.c',
  'restore_setup.c',
  'used_in.c',
  'wanted.c',
  'wanted_settle.c',
  'whole_roll.c',
)
