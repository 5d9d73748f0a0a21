/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declares the names of libcurl that net/internal.h mentions. Of that module, the app page has only
 * the files that open no connection.
 */
#pragma once

typedef struct page_no_curl CURL;
typedef int CURLcode;
#define CURL_ERROR_SIZE 256
