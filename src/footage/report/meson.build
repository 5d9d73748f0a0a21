# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'copy.c',
  'csv.c',
  'html.c',
  'html_clips.c',
  'html_set.c',
  'html_text.c',
  'json.c',
  'report.c',
  'set.c',
  'stored.c',
  'style.c',
  'workbook.c',
  'zip.c',
)
