# SPDX-License-Identifier: GPL-3.0-or-later
helpers_dir = get_option('prefix') / get_option('libexecdir') / 'safelight'
build_id_c = custom_target('build_id.c', output: 'build_id.c', build_always_stale: true,
  command: [find_program('../../../tools/make_build_id.py'), helpers_dir,
            get_option('prefix') / get_option('localedir'), '@OUTPUT@'])
sources = files(
  'hello.c',
  'helper_setup.c',
  'landlock.c',
  'programs.c',
  'seccomp_filter.c',
  'sockets.c',
  'untrusted_text.c',
) + [build_id_c]
