/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and destroys the library context, passes messages and progress to the calling program,
 * and records its request to stop.
 */
#include <safelight.h>

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/callbacks.h"
#include "context/library_state.h"
#include "crypto/scrypt_cache.h"
#include "crypto/secret.h"

static_assert(ATOMIC_BOOL_LOCK_FREE == 2, "sl_stop() is called by signal handlers");

sl_rc sl_library_start_with_os(const struct sl_os *os, const struct sl_callbacks *callbacks,
                               struct sl **ret, struct sl_err *err)
{
    SL_TRY(sl_crypto_init(os, err));
    if (os->disable_dumps(os->self) != 0)
        return sl_fail_errno(err, _("cannot disable core dumps, which could contain keys"));
    struct sl *sl = calloc(1, sizeof *sl);
    SL_TRY(sl_check_alloc(sl, err));
    sl->callback = calloc(1, sizeof *sl->callback);
    if (sl->callback == NULL) {
        free(sl);
        return sl_check_alloc(NULL, err);
    }
    sl->os = os;
    sl->callbacks = *callbacks;
    atomic_init(&sl->stop, false);
    *ret = sl;
    return SL_OK;
}

/* Creates a library context that uses the real operating system. */
sl_rc sl_start(const struct sl_callbacks *callbacks, struct sl **ret, struct sl_err *err)
{
    return sl_library_start_with_os(sl_os_real(), callbacks, ret, err);
}

/* Wipes the secrets that the library context holds, and frees it. */
void sl_end(struct sl *sl)
{
    if (sl == NULL)
        return;
    sl_deferred_removal_clear(&sl->held_files);
    sl_secret_free(sl->passphrase);
    sl_scrypt_cache_wipe();
    free(sl->callback);
    free(sl);
}

struct sl_callbacks sl_callbacks_replace(struct sl *sl, const struct sl_callbacks *callbacks)
{
    struct sl_callbacks previous = sl->callbacks;

    sl->callbacks = *callbacks;
    return previous;
}

void sl_set_dry_run(struct sl *sl, bool dry_run)
{
    sl->dry_run = dry_run;
}

bool sl_context_is_dry_run(const struct sl *sl)
{
    return sl->dry_run;
}

struct sl_dry_run_scope sl_context_begin_dry_run(struct sl *sl, bool condition)
{
    if (!condition || sl->dry_run)
        return (struct sl_dry_run_scope){ NULL };
    sl->dry_run = true;
    return (struct sl_dry_run_scope){ sl };
}

void sl_context_end_dry_run(const struct sl_dry_run_scope *scope)
{
    if (scope->started != NULL)
        scope->started->dry_run = false;
}

void sl_remember_passphrase(struct sl *sl)
{
    sl->caches_passphrase = true;
}

void sl_library_cache_passphrase(struct sl *sl, const struct sl_secret *passphrase)
{
    struct sl_secret *copy = NULL;

    if (!sl->caches_passphrase || passphrase == NULL ||
        sl_secret_copy(sl_secret_expose(passphrase), &copy, NULL) != SL_OK)
        return; /* Without a cached passphrase, the user is simply asked again. */
    sl_secret_free(sl->passphrase);
    sl->passphrase = copy;
}

/* Asks the running operation to cancel itself. A signal handler may call this. */
void sl_stop(struct sl *sl)
{
    atomic_store_explicit(&sl->stop, true, memory_order_relaxed);
}

const struct sl_os *sl_context_os(const struct sl *sl)
{
    return sl->os;
}

sl_rc sl_check_cancelled(const struct sl *sl, struct sl_err *err)
{
    if (atomic_load_explicit(&sl->stop, memory_order_relaxed))
        return sl_fail(err, SL_E_CANCELLED, _("interrupted"));
    return SL_OK;
}

/* The calling program receives one callback at a time. Contention is rare, so polling is good
 * enough. */
static void acquire_callback_lock(const struct sl *sl)
{
    while (atomic_flag_test_and_set(&sl->callback->lock))
        sl->os->sleep_ms(sl->os->self, 1);
}

void sl_log_message(const struct sl *sl, enum sl_level level, const char *text,
                    const struct sl_meaning *meaning)
{
    if (sl->callbacks.message == NULL)
        return;
    acquire_callback_lock(sl);
    sl->callback->meaning = meaning;
    sl->callbacks.message(sl->callbacks.ctx, level, text);
    sl->callback->meaning = NULL;
    atomic_flag_clear(&sl->callback->lock);
}

const struct sl_meaning *sl_message_meaning(const struct sl *sl)
{
    return sl->callback->meaning;
}

void sl_log_as(const struct sl *sl, enum sl_level level, const struct sl_tag *tag, const char *fmt,
               ...)
{
    const struct sl_meaning meaning = sl_meaning_of(tag);
    char text[1024];
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    sl_log_message(sl, level, text, &meaning);
}

void sl_log_progress(const struct sl *sl, const struct sl_progress *p)
{
    if (sl->callbacks.progress == NULL)
        return;
    acquire_callback_lock(sl);
    sl->callbacks.progress(sl->callbacks.ctx, p);
    atomic_flag_clear(&sl->callback->lock);
}

struct sl_printable_name sl_printable(const char *name)
{
    struct sl_printable_name s;
    struct sl_view in = { .at = (const uint8_t *)name, .len = strlen(name) };

    (void)sl_message_escape(in, s.text, sizeof s.text);
    return s;
}

bool sl_context_is_cancelled(void *ctx)
{
    return sl_check_cancelled(ctx, NULL) != SL_OK;
}

static void forward_message_to_log(void *ctx, enum sl_level level, const char *text,
                                   const struct sl_meaning *meaning)
{
    sl_log_message(ctx, level, text, meaning);
}

static void forward_progress(void *ctx, const struct sl_progress *p)
{
    sl_log_progress(ctx, p);
}

struct sl_reporter sl_context_reporter(struct sl *sl)
{
    return (struct sl_reporter){ sl, sl_context_is_cancelled, forward_message_to_log,
                                 forward_progress };
}
