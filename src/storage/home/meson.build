# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'drawer.c',
  'grown.c',
  'held_files.c',
  'handed.c',
  'home.c',
  'kept_voice.c',
  'kit.c',
  'lost.c',
  'noted.c',
  'opened.c',
  'person.c',
  'reach.c',
  'reseal.c',
  'scratch.c',
  'sealed.c',
  'share.c',
  'state.c',
  'state_plain.c',
  'state_retired.c',
  'strength.c',
  'vault.c',
)
if fs.exists('swap.c')
  sources += files('swap.c')
endif
if fs.exists('passphrase.c')
  sources += files('passphrase.c')
endif
