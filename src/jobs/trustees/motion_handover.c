/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks the progress of a motion for new trustees, and performs the old trustees' steps:
 * re-sharing their shares and handing over.
 */
#include "trustees/motion_handover.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "entry_writing/entry_writer.h"
#include "home/secret_files.h"
#include "lockers/quorum.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "trustees/motion_checks.h"

void sl_motion_handover_clear(struct sl_motion_handover *handover)
{
    sl_reshare_clear(&handover->reshare);
    *handover = (struct sl_motion_handover){ 0 };
}

/* ---- progress of the handover ---- */

static unsigned count_trustees(uint32_t trustees)
{
    return (unsigned)__builtin_popcount(trustees);
}

static uint32_t all_trustees_mask(unsigned count)
{
    return ((1u << count) - 1) << 1;
}

/* Returns the quorum whose votes passed the motion, or NULL. */
static const struct sl_journal_quorum *find_passing_quorum(const struct sl_quorum_chain *chain,
                                                           const struct sl_journal_motion *motion)
{
    for (size_t i = 0; i < chain->quorum_count; i++) {
        const struct sl_journal_quorum *q = &chain->quorums[i];
        if (q->block.epoch == motion->parsed.epoch &&
            sl_journal_has_enough_votes(q, motion->votes[i]))
            return q;
    }
    return NULL;
}

static enum sl_motion_handover_step find_next_step(const struct sl_quorum_chain *chain,
                                                   const struct sl_motion_handover *handover)
{
    for (size_t i = 1; i < chain->quorum_count; i++)
        if (sl_constant_time_equal(chain->quorums[i].cited, handover->new_quorum.cited,
                                   sizeof handover->new_quorum.cited))
            return SL_HANDOVER_STEP_DONE;
    if (handover->new_quorum.accepted == all_trustees_mask(handover->motion->parsed.count))
        return SL_HANDOVER_STEP_HAND_OVER;
    return handover->reshare.cheaters != 0 || sl_reshare_missing_dealers(&handover->reshare) != 0
               ? SL_HANDOVER_STEP_RESHARE
               : SL_HANDOVER_STEP_ACCEPT;
}

/* Adds one old trustee's re-shared pieces (a dealing). The first invalid dealing is recorded with
 * the name of its dealer. */
static sl_rc add_dealing_from_entry(struct sl_motion_handover *handover, struct sl_journal *j,
                                    const struct sl_journal_entry *e, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    unsigned dealer = sl_quorum_trustee_number(&handover->old_quorum->block, e->fields->author.key);
    uint32_t invalid_before = handover->reshare.cheaters;
    struct sl_err cause = { 0 };

    if (dealer == 0)
        return SL_OK;
    sl_rc rc = sl_journal_read_journal_body(j, e, &journal_body, &cause);
    if (rc == SL_OK)
        rc = sl_reshare_add_dealing(&handover->reshare, dealer, sl_buf_view(&journal_body), &cause);
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (handover->reshare.cheaters != invalid_before && handover->dealing_error.rc == SL_OK)
        (void)sl_fail_as(
            &handover->dealing_error, SL_E_REFUSED,
            SL_TAG("answer-false", .name = handover->old_quorum->aliases[dealer - 1]),
            _("trustee '%s' sent invalid data for making the new trustees' shares: %s"),
            handover->old_quorum->aliases[dealer - 1], cause.text);
    return SL_OK;
}

sl_rc sl_motion_handover_load(struct sl_journal *j, const struct sl_journal_motion *motion,
                              struct sl_age_identity *person, struct sl_motion_handover *ret,
                              struct sl_err *err)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    const struct sl_journal_entry *e = NULL;
    struct sl_quorum new_quorum;

    *ret = (struct sl_motion_handover){ .motion = motion,
                                        .old_quorum = find_passing_quorum(chain, motion) };
    if (!motion->passed || ret->old_quorum == NULL)
        return SL_OK;
    SL_TRY(sl_reshare_init(&motion->parsed, &ret->old_quorum->block, person, &ret->reshare, err));
    while ((e = sl_trusted_next_entry_about(j, SL_ENTRY_RESHARE, motion->parsed.hash, e)) != NULL)
        SL_TRY(add_dealing_from_entry(ret, j, e, err));
    const bool is_complete = sl_reshare_compute_quorum(&ret->reshare, &new_quorum, NULL) == SL_OK;
    SL_TRY(sl_motions_get_new_quorum(j, motion, is_complete ? &new_quorum : NULL, &ret->new_quorum,
                                     &ret->is_final, err));
    if (ret->is_final)
        ret->dealing_error = (struct sl_err){ 0 };
    ret->next_step = find_next_step(chain, ret);
    return SL_OK;
}

/* ---- describing the handover ---- */

static unsigned own_trustee_number(const struct sl_journal_quorum *q, const struct sl_vault *v)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    return q != NULL ? sl_quorum_trustee_number(&q->block, own_key) : 0;
}

/* Returns the number that the motion gives this person as a new trustee, or 0 if it does not name
 * them. */
static unsigned own_new_trustee_number(const struct sl_motion_text *proposal,
                                       const struct sl_vault *v)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    for (unsigned i = 0; i < proposal->count; i++)
        if (sl_constant_time_equal(proposal->trustees[i].contact.sign_key, own_key, sizeof own_key))
            return i + 1;
    return 0;
}

static uint32_t handed_over_mask(const struct sl_quorum_chain *chain,
                                 const struct sl_motion_handover *handover)
{
    return handover->old_quorum != NULL
               ? handover->new_quorum.handovers[handover->old_quorum - chain->quorums]
               : 0;
}

/* Returns the trustees who must act next, one bit each. They are new trustees in the acceptance
 * step, and old trustees otherwise. */
static uint32_t awaited_trustees_mask(const struct sl_quorum_chain *chain,
                                      const struct sl_motion_handover *handover)
{
    switch (handover->next_step) {
    case SL_HANDOVER_STEP_RESHARE: return sl_reshare_missing_dealers(&handover->reshare);
    case SL_HANDOVER_STEP_ACCEPT:
        return all_trustees_mask(handover->motion->parsed.count) & ~handover->new_quorum.accepted;
    case SL_HANDOVER_STEP_HAND_OVER:
        return handover->old_quorum != NULL ? all_trustees_mask(handover->old_quorum->block.count) &
                                                  ~handed_over_mask(chain, handover)
                                            : 0;
    default: return 0;
    }
}

static void format_awaited_names(const struct sl_motion_handover *handover, uint32_t awaited,
                                 struct sl_motion_shown *ret)
{
    size_t used = 0;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX && used < sizeof ret->waits_for; i++)
        if ((awaited >> i & 1) != 0)
            used += (size_t)snprintf(ret->waits_for + used, sizeof ret->waits_for - used, "%s%s",
                                     used > 0 ? " " : "",
                                     handover->next_step == SL_HANDOVER_STEP_ACCEPT
                                         ? handover->motion->parsed.trustees[i - 1].alias
                                         : handover->old_quorum->aliases[i - 1]);
}

static sl_rc describe_new_trustee(const struct sl_motion_trustee *t, bool accepted,
                                  struct sl_motion_newcomer *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    *ret = (struct sl_motion_newcomer){ .accepted = accepted };
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", t->alias);
    SL_TRY(sl_contact_file_write(&t->contact, &bytes, err));
    sl_verification_code_compute("card", sl_buf_view(&bytes), ret->code);
    return SL_OK;
}

sl_rc sl_motion_handover_describe(const struct sl_vault *v, struct sl_journal *j,
                                  const struct sl_journal_motion *motion,
                                  struct sl_motion_shown *ret, struct sl_err *err)
{
    static const char *const step_names[] = { "yes", "deal", "accept", "hand-over", "done" };
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    const struct sl_journal_quorum *current = sl_journal_current_quorum(j);
    SL_AUTO_CLEAR(motion_handover) handover = { 0 };

    static_assert(sizeof ret->newcomers / sizeof *ret->newcomers == SL_TRUSTEES_MAX,
                  "the public struct holds every trustee");
    SL_TRY(sl_motion_handover_load(j, motion, NULL, &handover, err));
    ret->next = step_names[handover.next_step];
    ret->quorum = motion->parsed.need;
    ret->quorum_before = handover.old_quorum != NULL ? handover.old_quorum->block.need
                         : current != NULL           ? current->block.need
                                                     : 0;
    ret->newcomer_count = motion->parsed.count;
    for (unsigned i = 0; i < motion->parsed.count; i++)
        SL_TRY(describe_new_trustee(&motion->parsed.trustees[i],
                                    (handover.new_quorum.accepted >> (i + 1) & 1) != 0,
                                    &ret->newcomers[i], err));
    if (handover.next_step == SL_HANDOVER_STEP_VOTE)
        return SL_OK;
    uint32_t awaited = awaited_trustees_mask(chain, &handover);
    unsigned own_number = handover.next_step == SL_HANDOVER_STEP_ACCEPT
                              ? own_new_trustee_number(&motion->parsed, v)
                              : own_trustee_number(handover.old_quorum, v);
    format_awaited_names(&handover, awaited, ret);
    ret->mine = own_number > 0 && (awaited >> own_number & 1) != 0;
    SL_SET_MESSAGE(ret->why_not, SL_CAUSE(&handover.dealing_error), "%s",
                   handover.dealing_error.text);
    return SL_OK;
}

/* ---- splitting this trustee's share among the new trustees ---- */

static sl_rc reshare_own_share(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               const struct sl_motion_handover *handover, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
    struct sl_entry_content content = { .kind = SL_ENTRY_RESHARE };
    struct sl_share share = { 0 };

    sl_rc rc = sl_quorum_load_own_share(prod, &share, err);
    if (rc == SL_OK)
        rc = sl_reshare_split_share_into_dealing(&handover->motion->parsed,
                                                 &handover->old_quorum->block, &share, &body, err);
    sl_share_clear(&share);
    SL_TRY(rc);
    content.journal_body = sl_buf_view(&body);
    return sl_signers_publish_entry(sl, prod, j, &content, err);
}

/* ---- handing over to the new trustees ---- */

/* The key folder records the new quorum before the handover is published. Keepers could hide the
 * entry later, and a second handover to other trustees would create two quorums. */
static sl_rc record_only_allowed_handover(const struct sl_production *prod,
                                          const struct sl_quorum *new_quorum, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_QUORUM_BYTES_MAX);
    SL_AUTO_FREE(secret) *stored = NULL;
    char name[SL_SECRET_FILE_NAME_MAX + 1];
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_secret_file_derive_name(prod->vault, "h-", "handed over", prod->vault->production,
                                      name, err));
    SL_TRY(sl_quorum_write(new_quorum, &bytes, err));
    sl_sha256_of(sl_buf_view(&bytes), hash);
    sl_rc rc =
        sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, &stored, err);
    if (rc == SL_E_MISSING)
        return sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name,
                                    (struct sl_view){ hash, sizeof hash }, err);
    SL_TRY(rc);
    struct sl_view stored_hash = sl_secret_expose(stored);
    if (stored_hash.len == sizeof hash && sl_constant_time_equal(stored_hash.at, hash, sizeof hash))
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("trustee-needed"),
                      _("you cannot approve this motion: you have already handed over your role as "
                        "trustee to different new trustees, and cannot hand over twice"));
}

static uint32_t other_handovers_mask(const struct sl_journal *j,
                                     const struct sl_journal_quorum *from,
                                     const struct sl_journal_quorum *except)
{
    return sl_motions_trustees_in_other_handovers(
        j, (size_t)(from - sl_journal_quorum_chain(j)->quorums), except);
}

bool sl_motion_has_own_handover_vote(const struct sl_vault *v, const struct sl_journal *j)
{
    const struct sl_journal_quorum *current = sl_journal_current_quorum(j);
    unsigned own_number = own_trustee_number(current, v);

    return own_number > 0 && (other_handovers_mask(j, current, NULL) >> own_number & 1) != 0;
}

struct omitted_admin_check {
    struct sl *sl;
    const struct sl_motion_text *proposal;
    size_t quorum_index;
    unsigned own_number;
};

static sl_rc warn_if_admin_omitted(void *ctx, const struct sl_journal_motion *other,
                                   struct sl_err *err)
{
    const struct omitted_admin_check *check = ctx;
    bool no_warning = other->parsed.replaces_trustees || other->passed ||
                      (other->votes[check->quorum_index] >> check->own_number & 1) == 0;

    (void)err;
    for (size_t k = 0; k < check->proposal->admin_count && !no_warning; k++)
        no_warning =
            sl_constant_time_equal(check->proposal->admins[k].key, other->parsed.new_admin.key,
                                   sizeof other->parsed.new_admin.key);
    if (!no_warning)
        sl_warn(check->sl, SL_TAG("motion-omits-candidate", .name = other->parsed.new_admin.alias),
                _("you voted for '%s' as administrator, but this motion leaves them out of its "
                  "list of administrators: continue only if the other trustees tell you that they "
                  "will not vote for '%s'"),
                other->parsed.new_admin.alias, other->parsed.new_admin.alias);
    return SL_OK;
}

/* Other trustees could still appoint an administrator whom this trustee voted for, but whom the
 * motion omits. The new trustees could then be left without an administrator. A vote cannot be
 * revoked, so an error would block the motion for ever. The warning asks the trustees to discuss
 * it. */
sl_rc sl_motion_warn_omitted_admins(struct sl *sl, const struct sl_vault *v,
                                    const struct sl_journal *j,
                                    const struct sl_motion_text *proposal, struct sl_err *err)
{
    const struct sl_journal_quorum *current = sl_journal_current_quorum(j);
    struct omitted_admin_check check = { sl, proposal,
                                         (size_t)(current - sl_journal_quorum_chain(j)->quorums),
                                         own_trustee_number(current, v) };

    return check.own_number > 0
               ? sl_motions_each_newest_first(j, warn_if_admin_omitted, &check, err)
               : SL_OK;
}

/* DEAL-7: a trustee hands over only once, and only if the motion names every current
 * administrator. */
static sl_rc check_can_hand_over(struct sl *sl, const struct sl_vault *v, struct sl_journal *j,
                                 const struct sl_motion_handover *handover, struct sl_err *err)
{
    uint32_t others = other_handovers_mask(j, handover->old_quorum, &handover->new_quorum);

    if ((others >> own_trustee_number(handover->old_quorum, v) & 1) != 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("trustee-needed"),
            _("you cannot approve this motion: you have already handed over your role "
              "as trustee to different new trustees, and cannot hand over twice"));
    if (sl_motion_omits_an_admin(j, &handover->motion->parsed))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("motion-outdated"),
            _("this motion to replace the trustees is out of date: it does not list every current "
              "administrator: propose the new trustees again with: safelight motion trustees"));
    SL_TRY(sl_motion_warn_omitted_admins(sl, v, j, &handover->motion->parsed, err));
    if (others != 0)
        sl_warn(sl, SL_TAG("motions-conflict"),
                _("%u of the trustees have begun to hand over to different new trustees than this "
                  "motion names: speak with all of them before you approve"),
                count_trustees(others));
    return SL_OK;
}

static sl_rc publish_handover_vote(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                   const struct sl_motion_handover *handover, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_entry_content content = { .kind = SL_ENTRY_VOTE };
    struct sl_share share = { 0 };

    sl_rc rc = sl_quorum_load_own_share(prod, &share, err);
    if (rc == SL_OK)
        rc = sl_vote_create(&handover->old_quorum->block, &share, &prod->vault->sign_key,
                            handover->motion->parsed.hash, &handover->new_quorum.block, &body, err);
    sl_share_clear(&share);
    SL_TRY(rc);
    SL_TRY(record_only_allowed_handover(prod, &handover->new_quorum.block, err));
    content.journal_body = sl_buf_view(&body);
    return sl_signers_publish_entry(sl, prod, j, &content, err);
}

/* ---- `approve` for a motion that has passed ---- */

static sl_rc fail_nothing_to_do(const struct sl_motion_handover *handover,
                                const struct sl_motion_shown *line, struct sl_err *err)
{
    if (handover->dealing_error.rc != SL_OK)
        return sl_fail_as(err, SL_E_REFUSED, SL_CAUSE(&handover->dealing_error),
                          _("%s\n"
                            "  propose the new trustees again, and choose other trustees to pass "
                            "their shares on, with --dealers"),
                          handover->dealing_error.text);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
                      handover->next_step == SL_HANDOVER_STEP_ACCEPT
                          ? _("there is nothing for you to do yet: these people must still run "
                              "`safelight trustee accept`: %s")
                          : _("there is nothing for you to do: the motion is waiting for %s"),
                      line->waits_for);
}

sl_rc sl_motion_handover_do_next_step(struct sl *sl, struct sl_production *prod,
                                      struct sl_journal *j, const struct sl_journal_motion *motion,
                                      const struct sl_answer_job *job,
                                      const struct sl_motion_shown *line, struct sl_answered *ret,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(motion_handover) handover = { 0 };

    SL_TRY(sl_motion_handover_load(j, motion, NULL, &handover, err));
    unsigned own_number = own_trustee_number(handover.old_quorum, prod->vault);
    bool has_handed_over =
        own_number > 0 &&
        (handed_over_mask(sl_journal_quorum_chain(j), &handover) >> own_number & 1) != 0;
    if (handover.next_step == SL_HANDOVER_STEP_DONE || has_handed_over) {
        ret->did = "nothing";
        ret->line.answered = true;
        return SL_OK;
    }
    if (!line->mine || handover.next_step == SL_HANDOVER_STEP_ACCEPT ||
        handover.dealing_error.rc != SL_OK)
        return fail_nothing_to_do(&handover, line, err);
    if (handover.next_step == SL_HANDOVER_STEP_HAND_OVER)
        SL_TRY(check_can_hand_over(sl, prod->vault, j, &handover, err));
    if (job->confirm_motion != NULL)
        SL_TRY(job->confirm_motion(job->ctx, line, err));
    ret->did = handover.next_step == SL_HANDOVER_STEP_RESHARE ? "dealt" : "handed-over";
    sl_rc rc = handover.next_step == SL_HANDOVER_STEP_RESHARE
                   ? reshare_own_share(sl, prod, j, &handover, err)
                   : publish_handover_vote(sl, prod, j, &handover, err);
    ret->line.answered = rc == SL_OK || rc == SL_E_RETRY;
    return rc;
}
