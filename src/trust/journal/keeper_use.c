/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scans the journal for evidence of each keeper's use: whether sessions write to it, and whether
 * footage was verified there.
 */
#include "journal/keeper_use.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

static int compare_by_keeper_slot(const void *a, const void *b)
{
    const struct sl_keeper_use *x = *(struct sl_keeper_use *const *)a,
                               *y = *(struct sl_keeper_use *const *)b;
    const int cmp = memcmp(x->slot.keeper.bytes, y->slot.keeper.bytes, SL_ID_BYTES);

    return cmp != 0 ? cmp : x->slot.shard - y->slot.shard;
}

/* Adds the evidence in `seen` to each element of `sorted` with the same keeper and shard number.
 * There may be several. */
static void merge_use_flags_into_matching_keepers(struct sl_keeper_use **sorted, size_t count,
                                                  const struct sl_keeper_use *seen)
{
    struct sl_keeper_use **at =
        bsearch(&seen, sorted, count, sizeof(void *), compare_by_keeper_slot);

    while (at != NULL && at > sorted && compare_by_keeper_slot(at - 1, &seen) == 0)
        at--;
    for (; at != NULL && at < sorted + count && compare_by_keeper_slot(at, &seen) == 0; at++) {
        (*at)->has_verified_footage |= seen->has_verified_footage;
        (*at)->used_by_trustee |= seen->used_by_trustee;
        (*at)->used |= seen->used;
    }
}

sl_rc sl_keeper_use_flag_from_trusted_sessions(const struct sl_journal *j,
                                               struct sl_keeper_use **uses, size_t count,
                                               struct sl_err *err)
{
    qsort(uses, count, sizeof(void *), compare_by_keeper_slot);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.trust != SL_TRUST_YES || e.unread ||
            (e.kind != SL_ENTRY_OPENED && e.kind != SL_ENTRY_VERDICT))
            continue;
        const struct sl_journal_session s = sl_journal_session_at(j, e.session);
        const uint32_t verified =
            e.kind == SL_ENTRY_VERDICT ? sl_journal_entry_row(j, &e).verdict.body.verified : 0;
        for (size_t slot = 0; slot < s.summary.slot_count; slot++)
            merge_use_flags_into_matching_keepers(
                uses, count,
                &(struct sl_keeper_use){ .slot = s.summary.slots[slot],
                                         .has_verified_footage = (verified >> slot & 1) != 0,
                                         .used_by_trustee = s.role == SL_ROLE_TRUSTEE,
                                         .used = true });
    }
    return sl_journal_io_status(j, err);
}
