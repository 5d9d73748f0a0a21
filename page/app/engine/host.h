/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The boundary between the C and the worker's scripts. Only page_call() lets another thread run.
 */
#pragma once

#include <stddef.h>
#include <stdint.h>

#define IMPORT(name) __attribute__((import_module("page"), import_name(#name)))
#define EXPORT(name) __attribute__((export_name(#name)))

/* The operations of page_call(), in the same order as CALLS in worker.js. file_calls.js describes
 * their arguments. */
enum page_call {
    CALL_OPEN,
    CALL_CLOSE,
    CALL_READ,
    CALL_WRITE,
    CALL_SYNC,
    CALL_STAT,
    CALL_TRUNCATE,
    CALL_MKDIR,
    CALL_RENAME,
    CALL_UNLINK,
    CALL_LIST,
    CALL_LOCK,
    CALL_SPACE,
    CALL_READY,
    CALL_SLEEP,
    CALL_SCRYPT,
    CALL_CONVERTER_AVAILABLE,
    CALL_CONVERTER_START,
    CALL_CONVERTER_READ,
    CALL_CONVERTER_END,
    CALL_BEGIN_CLOSE,
    CALL_SYNC_DISK,
    CALL_HASH_ADD,
    CALL_HASH_COLLECT,
    CALL_MAKE_HEADERS,
};

/* Suspends this thread until the script has answered. Returns the answer, or -1 with errno.
 * `number` is for values that need more than 32 bits. */
double page_call(enum page_call call, intptr_t a, intptr_t b, intptr_t c, intptr_t d,
                 double number);

/* Returns the milliseconds since 1970 if `wall_clock` is set, and otherwise those of the monotonic
 * clock. */
IMPORT(now) double host_now(int wall_clock);
/* Returns how long the computer has slept since the first call (sleep_clock.ts). */
IMPORT(slept) double host_slept_ms(void);
/* Returns how many seconds local time is ahead of UTC at this time. */
IMPORT(zone_offset) int host_zone_offset(double seconds);
IMPORT(random) void host_random(void *to, size_t count);
/* Ends the command at once, and reports `reason` as a defect. */
IMPORT(crash) __attribute__((noreturn)) void host_crash(const char *reason);
