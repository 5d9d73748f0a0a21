# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['parse']
fuzzers = ['edl', 'fcp7', 'fcpxml', 'mlt', 'otio']
