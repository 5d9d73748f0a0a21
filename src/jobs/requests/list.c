/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight requests`: lists the requests, texts and motions that wait for a trustee, in one
 * production or in all those of a key folder.
 */
#include <stdlib.h>

#include "base/message.h"
#include "context/quorum.h"
#include "journal/roles.h"
#include "members/identity.h"
#include "members/trusted_entries.h"
#include "publish/trustee_texts.h"
#include "quorum/answer.h"
#include "requests/internal.h"
#include "trustees/motions.h"
#include "trustees/requesters.h"

struct round { /* through the productions of a home */
    struct sl *sl;
    const struct sl_home_at *at;
    bool all; /* not only each person's newest */
    /* All requests come first, then all texts, then all orders: NULL for what was shown. */
    sl_request_each *each;
    sl_request_subject_each *subject; /* instead of `each` */
    sl_text_each *text;
    sl_order_each *order;
    void *who;
    struct sl_secret *words; /* that opened the first one */
    unsigned trusted;        /* productions of which this person is a trustee */
    struct sl_err failed;    /* the first production whose requests are not known */
    bool met;                /* keepers were added: nobody calls them before they were seen */
};

static bool lists_requests(const struct round *r)
{
    return r->each != NULL || r->subject != NULL;
}

/* Whether this person can read a request at all. */
static bool is_for_me(struct desk *d, const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);

    return sl_journal_body(d->journal, e, &body, NULL) != SL_E_REFUSED;
}

/* An entry only claims the hash of its request. Of the author's entries that claim the same hash as
 * `listed`, prefer one that really holds that request, so that junk hides nothing. */
static const struct sl_journal_entry *entry_with_request(struct desk *d,
                                                         const struct sl_journal_entry *listed)
{
    const uint8_t *hash = listed->says->request;
    const struct sl_journal_entry *e = NULL, *best = NULL;

    while ((e = sl_believed_about(d->journal, SL_ENTRY_REQUEST, hash, e)) != NULL) {
        struct paper p = { 0 };
        if (sl_believed_by(e, listed->says->by.key) && sl_entry_wins_tie(e, best) &&
            sl_requests_read_entry(d, e, &p, NULL) == SL_OK &&
            sl_same(p.request.hash, hash, sizeof p.request.hash))
            best = e;
        sl_buf_clear(&p.bytes);
    }
    return best != NULL ? best : listed;
}

static sl_rc list_request(struct desk *d, const struct round *r, const struct sl_asked_row *row,
                          struct sl_err *err)
{
    struct paper p = { 0 };
    struct sl_request_line line;
    struct sl_err why = { 0 };

    sl_rc rc = sl_requests_read_entry(d, entry_with_request(d, row->entry), &p, &why);
    if (rc == SL_OK) {
        sl_requests_describe(d, &p, &line);
        line.production = d->open.vault->alias;
        line.sent = row->sent;
        rc = r->subject != NULL ? r->subject(r->who, &line, &p.subject.shown, err)
                                : r->each(r->who, &line, err);
    } else if (d->quorum.epoch > 0 && !is_for_me(d, row->entry)) {
        rc = SL_OK;                 /* those before were asked */
    } else if (rc != SL_E_SYSTEM) { /* somebody's doing: said, and passed over */
        sl_tell(d->sl, SL_SAY_WARNING, _("a request to the trustees cannot be answered: %s"),
                why.text);
        rc = SL_OK;
    } else {
        (void)sl_fail(err, rc, "%s", why.text);
    }
    sl_buf_clear(&p.bytes);
    return rc;
}

static sl_rc list_all(struct desk *d, const struct round *r, struct sl_err *err)
{
    struct sl_asked_row *rows = NULL;
    size_t count = 0;

    if (sl_vault_trustee(d->open.vault) == 0) /* they were asked before, or will be */
        return SL_OK;
    sl_rc rc = sl_asked_rows(d->journal, SL_ENTRY_REQUEST, r->all, &rows, &count, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = list_request(d, r, &rows[i], err);
    free(rows);
    return rc;
}

static sl_rc list_texts(struct desk *d, const struct round *r, struct sl_err *err)
{
    return sl_text_list(d->sl, &d->open, &d->askers, r->all, r->text, r->who, err);
}

/* Those that a trustee of today can still say yes to, or has to do something for. */
static sl_rc list_if_open(void *who, const struct sl_order_shown *line, struct sl_err *err)
{
    const struct round *r = who;

    return line->mine || (!line->holds && line->why_not[0] == '\0') ? r->order(r->who, line, err)
                                                                    : SL_OK;
}

static sl_rc list_orders(struct desk *d, const struct round *r, struct sl_err *err)
{
    struct round own = *r;

    return sl_order_show_each(&d->open, d->journal, list_if_open, &own, err);
}

static sl_rc list_known(struct round *r, const char *alias, struct desk *d, struct sl_err *err)
{
    struct sl_home_at at = *r->at;

    at.production = alias;
    SL_TRY(sl_vault_open_with(r->sl, &at, r->words, &d->open, err));
    if (r->words == NULL && d->open.words != NULL)
        SL_TRY(sl_secret_copy(sl_secret_expose(d->open.words), &r->words, err));
    if (d->open.vault->role != SL_ROLE_TRUSTEE)
        return SL_OK;
    r->trusted++;
    /* where keepers moved was shown a moment ago: the next command tries it */
    if (!lists_requests(r))
        d->open.tried = UINT32_MAX;
    sl_rc rc = sl_requests_load(d, false, err);
    r->met |= d->open.met_keepers;
    SL_TRY(rc);
    return (lists_requests(r) ? list_all : r->text != NULL ? list_texts : list_orders)(d, r, err);
}

/* Keepers that are away, or a damaged file, hide no other production's requests. */
static sl_rc list_next(void *who, const char *alias, struct sl_err *err)
{
    struct round *r = who;
    struct desk d = { .sl = r->sl };
    struct sl_err why = { 0 };

    sl_rc rc = list_known(r, alias, &d, &why);
    sl_requests_clear(&d);
    if (rc == SL_OK)
        return SL_OK;
    (void)sl_note(&why, rc, _("looking for requests in production '%s'"), alias);
    if (rc != SL_E_RETRY && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return sl_fail(err, rc, "%s", why.text);
    if (r->failed.rc == SL_OK)
        r->failed = why;
    else if (lists_requests(r)) /* said once, not again for its texts */
        sl_tell(r->sl, SL_SAY_WARNING, "%s", why.text);
    return SL_OK;
}

static sl_rc list_home(struct round *r, struct sl_home *home, struct sl_err *err)
{
    SL_TRY(sl_home_productions(home, list_next, r, err));
    r->each = NULL;
    r->subject = NULL;
    if (r->text != NULL && r->met)
        sl_tell(r->sl, SL_SAY_WARNING,
                _("somebody has added keepers that are new to this key folder: check them "
                  "(safelight keeper list); the next command contacts them, and shows the texts "
                  "that are waiting for your signature"));
    else if (r->text != NULL)
        SL_TRY(sl_home_productions(home, list_next, r, err));
    r->text = NULL;
    if (r->order != NULL && !r->met)
        SL_TRY(sl_home_productions(home, list_next, r, err));
    if (r->failed.rc != SL_OK)
        return sl_fail(err, r->failed.rc, "%s", r->failed.text);
    return r->trusted > 0 ? SL_OK : sl_fail(err, SL_E_REFUSED, _("only a trustee can do this"));
}

static sl_rc count_one(void *who, const char *alias, struct sl_err *err)
{
    (void)alias;
    (void)err;
    ++*(unsigned *)who;
    return SL_OK;
}

static sl_rc list_one(struct round *r, struct sl_err *err)
{
    struct desk d = { 0 };
    sl_rc rc = sl_requests_open(r->sl, r->at, false, &d, err);

    if (rc == SL_OK)
        rc = list_all(&d, r, err);
    if (rc == SL_OK && r->text != NULL)
        rc = list_texts(&d, r, err);
    if (rc == SL_OK && r->order != NULL)
        rc = list_orders(&d, r, err);
    sl_requests_clear(&d);
    return rc;
}

static sl_rc list(struct round *r, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    unsigned known = 0;

    if (r->at->production != NULL || r->at->kit != NULL)
        return list_one(r, err);
    SL_TRY(sl_people_home(r->sl, r->at, false, &home, err));
    SL_TRY(sl_home_productions(home, count_one, &known, err));
    sl_rc rc = known > 1 ? list_home(r, home, err) : list_one(r, err);
    sl_secret_free(r->words);
    return rc;
}

sl_rc sl_asked(struct sl *sl, const struct sl_asked_job *job, struct sl_err *err)
{
    struct round r = { .sl = sl,
                       .at = &job->at,
                       .all = !job->newest,
                       .each = job->request,
                       .subject = job->subject,
                       .text = job->text,
                       .order = job->order,
                       .who = job->who };

    return list(&r, err);
}

sl_rc sl_asked_list(struct sl *sl, const struct sl_home_at *at, sl_request_each *each,
                    sl_text_each *text, void *who, struct sl_err *err)
{
    struct round r = { .sl = sl, .at = at, .all = true, .each = each, .text = text, .who = who };

    return list(&r, err);
}

sl_rc sl_asked_newest(struct sl *sl, const struct sl_home_at *at, sl_request_each *each,
                      sl_text_each *text, void *who, struct sl_err *err)
{
    struct round r = { .sl = sl, .at = at, .each = each, .text = text, .who = who };

    return list(&r, err);
}

sl_rc sl_request_list(struct sl *sl, const struct sl_home_at *at, sl_request_each *each, void *who,
                      struct sl_err *err)
{
    return sl_asked_list(sl, at, each, NULL, who, err);
}
