/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports rolls that were written with a blocked key or an unknown one.
 * A kit may not have learnt that it was revoked: its crew then sees "safe to format", and must
 * still be able to get the footage back.
 */
#include "members/revoked_rolls.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/decisions.h"
#include "journal/later_lockers.h"

static void format_roll_id(const struct sl_journal *j, const struct sl_roll *roll,
                           char ret[SL_ENTRY_ID_TEXT])
{
    const struct sl_journal_entry last = sl_journal_roll_part(j, roll, roll->part_count - 1);
    uint8_t hash[SL_SHA256_BYTES] = { 0 };

    (void)sl_journal_entry_hash(j, &last, hash, NULL);
    sl_hex_encode((struct sl_view){ hash, SL_SHA256_BYTES }, ret);
    ret[SL_ENTRY_ID_TEXT - 1] = '\0';
}

static struct sl_journal_session last_session_of(const struct sl_journal *j,
                                                 const struct sl_roll *roll)
{
    return sl_journal_session_at(j, sl_journal_roll_part(j, roll, roll->part_count - 1).session);
}

static bool is_kept(const struct sl_journal *j, const struct sl_roll *roll)
{
    return !roll->revoked && last_session_of(j, roll).revoked;
}

sl_rc sl_revoked_roll_get_trust(const struct sl_journal *j, const struct sl_roll *roll,
                                enum sl_roll_trust *ret, struct sl_err *err)
{
    struct sl_roll_decision decision;

    if (!roll->revoked) {
        *ret = is_kept(j, roll) ? SL_ROLL_TRUST_KEPT : SL_ROLL_TRUST_FULL;
        return SL_OK;
    }
    SL_TRY(sl_decision_on_roll(j, roll, &decision, err));
    *ret = decision.rejected ? SL_ROLL_TRUST_BLOCKED : SL_ROLL_TRUST_UNCONFIRMED;
    return SL_OK;
}

sl_rc sl_revoked_roll_refuse(const struct sl_journal *j, const struct sl_roll *roll,
                             struct sl_err *err)
{
    enum sl_roll_trust trust = SL_ROLL_TRUST_UNCONFIRMED;

    SL_TRY(sl_revoked_roll_get_trust(j, roll, &trust, err));
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("roll-untrusted", .roll = roll->name),
                      trust == SL_ROLL_TRUST_BLOCKED
                          ? _("roll '%s' is blocked: the administrator did not accept it\n"
                              "  to restore it anyway: safelight restore %s/%s DEST --revoked")
                          : _("roll '%s' is unconfirmed: your crew or a thief wrote it\n"
                              "  to restore it anyway: safelight restore %s/%s DEST --revoked\n"
                              "  to trust it, the administrator runs: safelight confirm"),
                      roll->name, sl_shell_quoted(j->vault->lockers[roll->locker].alias).text,
                      sl_shell_quoted(roll->name).text);
}

void sl_revoked_roll_warn(struct sl *sl, const struct sl_journal *j, const struct sl_roll *roll)
{
    enum sl_roll_trust trust = SL_ROLL_TRUST_UNCONFIRMED;

    if (roll == NULL || !roll->revoked)
        return;
    (void)sl_revoked_roll_get_trust(j, roll, &trust,
                                    NULL); /* Either warning is a reason for care. */
    sl_warn(sl, SL_TAG("roll-untrusted", .roll = roll->name),
            trust == SL_ROLL_TRUST_BLOCKED
                ? _("roll '%s' is blocked: the administrator did not accept it")
                : _("roll '%s' is unconfirmed: your crew or a thief wrote it"),
            roll->name);
}

/* A thief can give a roll any date, and so take the bare name. Trusted rolls of one name are
 * adjacent. An untrusted roll does not count, because a thief could then spoil every name. */
bool sl_revoked_roll_needs_number(const struct sl_journal *j, const struct sl_roll *roll)
{
    if (roll->index + 1 >= j->roll_count || strchr(roll->name, '~') != NULL)
        return false;
    const struct sl_roll next = sl_journal_roll_at(j, roll->index + 1);
    return sl_journal_same_roll_name(roll, &next) && strcmp(roll->name, next.name) != 0 &&
           is_kept(j, roll);
}

sl_rc sl_revoked_roll_refuse_bare_name(const struct sl_journal *j, const struct sl_roll *roll,
                                       struct sl_err *err)
{
    if (!sl_revoked_roll_needs_number(j, roll))
        return SL_OK;
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("roll-name-shared", .roll = roll->name),
                      _("several rolls are called '%s', and a thief may have written one\n"
                        "  restore %s~1, %s~2 and any others, and watch each\n"
                        "  to see their names: safelight ls %s"),
                      roll->name, sl_shell_quoted(roll->name).text,
                      sl_shell_quoted(roll->name).text,
                      sl_shell_quoted(j->vault->lockers[roll->locker].alias).text);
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

    if (roll->revoked)
        return;
    const struct sl_journal_session s = last_session_of(j, roll);
    if ((s.revoked || sl_decision_find_pause(j, s.summary.author) != NULL) &&
        find_namesake(j, roll, &other))
        sl_warn(
            sl, SL_TAG("roll-has-namesake", .roll = roll->name, .name = roll->author),
            _("roll '%s' is by '%s', whose key is no longer trusted, and there is also '%s/%s'\n"
              "  a thief may have written one of them: watch both, and ask the crew"),
            roll->name, sl_printable(sl_message_key_owner(roll->author, true)).text,
            j->vault->lockers[other.locker].alias, other.name);
}

void sl_revoked_roll_describe(struct sl_revoked_roll *ret, const struct sl_journal *j,
                              const struct sl_roll *roll)
{
    struct sl_roll_decision decision;

    *ret = (struct sl_revoked_roll){ .claimed = roll->claimed_time };
    ret->rejected = sl_decision_on_roll(j, roll, &decision, NULL) == SL_OK && decision.rejected;
    sl_members_describe_roll(&ret->is, j, roll);
    format_roll_id(j, roll, ret->entry);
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
