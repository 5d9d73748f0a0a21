# SPDX-License-Identifier: GPL-3.0-or-later
fuzzers = ['roll_index']
