# SPDX-License-Identifier: GPL-3.0-or-later
# Whoever runs page/build and then builds the program has the pages in it.
page_c = custom_target('voice_page.c', output: 'voice_page.c', build_always_stale: true,
  command: [find_program('../../../tools/make_page.py'),
            meson.project_source_root() / 'build-page', '@OUTPUT@'])
sources = files(
  'browser_pages.c',
  'classify.c',
  'duplicate_names.c',
  'joint_letter.c',
  'letter.c',
  'lookalike.c',
  'release.c',
  'release_verdict.c',
  'signature_search.c',
  'signers_file.c',
  'signing_key.c',
  'verify.c',
  'withdrawal.c',
) + [page_c]
