# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'answer.c',
  'armor.c',
  'combine.c',
  'deposit_file.c',
  'dleq.c',
  'encoding.c',
  'later_locker.c',
  'locker_key.c',
  'locker_text.c',
  'motion.c',
  'request.c',
  'request_file.c',
  'reshare.c',
  'shamir.c',
  'vote.c',
)
