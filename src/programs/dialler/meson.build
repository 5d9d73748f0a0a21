# SPDX-License-Identifier: GPL-3.0-or-later
helper_programs += {'safelight-dial': 'dialler'}
sources = files(
  'agent_filter.c',
  'agent_relay.c',
  'children.c',
  'client.c',
  'connect.c',
  'file_access.c',
  'resolve.c',
)
