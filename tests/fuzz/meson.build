# SPDX-License-Identifier: GPL-3.0-or-later
# Every fuzz target, twice: a plain program that replays its corpus in any build, and, with
# -Dfuzz=true under clang, a libFuzzer program (which replays the corpus too).
start = declare_dependency(dependencies: module_dep['crypto'], link_with: xml_direct,
  link_whole: static_library('fuzz_start', 'start.c', include_directories: ['..'],
                             dependencies: module_dep['crypto']))
replay = static_library('fuzz_replay', 'replay.c', include_directories: ['..'])
foreach target : fuzz_targets
  module = target[0]
  name = target[1]
  source = '..' / module / 'fuzz_' + name + '.c'
  corpus = meson.project_source_root() / 'tests' / module / 'corpus_' + name
  exe = executable('replay_' + module + '_' + name, source, link_whole: replay,
    include_directories: ['..'], dependencies: [start, test_dep[module]], c_args: unoptimised)
  test('replay ' + module + ' ' + name, exe, args: [corpus], suite: 'asan',
    protocol: 'tap', timeout: 120)
  if get_option('fuzz')
    exe = executable('fuzz_' + module + '_' + name, source, include_directories: ['..'],
      dependencies: [start, test_dep[module]], link_args: ['-fsanitize=fuzzer'])
    test('libfuzzer ' + module + ' ' + name, exe, suite: 'libfuzzer', timeout: 120,
      args: ['-runs=0', '-rss_limit_mb=2048', '-timeout=20', corpus])
  endif
endforeach
