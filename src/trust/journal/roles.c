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
    return memcmp(a, b, SL_SIGN_PUBLIC_BYTES) == 0; /* no secret */
}

bool sl_journal_makers_word(const struct sl_journal *j, const struct word *w)
{
    const struct sl_journal_session s = sl_session_at(j, w->session);
    char alias[SL_ALIAS_MAX + 1];

    if (s.convicted || !sl_journal_is_maker(j, s.explained.author, alias))
        return false;
    return !sl_journal_has_ended(j, s.explained.author) || w->number < s.believed_below;
}

/* One key named twice: what was said first counts, whichever keeper answers first. */
static bool said_before(const struct author *a, const struct author *b)
{
    if (a->claimed != b->claimed)
        return a->claimed < b->claimed;
    return memcmp(a->hash, b->hash, sizeof a->hash) < 0;
}

static const struct author *named(const struct sl_journal *j,
                                  const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct author *found = NULL;

    for (size_t i = 0; i < j->told->author_count; i++) {
        const struct author *a = &j->told->authors[i];
        if (sl_journal_same_key(a->who.key, key) && sl_journal_makers_word(j, &a->word) &&
            (found == NULL || said_before(a, found)))
            found = a;
    }
    return found;
}

enum sl_role sl_journal_role_of(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                char alias[SL_ALIAS_MAX + 1])
{
    alias[0] = '\0';
    if (sl_journal_is_maker(j, key, alias))
        return SL_ROLE_MAKER;
    struct sl_named_trustee t;
    const bool trustee = sl_journal_trustee(j, key, &t);
    /* Copies of replaced shares can still name anybody, so that takes nobody's role away. */
    const struct author *a = !trustee || t.standing == SL_TRUSTEE_OVERTAKEN ? named(j, key) : NULL;
    if (a == NULL && !trustee)
        return 0;
    (void)snprintf(alias, SL_ALIAS_MAX + 1, "%s", a != NULL ? a->who.alias : t.alias);
    return a != NULL ? (enum sl_role)a->who.role : SL_ROLE_TRUSTEE;
}

size_t sl_journal_named_by(const struct sl_journal *j, size_t session)
{
    const struct author *a = named(j, sl_session_at(j, session).explained.author);

    return a != NULL ? sl_journal_find(j, a->word.session, a->word.number) : j->entry_count;
}

bool sl_journal_revoked(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];
    struct sl_named_trustee t;

    /* DEED-11: only trustees remove a maker or a trustee, whatever a maker's entry says. */
    if (sl_journal_is_maker(j, key, alias))
        return sl_journal_has_ended(j, key);
    if (sl_journal_trustee(j, key, &t) && t.standing != SL_TRUSTEE_OVERTAKEN)
        return false;
    for (size_t i = 0; i < j->told->taken_count; i++)
        if (sl_journal_same_key(j->told->taken[i].key, key) &&
            sl_journal_makers_word(j, &j->told->taken[i].word))
            return true;
    return false;
}

static bool is_taken_for(const char *looks, const char *alias, enum sl_role role)
{
    char theirs[SL_ALIAS_MAX + 1];

    sl_journal_looks(alias, role, theirs);
    return strcmp(looks, theirs) == 0;
}

bool sl_journal_alias_taken(const struct sl_journal *j, const char *alias, enum sl_role role)
{
    char looks[SL_ALIAS_MAX + 1];

    sl_journal_looks(alias, role, looks);
    if (is_taken_for(looks, _("maker"), SL_ROLE_MAKER))
        return true;
    for (size_t i = 0; i < j->vault->trustee_count; i++)
        if (is_taken_for(looks, j->vault->trustees[i].alias, SL_ROLE_TRUSTEE))
            return true;
    for (size_t i = 0; i < j->told->author_count; i++) {
        const struct author *a = &j->told->authors[i];
        if (is_taken_for(looks, a->who.alias, (enum sl_role)a->who.role) &&
            sl_journal_makers_word(j, &a->word))
            return true;
    }
    return false;
}

bool sl_journal_is_founding(const struct sl_journal *j, size_t session)
{
    const size_t first = sl_journal_find(j, session, 0);

    return first < j->entry_count && sl_entry_at(j, first).founds;
}

size_t sl_journal_entry(const struct sl_journal *j, size_t session, uint64_t number)
{
    return sl_journal_find(j, session, number);
}

uint64_t sl_journal_unbroken(const struct sl_journal *j, size_t session)
{
    uint64_t count = 0;

    while (sl_journal_find(j, session, count) < j->entry_count)
        count++;
    return count;
}
