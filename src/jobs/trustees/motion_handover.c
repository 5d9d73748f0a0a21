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
#include "context/entry_writer.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "home/secret_files.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "trustees/motion_checks.h"

void sl_handing_clear(struct sl_handing *h)
{
    sl_dealings_clear(&h->dealings);
    *h = (struct sl_handing){ 0 };
}

/* ---- how far it is ---- */

static unsigned count_of(uint32_t trustees)
{
    return (unsigned)__builtin_popcount(trustees);
}

static uint32_t all_of(unsigned count)
{
    return ((1u << count) - 1) << 1;
}

/* Those who ordered it. */
static const struct sl_journal_quorum *old_of(const struct sl_orders *all,
                                              const struct sl_journal_order *order)
{
    for (size_t i = 0; i < all->quorum_count; i++) {
        const struct sl_journal_quorum *q = &all->quorums[i];
        if (q->is.epoch == order->is.epoch && sl_journal_enough(q, order->yes[i]))
            return q;
    }
    return NULL;
}

static enum sl_handing_next next_of(const struct sl_orders *all, const struct sl_handing *h)
{
    for (size_t i = 1; i < all->quorum_count; i++)
        if (sl_same(all->quorums[i].cited, h->heirs.cited, sizeof h->heirs.cited))
            return SL_HANDING_DONE;
    if (h->heirs.accepted == all_of(h->order->is.count))
        return SL_HANDING_OVER;
    return h->dealings.false_by != 0 || sl_dealings_missing(&h->dealings) != 0 ? SL_HANDING_DEAL
                                                                               : SL_HANDING_ACCEPT;
}

/* One dealing more. What is false is remembered with the name of who dealt it. */
static sl_rc add(struct sl_handing *h, struct sl_journal *j, const struct sl_journal_entry *e,
                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    unsigned by = sl_quorum_number(&h->old->is, e->says->by.key);
    uint32_t before = h->dealings.false_by;
    struct sl_err why = { 0 };

    if (by == 0)
        return SL_OK;
    sl_rc rc = sl_journal_care(j, e, &care, &why);
    if (rc == SL_OK)
        rc = sl_dealings_add(&h->dealings, by, sl_buf_view(&care), &why);
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (h->dealings.false_by != before && h->lie[0] == '\0')
        (void)snprintf(h->lie, sizeof h->lie,
                       _("trustee '%s' sent invalid data for making the new trustees' shares: %s"),
                       h->old->aliases[by - 1], why.text);
    return SL_OK;
}

sl_rc sl_handing_look(struct sl_journal *j, const struct sl_journal_order *order,
                      struct sl_age_identity *person, struct sl_handing *ret, struct sl_err *err)
{
    const struct sl_orders *all = sl_journal_orders(j);
    const struct sl_journal_entry *e = NULL;
    struct sl_quorum block;

    *ret = (struct sl_handing){ .order = order, .old = old_of(all, order) };
    if (!order->holds || ret->old == NULL)
        return SL_OK;
    SL_TRY(sl_dealings_begin(&order->is, &ret->old->is, person, &ret->dealings, err));
    while ((e = sl_believed_about(j, SL_ENTRY_DEALT, order->is.hash, e)) != NULL)
        SL_TRY(add(ret, j, e, err));
    const bool dealt = sl_dealings_block(&ret->dealings, &block, NULL) == SL_OK;
    SL_TRY(sl_handover_block(j, order, dealt ? &block : NULL, &ret->heirs, &ret->settled, err));
    if (ret->settled)
        ret->lie[0] = '\0';
    ret->next = next_of(all, ret);
    return SL_OK;
}

/* ---- showing ---- */

static unsigned number_in(const struct sl_journal_quorum *q, const struct sl_vault *v)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    return q != NULL ? sl_quorum_number(&q->is, mine) : 0;
}

/* The number that an order gives this home's person; 0: none. */
static unsigned number_among_new(const struct sl_quorum_order *is, const struct sl_vault *v)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    for (unsigned i = 0; i < is->count; i++)
        if (sl_same(is->trustees[i].card.sign, mine, sizeof mine))
            return i + 1;
    return 0;
}

static uint32_t handed_by(const struct sl_orders *all, const struct sl_handing *h)
{
    return h->old != NULL ? h->heirs.handed[h->old - all->quorums] : 0;
}

/* Of whom something is awaited: new trustees where they are to accept, else old ones. */
static uint32_t awaited(const struct sl_orders *all, const struct sl_handing *h)
{
    switch (h->next) {
    case SL_HANDING_DEAL: return sl_dealings_missing(&h->dealings);
    case SL_HANDING_ACCEPT: return all_of(h->order->is.count) & ~h->heirs.accepted;
    case SL_HANDING_OVER: return h->old != NULL ? all_of(h->old->is.count) & ~handed_by(all, h) : 0;
    default: return 0;
    }
}

static void name_awaited(const struct sl_handing *h, uint32_t who, struct sl_order_shown *ret)
{
    size_t used = 0;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX && used < sizeof ret->waits_for; i++)
        if ((who >> i & 1) != 0)
            used += (size_t)snprintf(
                ret->waits_for + used, sizeof ret->waits_for - used, "%s%s", used > 0 ? " " : "",
                h->next == SL_HANDING_ACCEPT ? h->order->is.trustees[i - 1].alias
                                             : h->old->aliases[i - 1]);
}

static sl_rc show_newcomer(const struct sl_ordered_trustee *t, bool accepted,
                           struct sl_order_newcomer *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CARD_BYTES_MAX);

    *ret = (struct sl_order_newcomer){ .accepted = accepted };
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", t->alias);
    SL_TRY(sl_person_card_write(&t->card, &bytes, err));
    sl_words_of("card", sl_buf_view(&bytes), ret->words);
    return SL_OK;
}

sl_rc sl_handing_show(const struct sl_vault *v, struct sl_journal *j,
                      const struct sl_journal_order *order, struct sl_order_shown *ret,
                      struct sl_err *err)
{
    static const char *const names[] = { "yes", "deal", "accept", "hand-over", "done" };
    const struct sl_orders *all = sl_journal_orders(j);
    const struct sl_journal_quorum *today = sl_journal_trustees(j);
    SL_AUTO_CLEAR(handing) h = { 0 };

    static_assert(sizeof ret->newcomers / sizeof *ret->newcomers == SL_TRUSTEES_MAX,
                  "the public face has room for every trustee");
    SL_TRY(sl_handing_look(j, order, NULL, &h, err));
    ret->next = names[h.next];
    ret->quorum = order->is.need;
    ret->quorum_before = h.old != NULL ? h.old->is.need : today != NULL ? today->is.need : 0;
    ret->newcomer_count = order->is.count;
    for (unsigned i = 0; i < order->is.count; i++)
        SL_TRY(show_newcomer(&order->is.trustees[i], (h.heirs.accepted >> (i + 1) & 1) != 0,
                             &ret->newcomers[i], err));
    if (h.next == SL_HANDING_YES)
        return SL_OK;
    uint32_t who = awaited(all, &h);
    unsigned mine =
        h.next == SL_HANDING_ACCEPT ? number_among_new(&order->is, v) : number_in(h.old, v);
    name_awaited(&h, who, ret);
    ret->mine = mine > 0 && (who >> mine & 1) != 0;
    (void)snprintf(ret->why_not, sizeof ret->why_not, "%s", h.lie);
    return SL_OK;
}

/* ---- dealing ---- */

static sl_rc deal(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                  const struct sl_handing *h, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_DEALING_BYTES_MAX);
    struct sl_saying says = { .kind = SL_ENTRY_DEALT };
    struct sl_share share = { 0 };

    sl_rc rc = sl_vault_share(o, &share, err);
    if (rc == SL_OK)
        rc = sl_dealing_write(&h->order->is, &h->old->is, &share, &body, err);
    sl_share_clear(&share);
    SL_TRY(rc);
    says.care = sl_buf_view(&body);
    return sl_announce_with(sl, o, j, &says, err);
}

/* ---- handing over ---- */

/* What this home handed over to is noted before it is said: keepers may hide it later, and a second
 * block would make two quorums. */
static sl_rc note_block(const struct sl_vault_open *o, const struct sl_quorum *block,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_QUORUM_BYTES_MAX);
    SL_AUTO_FREE(secret) *noted = NULL;
    char name[SL_DRAWER_NAME_MAX + 1];
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_drawer_name(o->vault, "h-", "handed over", o->vault->production, name, err));
    SL_TRY(sl_quorum_write(block, &bytes, err));
    sl_sha256_of(sl_buf_view(&bytes), hash);
    sl_rc rc = sl_drawer_get(o->home, o->vault, SL_DRAWER_ASKED, name, &noted, err);
    if (rc == SL_E_MISSING)
        return sl_drawer_put(o->home, o->vault, SL_DRAWER_ASKED, name,
                             (struct sl_view){ hash, sizeof hash }, err);
    SL_TRY(rc);
    struct sl_view had = sl_secret_expose(noted);
    if (had.len == sizeof hash && sl_same(had.at, hash, sizeof hash))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("you cannot approve this motion: you have already handed over your role as "
                     "trustee to different new trustees, and cannot hand over twice"));
}

static uint32_t handed_elsewhere(const struct sl_journal *j, const struct sl_journal_quorum *by,
                                 const struct sl_journal_quorum *but)
{
    return sl_handover_elsewhere(j, (size_t)(by - sl_journal_orders(j)->quorums), but);
}

bool sl_handing_is_over(const struct sl_vault *v, const struct sl_journal *j)
{
    const struct sl_journal_quorum *today = sl_journal_trustees(j);
    unsigned mine = number_in(today, v);

    return mine > 0 && (handed_elsewhere(j, today, NULL) >> mine & 1) != 0;
}

struct warning {
    struct sl *sl;
    const struct sl_quorum_order *is;
    size_t quorum;
    unsigned mine;
};

static sl_rc warn_if_left_out(void *who, const struct sl_journal_order *other, struct sl_err *err)
{
    const struct warning *w = who;
    bool named =
        other->is.of_trustees || other->holds || (other->yes[w->quorum] >> w->mine & 1) == 0;

    (void)err;
    for (size_t k = 0; k < w->is->maker_count && !named; k++)
        named = sl_same(w->is->makers[k].key, other->is.maker.key, sizeof other->is.maker.key);
    if (!named)
        sl_tell(w->sl, SL_SAY_WARNING,
                _("you voted for '%s' as administrator, but this motion leaves them out of its "
                  "list of administrators: continue only if the other trustees tell you that they "
                  "will not vote for '%s'"),
                other->is.maker.alias, other->is.maker.alias);
    return SL_OK;
}

/* The others can still make a maker of whom this trustee wanted, and the new trustees would have
 * none. Nobody takes a yes back, so this cannot be refused for ever: they speak about it. */
sl_rc sl_handing_warn(struct sl *sl, const struct sl_vault *v, const struct sl_journal *j,
                      const struct sl_quorum_order *is, struct sl_err *err)
{
    const struct sl_journal_quorum *today = sl_journal_trustees(j);
    struct warning w = { sl, is, (size_t)(today - sl_journal_orders(j)->quorums),
                         number_in(today, v) };

    return w.mine > 0 ? sl_motions_each(j, warn_if_left_out, &w, err) : SL_OK;
}

/* DEAL-7 */
static sl_rc may_hand_over(struct sl *sl, const struct sl_vault *v, struct sl_journal *j,
                           const struct sl_handing *h, struct sl_err *err)
{
    uint32_t others = handed_elsewhere(j, h->old, &h->heirs);

    if ((others >> number_in(h->old, v) & 1) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("you cannot approve this motion: you have already handed over your role "
                         "as trustee to different new trustees, and cannot hand over twice"));
    if (sl_order_lacks_maker(j, &h->order->is))
        return sl_fail(
            err, SL_E_REFUSED,
            _("this motion to replace the trustees is out of date: it does not list every current "
              "administrator: propose the new trustees again with: safelight motion trustees"));
    SL_TRY(sl_handing_warn(sl, v, j, &h->order->is, err));
    if (others != 0)
        sl_tell(sl, SL_SAY_WARNING,
                _("%u of the trustees have begun to hand over to different new trustees than this "
                  "motion names: speak with all of them before you approve"),
                count_of(others));
    return SL_OK;
}

static sl_rc hand_over(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                       const struct sl_handing *h, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_YES_BYTES_MAX);
    struct sl_saying says = { .kind = SL_ENTRY_YES };
    struct sl_share share = { 0 };

    sl_rc rc = sl_vault_share(o, &share, err);
    if (rc == SL_OK)
        rc = sl_yes_write(&h->old->is, &share, &o->vault->sign, h->order->is.hash, &h->heirs.is,
                          &body, err);
    sl_share_clear(&share);
    SL_TRY(rc);
    SL_TRY(note_block(o, &h->heirs.is, err));
    says.care = sl_buf_view(&body);
    return sl_announce_with(sl, o, j, &says, err);
}

/* ---- approve ---- */

static sl_rc nothing_to_do(const struct sl_handing *h, const struct sl_order_shown *line,
                           struct sl_err *err)
{
    if (h->lie[0] != '\0')
        return sl_fail(err, SL_E_REFUSED,
                       _("%s\n"
                         "  propose the new trustees again, and choose other trustees to pass "
                         "their shares on, with --dealers"),
                       h->lie);
    return sl_fail(err, SL_E_RETRY,
                   h->next == SL_HANDING_ACCEPT
                       ? _("there is nothing for you to do yet: these people must still run "
                           "`safelight trustee accept`: %s")
                       : _("there is nothing for you to do: the motion is waiting for %s"),
                   line->waits_for);
}

sl_rc sl_handing_answer(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_journal_order *order, const struct sl_answer_job *job,
                        const struct sl_order_shown *line, struct sl_answered *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(handing) h = { 0 };

    SL_TRY(sl_handing_look(j, order, NULL, &h, err));
    unsigned mine = number_in(h.old, o->vault);
    bool handed = mine > 0 && (handed_by(sl_journal_orders(j), &h) >> mine & 1) != 0;
    if (h.next == SL_HANDING_DONE || handed) {
        ret->did = "nothing";
        ret->line.answered = true;
        return SL_OK;
    }
    if (!line->mine || h.next == SL_HANDING_ACCEPT || h.lie[0] != '\0')
        return nothing_to_do(&h, line, err);
    if (h.next == SL_HANDING_OVER)
        SL_TRY(may_hand_over(sl, o->vault, j, &h, err));
    if (job->confirm_order != NULL)
        SL_TRY(job->confirm_order(job->who, line, err));
    ret->did = h.next == SL_HANDING_DEAL ? "dealt" : "handed-over";
    sl_rc rc = h.next == SL_HANDING_DEAL ? deal(sl, o, j, &h, err) : hand_over(sl, o, j, &h, err);
    ret->line.answered = rc == SL_OK || rc == SL_E_RETRY;
    return rc;
}
