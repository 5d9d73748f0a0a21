/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the spool with the loaded journal, to find entries that no reachable keeper has.
 */
#include "journal/unsent_entries.h"

#include <stdlib.h>

#include "keeper/object_names.h"

#define NAMES_AT_ONCE 64u

static sl_rc waiting_slips(struct sl_spool *spool, const struct sl_id *keeper, struct sl_names *ret,
                           struct sl_err *err)
{
    struct sl_object some[NAMES_AT_ONCE];
    size_t count = NAMES_AT_ONCE;

    for (bool first = true; count == NAMES_AT_ONCE; first = false) {
        struct sl_object after = some[NAMES_AT_ONCE - 1];
        SL_TRY(sl_spool_names(spool, keeper, false, first ? NULL : &after, some, NAMES_AT_ONCE,
                              &count, err));
        for (size_t i = 0; i < count; i++)
            if (some[i].kind == SL_OBJECT_SLIP)
                SL_TRY(sl_names_add(ret, some[i].name, err));
    }
    sl_names_sort(ret);
    return SL_OK;
}

/* Strike out the names of entries that are known; how many are left. The journal is long, and what
 * waits is short: its names are made one by one, and not kept. Whoever writes chooses the key for
 * them, so two entries may have one name. */
static size_t strike_known(const struct sl_journal *j, const struct sl_id *keeper,
                           const struct sl_names *slips, bool *struck)
{
    size_t left = slips->count;

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++)
        for (size_t i = 0; i < j->entry_count && left > 0; i++) {
            const struct sl_journal_entry e = sl_entry_at(j, i);
            struct sl_object o;
            const struct sl_wrapped_key names = sl_session_at(j, e.session).names;
            sl_object_by_wrapped(&names, SL_OBJECT_SLIP, keeper, e.number, 0, attempt, &o);
            size_t at = sl_names_place(slips, o.name);
            if (at == slips->count || struck[at])
                continue;
            struck[at] = true;
            left--;
        }
    return left;
}

/* Is any entry among what waits for this keeper that nobody who answers has? */
static sl_rc look_for_unknown(struct sl_spool *spool, const struct sl_journal *j,
                              const struct sl_id *keeper, bool *ret, struct sl_err *err)
{
    struct sl_names slips = { 0 };
    sl_rc rc = waiting_slips(spool, keeper, &slips, err);
    bool *struck = calloc(slips.count + 1, sizeof *struck);

    if (rc == SL_OK)
        rc = sl_have(struck, err);
    if (rc == SL_OK)
        *ret = strike_known(j, keeper, &slips, struck) > 0;
    free(struck);
    sl_names_clear(&slips);
    return rc;
}

sl_rc sl_journal_unsent(const struct sl_journal *j, struct sl_spool *spool, bool *ret,
                        struct sl_err *err)
{
    *ret = false;
    for (size_t i = 0; i < j->vault->keeper_count && !*ret; i++)
        SL_TRY(look_for_unknown(spool, j, &j->vault->keepers[i].id, ret, err));
    return SL_OK;
}
