# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('bare.c', 'cage.c', 'copy.c', 'glance.c', 'headers.c', 'headers_matroska.c',
                'headers_mp4.c', 'headers_picture.c', 'look.c', 'making.c', 'mp4.c', 'mp4_index.c',
                'scrub.c', 'scrub_heic.c', 'scrub_judge.c', 'scrub_look.c', 'scrub_streams.c',
                'scrub_tracks.c')
