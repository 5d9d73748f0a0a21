# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'again.c',
  'arrival.c',
  'catalogue.c',
  'destination.c',
  'find_parcels.c',
  'receipt.c',
  'receive.c',
  'unpack.c',
  'verify.c',
)
