# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'clear.c',
  'confirm.c',
  'overwrite.c',
  'inspect.c',
  'medium.c',
)
