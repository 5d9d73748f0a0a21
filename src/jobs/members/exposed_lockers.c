/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the lockers that still take new footage although a revoked key can read them, for `status`.
 */
#include <stdio.h>
#include <stdlib.h>

#include "context/exposure.h"
#include "home/later_lockers.h"
#include "journal/roles.h"
#include "members/old_kits.h"

/* With trustees, a key may have unlocked any older locker with a request in a file. */
static sl_rc find_possible_reader(struct sl_journal *j, const struct sl_id *locker,
                                  const uint8_t **ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    bool after = j->vault->quorum_bytes > 0;

    while (after && (e = sl_next_revoked_person(j, e)) != NULL)
        SL_TRY(sl_locker_is_after_revocation(j, locker, e->says->to, &after, err));
    *ret = e != NULL ? e->says->to : NULL;
    return SL_OK;
}

/* A replacement that waits for keepers takes no footage yet. */
static bool is_usable(const struct sl_vault *v, const struct sl_journal_later *replacement)
{
    const struct sl_later_locker *known = sl_later_remembered(v, &replacement->said.id);

    return known == NULL || !known->own || known->ready;
}

static sl_rc add_if_exposed(struct sl_journal *j, const struct sl_id *id, struct sl_exposure *all,
                            struct sl_err *err)
{
    const struct sl_journal_later *successor = NULL;
    const uint8_t *reader = sl_revoked_reader(j, id);
    struct sl_locker_exposure new = { .certain = reader != NULL };
    void *at = all->lockers;

    SL_TRY(sl_locker_successor(j, id, &successor, err));
    if (successor != NULL && is_usable(j->vault, successor))
        return SL_OK;
    if (reader == NULL)
        SL_TRY(find_possible_reader(j, id, &reader, err));
    if (reader == NULL)
        return SL_OK;
    (void)snprintf(new.locker, sizeof new.locker, "%s", sl_journal_locker_name(j, id));
    (void)sl_journal_role_of(j, reader, new.reader);
    SL_TRY(sl_grow(&at, all->locker_count, &all->locker_room, sizeof new, err));
    all->lockers = at;
    all->lockers[all->locker_count++] = new;
    return sl_old_kits_add(j, new.locker, NULL, &all->writers, err);
}

sl_rc sl_exposure_find(struct sl_journal *j, struct sl_exposure *ret, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;

    if (sl_next_revoked_person(j, NULL) == NULL)
        return SL_OK;
    for (size_t i = 0; i < v->locker_count; i++)
        if (!v->later[i].is)
            SL_TRY(add_if_exposed(j, &v->lockers[i].id, ret, err));
    for (size_t i = 0; i < j->later.count; i++)
        if (j->later.at[i].trusted)
            SL_TRY(add_if_exposed(j, &j->later.at[i].said.id, ret, err));
    return sl_journal_sound(j, err);
}

void sl_exposure_clear(struct sl_exposure *exposure)
{
    free(exposure->lockers);
    sl_old_key_use_clear(&exposure->writers);
    *exposure = (struct sl_exposure){ 0 };
}
