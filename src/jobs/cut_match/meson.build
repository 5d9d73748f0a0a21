# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'awaited_rolls.c',
  'card_hints.c',
  'clip_choice.c',
  'clip_index.c',
  'clip_lookup.c',
  'clip_spanned.c',
  'clip_timecode.c',
  'clip_times.c',
  'cut_references.c',
  'sound_reels.c',
  'used_in.c',
  'used_in_outcome.c',
)
