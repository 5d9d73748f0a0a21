# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'exposure.c',
  'later_lockers.c',
  'locker_proof.c',
  'locker_target.c',
  'member_lockers.c',
  'quorum.c',
  'recipient_checks.c',
  'testimony_author.c',
  'testimony_keys.c',
)
