# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('card.c', 'clips.c', 'content_hash.c', 'digests.c', 'filler.c', 'formers.c',
  'given.c', 'gone.c', 'identity.c', 'left.c', 'maker.c', 'maker_say.c', 'makers.c', 'names.c',
  'part.c', 'picked.c', 'reading.c', 'second.c', 'systems.c', 'walk.c', 'xxh128.c')
if host_machine.cpu_family() == 'x86_64'
  wide = static_library('sl_card_avx2', 'xxh128_avx2.c', c_args: '-mavx2',
    include_directories: '..', dependencies: below)
  below += declare_dependency(link_with: wide)
endif
