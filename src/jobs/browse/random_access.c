/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The public API for random access to any part of any clip, for `safelight mount` and other
 * programs that browse or play footage without restoring it.
 */
#include <stdlib.h>

#include "base/message.h"
#include "context/production.h"
#include "home/scratch.h"
#include "restore/reader.h"
#include "select/misread.h"

#define PAUSE_NS UINT64_C(10000000000) /* between two messages of what could not be read */

struct sl_look {
    struct sl *sl;
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_scratch_place scratch;
    struct sl_looking *looking;
    uint64_t told_ns; /* atomic */
};

static sl_rc begin(struct sl *sl, const struct sl_look_job *job, struct sl_look *l,
                   struct sl_err *err)
{
    SL_TRY(sl_vault_open(sl, &job->at, &l->open, err));
    SL_TRY(sl_vault_journal(sl, &l->open, false, &l->journal, err));
    SL_TRY(sl_misread_withhold_all(sl, &l->open, l->journal, err));
    const struct sl_looking_in in = { .os = sl_os_of(sl),
                                      .voice = &l->open.voice,
                                      .vault = l->open.vault,
                                      .journal = l->journal,
                                      .aside = sl_scratch_aside(&l->scratch, l->open.home,
                                                                l->open.vault),
                                      .cache_bytes = job->cache_bytes,
                                      .low_memory = job->at.low_memory };
    return sl_looking_new(&in, &l->looking, err);
}

sl_rc sl_look_open(struct sl *sl, const struct sl_look_job *job, struct sl_look **ret,
                   struct sl_err *err)
{
    struct sl_look *l = calloc(1, sizeof *l);

    SL_TRY(sl_have(l, err));
    l->sl = sl;
    sl_rc rc = begin(sl, job, l, err);
    if (rc != SL_OK)
        sl_look_close(l);
    else
        *ret = l;
    return rc;
}

void sl_look_close(struct sl_look *l)
{
    if (l == NULL)
        return;
    sl_looking_free(l->looking);
    sl_journal_free(l->journal);
    sl_vault_open_clear(&l->open);
    free(l);
}

sl_rc sl_look_at(struct sl_look *l, uint64_t id, struct sl_look_thing *ret, struct sl_err *err)
{
    return sl_looking_at(l->looking, id, ret, err);
}

sl_rc sl_look_find(struct sl_look *l, uint64_t folder, const char *name, struct sl_look_thing *ret,
                   struct sl_err *err)
{
    return sl_looking_find(l->looking, folder, sl_view_of(name), ret, err);
}

sl_rc sl_look_names(struct sl_look *l, uint64_t folder, uint64_t from, sl_look_each *each,
                    void *who, struct sl_err *err)
{
    return sl_looking_names(l->looking, folder, from, each, who, err);
}

/* Whoever plays a clip hears "Input/output error" and no more. */
static void tell_lost(struct sl_look *l, uint64_t file, const struct sl_err *why)
{
    const struct sl_os *os = sl_os_of(l->sl);
    uint64_t now = os->monotonic_ns(os->self);
    uint64_t before = __atomic_load_n(&l->told_ns, __ATOMIC_RELAXED);
    struct sl_look_thing thing;

    if (why->rc == SL_E_CANCELLED || (before != 0 && now - before < PAUSE_NS) ||
        !__atomic_compare_exchange_n(&l->told_ns, &before, now, false, __ATOMIC_RELAXED,
                                     __ATOMIC_RELAXED) ||
        sl_looking_at(l->looking, file, &thing, NULL) != SL_OK)
        return;
    sl_tell(l->sl, SL_SAY_WARNING, _("a part of '%s' cannot be read now: %s"),
            sl_show(thing.name).text, why->text);
}

sl_rc sl_look_read(struct sl_look *l, uint64_t file, struct sl_look_pace *pace, uint64_t from,
                   size_t count, void *to, size_t *got, struct sl_err *err)
{
    struct sl_err why = { 0 };
    sl_rc rc = sl_looking_read(l->looking, file, pace, from, count, to, got, &why);

    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_BROKEN || rc == SL_E_RETRY)
        tell_lost(l, file, &why);
    return sl_fail(err, rc, "%s", why.text);
}
