/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up the role, name and revocation status of keys in a loaded journal. permissions.c defines
 * what each role may write.
 */
#include "journal/roles.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "journal/duplicate_names.h"
#include "journal/internal.h"

bool sl_journal_same_key(const uint8_t a[SL_SIGN_PUBLIC_BYTES],
                         const uint8_t b[SL_SIGN_PUBLIC_BYTES])
{
    /* The keys are public, so the comparison need not take constant time. */
    return memcmp(a, b, SL_SIGN_PUBLIC_BYTES) == 0;
}

bool sl_journal_is_by_valid_admin(const struct sl_journal *j, const struct entry_position *position)
{
    const struct sl_journal_session s = sl_journal_session_at(j, position->session);
    char alias[SL_ALIAS_MAX + 1];

    if (s.convicted || !sl_authority_was_ever_admin(j, s.summary.author, alias))
        return false;
    return !sl_journal_is_former_admin(j, s.summary.author) || position->number < s.trusted_below;
}

/* If a key was authorised twice, the earlier entry counts. The result must not depend on which
 * keeper answers first. */
static bool is_earlier_authorisation(const struct authorisation *a, const struct authorisation *b)
{
    if (a->claimed_time != b->claimed_time)
        return a->claimed_time < b->claimed_time;
    return memcmp(a->hash, b->hash, sizeof a->hash) < 0;
}

static const struct authorisation *find_authorisation(const struct sl_journal *j,
                                                      const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct authorisation *found = NULL;

    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (sl_journal_same_key(a->author.key, key) &&
            sl_journal_is_by_valid_admin(j, &a->position) &&
            (found == NULL || is_earlier_authorisation(a, found)))
            found = a;
    }
    return found;
}

enum sl_role sl_journal_role_of(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                char alias[SL_ALIAS_MAX + 1])
{
    alias[0] = '\0';
    if (sl_authority_was_ever_admin(j, key, alias))
        return SL_ROLE_ADMIN;
    struct sl_journal_trustee_info t;
    const bool is_trustee = sl_authority_find_trustee(j, key, &t);
    /* Copies of replaced trustees' shares can still elect any key, so such an election does not
     * override the key's existing role. */
    const struct authorisation *a =
        !is_trustee || t.status == SL_TRUSTEE_SUPERSEDED ? find_authorisation(j, key) : NULL;
    if (a == NULL && !is_trustee)
        return 0;
    (void)snprintf(alias, SL_ALIAS_MAX + 1, "%s", a != NULL ? a->author.alias : t.alias);
    return a != NULL ? (enum sl_role)a->author.role : SL_ROLE_TRUSTEE;
}

size_t sl_journal_authorising_entry(const struct sl_journal *j, size_t session)
{
    const struct authorisation *a =
        find_authorisation(j, sl_journal_session_at(j, session).summary.author);

    return a != NULL ? sl_journal_find_entry(j, a->position.session, a->position.number)
                     : j->entry_count;
}

const struct sl_author_body *sl_journal_author_added_by(const struct sl_journal *j,
                                                        const struct sl_journal_entry *e)
{
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (a->position.session == e->session && a->position.number == e->number)
            return &a->author;
    }
    return NULL;
}

bool sl_journal_is_key_revoked(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];
    struct sl_journal_trustee_info t;

    /* Only the trustees can remove an administrator or a trustee. An administrator's revocation
     * alone is not enough (DEED-11). */
    if (sl_authority_was_ever_admin(j, key, alias))
        return sl_journal_is_former_admin(j, key);
    if (sl_authority_find_trustee(j, key, &t) && t.status != SL_TRUSTEE_SUPERSEDED)
        return false;
    for (size_t i = 0; i < j->tables->revocation_count; i++)
        if (sl_journal_same_key(j->tables->revocations[i].key, key) &&
            sl_journal_is_by_valid_admin(j, &j->tables->revocations[i].position))
            return true;
    return false;
}

static bool alias_normalises_to(const char *normalised, const char *alias, enum sl_role role)
{
    char other[SL_ALIAS_MAX + 1];

    sl_journal_normalise_alias(alias, role, other);
    return strcmp(normalised, other) == 0;
}

bool sl_journal_is_alias_taken(const struct sl_journal *j, const char *alias, enum sl_role role)
{
    char normalised[SL_ALIAS_MAX + 1];

    sl_journal_normalise_alias(alias, role, normalised);
    if (alias_normalises_to(normalised, _("maker"), SL_ROLE_ADMIN))
        return true;
    for (size_t i = 0; i < j->vault->trustee_count; i++)
        if (alias_normalises_to(normalised, j->vault->trustees[i].alias, SL_ROLE_TRUSTEE))
            return true;
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (alias_normalises_to(normalised, a->author.alias, (enum sl_role)a->author.role) &&
            sl_journal_is_by_valid_admin(j, &a->position))
            return true;
    }
    return false;
}

bool sl_journal_is_setup_session(const struct sl_journal *j, size_t session)
{
    const size_t first = sl_journal_find_entry(j, session, 0);

    return first < j->entry_count && sl_journal_entry_at(j, first).is_setup;
}

size_t sl_journal_entry_index(const struct sl_journal *j, size_t session, uint64_t number)
{
    return sl_journal_find_entry(j, session, number);
}

uint64_t sl_journal_count_entries_before_gap(const struct sl_journal *j, size_t session)
{
    uint64_t count = 0;

    while (sl_journal_find_entry(j, session, count) < j->entry_count)
        count++;
    return count;
}
