/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a file that has not come yet from one that is damaged.
 */
#include "base/message.h"
#include "journal/answered.h"
#include "restore/internal.h"
#include "transfer/received_reads.h"

sl_rc sl_restore_fail_awaited(const struct restore *r, struct sl_err *err)
{
    return sl_received_keepers_replaced_by_copy(r->args->vault) != 0
               ? sl_fail_as(err, SL_E_BROKEN, SL_TAG("not-in-parcels"),
                            _("the parcels have not brought all of it"))
               : sl_fail_as(err, SL_E_BROKEN, SL_TAG("not-uploaded"), _("it is not uploaded yet"));
}

bool sl_restore_is_awaited_failure(const struct sl_err *cause)
{
    return sl_meaning_has_kind(&cause->meaning, "not-in-parcels") ||
           sl_meaning_has_kind(&cause->meaning, "not-uploaded");
}

/* A keeper that cannot be asked may have the pack. The real restore says what is wrong. */
static bool is_pack_absent(struct restore *r, const struct plan_extent *x)
{
    const struct sl_journal *j = r->args->journal;
    struct plan_step step = { 0 };
    unsigned here = 0;

    if (sl_restore_find_extent_pack(r, x, &step, &(struct sl_err){ 0 }) != SL_OK)
        return true;
    const uint64_t pack = sl_part_pack_at(&step.owner->part, step.pack_index).number;
    for (size_t i = 0; i < j->keeper_count && here < step.owner->need; i++) {
        struct sl_restore_missing found = { 0 };
        if (j->keepers[i].handle == NULL)
            continue;
        (void)sl_restore_count_missing_shard_of_pack(j, i, step.owner->session.index, pack, &found,
                                                     &(struct sl_err){ 0 });
        here += found.missing + found.unfilled == 0;
    }
    return here < step.owner->need;
}

/* A server gets a roll's packs in order, and each question to it takes a round trip. */
sl_rc sl_restore_require_packs_of_line(struct restore *r, const struct plan_line *l,
                                       struct sl_err *err)
{
    const size_t first = sl_journal_is_only_from_parcels(r->args->journal) || l->extent_count == 0
                             ? 0
                             : l->extent_count - 1;

    if (sl_restore_continues_failed_file(r, l))
        return sl_restore_fail_awaited(r, err);
    for (size_t x = l->extent_count; x-- > first;)
        if (is_pack_absent(r, &r->plan->extents[l->first_extent + x]))
            return sl_restore_fail_awaited(r, err);
    return SL_OK;
}
