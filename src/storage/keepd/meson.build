# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('answer.c', 'door.c', 'entry.c', 'invitation.c', 'keepd.c', 'object.c', 'owner.c',
  'page.c', 'root.c', 'tenant.c')
