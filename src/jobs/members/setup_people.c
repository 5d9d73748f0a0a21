/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles the people in a new production: the trustees and their shares, the members who are
 * granted lockers at setup, and their invitations.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/confusables.h"
#include "base/message.h"
#include "crypto/verification_code.h"
#include "members/setup.h"
#include "quorum/locker_key.h"
#include "quorum/request.h"

#define TEST_REASON "test of the shares"

void sl_setup_run_clear(struct setup_run *run)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_share_clear(&run->shares[i]);
    sl_buf_clear(&run->salted_body);
    sl_resume_clear(&run->resume);
    free(run->trustees);
    free(run->grantees);
}

/* ---- Reading the trustees and grants ---- */

static sl_rc check_quorum_options(const struct sl_init *job, struct sl_err *err)
{
    unsigned t = job->quorum, m = (unsigned)job->trustee_count;

    if (m == 0 && t == 0 && job->grant_count == 0)
        return SL_OK;
    if (m == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("--quorum and --grant are for productions with trustees\n"
                         "  name the trustees with --trustee, or leave these options out"));
    if (t == 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("specify how many of the %u trustees must agree to unlock a locker: --quorum T"), m);
    SL_TRY(sl_quorum_check_threshold(t, m, err));
    if (t == 1 && !job->one_trustee_unlocks)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("bad-quorum"),
            _("--quorum 1: a single trustee who is arrested or bribed can unlock every locker\n"
              "  if you accept this risk, add --one-trustee-opens"));
    if (t == m && !job->one_arrest_blocks)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("bad-quorum"),
            _("--quorum %u of %u: if a single trustee is arrested, dies or loses their "
              "share, every locker stays locked for ever\n"
              "  if you accept this risk, add --one-arrest-blocks"),
            t, m);
    return SL_OK;
}

static sl_rc check_distinct_people(const struct sl_contact_file *a, const struct sl_contact_file *b,
                                   struct sl_err *err)
{
    char skeleton_a[SL_ALIAS_MAX + 1], skeleton_b[SL_ALIAS_MAX + 1];

    sl_confusables_skeleton(a->alias, skeleton_a);
    sl_confusables_skeleton(b->alias, skeleton_b);
    if (strcmp(skeleton_a, skeleton_b) == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("name-taken", .name = a->alias),
                          _("two people are called '%s', or have very similar names\n"
                            "  give one another name with ALIAS=FILE"),
                          a->alias);
    if (sl_constant_time_equal(a->contact.sign_key, b->contact.sign_key,
                               sizeof a->contact.sign_key) ||
        sl_constant_time_equal(a->contact.recipient.point, b->contact.recipient.point,
                               sizeof a->contact.recipient.point))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-has-role"),
            _("'%s' and '%s' have the same key: two people share a contact file, or one "
              "person is named twice"),
            a->alias, b->alias);
    return SL_OK;
}

static sl_rc read_trustee_contacts(struct setup_run *run, struct sl_err *err)
{
    const struct sl_init *job = run->job;

    for (size_t i = 0; i < job->trustee_count; i++) {
        SL_TRY(sl_file_read_contact(run->sl, job->trustees[i], &run->trustees[i], err));
        for (size_t k = 0; k < i; k++)
            SL_TRY(check_distinct_people(&run->trustees[k], &run->trustees[i], err));
    }
    return SL_OK;
}

static sl_rc find_locker_index(const struct sl_init *job, const char *name, size_t len, int *ret,
                               struct sl_err *err)
{
    for (size_t i = 0; i < job->locker_count; i++)
        if (strlen(job->lockers[i]) == len && memcmp(job->lockers[i], name, len) == 0) {
            *ret = (int)i;
            return SL_OK;
        }
    return sl_fail(err, SL_E_USAGE,
                   _("--grant names a locker that is not given with --locker\n"
                     "  check the spelling, or add that locker with --locker NAME"));
}

/* Several --grant options with the same contact file mean one person. Returns NULL for a new
 * person. */
static struct grantee *find_grantee(struct setup_run *run, const struct sl_contact_file *contact)
{
    for (size_t i = 0; i < run->grantee_count; i++)
        if (strcmp(run->grantees[i].contact.alias, contact->alias) == 0 &&
            sl_constant_time_equal(run->grantees[i].contact.contact.sign_key,
                                   contact->contact.sign_key, sizeof contact->contact.sign_key))
            return &run->grantees[i];
    return NULL;
}

static sl_rc parse_grant_option(struct setup_run *run, const char *spec,
                                struct sl_contact_file *contact, struct sl_err *err)
{
    const char *equals = strchr(spec, '=');
    int locker = -1;

    if (equals == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--grant needs LOCKER=CONTACT, where CONTACT is a contact file"));
    SL_TRY(find_locker_index(run->job, spec, (size_t)(equals - spec), &locker, err));
    SL_TRY(sl_file_read_contact(run->sl, equals + 1, contact, err));
    struct grantee *g = find_grantee(run, contact);
    for (size_t i = 0; g != NULL && i < g->count; i++)
        if (g->lockers[i] == locker)
            return sl_fail(err, SL_E_USAGE,
                           _("the same grant is given twice: remove the repeated --grant"));
    if (g == NULL) {
        for (size_t i = 0; i < run->job->trustee_count; i++)
            SL_TRY(check_distinct_people(&run->trustees[i], contact, err));
        for (size_t i = 0; i < run->grantee_count; i++)
            SL_TRY(check_distinct_people(&run->grantees[i].contact, contact, err));
        g = &run->grantees[run->grantee_count++];
        g->contact = *contact;
    }
    g->lockers[g->count++] = locker;
    return SL_OK;
}

/* Runs before any key is generated, so that an unusable path is found early. After an earlier
 * attempt an existing file is tolerated for now: only the unlocked home can tell whether that
 * attempt wrote it. */
static sl_rc check_invitation_path(const struct setup_run *run,
                                   const struct sl_contact_file *contact, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_file_path_from_contact(run->sl, contact, run->job->invitations, ".invite", path,
                                     sizeof path, err));
    sl_rc rc = sl_file_must_be_new(run->sl, path, err);
    return rc == SL_E_USAGE && run->started_before ? SL_OK : rc;
}

static sl_rc remove_leftover_invitation(const struct setup_run *run,
                                        const struct sl_contact_file *contact, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_file_path_from_contact(run->sl, contact, run->job->invitations, ".invite", path,
                                     sizeof path, err));
    SL_TRY(sl_resume_remove_own_output_file(&run->resume, path, err));
    return sl_file_must_be_new(run->sl, path, err);
}

sl_rc sl_setup_read_people(struct setup_run *run, struct sl_err *err)
{
    struct sl_contact_file contact;

    SL_TRY(check_quorum_options(run->job, err));
    run->trustees = calloc(run->job->trustee_count + 1, sizeof *run->trustees);
    run->grantees = calloc(run->job->grant_count + 1, sizeof *run->grantees);
    if (run->trustees == NULL || run->grantees == NULL)
        return sl_fail_memory(err);
    SL_TRY(read_trustee_contacts(run, err));
    for (size_t i = 0; i < run->job->grant_count; i++)
        SL_TRY(parse_grant_option(run, run->job->grants[i], &contact, err));
    for (size_t i = 0; i < run->job->trustee_count; i++)
        SL_TRY(check_invitation_path(run, &run->trustees[i], err));
    for (size_t i = 0; i < run->grantee_count; i++)
        SL_TRY(check_invitation_path(run, &run->grantees[i].contact, err));
    return SL_OK;
}

/* ---- Generating the shares ---- */

static sl_rc check_not_admin_key(const struct setup_run *run, const struct sl_contact_file *contact,
                                 struct sl_err *err)
{
    if (!sl_constant_time_equal(contact->contact.sign_key, run->vault->admin,
                                sizeof contact->contact.sign_key))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("key-has-role"),
        _("the contact file of '%s' has this key folder's own key, and a key cannot have two "
          "roles\n"
          "  an administrator who is also a trustee needs a second key folder for the share"),
        contact->alias);
}

sl_rc sl_setup_generate_shares(struct setup_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_QUORUM_BLOCK_MAX);
    struct sl_vault *v = run->vault;
    struct sl_quorum *q = &run->quorum;

    for (size_t i = 0; i < run->grantee_count; i++)
        SL_TRY(check_not_admin_key(run, &run->grantees[i].contact, err));
    if (run->job->trustee_count == 0)
        return SL_OK;
    q->need = (uint8_t)run->job->quorum;
    q->count = (uint8_t)run->job->trustee_count;
    for (size_t i = 0; i < run->job->trustee_count; i++) {
        const struct sl_contact_file *contact = &run->trustees[i];
        struct sl_trustee_info *t = &v->trustees[v->trustee_count++];
        SL_TRY(check_not_admin_key(run, contact, err));
        memcpy(q->keys[i], contact->contact.sign_key, sizeof q->keys[i]);
        (void)snprintf(t->alias, sizeof t->alias, "%s", contact->alias);
        t->recipient = contact->contact.recipient;
    }
    SL_TRY(sl_quorum_generate_shares(q, run->shares, err));
    SL_TRY(sl_quorum_write(q, &block, err));
    memcpy(v->quorum, block.at, block.len);
    v->quorum_bytes = block.len;
    return SL_OK;
}

/* ---- Encrypting the locker keys to the trustees' quorum ---- */

static sl_rc encrypt_locker_key(const struct sl_quorum *q, const struct sl_id *id, uint32_t epoch,
                                const struct sl_age_identity *identity,
                                struct sl_locker_key *encrypted, struct sl_buf *ret,
                                struct sl_err *err)
{
    SL_TRY(sl_locker_key_encrypt(q, id, epoch, identity, encrypted, err));
    *ret = sl_buf_upto(SL_LOCKER_KEY_BYTES_MAX);
    return sl_locker_key_write(encrypted, ret, err);
}

/* Creates the empty test locker, and the request for it that each trustee answers when
 * accepting. */
static sl_rc create_test_locker(struct setup_run *run, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_vault *v = run->vault;
    struct sl_locker_key encrypted;
    struct sl_age_recipient own_recipient;
    struct sl_request r;
    struct sl_id id;

    sl_id_generate(&id);
    SL_TRY(sl_age_identity_new(&identity, err));
    SL_TRY(encrypt_locker_key(&run->quorum, &id, 0, identity, &encrypted, &v->test_locker, err));
    sl_request_init(&run->quorum, &encrypted, &r);
    sl_age_identity_to_recipient(v->person, &own_recipient);
    sl_age_recipient_to_text(&own_recipient, r.recipient);
    (void)snprintf(r.reason, sizeof r.reason, "%s", TEST_REASON);
    v->test_request = sl_buf_upto(SL_REQUEST_BYTES_MAX);
    return sl_request_write_signed(&r, &v->sign_key, &v->test_request, err);
}

sl_rc sl_setup_lock_lockers(struct setup_run *run, struct sl_err *err)
{
    struct sl_vault *v = run->vault;
    struct sl_locker_key encrypted;

    if (v->quorum_bytes == 0)
        return SL_OK;
    memcpy(run->quorum.production, v->production, sizeof run->quorum.production);
    for (size_t i = 0; i < v->trustee_count; i++)
        memcpy(run->shares[i].production, v->production, sizeof v->production);
    for (size_t i = 0; i < v->locker_count; i++)
        SL_TRY(encrypt_locker_key(&run->quorum, &v->lockers[i].id, v->lockers[i].epoch,
                                  v->locker_identities[i], &encrypted, &v->encrypted_keys[i], err));
    return create_test_locker(run, err);
}

/* ---- Writing the invitations for the trustees and the people with grants ---- */

static sl_rc write_invitation(struct setup_run *run, const struct sl_contact_file *to,
                              struct sl_invite_args *args, struct sl_init_done *result,
                              struct sl_err *err)
{
    struct sl_init_invited *made = &result->invitations[result->invited];

    SL_TRY(sl_file_path_from_contact(run->sl, to, run->job->invitations, ".invite", made->out,
                                     sizeof made->out, err));
    args->resume = &run->resume;
    args->vault = run->vault;
    args->setup_body = sl_buf_view(&run->salted_body);
    args->to = to;
    args->out = made->out;
    SL_TRY(sl_invite_write_file(run->sl, args, made->code, err));
    (void)snprintf(made->alias, sizeof made->alias, "%s", to->alias);
    memcpy(made->contact_code, to->code, sizeof made->contact_code);
    made->trustee = args->share != NULL;
    result->invited++;
    return SL_OK;
}

sl_rc sl_setup_init_invitation_results(const struct setup_run *run, const struct sl_vault *v,
                                       struct sl_init_done *result, struct sl_err *err)
{
    result->invitations =
        calloc(run->job->trustee_count + run->grantee_count + 1, sizeof *result->invitations);
    SL_TRY(sl_check_alloc(result->invitations, err));
    sl_verification_code_compute("key", (struct sl_view){ v->admin, sizeof v->admin },
                                 result->admin_code);
    return SL_OK;
}

sl_rc sl_setup_write_invitations(struct setup_run *run, struct sl_init_done *result,
                                 struct sl_err *err)
{
    SL_TRY(sl_setup_init_invitation_results(run, run->vault, result, err));
    for (size_t i = 0; i < run->job->trustee_count; i++)
        SL_TRY(remove_leftover_invitation(run, &run->trustees[i], err));
    for (size_t i = 0; i < run->grantee_count; i++)
        SL_TRY(remove_leftover_invitation(run, &run->grantees[i].contact, err));
    for (size_t i = 0; i < run->job->trustee_count; i++) {
        SL_AUTO_FREE(secret) *share = NULL;
        struct sl_invite_args args = { 0 };
        SL_TRY(sl_quorum_share_write(&run->shares[i], &share, err));
        args.share = share;
        SL_TRY(write_invitation(run, &run->trustees[i], &args, result, err));
        /* From now on, only the trustee's invitation has this share. */
        sl_share_clear(&run->shares[i]);
    }
    for (size_t i = 0; i < run->grantee_count; i++) {
        struct sl_invite_args args = { .grants = run->grantees[i].lockers,
                                       .grant_count = run->grantees[i].count };
        SL_TRY(write_invitation(run, &run->grantees[i].contact, &args, result, err));
    }
    return SL_OK;
}
