/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks an invitation against the journal. Its author chose the keepers listed in it, so the
 * original keepers are also asked, at their original addresses. A key counts as named, or as
 * revoked, if any of these keepers says so.
 */
#include "members/invitation_journal_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "journal/answered.h"
#include "journal/mail.h"
#include "journal/quorum_chain.h"
#include "journal/roles.h"
#include "members/invite.h"
#include "members/trusted_entries.h"
#include "quorum/locker_key.h"

struct journal_check {
    struct sl *sl;
    const struct sl_invitation *invitation;
    const struct sl_setup_entry *setup;
    struct sl_vault *vault;
    struct sl_invitation_evidence *evidence;
    uint32_t answered; /* bit i: keeper i of the setup entry answered */
    bool inviter_revoked;
};

/* ---- Looking up the inviter and the invitee in one journal ---- */

/* An administrator cannot revoke a trustee or another administrator, so an entry that claims to do
 * so does not count (DEED-11). */
static bool is_key_revoked(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                           enum sl_role role)
{
    if (role == SL_ROLE_ADMIN)
        return sl_journal_is_former_admin(j, key);
    return role != SL_ROLE_TRUSTEE && sl_journal_is_key_revoked(j, key);
}

bool sl_invitation_is_author_revoked(const struct sl_journal *j,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char alias[SL_ALIAS_MAX + 1];

    return is_key_revoked(j, key, sl_journal_role_of(j, key, alias));
}

static void note_status_of_parties(struct journal_check *check, const struct sl_journal *j)
{
    char alias[SL_ALIAS_MAX + 1];
    enum sl_role invitee_role = sl_journal_role_of(j, check->invitation->invitee, alias);
    enum sl_role inviter_role = sl_journal_role_of(j, check->invitation->signer, alias);

    check->evidence->in_journal |= invitee_role != 0 && invitee_role != SL_ROLE_CAPTURE &&
                                   sl_invite_kind_for_role(invitee_role) == check->invitation->role;
    /* The member may have been appointed administrator since the invitation was written. */
    check->evidence->in_journal |=
        invitee_role == SL_ROLE_ADMIN && check->invitation->role == SL_INVITED_MEMBER;
    check->evidence->revoked |= is_key_revoked(j, check->invitation->invitee, invitee_role);
    check->evidence->inviter_trusted |= inviter_role != 0 && inviter_role != SL_ROLE_CAPTURE;
    check->inviter_revoked |= is_key_revoked(j, check->invitation->signer, inviter_role);
}

static void note_new_trustees(struct journal_check *check, const struct sl_journal *j)
{
    const struct sl_journal_quorum *q = sl_journal_current_quorum(j);

    if (q == NULL || q->motion == NULL)
        return;
    memcpy(check->evidence->new_trustees, q->aliases, sizeof check->evidence->new_trustees);
    check->evidence->new_trustee_count = q->block.count;
}

static void note_reachable_keepers(struct journal_check *check, const struct sl_journal *j)
{
    for (size_t i = 0; i < check->setup->keeper_count; i++)
        for (size_t k = 0; k < j->keeper_count; k++)
            if (sl_journal_keeper_answered(&j->keepers[k]) &&
                sl_id_equal(&j->keepers[k].info->id, &check->setup->keepers[i].id))
                check->answered |= 1u << i;
}

/* A recovery record omits the encrypted locker keys if they do not fit (BACK-5). This reads them
 * from the entries that the administrator wrote at setup. */
static sl_rc fetch_omitted_locker_keys(struct journal_check *check, struct sl_journal *j,
                                       struct sl_err *err)
{
    struct sl_vault *v = check->vault;

    if (v->quorum_bytes == 0 || check->invitation->encrypted_key_count > 0)
        return SL_OK;
    for (const struct sl_journal_entry *e = sl_trusted_next_entry(j, SL_ENTRY_LOCKER, NULL);
         e != NULL; e = sl_trusted_next_entry(j, SL_ENTRY_LOCKER, e)) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_locker_body fields;
        struct sl_locker_key locker;
        SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
        if (sl_locker_body_read(sl_buf_view(&body), &fields, NULL) != SL_OK ||
            fields.purpose != SL_LOCKER_REAL ||
            sl_locker_key_read(fields.encrypted_key, &locker, NULL) != SL_OK)
            continue;
        int locker_index = sl_vault_find_locker_by_id(v, &locker.locker, locker.epoch);
        if (locker_index < 0 || v->encrypted_keys[locker_index].len > 0 ||
            !sl_journal_is_setup_session(j, e->session))
            continue;
        v->encrypted_keys[locker_index] = sl_buf_upto(SL_EMBEDDED_BYTES_MAX);
        SL_TRY(sl_buf_put(&v->encrypted_keys[locker_index], fields.encrypted_key, err));
    }
    return SL_OK;
}

static sl_rc collect_invitation_evidence(struct journal_check *check, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_reporter reporter = sl_context_reporter(check->sl);

    SL_TRY(sl_journal_load_for_invitee(sl_context_os(check->sl), check->vault, &reporter, &j, err));
    note_status_of_parties(check, j);
    note_new_trustees(check, j);
    note_reachable_keepers(check, j);
    return fetch_omitted_locker_keys(check, j, err);
}

/* ---- Reading the journal from the setup entry's keepers, at their original addresses ---- */

/* A vault's keepers, saved while the vault temporarily lists others. */
struct saved_keepers {
    struct sl_keeper_info keepers[SL_KEEPERS_MAX];
    struct sl_secret *credentials[SL_KEEPERS_MAX];
    size_t count;
};

static size_t find_keeper_index(const struct saved_keepers *saved, const struct sl_id *keeper)
{
    size_t i = 0;

    while (i < saved->count && !sl_id_equal(&saved->keepers[i].id, keeper))
        i++;
    return i;
}

/* Makes the vault list only the original keepers that the invitation omits or has at another
 * address. Each gets the invitation's credentials for it, if there are any. */
static void switch_to_original_keepers(struct sl_vault *v, const struct sl_setup_entry *setup,
                                       const struct saved_keepers *saved)
{
    size_t count = 0;

    for (size_t i = 0; i < setup->keeper_count; i++) {
        size_t keeper_index = find_keeper_index(saved, &setup->keepers[i].id);
        bool known = keeper_index < saved->count;
        if (known && strcmp(saved->keepers[keeper_index].url, setup->keepers[i].url) == 0)
            continue;
        v->credentials[count] = known ? saved->credentials[keeper_index] : NULL;
        v->keepers[count++] = setup->keepers[i];
    }
    v->keeper_count = count;
}

static sl_rc get_evidence_at_setup_keepers(struct journal_check *check, struct sl_err *err)
{
    struct sl_vault *v = check->vault;
    struct saved_keepers *saved = calloc(1, sizeof *saved);
    struct sl_keeper_tracker *keeper_tracker = v->keeper_tracker;
    sl_rc rc = SL_OK;

    SL_TRY(sl_check_alloc(saved, err));
    memcpy(saved->keepers, v->keepers, sizeof saved->keepers);
    memcpy(saved->credentials, v->credentials, sizeof saved->credentials);
    saved->count = v->keeper_count;
    /* The reachability state is stored by keeper index, so it does not apply to the temporary
     * list. */
    v->keeper_tracker = NULL;
    switch_to_original_keepers(v, check->setup, saved);
    if (v->keeper_count > 0)
        rc = collect_invitation_evidence(check, err);
    memcpy(v->keepers, saved->keepers, sizeof saved->keepers);
    memcpy(v->credentials, saved->credentials, sizeof saved->credentials);
    v->keeper_count = saved->count;
    v->keeper_tracker = keeper_tracker;
    free(saved);
    return rc;
}

/* ---- Deciding whether the journal confirms an invitation ---- */

sl_rc sl_invitation_get_evidence_from_keepers(struct sl *sl, const struct sl_invitation *invitation,
                                              const struct sl_setup_entry *setup,
                                              struct sl_vault *v,
                                              struct sl_invitation_evidence *ret,
                                              struct sl_err *err)
{
    struct journal_check check = {
        .sl = sl, .invitation = invitation, .setup = setup, .vault = v, .evidence = ret
    };
    struct sl_err cause = { 0 };

    *ret = (struct sl_invitation_evidence){ .keepers = (unsigned)setup->keeper_count };
    sl_rc current_rc = collect_invitation_evidence(&check, err);
    if (current_rc != SL_OK && current_rc != SL_E_RETRY)
        return current_rc;
    sl_rc original_rc = get_evidence_at_setup_keepers(&check, &cause);
    if (original_rc != SL_OK && original_rc != SL_E_RETRY)
        return sl_fail_from(err, original_rc, &cause);
    ret->answered = (unsigned)__builtin_popcount(check.answered);
    ret->inviter_trusted &= !check.inviter_revoked;
    return current_rc == SL_OK || check.answered != 0 ? SL_OK : current_rc;
}

sl_rc sl_invitation_get_evidence_from_mail(struct sl *sl, const struct sl_invitation *invitation,
                                           const struct sl_setup_entry *setup, struct sl_vault *v,
                                           const struct sl_mail *file,
                                           struct sl_invitation_evidence *ret, struct sl_err *err)
{
    struct journal_check check = {
        .sl = sl, .invitation = invitation, .setup = setup, .vault = v, .evidence = ret
    };
    SL_AUTO_CLEAR(mail) entries = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    /* One key must have signed both files, because the user has verified only the inviter's key
     * (MAIL-11). */
    if (!sl_constant_time_equal(file->sender, invitation->signer, sizeof invitation->signer)) {
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("may-be-forged", .code = "mail-inviter"),
                          _("the invitation and the journal file were made by different people: "
                            "nothing was saved\n"
                            "  ask the person who invited you for a journal file"));
    }
    SL_TRY(sl_mail_merge(file, &(struct sl_mail){ 0 }, &entries, NULL, err));
    SL_TRY(sl_journal_load_mail(sl_context_os(sl), NULL, v, &entries, &j, err));
    *ret = (struct sl_invitation_evidence){ .keepers = (unsigned)setup->keeper_count,
                                            .missing = j->missing };
    note_status_of_parties(&check, j);
    note_new_trustees(&check, j);
    ret->inviter_trusted &= !check.inviter_revoked;
    return fetch_omitted_locker_keys(&check, j, err);
}

static sl_rc require_known_unrevoked_invitee(const struct sl_invitation_evidence *evidence,
                                             struct sl_err *err)
{
    if (evidence->revoked)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-revoked"),
            _("the administrator of this production revoked your key: nothing was saved\n"
              "  make a new key on a clean machine (safelight person new), and ask the "
              "administrator for an invitation"));
    if (evidence->in_journal)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("not-invited"),
        _("your key is not in the journal of this production, so nothing shows that you were "
          "invited: nothing was saved (%u of the production's %u original keepers answered)"),
        evidence->answered, evidence->keepers);
}

sl_rc sl_invitation_require_both_people_trusted(const struct sl_invitation_evidence *evidence,
                                                struct sl_err *err)
{
    SL_TRY(require_known_unrevoked_invitee(evidence, err));
    if (!evidence->inviter_trusted)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("may-be-forged"),
                          _("the author of this invitation is not, or is no longer, part of this "
                            "production: nothing was saved\n"
                            "  call the others in the production and warn them; make sure that you "
                            "recognise who answers"));
    return SL_OK;
}

sl_rc sl_invitation_check_from_admin(struct sl *sl, const struct sl_invitation *invitation,
                                     const struct sl_invitation_evidence *evidence,
                                     struct sl_err *err)
{
    bool may_be_unseen =
        !evidence->in_journal && !evidence->revoked && evidence->answered < evidence->keepers;

    sl_log(sl, SL_LEVEL_INFO, _("%u of the production's %u original keepers answered"),
           evidence->answered, evidence->keepers);
    if (!may_be_unseen)
        SL_TRY(require_known_unrevoked_invitee(evidence, err));
    if (evidence->inviter_trusted)
        return SL_OK;
    if (invitation->share.len == 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("not-invited"),
            _("the author of this invitation is no longer the administrator: nothing was saved\n"
              "  anybody in the production can write you a new one: safelight invite CONTACT"));
    sl_warn(sl, SL_TAG("inviter-replaced"),
            _("the author of this invitation is no longer the administrator, but the share in it "
              "is valid"));
    return SL_OK;
}
