/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Error handling. A function that can fail returns sl_rc and takes `struct sl_err *err` last. The
 * code that detects a failure describes it (sl_fail), callers add context (sl_note), and only a
 * program's main() prints. The text is stored inside the struct, so reporting "out of memory" needs
 * no allocation, and an error can be passed between threads by assignment.
 */
#pragma once

#include <safelight/err.h>
#include <stddef.h>

#define SL_PRINTF(fmt, args) __attribute__((format(printf, fmt, args)))

/* `err` may be NULL if the caller needs no message. Text that does not fit is truncated at a
 * character boundary. sl_fail_errno() appends the description of errno and chooses the code:
 * SL_E_MISSING (ENOENT), SL_E_RETRY (a disk or network share was disconnected), otherwise
 * SL_E_SYSTEM. sl_note() appends a line and returns `rc` unchanged; it does nothing for SL_OK. */
sl_rc sl_fail(struct sl_err *err, sl_rc rc, const char *fmt, ...) SL_PRINTF(3, 4);
sl_rc sl_fail_errno(struct sl_err *err, const char *fmt, ...) SL_PRINTF(2, 3);
sl_rc sl_note(struct sl_err *err, sl_rc rc, const char *fmt, ...) SL_PRINTF(3, 4);
/* Fails with SL_E_SYSTEM and "out of memory". */
sl_rc sl_fail_memory(struct sl_err *err);
/* Returns SL_OK if an allocation succeeded, and sl_fail_memory() if `pointer` is NULL. */
static inline sl_rc sl_check_alloc(const void *pointer, struct sl_err *err)
{
    return pointer != NULL ? SL_OK : sl_fail_memory(err);
}
/* Sets the stable reason code of the failure in *err, which sl_note() preserves. Returns `rc`. */
sl_rc sl_set_error_kind(struct sl_err *err, sl_rc rc, const char *kind);
/* sl_fail() with a reason code. */
#define SL_FAIL_AS(kind, err, ...) sl_set_error_kind(err, sl_fail(err, __VA_ARGS__), kind)

/* Returns from the calling function if `call` fails. This is the only macro with control flow. */
#define SL_TRY(call)                                                                               \
    do {                                                                                           \
        sl_rc try_rc_ = (call);                                                                    \
        if (try_rc_ != SL_OK)                                                                      \
            return try_rc_;                                                                        \
    } while (0)
