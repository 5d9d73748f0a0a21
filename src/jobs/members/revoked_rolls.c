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
#include "journal/later_lockers.h"

static void format_entry_id(const uint8_t hash[SL_SHA256_BYTES], char ret[SL_ENTRY_ID_TEXT])
{
    sl_hex_encode((struct sl_view){ hash, SL_SHA256_BYTES }, ret);
    ret[SL_ENTRY_ID_TEXT - 1] = '\0';
}

static void format_roll_id(const struct sl_roll *roll, char ret[SL_ENTRY_ID_TEXT])
{
    ret[0] = '\0';
    if (roll->part_count > 0)
        format_entry_id(roll->last_part_hash, ret);
}

sl_rc sl_revoked_roll_refuse(const struct sl_journal *j, const struct sl_roll *roll,
                             struct sl_err *err)
{
    char id[SL_ENTRY_ID_TEXT];
    const char *locker = j->vault->lockers[roll->locker].alias;

    format_roll_id(roll, id);
    if (id[0] == '\0')
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("too-few-reachable"),
                          _("roll '%s' was written with a revoked key, and no reachable keeper has "
                            "its beginning, so the roll cannot be marked as trusted"),
                          roll->name);
    return sl_fail_as(
        err, SL_E_MISSING, SL_TAG("roll-untrusted", .roll = roll->name),
        roll->author[0] == '\0'
            ? _("roll '%s' was written with an unknown key: no reachable keeper has a "
                "valid record of its kit or member\n"
                "  to restore it anyway: safelight restore %s/%s DEST --revoked\n"
                "  to trust it, the administrator runs: safelight kit believe %.*s")
            : _("roll '%s' was written with a revoked key, by its owner or by a thief\n"
                "  to restore it anyway: safelight restore %s/%s DEST --revoked\n"
                "  to trust it, the administrator runs: safelight kit believe %.*s"),
        roll->name, sl_shell_quoted(locker).text, sl_shell_quoted(roll->name).text,
        (int)SL_DECISION_ID_DIGITS, id);
}

void sl_revoked_roll_warn(struct sl *sl, const struct sl_roll *roll)
{
    if (roll != NULL && roll->revoked)
        sl_warn(sl, SL_TAG("roll-untrusted", .roll = roll->name),
                roll->author[0] == '\0'
                    ? _("roll '%s' was written with an unknown key, by your crew or by a thief")
                    : _("roll '%s' was written with a revoked key, by its owner or by a thief"),
                roll->name);
}

static bool find_namesake(const struct sl_journal *j, const struct sl_roll *roll,
                          struct sl_roll *ret)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        *ret = sl_journal_roll_at(j, i);
        /* With --proxies, the rolls of one card have exactly the same name. */
        if (ret->locker >= 0 &&
            ((sl_journal_same_roll_name(roll, ret) && strcmp(roll->name, ret->name) != 0) ||
             sl_journal_same_roll_in_replacement(j, roll, ret)))
            return true;
    }
    return false;
}

void sl_revoked_roll_warn_of_namesake(struct sl *sl, const struct sl_journal *j,
                                      const struct sl_roll *roll)
{
    struct sl_roll other;

    if (roll->revoked || roll->part_count == 0)
        return;
    const struct sl_journal_session s =
        sl_journal_session_at(j, sl_journal_roll_part(j, roll, roll->part_count - 1).session);
    if ((s.revoked || sl_decision_find_pause(j, s.summary.author) != NULL) &&
        find_namesake(j, roll, &other))
        sl_warn(sl, SL_TAG("roll-has-namesake", .roll = roll->name, .name = roll->author),
                _("roll '%s' is by '%s', whose key was revoked later, and there is also '%s/%s'\n"
                  "  a thief may have written one of them: watch both, and ask the crew"),
                roll->name, sl_printable(roll->author).text, j->vault->lockers[other.locker].alias,
                other.name);
}

void sl_revoked_roll_describe(struct sl_revoked_roll *ret, const struct sl_journal *j,
                              const struct sl_roll *roll)
{
    struct sl_roll_decision decision;

    *ret = (struct sl_revoked_roll){ .claimed = roll->claimed_time };
    ret->rejected = sl_decision_on_roll(j, roll, &decision, NULL) == SL_OK && decision.rejected;
    sl_members_describe_roll(&ret->is, j, roll);
    format_roll_id(roll, ret->entry);
}

void sl_members_describe_roll(struct sl_status_roll *ret, const struct sl_journal *j,
                              const struct sl_roll *roll)
{
    ret->readable = roll->locker >= 0;
    if (ret->readable)
        (void)snprintf(ret->locker, sizeof ret->locker, "%s",
                       j->vault->lockers[roll->locker].alias);
    (void)snprintf(ret->roll, sizeof ret->roll, "%s", roll->name);
    (void)snprintf(ret->author, sizeof ret->author, "%s", roll->author);
    ret->whole = roll->complete;
    ret->parts = roll->part_count;
    ret->packs = roll->packs;
    ret->claimed = roll->claimed_time;
    memcpy(ret->number, roll->number, sizeof ret->number);
    ret->bytes = roll->complete && roll->locker >= 0 ? roll->bytes : 0;
}
