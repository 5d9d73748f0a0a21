# SPDX-License-Identifier: GPL-3.0-or-later
sources = files(
  'address.c',
  'connect.c',
  'curl_callbacks.c',
  'detect_suspend.c',
  'dialler_client.c',
  'errors.c',
  'handle.c',
  'http_date.c',
  'rate_limit.c',
  'request.c',
  'tcp_tuning.c',
)
