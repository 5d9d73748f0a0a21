/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which work of a key gives or takes access. A person is asked only about such work, and
 * about rolls (ASK-1, ASK-3).
 */
#include <string.h>

#include "journal/duplicate_names.h"
#include "journal/internal.h"
#include "journal/key_work.h"

/* A forged session can join a revocation to other changes, and would then share their answer. */
static bool only_revokes(const struct sl_journal *j, size_t session)
{
    struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
    struct sl_journal_entry e;

    while (sl_journal_walk_next(&w, &e))
        if (e.kind != SL_ENTRY_REVOKED && sl_decision_is_cancellable_change(j, &e))
            return false;
    return true;
}

/* The question about the revocation then decides about the key. */
static bool has_own_revocation(const struct sl_journal *j, const uint8_t *key)
{
    for (const struct sl_journal_entry *e = j->control.at; e < j->control.at + j->control.count;
         e++)
        if (e->kind == SL_ENTRY_REVOKED && e->trust == SL_TRUST_YES &&
            sl_journal_same_key(e->fields->subject_key, key) && only_revokes(j, e->session))
            return sl_journal_is_key_revoked(j, key);
    return false;
}

static bool adds_key(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    const struct sl_author_body *added = sl_journal_author_added_by(j, e);
    char alias[SL_ALIAS_MAX + 1];

    if (added == NULL)
        return false;
    const enum sl_role role = sl_journal_role_of(j, added->key, alias);
    if (e->trust != SL_TRUST_YES)
        return role == 0;
    /* The trustees have appointed an administrator, so nobody is asked about that key. */
    return role != SL_ROLE_ADMIN && !has_own_revocation(j, added->key);
}

bool sl_key_work_changes_access(const struct sl_journal *j, const struct sl_key_act *act)
{
    const struct sl_journal_entry *e = &act->entry;

    if (e->kind == SL_ENTRY_AUTHOR)
        return adds_key(j, e);
    if (e->kind != SL_ENTRY_REVOKED)
        return e->kind == SL_ENTRY_KEEPER || e->kind == SL_ENTRY_MOVED;
    return sl_decision_is_cancellable_change(j, e) &&
           (e->trust == SL_TRUST_YES ? sl_journal_is_key_revoked
                                     : sl_decision_can_pause)(j, act->fields.subject_key);
}

bool sl_key_work_needs_answer(const struct sl_journal *j, const struct sl_key_work_item *item)
{
    for (const struct sl_key_act *act = item->acts; act <= item->last; act++)
        if (act->kind == SL_WORK_ROLL || sl_key_work_changes_access(j, act))
            return true;
    return false;
}

/* Returns false if no administrator wrote the entry. */
static bool get_decision_on_invitation(const struct sl_journal *j, const struct authorisation *a,
                                       unsigned *ret)
{
    const size_t index = sl_journal_find_entry(j, a->position.session, a->position.number);

    if (index == j->entry_count ||
        sl_journal_session_at(j, a->position.session).role != SL_ROLE_ADMIN)
        return false;
    *ret = sl_journal_entry_at(j, index).decision;
    return true;
}

struct sl_key_invitation sl_key_work_find_invitation(const struct sl_journal *j,
                                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct authorisation *all = j->tables->authors;
    const size_t count = j->tables->author_count;
    struct sl_key_invitation found = { 0 };
    char alias[SL_ALIAS_MAX + 1];
    unsigned decision = 0;

    for (size_t i = 0; i < count; i++) {
        if (!sl_journal_same_key(all[i].author.key, key) ||
            !get_decision_on_invitation(j, &all[i], &decision))
            continue;
        found.author = &all[i].author;
        found.undecided |= decision == SL_UNDECIDED && sl_journal_role_of(j, key, alias) == 0;
    }
    for (size_t i = 0; found.author != NULL && i < count && !found.has_namesake; i++)
        found.has_namesake = strcmp(all[i].author.alias, found.author->alias) == 0 &&
                             !sl_journal_same_key(all[i].author.key, key) &&
                             get_decision_on_invitation(j, &all[i], &decision) &&
                             decision != SL_REJECTED &&
                             !sl_journal_is_key_revoked(j, all[i].author.key);
    return found;
}

bool sl_key_work_is_name_unconfirmed(const struct sl_journal *j, const char *name)
{
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct sl_author_body *author = &j->tables->authors[i].author;
        if (sl_journal_name_matches_author(name, author->alias, author->key) &&
            sl_key_work_find_invitation(j, author->key).undecided)
            return true;
    }
    return false;
}
