/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who wrote a statement for the trustees, according to the journal. Several keys can claim one
 * session (SESSION-8), so the author of an entry is not always the author of its statement.
 */
#pragma once

#include "journal/load.h"
#include "quorum/locker_text.h"

/* Whether the statement in this entry names another key than the entry's author (TELL-16). */
bool sl_statement_is_copy(struct sl_journal *j, const struct sl_journal_entry *e);

struct sl_statement_found {
    struct sl_locker_text text; /* its name is the author's in the journal, signed or not */
    unsigned authors;           /* claims of its session by known keys, trusted or not */
    bool trusted;               /* one of them is trusted and no copy; else `text` is empty */
};
/* Look for the statement with this id. Without one, ret->authors is 0. */
sl_rc sl_statement_find(struct sl_journal *j, const struct sl_id *id,
                        struct sl_statement_found *ret, struct sl_err *err);
