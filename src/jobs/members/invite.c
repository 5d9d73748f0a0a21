/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes invitations and grants: builds and encrypts the invitation file, and records the new
 * member and their lockers in the journal.
 */
#include "members/invite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "entry_writing/entry_writer.h"
#include "format/contact.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/keys.h"
#include "home/lost_keepers.h"
#include "journal/bundle.h"
#include "journal/duplicate_names.h"
#include "journal/roles.h"
#include "keeper_changes/chosen_paths.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/received.h"
#include "lockers/later_lockers.h"
#include "lockers/quorum.h"
#include "lockers/recipients.h"
#include "members/recovery_record.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "quorum/quorum.h"

/* ---- Writing an invitation file ---- */

/* Owns the private keys and keeper credentials, as text, that an invitation points to. */
struct secret_texts {
    struct sl_secret *journal_key, *lockers[SL_LOCKERS_MAX], *credentials[SL_KEEPERS_MAX];
};

static void secret_texts_clear(struct secret_texts *s)
{
    sl_secret_free(s->journal_key);
    for (size_t i = 0; i < SL_LOCKERS_MAX; i++)
        sl_secret_free(s->lockers[i]);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_secret_free(s->credentials[i]);
}

static struct sl_view identity_text_view(const struct sl_secret *text)
{
    return (struct sl_view){ sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1 };
}

static sl_rc fill_invitation(const struct sl_invite_args *args, struct secret_texts *texts,
                             struct sl_invitation *invitation, struct sl_err *err)
{
    const struct sl_vault *v = args->vault;

    invitation->role = args->role != 0       ? args->role
                       : args->share != NULL ? SL_INVITED_TRUSTEE
                                             : SL_INVITED_MEMBER;
    invitation->forwarded = args->forwarded;
    memcpy(invitation->invitee, args->to->contact.sign_key, sizeof invitation->invitee);
    invitation->setup_body = args->setup_body;
    invitation->bundle = args->bundle;
    SL_TRY(sl_age_identity_to_text(v->journal_identity, &texts->journal_key, err));
    invitation->journal_identity = identity_text_view(texts->journal_key);
    if (args->share != NULL)
        invitation->share = sl_secret_expose(args->share);
    invitation->test_locker = sl_buf_view(&v->test_locker);
    invitation->test_request = sl_buf_view(&v->test_request);
    /* Lockers created after setup, and their grants, are only in the journal. */
    for (size_t n = 0; n < v->locker_count && v->quorum_bytes > 0 && !args->omit_locker_keys; n++)
        if (!v->later[n].is_later)
            invitation->encrypted_keys[invitation->encrypted_key_count++] =
                sl_buf_view(&v->encrypted_keys[n]);
    for (size_t n = 0; n < args->grant_count; n++) {
        const struct sl_locker_info *l = &v->lockers[args->grants[n]];
        if (v->later[args->grants[n]].is_later)
            continue;
        struct sl_invitation_grant *g = &invitation->grants[invitation->grant_count++];
        SL_TRY(sl_age_identity_to_text(v->locker_identities[args->grants[n]], &texts->lockers[n],
                                       err));
        *g = (struct sl_invitation_grant){ l->id, l->epoch, identity_text_view(texts->lockers[n]) };
    }

    /* Include every keeper, also those added after setup. Other people get only the read
     * credentials; an invitation to oneself has all of this home's. */
    for (size_t n = 0; n < v->keeper_count; n++) {
        if (sl_vault_keeper_is_cancelled(v, n))
            continue;
        struct sl_invitation_keeper *k = &invitation->keepers[invitation->keeper_count++];
        k->info = args->keepers != NULL ? args->keepers[n] : v->keepers[n];
        if (args->to_self && v->credentials[n] != NULL)
            SL_TRY(
                sl_secret_copy(sl_secret_expose(v->credentials[n]), &texts->credentials[n], err));
        else
            SL_TRY(
                sl_credentials_without_write_role(v->credentials[n], &texts->credentials[n], err));
        if (texts->credentials[n] != NULL)
            k->credentials = sl_secret_expose(texts->credentials[n]);
    }
    return SL_OK;
}

sl_rc sl_invite_encode(const struct sl_invite_args *args, struct sl_buf *plain, struct sl_err *err)
{
    struct sl_invitation *invitation = calloc(1, sizeof *invitation);
    struct secret_texts texts = { 0 };

    SL_TRY(sl_check_alloc(invitation, err));
    sl_rc rc = fill_invitation(args, &texts, invitation, err);
    if (rc == SL_OK)
        rc = sl_invitation_write(invitation, &args->vault->sign_key, plain, err);
    secret_texts_clear(&texts);
    free(invitation);
    return rc;
}

static sl_rc write_encrypted_invitation(struct sl *sl, const struct sl_invite_args *args,
                                        char code[SL_CODE_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    SL_AUTO_CLEAR(buf) file = { 0 };

    SL_TRY(sl_secret_new_zeroed(SL_INVITATION_MAX, &buffer, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(buffer), SL_INVITATION_MAX);
    SL_TRY(sl_invite_encode(args, &plain, err));
    sl_verification_code_compute("invitation", sl_buf_view(&plain), code);
    SL_TRY(sl_file_encrypt_armored(sl_buf_view(&plain), &args->to->contact.recipient, &file, err));
    SL_TRY(sl_resume_note_output(args->resume, sl_buf_view(&file), code, args->to->contact.sign_key,
                                 err));
    return sl_file_write_new(sl, args->out, sl_buf_view(&file), err);
}

sl_rc sl_invite_write_file(struct sl *sl, const struct sl_invite_args *args,
                           char code[SL_CODE_TEXT], struct sl_err *err)
{
    sl_rc rc = write_encrypted_invitation(sl, args, code, err);

    return rc == SL_OK ? SL_OK
                       : sl_note(err, rc, _("writing the invitation for '%s'"), args->to->alias);
}

/* ---- Writing a GRANT entry: a locker's key, encrypted to one person ---- */

sl_rc sl_invite_write_grant_entry(struct sl_entry_writer *writer, const struct sl_vault *v,
                                  int locker, const struct sl_contact_file *to, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *buffer = NULL;
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(4096);
    const struct sl_locker_info *l = &v->lockers[locker];
    struct sl_grant_journal_body metadata = { .locker = l->id, .epoch = l->epoch };
    struct sl_grant_body grant = { .locker = l->id, .epoch = l->epoch };
    struct sl_entry_content content = { .kind = SL_ENTRY_GRANT,
                                        .recipients = &to->contact.recipient,
                                        .recipient_count = 1 };

    memcpy(metadata.grantee, to->contact.sign_key, sizeof metadata.grantee);
    SL_TRY(sl_grant_journal_body_write(&metadata, &journal_body, err));
    SL_TRY(sl_age_identity_to_text(v->locker_identities[locker], &text, err));
    grant.identity = identity_text_view(text);
    SL_TRY(sl_secret_new_zeroed(4096, &buffer, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(buffer), 4096);
    SL_TRY(sl_grant_body_write(&grant, &body, err));
    content.body = sl_buf_view(&body);
    content.journal_body = sl_buf_view(&journal_body);
    return sl_entry_writer_add(writer, &content, err);
}

/* ---- Inviting a member ---- */

static bool is_own_key(const struct sl_vault *v, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    return sl_constant_time_equal(key, own_key, sizeof own_key);
}

/* Compares the alias with everybody's, because sl_journal_is_alias_taken() knows only the people
 * that the setup entry or an administrator named. */
static sl_rc is_alias_taken(const struct sl_journal *j, const char *alias, bool *ret,
                            struct sl_err *err)
{
    char normalised[SL_ALIAS_MAX + 1];
    struct sl_journal_author *all = NULL;
    size_t count = 0;

    SL_TRY(sl_journal_list_authors(j, &all, &count, err));
    sl_journal_normalise_alias(alias, SL_ROLE_MEMBER, normalised);
    *ret = sl_journal_is_alias_taken(j, alias, SL_ROLE_MEMBER);
    for (size_t i = 0; i < count; i++)
        *ret |= strcmp(all[i].normalised, normalised) == 0;
    free(all);
    return SL_OK;
}

/* A key keeps its first alias for ever, and an alias belongs to only one key. */
static sl_rc check_invitee(const struct sl_journal *j, const struct sl_vault *v,
                           const struct sl_contact_file *contact, bool *is_member,
                           struct sl_err *err)
{
    char known_alias[SL_ALIAS_MAX + 1];
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_current_trustees(v, &count);

    for (size_t i = 0; i < count; i++)
        if (strcmp(trustees[i].alias, contact->alias) == 0)
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = contact->alias),
                              _("'%s' is already the name of a trustee"), contact->alias);
    if (is_own_key(v, contact->contact.sign_key))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-has-role"),
                          _("this is the administrator's own contact file\n"
                            "  give the contact file of the person whom you want to invite"));
    enum sl_role role = sl_journal_role_of(j, contact->contact.sign_key, known_alias);
    *is_member = role == SL_ROLE_MEMBER;
    if (role == SL_ROLE_TRUSTEE)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-has-role"),
                          _("this contact file has the key of trustee '%s', and a trustee's key "
                            "cannot read footage\n"
                            "  ask for a contact file from another key folder"),
                          known_alias);
    if (*is_member && sl_journal_is_key_revoked(j, contact->contact.sign_key))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("contact-revoked"),
                          _("the key in this contact file was revoked\n"
                            "  ask the person for a new contact file, made with a new key"));
    if (*is_member && strcmp(known_alias, contact->alias) != 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-has-role"),
                          _("the key in this contact file is already invited, as '%s'\n"
                            "  a key can have only one name; invite it again with: %s=%s"),
                          known_alias, known_alias, sl_printable(contact->path).text);
    bool taken = false;
    SL_TRY(is_alias_taken(j, contact->alias, &taken, err));
    if (!*is_member && taken)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = contact->alias),
                          _("somebody else is called '%s', or has a very similar name\n"
                            "  choose another name: ALIAS=%s"),
                          contact->alias, sl_printable(contact->path).text);
    return SL_OK;
}

static sl_rc find_lockers_to_grant(const struct sl_journal *j, const struct sl_invite *job,
                                   int *indexes, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;

    for (size_t i = 0; i < job->grant_count; i++) {
        if (job->grants[i] != NULL)
            SL_TRY(sl_later_lockers_fail_if_locked(v, j, job->grants[i], err));
        SL_TRY(sl_production_find_locker(v, job->grants[i], &indexes[i], err));
        if (v->locker_identities[indexes[i]] == NULL)
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-locked"),
                              _("locker '%s' is locked on this machine, so it cannot be granted\n"
                                "  ask the trustees first: safelight unlock %s --reason ..."),
                              job->grants[i], sl_shell_quoted(job->grants[i]).text);
        for (size_t k = 0; k < i; k++)
            if (indexes[k] == indexes[i])
                return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), job->grants[i]);
    }
    return SL_OK;
}

sl_rc sl_invite_read_setup_body(struct sl_journal *j, struct sl_buf *plain, struct sl_view *ret,
                                struct sl_err *err)
{
    const struct sl_journal_entry *e = sl_trusted_next_entry(j, SL_ENTRY_SETUP, NULL);
    struct sl_stored_entry stored;
    struct sl_entry_record record;
    struct sl_session session;

    if (e == NULL)
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("too-few-reachable"),
            _("no keeper returned the journal's first entry, which describes the production"));
    sl_rc rc = sl_journal_fetch_full_entry(j, e, plain, &stored, &record, &session, err);
    sl_wipe(&session, sizeof session);
    SL_TRY(rc);
    *ret = stored.journal_body;
    return SL_OK;
}

/* Writes the entries to the spool only. The caller sends them with the writer in *ret. */
static sl_rc spool_membership(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                              const struct sl_contact_file *contact, bool is_member,
                              const int *grants, size_t count, struct sl_entry_writer **ret,
                              struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;

    SL_TRY(sl_entry_writer_open(sl, prod->home, prod->vault, j, false, &writer, err));
    if (!is_member)
        SL_TRY(sl_entry_writer_add_author(writer, contact->contact.sign_key, SL_ROLE_MEMBER,
                                          contact->alias, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_invite_write_grant_entry(writer, prod->vault, grants[i], contact, err));
    SL_TRY(sl_entry_writer_commit(writer, err));
    *ret = SL_TAKE(writer);
    return SL_OK;
}

/* The state of one `invite` command. */
struct invite_run {
    struct sl *sl;
    const struct sl_invite *job;
    struct sl_invited *ret;
    struct sl_production prod;
    struct sl_journal *journal;
    struct sl_resume resume;
    struct sl_contact_file contact;
    int grants[SL_LOCKERS_MAX];
    bool is_member; /* the journal already lists the invited key as a member */
    /* the role of a participant who is invited again; else 0 */
    enum sl_invitation_role rejoin_role;
};

static void invite_run_clear(struct invite_run *run)
{
    sl_resume_clear(&run->resume);
    sl_journal_free(run->journal);
    sl_production_clear(&run->prod);
}
#define AUTO_INVITE_RUN __attribute__((cleanup(invite_run_clear))) struct invite_run

/* Returns whether the journal already has the member and all the grants of this command. */
static bool is_invitation_in_journal(const struct invite_run *run)
{
    bool recorded = run->is_member;

    for (size_t n = 0; n < run->job->grant_count; n++)
        recorded = recorded && sl_trusted_has_grant(run->journal, run->grants[n],
                                                    run->contact.contact.sign_key);
    return recorded;
}

/* An earlier run wrote the invitation file, so it had already spooled the entries, and loading the
 * journal has tried to send them. This checks that they arrived. */
static sl_rc finish_interrupted_invite(struct invite_run *run, struct sl_err *err)
{
    for (size_t n = 0; n < run->job->grant_count; n++)
        SL_TRY(
            sl_production_find_locker(run->prod.vault, run->job->grants[n], &run->grants[n], err));
    return is_invitation_in_journal(run) ? sl_resume_mark_finished(&run->resume, err)
                                         : sl_entry_writer_fail_unsent(NULL, err);
}

/* The invitation includes the entries that prove the membership, because the keepers that the
 * member offloads to may not have them. `writer` may be NULL. */
static sl_rc write_invitation_with_bundle(struct invite_run *run, struct sl_invite_args args,
                                          const struct sl_entry_writer *writer, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX);
    const struct sl_bundle_args bundle_args = { .home = run->prod.home,
                                                .vault = run->prod.vault,
                                                .reporter = &run->prod.reporter,
                                                .unsent = writer != NULL
                                                              ? sl_entry_writer_get_written(writer)
                                                              : NULL };

    if (args.role != SL_INVITED_TRUSTEE)
        SL_TRY(sl_bundle_append_unencrypted(&bundle_args, run->contact.contact.sign_key, &content,
                                            err));
    args.bundle = sl_buf_view(&content);
    struct sl_keeper_info *keepers = malloc(sizeof args.vault->keepers);
    SL_TRY(sl_check_alloc(keepers, err));
    memcpy(keepers, args.vault->keepers, sizeof args.vault->keepers);
    sl_chosen_paths_reset_from_journal(run->sl, &run->prod, run->journal, keepers,
                                       args.vault->keeper_count);
    args.keepers = keepers;
    const sl_rc rc = sl_invite_write_file(run->sl, &args, run->ret->code, err);
    free(keepers);
    return rc;
}

static sl_rc invite_member(struct invite_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(entry_writer) *writer = NULL;
    struct sl_invite_args args = { .resume = &run->resume,
                                   .vault = run->prod.vault,
                                   .to = &run->contact,
                                   .grants = run->grants,
                                   .grant_count = run->job->grant_count,
                                   .out = run->ret->out };

    /* Only the first administrator can sign an invitation of version 1 (PEOPLE-17). An appointed
     * administrator writes version 2, which is checked against the journal. */
    args.forwarded = !is_own_key(args.vault, args.vault->admin);
    SL_TRY(find_lockers_to_grant(run->journal, run->job, run->grants, err));
    SL_TRY(sl_invite_read_setup_body(run->journal, &plain, &args.setup_body, err));
    SL_TRY(sl_resume_mark_started(&run->resume, (struct sl_view){ 0 }, err));
    if (!run->resume.interrupted || !is_invitation_in_journal(run))
        SL_TRY(spool_membership(run->sl, &run->prod, run->journal, &run->contact, run->is_member,
                                run->grants, args.grant_count, &writer, err));
    SL_TRY(write_invitation_with_bundle(run, args, writer, err));
    if (writer != NULL) {
        SL_TRY(sl_entry_writer_send(writer, err));
        SL_TRY(sl_entry_writer_check_delivered(writer, err));
    }
    return sl_resume_mark_finished(&run->resume, err);
}

/* ---- Inviting an existing participant again ---- */

/* Any participant may invite a person again whose key is in the journal and is not revoked
 * (BACK-1). The administrator gives members an ordinary invitation instead, which every version can
 * read. */
static sl_rc decide_if_reinvitation(struct invite_run *run, struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    char known_alias[SL_ALIAS_MAX + 1];
    enum sl_role role =
        sl_journal_role_of(run->journal, run->contact.contact.sign_key, known_alias);
    bool is_admin = v->role == SL_ROLE_ADMIN, is_participant = role != 0 && role != SL_ROLE_CAPTURE;
    bool is_other_admin = role == SL_ROLE_ADMIN && !is_own_key(v, run->contact.contact.sign_key);

    if (is_admin && !is_other_admin && (role != SL_ROLE_TRUSTEE || run->job->grant_count > 0))
        return SL_OK;
    if (!is_participant) { /* Only the administrator can invite a new person. */
        sl_rc rc = sl_production_require_admin(v, err);
        return sl_note(err, rc, _("inviting somebody who is not yet part of this production"));
    }
    if (run->job->grant_count > 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("key-has-role"),
                          _("'%s' is already part of this production, so this invitation only "
                            "restores their membership and cannot grant lockers\n"
                            "  grant a locker separately: safelight locker grant"),
                          known_alias);
    if (sl_production_is_own_key_revoked(v, run->journal))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-revoked"),
            _("the administrator revoked the key of this key folder, so nothing that it "
              "writes is trusted"));
    if (sl_journal_is_key_revoked(run->journal, run->contact.contact.sign_key))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("contact-revoked"),
            _("the administrator revoked the key in this contact file: '%s' needs a new "
              "key, made on a clean machine (safelight person new), and an invitation "
              "from the administrator"),
            known_alias);
    run->rejoin_role = sl_invite_kind_for_role(role);
    (void)snprintf(run->contact.alias, sizeof run->contact.alias, "%s", known_alias);
    return SL_OK;
}

/* Writes an invitation with only what every participant has: the keepers and the journal key. */
static sl_rc reinvite_participant(struct invite_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_invite_args args = { .resume = &run->resume,
                                   .vault = run->prod.vault,
                                   .to = &run->contact,
                                   .out = run->ret->out,
                                   .role = run->rejoin_role,
                                   .forwarded = true };

    SL_TRY(sl_invite_read_setup_body(run->journal, &plain, &args.setup_body, err));
    SL_TRY(sl_resume_mark_started(&run->resume, (struct sl_view){ 0 }, err));
    SL_TRY(write_invitation_with_bundle(run, args, NULL, err));
    return sl_resume_mark_finished(&run->resume, err);
}

/* Writes an invitation to the home's owner, with everything that the home has, including a
 * share. */
static sl_rc write_own_backup_invitation(struct invite_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(secret) *share = NULL;
    struct sl_recovery_invitation own;
    struct sl_view setup_body = { 0 };

    SL_TRY(sl_invite_read_setup_body(run->journal, &plain, &setup_body, err));
    SL_TRY(sl_recovery_invitation_init(&run->prod, setup_body, &own, err));
    if (run->prod.vault->role == SL_ROLE_TRUSTEE)
        SL_TRY(
            sl_home_share_load(run->prod.home, run->prod.vault, run->prod.passphrase, &share, err));
    own.args.share = share;
    own.args.resume = &run->resume;
    own.args.out = run->ret->out;
    run->contact = own.me;
    SL_TRY(sl_resume_mark_started(&run->resume, (struct sl_view){ 0 }, err));
    SL_TRY(sl_invite_write_file(run->sl, &own.args, run->ret->code, err));
    return sl_resume_mark_finished(&run->resume, err);
}

static void put_verification_codes_in_result(struct invite_run *run)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&run->prod.vault->sign_key, own_key);
    sl_verification_code_compute("key", (struct sl_view){ own_key, sizeof own_key },
                                 run->ret->admin_code);
    (void)snprintf(run->ret->alias, sizeof run->ret->alias, "%s", run->contact.alias);
    memcpy(run->ret->contact_code, run->contact.code, sizeof run->ret->contact_code);
    run->ret->handed_on = run->rejoin_role != 0;
}

sl_rc sl_invite_person(struct sl *sl, const struct sl_invite *job, struct sl_invited *ret,
                       struct sl_err *err)
{
    AUTO_INVITE_RUN run = { .sl = sl, .job = job, .ret = ret, .resume = { .sl = sl } };
    SL_AUTO_CLEAR(production_state) state = { 0 };
    struct sl_resume *resume = &run.resume;
    bool written = false;

    *ret = (struct sl_invited){ 0 };
    if ((job->contact == NULL) != job->me || job->grant_count > SL_LOCKERS_MAX)
        return sl_fail(
            err, SL_E_USAGE,
            _("to invite a person, give one contact file, and at most %u lockers to grant"),
            SL_LOCKERS_MAX);
    if (job->me && (job->out == NULL || job->grant_count > 0))
        return sl_fail(err, SL_E_USAGE,
                       _("an invitation to yourself (--me) needs --out FILE and takes no lockers: "
                         "it always includes the lockers of this key folder"));
    if (!job->me)
        SL_TRY(sl_file_read_contact(sl, job->contact, &run.contact, err));
    if (job->out != NULL)
        (void)snprintf(ret->out, sizeof ret->out, "%s", job->out);
    else
        SL_TRY(sl_file_path_from_contact(sl, &run.contact, NULL, ".invite", ret->out,
                                         sizeof ret->out, err));
    SL_TRY(sl_resume_check_path_defer_exists_error(resume, ret->out, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &run.prod, err));

    /* Look for an interrupted earlier run. Runs count as the same command if the key, the alias and
     * the lockers are the same. */
    resume->home = run.prod.home;
    resume->vault = run.prod.vault;
    sl_resume_hash_text_arg(resume, "invite");
    sl_resume_hash_arg(resume, (struct sl_view){ run.contact.contact.sign_key,
                                                 sizeof run.contact.contact.sign_key });
    sl_resume_hash_text_arg(resume, run.contact.alias);
    for (size_t n = 0; n < job->grant_count; n++)
        sl_resume_hash_text_arg(resume, job->grants[n]);
    SL_TRY(sl_resume_load_note(resume, err));
    SL_TRY(sl_resume_accept_own_old_output(resume, ret->out, &written, ret->code, err));

    /* The journal shows whether the invited person is new, already a participant, or revoked. */
    sl_received_allow_reading_copies(sl, &run.prod, SL_RECEIVED_IF_AWAY);
    SL_TRY(sl_production_state_read(sl, &run.prod, SL_READ_KEEPERS, &state, err));
    run.journal = SL_TAKE(state.journal);
    SL_TRY(sl_keepers_check_none_deferred(&run.prod, err));
    if (job->me) {
        sl_rc rc =
            written ? sl_resume_mark_finished(resume, err) : write_own_backup_invitation(&run, err);
        put_verification_codes_in_result(&run);
        return rc;
    }
    SL_TRY(decide_if_reinvitation(&run, err));
    if (run.rejoin_role == 0)
        SL_TRY(check_invitee(run.journal, run.prod.vault, &run.contact, &run.is_member, err));
    SL_TRY(sl_recipient_check_not_revoked(sl, &state, run.contact.contact.sign_key, err));
    put_verification_codes_in_result(&run);
    if (run.rejoin_role != 0)
        return written ? sl_resume_mark_finished(resume, err) : reinvite_participant(&run, err);
    return written ? finish_interrupted_invite(&run, err) : invite_member(&run, err);
}

/* ---- Granting a locker ---- */

sl_rc sl_grant_locker(struct sl *sl, const struct sl_grant *job, struct sl_granted *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(production_state) state = { 0 };
    SL_AUTO_FREE(entry_writer) *writer = NULL;
    struct sl_invite lockers = { .grants = &job->locker, .grant_count = 1 };
    struct sl_contact_file contact;
    char known_alias[SL_ALIAS_MAX + 1];
    int locker = -1;

    *ret = (struct sl_granted){ 0 };
    SL_TRY(sl_file_read_contact(sl, job->contact, &contact, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &prod, err));
    if (prod.vault->role == SL_ROLE_TRUSTEE)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("member-needed"),
                          _("a trustee cannot grant lockers, only approve or refuse requests"));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_IF_AWAY);
    SL_TRY(sl_production_state_read(sl, &prod, SL_READ_KEEPERS, &state, err));
    struct sl_journal *j = state.journal;
    SL_TRY(find_lockers_to_grant(j, &lockers, &locker, err));
    enum sl_role role = sl_journal_role_of(j, contact.contact.sign_key, known_alias);
    if (role != SL_ROLE_MEMBER && role != SL_ROLE_ADMIN)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("not-invited"),
                          _("the key in this contact file has not been invited\n"
                            "  the administrator can invite it: safelight invite %s --grant %s"),
                          sl_shell_quoted(sl_printable(contact.path).text).text,
                          sl_shell_quoted(job->locker).text);
    SL_TRY(sl_recipient_check_not_revoked(sl, &state, contact.contact.sign_key, err));
    (void)snprintf(contact.alias, sizeof contact.alias, "%s", known_alias);
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", known_alias);
    memcpy(ret->code, contact.code, sizeof ret->code);
    SL_TRY(spool_membership(sl, &prod, j, &contact, true, &locker, 1, &writer, err));
    SL_TRY(sl_entry_writer_send(writer, err));
    return sl_entry_writer_check_delivered(writer, err);
}
