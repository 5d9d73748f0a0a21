# SPDX-License-Identifier: GPL-3.0-or-later
# Every sentence that a person reads, for translators: `ninja safelight.pot` (built with all). And
# its translations, in the build folder as they are installed.
pot = custom_target('safelight.pot', output: 'safelight.pot', build_by_default: true,
  build_always_stale: true, console: false,
  command: [find_program('../tools/make_pot.py'), meson.project_source_root(),
            version, '@OUTPUT@'])
translations = import('i18n').gettext('safelight', languages: ['ar', 'fa', 'fr'])[0]
test('pot', find_program('../tests/repository/test_pot.py'), args: [pot, meson.project_source_root()],
  suite: ['unit', 'main'], protocol: 'tap', depends: pot, timeout: 60)
test('po', find_program('../tests/repository/test_po.py'), args: [pot, meson.project_source_root()],
  suite: ['unit', 'main'], protocol: 'tap', depends: pot, timeout: 60)
