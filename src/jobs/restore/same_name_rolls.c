/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports other offloads with the same name as the roll that is being restored.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/later_lockers.h"
#include "journal/later_lockers.h"
#include "restore/internal.h"

static void report_same_name_roll(const struct restore *r, const struct sl_roll *other,
                                  bool files_missing)
{
    const bool in_other_locker = other->locker != r->args->roll->locker;
    char name[SL_ALIAS_MAX + 1 + sizeof other->name];

    (void)snprintf(name, sizeof name, "%s%s%s",
                   in_other_locker ? r->args->vault->lockers[other->locker].alias : "",
                   in_other_locker ? "/" : "", other->name);
    sl_reporter_say(r->args->reporter, files_missing ? SL_SAY_WARNING : SL_SAY_INFO,
                    SL_TAG("roll-same-name", .roll = name),
                    files_missing
                        ? _("roll '%s' is another offload with the same name as the one being "
                            "restored, and may contain the missing files")
                        : _("roll '%s' is another offload with the same name as the one being "
                            "restored: the card may have had more files at that time"),
                    name);
}

static void report_same_name_in_locker(const struct restore *r, int locker, bool files_missing)
{
    const struct sl_journal *j = r->args->journal;
    const struct sl_roll *roll = r->args->roll;
    const struct sl_view name = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };

    const size_t end = sl_journal_seek_roll(j, locker, name, true);
    for (size_t i = sl_journal_seek_roll(j, locker, name, false);
         i < sl_journal_total_roll_count(j); i++) {
        /* No more trusted rolls have this name. Skip to the rolls from revoked keys, which come
         * last. */
        if (i >= end && i < sl_journal_trusted_roll_count(j)) {
            i = sl_journal_trusted_roll_count(j) - 1;
            continue;
        }
        const struct sl_roll other = sl_journal_roll_at(j, i);
        /* With --proxies, the rolls of one card have exactly the same name. */
        if (other.locker == roll->locker && strcmp(other.name, roll->name) == 0)
            continue;
        struct sl_roll first;
        if (r->args->card_only && sl_journal_find_roll(j, locker, sl_view_of(other.name), &first) &&
            first.index != i)
            continue;
        if (other.complete && !other.misread && !other.withheld && other.locker == locker &&
            (sl_journal_same_roll_name(&other, roll) ||
             sl_journal_same_roll_in_replacement(j, roll, &other)))
            report_same_name_roll(r, &other, files_missing);
    }
}

/* Another offload of the card, "A001~2" or "camera-2/A001", may have the files that are damaged or
 * missing here. */
void sl_restore_report_same_name_rolls(const struct restore *r, bool files_missing)
{
    const struct sl_vault *v = r->args->vault;

    report_same_name_in_locker(r, r->args->roll->locker, files_missing);
    for (int i = 0; i < (int)v->locker_count; i++)
        if (sl_later_locker_replaces(v, i, r->args->roll->locker))
            report_same_name_in_locker(r, i, files_missing);
}
