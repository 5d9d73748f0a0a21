/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies the control entries (about people, keys and keepers) from the paged tables into memory.
 * Access decisions read them repeatedly, and those reads must not fail.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

static bool is_among(const struct sl_journal_entry *e, sl_kind_set kinds)
{
    return !e->unread && sl_entry_kind_known(e->kind) && (kinds >> e->kind & 1) != 0;
}

static void take_word(const struct sl_journal *j, struct sl_journal_entry e, struct sl_words *to)
{
    const struct sl_journal_session s = sl_session_at(j, e.session);
    struct sl_entry_says *says = &to->says[to->count];

    *says = sl_entry_row(j, &e).other;
    memcpy(says->by.key, s.explained.author, sizeof says->by.key);
    says->by.alias = s.author;
    says->by.role = s.role;
    says->by.revoked = s.revoked;
    e.says = says;
    to->at[to->count++] = e;
}

sl_rc sl_words_read(const struct sl_journal *j, sl_kind_set kinds, struct sl_words *ret,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(table) found = sl_table_of_numbers(j->pager);

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (is_among(&e, kinds))
            SL_TRY(sl_table_add_number(&found, i, err));
    }
    *ret = (struct sl_words){ .at = calloc(found.count + 1, sizeof *ret->at),
                              .says = calloc(found.count + 1, sizeof *ret->says) };
    if (ret->at == NULL || ret->says == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < found.count; i++)
        take_word(j, sl_entry_at(j, sl_table_number(&found, i)), ret);
    return sl_journal_sound(j, err);
}

void sl_words_clear(struct sl_words *w)
{
    free(w->at);
    free(w->says);
    *w = (struct sl_words){ 0 };
}

bool sl_entry_wins_tie(const struct sl_journal_entry *e, const struct sl_journal_entry *best)
{
    return best == NULL || memcmp(e->says->hash, best->says->hash, sizeof e->says->hash) < 0;
}
