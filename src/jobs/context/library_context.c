/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and destroys the library context, passes messages and progress to the calling program,
 * and records its request to stop.
 */
#include <safelight/plugged.h>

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

sl_rc sl_start_on(const struct sl_os *os, const struct sl_talk *talk, struct sl **ret,
                  struct sl_err *err)
{
    SL_TRY(sl_crypto_start(os, err));
    if (os->no_dumps(os->self) != 0)
        return sl_fail_errno(err, _("cannot disable core dumps, which could contain keys"));
    struct sl *sl = calloc(1, sizeof *sl);
    SL_TRY(sl_have(sl, err));
    sl->talking = calloc(1, sizeof *sl->talking);
    if (sl->talking == NULL) {
        free(sl);
        return sl_have(NULL, err);
    }
    sl->os = os;
    sl->talk = *talk;
    atomic_init(&sl->stop, false);
    *ret = sl;
    return SL_OK;
}

sl_rc sl_start(const struct sl_talk *talk, struct sl **ret, struct sl_err *err)
{
    return sl_start_on(sl_os_real(), talk, ret, err);
}

void sl_end(struct sl *sl)
{
    if (sl == NULL)
        return;
    sl_held_files_clear(&sl->held);
    sl_secret_free(sl->words);
    sl_scrypt_cache_wipe();
    free(sl->talking);
    free(sl);
}

struct sl_talk sl_callbacks_replace(struct sl *sl, const struct sl_talk *callbacks)
{
    struct sl_talk previous = sl->talk;

    sl->talk = *callbacks;
    return previous;
}

void sl_keep_passphrase(struct sl *sl)
{
    sl->keeps_words = true;
}

void sl_words_keep(struct sl *sl, const struct sl_secret *words)
{
    struct sl_secret *copy = NULL;

    if (!sl->keeps_words || words == NULL ||
        sl_secret_copy(sl_secret_expose(words), &copy, NULL) != SL_OK)
        return; /* it is asked for again */
    sl_secret_free(sl->words);
    sl->words = copy;
}

void sl_stop(struct sl *sl)
{
    atomic_store_explicit(&sl->stop, true, memory_order_relaxed);
}

const struct sl_os *sl_os_of(const struct sl *sl)
{
    return sl->os;
}

sl_rc sl_go_on(const struct sl *sl, struct sl_err *err)
{
    if (atomic_load_explicit(&sl->stop, memory_order_relaxed))
        return sl_fail(err, SL_E_CANCELLED, _("interrupted"));
    return SL_OK;
}

/* Whoever started us hears one at a time. It is rare that somebody has to wait here. */
static void take_turn(const struct sl *sl)
{
    while (atomic_flag_test_and_set(sl->talking))
        sl->os->sleep_ms(sl->os->self, 1);
}

void sl_tell(const struct sl *sl, enum sl_level level, const char *fmt, ...)
{
    char text[1024];
    va_list ap;

    if (sl->talk.say == NULL)
        return;
    va_start(ap, fmt);
    (void)vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    take_turn(sl);
    sl->talk.say(sl->talk.who, level, text);
    atomic_flag_clear(sl->talking);
}

void sl_tell_progress(const struct sl *sl, const struct sl_progress *p)
{
    if (sl->talk.progress == NULL)
        return;
    take_turn(sl);
    sl->talk.progress(sl->talk.who, p);
    atomic_flag_clear(sl->talking);
}

struct sl_shown sl_show(const char *name)
{
    struct sl_shown s;
    struct sl_view in = { .at = (const uint8_t *)name, .len = strlen(name) };

    (void)sl_plain(in, s.text, sizeof s.text);
    return s;
}
