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

static void tell_namesake(const struct restore *r, const struct sl_roll *other, bool wanted)
{
    const bool elsewhere = other->locker != r->in->roll->locker;
    char name[SL_ALIAS_MAX + 1 + sizeof other->name], text[500];

    (void)snprintf(name, sizeof name, "%s%s%s",
                   elsewhere ? r->in->vault->lockers[other->locker].alias : "",
                   elsewhere ? "/" : "", other->name);
    (void)snprintf(text, sizeof text,
                   wanted ? _("roll '%s' is another offload with the same name as the one being "
                              "restored, and may contain the missing files")
                          : _("roll '%s' is another offload with the same name as the one being "
                              "restored: the card may have had more files at that time"),
                   name);
    r->in->voice->say(r->in->voice->who, wanted ? SL_SAY_WARNING : SL_SAY_INFO, text);
}

static void tell_namesakes_in(const struct restore *r, int locker, bool wanted)
{
    const struct sl_journal *j = r->in->journal;
    const struct sl_roll *roll = r->in->roll;
    const struct sl_view name = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };

    const size_t end = sl_journal_seek_roll(j, locker, name, true);
    for (size_t i = sl_journal_seek_roll(j, locker, name, false); i < sl_journal_all_rolls(j);
         i++) {
        if (i >= end && i < sl_journal_believed_rolls(j)) { /* on to the revoked ones */
            i = sl_journal_believed_rolls(j) - 1;
            continue;
        }
        const struct sl_roll other = sl_roll_at(j, i);
        if (i != roll->index && other.whole && !other.misread && !other.withheld &&
            other.locker == locker &&
            (sl_journal_one_name(&other, roll) || sl_journal_same_in_replacement(j, roll, &other)))
            tell_namesake(r, &other, wanted);
    }
}

/* Another offload of the card, "A001~2" or "camera-2/A001", may have the files that are damaged or
 * missing here. */
void sl_restore_report_same_name(const struct restore *r, bool wanted)
{
    const struct sl_vault *v = r->in->vault;

    tell_namesakes_in(r, r->in->roll->locker, wanted);
    for (int i = 0; i < (int)v->locker_count; i++)
        if (sl_later_replaces(v, i, r->in->roll->locker))
            tell_namesakes_in(r, i, wanted);
}
