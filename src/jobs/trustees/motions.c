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
#include "context/entry_writer.h"
#include "context/files.h"
#include "context/forward_entries.h"
#include "context/mail_copy.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "journal/roles.h"
#include "members/identity.h"
#include "members/signers_state.h"
#include "signing/signers.h"
#include "trustees/motion_checks.h"
#include "trustees/motion_handover.h"

#define ID_LEAST 6u /* digits that people type */

/* ---- showing ---- */

/* Of the quorum that can still decide it, or of the one that did. */
static unsigned yeses_of(const struct sl_orders *all, const struct sl_journal_order *order,
                         const struct sl_journal_quorum **by)
{
    unsigned most = 0;

    *by = NULL;
    for (size_t i = 0; i < all->quorum_count; i++) {
        unsigned yes = (unsigned)__builtin_popcount(order->yes[i]);
        bool now = (all->now.quorums >> i & 1) != 0;
        if (*by != NULL && (yes < most || (yes == most && !now)))
            continue;
        *by = &all->quorums[i];
        most = yes;
    }
    return most;
}

static void show_maker(const struct sl_ordered_maker *m, struct sl_order_shown *ret)
{
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", m->alias);
    sl_hex_write((struct sl_view){ m->key, sizeof m->key }, ret->key);
    sl_words_of("key", (struct sl_view){ m->key, sizeof m->key }, ret->words);
}

sl_rc sl_order_show(const struct sl_vault_open *o, struct sl_journal *j,
                    const struct sl_journal_order *order, struct sl_order_shown *ret,
                    struct sl_err *err)
{
    const struct sl_orders *all = sl_journal_orders(j);
    const struct sl_journal_quorum *by = NULL;
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_err why = { 0 };

    *ret = (struct sl_order_shown){ .what = order->is.of_trustees ? "trustees" : "maker",
                                    .claimed = order->claimed,
                                    .holds = order->holds,
                                    .revoked = order->revoked,
                                    .yes = yeses_of(all, order, &by) };
    sl_hex_write((struct sl_view){ order->is.hash, sizeof order->is.hash }, ret->id);
    (void)sl_journal_role_of(j, order->by, ret->who);
    if (!order->is.of_trustees)
        show_maker(&order->is.maker, ret);
    if (by == NULL)
        return SL_OK;
    ret->trustees = by->is.count;
    ret->need = sl_voice_need(by->is.need, by->is.count);
    sl_sign_key_public(&o->vault->sign, mine);
    unsigned number = sl_quorum_number(&by->is, mine);
    ret->said_yes = number > 0 && (order->yes[by - all->quorums] >> number & 1) != 0;
    if (!order->holds)
        (void)sl_order_check(j, &order->is, order->backed, &why);
    (void)snprintf(ret->why_not, sizeof ret->why_not, "%s", why.text);
    return order->is.of_trustees ? sl_handing_show(o->vault, j, order, ret, err) : SL_OK;
}

struct listing {
    const struct sl_vault_open *open;
    struct sl_journal *journal;
    sl_order_each *each;
    void *who;
};

static sl_rc show_one(void *who, const struct sl_journal_order *order, struct sl_err *err)
{
    const struct listing *l = who;
    struct sl_order_shown line;

    SL_TRY(sl_order_show(l->open, l->journal, order, &line, err));
    return l->each(l->who, &line, err);
}

sl_rc sl_order_show_each(const struct sl_vault_open *o, struct sl_journal *j, sl_order_each *each,
                         void *who, struct sl_err *err)
{
    return sl_motions_each(j, show_one, &(struct listing){ o, j, each, who }, err);
}

sl_rc sl_order_list(struct sl *sl, const struct sl_home_at *at, sl_order_each *each, void *who,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(sl_vault_open_as(sl, at, 0, &open, err));
    open.people = true;
    SL_TRY(sl_vault_journal_or_mail(sl, &open, &j, err));
    return sl_order_show_each(&open, j, each, who, err);
}

/* ORDER-1: its values make the text that was ordered, byte for byte. */
static sl_rc write_text(struct sl *sl, const struct sl_journal_order *order, const char *out,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ORDER_TEXT_MAX);
    struct sl_quorum_order *is = malloc(sizeof *is); /* some 10 KiB */

    SL_TRY(sl_have(is, err));
    *is = order->is;
    sl_rc rc = sl_quorum_order_write(is, &text, err);
    free(is);
    return rc == SL_OK ? sl_file_write(sl, out, sl_buf_view(&text), err) : rc;
}

sl_rc sl_order_write(struct sl *sl, const struct sl_home_at *at, const char *id, const char *out,
                     struct sl_order_shown *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(journal_order) *order = NULL;

    *ret = (struct sl_order_shown){ 0 };
    if (out != NULL)
        SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_vault_open_as(sl, at, 0, &open, err));
    open.people = true;
    SL_TRY(sl_vault_journal_or_mail(sl, &open, &j, err));
    if (strlen(id) >= ID_LEAST)
        SL_TRY(sl_motion_find(j, id, &order, err));
    if (order == NULL)
        return sl_fail(err, SL_E_MISSING,
                       _("no motion has an id that begins with '%s'\n"
                         "  see: safelight motion"),
                       sl_show(id).text);
    SL_TRY(sl_order_show(&open, j, order, ret, err));
    return out != NULL ? write_text(sl, order, out, err) : SL_OK;
}

/* ---- asking ---- */

static sl_rc say_order(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                       struct sl_view text, struct sl_err *err)
{
    const struct sl_saying says = { .kind = SL_ENTRY_ORDER, .care = text };
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&o->vault->sign, mine);
    if (sl_journal_former_trustee(j, mine)) /* AUTH-6 */
        return sl_fail(err, SL_E_REFUSED,
                       _("other trustees have replaced you, and they would not see a motion from "
                         "this key folder\n"
                         "  call one of them, or anybody else in the production"));
    if (sl_vault_is_revoked(o->vault, j))
        return sl_fail(
            err, SL_E_REFUSED,
            _("the key of this key folder was revoked, so the trustees would not see its motion\n"
              "  call one of them, or anybody else in the production"));
    return sl_announce_with(sl, o, j, &says, err);
}

/* As if somebody had asked for it. */
static sl_rc show_new(const struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_quorum_order *is, struct sl_order_shown *ret,
                      struct sl_err *err)
{
    struct sl_journal_order *order = calloc(1, sizeof *order); /* some 10 KiB */

    SL_TRY(sl_have(order, err));
    order->is = *is;
    sl_rc rc = sl_order_show(o, j, order, ret, err);
    free(order);
    return rc;
}

bool sl_order_wants_backing(const struct sl_vault *v, const struct sl_journal *j,
                            const struct sl_journal_order *known)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    return !known->holds && ((known->revoked && !sl_journal_revoked(j, mine)) ||
                             (!known->backed && sl_journal_in_force(j, mine)));
}

sl_rc sl_order_ask(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                   struct sl_quorum_order *is, bool dry_run, struct sl_order_shown *ret,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ORDER_TEXT_MAX);
    SL_AUTO_FREE(journal_order) *known = NULL;

    SL_TRY(sl_quorum_order_write(is, &text, err));
    SL_TRY(sl_motion_get(j, is->hash, &known, err));
    SL_TRY(sl_order_check(j, is, known != NULL && known->backed, err));
    SL_TRY(known != NULL ? sl_order_show(o, j, known, ret, err) : show_new(o, j, is, ret, err));
    if (known != NULL && !sl_order_wants_backing(o->vault, j, known))
        return SL_OK;
    return dry_run ? SL_OK : say_order(sl, o, j, sl_buf_view(&text), err);
}

struct appointment {
    const uint8_t *key;
    uint8_t hash[SL_SHA256_BYTES];
    bool found;
};

static sl_rc note_appointment(void *who, const struct sl_journal_order *order, struct sl_err *err)
{
    struct appointment *a = who;

    (void)err;
    if (!order->holds || order->is.of_trustees ||
        !sl_same(order->is.maker.key, a->key, sizeof order->is.maker.key))
        return SL_OK;
    memcpy(a->hash, order->is.hash, sizeof a->hash);
    a->found = true;
    return SL_OK;
}

/* Whom trustees ordered already is not asked for again. *ret stays NULL for anybody else. */
static sl_rc find_held(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                       struct sl_journal_order **ret, struct sl_err *err)
{
    struct appointment a = { .key = key };

    SL_TRY(sl_motions_each(j, note_appointment, &a, err));
    return a.found ? sl_motion_get(j, a.hash, ret, err) : SL_OK;
}

sl_rc sl_order_maker(struct sl *sl, const struct sl_order_maker *job, struct sl_order_shown *ret,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(journal_order) *order = NULL;
    struct sl_card_file card;
    struct sl_quorum_order is = { 0 };

    *ret = (struct sl_order_shown){ 0 };
    SL_TRY(sl_card_file_read(sl, job->card, &card, err));
    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &open, err));
    SL_TRY(sl_vault_journal_or_mail(sl, &open, &j, err));

    /* The order follows from the card and the makers of today: asked twice, it is the same. */
    const struct sl_journal_quorum *q = sl_journal_trustees(j);
    memcpy(is.production, open.vault->production, sizeof is.production);
    is.epoch = q != NULL ? q->is.epoch : 0;
    is.maker_count = sl_order_makers(j, is.makers);
    (void)snprintf(is.maker.alias, sizeof is.maker.alias, "%s", card.alias);
    memcpy(is.maker.key, card.card.sign, sizeof is.maker.key);
    SL_TRY(find_held(j, is.maker.key, &order, err));
    if (order != NULL)
        return sl_order_show(&open, j, order, ret, err);
    SL_TRY(sl_order_ask(sl, &open, j, &is, job->dry_run, ret, err));
    if (ret->holds || job->dry_run)
        return SL_OK;
    return sl_fail(err, SL_E_RETRY,
                   _("the motion needs more votes from the trustees: %u of %u have voted for it, "
                     "%u are needed\n"
                     "  call them; each runs: safelight approve %.*s"),
                   ret->yes, ret->trustees, ret->need, SL_REQUEST_ID_SHOW, ret->id);
}

/* ---- a trustee's yes ---- */

static sl_rc say_yes(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     const struct sl_quorum_order *is, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_YES_BYTES_MAX);
    struct sl_saying says = { .kind = SL_ENTRY_YES };
    struct sl_share share = { 0 };
    struct sl_quorum q;

    SL_TRY(sl_vault_quorum(o->vault, &q, err));
    sl_rc rc = sl_vault_share(o, &share, err);
    if (rc == SL_OK)
        rc = sl_yes_write(&q, &share, &o->vault->sign, is->hash, NULL, &body, err);
    sl_share_clear(&share);
    SL_TRY(rc);
    says.care = sl_buf_view(&body);
    return sl_announce_with(sl, o, j, &says, err);
}

/* DEAL-7: who has handed over to new trustees orders no maker any more. */
static sl_rc may_say_yes(struct sl *sl, const struct sl_vault *v, const struct sl_journal *j,
                         const struct sl_journal_order *order, struct sl_err *err)
{
    if (!order->is.of_trustees && sl_handing_is_over(v, j))
        return sl_fail(err, SL_E_REFUSED,
                       _("you cannot vote on this motion, because you have handed over to new "
                         "trustees: only they can appoint an administrator"));
    if (order->holds)
        return SL_OK;
    SL_TRY(sl_order_check_capacity(v, j, &order->is, err));
    sl_order_warn(sl, j, order);
    return order->is.of_trustees ? sl_handing_warn(sl, v, j, &order->is, err) : SL_OK;
}

sl_rc sl_order_answer(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_journal_order *order, const struct sl_answer_job *job,
                      struct sl_answered *ret, struct sl_err *err)
{
    struct sl_order_shown line;

    SL_TRY(sl_order_show(o, j, order, &line, err));
    ret->order = true;
    ret->did = "yes";
    (void)snprintf(ret->line.id, sizeof ret->line.id, "%s", line.id);
    if (job->out != NULL || job->in != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a vote on a motion must go through the journal, not through a file\n"
                         "  run the command again without --in and --out"));
    if (!job->yes)
        return sl_fail(
            err, SL_E_USAGE,
            line.said_yes
                ? _("you have already given your approval, and an approval cannot be revoked")
                : _("to oppose a motion, do nothing: only votes in favour are counted"));
    if (line.holds && order->is.of_trustees)
        return sl_handing_answer(sl, o, j, order, job, &line, ret, err);
    if (!line.holds)
        SL_TRY(sl_order_check(j, &order->is, order->backed, err));
    if (!line.said_yes)
        SL_TRY(may_say_yes(sl, o->vault, j, order, err));
    if (!line.said_yes && job->confirm_order != NULL)
        SL_TRY(job->confirm_order(job->who, &line, err));
    ret->line.said_yes = ret->line.answered = true;
    return line.said_yes ? SL_OK : say_yes(sl, o, j, &order->is, err);
}
