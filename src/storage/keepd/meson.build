# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'entry_token.c',
  'invitation.c',
  'keepd.c',
  'object.c',
  'owner_commands.c',
  'page_url.c',
  'requests.c',
  'root.c',
  'status_page.c',
  'tenant.c',
)
