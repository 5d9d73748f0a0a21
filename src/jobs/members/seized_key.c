/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the seized key among everybody in the production, and says what to do about a key that the
 * administrator cannot revoke.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/quorum_chain.h"
#include "members/seized.h"
#include "open_production/duplicate_names.h"

static enum sl_seized_role to_seized_role(const struct sl_journal *j,
                                          const struct sl_journal_author *author)
{
    switch (author->role) {
    case SL_ROLE_CAPTURE: return SL_SEIZED_KIT;
    case SL_ROLE_ADMIN: return author->revoked ? SL_SEIZED_FORMER_ADMIN : SL_SEIZED_ADMIN;
    case SL_ROLE_TRUSTEE:
        return sl_journal_is_former_trustee(j, author->key) ? SL_SEIZED_FORMER_TRUSTEE
                                                            : SL_SEIZED_TRUSTEE;
    default: return SL_SEIZED_MEMBER;
    }
}

/* Moves the keys that `name` means to the front, and returns their number. */
static size_t filter_people_by_name(const struct sl_journal *j, const char *name,
                                    struct sl_journal_author *people, size_t count)
{
    bool has_current_trustee = false;
    size_t matches = 0, kept = 0;

    for (size_t i = 0; i < count; i++) {
        if (!sl_journal_name_matches_author(name, people[i].alias, people[i].key))
            continue;
        has_current_trustee |= to_seized_role(j, &people[i]) == SL_SEIZED_TRUSTEE;
        people[matches++] = people[i];
    }
    /* A reappointed trustee has a new key under the same name, so the former key is dropped from
     * the matches. */
    for (size_t i = 0; i < matches; i++)
        if (!has_current_trustee || to_seized_role(j, &people[i]) != SL_SEIZED_FORMER_TRUSTEE)
            people[kept++] = people[i];
    return kept;
}

static sl_rc select_unique_person(const struct sl_journal *j, const char *name,
                                  struct sl_journal_author *people, size_t count,
                                  struct sl_err *err)
{
    const size_t matches = filter_people_by_name(j, name, people, count);

    SL_TRY(sl_journal_io_status(j, err));
    if (matches == 0)
        SL_TRY(sl_duplicate_names_fail_if_unconfirmed(j, name, err));
    if (matches == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("no person or kit is called '%s'\n"
                         "  to see the names: safelight person list, and safelight kit list"),
                       sl_printable(name).text);
    return matches == 1 ? SL_OK : sl_duplicate_names_fail(name, people, matches, err);
}

sl_rc sl_seized_find_person(const struct sl_journal *j, const char *name,
                            uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_seized_done *ret,
                            struct sl_err *err)
{
    struct sl_journal_author *people = NULL;
    size_t count = 0;

    SL_TRY(sl_journal_list_authors(j, &people, &count, err));
    const sl_rc rc = select_unique_person(j, name, people, count, err);
    if (rc == SL_OK) {
        memcpy(key, people->key, SL_SIGN_PUBLIC_BYTES);
        sl_hex_encode((struct sl_view){ key, SL_SIGN_PUBLIC_BYTES }, ret->key);
        (void)snprintf(ret->alias, sizeof ret->alias, "%s", people->alias);
        ret->role = to_seized_role(j, people);
        ret->revoked = ret->again = people->revoked;
    }
    free(people);
    return rc;
}

sl_rc sl_seized_check_revocable(const struct sl_seized_done *done, struct sl_err *err)
{
    if (done->role == SL_SEIZED_TRUSTEE)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("vote-needed"),
            _("'%s' is a trustee, and only the trustees can replace one\n"
              "  tell them now: the thief needs one approval fewer to unlock a locker\n"
              "  to propose new trustees: safelight motion trustees CONTACT... --quorum T"),
            sl_printable(done->alias).text);
    if (done->role != SL_SEIZED_ADMIN)
        return SL_OK;
    if (!done->trustees)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("film-compromised"),
                          _("'%s' is the administrator of a production without trustees: that key "
                            "folder can read every locker, even a new one\n"
                            "  create a new production for future cards: safelight init"),
                          sl_printable(done->alias).text);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("vote-needed"),
                      _("'%s' is an administrator, and only the trustees can replace one\n"
                        "  any member proposes a new one: safelight motion maker CONTACT\n"
                        "  after the vote, the new one runs: safelight motion settle\n"
                        "  and then: safelight seized %s"),
                      sl_printable(done->alias).text, sl_shell_quoted(done->alias).text);
}
