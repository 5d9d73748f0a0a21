# SPDX-License-Identifier: GPL-3.0-or-later
# What bench/run, far, habits and answers measure with. Never installed; built always, so that it
# does not rot.
executable('bench_stages', 'stages.c',
  dependencies: [module_dep['keeper'], module_dep['card'],
                 module_dep['shard'], dependency('libxxhash')])
executable('bench_line', 'line.c')
executable('bench_bare', 'bare.c', dependencies: module_dep['base'])
executable('bench_rolls', 'rolls.c', dependencies: module_dep['journal'])
