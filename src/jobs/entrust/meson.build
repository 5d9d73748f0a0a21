# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'daily_key.c',
  'deposit.c',
  'deputy.c',
  'facts.c',
  'give.c',
  'keep_key.c',
  'stick.c',
)
