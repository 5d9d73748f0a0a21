/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the spool with the loaded journal, to find entries that no reachable keeper has.
 */
#include "journal/unsent_entries.h"

#include <stdlib.h>

#include "keeper/object_names.h"

#define NAMES_AT_ONCE 64u

static sl_rc list_spooled_entries(struct sl_spool *spool, const struct sl_id *keeper,
                                  struct sl_object_names *ret, struct sl_err *err)
{
    struct sl_object batch[NAMES_AT_ONCE] = { 0 };
    size_t count = NAMES_AT_ONCE;

    for (bool first = true; count == NAMES_AT_ONCE; first = false) {
        struct sl_object after = batch[NAMES_AT_ONCE - 1];
        SL_TRY(sl_spool_list_names(spool, keeper, false, first ? NULL : &after, batch,
                                   NAMES_AT_ONCE, &count, err));
        for (size_t i = 0; i < count; i++)
            if (batch[i].kind == SL_OBJECT_ENTRY)
                SL_TRY(sl_object_names_add(ret, batch[i].name, err));
    }
    sl_object_names_sort(ret);
    return SL_OK;
}

/* Marks the spooled names that belong to known entries, and returns how many remain. The journal is
 * long and the spool is short, so each entry's name is derived and not stored. An author chooses
 * the key from which names are derived, so two entries may have the same name. */
static size_t count_spooled_not_in_journal(const struct sl_journal *j, const struct sl_id *keeper,
                                           const struct sl_object_names *spooled, bool *matched)
{
    size_t left = spooled->count;

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++)
        for (size_t i = 0; i < j->entry_count && left > 0; i++) {
            const struct sl_journal_entry e = sl_journal_entry_at(j, i);
            struct sl_object o;
            const struct sl_wrapped_key name_key = sl_journal_session_at(j, e.session).name_key;
            sl_object_derive_name_wrapped(&name_key, SL_OBJECT_ENTRY, keeper, e.number, 0, attempt,
                                          &o);
            size_t at = sl_object_names_index_of(spooled, o.name);
            if (at == spooled->count || matched[at])
                continue;
            matched[at] = true;
            left--;
        }
    return left;
}

/* Sets *ret if this keeper's spool has an entry that no reachable keeper has. */
static sl_rc has_unknown_spooled_entry(struct sl_spool *spool, const struct sl_journal *j,
                                       const struct sl_id *keeper, bool *ret, struct sl_err *err)
{
    struct sl_object_names spooled = { 0 };
    sl_rc rc = list_spooled_entries(spool, keeper, &spooled, err);
    bool *matched = calloc(spooled.count + 1, sizeof *matched);

    if (rc == SL_OK)
        rc = sl_check_alloc(matched, err);
    if (rc == SL_OK)
        *ret = count_spooled_not_in_journal(j, keeper, &spooled, matched) > 0;
    free(matched);
    sl_object_names_clear(&spooled);
    return rc;
}

sl_rc sl_journal_has_unsent_entries(const struct sl_journal *j, struct sl_spool *spool, bool *ret,
                                    struct sl_err *err)
{
    *ret = false;
    for (size_t i = 0; i < j->vault->keeper_count && !*ret; i++)
        SL_TRY(has_unknown_spooled_entry(spool, j, &j->vault->keepers[i].id, ret, err));
    return SL_OK;
}
