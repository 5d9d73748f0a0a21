/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who asks the trustees for something, a locker or a signature: one rule for both. Whose key is it,
 * was it taken back, has it a namesake, and how much did it send? Somebody who seized one home can
 * send as much as they like: each person's newest come first, so that they bury nobody else's.
 */
#pragma once

#include <safelight.h>

#include "journal/namesakes.h"
#include "quorum/request.h"

struct sl_askers {
    struct sl_journal *journal; /* borrowed; NULL: no keeper answered */
    struct sl_namesake *namesakes;
    size_t count;
};
sl_rc sl_askers_look(struct sl_journal *j, struct sl_askers *ret, struct sl_err *err);
void sl_askers_clear(struct sl_askers *a);

struct sl_asker {
    char who[SL_ALIAS_MAX + 1]; /* "": a key that nobody named */
    bool revoked;               /* the maker took it back */
    unsigned namesakes;         /* other keys that go by this name, or by one that looks like it */
    int64_t named;              /* with namesakes: when this one was named */
};
void sl_asker_of(const struct sl_askers *a, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                 struct sl_asker *ret);

/* Who signed a request, as far as this home knows; false: no member or administrator in force. `j`
 * is NULL if no keeper answered. */
bool sl_asker_is_member(const struct sl_journal *j, const struct sl_vault *v,
                        const struct sl_request *r, char who[SL_ALIAS_MAX + 1]);
/* SL_E_REFUSED: the journal knows the key of a request that came by hand, and it may get no yes. */
sl_rc sl_asker_may_ask(const struct sl_journal *j, const struct sl_vault *v,
                       const struct sl_request *r, bool vouch, struct sl_err *err);

struct sl_asked_row {
    const struct sl_journal_entry *entry;
    const uint8_t *author; /* borrowed from the journal */
    unsigned rank;         /* 0: the newest of its author, as they claim */
    unsigned sent;         /* by its author in all */
};
/* The believed entries of that kind: everybody's newest, then everybody's next. What several ask
 * for stands once. `all`: also what is beyond SL_ASKED_NEWEST of each. The caller frees *ret. */
sl_rc sl_asked_rows(const struct sl_journal *j, uint32_t kind, bool all, struct sl_asked_row **ret,
                    size_t *count, struct sl_err *err);
