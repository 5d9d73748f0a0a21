# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'age_keys.c',
  'encryption.c',
  'piece_list.c',
  'piece_writer.c',
  'pieces_open.c',
  'pieces_send.c',
  'received_content.c',
  'mhl.c',
  'mhl_roll.c',
  'scrub.c',
  'encrypt_decrypt.c',
)
