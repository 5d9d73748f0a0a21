# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'age_keys.c',
  'mhl.c',
  'mhl_roll.c',
  'scrub.c',
  'encrypt_decrypt.c',
)
