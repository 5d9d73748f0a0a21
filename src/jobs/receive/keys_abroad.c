/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out who can decrypt the rolls that have arrived (RECEIVED-7). Without its key, a roll does
 * not show its locker, so it may be in any locker that this key folder cannot open.
 */
#include <string.h>

#include "base/message.h"
#include "journal/later_lockers.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "receive/internal.h"

static bool holds_key(const struct sl_vault *v, const struct sl_id *locker)
{
    const int index = sl_vault_find_locker_by_id(v, locker, 0);

    return index >= 0 && v->locker_identities[index] != NULL;
}

/* Somebody who was only invited may never have got the invitation. */
static bool has_shown_key(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&j->vault->sign_key, own_key);
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.trusted && memcmp(s.summary.author, key, sizeof own_key) == 0)
            return true;
    }
    return memcmp(own_key, key, sizeof own_key) == 0;
}

/* The administrator does not count, because the journal does not show a copy of that key abroad.
 * With `is_strict`, the member must have shown their key. */
static bool is_granted(const struct sl_journal *j, const struct sl_id *locker, bool is_strict)
{
    char alias[SL_ALIAS_MAX + 1];

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind == SL_ENTRY_GRANT && e->trust == SL_TRUST_YES &&
            sl_id_equal(&e->fields->locker, locker) &&
            sl_journal_role_of(j, e->fields->subject_key, alias) == SL_ROLE_MEMBER &&
            !sl_journal_is_key_revoked(j, e->fields->subject_key) &&
            (!is_strict || has_shown_key(j, e->fields->subject_key)))
            return true;
    }
    return false;
}

static bool is_granted_to_member(const struct sl_journal *j, const struct sl_id *locker)
{
    return is_granted(j, locker, false);
}

/* A replacement that the old locker's readers did not get is the likely place of a new roll. */
static bool may_member_open(const struct sl_journal *j)
{
    const struct sl_vault *v = j->vault;
    bool any_granted = false;

    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        if (!l->trusted || holds_key(v, &l->announced.id))
            continue;
        const bool has_reader = is_granted_to_member(j, &l->announced.id);
        if (l->depth > 0 && (holds_key(v, &l->chain_root) || holds_key(v, &l->announced.replaces) ||
                             (!has_reader && is_granted_to_member(j, &l->chain_root))))
            return false;
        any_granted |= has_reader;
    }
    for (size_t i = 0; i < v->locker_count; i++)
        any_granted |=
            v->locker_identities[i] == NULL && is_granted_to_member(j, &v->lockers[i].id);
    return any_granted;
}

/* A report on keepers can end in destroyed disks, so there one likely locker is not enough. */
static bool has_locker_without_reader(const struct sl_journal *j)
{
    const struct sl_vault *v = j->vault;

    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] == NULL && !is_granted(j, &v->lockers[i].id, true))
            return true;
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        if (l->trusted && !holds_key(v, &l->announced.id) && !is_granted(j, &l->announced.id, true))
            return true;
    }
    return false;
}

/* Trustees need their shares, and the locker's key as it is encrypted to them. While parcels are
 * still to come, their acceptances may be in those. */
static bool can_trustees_open(struct sl_journal *j, bool is_report)
{
    const struct sl_vault *v = j->vault;
    struct sl_locker_key key;
    struct sl_acceptances accepted = { 0 };

    if (v->quorum_bytes == 0)
        return false;
    const bool is_tallied = sl_quorum_tally_acceptances(v, j, &accepted, NULL) == SL_OK;
    if (!(is_tallied && accepted.unlocked) && (is_report || (is_tallied && j->missing == 0)))
        return false;
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        if (l->trusted && !holds_key(v, &l->announced.id) &&
            sl_quorum_find_encrypted_locker_key(v, j, &l->announced.id, 0, &key, NULL) != SL_OK)
            return false;
    }
    return true;
}

static enum sl_decrypted_by find_other_key(const struct sl_receive_run *run)
{
    if (run->job->dry_run)
        return SL_DECRYPTED_BY_UNKNOWN;
    if (can_trustees_open(run->journal, run->job->to == NULL))
        return SL_DECRYPTED_BY_TRUSTEES;
    if (run->job->to == NULL && has_locker_without_reader(run->journal))
        return SL_DECRYPTED_BY_NOBODY;
    return may_member_open(run->journal) ? SL_DECRYPTED_BY_MEMBER : SL_DECRYPTED_BY_NOBODY;
}

sl_rc sl_receive_find_who_opens_rolls(struct sl_receive_run *run, struct sl_err *err)
{
    const struct sl_parcels_received *result = run->result;

    if (run->journal == NULL)
        return SL_OK;
    const enum sl_decrypted_by other = find_other_key(run);
    for (size_t i = 0; i < result->roll_count; i++)
        if (sl_receive_has_code(run, i))
            result->reports[i].decrypted_by =
                sl_journal_roll_at(run->journal, i).locker >= 0 ? SL_DECRYPTED_BY_THIS_KEY : other;
    return sl_journal_io_status(run->journal, err);
}

void sl_receive_warn_of_rolls_without_key(struct sl_receive_run *run)
{
    const struct sl_parcels_received *result = run->result;
    uint64_t count = 0;
    bool is_news = false;

    for (size_t i = 0; i < result->roll_count; i++) {
        if (result->reports[i].decrypted_by != SL_DECRYPTED_BY_NOBODY)
            continue;
        count++;
        is_news |= result->reports[i].in_message || run->job->to == NULL;
    }
    if (is_news)
        sl_warn(run->sl, SL_TAG("no-key-abroad", .count = &count),
                _("rolls that have arrived, but that no key known here opens: %ju\n"
                  "  ask the administrator to grant you their locker, with the sender's disks "
                  "plugged in; the next parcels then bring the key"),
                (uintmax_t)count);
}
