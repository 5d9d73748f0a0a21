# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'cut.c',
  'edl.c',
  'fcp7.c',
  'fcpxml.c',
  'media.c',
  'mlt.c',
  'otio.c',
  'strings.c',
  'xml_tree.c',
)
