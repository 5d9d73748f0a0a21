# SPDX-License-Identifier: GPL-3.0-or-later
# The man pages: one for the program, and one for each name in the table of commands. They are
# generated from the help's source text, and from the notes in this folder.
man_names = ['safelight.1']
foreach row : fs.read('../../src/programs/cli/command_table.c').split('#else')[1].split('{ "')
  if row.contains('HANDLERS(')
    man_names += 'safelight-' + row.split('"')[0] + '.1'
  endif
endforeach
man_pages = custom_target('man pages', output: man_names, build_always_stale: true,
  command: [find_program('../../tools/make_man.py'), meson.project_source_root(), version,
            '@OUTDIR@'],
  install: true, install_dir: get_option('mandir') / 'man1', install_tag: 'man')
