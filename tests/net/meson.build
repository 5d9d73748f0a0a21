# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['address', 'outage', 'proxy', 'sleep']
tsan_tests = unit_tests
asan_tests = ['http', 'limits', 'tls']
fuzzers = ['address', 'response_headers']

# Whether anything passes beside a proxy: a network of its own, which takes root to make.
dial = executable('dial', 'dial.c', include_directories: ['..'], dependencies: module_dep[module])
test('net nothing-beside-the-proxy', find_program('nothing-beside-the-proxy.sh'),
  suite: 'root', protocol: 'tap', timeout: 300, depends: dial,
  env: { 'SAFELIGHT': dial.full_path(), 'SL_SOURCE': meson.project_source_root() })
