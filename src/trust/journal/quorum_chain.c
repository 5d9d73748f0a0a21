/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives authority from the motions and votes (ballots.h), starting at the setup entry: first the
 * chain of quorums, then the administrators. It starts again whenever more entries were read, so
 * the result depends only on the set of entries (AUTH-3).
 */
#include "journal/quorum_chain.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/motions.h"
#include "signing/signers.h"

const struct sl_quorum_chain *sl_journal_quorum_chain(const struct sl_journal *j)
{
    return &j->tables->authority.chain;
}

void sl_journal_motion_free(struct sl_journal_motion *m)
{
    free(m);
}

void sl_authority_clear(struct authority *a)
{
    for (size_t i = 0; i < a->chain.quorum_count; i++)
        free(a->chain.quorums[i].motion);
    sl_ballots_clear(&a->ballots);
    sl_table_clear(&a->trustees);
    free(a->parsed_admins);
}

bool sl_journal_has_enough_votes(const struct sl_journal_quorum *q, uint32_t trustees)
{
    return (unsigned)__builtin_popcount(trustees) >=
           sl_signers_threshold(q->block.need, q->block.count);
}

uint32_t sl_authority_passing_quorums(const struct sl_quorum_chain *chain,
                                      const uint32_t votes[SL_QUORUMS_MAX])
{
    uint32_t quorums = 0;

    for (size_t q = 0; q < chain->quorum_count; q++)
        quorums |= sl_journal_has_enough_votes(&chain->quorums[q], votes[q]) ? 1u << q : 0;
    return quorums;
}

/* ---- the chain of quorums, each of which handed over to the next (AUTH-1) ---- */

bool sl_journal_quorum_fits_motion(const struct sl_journal *j, const struct sl_motion_text *motion,
                                   const struct sl_quorum *block)
{
    const struct sl_quorum *first = &sl_journal_quorum_chain(j)->quorums[0].block;
    bool fits =
        motion->replaces_trustees && block->epoch == motion->epoch + 1 &&
        block->need == motion->need && block->count == motion->count &&
        memcmp(&block->commitments[0], &first->commitments[0], sizeof *first->commitments) == 0;

    for (size_t i = 0; i < motion->count && fits; i++)
        fits = sl_journal_same_key(block->keys[i], motion->trustees[i].contact.sign_key);
    return fits;
}

static void reset_chain_to_first_quorum(struct sl_journal *j)
{
    const struct sl_vault *v = j->vault;
    struct sl_quorum_chain *chain = &j->tables->authority.chain;

    for (size_t i = 0; i < chain->quorum_count; i++)
        free(chain->quorums[i].motion);
    chain->quorums[0] = (struct sl_journal_quorum){ 0 };
    chain->quorum_count = 0;
    if (sl_quorum_read((struct sl_view){ v->quorum, v->quorum_bytes }, v->production,
                       &chain->quorums[0].block, NULL) != SL_OK)
        return; /* The production has no quorum, or no valid one that could pass a motion. */
    for (size_t i = 0; i < v->trustee_count; i++)
        memcpy(chain->quorums[0].aliases[i], v->trustees[i].alias,
               sizeof chain->quorums[0].aliases[i]);
    chain->quorum_count = 1;
}

/* Call this when enough trustees of `epoch` have handed over to a new quorum. That quorum joins the
 * chain if it matches a motion that they passed. */
static sl_rc extend_quorum_chain(struct sl_journal *j, const struct sl_tally *handover,
                                 uint32_t epoch, struct sl_err *err)
{
    struct authority *a = &j->tables->authority;
    struct sl_quorum_chain *chain = &a->chain;
    const struct sl_tally votes =
        sl_ballots_tally_votes(&a->ballots, handover->motion, handover->motion);
    SL_AUTO_FREE(journal_motion) *motion = calloc(1, sizeof *motion);
    struct sl_quorum block;
    bool found = false;

    SL_TRY(sl_check_alloc(motion, err));
    SL_TRY(sl_ballots_read_motion(&a->ballots, handover->motion, &motion->parsed, &found, err));
    SL_TRY(sl_ballots_read_voted_quorum(&a->ballots, handover, j->vault->production, &block, err));
    if (!found || motion->parsed.epoch != epoch ||
        sl_authority_passing_quorums(chain, votes.voters) == 0 ||
        !sl_journal_quorum_fits_motion(j, &motion->parsed, &block))
        return SL_OK;
    if (chain->quorum_count == SL_QUORUMS_MAX) {
        a->too_many_quorums = true;
        return SL_OK;
    }
    struct sl_journal_quorum *q = &chain->quorums[chain->quorum_count++];
    *q = (struct sl_journal_quorum){ .block = block };
    memcpy(q->cited, handover->cited, sizeof q->cited);
    for (size_t i = 0; i < motion->parsed.count; i++)
        memcpy(q->aliases[i], motion->parsed.trustees[i].alias, sizeof q->aliases[i]);
    q->motion = SL_TAKE(motion);
    return SL_OK;
}

static void set_handover_progress(struct authority *a)
{
    for (size_t i = 1; i < a->chain.quorum_count; i++) {
        struct sl_journal_quorum *q = &a->chain.quorums[i];
        const struct sl_tally t =
            sl_ballots_tally_votes(&a->ballots, q->motion->parsed.hash, q->cited);
        q->accepted = t.voters[i];
        for (size_t old = 0; old < i; old++)
            q->handovers[old] =
                a->chain.quorums[old].block.epoch + 1 == q->block.epoch ? t.voters[old] : 0;
    }
}

/* Builds the chain one epoch at a time, because a vote may be verified only against a quorum that
 * is already in the chain. */
static sl_rc build_quorum_chain(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->tables->authority;
    struct sl_quorum_chain *chain = &a->chain;
    struct sl_tally t;

    reset_chain_to_first_quorum(j);
    a->too_many_quorums = false;
    SL_TRY(sl_ballots_prepare_tally(&a->ballots, err));
    for (size_t next = 0; next < chain->quorum_count;) {
        const uint32_t epoch = chain->quorums[next].block.epoch;
        uint32_t newest = 0;
        for (; next < chain->quorum_count; next++) {
            SL_TRY(sl_ballots_verify_votes(&a->ballots, &chain->quorums[next].block, next, err));
            newest |= 1u << next;
        }
        for (size_t row = 0; sl_ballots_next_tally(&a->ballots, &row, &t);)
            if (t.for_block && (sl_authority_passing_quorums(chain, t.voters) & newest) != 0)
                SL_TRY(extend_quorum_chain(j, &t, epoch, err));
    }
    set_handover_progress(a);
    return SL_OK;
}

/* ---- deriving the trustees and administrators during a load ---- */

sl_rc sl_authority_derive(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->tables->authority;
    const size_t ballots = a->ballots.texts.count + a->ballots.votes.count;
    const bool must_rebuild = a->chain.admin_count == 0 || ballots != a->ballots_counted;
    bool more = true;

    if (must_rebuild)
        SL_TRY(build_quorum_chain(j, err));
    a->ballots_counted = ballots;
    /* Repeat, because a new administrator's revocations are known only after their entries are
     * parsed. */
    while (more) {
        SL_TRY(sl_authority_derive_admins(j, err));
        SL_TRY(sl_authority_reparse_for_new_admins(j, &more, err));
    }
    return must_rebuild ? sl_authority_index_trustees(j, err) : SL_OK;
}

/* If a table overflows, the load must fail instead of falling back to an earlier state (AUTH-5). */
static sl_rc fail_authority_overflow(unsigned max, const char *what, struct sl_err *err)
{
    return sl_fail(
        err, SL_E_BROKEN,
        _("cannot determine who is in charge: the trustees have approved more than %u %s, which is "
          "Safelight's limit\n"
          "  only enough trustees together, or copies of their old shares, can cause this\n"
          "  the footage can still be restored with standard tools: see recover.md"),
        max, what);
}

sl_rc sl_authority_finish(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->tables->authority;

    if (a->too_many_quorums)
        return fail_authority_overflow(SL_QUORUMS_MAX, _("sets of trustees"), err);
    if (a->too_many_admins)
        return fail_authority_overflow(SL_ADMINS_MAX, _("administrators"), err);
    for (size_t i = 1; i < a->chain.quorum_count; i++)
        (void)sl_motions_evaluate(j, a->chain.quorums[i].motion);
    return sl_journal_io_status(j, err);
}
