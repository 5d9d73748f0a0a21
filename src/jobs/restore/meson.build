# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('apart.c', 'beneath.c', 'carries.c', 'dest.c', 'fetch.c', 'finish.c', 'folders.c',
                'gaps.c', 'hand.c', 'join.c', 'look_asking.c', 'look_leaves.c', 'look_names.c',
                'look_packs.c', 'look_tree.c', 'memory.c', 'names.c', 'one.c', 'other_case.c',
                'plan.c', 'restore.c', 'route.c', 'several.c', 'short_names.c', 'swap.c',
                'texts.c', 'write.c')
