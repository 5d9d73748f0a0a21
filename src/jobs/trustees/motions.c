/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Proposes, lists and votes on motions. Anybody in a production may propose a new administrator or
 * new trustees. The result depends only on how many trustees vote for the motion, each after a
 * confirming call (docs/format/motions.md).
 */
#include "trustees/motions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/verification_code.h"
#include "entry_writing/entry_writer.h"
#include "entry_writing/forward_entries.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "members/identity.h"
#include "members/signers_state.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "signing/signers.h"
#include "trustees/motion_checks.h"
#include "trustees/motion_handover.h"
#include "user_files/files.h"

#define ID_PREFIX_MIN 6u /* fewest hex digits of a motion's id that the user must type */

/* ---- describing motions ---- */

/* Returns the number of votes in the quorum that decided the motion, or can still decide it, and
 * sets *quorum to that quorum. */
static unsigned count_motion_votes(const struct sl_quorum_chain *chain,
                                   const struct sl_journal_motion *motion,
                                   const struct sl_journal_quorum **quorum)
{
    unsigned max_votes = 0;

    *quorum = NULL;
    for (size_t i = 0; i < chain->quorum_count; i++) {
        unsigned votes = (unsigned)__builtin_popcount(motion->votes[i]);
        bool in_force = (chain->current.quorums >> i & 1) != 0;
        if (*quorum != NULL && (votes < max_votes || (votes == max_votes && !in_force)))
            continue;
        *quorum = &chain->quorums[i];
        max_votes = votes;
    }
    return max_votes;
}

static void describe_new_admin(const struct sl_motion_admin *admin, struct sl_motion_shown *ret)
{
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", admin->alias);
    sl_hex_encode((struct sl_view){ admin->key, sizeof admin->key }, ret->key);
    sl_verification_code_compute("key", (struct sl_view){ admin->key, sizeof admin->key },
                                 ret->code);
}

sl_rc sl_motion_describe(const struct sl_production *prod, struct sl_journal *j,
                         const struct sl_journal_motion *motion, struct sl_motion_shown *ret,
                         struct sl_err *err)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    const struct sl_journal_quorum *quorum = NULL;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_err cause = { 0 };

    *ret =
        (struct sl_motion_shown){ .what = motion->parsed.replaces_trustees ? "trustees" : "maker",
                                  .claimed = motion->claimed_time,
                                  .holds = motion->passed,
                                  .revoked = motion->proposer_revoked,
                                  .yes = count_motion_votes(chain, motion, &quorum) };
    sl_hex_encode((struct sl_view){ motion->parsed.hash, sizeof motion->parsed.hash }, ret->id);
    (void)sl_journal_role_of(j, motion->proposer, ret->proposer);
    if (!motion->parsed.replaces_trustees)
        describe_new_admin(&motion->parsed.new_admin, ret);
    if (quorum == NULL)
        return SL_OK;
    ret->trustees = quorum->block.count;
    ret->need = sl_signers_threshold(quorum->block.need, quorum->block.count);
    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    unsigned number = sl_quorum_trustee_number(&quorum->block, own_key);
    ret->approved = number > 0 && (motion->votes[quorum - chain->quorums] >> number & 1) != 0;
    if (!motion->passed && sl_motion_check_approvable(j, &motion->parsed,
                                                      motion->has_trustee_support, &cause) != SL_OK)
        SL_SET_MESSAGE(ret->why_not, SL_CAUSE(&cause), "%s", cause.text);
    return motion->parsed.replaces_trustees
               ? sl_motion_handover_describe(prod->vault, j, motion, ret, err)
               : SL_OK;
}

struct lister {
    const struct sl_production *prod;
    struct sl_journal *journal;
    sl_motion_each *each;
    void *ctx;
};

static sl_rc describe_motion_to_callback(void *ctx, const struct sl_journal_motion *motion,
                                         struct sl_err *err)
{
    const struct lister *lister = ctx;
    struct sl_motion_shown line;

    SL_TRY(sl_motion_describe(lister->prod, lister->journal, motion, &line, err));
    return lister->each(lister->ctx, &line, err);
}

sl_rc sl_motion_describe_each(const struct sl_production *prod, struct sl_journal *j,
                              sl_motion_each *each, void *ctx, struct sl_err *err)
{
    return sl_motions_each_newest_first(j, describe_motion_to_callback,
                                        &(struct lister){ prod, j, each, ctx }, err);
}

/* Calls `each` for every listed motion of the production. */
sl_rc sl_list_motions(struct sl *sl, const struct sl_key_location *at, sl_motion_each *each,
                      void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    prod.control_only = true;
    SL_TRY(sl_production_sync_journal_or_mail(sl, &prod, &j, err));
    return sl_motion_describe_each(&prod, j, each, ctx, err);
}

/* ORDER-1: encoding a motion's values reproduces the proposed text byte for byte. */
static sl_rc write_motion_file(struct sl *sl, const struct sl_journal_motion *motion,
                               const char *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    /* A motion has about 10 KiB, so it is kept off the stack. */
    struct sl_motion_text *proposal = malloc(sizeof *proposal);

    SL_TRY(sl_check_alloc(proposal, err));
    *proposal = motion->parsed;
    sl_rc rc = sl_motion_text_write(proposal, &text, err);
    free(proposal);
    return rc == SL_OK ? sl_file_write_new(sl, out, sl_buf_view(&text), err) : rc;
}

/* Describes the motion whose id begins with `id`, and writes its text to `out` unless that is
 * NULL. */
sl_rc sl_show_trustees_motion(struct sl *sl, const struct sl_key_location *at, const char *id,
                              const char *out, struct sl_motion_shown *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(journal_motion) *motion = NULL;

    *ret = (struct sl_motion_shown){ 0 };
    if (out != NULL)
        SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    prod.control_only = true;
    SL_TRY(sl_production_sync_journal_or_mail(sl, &prod, &j, err));
    if (strlen(id) >= ID_PREFIX_MIN)
        SL_TRY(sl_motions_find_by_prefix(j, id, &motion, err));
    if (motion == NULL)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("motion-outdated"),
                          _("no motion has an id that begins with '%s'\n"
                            "  see: safelight motion"),
                          sl_printable(id).text);
    SL_TRY(sl_motion_describe(&prod, j, motion, ret, err));
    return out != NULL ? write_motion_file(sl, motion, out, err) : SL_OK;
}

/* ---- proposing a motion ---- */

static sl_rc publish_motion(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                            struct sl_view text, struct sl_err *err)
{
    const struct sl_entry_content content = { .kind = SL_ENTRY_MOTION, .journal_body = text };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    /* AUTH-6: a proposal by a replaced trustee is not trusted. */
    if (sl_journal_is_former_trustee(j, own_key))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("trustee-needed"),
            _("other trustees have replaced you, and they would not see a motion from "
              "this key folder\n"
              "  call one of them, or anybody else in the production"));
    if (sl_production_is_own_key_revoked(prod->vault, j))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("key-revoked"),
            _("the key of this key folder was revoked, so the trustees would not see its motion\n"
              "  call one of them, or anybody else in the production"));
    return sl_signers_publish_entry(sl, prod, j, &content, err);
}

/* Describes a motion that is not in the journal yet, as if it had been proposed. */
static sl_rc describe_unpublished_motion(const struct sl_production *prod, struct sl_journal *j,
                                         const struct sl_motion_text *proposal,
                                         struct sl_motion_shown *ret, struct sl_err *err)
{
    /* A motion has about 10 KiB, so it is kept off the stack. */
    struct sl_journal_motion *motion = calloc(1, sizeof *motion);

    SL_TRY(sl_check_alloc(motion, err));
    motion->parsed = *proposal;
    sl_rc rc = sl_motion_describe(prod, j, motion, ret, err);
    free(motion);
    return rc;
}

bool sl_motion_should_propose_again(const struct sl_vault *v, const struct sl_journal *j,
                                    const struct sl_journal_motion *existing)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    return !existing->passed &&
           ((existing->proposer_revoked && !sl_journal_is_key_revoked(j, own_key)) ||
            (!existing->has_trustee_support && sl_journal_is_current_trustee(j, own_key)));
}

sl_rc sl_motion_propose(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                        struct sl_motion_text *proposal, bool dry_run, struct sl_motion_shown *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    SL_AUTO_FREE(journal_motion) *existing = NULL;

    SL_TRY(sl_motion_text_write(proposal, &text, err));
    SL_TRY(sl_motions_find_by_hash(j, proposal->hash, &existing, err));
    SL_TRY(sl_motion_check_approvable(j, proposal,
                                      existing != NULL && existing->has_trustee_support, err));
    SL_TRY(existing != NULL ? sl_motion_describe(prod, j, existing, ret, err)
                            : describe_unpublished_motion(prod, j, proposal, ret, err));
    if (existing != NULL && !sl_motion_should_propose_again(prod->vault, j, existing))
        return SL_OK;
    return dry_run ? SL_OK : publish_motion(sl, prod, j, sl_buf_view(&text), err);
}

struct appointment_search {
    const uint8_t *key;
    uint8_t hash[SL_SHA256_BYTES];
    bool found;
};

static sl_rc note_motion_if_it_appointed_key(void *ctx, const struct sl_journal_motion *motion,
                                             struct sl_err *err)
{
    struct appointment_search *search = ctx;

    (void)err;
    if (!motion->passed || motion->parsed.replaces_trustees ||
        !sl_constant_time_equal(motion->parsed.new_admin.key, search->key,
                                sizeof motion->parsed.new_admin.key))
        return SL_OK;
    memcpy(search->hash, motion->parsed.hash, sizeof search->hash);
    search->found = true;
    return SL_OK;
}

/* Finds the passed motion that appointed this key as administrator, so that it is not proposed
 * again. *ret stays NULL if there is none. */
static sl_rc find_admin_appointment(const struct sl_journal *j,
                                    const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                    struct sl_journal_motion **ret, struct sl_err *err)
{
    struct appointment_search search = { .key = key };

    SL_TRY(sl_motions_each_newest_first(j, note_motion_if_it_appointed_key, &search, err));
    return search.found ? sl_motions_find_by_hash(j, search.hash, ret, err) : SL_OK;
}

/* Implements `motion maker`: proposes a new administrator. */
sl_rc sl_propose_admin(struct sl *sl, const struct sl_propose_admin *job,
                       struct sl_motion_shown *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(journal_motion) *motion = NULL;
    struct sl_contact_file contact;
    struct sl_motion_text proposal = { 0 };

    *ret = (struct sl_motion_shown){ 0 };
    SL_TRY(sl_file_read_contact(sl, job->contact, &contact, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &prod, err));
    SL_TRY(sl_production_sync_journal_or_mail(sl, &prod, &j, err));

    /* The motion is derived from the contact file and the current administrators, so proposing it
     * twice gives the same motion. */
    const struct sl_journal_quorum *q = sl_journal_current_quorum(j);
    memcpy(proposal.production, prod.vault->production, sizeof proposal.production);
    proposal.epoch = q != NULL ? q->block.epoch : 0;
    proposal.admin_count = sl_motion_get_current_admins(j, proposal.admins);
    (void)snprintf(proposal.new_admin.alias, sizeof proposal.new_admin.alias, "%s", contact.alias);
    memcpy(proposal.new_admin.key, contact.contact.sign_key, sizeof proposal.new_admin.key);
    SL_TRY(find_admin_appointment(j, proposal.new_admin.key, &motion, err));
    if (motion != NULL)
        return sl_motion_describe(&prod, j, motion, ret, err);
    SL_TRY(sl_motion_propose(sl, &prod, j, &proposal, job->dry_run, ret, err));
    if (ret->holds || job->dry_run)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
        _("the motion needs more votes from the trustees: %u of %u have voted for it, "
          "%u are needed\n"
          "  call them; each runs: safelight approve %.*s"),
        ret->yes, ret->trustees, ret->need, SL_REQUEST_ID_SHOW, ret->id);
}

/* ---- voting for a motion ---- */

static sl_rc publish_vote(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                          const struct sl_motion_text *proposal, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_entry_content content = { .kind = SL_ENTRY_VOTE };
    struct sl_share share = { 0 };
    struct sl_quorum q;

    SL_TRY(sl_quorum_load_current(prod->vault, &q, err));
    sl_rc rc = sl_quorum_load_own_share(prod, &share, err);
    if (rc == SL_OK)
        rc = sl_vote_create(&q, &share, &prod->vault->sign_key, proposal->hash, NULL, &body, err);
    sl_share_clear(&share);
    SL_TRY(rc);
    content.journal_body = sl_buf_view(&body);
    return sl_signers_publish_entry(sl, prod, j, &content, err);
}

/* DEAL-7: a trustee who has handed over to new trustees may no longer vote for an administrator. */
static sl_rc check_can_vote(struct sl *sl, const struct sl_vault *v, const struct sl_journal *j,
                            const struct sl_journal_motion *motion, struct sl_err *err)
{
    if (!motion->parsed.replaces_trustees && sl_motion_has_own_handover_vote(v, j))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("trustee-needed"),
                          _("you cannot vote on this motion, because you have handed over to new "
                            "trustees: only they can appoint an administrator"));
    if (motion->passed)
        return SL_OK;
    SL_TRY(sl_motion_check_journal_tables_not_full(v, j, &motion->parsed, err));
    sl_motion_warn_of_suspect_keys(sl, j, motion);
    return motion->parsed.replaces_trustees
               ? sl_motion_warn_omitted_admins(sl, v, j, &motion->parsed, err)
               : SL_OK;
}

sl_rc sl_motion_answer(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                       const struct sl_journal_motion *motion, const struct sl_answer_job *job,
                       struct sl_answered *ret, struct sl_err *err)
{
    struct sl_motion_shown line;

    SL_TRY(sl_motion_describe(prod, j, motion, &line, err));
    ret->motion = true;
    ret->did = "yes";
    (void)snprintf(ret->line.id, sizeof ret->line.id, "%s", line.id);
    if (job->out != NULL || job->in != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a vote on a motion must go through the journal, not through a file\n"
                         "  run the command again without --in and --out"));
    if (!job->yes)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG(line.approved ? "already-approved" : NULL),
            line.approved
                ? _("you have already given your approval, and an approval cannot be revoked")
                : _("to oppose a motion, do nothing: only votes in favour are counted"));
    if (line.holds && motion->parsed.replaces_trustees)
        return sl_motion_handover_do_next_step(sl, prod, j, motion, job, &line, ret, err);
    if (!line.holds)
        SL_TRY(sl_motion_check_approvable(j, &motion->parsed, motion->has_trustee_support, err));
    if (!line.approved)
        SL_TRY(check_can_vote(sl, prod->vault, j, motion, err));
    if (!line.approved && job->confirm_motion != NULL)
        SL_TRY(job->confirm_motion(job->ctx, &line, err));
    ret->line.approved = ret->line.answered = true;
    return line.approved ? SL_OK : publish_vote(sl, prod, j, &motion->parsed, err);
}
