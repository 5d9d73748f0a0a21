# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'cache.c',
  'capacity.c',
  'contents.c',
  'disktest.c',
  'file_calls.c',
  'probes_linux.c',
  'pull.c',
  'report.c',
  'work_folder.c',
)
