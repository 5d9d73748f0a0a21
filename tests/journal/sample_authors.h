/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Everybody who can write entries: maker, capture machine, member, trustee, and those who may not;
 * and an entry of every kind, well formed, so that only who wrote it is in question.
 */
#pragma once

#include "format/control_bodies.h"
#include "format/decision.h"
#include "format/field_writer.h"
#include "format/misread.h"
#include "format/next_set.h"
#include "format/signing_bodies.h"
#include "format/testimony.h"
#include "format/timestamps.h"
#include "journal/entry_copies.h"
#include "journal/fixture.h"
#include "quorum/motion.h"
#include "quorum/vote.h"

#define CAST_TRUSTEES 3u

struct cast { /* a production with a quorum of two of three; its founding is not written yet */
    struct writer writer;
    struct sl_buf setup_entry; /* salted */
    uint8_t setup_entry_hash[SL_SHA256_BYTES];
    struct sl_sign_key capture, member, stranger, trustees[CAST_TRUSTEES];
    struct sl_quorum quorum;
    struct sl_share shares[SL_TRUSTEES_MAX];
};

static inline void cast_quorum(struct cast *c)
{
    SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_QUORUM_BYTES_MAX);
    struct sl_vault *v = c->writer.vault;

    c->quorum = (struct sl_quorum){ .need = 2, .count = CAST_TRUSTEES };
    for (size_t i = 0; i < CAST_TRUSTEES; i++) {
        CHECK_EQ(sl_sign_key_new(&c->trustees[i], NULL), SL_OK);
        sl_sign_get_public_key(&c->trustees[i], c->quorum.keys[i]);
        (void)snprintf(v->trustees[i].alias, sizeof v->trustees[i].alias, "t%zu", i + 1);
        sl_random_bytes(v->trustees[i].recipient.point, SL_AGE_X25519_BYTES);
    }
    CHECK_EQ(sl_quorum_generate_shares(&c->quorum, c->shares, NULL), SL_OK);
    CHECK_EQ(sl_quorum_write(&c->quorum, &block, NULL), SL_OK);
    memcpy(v->quorum, block.at, block.len);
    v->quorum_bytes = block.len;
    v->trustee_count = CAST_TRUSTEES;
}

static inline void cast_found(struct cast *c)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_setup_entry *f = calloc(1, sizeof *f);
    const struct sl_vault *v = c->writer.vault;

    if (f == NULL)
        abort();
    memcpy(f->admin, v->admin, sizeof f->admin);
    f->need = v->need;
    f->journal_recipient = v->journal_recipient;
    f->keeper_count = v->keeper_count;
    f->locker_count = v->locker_count;
    memcpy(f->keepers, v->keepers, sizeof f->keepers);
    memcpy(f->lockers, v->lockers, sizeof f->lockers);
    CHECK_EQ(sl_setup_entry_write(f, &body, NULL), SL_OK);
    c->setup_entry = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    CHECK_EQ(
        sl_stored_entry_salt_body(sl_buf_view(&body), &c->setup_entry, c->setup_entry_hash, NULL),
        SL_OK);
    free(f);
}

static inline void cast_new(struct cast *c)
{
    *c = (struct cast){ 0 };
    writer_new(&c->writer, 2);
    cast_quorum(c);
    cast_found(c);
    sl_setup_production_id(sl_buf_view(&c->setup_entry), c->writer.vault->production);
    memcpy(c->quorum.production, c->writer.vault->production, sizeof c->quorum.production);
    for (size_t i = 0; i < CAST_TRUSTEES; i++)
        memcpy(c->shares[i].production, c->quorum.production, sizeof c->quorum.production);
    sl_session_writer_free(c->writer.maker); /* of a production drawn before it was founded */
    CHECK_EQ(sl_session_writer_new(sl_os_real(), c->writer.vault, &c->writer.maker, NULL), SL_OK);
    CHECK_EQ(sl_sign_key_new(&c->capture, NULL), SL_OK);
    CHECK_EQ(sl_sign_key_new(&c->member, NULL), SL_OK);
    CHECK_EQ(sl_sign_key_new(&c->stranger, NULL), SL_OK);
}

static inline void cast_end(struct cast *c)
{
    sl_buf_clear(&c->setup_entry);
    sl_secret_free(c->capture.bytes);
    sl_secret_free(c->member.bytes);
    sl_secret_free(c->stranger.bytes);
    for (size_t i = 0; i < CAST_TRUSTEES; i++) {
        sl_secret_free(c->trustees[i].bytes);
        sl_share_clear(&c->shares[i]);
    }
    writer_end(&c->writer);
}

/* The founding's entry, and the maker names capture machine and member. */
static inline void cast_begin(struct cast *c)
{
    struct sl_entry_args in = { .kind = SL_ENTRY_SETUP,
                                .journal_body = sl_buf_view(&c->setup_entry) };

    memcpy(in.journal_body_hash, c->setup_entry_hash, sizeof in.journal_body_hash);
    writer_raw(&c->writer, c->writer.maker, &in, WRITER_ALL, NULL);
    writer_names_author(&c->writer, c->writer.maker, &c->capture, SL_ROLE_CAPTURE);
    writer_names_author(&c->writer, c->writer.maker, &c->member, SL_ROLE_MEMBER);
}

/* ---- an entry of every kind ---- */

static inline sl_rc cast_revoked(const struct sl_sign_key *who, const struct sl_session_head *kept,
                                 size_t count, struct sl_buf *out)
{
    static struct sl_revocation_body d;

    memset(&d, 0, sizeof d);
    sl_sign_get_public_key(who, d.key);
    d.count = count;
    for (size_t i = 0; i < count; i++) {
        memcpy(d.sessions[i].session, kept[i].session, SL_SESSION_BYTES);
        d.sessions[i].entries = kept[i].number;
        memcpy(d.sessions[i].hash, kept[i].hash, SL_SHA256_BYTES);
    }
    return sl_revocation_body_write(&d, out, NULL);
}

/* The same, as what the maker believes of a key that was taken back. */
static inline sl_rc cast_believed(const struct sl_sign_key *who, const struct sl_session_head *kept,
                                  size_t count, struct sl_buf *out)
{
    static struct sl_revocation_body d;
    SL_AUTO_CLEAR(buf) same = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    SL_TRY(cast_revoked(who, kept, count, &same));
    SL_TRY(sl_revocation_body_read(sl_buf_view(&same), &d, NULL));
    return sl_trusted_body_write(&d, out, NULL);
}

/* The stranger is to be maker instead of the one there is. */
static inline sl_rc cast_order(const struct cast *c, struct sl_motion_text *o, struct sl_buf *out)
{
    *o = (struct sl_motion_text){ .admin_count = 1, .new_admin = { .alias = "reza" } };
    memcpy(o->production, c->quorum.production, sizeof o->production);
    memcpy(o->admins[0].key, c->writer.vault->admin, sizeof o->admins[0].key);
    sl_sign_get_public_key(&c->stranger, o->new_admin.key);
    return sl_motion_text_write(o, out, NULL);
}

static inline sl_rc cast_yes(const struct cast *c, unsigned number, struct sl_buf *out)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    static struct sl_motion_text order;

    SL_TRY(cast_order(c, &order, &text));
    return sl_vote_create(&c->quorum, &c->shares[number - 1], &c->trustees[number - 1], order.hash,
                          NULL, out, NULL);
}

/* A checkpoint has no writer yet. */
static inline sl_rc cast_checkpoint(struct sl_buf *out)
{
    uint8_t bytes[80] = "SLCHECK\n\1";

    bytes[16] = bytes[24] = bytes[72] = 1; /* one entry, one byte, one pack */
    return sl_buf_put(out, (struct sl_view){ bytes, sizeof bytes }, NULL);
}

/* The number of the trustee whose session it is; 1 for everybody else's. */
static inline uint8_t cast_number(const struct cast *c, const struct sl_session_writer *w)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    for (uint8_t i = 1; i <= CAST_TRUSTEES; i++) {
        sl_sign_get_public_key(&c->trustees[i - 1], key);
        if (memcmp(key, w->session.author, sizeof key) == 0)
            return i;
    }
    return 1;
}

/* What makers say to the world. */
static inline sl_rc cast_speech(const struct cast *c, const struct sl_session_writer *w,
                                uint32_t kind, struct sl_buf *out)
{
    struct sl_signing_key_body voice = { .number = 1, .key = { 7 } };
    struct sl_text_journal_body text = { .text_hash = { 6 } };
    struct sl_signature_body said = { .number = cast_number(c, w), .text_hash = { 6 } };
    struct sl_check_in_body alive = { .duress_field = { 5 } };

    sl_signing_key_body_sign(&voice, c->writer.vault->production, &c->trustees[0]);
    return kind == SL_ENTRY_SIGNING_KEY ? sl_signing_key_body_write(&voice, out, NULL)
           : kind == SL_ENTRY_TEXT      ? sl_text_journal_body_write(&text, out, NULL)
           : kind == SL_ENTRY_SIGNATURE ? sl_signature_body_write(&said, out, NULL)
                                        : sl_check_in_body_write(&alive, out, NULL);
}

/* Trustee 1 deals for 2 of 2, as far as anybody can tell who got no value. */
static inline sl_rc cast_dealt(struct sl_buf *out)
{
    const struct sl_view value = { (const uint8_t *)"v", 1 };
    struct sl_writer p = sl_writer_to(out, NULL);

    sl_writer_magic(&p, "SLDEALT\n");
    sl_writer_u16(&p, 1);
    sl_writer_u8(&p, 1);
    sl_writer_u8(&p, 2);
    sl_writer_u8(&p, 2);
    sl_writer_zeros(&p, 3);
    sl_writer_u32(&p, 1);
    sl_writer_zeros(&p, SL_SHA256_BYTES);
    sl_writer_zeros(&p, 2 * SL_POINT_BYTES);
    sl_writer_with_length(&p, value);
    sl_writer_with_length(&p, value);
    return sl_writer_finish(&p);
}

static inline sl_rc cast_dated(struct sl_buf *out)
{
    static struct sl_timestamp_page d;

    SL_TRY(sl_timestamp_page_fill(NULL, 0, &d, NULL));
    return sl_timestamp_page_write(&d, out, NULL);
}

/* What somebody told, for the first locker: a body, and nothing for care. */
static inline void cast_testimony(const struct cast *c, struct sl_session_writer *w,
                                  size_t recipients)
{
    static const char words[] = "id=00112233445566778899aabbccddeeff\nwhat=told\n";
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       sealed = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_testimony t = { sl_view_of(words), sl_view_of("They called my mother.") };
    const struct sl_age_recipient to[] = { c->writer.vault->lockers[0].recipient,
                                           c->writer.vault->lockers[1].recipient };
    struct sl_entry_args in = { .kind = SL_ENTRY_TESTIMONY };

    CHECK_EQ(sl_testimony_write(&t, &body, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_encrypt_body(sl_buf_view(&body), to, recipients, &sealed, in.body_hash,
                                          NULL),
             SL_OK);
    in.encrypted_body = sl_buf_view(&sealed);
    writer_raw(&c->writer, w, &in, WRITER_ALL, NULL);
}

static inline sl_rc cast_body(const struct cast *c, uint32_t kind, struct sl_buf *out)
{
    static const uint8_t word[] = { 'w', 'o', 'r', 'd' };
    struct sl_view some = { word, sizeof word };
    struct sl_locker_body locker = { .purpose = SL_LOCKER_REAL, .encrypted_key = some };
    struct sl_grant_journal_body grant = { .locker = c->writer.vault->lockers[1].id };
    struct sl_request_journal_body request = { .locker = c->writer.vault->lockers[1].id };
    struct sl_answer_journal_body answer = { .request = { 9, 9 } };
    struct sl_acceptance_body accepted = { some };
    struct sl_verdict_body verdict = { .parts = 1, .need = 2 };
    struct sl_qualification qualification = { .flags = SL_QUALIFIED_FOLDER };

    struct sl_locker_name named = { .id = { { 1 } }, .name = "later", .recipient = { { 9 } } };
    struct sl_session_head head = { .number = 1 };
    struct sl_entry_token_body right = { .token = { request.request, sizeof request.request } };
    struct sl_keeper_body keeper = { .keeper = { .shard = 9, .alias = "barn", .url = "/barn" } };

    static struct sl_motion_text order;

    memset(grant.grantee, 7, sizeof grant.grantee);
    memset(request.request, 8, sizeof request.request);
    switch (kind) {
    case SL_ENTRY_LOCKER: return sl_locker_body_write(&locker, out, NULL);
    case SL_ENTRY_LOCKER_NAME: return sl_locker_name_write(&named, out, NULL);
    case SL_ENTRY_CHECKPOINT: return cast_checkpoint(out);
    case SL_ENTRY_GRANT: return sl_grant_journal_body_write(&grant, out, NULL);
    case SL_ENTRY_REQUEST: return sl_request_journal_body_write(&request, out, NULL);
    case SL_ENTRY_ANSWER: return sl_answer_journal_body_write(&answer, out, NULL);
    case SL_ENTRY_ACCEPTED: return sl_acceptance_body_write(&accepted, out, NULL);
    case SL_ENTRY_REVOKED: return cast_revoked(&c->stranger, NULL, 0, out);
    case SL_ENTRY_TRUSTED: return cast_believed(&c->stranger, &head, 1, out);
    case SL_ENTRY_NEXT_SET:
        return sl_next_set_write(&(struct sl_next_set_body){ 2, SL_CLOSING_BEGUN }, out, NULL);
    case SL_ENTRY_DECISION:
        return sl_decision_write(&(struct sl_decision_body){ .decision = SL_DECISION_REJECT }, out,
                                 NULL);
    case SL_ENTRY_KEEPER: return sl_keeper_body_write(&keeper, out, NULL);
    case SL_ENTRY_MOVED: return sl_keeper_moved_body_write(&keeper, out, NULL);
    case SL_ENTRY_TOKEN: return sl_entry_token_body_write(&right, out, NULL);
    case SL_ENTRY_MISREAD: return sl_misread_mark_write(&(struct sl_misread_mark){ 0 }, out, NULL);
    case SL_ENTRY_VERDICT: return sl_verdict_body_write(&verdict, out, NULL);
    case SL_ENTRY_QUALIFICATION: return sl_qualification_write(&qualification, out, NULL);
    case SL_ENTRY_MOTION: return cast_order(c, &order, out);
    case SL_ENTRY_VOTE: return cast_yes(c, 1, out);
    case SL_ENTRY_RESHARE: return cast_dealt(out);
    case SL_ENTRY_TIMESTAMP: return cast_dated(out);
    case SL_ENTRY_BUNDLE:
    case SL_ENTRY_RECOVERY_RECORD: return SL_OK; /* it says nothing to others */
    default: /* what nothing is laid down for */ return sl_buf_put(out, some, NULL);
    }
}

static inline void cast_writes(const struct cast *c, struct sl_session_writer *w, uint32_t kind)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_entry_args setup_entry = { .kind = kind,
                                         .journal_body = sl_buf_view(&c->setup_entry) };
    struct writer_part part = { .name = "A001", .last = true };
    uint8_t hash[SL_SHA256_BYTES] = { 0 };

    if (kind == SL_ENTRY_SETUP) {
        memcpy(setup_entry.journal_body_hash, c->setup_entry_hash,
               sizeof setup_entry.journal_body_hash);
        writer_raw(&c->writer, w, &setup_entry, WRITER_ALL, NULL);
    } else if (kind == SL_ENTRY_OPENED) {
        writer_opened(&c->writer, w, WRITER_ALL);
    } else if (kind == SL_ENTRY_CLOSED) {
        writer_closed(&c->writer, w, WRITER_ALL);
    } else if (kind == SL_ENTRY_PART) {
        sl_id_generate(&part.roll);
        writer_writes_part(&c->writer, w, &part, hash);
    } else if (kind == SL_ENTRY_AUTHOR) {
        writer_names_author(&c->writer, w, &c->stranger, SL_ROLE_CAPTURE);
    } else if (kind == SL_ENTRY_TESTIMONY) {
        cast_testimony(c, w, 1);
    } else {
        CHECK_EQ(kind >= SL_ENTRY_SIGNING_KEY && kind <= SL_ENTRY_CHECK_IN
                     ? cast_speech(c, w, kind, &body)
                     : cast_body(c, kind, &body),
                 SL_OK);
        writer_care(&c->writer, w, kind, sl_buf_view(&body), WRITER_ALL);
    }
}

/* ---- what was made of it ---- */

static inline const struct sl_journal_session *cast_session(const struct sl_journal *j,
                                                            const struct sl_session_writer *w)
{
    for (size_t i = 0; i < j->session_count; i++)
        if (memcmp(sl_journal_session_at(j, i).summary.session, w->session.session,
                   SL_SESSION_BYTES) == 0)
            return COPY(sl_journal_session_at(j, i));
    printf("Bail out! a session is not there\n");
    exit(EXIT_FAILURE);
}

/* With what it says, where it is one of the journal's words. */
static inline const struct sl_journal_entry *cast_word(const struct sl_journal *j, size_t index)
{
    for (size_t i = 0; i < j->control.count; i++)
        if (j->control.at[i].index == index)
            return &j->control.at[i];
    return COPY(sl_journal_entry_at(j, index));
}

static inline const struct sl_journal_entry *
cast_entry(const struct sl_journal *j, const struct sl_session_writer *w, uint64_t number)
{
    const size_t session = cast_session(j, w)->index;

    for (size_t i = 0; i < j->entry_count; i++)
        if (sl_journal_entry_at(j, i).session == session &&
            sl_journal_entry_at(j, i).number == number)
            return cast_word(j, i);
    return NULL;
}

/* The belief of an entry, or -1 where it is not there. */
static inline int cast_belief(const struct sl_journal *j, const struct sl_session_writer *w,
                              uint64_t number)
{
    const struct sl_journal_entry *e = cast_entry(j, w, number);

    return e != NULL ? (int)e->trust : -1;
}

/* How far the session has come, as others name it: `next_number` counts entries. */
static inline struct sl_session_head cast_head(const struct sl_session_writer *w)
{
    struct sl_session_head h = { .number = w->next_number };

    memcpy(h.session, w->session.session, sizeof h.session);
    memcpy(h.hash, w->previous, sizeof h.hash);
    return h;
}

/* The maker takes a key back. */
static inline void cast_takes_back(const struct cast *c, struct sl_session_writer *w,
                                   const struct sl_sign_key *who,
                                   const struct sl_session_head *kept, size_t count)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    CHECK_EQ(cast_revoked(who, kept, count, &body), SL_OK);
    writer_care(&c->writer, w, SL_ENTRY_REVOKED, sl_buf_view(&body), WRITER_ALL);
}
