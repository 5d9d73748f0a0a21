# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'cards.c',
  'disks.c',
  'home_plugged.c',
  'kit_default.c',
)
