# SPDX-License-Identifier: GPL-3.0-or-later
main_tests = ['trustee_vigil'] # 100,000 worlds
