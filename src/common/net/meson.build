# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'address.c',
  'attempt.c',
  'connect.c',
  'errors.c',
  'handle.c',
  'outage.c',
  'rate_limit.c',
  'request.c',
  'sleep.c',
)
