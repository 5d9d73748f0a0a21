# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['sandbox', 'proxy_clips', 'scrub', 'preview', 'clip_metadata', 'output']
fuzzers = ['scrub_allowlist', 'headers', 'mp4', 'preview', 'clip_metadata', 'scrub_verify',
           'scrub_streams', 'take']
