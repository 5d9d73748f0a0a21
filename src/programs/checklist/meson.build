# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'calls.c',
  'create.c',
  'journal.c',
  'keepers.c',
  'list.c',
  'messages.c',
  'next_step.c',
  'report.c',
  'rows.c',
  'run.c',
  'send.c',
  'storage.c',
  'take.c',
  'take_answers.c',
  'take_contact.c',
  'trust.c',
)
