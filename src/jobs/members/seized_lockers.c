/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which lockers to replace after a seizure: all, except those that the key is known not
 * to read (LATER-9).
 */
#include <stdlib.h>

#include "home/later_lockers.h"
#include "lockers/exposure.h"
#include "members/seized.h"

void sl_exposed_lockers_clear(struct sl_exposed_lockers *list)
{
    free(list->at);
    *list = (struct sl_exposed_lockers){ 0 };
}

static struct sl_exposed_locker make_planned_replacement_row(const struct sl_journal *j,
                                                             const struct sl_id *id)
{
    const struct sl_journal_later_locker *later = sl_journal_later_locker_by_id(j, id);
    const struct sl_later_locker *known = sl_later_locker_find_saved(j->vault, id);
    struct sl_exposed_locker l = { .id = *id, .chain_root = *id, .state = SL_SEIZED_PLANNED };

    if (later != NULL || known != NULL) {
        l.chain_root = later != NULL ? later->chain_root : known->chain_root;
        l.depth = later != NULL ? later->depth : known->depth;
    }
    return l;
}

static sl_rc record_locker(struct sl_exposed_locker locker, struct sl_exposed_lockers *list,
                           struct sl_err *err)
{
    void *items = list->at;

    for (size_t i = 0; i < list->count; i++) {
        if (!sl_id_equal(&list->at[i].id, &locker.id))
            continue;
        list->at[i].state = locker.state;
        list->at[i].certain |= locker.certain;
        return SL_OK;
    }
    SL_TRY(sl_array_grow(&items, list->count, &list->capacity, sizeof locker, err));
    list->at = items;
    size_t position = list->count++;
    for (; position > 0 && list->at[position - 1].depth > locker.depth; position--)
        list->at[position] = list->at[position - 1];
    list->at[position] = locker;
    return SL_OK;
}

/* Sets *ret if the locker may have been in use while the key was valid. A cancelled locker does not
 * count, because a thief with the administrator's key can have created any number of them. */
static sl_rc was_in_use_before_revocation(struct sl_journal *j, const struct sl_id *id,
                                          const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool *ret,
                                          struct sl_err *err)
{
    const struct sl_journal_later_locker *later = sl_journal_later_locker_by_id(j, id);
    const struct sl_later_locker *known = sl_later_locker_find_saved(j->vault, id);
    const bool unannounced = later == NULL && known != NULL && known->created_here && !known->ready;
    bool after = false;

    *ret = false;
    if (unannounced || (later != NULL && !later->trusted))
        return SL_OK;
    SL_TRY(sl_exposure_locker_made_after_revocation(j, id, key, &after, err));
    *ret = !after;
    return SL_OK;
}

static sl_rc add_locker_if_exposed(const struct sl_production_state *state, const struct sl_id *id,
                                   const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                   struct sl_exposed_lockers *list, struct sl_err *err)
{
    const enum sl_exposure_evidence evidence =
        sl_exposure_evidence_key_reads_locker(state->known, id, key);
    /* With trustees, the journal does not show all access: a request can be sent to them as a
     * file. */
    const bool journal_shows_all = state->complete && state->prod->vault->quorum_bytes == 0;
    struct sl_exposed_locker l = make_planned_replacement_row(state->known, id);
    bool possible = false;

    l.certain = evidence == SL_EXPOSURE_TRUSTED;
    if (evidence == SL_EXPOSURE_NONE && journal_shows_all)
        return SL_OK;
    if (!l.certain)
        SL_TRY(was_in_use_before_revocation(state->known, id, key, &possible, err));
    if (l.certain || possible)
        return record_locker(l, list, err);
    if (evidence == SL_EXPOSURE_NONE ||
        sl_journal_newest_replacement_locker(state->known, id) != NULL)
        return SL_OK;
    l.state = SL_SEIZED_DOUBTFUL;
    return record_locker(l, list, err);
}

/* Adds a locker that the user named. Other lockers in its chain of replacements are replaced with
 * it, even if --only excluded them. */
static sl_rc plan_replacing_named_locker(const struct sl_journal *j, const char *name,
                                         struct sl_exposed_lockers *list, struct sl_err *err)
{
    const struct sl_journal_later_locker *later = sl_journal_later_locker_by_name(j, name);
    int locker_index = -1;

    if (later == NULL)
        SL_TRY(sl_production_find_locker(j->vault, name, &locker_index, err));
    struct sl_exposed_locker named = make_planned_replacement_row(
        j, later != NULL ? &later->announced.id : &j->vault->lockers[locker_index].id);
    named.certain = true;
    for (size_t i = 0; i < list->count; i++)
        if (list->at[i].state == SL_SEIZED_LEFT_OUT &&
            sl_id_equal(&list->at[i].chain_root, &named.chain_root))
            list->at[i].state = SL_SEIZED_PLANNED;
    return record_locker(named, list, err);
}

sl_rc sl_seized_find_exposed_lockers(const struct sl_production_state *state,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                     const struct sl_seized *job, struct sl_exposed_lockers *ret,
                                     struct sl_err *err)
{
    const struct sl_journal *j = state->known;

    for (size_t i = 0; i < j->vault->locker_count; i++)
        if (sl_journal_later_locker_by_id(j, &j->vault->lockers[i].id) == NULL)
            SL_TRY(add_locker_if_exposed(state, &j->vault->lockers[i].id, key, ret, err));
    for (size_t i = 0; i < j->later_lockers.count; i++)
        SL_TRY(add_locker_if_exposed(state, &j->later_lockers.at[i].announced.id, key, ret, err));
    for (size_t i = 0; job->only_count > 0 && i < ret->count; i++)
        if (ret->at[i].state == SL_SEIZED_PLANNED)
            ret->at[i].state = SL_SEIZED_LEFT_OUT;
    for (size_t i = 0; i < job->only_count; i++)
        SL_TRY(plan_replacing_named_locker(j, job->only[i], ret, err));
    for (size_t i = 0; i < job->locker_count; i++)
        SL_TRY(plan_replacing_named_locker(j, job->lockers[i], ret, err));
    return sl_journal_io_status(j, err);
}
