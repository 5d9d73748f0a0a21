# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['cage', 'copy', 'scrub', 'still', 'told']
fuzzers = ['bare', 'headers', 'mp4', 'still', 'told']
