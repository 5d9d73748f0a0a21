# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'erasure_code.c',
  'header.c',
  'header_in_thread.c',
  'matrix.c',
  'slices.c',
)
