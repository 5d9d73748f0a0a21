/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the grants, requests and new lockers in the journal with its revocations.
 */
#include "context/exposure.h"

#include "base/message.h"
#include "context/entry_order.h"
#include "journal/roles.h"

static const struct sl_journal_entry *next_trusted(const struct sl_journal *j, uint32_t kind,
                                                   const struct sl_journal_entry *e)
{
    for (size_t i = e != NULL ? (size_t)(e - j->words.at) + 1 : 0; i < j->words.count; i++)
        if (j->words.at[i].kind == kind && j->words.at[i].trust == SL_TRUST_YES)
            return &j->words.at[i];
    return NULL;
}

/* ---- who can read a locker ---- */

/* Whoever granted a locker had its key, although the journal may not show how they got it. */
static bool concerns(const struct sl_journal_entry *e, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    if (e->malformed || (e->kind != SL_ENTRY_GRANT && e->kind != SL_ENTRY_REQUEST))
        return false;
    return sl_same(e->says->by.key, key, SL_SIGN_PUBLIC_BYTES) ||
           (e->kind == SL_ENTRY_GRANT && sl_same(e->says->to, key, SL_SIGN_PUBLIC_BYTES));
}

static bool was_answered(const struct sl_journal *j, const struct sl_journal_entry *request)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = next_trusted(j, SL_ENTRY_ANSWER, e)) != NULL)
        if (sl_same(e->says->request, request->says->request, SL_SHA256_BYTES))
            return true;
    return false;
}

/* A revoked key can go on writing. If its entries counted, a thief could have every new locker
 * replaced by requesting it. */
enum sl_access_trace sl_access_trace(const struct sl_journal *j, const struct sl_id *locker,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    enum sl_access_trace trace = SL_TRACE_NONE;

    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        if (!concerns(e, key) || !sl_id_same(&e->says->locker, locker))
            continue;
        if (e->trust == SL_TRUST_YES || (e->kind == SL_ENTRY_REQUEST && was_answered(j, e)))
            return SL_TRACE_TRUSTED;
        trace = SL_TRACE_UNTRUSTED;
    }
    return trace;
}

const struct sl_journal_entry *sl_next_revoked_person(const struct sl_journal *j,
                                                      const struct sl_journal_entry *e)
{
    char alias[SL_ALIAS_MAX + 1];

    while ((e = next_trusted(j, SL_ENTRY_REVOKED, e)) != NULL) {
        const enum sl_role role = sl_journal_role_of(j, e->says->to, alias);
        if ((role == SL_ROLE_MEMBER || role == SL_ROLE_MAKER) && sl_journal_revoked(j, e->says->to))
            break;
    }
    return e;
}

const uint8_t *sl_revoked_reader(const struct sl_journal *j, const struct sl_id *locker)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_next_revoked_person(j, e)) != NULL)
        if (sl_access_trace(j, locker, e->says->to) == SL_TRACE_TRUSTED)
            return e->says->to;
    return NULL;
}

/* ---- before or after a revocation ---- */

static sl_rc knew_of_revocation(struct sl_journal *j, const struct sl_journal_entry *announcement,
                                const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool *ret,
                                struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    struct sl_moment created, revoked;

    *ret = false;
    SL_TRY(sl_moment_read(j, announcement, &created, err));
    while (!*ret && (e = next_trusted(j, SL_ENTRY_REVOKED, e)) != NULL) {
        if (!sl_same(e->says->to, key, SL_SIGN_PUBLIC_BYTES) || !sl_moment_knew(j, &created, e))
            continue;
        *ret = sl_moment_saw(j, &created, e->session, e->number);
        if (*ret)
            break;
        /* Only the times say so, and the creator's clock may have been ahead. */
        SL_TRY(sl_moment_read(j, e, &revoked, err));
        *ret = !sl_moment_saw(j, &revoked, announcement->session, announcement->number);
    }
    return sl_journal_sound(j, err);
}

/* A locker can be announced several times, and exists from the first. */
sl_rc sl_locker_is_after_revocation(struct sl_journal *j, const struct sl_id *locker,
                                    const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool *ret,
                                    struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    *ret = false;
    if (sl_journal_later(j, locker) == NULL)
        return SL_OK;
    while ((e = next_trusted(j, SL_ENTRY_LOCKER_NAME, e)) != NULL) {
        if (!sl_id_same(&e->says->locker, locker))
            continue;
        SL_TRY(knew_of_revocation(j, e, key, ret, err));
        if (!*ret)
            break;
    }
    return SL_OK;
}

/* Sets *ret if `a` was created after some revocation, and `b` was not. */
static sl_rc answers_more(struct sl_journal *j, const struct sl_id *a, const struct sl_id *b,
                          bool *ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    *ret = false;
    while (!*ret && (e = sl_next_revoked_person(j, e)) != NULL) {
        bool answered = false;
        SL_TRY(sl_locker_is_after_revocation(j, b, e->says->to, &answered, err));
        if (!answered)
            SL_TRY(sl_locker_is_after_revocation(j, a, e->says->to, ret, err));
    }
    return SL_OK;
}

sl_rc sl_locker_successor(struct sl_journal *j, const struct sl_id *locker,
                          const struct sl_journal_later **ret, struct sl_err *err)
{
    const struct sl_journal_later *own = sl_journal_later(j, locker);

    *ret = sl_journal_replacement(j, locker);
    for (size_t i = 0; own != NULL && *ret == NULL && i < j->later.count; i++) {
        const struct sl_journal_later *other = &j->later.at[i];
        bool newer = false;
        if (other != own && other->depth == own->depth && sl_id_same(&other->family, &own->family))
            SL_TRY(answers_more(j, &other->said.id, locker, &newer, err));
        if (newer)
            *ret = other;
    }
    return SL_OK;
}

sl_rc sl_seized_reader(struct sl_journal *j, const struct sl_id *locker, const uint8_t **ret,
                       struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    bool seized = false;

    while (!seized && (e = sl_next_revoked_person(j, e)) != NULL) {
        if (sl_access_trace(j, locker, e->says->to) != SL_TRACE_TRUSTED)
            continue;
        for (size_t i = 0; i < j->later.count && !seized; i++)
            if (j->later.at[i].depth > 0)
                SL_TRY(sl_locker_is_after_revocation(j, &j->later.at[i].said.id, e->says->to,
                                                     &seized, err));
    }
    *ret = e != NULL ? e->says->to : NULL;
    return SL_OK;
}
