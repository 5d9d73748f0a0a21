/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `motion trustees` command: proposes a motion to replace the trustees. The later steps of the
 * old and new trustees are in motion_handover.c and motion_new_share.c.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "context/mail_copy.h"
#include "members/identity.h"
#include "trustees/motion_checks.h"
#include "trustees/motion_handover.h"

struct asking {
    const struct sl_order_trustees *job;
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_quorum_order is;
    struct sl_journal_order known; /* the same, if it was asked for before */
    bool is_known;
};

static void asking_clear(struct asking *a)
{
    sl_journal_free(a->journal);
    sl_vault_open_clear(&a->open);
}

/* ---- who deals ---- */

static int64_t last_heard(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    int64_t last = INT64_MIN;

    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_journal_session s = sl_session_at(j, i);
        if (s.newest != SIZE_MAX && sl_entry_at(j, s.newest).claimed > last &&
            sl_same(s.explained.author, key, SL_SIGN_PUBLIC_BYTES))
            last = sl_entry_at(j, s.newest).claimed;
    }
    return last;
}

/* Those who spoke last are there, as far as anybody knows. */
static uint32_t heard_last(const struct sl_journal *j, const struct sl_quorum *q)
{
    uint32_t dealers = 0;

    for (unsigned n = 0; n < q->need; n++) {
        unsigned best = 0;
        for (unsigned i = 1; i <= q->count; i++)
            if ((dealers >> i & 1) == 0 &&
                (best == 0 || last_heard(j, q->keys[i - 1]) > last_heard(j, q->keys[best - 1])))
                best = i;
        dealers |= 1u << best;
    }
    return dealers;
}

static sl_rc read_dealers(const char *typed, const struct sl_journal_quorum *q, uint32_t *ret,
                          struct sl_err *err)
{
    struct sl_view rest = sl_view_of(typed);

    *ret = 0;
    while (rest.len > 0) {
        struct sl_view name = sl_view_until(&rest, ',');
        unsigned found = 0;
        for (unsigned i = 0; i < q->is.count; i++)
            if (sl_view_is(name, q->aliases[i]))
                found = i + 1;
        if (found == 0 || (*ret >> found & 1) != 0)
            return sl_fail(err, SL_E_USAGE,
                           _("--dealers must list the current trustees who will pass their shares "
                             "on, each only once: '%s'"),
                           sl_show(typed).text);
        *ret |= 1u << found;
    }
    if ((unsigned)__builtin_popcount(*ret) != q->is.need)
        return sl_fail(err, SL_E_USAGE,
                       _("--dealers must list exactly %u trustees, as many as are needed to unlock "
                         "a locker: they will pass their shares on to the new trustees"),
                       q->is.need);
    return SL_OK;
}

/* ---- the order ---- */

static sl_rc read_cards(struct sl *sl, const struct sl_order_trustees *job,
                        struct sl_quorum_order *is, struct sl_err *err)
{
    if (job->card_count == 0 || job->card_count > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_USAGE, _("name the contact files of 1 to %u new trustees"),
                       SL_TRUSTEES_MAX);
    if (job->quorum < 2 || job->quorum > job->card_count)
        return sl_fail(err, SL_E_USAGE,
                       _("specify how many of these %zu trustees (at least 2) are needed to unlock "
                         "a locker: --quorum T"),
                       job->card_count);
    is->of_trustees = true;
    is->need = (uint8_t)job->quorum;
    is->count = (uint8_t)job->card_count;
    for (size_t i = 0; i < job->card_count; i++) {
        struct sl_card_file card;
        SL_TRY(sl_card_file_read(sl, job->cards[i], &card, err));
        (void)snprintf(is->trustees[i].alias, sizeof is->trustees[i].alias, "%s", card.alias);
        is->trustees[i].card = card.card;
    }
    return SL_OK;
}

/* The founding's maker has no name in the journal, and every order wants the same one. */
static void name_makers(const struct sl_journal *j, struct sl_quorum_order *is)
{
    const struct sl_orders *all = sl_journal_orders(j);

    is->maker_count = sl_order_makers(j, is->makers);
    for (size_t i = 0; i < is->maker_count; i++)
        for (size_t k = 0; k < all->maker_count; k++)
            if (sl_same(is->makers[i].key, all->makers[k], sizeof is->makers[i].key))
                (void)snprintf(is->makers[i].alias, sizeof is->makers[i].alias, "%s",
                               k > 0 ? all->aliases[k] : "maker");
}

static bool same_newcomers(const struct sl_quorum_order *a, const struct sl_quorum_order *b)
{
    bool same = b->of_trustees && a->need == b->need && a->count == b->count;

    for (unsigned i = 0; i < a->count && same; i++)
        same = sl_same(a->trustees[i].card.sign, b->trustees[i].card.sign,
                       sizeof a->trustees[i].card.sign);
    return same;
}

static unsigned progress(const struct sl_journal_order *order)
{
    return order->holds ? 3 : order->backed ? 2 : order->revoked ? 0 : 1;
}

/* The same words again go on with what was asked for, whoever was heard of meanwhile. */
static sl_rc note_if_same(void *who, const struct sl_journal_order *order, struct sl_err *err)
{
    struct asking *a = who;
    const bool dealers = a->job->dealers == NULL || order->is.dealers == a->is.dealers;
    const bool today =
        order->is.epoch == a->is.epoch && sl_order_names_makers(a->journal, &order->is);

    (void)err;
    if (!same_newcomers(&a->is, &order->is) || !(order->holds || (dealers && today)))
        return SL_OK;
    /* Anybody can copy the cards into another motion: the one that came furthest is meant. */
    if (!a->is_known || progress(order) >= progress(&a->known))
        a->known = *order;
    a->is_known = true;
    return SL_OK;
}

static sl_rc how_far(const struct sl_order_shown *line, struct sl_err *err)
{
    if (strcmp(line->next, "done") == 0)
        return SL_OK;
    if (!line->holds)
        return sl_fail(err, SL_E_RETRY,
                       _("the motion needs more votes from the trustees: %u of %u have voted for "
                         "it, %u are needed\n"
                         "  call them; each runs: safelight approve %.*s"),
                       line->yes, line->trustees, line->need, SL_REQUEST_ID_SHOW, line->id);
    return sl_fail(err, SL_E_RETRY, _("the motion has passed, and is waiting for %s"),
                   line->waits_for);
}

static sl_rc ask(struct sl *sl, struct asking *a, struct sl_order_shown *ret, struct sl_err *err)
{
    SL_TRY(sl_vault_open_as(sl, &a->job->at, 0, &a->open, err));
    SL_TRY(sl_vault_journal_or_mail(sl, &a->open, &a->journal, err));
    const struct sl_journal_quorum *q = sl_journal_trustees(a->journal);
    if (q == NULL)
        return sl_fail(err, SL_E_REFUSED, _("this production has no trustees to vote on a motion"));
    memcpy(a->is.production, a->open.vault->production, sizeof a->is.production);
    a->is.epoch = q->is.epoch;
    name_makers(a->journal, &a->is);
    if (a->job->dealers != NULL)
        SL_TRY(read_dealers(a->job->dealers, q, &a->is.dealers, err));
    else
        a->is.dealers = heard_last(a->journal, &q->is);
    SL_TRY(sl_journal_sound(a->journal, err));
    SL_TRY(sl_motions_each(a->journal, note_if_same, a, err));
    if (a->is_known)
        a->is = a->known.is;
    SL_TRY(a->is_known && !sl_order_wants_backing(a->open.vault, a->journal, &a->known)
               ? sl_order_show(&a->open, a->journal, &a->known, ret, err)
               : sl_order_ask(sl, &a->open, a->journal, &a->is, a->job->dry_run, ret, err));
    return a->job->dry_run ? SL_OK : how_far(ret, err);
}

sl_rc sl_order_trustees(struct sl *sl, const struct sl_order_trustees *job,
                        struct sl_order_shown *ret, struct sl_err *err)
{
    struct asking a = { .job = job };

    *ret = (struct sl_order_shown){ 0 };
    sl_rc rc = read_cards(sl, job, &a.is, err);
    if (rc == SL_OK)
        rc = ask(sl, &a, ret, err);
    asking_clear(&a);
    return rc;
}
