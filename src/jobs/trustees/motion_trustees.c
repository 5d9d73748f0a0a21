/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `motion trustees` command: proposes a motion to replace the trustees. The later steps of the
 * old and new trustees are in motion_handover.c and motion_new_share.c.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "members/identity.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "trustees/motion_checks.h"
#include "trustees/motion_handover.h"
#include "user_files/files.h"

struct trustee_proposal {
    const struct sl_propose_trustees *job;
    struct sl_production prod;
    struct sl_journal *journal;
    struct sl_motion_text motion;
    struct sl_journal_motion existing; /* an equivalent motion that was proposed earlier, if any */
    bool has_existing;
};

static void trustee_proposal_clear(struct trustee_proposal *proposal)
{
    sl_journal_free(proposal->journal);
    sl_production_clear(&proposal->prod);
}

/* ---- choosing the dealers: the current trustees who pass their shares on ---- */

static int64_t last_activity_time(const struct sl_journal *j,
                                  const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    int64_t last = INT64_MIN;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.newest != SIZE_MAX && sl_journal_entry_at(j, s.newest).claimed_time > last &&
            sl_constant_time_equal(s.summary.author, key, SL_SIGN_PUBLIC_BYTES))
            last = sl_journal_entry_at(j, s.newest).claimed_time;
    }
    return last;
}

/* Chooses the trustees who wrote to the journal most recently, because they are the likeliest to be
 * available. */
static uint32_t choose_recently_active_dealers(const struct sl_journal *j,
                                               const struct sl_quorum *q)
{
    uint32_t dealers = 0;

    for (unsigned n = 0; n < q->need; n++) {
        unsigned best = 0;
        for (unsigned i = 1; i <= q->count; i++)
            if ((dealers >> i & 1) == 0 &&
                (best == 0 ||
                 last_activity_time(j, q->keys[i - 1]) > last_activity_time(j, q->keys[best - 1])))
                best = i;
        dealers |= 1u << best;
    }
    return dealers;
}

static sl_rc parse_dealers_option(const char *option, const struct sl_journal_quorum *q,
                                  uint32_t *ret, struct sl_err *err)
{
    struct sl_view rest = sl_view_of(option);

    *ret = 0;
    while (rest.len > 0) {
        struct sl_view name = sl_view_until(&rest, ',');
        unsigned found = 0;
        for (unsigned i = 0; i < q->block.count; i++)
            if (sl_view_is(name, q->aliases[i]))
                found = i + 1;
        if (found == 0 || (*ret >> found & 1) != 0)
            return sl_fail(err, SL_E_USAGE,
                           _("--dealers must list the current trustees who will pass their shares "
                             "on, each only once: '%s'"),
                           sl_printable(option).text);
        *ret |= 1u << found;
    }
    if ((unsigned)__builtin_popcount(*ret) != q->block.need)
        return sl_fail(err, SL_E_USAGE,
                       _("--dealers must list exactly %u trustees, as many as are needed to unlock "
                         "a locker: they will pass their shares on to the new trustees"),
                       q->block.need);
    return SL_OK;
}

/* ---- building and proposing the motion ---- */

static sl_rc read_new_trustee_contacts(struct sl *sl, const struct sl_propose_trustees *job,
                                       struct sl_motion_text *motion, struct sl_err *err)
{
    if (job->contact_count == 0 || job->contact_count > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_USAGE, _("name the contact files of 1 to %u new trustees"),
                       SL_TRUSTEES_MAX);
    if (job->quorum < 2 || job->quorum > job->contact_count)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("bad-quorum"),
            _("specify how many of these %zu trustees (at least 2) are needed to unlock "
              "a locker: --quorum T"),
            job->contact_count);
    motion->replaces_trustees = true;
    motion->need = (uint8_t)job->quorum;
    motion->count = (uint8_t)job->contact_count;
    for (size_t i = 0; i < job->contact_count; i++) {
        struct sl_contact_file contact;
        SL_TRY(sl_file_read_contact(sl, job->contacts[i], &contact, err));
        (void)snprintf(motion->trustees[i].alias, sizeof motion->trustees[i].alias, "%s",
                       contact.alias);
        motion->trustees[i].contact = contact.contact;
    }
    return SL_OK;
}

/* The first administrator has no name in the journal. Every motion must use the same name for that
 * key, so it is always "maker". */
static void set_motion_admins(const struct sl_journal *j, struct sl_motion_text *motion)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);

    motion->admin_count = sl_motion_get_current_admins(j, motion->admins);
    for (size_t i = 0; i < motion->admin_count; i++)
        for (size_t k = 0; k < chain->admin_count; k++)
            if (sl_constant_time_equal(motion->admins[i].key, chain->admins[k],
                                       sizeof motion->admins[i].key))
                (void)snprintf(motion->admins[i].alias, sizeof motion->admins[i].alias, "%s",
                               k > 0 ? chain->aliases[k] : "maker");
}

static bool have_same_new_trustees(const struct sl_motion_text *a, const struct sl_motion_text *b)
{
    bool same = b->replaces_trustees && a->need == b->need && a->count == b->count;

    for (unsigned i = 0; i < a->count && same; i++)
        same =
            sl_constant_time_equal(a->trustees[i].contact.sign_key, b->trustees[i].contact.sign_key,
                                   sizeof a->trustees[i].contact.sign_key);
    return same;
}

static unsigned motion_progress_rank(const struct sl_journal_motion *motion)
{
    return motion->passed ? 3 : motion->has_trustee_support ? 2 : motion->proposer_revoked ? 0 : 1;
}

/* Running the same command again continues the existing motion, even if the default choice of
 * dealers has changed since. */
static sl_rc keep_motion_if_same_trustees(void *ctx, const struct sl_journal_motion *motion,
                                          struct sl_err *err)
{
    struct trustee_proposal *proposal = ctx;
    const bool same_dealers =
        proposal->job->dealers == NULL || motion->parsed.dealers == proposal->motion.dealers;
    const bool is_current = motion->parsed.epoch == proposal->motion.epoch &&
                            sl_motion_matches_admins(proposal->journal, &motion->parsed);

    (void)err;
    if (!have_same_new_trustees(&proposal->motion, &motion->parsed) ||
        !(motion->passed || (same_dealers && is_current)))
        return SL_OK;
    /* Anybody can copy the contact files into another motion, so the motion that has progressed
     * furthest is chosen. */
    if (!proposal->has_existing ||
        motion_progress_rank(motion) >= motion_progress_rank(&proposal->existing))
        proposal->existing = *motion;
    proposal->has_existing = true;
    return SL_OK;
}

static sl_rc fail_unless_motion_carried_out(const struct sl_motion_shown *line, struct sl_err *err)
{
    if (strcmp(line->next, "done") == 0)
        return SL_OK;
    if (!line->holds)
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
            _("the motion needs more votes from the trustees: %u of %u have voted for "
              "it, %u are needed\n"
              "  call them; each runs: safelight approve %.*s"),
            line->yes, line->trustees, line->need, SL_REQUEST_ID_SHOW, line->id);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
                      _("the motion has passed, and is waiting for %s"), line->waits_for);
}

static sl_rc propose_new_trustees(struct sl *sl, struct trustee_proposal *proposal,
                                  struct sl_motion_shown *ret, struct sl_err *err)
{
    SL_TRY(sl_production_open_requiring_role(sl, &proposal->job->at, 0, &proposal->prod, err));
    SL_TRY(sl_production_sync_journal_or_mail(sl, &proposal->prod, &proposal->journal, err));
    const struct sl_journal_quorum *q = sl_journal_current_quorum(proposal->journal);
    if (q == NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("no-trustees"),
                          _("this production has no trustees to vote on a motion"));
    memcpy(proposal->motion.production, proposal->prod.vault->production,
           sizeof proposal->motion.production);
    proposal->motion.epoch = q->block.epoch;
    set_motion_admins(proposal->journal, &proposal->motion);
    if (proposal->job->dealers != NULL)
        SL_TRY(parse_dealers_option(proposal->job->dealers, q, &proposal->motion.dealers, err));
    else
        proposal->motion.dealers = choose_recently_active_dealers(proposal->journal, &q->block);
    SL_TRY(sl_journal_io_status(proposal->journal, err));
    SL_TRY(sl_motions_each_newest_first(proposal->journal, keep_motion_if_same_trustees, proposal,
                                        err));
    if (proposal->has_existing)
        proposal->motion = proposal->existing.parsed;
    SL_TRY(
        proposal->has_existing && !sl_motion_should_propose_again(
                                      proposal->prod.vault, proposal->journal, &proposal->existing)
            ? sl_motion_describe(&proposal->prod, proposal->journal, &proposal->existing, ret, err)
            : sl_motion_propose(sl, &proposal->prod, proposal->journal, &proposal->motion,
                                proposal->job->dry_run, ret, err));
    return proposal->job->dry_run ? SL_OK : fail_unless_motion_carried_out(ret, err);
}

/* Proposes a motion to replace the trustees, or reports the progress of the existing one. */
sl_rc sl_propose_trustees(struct sl *sl, const struct sl_propose_trustees *job,
                          struct sl_motion_shown *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    struct trustee_proposal proposal = { .job = job };

    *ret = (struct sl_motion_shown){ 0 };
    sl_rc rc = read_new_trustee_contacts(sl, job, &proposal.motion, err);
    if (rc == SL_OK)
        rc = propose_new_trustees(sl, &proposal, ret, err);
    trustee_proposal_clear(&proposal);
    return rc;
}
