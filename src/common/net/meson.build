# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('address.c', 'ask.c', 'connect.c', 'handle.c', 'outage.c',
  'pace.c', 'sleep.c', 'trip.c', 'trouble.c')
