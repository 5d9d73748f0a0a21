# SPDX-License-Identifier: GPL-3.0-or-later
# .ci/run runs these tests against the installed package, so ./check does not run this suite.
contract = executable('contract', 'contract.c', include_directories: '..',
  dependencies: module_dep['keeper'], c_args: unoptimised)
if get_option('b_sanitize') == 'none'
  test('confinement', find_program('run.py'), args: [safelight, meson.project_build_root()],
    depends: [contract, guards, translations], suite: 'package', protocol: 'tap', timeout: 1200)
endif
