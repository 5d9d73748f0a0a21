/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a trustee's production, and reads, verifies and describes one request to unlock a locker.
 */
#include "base/message.h"
#include "context/production_state.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "journal/roles.h"
#include "members/identity.h"
#include "members/trusted_entries.h"
#include "requests/internal.h"
#include "trustees/request_subject.h"
#include "trustees/requesters.h"
#include "trustees/trustee_history.h"

void sl_requests_clear(struct desk *d)
{
    sl_askers_clear(&d->askers);
    sl_text_ids_clear(&d->subjects.statements);
    sl_production_state_clear(&d->state);
    sl_vault_open_clear(&d->open);
}

/* The vault is open: what its production says. */
sl_rc sl_requests_load(struct desk *d, bool by_hand, struct sl_err *err)
{
    const struct sl_err *why = &d->state.unread;
    struct sl_err failed = { 0 };

    d->open.people = true;
    const sl_rc rc = sl_production_read(d->sl, &d->open, SL_READ_OR_MAIL, &d->state, &failed);
    d->journal = d->state.journal;
    if (rc != SL_OK && d->state.known == NULL)
        return sl_fail_kind(err, sl_fail(err, rc, "%s", failed.text), failed.kind);
    if (d->journal == NULL && !by_hand)
        return sl_fail_kind(err, sl_fail(err, why->rc, "%s", why->text), why->kind);
    if (d->journal == NULL)
        sl_tell(d->sl, SL_SAY_WARNING, "%s", why->text);
    SL_TRY(sl_vault_quorum(d->open.vault, &d->quorum, err)); /* others may be in force since */
    d->subjects =
        (struct sl_subjects){ .vault = d->open.vault, .quorum = &d->quorum, .askers = &d->askers };
    return sl_askers_look(d->journal, &d->askers, err);
}

sl_rc sl_requests_open(struct sl *sl, const struct sl_home_at *at, bool by_hand, struct desk *d,
                       struct sl_err *err)
{
    *d = (struct desk){ .sl = sl };
    SL_TRY(sl_vault_open_as(sl, at, SL_ROLE_TRUSTEE, &d->open, err));
    return sl_requests_load(d, by_hand, err);
}

/* ---- one request ---- */

/* Everything that a trustee's program checks before it computes anything with C: signature, locker,
 * production, epochs, and the locker's proof. */
sl_rc sl_requests_verify(struct desk *d, struct paper *p, struct sl_view letter, struct sl_err *err)
{
    const struct sl_vault *v = d->open.vault;

    SL_TRY(sl_request_read(sl_buf_view(&p->bytes), &p->request, err));
    if (!sl_same(p->request.production, v->production, sizeof v->production))
        return sl_fail_kind(
            err,
            sl_fail(err, SL_E_REFUSED,
                    _("this request to the trustees belongs to another production")),
            "not-for-me");
    SL_TRY(sl_subject_of(&d->subjects, &p->request, letter, &p->subject, err));
    return sl_request_check(&d->quorum, &p->subject.key, &p->request, err);
}

sl_rc sl_requests_read_entry(struct desk *d, const struct sl_journal_entry *e, struct paper *p,
                             struct sl_err *err)
{

    p->bytes = sl_buf_upto(SL_SLIP_BYTES);
    p->entry = e;
    SL_TRY(sl_journal_body(d->journal, e, &p->bytes, err));
    SL_TRY(sl_requests_verify(d, p, (struct sl_view){ 0 }, err));
    if (!sl_same(p->request.requester, e->says->by.key, sizeof e->says->by.key))
        return sl_fail(err, SL_E_REFUSED,
                       _("this request to the trustees is not valid and may be forged: the request "
                         "and its journal entry are signed with different keys"));
    return SL_OK;
}

/* ---- what was answered before ---- */

/* Answers are sealed to who asked: only the home's note tells the trustee what was said. */
static void show_said(struct desk *d, const struct paper *p, struct sl_request_line *line)
{
    enum sl_said said = SL_SAID_NOTHING;
    struct sl_err why = { 0 };

    if (sl_said_show(&d->open, &p->request, &said, &why) != SL_OK)
        sl_tell(d->sl, SL_SAY_WARNING,
                _("cannot record in the key folder that you have seen this request: %s"), why.text);
    line->said_yes = said == SL_SAID_YES;
    line->said_no = said == SL_SAID_NO;
    line->answered = said != SL_SAID_NOTHING ||
                     sl_believed_mine(d->journal, d->open.vault, SL_ENTRY_ANSWER, p->request.hash);
}

/* ---- showing one ---- */

static unsigned others_of(const struct desk *d, const struct paper *p)
{
    const struct sl_journal_entry *e = NULL;
    unsigned count = 0;

    while ((e = sl_believed(d->journal, SL_ENTRY_REQUEST, e)) != NULL)
        count += e != p->entry && (e->locker >= 0 || p->subject.shown.later) &&
                         e->locker == p->subject.locker &&
                         sl_id_same(&e->says->locker, &p->request.locker)
                     ? 1
                     : 0;
    return count;
}

void sl_requests_describe(struct desk *d, const struct paper *p, struct sl_request_line *line)
{
    struct sl_asker asks;

    *line = (struct sl_request_line){ 0 };
    sl_request_text(&p->request, line->id);
    (void)sl_asker_is_member(d->journal, d->open.vault, &p->request, line->who);
    sl_asker_of(&d->askers, p->request.requester, &asks);
    line->namesakes = asks.namesakes;
    line->named = asks.named;
    line->revoked =
        d->state.known != NULL && sl_journal_revoked(d->state.known, p->request.requester);
    sl_words_of("request", sl_buf_view(&p->bytes), line->words);
    line->locker = p->subject.name;
    line->reason = p->request.reason;
    line->epoch = p->request.locker_epoch;
    if (p->entry != NULL)
        line->claimed = p->entry->claimed;
    line->expires = p->request.expires;
    /* Advice that depends on a clock: without one there is none. */
    line->expired = sl_request_fresh(&p->request, sl_people_now(d->sl), NULL) != SL_OK;
    line->others = others_of(d, p);
    line->need = d->quorum.need;
    line->trustees = d->quorum.count;
    show_said(d, p, line);
}
