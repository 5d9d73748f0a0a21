# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'fuse_handlers.c',
  'mount.c',
  'mount_point.c',
)
