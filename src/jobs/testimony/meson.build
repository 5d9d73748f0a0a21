# SPDX-License-Identifier: GPL-3.0-or-later
# What a court runs stands in a file of its own, which others can read and check.
check_c = custom_target('record_check_sh.c', input: 'check.sh', output: 'record_check_sh.c',
  command: [find_program('../../tools/make_text.py'), '@INPUT@', 'testimony/sheets.h',
            'sl_record_check_sh', '@OUTPUT@'])
sources = files('accounts.c', 'acts.c', 'add.c', 'archive.c', 'authorities.c', 'bundle.c',
  'consent.c', 'copy.c', 'date.c', 'dates.c', 'days.c', 'export.c', 'fetch.c', 'kept_roots.c',
  'majority.c', 'named.c', 'page.c', 'proof.c', 'proof_pages.c', 'seal.c', 'sealed.c', 'shown.c',
  'sort.c', 'sorting.c', 'story.c', 'table.c', 'tar.c', 'tell.c', 'tell_page.c', 'told.c',
  'verify.c', 'verify_dates.c', 'verify_folder.c', 'verify_format.c', 'wiped.c') + [check_c]
