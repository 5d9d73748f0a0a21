/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the lockers that still take new footage although a revoked key can read them, for `status`.
 */
#include <stdio.h>
#include <stdlib.h>

#include "home/later_lockers.h"
#include "journal/roles.h"
#include "lockers/exposure.h"
#include "members/old_kits.h"

/* A replacement locker cannot receive footage until enough keepers have its key. */
static bool is_replacement_usable(const struct sl_vault *v,
                                  const struct sl_journal_later_locker *replacement)
{
    const struct sl_later_locker *known = sl_later_locker_find_saved(v, &replacement->announced.id);

    return known == NULL || !known->created_here || known->ready;
}

static sl_rc add_locker_if_revoked_can_read(struct sl_journal *j, const struct sl_id *id,
                                            struct sl_exposure *exposure, struct sl_err *err)
{
    const struct sl_journal_later_locker *successor = NULL, *next = NULL;
    const uint8_t *reader = sl_exposure_find_revoked_reader(j, id);
    struct sl_locker_exposure exposed = { .certain = reader != NULL };
    void *items = exposure->lockers;

    SL_TRY(sl_exposure_find_replacement(j, id, &successor, err));
    /* Two replacements that each missed a revocation replace each other, and neither is safe. */
    if (successor != NULL && sl_journal_newest_replacement_locker(j, id) == NULL)
        SL_TRY(sl_exposure_find_replacement(j, &successor->announced.id, &next, err));
    if (successor != NULL && next == NULL && is_replacement_usable(j->vault, successor))
        return SL_OK;
    if (reader == NULL)
        SL_TRY(sl_exposure_find_possible_reader(j, id, &reader, err));
    if (reader == NULL)
        return SL_OK;
    (void)snprintf(exposed.locker, sizeof exposed.locker, "%s", sl_journal_locker_name(j, id));
    (void)sl_journal_role_of(j, reader, exposed.reader);
    SL_TRY(sl_array_grow(&items, exposure->locker_count, &exposure->locker_capacity, sizeof exposed,
                         err));
    exposure->lockers = items;
    exposure->lockers[exposure->locker_count++] = exposed;
    return sl_old_kits_collect_for_locker(j, exposed.locker, NULL, &exposure->writers, err);
}

sl_rc sl_members_find_exposed_lockers(struct sl_journal *j, struct sl_exposure *ret,
                                      struct sl_err *err)
{
    const struct sl_vault *v = j->vault;

    if (sl_exposure_next_revoked_person(j, NULL) == NULL)
        return SL_OK;
    for (size_t i = 0; i < v->locker_count; i++)
        if (!v->later[i].is_later)
            SL_TRY(add_locker_if_revoked_can_read(j, &v->lockers[i].id, ret, err));
    for (size_t i = 0; i < j->later_lockers.count; i++)
        if (j->later_lockers.at[i].trusted)
            SL_TRY(
                add_locker_if_revoked_can_read(j, &j->later_lockers.at[i].announced.id, ret, err));
    return sl_journal_io_status(j, err);
}

void sl_exposure_clear(struct sl_exposure *exposure)
{
    free(exposure->lockers);
    sl_old_key_use_clear(&exposure->writers);
    *exposure = (struct sl_exposure){ 0 };
}
