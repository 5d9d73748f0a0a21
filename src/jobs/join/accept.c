/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Accepts an invitation: turns an encrypted file into a production in this home. A trustee's share
 * is first verified against the commitments. The trustee then confirms that it is correct with a
 * signed answer for the test locker.
 */
#include "join/accept.h"

#include <safelight.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/windows_paths.h"
#include "crypto/verification_code.h"
#include "entry_writing/entry_writer.h"
#include "entry_writing/forward_entries.h"
#include "format/control_bodies.h"
#include "home/keys.h"
#include "home/locker_keys.h"
#include "home/trust.h"
#include "join/trustee_names.h"
#include "join/trustee_share.h"
#include "journal/remembered.h"
#include "keeper_changes/received.h"
#include "lockers/quorum.h"
#include "members/home_copies.h"
#include "members/invitation_check.h"
#include "members/invitation_journal_check.h"
#include "members/invitation_keepers.h"
#include "members/recovered_keepers.h"
#include "members/signers_state.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "production/credentials.h"
#include "user_files/files.h"

#define ALIAS_TRIES_MAX 1000u

struct acceptance {
    struct sl *sl;
    const struct sl_accept *job;
    struct sl_home *home;
    struct sl_identity me;
    /* an identity from a key file, which is not yet saved in the home */
    struct sl_buf encrypted_identity;
    struct sl_secret *plain; /* the decrypted invitation, into which `invitation` points */
    struct sl_invitation invitation;
    struct sl_setup_entry setup;
    struct sl_vault *vault;
    struct sl_keeper_tracker *keeper_tracker; /* which of the vault's keepers were unreachable */
    struct sl_share share;                    /* its number is 0 if the invitation has no share */
    /* a recovery record; NULL if the invitation is a file */
    const struct sl_recovery_record *record;
    bool self_written;     /* the person who accepts the invitation also wrote it */
    const char *mail_path; /* a journal file to use instead of the keepers, or NULL */
    struct sl_mail mail;
    bool mail_incomplete;
};

static void acceptance_free(struct acceptance *a)
{
    sl_mail_clear(&a->mail);
    sl_share_clear(&a->share);
    sl_vault_free(a->vault);
    sl_keeper_tracker_free(a->keeper_tracker);
    sl_secret_free(a->plain);
    sl_identity_clear(&a->me);
    sl_buf_clear(&a->encrypted_identity);
    sl_home_free(a->home);
    free(a);
}

/* ---- Reading the invitation ---- */

/* A person who made their contact file in safelight.html has no home yet. Their key file holds both
 * the identity and the invitation. It is kept in *file, because a pipe is read only once. */
static sl_rc unlock_identity(struct acceptance *a, struct sl_incoming *file, struct sl_err *err)
{
    const struct sl_key_location *at = &a->job->at;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_identity_open_home(a->sl, at, false, &a->home, &cause);
    bool no_identity = rc == SL_E_MISSING || (rc == SL_OK && !sl_home_has_identity(a->home));
    if (no_identity)
        SL_TRY(sl_incoming_read(a->sl, a->job->invitation, SL_INCOMING_ARMORED_AGE, 0, file, err));
    SL_TRY(sl_file_extract_encrypted_identity(file->bytes, &a->encrypted_identity, err));
    if (a->encrypted_identity.len > 0)
        return sl_home_identity_decrypt(sl_context_os(a->sl), sl_buf_view(&a->encrypted_identity),
                                        &at->from, &a->me.passphrase, &a->me.person, err);
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    return sl_home_identity_load(a->home, &at->from, &a->me.passphrase, &a->me.person, err);
}

/* Saves the identity from a key file in the home. This runs after all checks, so that a refused
 * invitation leaves no new home behind. */
static sl_rc save_imported_identity(struct acceptance *a, struct sl_err *err)
{
    if (a->encrypted_identity.len == 0)
        return SL_OK;
    if (a->home == NULL)
        SL_TRY(sl_identity_open_home(a->sl, &a->job->at, true, &a->home, err));
    return sl_home_identity_import(a->home, sl_buf_view(&a->encrypted_identity), a->me.passphrase,
                                   a->job->at.low_memory, err);
}

static sl_rc decrypt_invitation_file(struct acceptance *a, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file = { 0 };

    if (a->me.person == NULL) {
        SL_TRY(unlock_identity(a, &file, err));
        sl_library_cache_passphrase(a->sl, a->me.passphrase);
    }
    sl_rc rc = sl_file_read_encrypted(a->sl, a->job->invitation, &file, a->me.person,
                                      SL_INVITATION_MAX, &a->plain, err);
    if (rc == SL_E_REFUSED && a->job->trustee)
        (void)sl_fail_as(
            err, rc, SL_TAG("file-for-other"),
            _("'%s' is encrypted for somebody else: the key in this key folder cannot decrypt it\n"
              "  if you lost your key with another machine, restore it from your recovery phrase: "
              "safelight person restore\n"
              "  without the phrase your share is lost; the others can replace all trustees with: "
              "safelight motion trustees"),
            sl_printable(a->job->invitation).text);
    else if (rc == SL_E_REFUSED)
        (void)sl_fail_as(
            err, rc, SL_TAG("file-for-other"),
            _("'%s' is encrypted for somebody else: the key in this key folder cannot decrypt it\n"
              "  ask the administrator for an invitation made for your contact file"),
            sl_printable(a->job->invitation).text);
    if (rc == SL_E_REFUSED)
        return sl_set_error_kind(err, rc, "not-for-me");
    /* A damaged invitation is a usage error: people copy the file around and can get it again, so
     * the damage is no sign of failing storage. */
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading the invitation '%s'"),
                       sl_printable(a->job->invitation).text);
    return SL_OK;
}

static sl_rc load_own_invitation(struct acceptance *a, struct sl_accepted *ret, struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    if (a->record == NULL)
        SL_TRY(decrypt_invitation_file(a, err));
    SL_TRY(sl_invitation_read(sl_secret_expose(a->plain), &a->invitation, &a->setup, err));
    SL_TRY(sl_contact_derive_sign_public(a->me.person, own_key, err));
    if (!sl_constant_time_equal(own_key, a->invitation.invitee, sizeof own_key))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                          _("this invitation is not for the owner of this key folder\n"
                            "  ask the administrator for your own invitation"));
    sl_verification_code_compute("invitation", sl_secret_expose(a->plain), ret->code);
    sl_verification_code_compute(
        "key", (struct sl_view){ a->invitation.signer, sizeof a->invitation.signer },
        ret->admin_code);
    ret->handed_on = a->invitation.forwarded;
    a->self_written = a->invitation.forwarded &&
                      sl_constant_time_equal(own_key, a->invitation.signer, sizeof own_key);
    if (a->record != NULL || a->job->trustee == (a->invitation.role == SL_INVITED_TRUSTEE))
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file", .code = "other-role"),
                      a->job->trustee ? _("this invitation is for a member, not for a trustee\n"
                                          "  accept it with: safelight person accept")
                                      : _("this invitation is for a trustee\n"
                                          "  accept it with: safelight trustee accept"));
}

/* ---- Building the vault from the invitation, and checking it against the journal ---- */

/* Another person's invitation may only have read credentials. An invitation to oneself may have an
 * administrator's write credentials (PEOPLE-21). */
static bool are_credentials_allowed(const struct acceptance *a, struct sl_view credentials)
{
    return a->self_written ? sl_credentials_validate(credentials, NULL) == SL_OK
                           : sl_credentials_have_only_member_rights(credentials);
}

/* In a production without trustees, the administrator's vault itself holds the lockers' keys. */
static sl_rc copy_locker_keys_to_vault(struct acceptance *a, struct sl_err *err)
{
    struct sl_vault *v = a->vault;

    for (size_t i = 0; i < a->invitation.grant_count && sl_vault_is_admin_without_trustees(v);
         i++) {
        const struct sl_invitation_grant *g = &a->invitation.grants[i];
        int locker = sl_vault_find_locker_by_id(v, &g->locker, g->epoch);
        if (locker >= 0 && v->locker_identities[locker] == NULL)
            SL_TRY(sl_age_identity_parse(g->identity, &v->locker_identities[locker], err));
    }
    return SL_OK;
}

static sl_rc build_vault_from_invitation(struct acceptance *a, struct sl_err *err)
{
    SL_TRY(sl_vault_new(&a->vault, err));
    SL_TRY(sl_keeper_tracker_new(&a->keeper_tracker, err));
    struct sl_vault *v = a->vault;
    v->keeper_tracker = a->keeper_tracker;
    SL_TRY(sl_invitation_fill_vault(&a->invitation, &a->setup, a->me.person, v, err));
    /* The invitation's keepers replace those of the setup entry, which may be out of date. */
    for (size_t i = 0; i < a->invitation.keeper_count; i++) {
        const struct sl_invitation_keeper *k = &a->invitation.keepers[i];
        v->keepers[v->keeper_count++] = k->info;
        if (k->credentials.len == 0)
            continue;
        if (!are_credentials_allowed(a, k->credentials))
            return sl_fail_as(
                err, SL_E_BROKEN, SL_TAG("keeper-login-failed", .keeper = k->info.alias),
                _("the login credentials for keeper '%s' in this invitation are damaged"),
                k->info.alias);
        SL_TRY(sl_secret_copy(k->credentials, &v->credentials[i], err));
    }
    /* Each person chooses their own network proxy; an invitation has none. */
    SL_TRY(sl_credentials_set_proxy(a->sl, a->job->proxy, v, err));
    sl_production_set_net_options(a->sl, &a->job->at, v);
    return copy_locker_keys_to_vault(a, err);
}

/* Checks an invitation from the first administrator against the journal (BACK-2). The check is
 * skipped if no keeper can be read, or if the trustee answers offline with --out. */
static sl_rc check_first_admin_invitation(struct acceptance *a, struct sl_err *err)
{
    struct sl_invitation_evidence evidence;
    struct sl_err cause = { 0 };

    if (a->job->out != NULL)
        return SL_OK;
    sl_rc rc = sl_invitation_get_evidence_from_keepers(a->sl, &a->invitation, &a->setup, a->vault,
                                                       &evidence, &cause);
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    return rc == SL_OK ? sl_invitation_check_from_admin(a->sl, &a->invitation, &evidence, err)
                       : SL_OK;
}

static sl_rc get_evidence_from_journal_file(struct acceptance *a,
                                            struct sl_invitation_evidence *ret, struct sl_err *err)
{
    SL_TRY(sl_mail_file_load(a->sl, a->mail_path, a->vault, SL_MAIL_JOURNAL, &a->mail, err));
    SL_TRY(sl_invitation_get_evidence_from_mail(a->sl, &a->invitation, &a->setup, a->vault,
                                                &a->mail, ret, err));
    a->mail_incomplete = ret->missing > 0 || a->mail.header.missing > 0;
    return SL_OK;
}

/* Anybody who has a contact file can send an invitation, so the journal must confirm it (BACK-2).
 * An invitation to oneself needs no confirmation. An administrator without trustees needs no keeper
 * either, because nobody can revoke her. */
static sl_rc check_invitation_in_journal(struct acceptance *a, const struct sl_quorum *q,
                                         struct sl_accepted *ret, struct sl_err *err)
{
    struct sl_invitation_evidence evidence;

    SL_TRY(sl_received_allow_for_invitee(a->sl, a->vault, &a->mail_path, err));
    if (a->mail_path != NULL)
        SL_TRY(get_evidence_from_journal_file(a, &evidence, err));
    else if (!a->invitation.forwarded)
        return check_first_admin_invitation(a, err);
    else if (a->record != NULL)
        SL_TRY(sl_recovered_keepers_get_invitation_evidence(a->sl, a->record, &a->invitation,
                                                            &a->setup, a->vault, &evidence, err));
    else if (a->self_written && sl_vault_is_admin_without_trustees(a->vault))
        return SL_OK;
    else
        SL_TRY(sl_forward_append_advice_to_retry_error(
            sl_invitation_get_evidence_from_keepers(a->sl, &a->invitation, &a->setup, a->vault,
                                                    &evidence, err),
            _("if you have parcels, name their folder: --mail FOLDER"), err));
    ret->keepers = evidence.keepers;
    ret->answered = evidence.answered;
    ret->revoked = evidence.revoked;
    sl_trustee_names_update(&evidence, ret);
    if (!a->self_written)
        SL_TRY(sl_invitation_require_both_people_trusted(&evidence, err));
    return q->count > 0 ? sl_invitation_check_lockers(a->vault, q, err) : SL_OK;
}

/* ---- Acknowledging a trustee's share, or accepting a new one from the dealers ---- */

/* Writes the acknowledgement to the --out file as text, or else to the journal. */
static sl_rc deliver_trustee_ack(struct acceptance *a, struct sl_production *prod,
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto((size_t)SL_ACK_TEXTS * SL_ARMOR_TEXT_MAX);

    if (a->job->out == NULL)
        return sl_trustee_share_publish_acceptance(a->sl, prod, &a->share, err);
    SL_TRY(sl_invitation_write_ack_text(prod->vault, &a->share, &text, err));
    return sl_file_write_new(a->sl, a->job->out, sl_buf_view(&text), err);
}

static sl_rc accept_dealt_share_if_new_trustee(struct acceptance *a, struct sl_production *prod,
                                               struct sl_accepted *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    struct sl_quorum first;

    if (prod->vault->role != SL_ROLE_TRUSTEE)
        return SL_OK;
    SL_TRY(sl_quorum_load_initial(prod->vault, &first, err));
    if (sl_quorum_trustee_number(&first, a->invitation.invitee) > 0)
        return SL_OK;
    if (a->job->out != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("you accepted the invitation as a trustee, but are not finished: your "
                         "share of the key must be read from the journal and confirmed there\n"
                         "  run this next: safelight trustee accept"));
    sl_rc rc = sl_trustee_share_accept_from_dealers(a->sl, prod, ret, &cause);
    if (rc == SL_OK || rc == SL_E_MISSING)
        return SL_OK;
    return sl_fail_from(err, rc, &cause);
}

/* ---- Saving the invitation's production in the home ---- */

/* The result of searching the home for the invitation's production. */
struct existing_production {
    struct acceptance *acceptance;
    char alias[SL_ALIAS_MAX + 1];
    enum sl_role role;
};

static sl_rc note_alias_if_same_production(void *ctx, const char *alias, struct sl_err *err)
{
    struct existing_production *existing = ctx;
    const struct acceptance *a = existing->acceptance;
    SL_AUTO_FREE(vault) *v = NULL;
    const sl_rc rc = sl_home_load_vault_no_prompt(a->home, alias, a->me.passphrase, &v, err);

    if (rc != SL_OK || memcmp(v->production, a->vault->production, sizeof v->production) != 0)
        return sl_only_io_error(rc);
    (void)snprintf(existing->alias, sizeof existing->alias, "%s", alias);
    existing->role = v->role;
    /* The saved network proxy must be in effect before any keeper is contacted. */
    if (a->job->proxy == NULL)
        memcpy(a->vault->net.proxy, v->net.proxy, sizeof v->net.proxy);
    return SL_OK;
}

static sl_rc choose_production_alias(struct acceptance *a, struct sl_err *err)
{
    struct sl_vault *v = a->vault;
    const char *requested = a->job->at.production;

    if (requested != NULL) {
        SL_TRY(sl_alias_check(sl_view_of(requested), _("production"), err));
        SL_TRY(sl_windows_check_name(sl_context_os(a->sl), sl_view_of(requested), err));
        if (sl_home_has_production(a->home, requested))
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = requested),
                              _("this key folder already has another production called '%s'\n"
                                "  choose a name with --production NAME"),
                              requested);
        (void)snprintf(v->alias, sizeof v->alias, "%s", requested);
        return SL_OK;
    }
    const char *base = sl_trust_is_vault(v) ? SL_TRUST_NAME : "film";
    (void)snprintf(v->alias, sizeof v->alias, "%s", base);
    for (unsigned i = 2; sl_home_has_production(a->home, v->alias) && i < ALIAS_TRIES_MAX; i++)
        (void)snprintf(v->alias, sizeof v->alias, "%s-%u", base, i);
    return SL_OK;
}

static sl_rc save_granted_lockers(struct acceptance *a, struct sl_production *prod,
                                  struct sl_accepted *ret, struct sl_err *err)
{
    /* The keys are already in the vault, and are saved with it. */
    if (sl_vault_is_admin_without_trustees(prod->vault)) {
        ret->granted = (unsigned)a->invitation.grant_count;
        return SL_OK;
    }
    for (size_t i = 0; i < a->invitation.grant_count; i++) {
        SL_AUTO_FREE(age_identity) *identity = NULL;
        const struct sl_invitation_grant *g = &a->invitation.grants[i];
        int locker = sl_vault_find_locker_by_id(prod->vault, &g->locker, g->epoch);
        if (locker < 0)
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("not-invited"),
                              _("this invitation grants a locker that does not exist\n"
                                "  ask the administrator for a new invitation"));
        SL_TRY(sl_age_identity_parse(g->identity, &identity, err));
        SL_TRY(sl_production_save_locker_key(prod, locker, identity, err));
        ret->granted++;
    }
    return SL_OK;
}

static sl_rc save_share(struct acceptance *a, const struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *share = NULL;

    SL_TRY(sl_quorum_share_write(&a->share, &share, err));
    return sl_home_share_store(a->home, v, share, a->me.passphrase, a->job->at.low_memory, err);
}

/* The share and the grants are stored first, because the production exists as soon as its vault is
 * stored. */
static sl_rc store_new_production(struct acceptance *a, struct sl_production *prod,
                                  struct sl_accepted *ret, struct sl_err *err)
{
    SL_TRY(choose_production_alias(a, err));
    if (a->share.number > 0)
        SL_TRY(save_share(a, a->vault, err));
    SL_TRY(save_granted_lockers(a, prod, ret, err));
    SL_TRY(sl_remembered_save_bundle(a->home, a->vault, a->invitation.bundle, err));
    if (a->record != NULL)
        SL_TRY(sl_copies_set_recoverable_by_phrase(a->home, a->vault, err));
    SL_TRY(
        sl_home_store_new_vault(a->home, a->vault, a->me.passphrase, a->job->at.low_memory, err));
    sl_identity_warn_weak_home_kdf(a->sl, a->me.passphrase, a->home);
    return SL_OK;
}

/* Handles an invitation to a production that the home already has. The saved network proxy stays in
 * use, because a direct connection would reveal this person. Only --proxy replaces it. */
static sl_rc update_existing_production(struct acceptance *a, const char *alias, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *existing = NULL;
    SL_AUTO_FREE(secret) *share = NULL;

    (void)snprintf(a->vault->alias, sizeof a->vault->alias, "%s", alias);
    SL_TRY(sl_home_load_vault_no_prompt(a->home, alias, a->me.passphrase, &existing, err));
    /* Move locker keys out of an older vault file, so that a locked locker stays locked. */
    SL_TRY(sl_locker_keys_migrate_legacy(a->home, existing, a->me.passphrase, err));
    const sl_rc rc = a->share.number > 0
                         ? sl_home_share_load(a->home, existing, a->me.passphrase, &share, err)
                         : SL_OK;
    /* A trustee may have restored this home earlier without the share. */
    SL_TRY(rc == SL_E_MISSING ? save_share(a, existing, err) : sl_only_io_error(rc));
    a->vault->successors = existing->successors;
    /* Reuse the existing state key, so that the home's local state stays readable. */
    sl_secret_free(SL_TAKE(a->vault->state_key.bytes));
    SL_TRY(sl_secret_copy(sl_secret_expose(existing->state_key.bytes), &a->vault->state_key.bytes,
                          err));
    if (a->job->proxy == NULL)
        return SL_OK;
    memcpy(existing->net.proxy, a->vault->net.proxy, sizeof existing->net.proxy);
    return sl_home_overwrite_vault(a->home, existing, a->me.passphrase, err);
}

/* Checks the quorum and the share as far as is possible without the journal. */
static sl_rc check_quorum_offline(struct acceptance *a, struct sl_quorum *q,
                                  struct sl_accepted *ret, struct sl_err *err)
{
    if (a->vault->quorum_bytes > 0) {
        SL_TRY(sl_quorum_load_current(a->vault, q, err));
        /* A forwarded invitation may omit locker keys that did not fit, so its lockers are checked
         * after the journal has supplied them. */
        if (!a->invitation.forwarded)
            SL_TRY(sl_invitation_check_lockers(a->vault, q, err));
        ret->need = q->need;
        ret->trustees = q->count;
    }
    /* A later trustee's own invitation has a share of a later quorum, which cannot be checked
     * against the original one. */
    if (a->invitation.share.len > 0 &&
        !(a->self_written && sl_quorum_trustee_number(q, a->invitation.invitee) == 0))
        SL_TRY(sl_invitation_verified_share(&a->invitation, &a->setup, q, &a->share, err));
    ret->number = a->share.number;
    ret->lockers = (unsigned)a->vault->locker_count;
    ret->trustee = a->invitation.role == SL_INVITED_TRUSTEE;
    return SL_OK;
}

static sl_rc reconcile_existing_role(struct acceptance *a, struct existing_production *existing,
                                     struct sl_err *err)
{
    if (a->home != NULL)
        SL_TRY(sl_home_list_productions(a->home, note_alias_if_same_production, existing, err));
    /* A member whom the trustees appointed administrator may have invitations for both roles. */
    bool roles_compatible = existing->role != SL_ROLE_TRUSTEE &&
                            existing->role != SL_ROLE_CAPTURE &&
                            a->vault->role != SL_ROLE_TRUSTEE && a->vault->quorum_bytes > 0;
    if (existing->alias[0] == '\0' || existing->role == a->vault->role)
        return SL_OK;
    if (roles_compatible) {
        a->vault->role = existing->role;
        return SL_OK;
    }
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("key-has-role"),
        _("you already have another role in production '%s' than this invitation gives, "
          "and a key folder holds only one role in each production\n"
          "  use another key folder for the other role: --home DIR"),
        existing->alias);
}

/* A home that already has the production may know that the inviter's key is revoked, and must then
 * refuse the journal file (MAIL-4). */
static sl_rc recheck_journal_file_sender(struct acceptance *a, const struct sl_production *prod,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    char sender[SL_ALIAS_MAX + 1];

    if (a->mail_path == NULL)
        return SL_OK;
    SL_TRY(sl_mail_load_journal_with_file(prod, &a->mail, sender, NULL, &j, err));
    a->mail_incomplete |= j->missing > 0;
    return SL_OK;
}

/* An incomplete journal file is not saved, because only `mail open` can ask the user to accept
 * missing entries (MAIL-8). */
static sl_rc save_journal_file_if_complete(struct acceptance *a, struct sl_production *prod,
                                           struct sl_err *err)
{
    if (!a->mail_incomplete)
        return sl_mail_copy_update(prod, &a->mail, 0, err);
    const sl_rc rc = a->share.number > 0 ? deliver_trustee_ack(a, prod, err) : SL_OK;
    if (rc != SL_OK && rc != SL_E_RETRY)
        return rc;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("journal-file-outdated", .code = "mail-incomplete"),
                      _("the invitation is saved, but the journal file is incomplete and was not "
                        "opened\n"
                        "  open one with `safelight mail open`; a new trustee then runs: "
                        "safelight trustee accept"));
}

/* Adds the invitation's keepers to those that the home already has (BACK-7). The merged list is
 * copied back, because the rest of the command may save its own vault. */
static sl_rc merge_invitation_keepers(struct acceptance *a, struct sl_production *prod,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(production) existing = { 0 };
    struct sl_key_location at = a->job->at;
    const enum sl_inviter_check check = a->mail_path != NULL  ? SL_INVITER_BY_MAIL
                                        : a->job->out != NULL ? SL_INVITER_UNCHECKED
                                        : a->self_written     ? SL_INVITER_SELF
                                                              : SL_INVITER_AT_KEEPERS;

    at.production = a->vault->alias;
    SL_TRY(sl_production_open_with_passphrase(a->sl, &at, a->me.passphrase, &existing, err));
    SL_TRY(
        sl_invitation_keepers_adopt(a->sl, &existing, a->vault, a->invitation.signer, check, err));
    if (a->record != NULL)
        SL_TRY(sl_recovered_keepers_adopt_from_folder(a->sl, &existing, a->record, err));
    prod->moves_tried = existing.moves_tried;
    return sl_invitation_keepers_copy(a->sl, existing.vault, a->vault, err);
}

static sl_rc accept_invitation(struct acceptance *a, struct sl_accepted *ret, struct sl_err *err)
{
    struct sl_production prod = { .reporter = sl_context_reporter(a->sl) };
    struct existing_production existing = { .acceptance = a };
    struct sl_quorum q = { 0 };

    if (a->job->out != NULL)
        SL_TRY(sl_file_must_be_new(a->sl, a->job->out, err));
    SL_TRY(load_own_invitation(a, ret, err));
    SL_TRY(build_vault_from_invitation(a, err));
    SL_TRY(check_quorum_offline(a, &q, ret, err));
    SL_TRY(reconcile_existing_role(a, &existing, err));
    ret->again = existing.alias[0] != '\0';
    sl_trustee_names_from_setup(a->vault, ret);
    prod.vault = a->vault;
    /* The passphrase is borrowed: loading the journal may change the vault and save it. */
    prod.passphrase = a->me.passphrase;
    prod.low_memory = a->job->at.low_memory;
    if (a->job->confirm != NULL)
        SL_TRY(a->job->confirm(a->job->ctx, ret, err));
    SL_TRY(check_invitation_in_journal(a, &q, ret, err));
    SL_TRY(save_imported_identity(a, err));
    prod.home = a->home;
    if (ret->again) {
        SL_TRY(update_existing_production(a, existing.alias, err));
        SL_TRY(recheck_journal_file_sender(a, &prod, err));
        SL_TRY(merge_invitation_keepers(a, &prod, err));
        SL_TRY(save_granted_lockers(a, &prod, ret, err));
        SL_TRY(sl_remembered_save_bundle(a->home, a->vault, a->invitation.bundle, err));
    } else {
        SL_TRY(store_new_production(a, &prod, ret, err));
        if (a->record != NULL)
            SL_TRY(sl_recovered_keepers_adopt_from_folder(a->sl, &prod, a->record, err));
    }
    (void)snprintf(ret->production, sizeof ret->production, "%s", a->vault->alias);
    if (a->mail_path != NULL)
        SL_TRY(save_journal_file_if_complete(a, &prod, err));
    return a->share.number > 0 ? deliver_trustee_ack(a, &prod, err)
                               : accept_dealt_share_if_new_trustee(a, &prod, ret, err);
}

static sl_rc copy_identity(const struct sl_identity *from, struct sl_identity *to,
                           struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_age_identity_copy_secret(from->person, &key, err));
    SL_TRY(sl_age_identity_from_bytes(sl_secret_expose(key), &to->person, err));
    return from->passphrase == NULL
               ? SL_OK
               : sl_secret_copy(sl_secret_expose(from->passphrase), &to->passphrase, err);
}

static sl_rc accept_with_identity(struct acceptance *a, const struct sl_identity *me,
                                  struct sl_accepted *ret, struct sl_err *err)
{
    SL_TRY(sl_identity_open_home(a->sl, &a->job->at, false, &a->home, err));
    SL_TRY(copy_identity(me, &a->me, err));
    if (a->record != NULL)
        SL_TRY(sl_secret_copy(sl_secret_expose(a->record->plain), &a->plain, err));
    return accept_invitation(a, ret, err);
}

sl_rc sl_accept_with_identity(struct sl *sl, const struct sl_accept *job,
                              const struct sl_identity *me, const struct sl_recovery_record *record,
                              struct sl_accepted *ret, struct sl_err *err)
{
    struct acceptance *a = calloc(1, sizeof *a);

    *ret = (struct sl_accepted){ 0 };
    SL_TRY(sl_check_alloc(a, err));
    a->sl = sl;
    a->job = job;
    a->record = record;
    sl_rc rc = accept_with_identity(a, me, ret, err);
    acceptance_free(a);
    return rc;
}

/* Finishes for a new trustee who accepted the invitation earlier, before all dealers had passed on
 * their shares. */
static sl_rc resume_trustee_acceptance(struct sl *sl, const struct sl_accept *job,
                                       struct sl_accepted *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };

    if (!job->trustee || job->out != NULL)
        return sl_fail(err, SL_E_USAGE, _("name the invitation file to accept"));
    sl_rc rc = sl_production_open_requiring_role(sl, &job->at, SL_ROLE_TRUSTEE, &prod, err);
    /* No invitation was accepted in this home before. */
    if (rc == SL_E_MISSING && job->at.production == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the invitation file to accept"));
    SL_TRY(rc);
    rc = sl_trustee_share_accept_from_dealers(sl, &prod, ret, err);
    if (rc == SL_OK || rc == SL_E_RETRY)
        (void)snprintf(ret->production, sizeof ret->production, "%s", prod.vault->alias);
    ret->lockers = (unsigned)prod.vault->locker_count;
    ret->trustee = ret->again = true;
    return rc;
}

sl_rc sl_accept_invitation(struct sl *sl, const struct sl_accept *job, const char *mail,
                           struct sl_accepted *ret, struct sl_err *err)
{
    *ret = (struct sl_accepted){ 0 };
    if (mail != NULL && job->invitation == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("name the invitation file to accept; if you have accepted it already, "
                         "open the journal file with: safelight mail open"));
    struct acceptance *a = calloc(1, sizeof *a);
    SL_TRY(sl_check_alloc(a, err));
    a->sl = sl;
    a->job = job;
    a->mail_path = mail;
    sl_rc rc = job->invitation != NULL ? accept_invitation(a, ret, err)
                                       : resume_trustee_acceptance(sl, job, ret, err);
    acceptance_free(a);
    return rc;
}
