/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies the control entries (about people, keys and keepers) from the paged tables into memory.
 * Access decisions read them repeatedly, and those reads must not fail.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

static bool has_kind_in_set(const struct sl_journal_entry *e, sl_kind_set kinds)
{
    return !e->unread && sl_entry_kind_is_known(e->kind) && (kinds >> e->kind & 1) != 0;
}

static void append_entry_to_list(const struct sl_journal *j, struct sl_journal_entry e,
                                 struct sl_journal_entries *to)
{
    const struct sl_journal_session s = sl_journal_session_at(j, e.session);
    struct sl_entry_fields *fields = &to->fields[to->count];

    *fields = sl_journal_entry_row(j, &e).other;
    memcpy(fields->author.key, s.summary.author, sizeof fields->author.key);
    fields->author.alias = s.author;
    fields->author.role = s.role;
    fields->author.revoked = s.revoked;
    e.fields = fields;
    to->at[to->count++] = e;
}

sl_rc sl_journal_entries_load(const struct sl_journal *j, sl_kind_set kinds,
                              struct sl_journal_entries *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) found = sl_table_new_numbers(j->pager);

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (has_kind_in_set(&e, kinds))
            SL_TRY(sl_table_add_number(&found, i, err));
    }
    *ret = (struct sl_journal_entries){ .at = calloc(found.count + 1, sizeof *ret->at),
                                        .fields = calloc(found.count + 1, sizeof *ret->fields) };
    if (ret->at == NULL || ret->fields == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < found.count; i++)
        append_entry_to_list(j, sl_journal_entry_at(j, sl_table_get_number(&found, i)), ret);
    return sl_journal_io_status(j, err);
}

void sl_journal_entries_clear(struct sl_journal_entries *list)
{
    free(list->at);
    free(list->fields);
    *list = (struct sl_journal_entries){ 0 };
}

bool sl_entry_has_lower_hash(const struct sl_journal_entry *e, const struct sl_journal_entry *best)
{
    return best == NULL || memcmp(e->fields->hash, best->fields->hash, sizeof e->fields->hash) < 0;
}
