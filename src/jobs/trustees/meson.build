# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'acknowledgements.c',
  'check_in.c',
  'lockers.c',
  'motion_checks.c',
  'motion_handover.c',
  'motion_new_share.c',
  'motion_settle.c',
  'motion_trustees.c',
  'motions.c',
  'request_subject.c',
  'requesters.c',
  'trustee_check_in.c',
  'trustee_history.c',
  'unlock.c',
  'unlock_answers.c',
  'unlock_keys.c',
)
