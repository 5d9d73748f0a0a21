# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'check.c',
  'copies.c',
  'health.c',
  'holdings.c',
  'holdings_recall.c',
  'keeper_list.c',
  'parcels.c',
  'received_surplus.c',
  'roll_lookup.c',
  'same_card.c',
  'status.c',
)
