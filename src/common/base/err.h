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

#include "base/meaning.h"

#define SL_PRINTF(fmt, args) __attribute__((format(printf, fmt, args)))

/* `err` may be NULL if the caller needs no message. Text that does not fit is truncated at a
 * character boundary. sl_fail_errno() appends the description of errno and chooses the code:
 * SL_E_MISSING (ENOENT), SL_E_RETRY (a disk or network share was disconnected), otherwise
 * SL_E_SYSTEM. sl_note() appends a line and returns `rc` unchanged; it does nothing for SL_OK. */
sl_rc sl_fail(struct sl_err *err, sl_rc rc, const char *fmt, ...) SL_PRINTF(3, 4);
sl_rc sl_fail_errno(struct sl_err *err, const char *fmt, ...) SL_PRINTF(2, 3);
sl_rc sl_note(struct sl_err *err, sl_rc rc, const char *fmt, ...) SL_PRINTF(3, 4);
/* sl_fail() with a tag, which every error needs that reaches a screen or quotes another error. An
 * error without a kind or a reason code of its own keeps those of its cause. */
sl_rc sl_fail_as(struct sl_err *err, sl_rc rc, const struct sl_tag *tag, const char *fmt, ...)
    SL_PRINTF(4, 5);
/* Passes on all of `cause`, with the result code `rc`. */
sl_rc sl_fail_from(struct sl_err *err, sl_rc rc, const struct sl_err *cause);
/* Appends a line of advice to a failure, which keeps its kind. Returns `rc`, its new code. */
sl_rc sl_advise(struct sl_err *err, sl_rc rc, const struct sl_tag *tag, const char *fmt, ...)
    SL_PRINTF(4, 5);
/* Fails with SL_E_SYSTEM and "out of memory". */
sl_rc sl_fail_memory(struct sl_err *err);
/* Returns SL_OK if an allocation succeeded, and sl_fail_memory() if `pointer` is NULL. */
static inline sl_rc sl_check_alloc(const void *pointer, struct sl_err *err)
{
    return pointer != NULL ? SL_OK : sl_fail_memory(err);
}
/* Sets the stable reason code of the failure in *err, which sl_note() preserves. Returns `rc`. */
sl_rc sl_set_error_kind(struct sl_err *err, sl_rc rc, const char *kind);

/* A public result holds a message in two members, such as `note` and `note_meaning`.
 * SL_SET_MESSAGE(line->note, tag, fmt, ...) sets both, and SL_SET_FIRST_LINE() sets them from an
 * error. SL_MESSAGE_AS_ERROR(line->note) makes them usable as a cause. */
void sl_set_message(char *text, size_t capacity, struct sl_meaning *meaning,
                    const struct sl_tag *tag, const char *fmt, ...) SL_PRINTF(5, 6);
void sl_set_first_line(char *text, size_t capacity, struct sl_meaning *meaning,
                       const struct sl_err *cause);
const struct sl_err *sl_message_as_error(const char *text, const struct sl_meaning *meaning,
                                         struct sl_err *ret);
#define SL_SET_MESSAGE(x, ...)      sl_set_message(x, sizeof(x), &(x##_meaning), __VA_ARGS__)
#define SL_SET_FIRST_LINE(x, cause) sl_set_first_line(x, sizeof(x), &(x##_meaning), cause)
#define SL_MESSAGE_AS_ERROR(x)      sl_message_as_error(x, &(x##_meaning), &(struct sl_err){ 0 })

/* Returns from the calling function if `call` fails. This is the only macro with control flow. */
#define SL_TRY(call)                                                                               \
    do {                                                                                           \
        sl_rc try_rc_ = (call);                                                                    \
        if (try_rc_ != SL_OK)                                                                      \
            return try_rc_;                                                                        \
    } while (0)
