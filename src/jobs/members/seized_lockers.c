/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which lockers a seized key could read.
 */
#include <stdlib.h>

#include "journal/later_lockers.h"
#include "members/seized.h"
#include "members/trusted_entries.h"

void sl_exposed_lockers_clear(struct sl_exposed_lockers *list)
{
    free(list->at);
    *list = (struct sl_exposed_lockers){ 0 };
}

static sl_rc add(const struct sl_journal *j, const struct sl_id *id, bool doubtful,
                 struct sl_exposed_lockers *list, struct sl_err *err)
{
    const struct sl_journal_later *later = sl_journal_later(j, id);
    const struct sl_exposed_locker new = { .id = *id,
                                           .family = later != NULL ? later->family : *id,
                                           .depth = later != NULL ? later->depth : 0,
                                           .doubtful = doubtful };
    void *at = list->at;

    for (size_t i = 0; i < list->count; i++) {
        if (!sl_id_same(&list->at[i].id, id))
            continue;
        list->at[i].doubtful &= doubtful;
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

/* Whoever granted a locker had its key, although the journal may not show how they got it. */
static bool concerns(const struct sl_journal_entry *e, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    if (e->malformed || (e->kind != SL_ENTRY_GRANT && e->kind != SL_ENTRY_REQUEST))
        return false;
    return sl_same(e->says->by.key, key, SL_SIGN_PUBLIC_BYTES) ||
           (e->kind == SL_ENTRY_GRANT && sl_same(e->says->to, key, SL_SIGN_PUBLIC_BYTES));
}

/* A revoked key can go on writing. If its entries counted, a thief could have every new locker
 * replaced by requesting it. */
static bool is_doubtful(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    return e->trust != SL_TRUST_YES &&
           (e->kind != SL_ENTRY_REQUEST ||
            sl_believed_about(j, SL_ENTRY_ANSWER, e->says->request, NULL) == NULL);
}

static sl_rc add_named(const struct sl_journal *j, const char *name,
                       struct sl_exposed_lockers *list, struct sl_err *err)
{
    const struct sl_journal_later *later = sl_journal_later_named(j, name);
    int place = -1;

    if (later != NULL)
        return add(j, &later->said.id, false, list, err);
    SL_TRY(sl_vault_find_locker(j->vault, name, &place, err));
    return add(j, &j->vault->lockers[place].id, false, list, err);
}

sl_rc sl_exposed_lockers_find(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              const struct sl_seized *job, struct sl_exposed_lockers *ret,
                              struct sl_err *err)
{
    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        /* A request for a testimony names no locker that kits write to. */
        if (!concerns(e, key) || sl_journal_locker_name(j, &e->says->locker) == NULL)
            continue;
        const bool doubtful = is_doubtful(j, e);
        if (!doubtful || sl_journal_replacement(j, &e->says->locker) == NULL)
            SL_TRY(add(j, &e->says->locker, doubtful, ret, err));
    }
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(add_named(j, job->lockers[i], ret, err));
    return SL_OK;
}
