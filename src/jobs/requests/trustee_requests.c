/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The trustee's side of unlocking: lists the requests with their authors and reasons, and writes a
 * signed approval or refusal to the journal or to a file.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/entry_writer.h"
#include "context/files.h"
#include "context/forward_entries.h"
#include "context/production_state.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "format/control_bodies.h"
#include "journal/roles.h"
#include "members/identity.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "publish/joint_letter_trustee.h"
#include "publish/trustee_texts.h"
#include "quorum/answer.h"
#include "trustees/motions.h"
#include "trustees/request_choice.h"
#include "trustees/request_subject.h"
#include "trustees/requesters.h"
#include "trustees/trustee_history.h"

struct desk { /* a trustee at work */
    struct sl *sl;
    struct sl_vault_open open;
    struct sl_journal *journal;       /* NULL: no keeper answered */
    struct sl_production_state state; /* owns the journal */
    struct sl_quorum quorum;
    struct sl_askers askers;
    struct sl_subjects subjects;
};

static void desk_clear(struct desk *d)
{
    sl_askers_clear(&d->askers);
    sl_text_ids_clear(&d->subjects.statements);
    sl_production_state_clear(&d->state);
    sl_vault_open_clear(&d->open);
}

/* The vault is open: what its production says. */
static sl_rc desk_lay(struct desk *d, bool by_hand, struct sl_err *err)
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

static sl_rc desk_open(struct sl *sl, const struct sl_home_at *at, bool by_hand, struct desk *d,
                       struct sl_err *err)
{
    *d = (struct desk){ .sl = sl };
    SL_TRY(sl_vault_open_as(sl, at, SL_ROLE_TRUSTEE, &d->open, err));
    return desk_lay(d, by_hand, err);
}

/* ---- one request ---- */

struct paper { /* a request at hand, and the locker it is about, as the trustee knows it */
    struct sl_request request;
    struct sl_subject subject;
    struct sl_buf bytes;
    const struct sl_journal_entry *entry; /* NULL: it came by hand */
    /* it is no request: `entry` asks for a text to be signed (publish/trustee_texts.h) */
    bool text;
};

/* Everything that a trustee's program checks before it computes anything with C: signature, locker,
 * production, epochs, and the locker's proof. */
static sl_rc judge(struct desk *d, struct paper *p, struct sl_view letter, struct sl_err *err)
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

static sl_rc from_journal(struct desk *d, const struct sl_journal_entry *e, struct paper *p,
                          struct sl_err *err)
{

    p->bytes = sl_buf_upto(SL_SLIP_BYTES);
    p->entry = e;
    SL_TRY(sl_journal_body(d->journal, e, &p->bytes, err));
    SL_TRY(judge(d, p, (struct sl_view){ 0 }, err));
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

static void show(struct desk *d, const struct paper *p, struct sl_request_line *line)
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

/* ---- requests ---- */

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
            from_journal(d, e, &p, NULL) == SL_OK &&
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

    sl_rc rc = from_journal(d, entry_with_request(d, row->entry), &p, &why);
    if (rc == SL_OK) {
        show(d, &p, &line);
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
    sl_rc rc = desk_lay(d, false, err);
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
    desk_clear(&d);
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
    sl_rc rc = desk_open(r->sl, r->at, false, &d, err);

    if (rc == SL_OK)
        rc = list_all(&d, r, err);
    if (rc == SL_OK && r->text != NULL)
        rc = list_texts(&d, r, err);
    if (rc == SL_OK && r->order != NULL)
        rc = list_orders(&d, r, err);
    desk_clear(&d);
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

/* ---- finding the one that is meant ---- */

struct meant { /* requests that a typed beginning may mean, in one way of reading it */
    unsigned count;
    char hash[SL_REQUEST_ID_TEXT];        /* of the last one */
    const struct sl_journal_entry *entry; /* of that one, where it can be answered */
};

struct search {
    const char *typed;
    struct meant by_hash, by_id; /* by_id: what its author called it, as older versions showed */
};

static void add_meant(struct meant *m, const char *hash, const struct sl_journal_entry *entry)
{
    if (m->count == 0 || strcmp(m->hash, hash) != 0) {
        m->count++;
        m->entry = NULL;
        (void)snprintf(m->hash, sizeof m->hash, "%s", hash);
    }
    if (entry != NULL)
        m->entry = entry;
}

static bool begins(const char *text, const char *with)
{
    return strncmp(text, with, strlen(with)) == 0;
}

/* One that was shown here counts, even if it is gone: its author may have put another in its place,
 * and a short beginning is soon made to fit. */
static void add_shown(void *who, const char *hash, const char *id)
{
    struct search *s = who;

    if (begins(hash, s->typed))
        add_meant(&s->by_hash, hash, NULL);
    if (begins(id, s->typed))
        add_meant(&s->by_id, hash, NULL);
}

/* The ID of a text is its SHA-256. */
static void add_text(const struct sl_journal_entry *e, struct search *s)
{
    char hash[SL_REQUEST_ID_TEXT] = "";

    sl_hex_write((struct sl_view){ e->says->request, sizeof e->says->request }, hash);
    if (begins(hash, s->typed))
        add_meant(&s->by_hash, hash, e);
}

/* An ID is its author's choice: what nobody believes any more speaks against it, too. */
static void add_request(struct desk *d, const struct sl_journal_entry *e, struct search *s)
{
    bool counts = e->trust == SL_TRUST_YES;
    char hash[SL_REQUEST_ID_TEXT], id[SL_FOLDER_TEXT];
    struct paper p = { 0 };

    if (e->kind == SL_ENTRY_REQUEST && from_journal(d, e, &p, NULL) == SL_OK) {
        sl_request_text(&p.request, hash);
        sl_id_text(&p.request.id, id);
        if (counts && begins(hash, s->typed))
            add_meant(&s->by_hash, hash, e);
        if (begins(id, s->typed))
            add_meant(&s->by_id, hash, counts ? e : NULL);
    }
    sl_buf_clear(&p.bytes);
}

static sl_rc find_by_id(struct desk *d, const char *id, struct paper *p, struct sl_err *err)
{
    const struct sl_journal_entry *text = NULL;
    struct search s = { .typed = id };

    if (strlen(id) < SL_REQUEST_ID_MIN || strspn(id, "0123456789abcdef") != strlen(id))
        return sl_fail(err, SL_E_USAGE,
                       _("select a request by the first %u or more characters of its id, as "
                         "`safelight requests` shows it"),
                       SL_REQUEST_ID_MIN);
    SL_TRY(sl_said_list(&d->open, add_shown, &s, err));
    for (size_t i = 0; i < d->journal->words.count; i++)
        add_request(d, &d->journal->words.at[i], &s);
    while ((text = sl_believed(d->journal, SL_ENTRY_TEXT, text)) != NULL)
        add_text(text, &s);
    const struct meant *m = s.by_hash.count > 0 ? &s.by_hash : &s.by_id;
    if (m->count > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("more than one current or earlier request begins with '%s'\n"
                         "  use the id shown by: safelight requests"),
                       id);
    if (m->entry == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("no request that can be answered begins with '%s'\n  see: safelight requests"), id);
    p->entry = m->entry;
    p->text = m->entry->kind == SL_ENTRY_TEXT;
    return p->text ? SL_OK : from_journal(d, m->entry, p, err);
}

static sl_rc from_text(struct desk *d, const struct sl_answer_job *job, struct paper *p,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_POST_INPUT_MAX);
    char who[SL_ALIAS_MAX + 1], words[SL_WORDS_BYTES];

    p->bytes = sl_buf_upto(SL_POST_TEXT_MAX);
    SL_TRY(sl_file_read(d->sl, job->in, _("text of this kind"), &letter, err));
    size_t index = 0;
    SL_TRY(sl_request_choose(d->sl, job->id, sl_buf_view(&letter), &index, err));
    SL_TRY(sl_file_post_at(job->in, sl_buf_view(&letter), SL_POST_REQUEST, index, &p->bytes, err));
    sl_rc rc = judge(d, p, sl_buf_view(&letter), err);
    if (rc == SL_E_BROKEN)
        rc = SL_E_USAGE;
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading '%s'"), sl_show(job->in).text);
    if (job->yes)
        SL_TRY(sl_asker_may_ask(&d->state, &p->request, job->vouch, err));
    if (sl_asker_is_member(d->journal, d->open.vault, &p->request, who) || job->vouch || !job->yes)
        return SL_OK; /* a no reveals nothing, whoever asked */
    sl_words_of("request", sl_buf_view(&p->bytes), words);
    return sl_fail(err, SL_E_REFUSED,
                   _("this request is signed with a key that this key folder does not know\n"
                     "  compare this verification code aloud with the requester: %s\n"
                     "  if it matches, add --vouch"),
                   words);
}

/* ---- answering ---- */

static sl_rc make_answer(struct desk *d, const struct paper *p, bool yes, struct sl_answer *ret,
                         struct sl_err *err)
{
    const struct sl_asked asked = { &d->quorum, &p->subject.key, &p->request };
    struct sl_share share = { 0 };

    sl_rc rc = sl_vault_share(&d->open, &share, err);
    if (rc == SL_OK)
        rc = yes ? sl_answer_yes(&asked, &share, &d->open.vault->sign, NULL, ret, err)
                 : sl_answer_no(&asked, share.number, &d->open.vault->sign, NULL, ret, err);
    sl_share_clear(&share);
    return rc;
}

static sl_rc give(struct desk *d, const struct paper *p, const struct sl_answer *a, const char *out,
                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(4096), care = sl_buf_upto(4096);
    struct sl_age_recipient to;
    struct sl_answer_care about;
    struct sl_view bytes = { a->bytes, sizeof a->bytes };
    struct sl_saying says = { .kind = SL_ENTRY_ANSWER, .body = bytes, .to = &to, .to_count = 1 };

    SL_TRY(sl_age_recipient_read(sl_view_of(p->request.recipient), &to, err));
    if (out != NULL) {
        SL_TRY(sl_age_seal(&to, 1, bytes, &sealed, err));
        return sl_file_post_write(d->sl, out, SL_POST_ANSWER, sl_buf_view(&sealed), err);
    }
    memcpy(about.request, p->request.hash, sizeof about.request);
    memcpy(about.mark, a->mark, sizeof about.mark);
    SL_TRY(sl_answer_care_write(&about, &care, err));
    says.care = sl_buf_view(&care);
    return sl_announce_with(d->sl, &d->open, d->journal, &says, err);
}

static sl_rc by_hand(sl_rc rc, const struct sl_answer_job *job, const char *id, struct sl_err *err)
{
    char how[160];

    (void)snprintf(
        how, sizeof how,
        _("or answer offline: run safelight %s %.*s --out FILE, and send FILE to the requester"),
        job->yes ? "approve" : "refuse", SL_REQUEST_ID_SHOW, id);
    return sl_onward_by_hand(rc, how, err);
}

static sl_rc answer(struct desk *d, const struct sl_answer_job *job, struct paper *p,
                    struct sl_answered *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal_order) *order = NULL;
    struct sl_answer a;

    if (job->out == NULL) /* it goes into the journal, which is there then */
        SL_TRY(sl_journal_read_newest(d->journal, &d->open.voice, err));
    if (job->in == NULL && strlen(job->id) >= SL_REQUEST_ID_MIN)
        SL_TRY(sl_motion_find(d->journal, job->id, &order, err));
    if (order != NULL)
        return sl_order_answer(d->sl, &d->open, d->journal, order, job, ret, err);
    if (sl_text_by_hand(job))
        return sl_text_answer(d->sl, &d->open, &d->askers, NULL, job, ret, err);
    SL_TRY(job->in != NULL ? from_text(d, job, p, err) : find_by_id(d, job->id, p, err));
    if (p->text)
        return sl_text_answer(d->sl, &d->open, &d->askers, p->entry, job, ret, err);
    show(d, p, &ret->line);
    ret->subject = p->subject.shown;
    (void)snprintf(ret->locker, sizeof ret->locker, "%s", ret->line.locker);
    (void)snprintf(ret->reason, sizeof ret->reason, "%s", p->request.reason);
    ret->line.locker = ret->locker;
    ret->line.reason = ret->reason;
    if (ret->line.expired && job->yes)
        return sl_fail(
            err, SL_E_REFUSED,
            _("this request has expired, by this machine's clock\n"
              "  the requester can ask again: safelight unlock %s --again --reason TEXT"),
            ret->locker);
    if (ret->line.revoked && job->yes && !(job->vouch && job->in != NULL))
        return sl_fail(
            err, SL_E_REFUSED,
            _("this request cannot be approved: the administrator revoked the key that signed it"));
    if (job->yes) {
        SL_TRY(sl_asker_check_votes(d->sl, &d->state, &p->request, job->vouch, err));
        SL_TRY(
            sl_joint_before_yes(d->sl, &d->open, d->journal, p->subject.locker, job->names, err));
    }
    if (job->yes && job->confirm_subject != NULL)
        SL_TRY(job->confirm_subject(job->who, &ret->line, &ret->subject, err));
    else if (job->yes && job->confirm != NULL)
        SL_TRY(job->confirm(job->who, &ret->line, err));
    if (ret->line.said_yes && !job->yes)
        sl_tell(d->sl, SL_SAY_WARNING,
                _("you have already given your approval, and an approval cannot be revoked"));
    SL_TRY(make_answer(d, p, job->yes, &a, err));
    sl_rc rc = give(d, p, &a, job->out, err);
    if (rc != SL_OK && rc != SL_E_RETRY) /* what waits here was said */
        return rc;
    SL_TRY(sl_said_note(&d->open, &p->request, job->yes ? SL_SAID_YES : SL_SAID_NO, err));
    ret->line.answered = true;
    ret->line.said_yes = job->yes;
    ret->line.said_no = !job->yes;
    return by_hand(rc, job, ret->line.id, err);
}

sl_rc sl_answer_request(struct sl *sl, const struct sl_answer_job *job, struct sl_answered *ret,
                        struct sl_err *err)
{
    struct paper p = { 0 };
    struct desk d = { 0 };

    *ret = (struct sl_answered){ 0 };
    ret->line.locker = ret->locker;
    ret->line.reason = ret->reason;
    if (job->id == NULL ? job->in == NULL : sl_text_by_hand(job))
        return sl_fail(err, SL_E_USAGE,
                       _("name a request by its id (see: safelight requests), or give a request "
                         "file with --in FILE"));
    if (job->in != NULL && job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify where to write the answer: --out FILE"));
    if (job->out != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    sl_rc rc = desk_open(sl, &job->at, job->in != NULL, &d, err);
    if (rc == SL_OK)
        rc = answer(&d, job, &p, ret, err);
    if (rc != SL_OK) /* a lost page would pass for a missing request */
        rc = sl_journal_unless_lost(d.journal, rc, err);
    sl_buf_clear(&p.bytes);
    desk_clear(&d);
    return rc;
}
