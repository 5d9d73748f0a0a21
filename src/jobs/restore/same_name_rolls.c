/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * After a failure, names another offload of the card, such as "A001~2" or "camera-2/A001".
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/later_lockers.h"
#include "restore/restore.h"

static bool may_have_missing_files(const struct sl_restore_args *args, const struct sl_roll *other)
{
    const struct sl_roll *roll = args->roll;

    /* With --proxies, the rolls of one card have exactly the same name. */
    if (other->locker < 0 || !other->complete || other->misread || other->withheld ||
        (other->locker == roll->locker && strcmp(other->name, roll->name) == 0))
        return false;
    return sl_journal_same_roll_name(other, roll) ||
           sl_journal_same_roll_in_replacement(args->journal, roll, other) ||
           sl_journal_same_roll_in_replacement(args->journal, other, roll);
}

void sl_restore_warn_of_same_name_roll(const struct sl_restore_args *args)
{
    struct sl_roll newest = { .locker = -1 };
    char name[SL_ALIAS_MAX + 3 + sizeof newest.name];

    for (size_t i = 0; i < sl_journal_total_roll_count(args->journal); i++) {
        const struct sl_roll other = sl_journal_roll_at(args->journal, i);
        if (may_have_missing_files(args, &other) && (newest.locker < 0 || !other.revoked))
            newest = other;
    }
    if (newest.locker < 0)
        return;
    const bool in_other_locker = newest.locker != args->roll->locker;
    const bool needs_suffix = strchr(newest.name, '~') == NULL &&
                              (!in_other_locker || newest.locker < args->roll->locker);
    (void)snprintf(name, sizeof name, "%s%s%s%s",
                   in_other_locker ? args->vault->lockers[newest.locker].alias : "",
                   in_other_locker ? "/" : "", newest.name, needs_suffix ? "~1" : "");
    sl_reporter_warn(args->reporter, SL_TAG("roll-same-name", .roll = name),
                     _("roll '%s' is another offload with the same name as the one being "
                       "restored, and may contain the missing files"),
                     name);
}
