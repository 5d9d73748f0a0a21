# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'files.c',
  'host_key.c',
  'key.c',
  'listing.c',
  'login.c',
  'requests.c',
  'session.c',
  'sftp_wire.c',
)
