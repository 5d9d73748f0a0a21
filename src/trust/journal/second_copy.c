/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses between the files that two copies of a keeper have for one entry.
 */
#include "journal/second_copy.h"

#include "keeper/other_copies.h"

static bool can_decrypt_entry(const struct sl_journal *j, const uint8_t *bytes)
{
    SL_AUTO_CLEAR(journal_buffers) buffers = { 0 };
    struct sl_age_identity *const journal_key[] = { j->vault->journal_identity };
    struct sl_stored_entry stored;

    return sl_journal_buffers_init(&buffers, NULL) == SL_OK &&
           sl_stored_entry_decrypt((struct sl_view){ bytes, SL_STORED_ENTRY_BYTES }, journal_key, 1,
                                   &buffers.plain, &stored, NULL) == SL_OK;
}

sl_rc sl_journal_get_entry_trying_duplicates(const struct sl_journal *j, struct sl_keeper *k,
                                             const struct sl_object *name, uint8_t *to,
                                             struct sl_err *err)
{
    for (bool more = k->duplicate_path[0] != '\0'; more;
         more = sl_keeper_switch_to_next_object_copy(k, name))
        if (sl_keeper_get(k, name, 0, SL_STORED_ENTRY_BYTES, to, NULL) == SL_OK &&
            can_decrypt_entry(j, to))
            return SL_OK;
    return sl_keeper_get(k, name, 0, SL_STORED_ENTRY_BYTES, to, err);
}

bool sl_journal_keeper_has_duplicate_folder(const struct sl_journal *j, size_t keeper_index)
{
    const struct sl_keeper *k = j->keepers[keeper_index].handle;

    return k != NULL && k->duplicate_path[0] != '\0';
}
