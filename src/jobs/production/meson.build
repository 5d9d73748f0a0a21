# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'credentials.c',
  'keeper_notes.c',
  'lost_news.c',
  'news_advice.c',
  'production.c',
  'production_state.c',
  'set_state.c',
  'stall_warning.c',
)
