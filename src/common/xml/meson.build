# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'decode.c',
  'parser.c',
  'read.c',
  'replies.c',
  'server.c',
  'values.c',
)
# An executable that parses cards or cuts links one of these: see transport.h.
xml_process = static_library('sl_xml_process', 'transport_process.c', include_directories: headers)
xml_direct = static_library('sl_xml_direct', 'transport_direct.c', include_directories: headers)
