# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('bare.c', 'cage.c', 'copy.c', 'glance.c', 'look.c', 'making.c', 'mp4.c',
                'mp4_index.c', 'scrub.c', 'scrub_judge.c')
