# SPDX-License-Identifier: GPL-3.0-or-later
# Whole lives of a production, judged by a model.
test('lives', find_program('lives.py'), args: [safelight], suite: 'long', protocol: 'tap',
  timeout: 7200, priority: 100, env: {'PYTHONDONTWRITEBYTECODE': '1', 'MALLOC_PERTURB_': '0'})
# A whole shoot by a user who does only what the program says.
test('lives shoot', find_program('shoot.py'), args: [safelight], suite: 'long', protocol: 'tap',
  timeout: 7200, priority: 100, env: {'PYTHONDONTWRITEBYTECODE': '1', 'MALLOC_PERTURB_': '0'})
