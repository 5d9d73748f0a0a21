/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which lockers to replace after a seizure: all, except those that the key is known not
 * to read (LATER-9).
 */
#include <stdlib.h>

#include "context/exposure.h"
#include "home/later_lockers.h"
#include "members/seized.h"

void sl_exposed_lockers_clear(struct sl_exposed_lockers *list)
{
    free(list->at);
    *list = (struct sl_exposed_lockers){ 0 };
}

static struct sl_exposed_locker describe(const struct sl_journal *j, const struct sl_id *id)
{
    const struct sl_journal_later *later = sl_journal_later(j, id);
    const struct sl_later_locker *known = sl_later_remembered(j->vault, id);
    struct sl_exposed_locker l = { .id = *id, .family = *id, .state = SL_SEIZED_PLANNED };

    if (later != NULL || known != NULL) {
        l.family = later != NULL ? later->family : known->family;
        l.depth = later != NULL ? later->depth : known->depth;
    }
    return l;
}

static sl_rc add(struct sl_exposed_locker new, struct sl_exposed_lockers *list, struct sl_err *err)
{
    void *at = list->at;

    for (size_t i = 0; i < list->count; i++) {
        if (!sl_id_same(&list->at[i].id, &new.id))
            continue;
        list->at[i].state = new.state;
        list->at[i].certain |= new.certain;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, list->count, &list->room, sizeof new, err));
    list->at = at;
    size_t place = list->count++;
    for (; place > 0 && list->at[place - 1].depth > new.depth; place--)
        list->at[place] = list->at[place - 1];
    list->at[place] = new;
    return SL_OK;
}

/* Whether the locker may have been in use while the key was valid. A cancelled locker does not
 * count, because a thief with the administrator's key can have created any number of them. */
static sl_rc was_in_use(struct sl_journal *j, const struct sl_id *id,
                        const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool *ret, struct sl_err *err)
{
    const struct sl_journal_later *later = sl_journal_later(j, id);
    const struct sl_later_locker *known = sl_later_remembered(j->vault, id);
    const bool unannounced = later == NULL && known != NULL && known->own && !known->ready;
    bool after = false;

    *ret = false;
    if (unannounced || (later != NULL && !later->trusted))
        return SL_OK;
    SL_TRY(sl_locker_is_after_revocation(j, id, key, &after, err));
    *ret = !after;
    return SL_OK;
}

static sl_rc consider(const struct sl_production_state *s, const struct sl_id *id,
                      const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_exposed_lockers *list,
                      struct sl_err *err)
{
    const enum sl_access_trace trace = sl_access_trace(s->known, id, key);
    /* A request that is sent to the trustees as a file leaves no trace. */
    const bool sees_all = s->complete && s->open->vault->quorum_bytes == 0;
    struct sl_exposed_locker l = describe(s->known, id);
    bool possible = false;

    l.certain = trace == SL_TRACE_TRUSTED;
    if (trace == SL_TRACE_NONE && sees_all)
        return SL_OK;
    if (!l.certain)
        SL_TRY(was_in_use(s->known, id, key, &possible, err));
    if (l.certain || possible)
        return add(l, list, err);
    if (trace == SL_TRACE_NONE || sl_journal_replacement(s->known, id) != NULL)
        return SL_OK;
    l.state = SL_SEIZED_DOUBTFUL;
    return add(l, list, err);
}

/* If --only has left out other lockers of its chain, they are replaced with it. */
static sl_rc add_named(const struct sl_journal *j, const char *name,
                       struct sl_exposed_lockers *list, struct sl_err *err)
{
    const struct sl_journal_later *later = sl_journal_later_named(j, name);
    int place = -1;

    if (later == NULL)
        SL_TRY(sl_vault_find_locker(j->vault, name, &place, err));
    struct sl_exposed_locker named =
        describe(j, later != NULL ? &later->said.id : &j->vault->lockers[place].id);
    named.certain = true;
    for (size_t i = 0; i < list->count; i++)
        if (list->at[i].state == SL_SEIZED_LEFT_OUT &&
            sl_id_same(&list->at[i].family, &named.family))
            list->at[i].state = SL_SEIZED_PLANNED;
    return add(named, list, err);
}

sl_rc sl_exposed_lockers_find(const struct sl_production_state *s,
                              const uint8_t key[SL_SIGN_PUBLIC_BYTES], const struct sl_seized *job,
                              struct sl_exposed_lockers *ret, struct sl_err *err)
{
    const struct sl_journal *j = s->known;

    for (size_t i = 0; i < j->vault->locker_count; i++)
        if (sl_journal_later(j, &j->vault->lockers[i].id) == NULL)
            SL_TRY(consider(s, &j->vault->lockers[i].id, key, ret, err));
    for (size_t i = 0; i < j->later.count; i++)
        SL_TRY(consider(s, &j->later.at[i].said.id, key, ret, err));
    for (size_t i = 0; job->only_count > 0 && i < ret->count; i++)
        if (ret->at[i].state == SL_SEIZED_PLANNED)
            ret->at[i].state = SL_SEIZED_LEFT_OUT;
    for (size_t i = 0; i < job->only_count; i++)
        SL_TRY(add_named(j, job->only[i], ret, err));
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(add_named(j, job->lockers[i], ret, err));
    return sl_journal_sound(j, err);
}
