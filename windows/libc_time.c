/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Dates and timed waits. msvcrt's calendar has only the years 1970 to 3000, so musl's is used.
 */
#include <pthread.h>
#include <string.h>
#include <time.h>

#include "base/os.h"

#define NS_PER_SECOND   INT64_C(1000000000)
#define SECONDS_PER_DAY INT64_C(86400)

int __secs_to_tm(long long seconds, struct tm *ret);
long long __tm_to_secs(const struct tm *date);
size_t __real_strftime(char *to, size_t size, const char *format, const struct tm *date);

struct tm *gmtime_r(const time_t *seconds, struct tm *ret)
{
    *ret = (struct tm){ 0 };
    if (__secs_to_tm(*seconds, ret) == 0)
        return ret;
    errno = EOVERFLOW;
    return NULL;
}

time_t timegm(struct tm *date)
{
    const time_t seconds = __tm_to_secs(date);

    return gmtime_r(&seconds, date) != NULL ? seconds : -1;
}

/* Windows' C library knows only the years 1970 to 3000. Other dates are given in UTC. */
struct tm *localtime_r(const time_t *seconds, struct tm *ret)
{
    if (*seconds > SECONDS_PER_DAY && *seconds < SECONDS_PER_DAY * 365 * 1000 &&
        localtime_s(ret, seconds) == 0)
        return ret;
    return gmtime_r(seconds, ret);
}

/* Expands %z to the numeric UTC offset, because Windows' strftime() would write the name of the
 * time zone. */
size_t __wrap_strftime(char *to, size_t size, const char *format, const struct tm *date)
{
    const char *zone = strstr(format, "%z");
    struct tm local = *date;
    char expanded[256];

    if (zone == NULL)
        return __real_strftime(to, size, format, date);
    const time_t seconds = mktime(&local);
    const int minutes = seconds > SECONDS_PER_DAY ? (int)(__tm_to_secs(date) - seconds) / 60 : 0;
    (void)snprintf(expanded, sizeof expanded, "%.*s%+05d%s", (int)(zone - format), format,
                   minutes / 60 * 100 + minutes % 60, zone + 2);
    return __real_strftime(to, size, expanded, date);
}

/* pipeline/threads.c gives a deadline on the monotonic clock. winpthreads does not support that
 * clock, so the deadline becomes a relative timeout. */
int __wrap_pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                                  const struct timespec *deadline)
{
    const struct sl_os *os = sl_os_real();
    const int64_t ns =
        deadline->tv_sec * NS_PER_SECOND + deadline->tv_nsec - (int64_t)os->monotonic_ns(os->self);
    const struct timespec remaining = { ns / NS_PER_SECOND, (long)(ns % NS_PER_SECOND) };

    return ns > 0 ? pthread_cond_timedwait_relative_np(condition, mutex, &remaining) : ETIMEDOUT;
}
