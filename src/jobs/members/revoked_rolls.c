/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports rolls that were written with a revoked key or an unknown one.
 * A capture machine cannot know that its kit was revoked: its crew sees "safe to format", and must
 * still be able to get the footage back.
 */
#include "members/revoked_rolls.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/decisions.h"

static void id_of(const uint8_t hash[SL_SHA256_BYTES], char ret[SL_ENTRY_ID_TEXT])
{
    sl_hex_write((struct sl_view){ hash, SL_SHA256_BYTES }, ret);
    ret[SL_ENTRY_ID_TEXT - 1] = '\0';
}

static void roll_id(const struct sl_roll *roll, char ret[SL_ENTRY_ID_TEXT])
{
    ret[0] = '\0';
    if (roll->part_count > 0)
        id_of(roll->last, ret);
}

sl_rc sl_revoked_refuse(const struct sl_journal *j, const struct sl_roll *roll, struct sl_err *err)
{
    char id[SL_ENTRY_ID_TEXT];
    const char *locker = j->vault->lockers[roll->locker].alias;

    roll_id(roll, id);
    if (id[0] == '\0')
        return sl_fail(err, SL_E_MISSING,
                       _("roll '%s' was written with a revoked key, and no reachable keeper has "
                         "its beginning, so the roll cannot be marked as trusted"),
                       roll->name);
    return sl_fail(err, SL_E_MISSING,
                   roll->author[0] == '\0'
                       ? _("roll '%s' was written with an unknown key: no reachable keeper has a "
                           "valid record of its kit or member\n"
                           "  to restore it anyway: safelight restore %s/%s DEST --revoked\n"
                           "  to trust it, the administrator runs: safelight kit believe %.*s")
                       : _("roll '%s' was written with a revoked key, by its owner or by a thief\n"
                           "  to restore it anyway: safelight restore %s/%s DEST --revoked\n"
                           "  to trust it, the administrator runs: safelight kit believe %.*s"),
                   roll->name, sl_typed(locker).text, sl_typed(roll->name).text,
                   (int)SL_DECISION_ID_DIGITS, id);
}

void sl_revoked_warn(struct sl *sl, const struct sl_roll *roll)
{
    if (roll != NULL && roll->revoked)
        sl_tell(sl, SL_SAY_WARNING,
                roll->author[0] == '\0'
                    ? _("roll '%s' was written with an unknown key, by your crew or by a thief")
                    : _("roll '%s' was written with a revoked key, by its owner or by a thief"),
                roll->name);
}

void sl_revoked_left_out(struct sl *sl, const struct sl_journal *j, int locker)
{
    uint64_t count = 0;

    for (size_t i = sl_journal_believed_rolls(j); i < sl_journal_all_rolls(j); i++)
        count += sl_roll_at(j, i).locker == locker ? 1 : 0;
    if (count > 0)
        sl_tell(sl, SL_SAY_WARNING,
                N_("%ju roll of this locker was written with a revoked key and is left out\n"
                   "  to restore it too: --revoked",
                   "%ju rolls of this locker were written with a revoked key and are left out\n"
                   "  to restore them too: --revoked",
                   count),
                (uintmax_t)count);
}

void sl_revoked_fill(struct sl_revoked_roll *to, const struct sl_journal *j,
                     const struct sl_roll *r)
{
    struct sl_roll_decision decision;

    *to = (struct sl_revoked_roll){ .claimed = r->claimed };
    to->rejected = sl_decision_on_roll(j, r, &decision, NULL) == SL_OK && decision.rejected;
    sl_status_roll_fill(&to->is, j, r);
    roll_id(r, to->entry);
}

void sl_status_roll_fill(struct sl_status_roll *to, const struct sl_journal *j,
                         const struct sl_roll *r)
{
    to->readable = r->locker >= 0;
    if (to->readable)
        (void)snprintf(to->locker, sizeof to->locker, "%s", j->vault->lockers[r->locker].alias);
    (void)snprintf(to->roll, sizeof to->roll, "%s", r->name);
    (void)snprintf(to->author, sizeof to->author, "%s", r->author);
    to->whole = r->whole;
    to->parts = r->part_count;
    to->packs = r->packs;
    to->claimed = r->claimed;
    memcpy(to->number, r->number, sizeof to->number);
    to->bytes = r->whole && r->locker >= 0 ? r->bytes : 0;
}
