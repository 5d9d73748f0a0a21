# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'accept.c',
  'person_restore.c',
  'trustee_names.c',
  'trustee_share.c',
)
