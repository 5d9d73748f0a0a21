/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns about faulty keepers and replaced lockers.
 */
#include "select/restore_warnings.h"

#include "base/amount.h"
#include "base/message.h"
#include "keeper_changes/received.h"
#include "lockers/later_lockers.h"
#include "restore/restore.h"

void sl_restore_warn_of_faulty_keepers(struct sl *sl, const struct sl_vault *v,
                                       const struct sl_restored *r,
                                       const uint64_t unrepairable[SL_KEEPERS_MAX],
                                       uint32_t unplugged)
{
    const uint32_t replaced = sl_received_keepers_replaced_by_copy(v);

    for (unsigned i = 0; i < r->keeper_count; i++) {
        const struct sl_keeper_report *k = &r->keepers[i];
        if ((replaced >> i & 1) != 0) {
            if (k->lied_shards + k->lied_entries > 0)
                sl_warn(
                    sl, SL_TAG("received-damaged"),
                    _("the copy from parcels of keeper '%s' is damaged: %s\n"
                      "  to find the parcels that are needed again, run: safelight receive FROM "
                      "TO --read-all"),
                    k->alias, sl_amount_format_objects(k->lied_shards, k->lied_entries).text);
            continue;
        }
        if ((sl_received_keepers_with_copy_in_use(v) >> i & 1) != 0)
            sl_warn(sl, SL_TAG("keeper-missing", .keeper = k->alias),
                    _("keeper '%s' lacks data that came in parcels\n"
                      "  to copy it there, run: safelight keeper fill %s"),
                    k->alias, sl_shell_quoted(k->alias).text);
        const struct sl_err *cause = SL_MESSAGE_AS_ERROR(k->first_trouble);
        /* With a received copy, sl_received_report_copy_in_use() has named the keeper. */
        if (k->unreachable && replaced == 0)
            sl_log_as(sl, (unplugged >> i & 1) != 0 ? SL_LEVEL_DETAIL : SL_LEVEL_WARNING,
                      SL_TAG("keeper-unreachable", .keeper = k->alias, .cause = cause),
                      _("keeper '%s' is unreachable: %s"), k->alias, k->first_trouble);
        if (k->lied_shards + k->lied_entries > 0)
            sl_warn(sl, SL_TAG("keeper-damaged", .keeper = k->alias, .cause = cause),
                    _("keeper '%s' lied: it returned altered data for %s\n"
                      "  %s\n"
                      "  to rebuild the data, run: safelight repair"),
                    k->alias, sl_amount_format_objects(k->lied_shards, k->lied_entries).text,
                    k->first_trouble);
        if (!k->unreachable && k->missing_shards + k->missing_entries > unrepairable[i])
            sl_warn(sl, SL_TAG("keeper-missing", .keeper = k->alias, .cause = cause),
                    _("keeper '%s' lacks %s%s%s\n"
                      "  to rebuild the data, run: safelight repair"),
                    k->alias, sl_amount_format_objects(k->missing_shards, k->missing_entries).text,
                    k->first_trouble[0] != '\0' ? ": " : "", k->first_trouble);
    }
}

void sl_restore_warn_of_all_keeper_faults(struct sl *sl, const struct sl_vault *v,
                                          const struct sl_restored *r)
{
    static const uint64_t none[SL_KEEPERS_MAX];

    sl_restore_warn_of_faulty_keepers(sl, v, r, none, 0);
}

/* This is done after a failure too, because the rolls that were not found may be in them. */
bool sl_restore_warn_of_locked_lockers(struct sl *sl, const struct sl_restore *job,
                                       const struct sl_journal *j)
{
    const char *const *args = job->paths;
    const size_t count = job->path_count;
    bool may_lack_rolls = j != NULL && count == 0 && sl_later_lockers_warn_locked(sl, j, "*");

    for (size_t i = 0; j != NULL && i < count; i++)
        may_lack_rolls |= sl_later_lockers_warn_locked(sl, j, args[i]);
    /* A cut reports the clips that it misses. */
    return may_lack_rolls && job->used_in_count == 0;
}
