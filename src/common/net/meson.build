# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'address.c',
  'curl_callbacks.c',
  'connect.c',
  'errors.c',
  'handle.c',
  'tcp_tuning.c',
  'rate_limit.c',
  'request.c',
  'detect_suspend.c',
)
