# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'report.c',
  'report_day.c',
  'report_set.c',
)
