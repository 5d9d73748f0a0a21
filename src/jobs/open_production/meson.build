# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'duplicate_names.c',
  'journal_warnings.c',
  'leave_notices.c',
  'mail_copy.c',
  'mail_outbox.c',
  'open.c',
  'production_path.c',
  'read_state.c',
  'role_changes.c',
  'sync_journal.c',
)
