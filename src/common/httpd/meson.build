# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'address.c',
  'deadlines.c',
  'httpd.c',
  'peer_user.c',
)
