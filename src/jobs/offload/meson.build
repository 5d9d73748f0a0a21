# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('account.c', 'bad.c', 'begun.c', 'check.c', 'clearing.c', 'copies.c', 'excused.c',
                'facts.c', 'hashing.c', 'holds.c', 'lists.c', 'looks.c', 'made.c', 'memory.c',
                'offload.c', 'part.c', 'read.c', 'refer.c', 'reports.c', 'rescue.c', 'resume.c',
                'seal.c', 'send.c', 'show.c', 'small.c', 'small_make.c', 'glances.c',
                'reports_clips.c')
