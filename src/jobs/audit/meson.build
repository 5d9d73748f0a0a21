# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('check.c', 'facts.c', 'fill.c', 'glance.c', 'later.c', 'packs.c', 'prove.c',
                'recall.c', 'slips.c')
