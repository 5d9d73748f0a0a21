/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Queries on the journal's trusted entries that several commands share: by hash, by author, and by
 * grant.
 */
#include "members/trusted_entries.h"

#include <stdlib.h>

#include "journal/later_lockers.h"
#include "lockers/exposure.h"

const struct sl_journal_entry *sl_trusted_next_entry_about(const struct sl_journal *j,
                                                           uint32_t kind,
                                                           const uint8_t hash[SL_SHA256_BYTES],
                                                           const struct sl_journal_entry *e)
{
    do
        e = sl_trusted_next_entry(j, kind, e);
    while (e != NULL &&
           !sl_constant_time_equal(e->fields->subject_hash, hash, sizeof e->fields->subject_hash));
    return e;
}

bool sl_trusted_is_written_by(const struct sl_journal_entry *e,
                              const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    return e->trust == SL_TRUST_YES &&
           sl_constant_time_equal(e->fields->author.key, key, SL_SIGN_PUBLIC_BYTES);
}

bool sl_trusted_has_own_entry(const struct sl_journal *j, const struct sl_vault *v, uint32_t kind,
                              const uint8_t hash[SL_SHA256_BYTES])
{
    const struct sl_journal_entry *e = NULL;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    do
        e = sl_trusted_next_entry_about(j, kind, hash, e);
    while (e != NULL && !sl_trusted_is_written_by(e, own_key));
    return e != NULL;
}

bool sl_trusted_has_grant(const struct sl_journal *j, int locker,
                          const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_journal_entry *e = NULL;

    do
        e = sl_trusted_next_entry(j, SL_ENTRY_GRANT, e);
    while (e != NULL && (e->locker != locker || !sl_constant_time_equal(e->fields->subject_key, key,
                                                                        SL_SIGN_PUBLIC_BYTES)));
    return e != NULL;
}

/* Fills and returns the row of the entry's locker. `rows` has the vault's lockers first, then those
 * created after setup. Returns NULL if the entry is about a witness's statement instead of a
 * locker. */
static struct sl_locker_access *init_access_row_for_entry_locker(const struct sl_journal *j,
                                                                 const struct sl_journal_entry *e,
                                                                 struct sl_locker_access *rows)
{
    const struct sl_journal_later_locker *later =
        sl_journal_later_locker_by_id(j, &e->fields->locker);
    struct sl_locker_access *row = NULL;

    if (later != NULL)
        row = &rows[j->vault->locker_count + (size_t)(later - j->later_lockers.at)];
    else if (e->locker >= 0)
        row = &rows[e->locker];
    if (row != NULL) {
        row->id = e->fields->locker;
        row->name = sl_journal_locker_name(j, &row->id);
    }
    return row;
}

sl_rc sl_trusted_list_locker_access(const struct sl_journal *j,
                                    const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool cancelled_too,
                                    struct sl_locker_access_list *ret, struct sl_err *err)
{
    const size_t max_rows = j != NULL ? j->vault->locker_count + j->later_lockers.count : 0;
    struct sl_locker_access_list list = { .at = calloc(max_rows + 1, sizeof *list.at) };
    const struct sl_journal_entry *e = NULL;
    struct sl_locker_access *row = NULL;

    SL_TRY(sl_check_alloc(list.at, err));
    while ((e = sl_trusted_next_entry(j, SL_ENTRY_GRANT, e)) != NULL)
        if (sl_constant_time_equal(e->fields->subject_key, key, SL_SIGN_PUBLIC_BYTES) &&
            (row = init_access_row_for_entry_locker(j, e, list.at)) != NULL)
            row->granted = true;
    while ((e = sl_trusted_next_entry(j, SL_ENTRY_REQUEST, e)) != NULL)
        if (sl_trusted_is_written_by(e, key))
            (void)init_access_row_for_entry_locker(j, e, list.at);
    for (size_t i = 0; cancelled_too && i < max_rows; i++) {
        const size_t in_vault = j->vault->locker_count;
        const struct sl_id *id = i < in_vault ? &j->vault->lockers[i].id
                                              : &j->later_lockers.at[i - in_vault].announced.id;
        if ((i >= in_vault || !j->vault->later[i].is_later) &&
            sl_exposure_has_cancelled_grant(j, id, key))
            list.at[i] = (struct sl_locker_access){ .id = *id,
                                                    .name = sl_journal_locker_name(j, id),
                                                    .granted = true };
    }
    for (size_t i = 0; i < max_rows; i++)
        if (list.at[i].name != NULL)
            list.at[list.count++] = list.at[i];
    *ret = list;
    return SL_OK;
}

void sl_locker_access_list_clear(struct sl_locker_access_list *list)
{
    free(list->at);
    *list = (struct sl_locker_access_list){ 0 };
}
