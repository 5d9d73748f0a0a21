# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'ancestors.c',
  'files.c',
  'incoming.c',
  'path_list.c',
  'private_path.c',
  'stream.c',
)
