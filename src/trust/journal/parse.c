/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a decrypted entry as far as the journal key and this home's locker keys allow, with one
 * function per kind. Nothing is trusted yet: authorisations and revocations are only recorded for
 * permissions.c.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/decision.h"
#include "format/signing_bodies.h"
#include "format/testimony.h"
#include "format/timestamps.h"
#include "journal/internal.h"
#include "quorum/locker_key.h"
#include "quorum/reshare.h"

struct reading {
    struct sl_journal *j;
    const struct opened_slip *s;
    struct sl_view care; /* without salt */
    struct sl_journal_entry *e;
    struct sl_entry_says *says;
    union entry_row *row;
};

static sl_rc read_founding(struct reading *r, struct sl_err *err)
{
    uint8_t hash[SL_PRODUCTION_BYTES];
    struct sl_founding *f = malloc(sizeof *f); /* some 60 KiB */

    SL_TRY(sl_have(f, err));
    sl_rc rc = sl_founding_read(r->care, f, err);
    free(f);
    SL_TRY(rc);
    sl_production_of(r->s->slip.care_body, hash);
    r->e->founds = memcmp(hash, r->j->vault->production, sizeof hash) == 0;
    return SL_OK;
}

static sl_rc read_opened(struct reading *r, struct sl_err *err)
{

    struct sl_opened o;

    SL_TRY(sl_opened_read(r->care, &o, err));
    if (r->e->number != 0)
        return SL_OK; /* what a session goes on with is said at its beginning */
    struct sl_journal_session s = sl_session_at(r->j, r->e->session);
    s.opened_as = (enum sl_role)o.role;
    s.goes_on = o.goes_on;
    memcpy(s.left.session, o.left_session, sizeof s.left.session);
    s.left.entries = o.left_entries;
    sl_session_keep(r->j, &s);
    return SL_OK;
}

static sl_rc read_closed(struct reading *r, struct sl_err *err)
{
    struct sl_closed c;

    return sl_closed_read(r->care, &c, err);
}

static sl_rc read_checkpoint(struct reading *r, struct sl_err *err)
{
    struct sl_checkpoint c;

    return sl_checkpoint_read(r->care, &c, err);
}

/* Rows cost memory, and time for every session: they are kept only where a key says so that may be
 * a maker's, since nobody else's word could count. Whether it does is judged when all is read. */
static bool is_makers(const struct reading *r)
{
    return sl_journal_may_be_maker(r->j, sl_session_at(r->j, r->e->session).explained.author);
}

static struct word word_of(const struct reading *r)
{
    return (struct word){ r->e->session, r->e->number };
}

/* For quorum_chain.c, which looks at it once more is read. Without trustees nothing can come of
 * it. */
static sl_rc put_aside(const struct reading *r, struct sl_table *to, struct sl_ballot row,
                       struct sl_err *err)
{
    if (r->j->vault->quorum_bytes == 0)
        return SL_OK;
    row.session = r->e->session;
    row.number = r->e->number;
    row.claimed = r->e->claimed;
    memcpy(row.entry, r->says->hash, sizeof row.entry);
    return sl_ballots_add(&r->j->told->authority.ballots, to, row, r->care, err);
}

static sl_rc wait_for_appointment(const struct reading *r, struct sl_err *err)
{
    return put_aside(r, &r->j->told->authority.ballots.waiting, (struct sl_ballot){ 0 }, err);
}

static sl_rc read_author(struct reading *r, struct sl_err *err)
{
    struct author a = { .word = word_of(r), .claimed = r->e->claimed };
    struct journal_tables *t = r->j->told;
    void *at = t->authors;

    SL_TRY(sl_author_read(r->care, &a.who, err));
    if (!is_makers(r))
        return wait_for_appointment(r, err);
    memcpy(a.hash, r->says->hash, sizeof a.hash);
    SL_TRY(sl_grow(&at, t->author_count, &t->author_room, sizeof a, err));
    t->authors = at;
    t->authors[t->author_count++] = a;
    return SL_OK;
}

/* ---- parts ---- */

static sl_rc fill_part(struct reading *r, const struct sl_part *part, int locker,
                       struct sl_err *err)
{
    struct sl_part_body *body = &r->row->part.body;

    r->e->locker = (int16_t)locker;
    r->e->readable = true;
    body->roll = part->roll;
    body->number = part->number;
    body->last = part->last;
    body->files = part->files;
    body->bytes = part->bytes;
    memcpy(body->after, part->after, sizeof body->after);
    if (sl_alias_check(part->roll_name, "", NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN, _("a roll has an invalid name"));
    memcpy(body->roll_name, part->roll_name.at, part->roll_name.len);
    return SL_OK;
}

static void take_told(struct reading *r, const struct sl_part_told *told)
{
    r->e->locker = (int16_t)told->locker;
    r->e->readable = told->locker >= 0;
    r->e->recalled = true;
    r->row->part.body = told->body;
}

static void wiped_clear(struct sl_buf *b)
{
    if (b->at != NULL)
        sl_wipe(b->at, b->cap);
    sl_buf_clear(b);
}

static sl_rc note_earlier(struct reading *r, const struct sl_part_care *care, struct sl_err *err)
{
    struct sl_table *all = &r->j->told->earlier;

    r->row->part.first_earlier = all->count;
    r->row->part.earlier_count = care->earlier_count;
    return sl_table_add_rows(all, care->earlier, care->earlier_count, err);
}

/* Opened by the key of the locker that it names, or not believed: who may write to one locker must
 * not have a roll appear in another. */
static sl_rc read_part_body(struct reading *r, struct sl_err *err)
{
    __attribute__((cleanup(wiped_clear))) struct sl_buf body = sl_buf_upto(SL_SLIP_BYTES);
    const struct sl_vault *v = r->j->vault;
    struct sl_part_told told = { 0 };
    bool elsewhere = false;

    if (r->s->told != NULL)
        told = *r->s->told;
    else
        SL_TRY(sl_parts_tell(r->j->parts, r->s->hash, &told, err));
    if (told.known) {
        take_told(r, &told);
        return SL_OK;
    }
    for (size_t i = 0; i < v->locker_count; i++) {
        struct sl_part part;
        if (v->locker_identities[i] == NULL)
            continue;
        body.len = 0;
        sl_rc rc =
            sl_slip_body(&r->s->slip, &r->s->record, &v->locker_identities[i], 1, &body, err);
        if (rc == SL_E_REFUSED)
            continue; /* a locker that this home was not given, or the next */
        SL_TRY(rc);
        SL_TRY(sl_part_read(sl_buf_view(&body), r->s->session.need, &part, err));
        if (sl_vault_locker_of(v, &part.locker, part.epoch) == (int)i)
            return fill_part(r, &part, (int)i, err);
        elsewhere = true;
    }
    return elsewhere ? sl_fail(err, SL_E_BROKEN,
                               _("a roll is invalid: part of it is encrypted to a different locker "
                                 "than the one it names"))
                     : SL_OK;
}

static sl_rc read_part(struct reading *r, struct sl_err *err)
{
    struct sl_part_care care;

    SL_TRY(sl_part_care_read(r->care, &care, err));
    r->row->part.first_pack = care.first_pack;
    r->e->pack_count = (uint32_t)care.pack_count; /* PART-12 */
    SL_TRY(note_earlier(r, &care, err));
    return read_part_body(r, err);
}

static sl_rc read_verdict(struct reading *r, struct sl_err *err)
{
    struct sl_verdict_care v;

    SL_TRY(sl_verdict_care_read(r->care, &v, err));
    v.proved &= sl_seats_all(r->s->session.seat_count);
    r->row->verdict.said = v;
    return SL_OK;
}

static sl_rc read_misread(struct reading *r, struct sl_err *err)
{
    return sl_misread_mark_read(r->care, &r->row->misread.mark, err);
}

static sl_rc read_qualification(struct reading *r, struct sl_err *err)
{
    return sl_qualification_read(r->care, &r->row->qualification.said, err);
}

/* ---- deeds ---- */

static sl_rc read_locker(struct reading *r, struct sl_err *err)
{
    struct sl_locker_deed d;
    struct sl_sealed_locker key;

    SL_TRY(sl_locker_deed_read(r->care, &d, err));
    if (d.purpose == SL_LOCKER_REAL && sl_locker_read(d.sealed, &key, NULL) == SL_OK) {
        r->says->locker = key.locker;
        memcpy(r->says->to, key.c.bytes, sizeof r->says->to);
    }
    return SL_OK;
}

/* Kept until later_lockers.c knows who wrote it, so that no keeper is asked for it again. */
static sl_rc read_locker_name(struct reading *r, struct sl_err *err)
{
    struct sl_locker_name said;

    SL_TRY(sl_locker_name_read(r->care, &said, err));
    r->says->locker = said.id;
    r->says->row = (uint32_t)r->j->later.parsed.count;
    return sl_table_add(&r->j->later.parsed, &said, err);
}

static sl_rc read_grant(struct reading *r, struct sl_err *err)
{
    struct sl_grant_care g;

    SL_TRY(sl_grant_care_read(r->care, &g, err));
    r->e->locker = (int16_t)sl_vault_locker_of(r->j->vault, &g.locker, g.epoch);
    r->says->locker = g.locker;
    memcpy(r->says->to, g.to, sizeof r->says->to);
    return SL_OK;
}

static sl_rc read_request(struct reading *r, struct sl_err *err)
{
    struct sl_request_care q;

    SL_TRY(sl_request_care_read(r->care, &q, err));
    r->e->locker = (int16_t)sl_vault_locker_of(r->j->vault, &q.locker, q.epoch);
    r->says->locker = q.locker;
    memcpy(r->says->request, q.request, sizeof r->says->request);
    return SL_OK;
}

static sl_rc read_answer(struct reading *r, struct sl_err *err)
{
    struct sl_answer_care a;

    SL_TRY(sl_answer_care_read(r->care, &a, err));
    memcpy(r->says->request, a.request, sizeof r->says->request);
    return SL_OK;
}

static sl_rc read_accepted(struct reading *r, struct sl_err *err)
{
    struct sl_accepted_deed a;

    return sl_accepted_deed_read(r->care, &a, err);
}

static sl_rc note_taken(struct journal_tables *t, const struct sl_revoked_deed *d, struct word word,
                        struct sl_err *err)
{
    void *taken = t->taken;

    SL_TRY(sl_grow(&taken, t->taken_count, &t->taken_room, sizeof *t->taken, err));
    t->taken = taken;
    struct taken_back *row = &t->taken[t->taken_count++];
    row->word = word;
    memcpy(row->key, d->key, sizeof row->key);
    return SL_OK;
}

static sl_rc note_kept(struct journal_tables *t, const struct sl_revoked_deed *d, struct word word,
                       bool chosen, struct sl_err *err)
{
    void *kept = t->kept;

    for (size_t i = 0; i < d->count; i++) {
        SL_TRY(sl_grow(&kept, t->kept_count, &t->kept_room, sizeof *t->kept, err));
        t->kept = kept;
        struct kept_back *k = &t->kept[t->kept_count++];
        *k = (struct kept_back){ .word = word,
                                 .head.number = d->sessions[i].entries,
                                 .chosen = chosen };
        memcpy(k->key, d->key, sizeof k->key);
        memcpy(k->head.session, d->sessions[i].session, sizeof k->head.session);
        memcpy(k->head.hash, d->sessions[i].hash, sizeof k->head.hash);
    }
    return SL_OK;
}

static sl_rc read_revoked(struct reading *r, struct sl_err *err)
{
    struct sl_revoked_deed *d = malloc(sizeof *d); /* some 56 KiB */

    SL_TRY(sl_have(d, err));
    bool takes = r->e->kind == SL_ENTRY_REVOKED;
    sl_rc rc =
        takes ? sl_revoked_deed_read(r->care, d, err) : sl_believed_deed_read(r->care, d, err);
    memcpy(r->says->to, d->key, sizeof r->says->to);
    if (rc == SL_OK && is_makers(r) && takes)
        rc = note_taken(r->j->told, d, word_of(r), err);
    if (rc == SL_OK)
        rc = is_makers(r) ? note_kept(r->j->told, d, word_of(r), !takes, err)
                          : wait_for_appointment(r, err);
    free(d);
    return rc;
}

static sl_rc read_decision(struct reading *r, struct sl_err *err)
{
    struct sl_decision_body d;

    SL_TRY(sl_decision_read(r->care, &d, err));
    r->says->decision = (uint8_t)d.decision;
    memcpy(r->says->to, d.key, sizeof r->says->to);
    memcpy(r->says->request, d.entry, sizeof r->says->request);
    return SL_OK;
}

/* Only judged: whoever may take it up asks for the body again (context/credentials.h,
 * context/moved_keepers.h). */
static sl_rc read_keeper(struct reading *r, struct sl_err *err)
{
    struct sl_keeper_deed k;

    return r->e->kind == SL_ENTRY_MOVED ? sl_moved_deed_read(r->care, &k, err)
                                        : sl_keeper_deed_read(r->care, &k, err);
}

static sl_rc read_right(struct reading *r, struct sl_err *err)
{
    struct sl_right_deed d;

    return sl_right_deed_read(r->care, &d, err);
}

/* ---- what is said to the world ---- */

/* VOICE-9. A founding's trustee may have given it to a maker, who passed it on. Later ones, whose
 * numbers permissions.c knows, speak for themselves. */
static bool is_signed(const struct reading *r, const struct sl_voice_deed *d, uint32_t *epoch)
{
    const struct sl_vault *v = r->j->vault;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    *epoch = 0;
    if (sl_founding_trustee_key(v->quorum, v->quorum_bytes, d->number, key, NULL) == SL_OK &&
        sl_voice_deed_signed(d, v->production, key))
        return true;
    *epoch = d->epoch;
    return d->epoch > 0 && sl_voice_deed_signed(d, v->production, r->s->session.author);
}

static sl_rc read_voice(struct reading *r, struct sl_err *err)
{
    struct sl_voice_deed d;

    SL_TRY(sl_voice_deed_read(r->care, &d, err));
    if (!is_signed(r, &d, &r->says->epoch))
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry that announces a trustee's signing key is invalid: it is "
                         "not signed by that trustee"));
    r->says->trustee = d.number;
    memcpy(r->says->to, d.key, sizeof r->says->to);
    return SL_OK;
}

static sl_rc read_text(struct reading *r, struct sl_err *err)
{
    struct sl_text_care t;

    SL_TRY(sl_text_care_read(r->care, &t, err));
    memcpy(r->says->request, t.text, sizeof r->says->request);
    r->says->is_voice = t.voice.len > 0;
    return SL_OK;
}

static sl_rc read_said(struct reading *r, struct sl_err *err)
{
    struct sl_said_deed s;

    SL_TRY(sl_said_deed_read(r->care, &s, err)); /* VOICE-11: permissions.c */
    r->says->trustee = s.number;
    memcpy(r->says->request, s.text, sizeof r->says->request);
    return SL_OK;
}

/* Only judged: that it is there is all it says. */
static sl_rc read_alive(struct reading *r, struct sl_err *err)
{
    struct sl_alive_deed a;

    return sl_alive_deed_read(r->care, &a, err);
}

/* ---- motions and approvals: kept whoever wrote them (AUTH-4) ---- */

static sl_rc read_order(struct reading *r, struct sl_err *err)
{
    SL_AUTO_FREE(journal_order) *m = calloc(1, sizeof *m);
    struct sl_ballot row = { 0 };

    SL_TRY(sl_have(m, err));
    SL_TRY(sl_quorum_order_read(r->care, &m->is, err));
    memcpy(r->says->request, m->is.hash, sizeof r->says->request);
    memcpy(row.motion, m->is.hash, sizeof row.motion);
    if (memcmp(m->is.production, r->j->vault->production, sizeof m->is.production) != 0)
        return SL_OK;
    return put_aside(r, &r->j->told->authority.ballots.texts, row, err);
}

static sl_rc read_yes(struct reading *r, struct sl_err *err)
{
    struct sl_yes y;

    SL_TRY(sl_yes_read(r->care, r->j->vault->production, &y, err));
    memcpy(r->says->request, y.order, sizeof r->says->request);
    r->says->trustee = y.answer.number;
    struct sl_ballot row = { .epoch = y.answer.quorum_epoch, .trustee = y.answer.number };
    memcpy(row.motion, y.order, sizeof row.motion);
    memcpy(row.cited, y.answer.request, sizeof row.cited);
    return put_aside(r, &r->j->told->authority.ballots.approvals, row, err);
}

static sl_rc read_dealt(struct reading *r, struct sl_err *err)
{
    struct sl_dealing d;

    SL_TRY(sl_dealing_read(r->care, &d, err));
    memcpy(r->says->request, d.order, sizeof r->says->request);
    r->says->trustee = d.number;
    return SL_OK;
}

/* What it says is for the person alone. */
static sl_rc read_way_back(struct reading *r, struct sl_err *err)
{
    return r->care.len == 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("a record for recovering a person's keys is invalid: it must be "
                           "readable only by its owner, but others can read part of it"));
}

/* Its piece is read together with the session's first entry (bundle_read.c). */
static sl_rc read_bundle(struct reading *r, struct sl_err *err)
{
    if (r->care.len > 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry with copies of other entries is invalid"));
    return SL_OK;
}

/* TELL-3. What it says is for its recipient alone; where trustees are to open it, that one's key
 * lies sealed beside it. */
static sl_rc read_telling(struct reading *r, struct sl_err *err)
{
    size_t header = 0, recipients = 0;
    struct sl_sealed_locker *key = r->care.len > 0 ? malloc(sizeof *key) : NULL; /* some 3 KiB */
    struct sl_id id;

    if (r->care.len > 0) {
        SL_TRY(sl_have(key, err));
        sl_telling_key_id(r->s->session.session, &id);
        sl_rc rc = sl_locker_read(r->care, key, err);
        bool own = rc == SL_OK && sl_id_same(&key->locker, &id) && key->epoch == 0;
        free(key);
        SL_TRY(rc);
        if (!own)
            return sl_fail(err, SL_E_BROKEN,
                           _("a testimony's journal entry is invalid: it contains a key that does "
                             "not belong to the testimony"));
    }
    if (r->s->slip.body.len == 0 && r->e->has_body)
        return SL_OK; /* remembered, in a home that opens none: it was judged when it came */
    if (sl_age_header_length(r->s->slip.body, &header, NULL) == SL_OK)
        SL_TRY(sl_age_header_recipients((struct sl_view){ r->s->slip.body.at, header }, &recipients,
                                        err));
    return recipients == 1 ? SL_OK
                           : sl_fail(err, SL_E_BROKEN,
                                     _("a testimony's journal entry is invalid: it is not "
                                       "encrypted to exactly one key"));
}

/* Only judged: what a page dates is found by whoever holds the keys (testimony/timestamps.c). */
static sl_rc read_dated(struct reading *r, struct sl_err *err)
{
    struct sl_dated d;

    return sl_dated_read(r->care, &d, err);
}

sl_rc sl_journal_read_entry(struct sl_journal *j, const struct opened_slip *s, struct entry_read *e,
                            struct sl_err *err)
{
    static sl_rc (*const readers[SL_ENTRY_KIND_LAST + 1])(struct reading *, struct sl_err *) = {
        [SL_ENTRY_FOUNDING] = read_founding,
        [SL_ENTRY_OPENED] = read_opened,
        [SL_ENTRY_CLOSED] = read_closed,
        [SL_ENTRY_PART] = read_part,
        [SL_ENTRY_AUTHOR] = read_author,
        [SL_ENTRY_LOCKER] = read_locker,
        [SL_ENTRY_KEEPER] = read_keeper,
        [SL_ENTRY_CHECKPOINT] = read_checkpoint,
        [SL_ENTRY_GRANT] = read_grant,
        [SL_ENTRY_REQUEST] = read_request,
        [SL_ENTRY_ANSWER] = read_answer,
        [SL_ENTRY_ACCEPTED] = read_accepted,
        [SL_ENTRY_REVOKED] = read_revoked,
        [SL_ENTRY_VERDICT] = read_verdict,
        [SL_ENTRY_MISREAD] = read_misread,
        [SL_ENTRY_VOICE] = read_voice,
        [SL_ENTRY_TEXT] = read_text,
        [SL_ENTRY_SAID] = read_said,
        [SL_ENTRY_ALIVE] = read_alive,
        [SL_ENTRY_BELIEVED] = read_revoked,
        [SL_ENTRY_DECISION] = read_decision,
        [SL_ENTRY_RIGHT] = read_right,
        [SL_ENTRY_MOVED] = read_keeper,
        [SL_ENTRY_WAY_BACK] = read_way_back,
        [SL_ENTRY_YES] = read_yes,
        [SL_ENTRY_ORDER] = read_order,
        [SL_ENTRY_DEALT] = read_dealt,
        [SL_ENTRY_BUNDLE] = read_bundle,
        [SL_ENTRY_TELLING] = read_telling,
        [SL_ENTRY_DATED] = read_dated,
        [SL_ENTRY_QUALIFICATION] = read_qualification,
        [SL_ENTRY_LOCKER_NAME] = read_locker_name,
    };
    struct reading r = { j, s, sl_slip_care_body(&s->slip), &e->is, &e->row.other, &e->row };
    const uint32_t kind = e->is.kind;

    memcpy(e->row.link.hash, s->hash, sizeof s->hash);

    memcpy(e->row.link.previous, s->record.previous, sizeof s->record.previous);
    e->row.link.remembered = s->remembered;
    return kind <= SL_ENTRY_KIND_LAST && readers[kind] != NULL ? readers[kind](&r, err) : SL_OK;
}

sl_rc sl_journal_read_twin(struct sl_journal *j, size_t session, const struct opened_slip *s,
                           struct sl_err *err)
{
    struct entry_read e = { .is = { .session = (uint32_t)session,
                                    .number = s->record.number,
                                    .kind = s->record.kind,
                                    .claimed = s->record.claimed } };
    struct sl_err why = { 0 };

    if (e.is.kind != SL_ENTRY_ORDER && e.is.kind != SL_ENTRY_YES)
        return SL_OK;
    return sl_journal_read_entry(j, s, &e, &why) == SL_E_SYSTEM
               ? sl_fail(err, SL_E_SYSTEM, "%s", why.text)
               : SL_OK;
}

sl_rc sl_journal_read_again(struct sl_journal *j, const struct sl_journal_entry *e,
                            struct sl_view care, struct sl_err *err)
{
    struct sl_journal_entry same = *e; /* nothing of it changes */
    struct sl_entry_says says = sl_entry_row(j, e).other;
    struct reading r = { .j = j, .care = care, .e = &same, .says = &says };

    return e->kind == SL_ENTRY_AUTHOR ? read_author(&r, err) : read_revoked(&r, err);
}
