/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a text that a trustee is asked to sign, from the journal or from a file. If several entries
 * ask for the same text, it decides whose waiting period counts.
 */
#include "publish/text_request.h"

#include "base/message.h"
#include "format/signing_bodies.h"
#include "members/trusted_entries.h"
#include "publish/letter_files.h"
#include "trustees/trustee_history.h"

void sl_text_request_clear(struct asked *a)
{
    sl_buf_clear(&a->body);
    sl_wait_clear(&a->wait);
}

/* What the text itself says: an entry's word on it could make one release seem a letter. */
uint16_t sl_text_request_purpose(const struct sl_text_class *class)
{
    switch (class->kind) {
    case SL_KIND_SIGNERS: return SL_TEXT_VOICE;
    case SL_KIND_RELEASE: return SL_TEXT_RELEASE;
    case SL_KIND_WITHDRAWAL: return SL_TEXT_WITHDRAWAL;
    default: return SL_TEXT_LETTER;
    }
}

/* Ended by NUL, for who shows it. */
static sl_rc read_body(struct asked *a, struct sl_err *err)
{
    size_t len = a->body.len;

    SL_TRY(sl_buf_put(&a->body, (struct sl_view){ (const uint8_t *)"", 1 }, err));
    SL_TRY(sl_text_body_read((struct sl_view){ a->body.at, len }, &a->text, err));
    sl_said_text(a->text.text, &a->note);
    a->refusal.rc = sl_text_may_sign(a->text.text, &a->class, &a->refusal);
    return SL_OK;
}

/* Whether keepers give the entry as its author signed it: that nobody can read it is their doing.
 * */
static bool is_given(struct sl_journal *j, const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_slip slip;
    struct sl_entry_record record;
    struct sl_session session;

    return sl_journal_whole(j, e, &care, &slip, &record, &session, NULL) == SL_OK;
}

/* A voice is asked of those whose it is. Others who have to sign it read it where all can. */
static sl_rc read_voice(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *body,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_text_care told;

    SL_TRY(sl_journal_care(j, e, &care, err));
    SL_TRY(sl_text_care_read(sl_buf_view(&care), &told, err));
    const struct sl_text_body text = { .purpose = SL_TEXT_VOICE, .text = told.voice };
    return sl_text_body_write(&text, body, err);
}

static sl_rc from_entry(struct sl_journal *j, const struct sl_journal_entry *e, struct asked *a,
                        struct sl_err *err)
{
    sl_buf_clear(&a->body);
    a->body = sl_buf_upto(SL_SLIP_BYTES);
    sl_rc rc = sl_journal_body(j, e, &a->body, err);
    if (rc == SL_E_REFUSED && e->says->is_voice)
        rc = read_voice(j, e, &a->body, err);
    a->unread |= rc == SL_E_BROKEN && !is_given(j, e);
    SL_TRY(rc);
    SL_TRY(read_body(a, err));
    if (!sl_same(a->note.hash, e->says->request, sizeof e->says->request)) /* VOICE-10 */
        return sl_fail(err, SL_E_REFUSED,
                       _("the text that you are asked to sign was altered: it does not match the "
                         "checksum in its request"));
    if (a->text.purpose <= SL_TEXT_LETTER && a->text.purpose != sl_text_request_purpose(&a->class))
        return sl_fail(err, SL_E_REFUSED,
                       _("the request to sign is misleading: it describes the text as another kind "
                         "of text than it is, such as a film's release as a letter"));
    return SL_OK;
}

struct waits { /* what those who ask for one text want it to wait for: VOICE-13 */
    struct sl_wait counts, weak;
    const uint8_t *first; /* who asked */
    bool others;          /* besides that one */
};

static void waits_clear(struct waits *w)
{
    sl_wait_clear(&w->counts);
    sl_wait_clear(&w->weak);
}

/* A trustee, and a key that was taken back, hold up nothing that somebody else asks for. */
static bool is_weak(const struct sl_journal_entry *e)
{
    return e->says->by.role == SL_ROLE_TRUSTEE || e->says->by.revoked;
}

static sl_rc add_wait(struct waits *w, const struct sl_journal_entry *e, unsigned days,
                      struct sl_err *err)
{
    const uint8_t *author = e->says->by.key;

    w->others |= w->first != NULL && !sl_same(w->first, author, SL_SIGN_PUBLIC_BYTES);
    w->first = author;
    return sl_wait_add(is_weak(e) ? &w->weak : &w->counts, author, days, err);
}

/* One that keepers damaged may hold a wait, and is feared as if it did: not that of the weak, where
 * somebody else asks, too. */
static bool may_wait(struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                     const struct waits *w)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_believed_about(j, SL_ENTRY_TEXT, hash, e)) != NULL)
        if ((!is_weak(e) ||
             (!w->others && sl_same(w->first, e->says->by.key, SL_SIGN_PUBLIC_BYTES))) &&
            !is_given(j, e))
            return true;
    return false;
}

static bool is_shown_before(const struct sl_journal_entry *e, unsigned days,
                            const struct sl_journal_entry *best, unsigned best_days)
{
    if (best == NULL)
        return true;
    if (is_weak(e) != is_weak(best))
        return is_weak(best);
    return days != best_days ? days > best_days : sl_entry_wins_tie(e, best);
}

/* Any entry that asks for it will do: one that names this text and holds another hides nothing. Of
 * several the one is shown whose wait counts, and the longest of these: asking once more shortens
 * nobody's silence. */
sl_rc sl_text_request_from_journal(struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                   struct asked *a, struct sl_err *err)
{
    const struct sl_journal_entry *best = NULL, *last = NULL, *e = NULL;
    __attribute__((cleanup(waits_clear))) struct waits w = { 0 };
    sl_rc rc = SL_E_MISSING;
    unsigned days = 0;

    while (rc != SL_E_SYSTEM && (e = sl_believed_about(j, SL_ENTRY_TEXT, hash, e)) != NULL) {
        rc = from_entry(j, e, a, err);
        last = e;
        if (rc != SL_OK)
            continue;
        SL_TRY(add_wait(&w, e, a->text.wait_days, err));
        if (!is_shown_before(e, a->text.wait_days, best, days))
            continue;
        best = e;
        days = a->text.wait_days;
    }
    if (rc == SL_E_SYSTEM || best == NULL)
        return rc;
    a->entry = best;
    a->idle = w.others ? w.weak.days : 0;
    struct sl_wait *wait = w.others || w.counts.days > 0 ? &w.counts : &w.weak;
    a->wait = *wait;
    *wait = (struct sl_wait){ 0 };
    a->unread = a->unread && may_wait(j, hash, &w);
    return rc == SL_OK && best == last ? SL_OK : from_entry(j, best, a, err);
}

static sl_rc from_file(struct sl *sl, const char *path, struct asked *a, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_ROOM);
    struct sl_text_body t = { .purpose = SL_TEXT_LETTER };
    bool undone = false;

    a->body = sl_buf_upto(SL_LETTER_ROOM + 32u);
    SL_TRY(sl_letter_file(sl, path, &letter, &undone, err));
    if (undone)
        sl_tell(sl, SL_SAY_INFO,
                _("a mail program had changed the text's line endings; they have been restored"));
    t.text = sl_buf_view(&letter);
    SL_TRY(sl_text_body_write(&t, &a->body, err));
    SL_TRY(read_body(a, err));
    a->text.purpose = sl_text_request_purpose(&a->class); /* a file states none */
    return SL_OK;
}

/* One that came by hand waits as the journal says, where it was asked for there, too. */
sl_rc sl_text_request_from_file(struct sl *sl, struct sl_journal *j, const char *path,
                                struct asked *a, struct sl_err *err)
{
    struct asked there = { 0 };

    SL_TRY(from_file(sl, path, a, err));
    sl_rc rc =
        j != NULL ? sl_text_request_from_journal(j, a->note.hash, &there, NULL) : SL_E_MISSING;
    if (rc == SL_OK && there.wait.days > 0)
        a->entry = there.entry;
    a->wait = there.wait;
    a->idle = there.idle;
    a->unread = there.unread;
    sl_buf_clear(&there.body);
    return rc == SL_E_SYSTEM ? sl_fail(err, rc, _("out of memory")) : SL_OK;
}
