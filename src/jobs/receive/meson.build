# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'again.c',
  'arrival.c',
  'awaited_cut.c',
  'catalogue.c',
  'codes.c',
  'destination.c',
  'find_parcels.c',
  'keys_abroad.c',
  'last_result.c',
  'read_keepers.c',
  'receipt.c',
  'receive.c',
  'unpack.c',
  'unplug_disks.c',
  'unread_files.c',
  'verify.c',
)
