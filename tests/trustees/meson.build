# SPDX-License-Identifier: GPL-3.0-or-later
main_tests = ['check_in'] # 100,000 worlds
