/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the quorum, encrypted locker keys and share of an open production, and checks the trustees'
 * acceptances against the test locker.
 */
#include "lockers/quorum.h"

#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "home/keys.h"
#include "journal/later_lockers.h"
#include "journal/quorum_chain.h"
#include "journal/roles.h"
#include "lockers/testimony_keys.h"
#include "quorum/answer.h"

sl_rc sl_quorum_load_initial(const struct sl_vault *v, struct sl_quorum *ret, struct sl_err *err)
{
    if (v->quorum_bytes == 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("no-trustees"),
            _("this production has no trustees: anyone who has its keys can decrypt it"));
    return sl_quorum_read((struct sl_view){ v->quorum, v->quorum_bytes }, v->production, ret, err);
}

sl_rc sl_quorum_load_current(const struct sl_vault *v, struct sl_quorum *ret, struct sl_err *err)
{
    const struct sl_vault_successors *successors = &v->successors;

    if (successors->quorum_bytes == 0)
        return sl_quorum_load_initial(v, ret, err);
    return sl_quorum_read((struct sl_view){ successors->quorum, successors->quorum_bytes },
                          v->production, ret, err);
}

unsigned sl_quorum_own_trustee_number(const struct sl_vault *v)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_quorum q;

    if (v->role != SL_ROLE_TRUSTEE || sl_quorum_load_current(v, &q, NULL) != SL_OK)
        return 0;
    sl_sign_get_public_key(&v->sign_key, own_key);
    return sl_quorum_trustee_number(&q, own_key);
}

/* ---- Finding a locker's key that is encrypted to the trustees ---- */

static bool is_key_of_locker(const struct sl_locker_key *l, const struct sl_id *id, uint32_t epoch)
{
    return sl_id_equal(&l->locker, id) && l->epoch == epoch;
}

/* An administrator can write any id into a LOCKER entry, so ids may collide. A locker created after
 * setup or a statement wins, because nobody can choose its id. Next comes the entry of the setup
 * session, and then the entry with the smaller hash. */
static sl_rc find_locker_key_in_journal(struct sl_journal *j, const struct sl_id *locker,
                                        uint32_t epoch, struct sl_locker_key *ret,
                                        struct sl_err *err)
{
    const struct sl_journal_later_locker *later =
        epoch == 0 ? sl_journal_later_locker_by_id(j, locker) : NULL;
    const struct sl_journal_entry *best = NULL;

    if (later != NULL)
        return sl_journal_fetch_encrypted_locker_key(j, later, ret, err);
    if (sl_testimony_key_find(j, locker, ret) && is_key_of_locker(ret, locker, epoch))
        return SL_OK;
    for (const struct sl_journal_entry *e = j->control.at; e < j->control.at + j->control.count;
         e++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_locker_body locker_body;
        struct sl_locker_key candidate;
        if (e->kind != SL_ENTRY_LOCKER || e->trust != SL_TRUST_YES)
            continue;
        SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
        if (sl_locker_body_read(sl_buf_view(&body), &locker_body, NULL) != SL_OK ||
            locker_body.purpose != SL_LOCKER_REAL ||
            sl_locker_key_read(locker_body.encrypted_key, &candidate, NULL) != SL_OK ||
            !is_key_of_locker(&candidate, locker, epoch))
            continue;
        if (sl_journal_is_setup_session(j, e->session)) {
            *ret = candidate;
            return SL_OK;
        }
        if (sl_entry_has_lower_hash(e, best)) {
            best = e;
            *ret = candidate;
        }
    }
    if (best != NULL)
        return SL_OK;
    SL_TRY(sl_journal_io_status(j, err));
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("request-unusable"),
                      _("the trustees cannot unlock the requested locker: its encrypted key is "
                        "neither in this key folder nor in the journal"));
}

sl_rc sl_quorum_find_encrypted_locker_key(const struct sl_vault *v, struct sl_journal *j,
                                          const struct sl_id *locker, uint32_t epoch,
                                          struct sl_locker_key *ret, struct sl_err *err)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->encrypted_keys[i].len > 0 && sl_id_equal(&v->lockers[i].id, locker) &&
            v->lockers[i].epoch == epoch)
            return sl_locker_key_read(sl_buf_view(&v->encrypted_keys[i]), ret, err);
    if (v->test_locker.len > 0 &&
        sl_locker_key_read(sl_buf_view(&v->test_locker), ret, NULL) == SL_OK &&
        is_key_of_locker(ret, locker, epoch))
        return SL_OK;
    if (j != NULL)
        return find_locker_key_in_journal(j, locker, epoch, ret, err);
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("request-unusable"),
                      _("this key folder does not know the requested locker"));
}

/* ---- Verifying the trustees' acceptances against the test locker ---- */

struct acceptance_test { /* the test locker and the one request that every acceptance answers */
    struct sl_quorum quorum;
    struct sl_locker_key locker;
    struct sl_request request;
};

/* The id is only a name, so comparing it is not enough. Answers also unlock any locker with the
 * same ephemeral point C, and the key decrypts any locker with the same recipient. */
static bool lockers_overlap(const struct sl_locker_key *a, const struct sl_locker_key *b)
{
    return sl_id_equal(&a->locker, &b->locker) || strcmp(a->recipient, b->recipient) == 0 ||
           sl_constant_time_equal(a->c.bytes, b->c.bytes, sizeof a->c.bytes);
}

sl_rc sl_quorum_load_test_locker(const struct sl_vault *v, struct sl_locker_key *locker,
                                 struct sl_request *request, struct sl_err *err)
{
    struct sl_locker_key real;

    SL_TRY(sl_locker_key_read(sl_buf_view(&v->test_locker), locker, err));
    SL_TRY(sl_request_read_and_verify(sl_buf_view(&v->test_request), request, err));
    if (!sl_constant_time_equal(request->requester, v->admin, sizeof v->admin))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("may-be-forged"),
                          _("the trustees' shares cannot be tested: the request to unlock the "
                            "trustees' test locker is not from the administrator"));
    for (size_t i = 0; i < v->locker_count; i++) {
        /* A locker that was created after setup cannot be the test locker. */
        if (v->later[i].is_later)
            continue;
        SL_TRY(sl_locker_key_read(sl_buf_view(&v->encrypted_keys[i]), &real, err));
        if (lockers_overlap(locker, &real))
            return sl_fail_as(
                err, SL_E_REFUSED, SL_TAG("may-be-forged"),
                _("the trustees' test locker is really locker '%s': nobody should answer the test "
                  "request, because the answers would unlock that real locker"),
                v->lockers[i].alias);
    }
    return SL_OK;
}

static sl_rc load_acceptance_test(const struct sl_vault *v, struct acceptance_test *t,
                                  struct sl_err *err)
{
    SL_TRY(sl_quorum_load_initial(v, &t->quorum, err));
    SL_TRY(sl_quorum_load_test_locker(v, &t->locker, &t->request, err));
    return sl_request_check_matches_locker(&t->quorum, &t->locker, &t->request, err);
}

sl_rc sl_quorum_verify_acceptance(const struct sl_vault *v, struct sl_view answer, unsigned *number,
                                  struct sl_err *err)
{
    struct acceptance_test t;
    struct sl_answer a;

    SL_TRY(load_acceptance_test(v, &t, err));
    struct sl_answer_args args = { &t.quorum, &t.locker, &t.request };
    SL_TRY(sl_answer_read(answer, &a, err));
    SL_TRY(sl_answer_authenticate(&args, &a, err));
    if (a.decision != SL_ANSWER_APPROVAL)
        return sl_fail(err, SL_E_REFUSED, _("this trustee's answer is a refusal, not an approval"));
    SL_TRY(sl_answer_verify_proof(&args, &a, err));
    *number = a.number;
    return SL_OK;
}

static void add_acceptance_to_combiner(struct sl_combiner *combiner,
                                       const struct acceptance_test *t, struct sl_view body)
{
    struct sl_acceptance_body acceptance;
    struct sl_answer a;

    /* The result is not needed, because the combiner records which trustees lied. */
    if (sl_acceptance_body_read(body, &acceptance, NULL) == SL_OK &&
        sl_answer_read(acceptance.answer, &a, NULL) == SL_OK)
        (void)sl_combiner_add_answer(combiner, &t->request, &a, NULL);
}

/* Trustees who replaced earlier ones have no test locker. Their votes for the new quorum serve
 * instead, because each vote was made with the new share. */
static sl_rc count_successor_acceptances(const struct sl_vault *v, const struct sl_journal *j,
                                         struct sl_acceptances *ret, struct sl_err *err)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);

    SL_TRY(sl_quorum_load_current(v, &ret->quorum, err));
    for (size_t i = 0; i < chain->quorum_count; i++)
        if (sl_quorum_equal(&chain->quorums[i].block, &ret->quorum))
            ret->accepted = chain->quorums[i].accepted;
    ret->count = (unsigned)__builtin_popcount(ret->accepted);
    ret->unlocked = ret->count >= ret->quorum.need;
    return SL_OK;
}

sl_rc sl_quorum_tally_acceptances(const struct sl_vault *v, struct sl_journal *j,
                                  struct sl_acceptances *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_combiner combiner;
    struct acceptance_test t;
    /* A failed fetch is an error only if the other acceptances are too few. */
    sl_rc fetch_rc = SL_OK;

    *ret = (struct sl_acceptances){ 0 };
    if (v->successors.quorum_bytes > 0)
        return count_successor_acceptances(v, j, ret, err);
    SL_TRY(load_acceptance_test(v, &t, err));
    ret->quorum = t.quorum;
    SL_TRY(sl_combiner_init(&t.quorum, &t.locker, &combiner, err));
    for (size_t i = 0; i < j->control.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind != SL_ENTRY_ACCEPTED || e->trust != SL_TRUST_YES)
            continue;
        sl_rc rc = sl_journal_read_journal_body(j, e, &body, fetch_rc == SL_OK ? err : NULL);
        if (rc == SL_OK)
            add_acceptance_to_combiner(&combiner, &t, sl_buf_view(&body));
        else if (fetch_rc == SL_OK)
            fetch_rc = rc;
    }
    ret->accepted = combiner.approved;
    ret->lied = combiner.cheaters & ~combiner.approved;
    ret->count = (unsigned)__builtin_popcount(combiner.approved);
    ret->unlocked = sl_combiner_count_missing_approvals(&combiner) == 0 &&
                    sl_combiner_decrypt_locker_key(&combiner, &identity, NULL) == SL_OK;
    return ret->unlocked ? SL_OK : fetch_rc;
}

void sl_quorum_format_too_few_accepted_warning(const struct sl_vault *v, struct sl_journal *j,
                                               struct sl_err *ret)
{
    struct sl_acceptances acceptances = { 0 };

    *ret = (struct sl_err){ 0 };
    if (v->quorum_bytes == 0)
        return;
    if (j == NULL) {
        (void)sl_fail_as(
            ret, SL_E_UNSAFE, SL_TAG("acceptance-unknown"),
            _("cannot check that enough trustees can unlock the locker: no keeper answers"));
        return;
    }
    sl_rc rc = sl_quorum_tally_acceptances(v, j, &acceptances, NULL);
    if (rc == SL_OK && acceptances.unlocked)
        return;
    if (rc != SL_OK)
        (void)sl_fail_as(ret, SL_E_UNSAFE, SL_TAG("acceptance-unknown"),
                         _("cannot check whether enough trustees can unlock the locker: a keeper "
                           "does not return their answers"));
    else
        (void)sl_fail_as(
            ret, SL_E_UNSAFE, SL_TAG("too-few-accepted"),
            _("only %u of the %u trustees needed have shown that they can unlock the locker, so it "
              "may never be readable; wait until they run: safelight trustee accept"),
            acceptances.count, acceptances.quorum.need);
}

sl_rc sl_quorum_load_own_share(const struct sl_production *prod, struct sl_share *ret,
                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;

    if (prod->vault->successors.quorum_bytes > 0 && sl_quorum_own_trustee_number(prod->vault) == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("trustee-needed"),
                          _("this production has new trustees, and you are not one of them"));
    SL_TRY(sl_home_share_load(prod->home, prod->vault, prod->passphrase, &bytes, err));
    return sl_quorum_share_read(sl_secret_expose(bytes), ret, err);
}
