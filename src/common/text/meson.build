# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'armor_advice.c',
  'code_points.c',
  'file_name.c',
  'find_age_files.c',
  'find_signatures.c',
  'mail_cleanup.c',
  'mail_escapes.c',
  'mail_parts.c',
  'find_keeper_invitation.c',
  'normalise.c',
  'passphrase.c',
  'phrase_input.c',
  'phrase_sheet.c',
  'prose.c',
  'tokenise.c',
  'word_variants.c',
)
