/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the untrusted rolls that match what the user asked for, and warns once of each.
 */
#include "select/untrusted_rolls.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/message.h"
#include "journal/key_work.h"
#include "members/revoked_rolls.h"

#define BLOCKED_NAMES_MAX 10u /* A thief's flood must not fill the screen for ever. */

void sl_left_out_clear(struct sl_left_out *left_out)
{
    free(SL_TAKE(left_out->trust));
}

sl_rc sl_left_out_add(struct sl_left_out *left_out, const struct sl_journal *j,
                      const struct sl_roll *roll, struct sl_err *err)
{
    if (left_out->trust == NULL)
        left_out->trust = calloc(sl_journal_total_roll_count(j), sizeof *left_out->trust);
    SL_TRY(sl_check_alloc(left_out->trust, err));
    enum sl_roll_trust trust = left_out->trust[roll->index];
    if (trust == SL_ROLL_TRUST_FULL) {
        SL_TRY(sl_revoked_roll_get_trust(j, roll, &trust, err));
        left_out->trust[roll->index] = (uint8_t)trust;
        left_out->unconfirmed += trust == SL_ROLL_TRUST_UNCONFIRMED;
    }
    left_out->met |= trust == SL_ROLL_TRUST_UNCONFIRMED;
    return SL_OK;
}

struct search {
    struct sl_left_out *left_out;
    const struct sl_journal *j;
    size_t *term_of; /* the caller's index of each term that is searched for */
    bool *met;
};

static sl_rc add_roll_of_match(void *ctx, const struct sl_find_match *found, struct sl_err *err)
{
    const struct search *search = ctx;

    search->left_out->met = false;
    SL_TRY(sl_left_out_add(search->left_out, search->j, found->roll, err));
    search->met[search->term_of[found->term_index]] |= search->left_out->met;
    return SL_OK;
}

sl_rc sl_left_out_add_matches(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                              const struct sl_find_term *terms, size_t count,
                              struct sl_left_out *left_out, bool *met, struct sl_err *err)
{
    struct sl_find_term *untrusted = calloc(count + 1, sizeof *untrusted);
    struct search search = { left_out, j, calloc(count + 1, sizeof *search.term_of), NULL };
    size_t used = 0;

    search.met = met;
    sl_rc rc = untrusted != NULL && search.term_of != NULL ? SL_OK : sl_fail_memory(err);
    for (size_t i = 0; rc == SL_OK && i < count && j->revoked_count > 0; i++) {
        if ((terms[i].roll != NULL && terms[i].versions == NULL) ||
            terms[i].scope != SL_FIND_IN_TRUSTED)
            continue;
        search.term_of[used] = i;
        untrusted[used] = terms[i];
        untrusted[used++].scope = SL_FIND_IN_UNTRUSTED;
    }
    if (rc == SL_OK)
        rc = sl_find_files_by_name(sl, prod, j, untrusted, used, add_roll_of_match, &search, err);
    free(untrusted);
    free(search.term_of);
    return rc;
}

void sl_left_out_warn(struct sl *sl, const struct sl_journal *j, const struct sl_left_out *left_out)
{
    char path[SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT];
    uintmax_t blocked = 0;

    for (size_t i = 0; left_out->trust != NULL && i < sl_journal_total_roll_count(j); i++) {
        const bool is_blocked = left_out->trust[i] == SL_ROLL_TRUST_BLOCKED;
        if (left_out->trust[i] == SL_ROLL_TRUST_FULL ||
            (is_blocked && ++blocked > BLOCKED_NAMES_MAX))
            continue;
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        (void)snprintf(path, sizeof path, "%s/%s", j->vault->lockers[roll.locker].alias, roll.name);
        if (is_blocked)
            sl_warn(sl, SL_TAG("roll-blocked", .roll = roll.name),
                    _("roll %s is left out: it is blocked"), sl_shell_quoted(path).text);
        else
            sl_warn(sl, SL_TAG("roll-left-out", .roll = roll.name),
                    _("roll %s is left out: it is unconfirmed\n"
                      "  to get it too, add --revoked to restore or hand-over"),
                    sl_shell_quoted(path).text);
    }
    if (blocked > BLOCKED_NAMES_MAX)
        sl_warn(sl, SL_TAG("untrusted-rolls-skipped", .count = SL_NUMBER(blocked)),
                _("%ju blocked rolls are left out in all\n"
                  "  to see them: safelight ls"),
                blocked);
}

sl_rc sl_left_out_fail_if_unconfirmed(size_t unconfirmed, struct sl_err *err)
{
    if (unconfirmed == 0)
        return SL_OK;
    return sl_fail_as(err, SL_E_RETRY,
                      SL_TAG("untrusted-rolls-skipped", .count = SL_NUMBER(unconfirmed)),
                      _("unconfirmed rolls that are left out: %zu\n"
                        "  to get them too, add --revoked\n"
                        "  to trust them, the administrator runs: safelight confirm"),
                      unconfirmed);
}

/* A key that cannot be closed counts only with --revoked. Otherwise a thief could make every later
 * restore fail. */
sl_rc sl_left_out_fail_if_dropped(const struct sl_journal *j, bool with_revoked, struct sl_err *err)
{
    struct sl_flooding_key key;

    SL_TRY(sl_key_work_find_flooding_key(j, true, &key, err));
    if (!key.can_close && !(key.exists && with_revoked))
        return SL_OK;
    (void)sl_fail_as(
        err, SL_E_RETRY, SL_TAG("journal-too-large"),
        _("there is too much unconfirmed work to read it all, so rolls may be missing"));
    if (!key.can_close)
        return SL_E_RETRY;
    return sl_advise(err, SL_E_RETRY, NULL,
                     _("the administrator answers with: safelight confirm\n"
                       "  and then blocks the rest: safelight confirm %s%s"),
                     key.id, key.id[0] != '\0' ? " --reject-all" : "--reject-unknown");
}
