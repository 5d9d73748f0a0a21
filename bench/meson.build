# SPDX-License-Identifier: GPL-3.0-or-later
# What bench/run, far, habits and answers measure with. Never installed; ./check --ci builds
# them, so that they keep compiling.
bench_stages = executable('bench_stages', 'stages.c',
  dependencies: [module_dep['keeper'], module_dep['card'],
                 module_dep['shard'], dependency('libxxhash')])
bench_line = executable('bench_line', 'line.c')
bench_bare = executable('bench_bare', 'bare.c', dependencies: module_dep['base'])
bench_rolls = executable('bench_rolls', 'rolls.c', dependencies: module_dep['journal'])
bench_slow_devices = shared_module('slow_devices', 'slow_devices.c', name_prefix: '')
alias_target('benchmarks', bench_stages, bench_line, bench_bare, bench_rolls, bench_slow_devices)
