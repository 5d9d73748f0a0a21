# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'hand_over.c',
  'hand_over_folder.c',
)
