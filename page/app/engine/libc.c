/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The functions of the C library that emscripten lacks, or would import from a runtime that this
 * page does not have. include/page_libc.h declares those that musl does not.
 */
#include <errno.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>
#include <wasi/api.h>

#include "base/os.h"
#include "host.h"

/* ---- dates, with a time_t of 64 bits ---- */

int __secs_to_tm(long long seconds, struct tm *ret); /* NOLINT: musl's calendar */
long long __tm_to_secs(const struct tm *date);       /* NOLINT: musl's calendar */

static struct tm *seconds_to_tm(time_t seconds, int utc_offset, struct tm *ret)
{
    *ret = (struct tm){ .tm_gmtoff = utc_offset, .tm_zone = "" };
    if (__builtin_add_overflow(seconds, utc_offset, &seconds) || __secs_to_tm(seconds, ret) < 0) {
        errno = EOVERFLOW;
        return NULL;
    }
    return ret;
}

struct tm *gmtime_r(const time_t *seconds, struct tm *ret)
{
    return seconds_to_tm(*seconds, 0, ret);
}

struct tm *localtime_r(const time_t *seconds, struct tm *ret)
{
    return seconds_to_tm(*seconds, host_zone_offset((double)*seconds), ret);
}

time_t timegm(struct tm *date)
{
    const time_t seconds = __tm_to_secs(date);

    return gmtime_r(&seconds, date) != NULL ? seconds : -1;
}

time_t time(time_t *ret)
{
    const time_t now = (time_t)(host_now(1) / 1000);

    if (ret != NULL)
        *ret = now;
    return now;
}

/* ---- qsort_r ---- */

static struct sort_state {
    int (*compare)(const void *, const void *, void *);
    void *ctx;
} current_sort;

/* Restores `current_sort` after each comparison: a comparison may read a file, and another thread
 * may start its own sort meanwhile. */
static int call_qsort_r_comparator(const void *a, const void *b)
{
    const struct sort_state saved = current_sort;
    const int result = saved.compare(a, b, saved.ctx);

    current_sort = saved;
    return result;
}

void qsort_r(void *base, size_t count, size_t size,
             int (*compare)(const void *, const void *, void *), void *ctx)
{
    current_sort = (struct sort_state){ compare, ctx };
    qsort(base, count, size, call_qsort_r_comparator);
}

/* ---- a process without a terminal or an environment ---- */

int isatty(int)
{
    errno = ENOTTY;
    return 0;
}

/* libxml2 calls getcwd() only to find external files, which it never loads here. */
char *getcwd(char *, size_t)
{
    errno = ENOSYS;
    return NULL;
}

/* WebAssembly's memory has no pages to advise on, and never shrinks. */
int madvise(void *, size_t, int)
{
    errno = ENOSYS;
    return -1;
}

/* NOLINTBEGIN: these are emscripten's names */

__wasi_errno_t __wasi_environ_sizes_get(__wasi_size_t *count, __wasi_size_t *bytes)
{
    *count = *bytes = 0;
    return 0;
}

__wasi_errno_t __wasi_environ_get(uint8_t **, uint8_t *)
{
    return 0;
}

/* libxml2 refers to stdio. All files go through struct sl_os, so stdio has no descriptors. */
/* clang-format off */
__wasi_errno_t __wasi_fd_close(__wasi_fd_t) { return __WASI_ERRNO_BADF; }
__wasi_errno_t __wasi_fd_read(__wasi_fd_t, const __wasi_iovec_t *, size_t, __wasi_size_t *)
    { return __WASI_ERRNO_BADF; }
__wasi_errno_t __wasi_fd_write(__wasi_fd_t, const __wasi_ciovec_t *, size_t, __wasi_size_t *)
    { return __WASI_ERRNO_BADF; }
__wasi_errno_t __wasi_fd_seek(__wasi_fd_t, __wasi_filedelta_t, __wasi_whence_t, __wasi_filesize_t *)
    { return __WASI_ERRNO_BADF; }
/* clang-format on */

/* Nothing needs to be done when the memory grows, because the scripts make a new view of it for
 * each access. */
void emscripten_notify_memory_growth(size_t)
{
}

/* Debian 13's emscripten has other names for stackSave() and stackRestore(). */
#if __clang_major__ > 14
uintptr_t emscripten_stack_get_current(void);
void _emscripten_stack_restore(uintptr_t pointer);

uintptr_t stackSave(void)
{
    return emscripten_stack_get_current();
}

void stackRestore(uintptr_t pointer)
{
    _emscripten_stack_restore(pointer);
}
#endif

/* ---- failed assertions and aborts ---- */

void __assert_fail(const char *condition, const char *file, int line, const char *)
{
    char text[400];

    (void)snprintf(text, sizeof text, "%s:%d: assertion failed: %s", file, line, condition);
    host_crash(text);
}

void _Exit(int)
{
    host_crash("the command aborted");
}

/* NOLINTEND */
