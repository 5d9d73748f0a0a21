# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'advice.c',
  'rotation.c',
)
