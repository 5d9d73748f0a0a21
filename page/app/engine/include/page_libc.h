/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Included before every file of the app page: what glibc has and emscripten's musl lacks.
 * page/app/engine/libc.c defines the functions.
 */
#pragma once

/* musl's own time_t has 32 bits here, and ends in 2038. Its compiled functions that take one must
 * not be used, and are replaced. */
typedef long long time_t;
#define __DEFINED_time_t /* NOLINT: musl's name */
#define gmtime_r         page_gmtime_r
#define localtime_r      page_localtime_r
#define timegm           page_timegm

#define strerrordesc_np strerror

void qsort_r(void *base, __SIZE_TYPE__ count, __SIZE_TYPE__ size,
             int (*compare)(const void *, const void *, void *), void *ctx);
