# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'access_copies.c',
  'append_rights.c',
  'entry_writer.c',
  'forward_entries.c',
)
