/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight approve` and `refuse`: finds the request that the trustee means, and writes a signed
 * approval or refusal to the journal or to a file.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/entry_writer.h"
#include "context/files.h"
#include "context/forward_entries.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "format/control_bodies.h"
#include "journal/roles.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "publish/joint_letter_trustee.h"
#include "publish/trustee_texts.h"
#include "quorum/answer.h"
#include "requests/internal.h"
#include "trustees/motions.h"
#include "trustees/request_choice.h"
#include "trustees/requesters.h"
#include "trustees/trustee_history.h"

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

    if (e->kind == SL_ENTRY_REQUEST && sl_requests_read_entry(d, e, &p, NULL) == SL_OK) {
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
    return p->text ? SL_OK : sl_requests_read_entry(d, m->entry, p, err);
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
    sl_rc rc = sl_requests_verify(d, p, sl_buf_view(&letter), err);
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
    sl_requests_describe(d, p, &ret->line);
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
    sl_rc rc = sl_requests_open(sl, &job->at, job->in != NULL, &d, err);
    if (rc == SL_OK)
        rc = answer(&d, job, &p, ret, err);
    if (rc != SL_OK) /* a lost page would pass for a missing request */
        rc = sl_journal_unless_lost(d.journal, rc, err);
    sl_buf_clear(&p.bytes);
    sl_requests_clear(&d);
    return rc;
}
