# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('ask.c', 'clear.c', 'fill.c', 'look.c', 'medium.c')
