# SPDX-License-Identifier: GPL-3.0-or-later
# Whoever runs page/build and then builds the program has the pages in it.
page_c = custom_target('voice_page.c', output: 'voice_page.c', build_always_stale: true,
  command: [find_program('../../tools/make_page.py'),
            meson.project_source_root() / 'build-page', '@OUTPUT@'])
sources = files('classify.c', 'file.c', 'found.c', 'joint.c', 'key.c', 'letter.c', 'lookalike.c',
                'page.c', 'release.c', 'twins.c', 'verdict.c', 'weigh.c', 'withdrawal.c') + [page_c]
