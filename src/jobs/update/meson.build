# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'copy_object.c',
  'copy_roll.c',
  'kept_entries.c',
  'listed_samples.c',
  'report.c',
  'roll_index.c',
  'roll_index_format.c',
  'roll_parts.c',
  'spooled_rolls.c',
  'spot_check.c',
  'stopped_rolls.c',
  'update.c',
  'whereabouts.c',
)
