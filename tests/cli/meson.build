# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['bar', 'message', 'out', 'panel', 'question', 'request_text', 'signals', 'wrap']
