/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Iterates over the journal's trusted entries, one kind at a time, and answers queries that several
 * commands share. No I/O. Every function accepts a NULL journal (no keeper answered) and treats it
 * as empty.
 */
#pragma once

#include "journal/load.h"

/* Returns the next trusted entry of that kind after `e` (the first if `e` is NULL), or NULL. */
static inline const struct sl_journal_entry *
sl_trusted_next_entry(const struct sl_journal *j, uint32_t kind, const struct sl_journal_entry *e)
{
    for (size_t i = e != NULL ? (size_t)(e - j->control.at) + 1 : 0;
         j != NULL && i < j->control.count; i++)
        if (j->control.at[i].kind == kind && j->control.at[i].trust == SL_TRUST_YES)
            return &j->control.at[i];
    return NULL;
}
/* Does the same for entries about the request or text with that hash. */
const struct sl_journal_entry *sl_trusted_next_entry_about(const struct sl_journal *j,
                                                           uint32_t kind,
                                                           const uint8_t hash[SL_SHA256_BYTES],
                                                           const struct sl_journal_entry *e);

/* Returns true if that key wrote the entry and the entry is trusted. */
bool sl_trusted_is_written_by(const struct sl_journal_entry *e,
                              const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns true if this home has written a trusted entry of that kind about that request or text. */
bool sl_trusted_has_own_entry(const struct sl_journal *j, const struct sl_vault *v, uint32_t kind,
                              const uint8_t hash[SL_SHA256_BYTES]);

/* Returns true if the locker was granted to that key. */
bool sl_trusted_has_grant(const struct sl_journal *j, int locker,
                          const uint8_t key[SL_SIGN_PUBLIC_BYTES]);

struct sl_locker_access { /* a locker that a key may be able to read */
    struct sl_id id;
    const char *name; /* owned by the journal or its vault */
    bool granted;     /* false: only requested */
};
struct sl_locker_access_list {
    struct sl_locker_access *at;
    size_t count;
};
/* Lists the lockers, later ones too, that were granted to that key or that it requested. With
 * `cancelled_too`, it includes sl_exposure_has_cancelled_grant(). The caller clears *ret. */
sl_rc sl_trusted_list_locker_access(const struct sl_journal *j,
                                    const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool cancelled_too,
                                    struct sl_locker_access_list *ret, struct sl_err *err);
void sl_locker_access_list_clear(struct sl_locker_access_list *list);
