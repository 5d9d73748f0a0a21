/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines from the journal who wrote a testimony that is encrypted to the trustees. Several keys
 * can claim one session (SESSION-8), so the author of an entry is not always the author of its
 * testimony.
 */
#pragma once

#include "journal/load.h"
#include "quorum/locker_text.h"

/* Sets *ret if the testimony in this entry names a key other than the entry's author (TELL-16). */
sl_rc sl_testimony_author_is_false_claim(struct sl_journal *j, const struct sl_journal_entry *e,
                                         bool *ret, struct sl_err *err);

struct sl_testimony_author_result {
    struct sl_locker_text text; /* its name is the author's name in the journal, signed or not */
    /* number of keys that claim its session; an unknown key counts only if `text` is its own */
    unsigned author_count;
    bool is_claimed;   /* by any key */
    bool has_text;     /* one claim is not a copy; otherwise `text` is empty */
    bool confirmed;    /* see sl_testimony_key_is_confirmed() */
    unsigned decision; /* on the entry of `text` */
};
/* Looks for the testimony with this id. If there is none, ret->author_count is 0. */
sl_rc sl_testimony_author_find(struct sl_journal *j, const struct sl_id *id,
                               struct sl_testimony_author_result *ret, struct sl_err *err);
