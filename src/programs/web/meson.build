# SPDX-License-Identifier: GPL-3.0-or-later
# The page is a script and no more: it needs none of what page/build needs.
window_c = custom_target('web_page.c', output: 'web_page.c', build_always_stale: true,
  command: [find_program('../../../tools/make_window.py'), '@OUTPUT@'])
sources = files(
  'browser.c',
  'browser_start.c',
  'clip.c',
  'derived_keys.c',
  'disks.c',
  'job_arguments.c',
  'job_table.c',
  'keys.c',
  'locked_runs.c',
  'routes.c',
  'command_runs.c',
  'runtime_dir.c',
  'session.c',
  'steps.c',
  'system.c',
  'upload.c',
  'warnings.c',
  'web.c',
) + [window_c]
