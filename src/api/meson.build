# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'clear_confirm.c',
  'derived_keys.c',
  'identify.c',
  'keep.c',
  'keep_serve.c',
  'offload.c',
  'passphrase_advice.c',
  'repair.c',
  'repair_lost.c',
  'restore.c',
  'restore_advice.c',
  'restore_all.c',
  'restore_survey.c',
  'send.c',
  'siblings.c',
  'trustee_verify.c',
)
