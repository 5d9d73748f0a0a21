/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The parts of `struct sl` that modules built on safelight.h may use: the OS abstraction, the
 * cancellation flag, and messages to the calling program. For everything else they use safelight.h,
 * like any other program.
 */
#pragma once

#include <safelight.h>

#include "base/err.h"
#include "base/os.h"
#include "base/reporter.h"

/* Returns the OS abstraction that this library context uses. */
const struct sl_os *sl_context_os(const struct sl *sl);

/* Returns SL_E_CANCELLED once sl_stop() has been called, and SL_OK before that. */
sl_rc sl_check_cancelled(const struct sl *sl, struct sl_err *err);
/* The same as a callback. `ctx` is the library context. */
bool sl_context_is_cancelled(void *ctx);
/* Returns a reporter through which lower modules reach the calling program. */
struct sl_reporter sl_context_reporter(struct sl *sl);

/* Returns whether a reading of the journal must neither send nor erase anything (AWAY-9). */
bool sl_context_is_dry_run(const struct sl *sl);

/* Every job with a dry run that reads the journal begins with this. It lasts until the end of the
 * block, and so covers the jobs that this one calls. */
#define SL_DRY_RUN_IF(sl, condition)                                                               \
    __attribute__((cleanup(sl_context_end_dry_run))) __attribute__((unused))                       \
    const struct sl_dry_run_scope dry_run_scope = sl_context_begin_dry_run(sl, condition)
struct sl_dry_run_scope {
    struct sl *started; /* NULL: this block began no dry run */
};
struct sl_dry_run_scope sl_context_begin_dry_run(struct sl *sl, bool condition);
void sl_context_end_dry_run(const struct sl_dry_run_scope *scope);

/* Passes one message to the calling program. The format must be translated with _(), and names in
 * the message must already be escaped. */
void sl_log_as(const struct sl *sl, enum sl_level level, const struct sl_tag *tag, const char *fmt,
               ...) SL_PRINTF(4, 5);
#define sl_log(sl, level, ...) sl_log_as(sl, level, NULL, __VA_ARGS__)
#define sl_warn(sl, ...)       sl_log_as(sl, SL_LEVEL_WARNING, __VA_ARGS__)
/* Passes on a message that is already formatted. */
void sl_log_message(const struct sl *sl, enum sl_level level, const char *text,
                    const struct sl_meaning *meaning);
void sl_log_progress(const struct sl *sl, const struct sl_progress *p);

/* A path or name prepared for a message: escaped, and truncated if very long. */
struct sl_printable_name {
    char text[300];
};
struct sl_printable_name sl_printable(const char *name);
