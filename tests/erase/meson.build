# SPDX-License-Identifier: GPL-3.0-or-later
unit_tests = ['small_card']
