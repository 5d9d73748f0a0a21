/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Included before every file of safelight.exe: what glibc's standard headers have and mingw's lack.
 */
#pragma once

/* NOLINTBEGIN: the C library's names */

#define _INO_T_DEFINED /* mingw's ino_t has only 16 bits. */
#define _DEV_T_DEFINED
#define _STAT_DEFINED /* Our sys/stat.h defines struct stat. */
typedef unsigned long long ino_t, _ino_t, dev_t, _dev_t;
typedef unsigned uid_t, gid_t;

#include <errno.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/types.h>

#undef PATH_MAX /* mingw's value is 260. */
#define PATH_MAX 4096
#define NAME_MAX 255
#define IOV_MAX  1024

#undef EWOULDBLOCK
#define EWOULDBLOCK EAGAIN
#define EDQUOT      200
#define ESTALE      201
#define ENOMEDIUM   202
#define EUCLEAN     203
#define ENOTBLK     204
#define EHOSTDOWN   205
#define EREMOTEIO   206
#define ESHUTDOWN   207
#define EMEDIUMTYPE 208
#define ENOKEY      209
#define EBADE       210

/* In a format attribute, "printf" would mean Microsoft's dialect. Nothing calls the function. */
#define printf gnu_printf

struct tm;
struct tm *gmtime_r(const time_t *seconds, struct tm *ret);
struct tm *localtime_r(const time_t *seconds, struct tm *ret);
time_t timegm(struct tm *date);

void *aligned_alloc(size_t alignment, size_t bytes);
void qsort_r(void *base, size_t count, size_t size,
             int (*compare)(const void *, const void *, void *), void *ctx);

void explicit_bzero(void *at, size_t bytes);
void *memmem(const void *text, size_t len, const void *wanted, size_t wanted_len);
void *memrchr(const void *text, int wanted, size_t len);
char *stpcpy(char *to, const char *from);
char *strcasestr(const char *text, const char *wanted);
char *strchrnul(const char *text, int wanted);
char *strndup(const char *text, size_t max_len);
char *strsep(char **rest, const char *separators);
const char *strerrordesc_np(int number);

/* NOLINTEND */
