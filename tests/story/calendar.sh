# SPDX-License-Identifier: GPL-3.0-or-later
# Sourced by the stories in which months pass, or a clock is wrong. `calendar` makes later.so: for a
# program that preloads it, it is $DAY days and $SECOND seconds later than it is.
# shellcheck shell=sh
calendar() {
    cc -D_GNU_SOURCE -shared -fPIC -o later.so -x c - <<'END'
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>
int clock_gettime(clockid_t clock, struct timespec *ret)
{
    const char *second = getenv("SECOND");
    long failed = syscall(SYS_clock_gettime, clock, ret);
    if (failed == 0 && clock == CLOCK_REALTIME)
        ret->tv_sec += 86400 * atol(getenv("DAY")) + (second == NULL ? 0 : atol(second));
    return (int)failed;
}
int gettimeofday(struct timeval *ret, void *zone)
{
    struct timespec now;
    int failed = clock_gettime(CLOCK_REALTIME, &now);
    *ret = (struct timeval){ now.tv_sec, now.tv_nsec / 1000 };
    return failed;
}
END
}

a_second_later() { # for every program from here on, so that new journal entries have a later date
    [ -e later.so ] || calendar || exit 1
    export LD_PRELOAD="$PWD/later.so" DAY=0 SECOND=$((${SECOND:-0} + 1))
}
