/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An absent shard looks the same whether it is lost or still to come. So a roll counts as on its
 * way only where nothing shows that enough keepers ever had it.
 */
#include "cut_match/awaited_rolls.h"

#include <string.h>

#include "base/message.h"
#include "cut_match/used_in.h"
#include "transfer/ledger_verified.h"
#include "transfer/received_reads.h"

#define REASON "not-uploaded"

/* A keeper gets a part's entry after its shards. */
bool sl_awaited_rolls_is_on_its_way(const struct sl_production *prod, const struct sl_journal *j,
                                    const struct sl_roll *roll)
{
    if (sl_received_keepers_replaced_by_copy(prod->vault) != 0)
        return true;
    uint32_t may_have_had_it = roll->verified_keepers | roll->read_back | prod->vault->lost |
                               sl_journal_roll_part(j, roll, roll->part_count - 1).held_by;
    for (size_t i = 0; i < j->keeper_count; i++)
        may_have_had_it |= j->keepers[i].unreachable ? 1u << i : 0;
    if ((unsigned)__builtin_popcount(may_have_had_it) < prod->vault->need) {
        const struct sl_ledger_roll_record local =
            sl_ledger_get_roll_keeper_states(prod->home, prod->vault, roll->last_part_hash);
        may_have_had_it |= local.verified | local.pending;
    }
    return (unsigned)__builtin_popcount(may_have_had_it) < prod->vault->need;
}

sl_rc sl_awaited_rolls_fail(const char *first, size_t count, struct sl_err *err)
{
    char text[sizeof err->text];

    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG(REASON, .code = REASON),
        _("not uploaded yet: the originals of %s\n"
          "  work with the proxy clips for now, and run the same command again later"),
        sl_used_in_format_names(first, count, text, sizeof text));
}

bool sl_awaited_rolls_is_failure(const struct sl_err *err)
{
    return err != NULL && strcmp(err->kind, REASON) == 0;
}

static bool is_any_on_its_way(const struct sl_production *prod,
                              const struct sl_selection *selection)
{
    for (size_t i = 0; i < selection->rolls.count; i++) {
        const struct sl_roll roll = sl_selection_journal_roll(selection, i);
        if (sl_awaited_rolls_is_on_its_way(prod, selection->journal, &roll))
            return true;
    }
    return false;
}

sl_rc sl_awaited_rolls_require_arrived(struct sl *sl, const struct sl_production *prod,
                                       const struct sl_selection *selection,
                                       struct sl_cut_report *report, struct sl_err *err)
{
    struct sl_used_in_progress progress = { selection, report };
    struct sl_restore_totals totals = { .sums_up_awaited = true };
    struct sl_restored result = { 0 };
    char first[SL_ROLL_NAME_TEXT] = "";
    size_t count = 0;

    if (!is_any_on_its_way(prod, selection))
        return SL_OK;
    for (size_t i = 0; i < selection->rolls.count; i++) {
        const uint64_t before = result.awaited_files;
        struct sl_selection_item item;
        struct sl_err cause = { 0 };
        SL_TRY(sl_selection_get_restore_args(sl, prod, selection, i, &item, err));
        item.args.dest = ".";
        item.args.dry_run = item.args.card_only = true;
        item.args.is_awaited = sl_awaited_rolls_is_on_its_way(prod, selection->journal, &item.roll);
        item.args.totals = &totals;
        sl_used_in_count_files_of(&item.args, &progress);
        /* The real run reports any other fault. */
        if (sl_restore_roll(&item.args, &result, &cause) == SL_E_CANCELLED)
            return sl_fail_from(err, SL_E_CANCELLED, &cause);
        if (result.awaited_files > before && count++ == 0)
            memcpy(first, item.roll.name, sizeof first);
    }
    if (count > 0)
        return sl_awaited_rolls_fail(first, count, err);
    for (size_t i = 0; i < report->clip_count; i++)
        report->clips[i].restored_files = 0;
    return SL_OK;
}
