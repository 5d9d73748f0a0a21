/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the grants, requests and new lockers in the journal with its revocations.
 */
#include "lockers/exposure.h"

#include "base/message.h"
#include "journal/decisions.h"
#include "journal/entry_order.h"
#include "journal/roles.h"

static const struct sl_journal_entry *next_trusted_entry(const struct sl_journal *j, uint32_t kind,
                                                         const struct sl_journal_entry *e)
{
    for (size_t i = e != NULL ? (size_t)(e - j->control.at) + 1 : 0; i < j->control.count; i++)
        if (j->control.at[i].kind == kind && j->control.at[i].trust == SL_TRUST_YES)
            return &j->control.at[i];
    return NULL;
}

/* ---- Which keys can read a locker ---- */

/* Returns whether the entry is a request or grant by this key, or a grant to it. The author of a
 * grant had the locker's key, although the journal may not show how they got it. */
static bool implies_locker_access(const struct sl_journal_entry *e,
                                  const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    if (e->malformed || (e->kind != SL_ENTRY_GRANT && e->kind != SL_ENTRY_REQUEST))
        return false;
    return sl_constant_time_equal(e->fields->author.key, key, SL_SIGN_PUBLIC_BYTES) ||
           (e->kind == SL_ENTRY_GRANT &&
            sl_constant_time_equal(e->fields->subject_key, key, SL_SIGN_PUBLIC_BYTES));
}

static bool was_answered(const struct sl_journal *j, const struct sl_journal_entry *request)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = next_trusted_entry(j, SL_ENTRY_ANSWER, e)) != NULL)
        if (sl_constant_time_equal(e->fields->subject_hash, request->fields->subject_hash,
                                   SL_SHA256_BYTES))
            return true;
    return false;
}

/* A revoked key can go on writing. If its entries counted, a thief could have every new locker
 * replaced by requesting it. */
static enum sl_exposure_evidence find_direct_evidence(const struct sl_journal *j,
                                                      const struct sl_id *locker,
                                                      const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    enum sl_exposure_evidence evidence = SL_EXPOSURE_NONE;

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (!implies_locker_access(e, key) || !sl_id_equal(&e->fields->locker, locker))
            continue;
        if (e->trust == SL_TRUST_YES || (e->kind == SL_ENTRY_REQUEST && was_answered(j, e)))
            return SL_EXPOSURE_TRUSTED;
        evidence = SL_EXPOSURE_UNTRUSTED;
    }
    return evidence;
}

bool sl_exposure_has_cancelled_grant(const struct sl_journal *j, const struct sl_id *locker,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const uint8_t *checked = key;

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind != SL_ENTRY_GRANT || e->trust != SL_TRUST_REVOKED ||
            !implies_locker_access(e, key) || !sl_id_equal(&e->fields->locker, locker) ||
            sl_constant_time_equal(e->fields->author.key, checked, SL_SIGN_PUBLIC_BYTES))
            continue;
        checked = e->fields->author.key;
        if (find_direct_evidence(j, locker, checked) == SL_EXPOSURE_TRUSTED)
            return true;
    }
    return false;
}

enum sl_exposure_evidence
sl_exposure_evidence_key_reads_locker(const struct sl_journal *j, const struct sl_id *locker,
                                      const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const enum sl_exposure_evidence direct = find_direct_evidence(j, locker, key);

    return direct == SL_EXPOSURE_UNTRUSTED && sl_exposure_has_cancelled_grant(j, locker, key)
               ? SL_EXPOSURE_TRUSTED
               : direct;
}

const uint8_t *sl_exposure_find_paused_reader(const struct sl_journal *j,
                                              const struct sl_id *locker)
{
    char alias[SL_ALIAS_MAX + 1];

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind != SL_ENTRY_REVOKED || e->decision != SL_UNDECIDED)
            continue;
        const uint8_t *key = e->fields->subject_key;
        if (sl_journal_role_of(j, key, alias) == SL_ROLE_MEMBER &&
            sl_decision_find_pause(j, key) != NULL &&
            (locker == NULL ||
             sl_exposure_evidence_key_reads_locker(j, locker, key) == SL_EXPOSURE_TRUSTED))
            return key;
    }
    return NULL;
}

const struct sl_journal_entry *sl_exposure_next_revoked_person(const struct sl_journal *j,
                                                               const struct sl_journal_entry *e)
{
    char alias[SL_ALIAS_MAX + 1];

    while ((e = next_trusted_entry(j, SL_ENTRY_REVOKED, e)) != NULL) {
        const enum sl_role role = sl_journal_role_of(j, e->fields->subject_key, alias);
        if ((role == SL_ROLE_MEMBER || role == SL_ROLE_ADMIN) &&
            sl_journal_is_key_revoked(j, e->fields->subject_key))
            break;
    }
    return e;
}

const uint8_t *sl_exposure_find_revoked_reader(const struct sl_journal *j,
                                               const struct sl_id *locker)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_exposure_next_revoked_person(j, e)) != NULL)
        if (sl_exposure_evidence_key_reads_locker(j, locker, e->fields->subject_key) ==
            SL_EXPOSURE_TRUSTED)
            return e->fields->subject_key;
    return NULL;
}

/* ---- Whether a locker was created after a revocation ---- */

static sl_rc knew_of_revocation(struct sl_journal *j, const struct sl_journal_entry *announcement,
                                const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool *ret,
                                struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    struct sl_entry_order created, revoked;

    *ret = false;
    SL_TRY(sl_entry_order_read(j, announcement, &created, err));
    while (!*ret && (e = next_trusted_entry(j, SL_ENTRY_REVOKED, e)) != NULL) {
        if (!sl_constant_time_equal(e->fields->subject_key, key, SL_SIGN_PUBLIC_BYTES) ||
            !sl_entry_order_was_written_after(j, &created, e))
            continue;
        *ret = sl_entry_order_has_seen(j, &created, e->session, e->number);
        if (*ret)
            break;
        /* Only the claimed times put the locker after the revocation, and its creator's clock may
         * have been ahead. So check that the revocation's author had not already seen the
         * locker. */
        SL_TRY(sl_entry_order_read(j, e, &revoked, err));
        *ret = !sl_entry_order_has_seen(j, &revoked, announcement->session, announcement->number);
    }
    return sl_journal_io_status(j, err);
}

/* Several entries can announce one locker. The locker exists from the earliest, so all of them must
 * come after the revocation. */
sl_rc sl_exposure_locker_made_after_revocation(struct sl_journal *j, const struct sl_id *locker,
                                               const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool *ret,
                                               struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    *ret = false;
    if (sl_journal_later_locker_by_id(j, locker) == NULL)
        return SL_OK;
    while ((e = next_trusted_entry(j, SL_ENTRY_LOCKER_NAME, e)) != NULL) {
        if (!sl_id_equal(&e->fields->locker, locker))
            continue;
        SL_TRY(knew_of_revocation(j, e, key, ret, err));
        if (!*ret)
            break;
    }
    return SL_OK;
}

sl_rc sl_exposure_find_possible_reader(struct sl_journal *j, const struct sl_id *locker,
                                       const uint8_t **ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    bool created_later = j->vault->quorum_bytes > 0;

    while (created_later && (e = sl_exposure_next_revoked_person(j, e)) != NULL)
        SL_TRY(sl_exposure_locker_made_after_revocation(j, locker, e->fields->subject_key,
                                                        &created_later, err));
    *ret = e != NULL ? e->fields->subject_key : NULL;
    return SL_OK;
}

/* Sets *ret if locker `a` was created after some revocation, and locker `b` was not. */
static sl_rc is_newer_by_a_revocation(struct sl_journal *j, const struct sl_id *a,
                                      const struct sl_id *b, bool *ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    *ret = false;
    while (!*ret && (e = sl_exposure_next_revoked_person(j, e)) != NULL) {
        bool covered = false;
        SL_TRY(
            sl_exposure_locker_made_after_revocation(j, b, e->fields->subject_key, &covered, err));
        if (!covered)
            SL_TRY(
                sl_exposure_locker_made_after_revocation(j, a, e->fields->subject_key, ret, err));
    }
    return SL_OK;
}

sl_rc sl_exposure_find_replacement(struct sl_journal *j, const struct sl_id *locker,
                                   const struct sl_journal_later_locker **ret, struct sl_err *err)
{
    const struct sl_journal_later_locker *own = sl_journal_later_locker_by_id(j, locker);

    *ret = sl_journal_newest_replacement_locker(j, locker);
    if (own == NULL || *ret != NULL)
        return SL_OK;
    /* The loop goes on after a match, to find a locker that is newer than all revocations. */
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *other = &j->later_lockers.at[i];
        bool newer = false;
        if (other != own && other->depth == own->depth &&
            sl_id_equal(&other->chain_root, &own->chain_root))
            SL_TRY(is_newer_by_a_revocation(j, &other->announced.id, locker, &newer, err));
        if (newer && *ret != NULL)
            SL_TRY(is_newer_by_a_revocation(j, &other->announced.id, &(*ret)->announced.id, &newer,
                                            err));
        if (newer)
            *ret = other;
    }
    return SL_OK;
}

sl_rc sl_exposure_may_locker_be_stolen(struct sl_journal *j, const struct sl_id *locker, bool *ret,
                                       struct sl_err *err)
{
    const struct sl_journal_later_locker *successor = NULL;

    SL_TRY(sl_exposure_find_replacement(j, locker, &successor, err));
    *ret = successor != NULL || sl_journal_find_locker_pause(j, locker) != NULL ||
           sl_exposure_find_revoked_reader(j, locker) != NULL;
    return SL_OK;
}
