/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Queries on the journal's trusted entries that several commands share: by hash, by author, and by
 * grant.
 */
#include "members/trusted_entries.h"

#include <stdlib.h>

#include "journal/later_lockers.h"

const struct sl_journal_entry *sl_believed_about(const struct sl_journal *j, uint32_t kind,
                                                 const uint8_t hash[SL_SHA256_BYTES],
                                                 const struct sl_journal_entry *e)
{
    do
        e = sl_believed(j, kind, e);
    while (e != NULL && !sl_same(e->says->request, hash, sizeof e->says->request));
    return e;
}

bool sl_believed_by(const struct sl_journal_entry *e, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    return e->trust == SL_TRUST_YES && sl_same(e->says->by.key, key, SL_SIGN_PUBLIC_BYTES);
}

bool sl_believed_mine(const struct sl_journal *j, const struct sl_vault *v, uint32_t kind,
                      const uint8_t hash[SL_SHA256_BYTES])
{
    const struct sl_journal_entry *e = NULL;
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    do
        e = sl_believed_about(j, kind, hash, e);
    while (e != NULL && !sl_believed_by(e, mine));
    return e != NULL;
}

bool sl_believed_grant(const struct sl_journal *j, int locker,
                       const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_journal_entry *e = NULL;

    do
        e = sl_believed(j, SL_ENTRY_GRANT, e);
    while (e != NULL && (e->locker != locker || !sl_same(e->says->to, key, SL_SIGN_PUBLIC_BYTES)));
    return e != NULL;
}

/* `all` has the vault's lockers, then the journal's later ones. Returns NULL for a statement. */
static struct sl_access *row_of(const struct sl_journal *j, const struct sl_journal_entry *e,
                                struct sl_access *all)
{
    const struct sl_journal_later *later = sl_journal_later(j, &e->says->locker);
    struct sl_access *row = NULL;

    if (later != NULL)
        row = &all[j->vault->locker_count + (size_t)(later - j->later.at)];
    else if (e->locker >= 0)
        row = &all[e->locker];
    if (row != NULL) {
        row->id = e->says->locker;
        row->name = sl_journal_locker_name(j, &row->id);
    }
    return row;
}

sl_rc sl_believed_access(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                         struct sl_access_list *ret, struct sl_err *err)
{
    const size_t most = j != NULL ? j->vault->locker_count + j->later.count : 0;
    struct sl_access_list list = { .at = calloc(most + 1, sizeof *list.at) };
    const struct sl_journal_entry *e = NULL;
    struct sl_access *row = NULL;

    SL_TRY(sl_have(list.at, err));
    while ((e = sl_believed(j, SL_ENTRY_GRANT, e)) != NULL)
        if (sl_same(e->says->to, key, SL_SIGN_PUBLIC_BYTES) &&
            (row = row_of(j, e, list.at)) != NULL)
            row->granted = true;
    while ((e = sl_believed(j, SL_ENTRY_REQUEST, e)) != NULL)
        if (sl_believed_by(e, key))
            (void)row_of(j, e, list.at);
    for (size_t i = 0; i < most; i++)
        if (list.at[i].name != NULL)
            list.at[list.count++] = list.at[i];
    *ret = list;
    return SL_OK;
}

void sl_access_list_clear(struct sl_access_list *list)
{
    free(list->at);
    *list = (struct sl_access_list){ 0 };
}
