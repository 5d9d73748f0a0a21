/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Queries on the journal's trusted entries that several commands share: by hash, by author, and by
 * grant.
 */
#include "members/trusted_entries.h"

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
    return e->belief == SL_BELIEF_YES && sl_same(e->says->by.key, key, SL_SIGN_PUBLIC_BYTES);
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

void sl_believed_lockers(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                         bool granted[SL_LOCKERS_MAX], bool asked[SL_LOCKERS_MAX])
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_believed(j, SL_ENTRY_GRANT, e)) != NULL)
        if (e->locker >= 0 && sl_same(e->says->to, key, SL_SIGN_PUBLIC_BYTES))
            granted[e->locker] = true;
    while ((e = sl_believed(j, SL_ENTRY_REQUEST, e)) != NULL)
        if (e->locker >= 0 && sl_believed_by(e, key))
            asked[e->locker] = true;
}
