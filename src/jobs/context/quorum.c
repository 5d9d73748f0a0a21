/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the quorum, encrypted locker keys and share of an open production, and checks the trustees'
 * acceptances against the test locker.
 */
#include "context/quorum.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/testimony_keys.h"
#include "format/control_bodies.h"
#include "home/keys.h"
#include "journal/later_lockers.h"
#include "journal/quorum_chain.h"
#include "journal/roles.h"
#include "quorum/answer.h"

sl_rc sl_vault_first_quorum(const struct sl_vault *v, struct sl_quorum *ret, struct sl_err *err)
{
    if (v->quorum_bytes == 0)
        return sl_fail(
            err, SL_E_REFUSED,
            _("this production has no trustees: anyone who has its keys can decrypt it"));
    return sl_quorum_read((struct sl_view){ v->quorum, v->quorum_bytes }, v->production, ret, err);
}

sl_rc sl_vault_quorum(const struct sl_vault *v, struct sl_quorum *ret, struct sl_err *err)
{
    const struct sl_vault_heirs *h = &v->heirs;

    if (h->quorum_bytes == 0)
        return sl_vault_first_quorum(v, ret, err);
    return sl_quorum_read((struct sl_view){ h->quorum, h->quorum_bytes }, v->production, ret, err);
}

unsigned sl_vault_trustee(const struct sl_vault *v)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_quorum q;

    if (v->role != SL_ROLE_TRUSTEE || sl_vault_quorum(v, &q, NULL) != SL_OK)
        return 0;
    sl_sign_key_public(&v->sign, mine);
    return sl_quorum_number(&q, mine);
}

/* ---- sealed lockers ---- */

static bool is_it(const struct sl_sealed_locker *l, const struct sl_id *id, uint32_t epoch)
{
    return sl_id_same(&l->locker, id) && l->epoch == epoch;
}

/* An administrator can write any id into a LOCKER entry. So a later locker or a statement, whose
 * id nobody can choose, comes first; then the founding's own entry; then the smaller hash. */
static sl_rc from_journal(struct sl_journal *j, const struct sl_id *locker, uint32_t epoch,
                          struct sl_sealed_locker *ret, struct sl_err *err)
{
    const struct sl_journal_later *later = epoch == 0 ? sl_journal_later(j, locker) : NULL;
    const struct sl_journal_entry *best = NULL;

    if (later != NULL)
        return sl_journal_later_key(j, later, ret, err);
    if (sl_texts_find(j, locker, ret) && is_it(ret, locker, epoch))
        return SL_OK;
    for (const struct sl_journal_entry *e = j->words.at; e < j->words.at + j->words.count; e++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_locker_deed deed;
        struct sl_sealed_locker one;
        if (e->kind != SL_ENTRY_LOCKER || e->trust != SL_TRUST_YES)
            continue;
        SL_TRY(sl_journal_care(j, e, &body, err));
        if (sl_locker_deed_read(sl_buf_view(&body), &deed, NULL) != SL_OK ||
            deed.purpose != SL_LOCKER_REAL || sl_locker_read(deed.sealed, &one, NULL) != SL_OK ||
            !is_it(&one, locker, epoch))
            continue;
        if (sl_journal_is_founding(j, e->session)) {
            *ret = one;
            return SL_OK;
        }
        if (sl_entry_wins_tie(e, best)) {
            best = e;
            *ret = one;
        }
    }
    if (best != NULL)
        return SL_OK;
    SL_TRY(sl_journal_sound(j, err));
    return sl_fail(err, SL_E_MISSING,
                   _("the trustees cannot unlock the requested locker: its encrypted key is "
                     "neither in this key folder nor in the journal"));
}

sl_rc sl_vault_sealed(const struct sl_vault *v, struct sl_journal *j, const struct sl_id *locker,
                      uint32_t epoch, struct sl_sealed_locker *ret, struct sl_err *err)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->sealed[i].len > 0 && sl_id_same(&v->lockers[i].id, locker) &&
            v->lockers[i].epoch == epoch)
            return sl_locker_read(sl_buf_view(&v->sealed[i]), ret, err);
    if (v->test_locker.len > 0 &&
        sl_locker_read(sl_buf_view(&v->test_locker), ret, NULL) == SL_OK &&
        is_it(ret, locker, epoch))
        return SL_OK;
    if (j != NULL)
        return from_journal(j, locker, epoch, ret, err);
    return sl_fail(err, SL_E_MISSING, _("this key folder does not know the requested locker"));
}

/* ---- acceptances ---- */

struct test { /* the test locker and the one request that every acceptance answers */
    struct sl_quorum quorum;
    struct sl_sealed_locker locker;
    struct sl_request request;
};

/* An id is a name; C is what is answered, and the recipient what is opened. */
static bool is_one(const struct sl_sealed_locker *a, const struct sl_sealed_locker *b)
{
    return sl_id_same(&a->locker, &b->locker) || strcmp(a->recipient, b->recipient) == 0 ||
           sl_same(a->c.bytes, b->c.bytes, sizeof a->c.bytes);
}

sl_rc sl_vault_test(const struct sl_vault *v, struct sl_sealed_locker *locker,
                    struct sl_request *request, struct sl_err *err)
{
    struct sl_sealed_locker real;

    SL_TRY(sl_locker_read(sl_buf_view(&v->test_locker), locker, err));
    SL_TRY(sl_request_read(sl_buf_view(&v->test_request), request, err));
    if (!sl_same(request->requester, v->maker, sizeof v->maker))
        return sl_fail(err, SL_E_REFUSED,
                       _("the trustees' shares cannot be tested: the request to unlock the "
                         "trustees' test locker is not from the administrator"));
    for (size_t i = 0; i < v->locker_count; i++) {
        if (v->later[i].is) /* created after the test locker */
            continue;
        SL_TRY(sl_locker_read(sl_buf_view(&v->sealed[i]), &real, err));
        if (is_one(locker, &real))
            return sl_fail(
                err, SL_E_REFUSED,
                _("the trustees' test locker is really locker '%s': nobody should answer the test "
                  "request, because the answers would unlock that real locker"),
                v->lockers[i].alias);
    }
    return SL_OK;
}

static sl_rc read_test(const struct sl_vault *v, struct test *t, struct sl_err *err)
{
    SL_TRY(sl_vault_first_quorum(v, &t->quorum, err));
    SL_TRY(sl_vault_test(v, &t->locker, &t->request, err));
    return sl_request_check(&t->quorum, &t->locker, &t->request, err);
}

sl_rc sl_vault_acceptance(const struct sl_vault *v, struct sl_view answer, unsigned *number,
                          struct sl_err *err)
{
    struct test t;
    struct sl_answer a;

    SL_TRY(read_test(v, &t, err));
    struct sl_asked asked = { &t.quorum, &t.locker, &t.request };
    SL_TRY(sl_answer_read(answer, &a, err));
    SL_TRY(sl_answer_fits(&asked, &a, err));
    if (a.says != SL_ANSWER_SAYS_YES)
        return sl_fail(err, SL_E_REFUSED, _("this trustee's answer is a refusal, not an approval"));
    SL_TRY(sl_answer_true(&asked, &a, err));
    *number = a.number;
    return SL_OK;
}

static void count_one(struct sl_gathering *g, const struct test *t, struct sl_view body)
{
    struct sl_accepted_deed deed;
    struct sl_answer a;

    if (sl_accepted_deed_read(body, &deed, NULL) == SL_OK &&
        sl_answer_read(deed.answer, &a, NULL) == SL_OK)
        (void)sl_gathering_add(g, &t->request, &a, NULL); /* it remembers who lied */
}

/* New trustees have no test locker: each yes to their block was made with its share. */
static sl_rc heirs_accepted(const struct sl_vault *v, const struct sl_journal *j,
                            struct sl_acceptances *ret, struct sl_err *err)
{
    const struct sl_orders *all = sl_journal_orders(j);

    SL_TRY(sl_vault_quorum(v, &ret->quorum, err));
    for (size_t i = 0; i < all->quorum_count; i++)
        if (sl_quorum_same(&all->quorums[i].is, &ret->quorum))
            ret->accepted = all->quorums[i].accepted;
    ret->count = (unsigned)__builtin_popcount(ret->accepted);
    ret->opened = ret->count >= ret->quorum.need;
    return SL_OK;
}

sl_rc sl_vault_acceptances(const struct sl_vault *v, struct sl_journal *j,
                           struct sl_acceptances *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *opened = NULL;
    struct sl_gathering g;
    struct test t;
    sl_rc unread = SL_OK; /* no reason to fail where the others suffice */

    *ret = (struct sl_acceptances){ 0 };
    if (v->heirs.quorum_bytes > 0)
        return heirs_accepted(v, j, ret, err);
    SL_TRY(read_test(v, &t, err));
    ret->quorum = t.quorum;
    SL_TRY(sl_gathering_begin(&t.quorum, &t.locker, &g, err));
    for (size_t i = 0; i < j->words.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
        const struct sl_journal_entry *e = &j->words.at[i];
        if (e->kind != SL_ENTRY_ACCEPTED || e->trust != SL_TRUST_YES)
            continue;
        sl_rc rc = sl_journal_care(j, e, &body, unread == SL_OK ? err : NULL);
        if (rc == SL_OK)
            count_one(&g, &t, sl_buf_view(&body));
        else if (unread == SL_OK)
            unread = rc;
    }
    ret->accepted = g.yes;
    ret->lied = g.false_by & ~g.yes;
    ret->count = (unsigned)__builtin_popcount(g.yes);
    ret->opened = sl_gathering_missing(&g) == 0 && sl_gathering_open(&g, &opened, NULL) == SL_OK;
    return ret->opened ? SL_OK : unread;
}

void sl_vault_doubt(const struct sl_vault *v, struct sl_journal *j, char ret[SL_VAULT_DOUBT])
{
    struct sl_acceptances have = { 0 };

    ret[0] = '\0';
    if (v->quorum_bytes == 0)
        return;
    sl_rc rc = sl_vault_acceptances(v, j, &have, NULL);
    if (rc == SL_OK && have.opened)
        return;
    if (rc != SL_OK)
        (void)snprintf(ret, SL_VAULT_DOUBT, "%s",
                       _("cannot check whether enough trustees can unlock the locker: a keeper "
                         "does not return their answers"));
    else
        (void)snprintf(
            ret, SL_VAULT_DOUBT,
            _("only %u of the %u trustees needed have shown that they can unlock the locker, so it "
              "may never be readable; wait until they run: safelight trustee accept"),
            have.count, have.quorum.need);
}

sl_rc sl_vault_share(const struct sl_vault_open *o, struct sl_share *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;

    if (o->vault->heirs.quorum_bytes > 0 && sl_vault_trustee(o->vault) == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this production has new trustees, and you no longer have a share"));
    SL_TRY(sl_home_share_load(o->home, o->vault, o->words, &bytes, err));
    return sl_share_read(sl_secret_expose(bytes), ret, err);
}
