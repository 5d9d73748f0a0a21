# SPDX-License-Identifier: GPL-3.0-or-later
# lives.py: whole lives of a production, judged by a model.
# shoot.py: a whole shoot by a user who does only what the program says.
lives_env = {'PYTHONDONTWRITEBYTECODE': '1', 'MALLOC_PERTURB_': '0'}
parts = 12
foreach name, script : {'lives': 'lives.py', 'lives shoot': 'shoot.py'}
  test(name, find_program(script), args: [safelight, '--short'], suite: 'long', protocol: 'tap',
    timeout: 1200, priority: 100, env: lives_env)
  foreach part : range(1, parts + 1)
    test(f'@name@ part @part@', find_program(script), suite: 'long', protocol: 'tap',
      args: [safelight, '--part', f'@part@/@parts@'], timeout: 3000, priority: 100, env: lives_env)
  endforeach
endforeach
