/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, decodes and merges mail files. See docs/format/mail.md.
 */
#include "format/mail_file.h"

#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "format/internal.h"

#define MAGIC      "SLMAIL\n\0"
#define PURPOSE    "safelight/1 mail"
#define SAME_BLOCK 1u
#define SAME_HEADS 2u
#define LEVEL      3
#define PAD_TO     65536u /* so that the size does not tell a vote from a refusal or a share */

bool sl_mail_is_of_roll(uint32_t kind)
{
    return kind == SL_ENTRY_PART || kind == SL_ENTRY_VERDICT || kind == SL_ENTRY_QUALIFICATION;
}

bool sl_mail_omits_body(uint32_t kind)
{
    return kind == SL_ENTRY_PART || kind == SL_ENTRY_TELLING;
}

static sl_rc too_large(struct sl_err *err)
{
    (void)sl_fail(err, SL_E_REFUSED,
                  _("the journal is too large for a mail file\n"
                    "  carry a keeper's disk instead"));
    return sl_fail_kind(err, SL_E_REFUSED, "mail-too-large");
}

static sl_rc malformed(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("the content of the mail file is malformed"));
}

/* ---- writing ---- */

sl_rc sl_mail_begin(struct sl_mail_writer *w, const struct sl_mail_head *head, struct sl_err *err)
{
    *w = (struct sl_mail_writer){ .content = sl_buf_upto(SL_MAIL_CONTENT_MAX) };
    struct sl_pen p = sl_pen_to(&w->content, err);

    sl_pen_u32(&p, head->kind);
    sl_pen_bytes(&p, head->production, sizeof head->production);
    sl_pen_u64(&p, (uint64_t)head->made);
    sl_pen_u64(&p, head->missing);
    return sl_pen_done(&p);
}

void sl_mail_writer_clear(struct sl_mail_writer *w)
{
    sl_buf_clear(&w->content);
}

static bool repeats(const struct sl_buf *content, size_t at, size_t len, struct sl_view field)
{
    return len > 0 && len == field.len && memcmp(content->at + at, field.at, len) == 0;
}

/* Returns the offset of the field's bytes. */
static size_t put_field(struct sl_pen *p, struct sl_view field)
{
    sl_pen_u32(p, (uint32_t)field.len);
    const size_t at = p->out->len;
    sl_pen_view(p, field);
    return at;
}

sl_rc sl_mail_add(struct sl_mail_writer *w, const struct sl_mail_entry *e, struct sl_err *err)
{
    const struct sl_slip *s = &e->slip;
    const bool block = repeats(&w->content, w->block.at, w->block.len, s->session);
    const bool heads = repeats(&w->content, w->heads.at, w->heads.len, s->heads);
    struct sl_pen p = sl_pen_to(&w->content, err);

    if (w->content.len > SL_MAIL_CONTENT_MAX - 2 * SL_SLIP_BYTES)
        return too_large(err);
    sl_pen_u8(&p, (uint8_t)((block ? SAME_BLOCK : 0) | (heads ? SAME_HEADS : 0)));
    sl_pen_u32(&p, e->skipped);
    sl_pen_bytes(&p, s->record_bytes, sizeof s->record_bytes);
    sl_pen_bytes(&p, s->signature, sizeof s->signature);
    const size_t block_at = block ? w->block.at : put_field(&p, s->session);
    const size_t heads_at = heads ? w->heads.at : put_field(&p, s->heads);
    (void)put_field(&p, s->body);
    (void)put_field(&p, s->care_body);
    (void)put_field(&p, e->copies);
    SL_TRY(sl_pen_done(&p));
    w->block.at = block_at;
    w->block.len = s->session.len;
    w->heads.at = heads_at;
    w->heads.len = s->heads.len;
    return SL_OK;
}

static void digest_of(const uint8_t sender[SL_SIGN_PUBLIC_BYTES], struct sl_view frame,
                      uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { { sender, SL_SIGN_PUBLIC_BYTES }, frame };

    sl_sha256_of_pieces(pieces, 2, ret);
}

/* An empty buffer with this capacity, for a library to fill. */
static sl_rc reserve(struct sl_buf *ret, size_t bytes, struct sl_err *err)
{
    *ret = (struct sl_buf){ .at = calloc(bytes + 1, 1), .limit = bytes };
    SL_TRY(sl_have(ret->at, err));
    ret->cap = bytes;
    return SL_OK;
}

sl_rc sl_mail_pack(struct sl_view content, const struct sl_sign_key *sender, struct sl_buf *out,
                   uint8_t digest[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) frame = { 0 };
    uint8_t key[SL_SIGN_PUBLIC_BYTES], signature[SL_SIGNATURE_BYTES];
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(reserve(&frame, ZSTD_compressBound(content.len), err));
    const size_t len = ZSTD_compress(frame.at, frame.cap, content.at, content.len, LEVEL);
    if (ZSTD_isError(len))
        return sl_fail_memory(err); /* the only way to fail with this much capacity */
    frame.len = len;
    if (len > SL_MAIL_PACKED_MAX - 2 * PAD_TO)
        return too_large(err);
    sl_sign_key_public(sender, key);
    digest_of(key, sl_buf_view(&frame), digest);
    sl_sign(sender, PURPOSE, (struct sl_view){ digest, SL_SHA256_BYTES }, signature);
    sl_pen_stamp(&p, MAGIC);
    sl_pen_bytes(&p, key, sizeof key);
    sl_pen_bytes(&p, signature, sizeof signature);
    (void)put_field(&p, sl_buf_view(&frame));
    while (p.rc == SL_OK && (out->len - p.begin) % PAD_TO != 0)
        sl_pen_u8(&p, 0);
    return sl_pen_done(&p);
}

/* ---- reading ---- */

void sl_mail_clear(struct sl_mail *m)
{
    sl_buf_clear(&m->content);
    free(m->entries);
    *m = (struct sl_mail){ 0 };
}

static struct sl_view take_field(struct sl_cur *c)
{
    return sl_cur_take(c, sl_cur_u32(c));
}

/* *e holds the previous entry, or zeros. */
static bool read_entry(struct sl_cur *c, enum sl_mail_kind kind, struct sl_mail_entry *e)
{
    struct sl_slip *s = &e->slip;
    const uint8_t flags = sl_cur_u8(c);

    e->skipped = sl_cur_u32(c);
    sl_cur_copy(c, s->record_bytes, sizeof s->record_bytes);
    sl_cur_copy(c, s->signature, sizeof s->signature);
    if ((flags & SAME_BLOCK) == 0)
        s->session = take_field(c);
    if ((flags & SAME_HEADS) == 0)
        s->heads = take_field(c);
    s->body = take_field(c);
    s->care_body = take_field(c);
    e->copies = take_field(c);
    if (c->spoilt || flags > (SAME_BLOCK | SAME_HEADS) || s->session.len == 0 ||
        s->session.len > SL_SESSION_BLOCK_MAX ||
        s->body.len + s->care_body.len > sl_slip_room(s->session.len, s->heads.len) ||
        s->heads.len > SL_SLIP_BYTES / 2) /* MAIL-3 */
        return false;
    sl_entry_record_hash(s->record_bytes, s->signature, e->hash);
    sl_sha256_of(s->session, e->block);
    if (kind == SL_MAIL_JOURNAL)
        return e->copies.len == 0;
    return e->skipped == 0 && e->copies.len % SL_MAIL_COPY_BYTES == 0 &&
           e->copies.len <= (size_t)SL_KEEPERS_MAX * SL_MAIL_COPY_BYTES;
}

sl_rc sl_mail_read(struct sl_buf *content, struct sl_mail *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail) m = { 0 };
    struct sl_cur c = sl_cur_over(sl_buf_view(content));
    struct sl_mail_entry e = { 0 };
    const uint32_t kind = sl_cur_u32(&c);

    sl_cur_copy(&c, m.head.production, sizeof m.head.production);
    m.head.made = (int64_t)sl_cur_u64(&c);
    m.head.missing = sl_cur_u64(&c);
    if (c.spoilt || (kind != SL_MAIL_JOURNAL && kind != SL_MAIL_REPLY))
        return malformed(err);
    m.head.kind = (enum sl_mail_kind)kind;
    while (c.left > 0) {
        void *at = m.entries;
        if (!read_entry(&c, m.head.kind, &e))
            return malformed(err);
        SL_TRY(sl_grow(&at, m.count, &m.room, sizeof e, err));
        m.entries = at;
        m.entries[m.count++] = e;
    }
    m.content = *content;
    *content = sl_buf_upto(content->limit);
    *ret = m;
    m = (struct sl_mail){ 0 }; /* NOLINT: its cleanup function reads it */
    return SL_OK;
}

sl_rc sl_mail_unpack(struct sl_view packed, struct sl_mail *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = { 0 };
    const char *what = _("the mail file");
    uint8_t sender[SL_SIGN_PUBLIC_BYTES], signature[SL_SIGNATURE_BYTES], digest[SL_SHA256_BYTES];
    struct sl_cur c = sl_cur_over(packed);

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    sl_cur_copy(&c, sender, sizeof sender);
    sl_cur_copy(&c, signature, sizeof signature);
    const struct sl_view frame = take_field(&c);
    SL_TRY(sl_zeros_read(&c, c.left, what, err));
    SL_TRY(sl_cur_end(&c, what, err));
    digest_of(sender, frame, digest);
    if (!sl_sign_check(sender, PURPOSE, (struct sl_view){ digest, sizeof digest }, signature))
        return sl_fail(err, SL_E_BROKEN, _("the signature of the mail file is wrong")); /* MAIL-2 */
    const unsigned long long size = ZSTD_getFrameContentSize(frame.at, frame.len);
    if (size > SL_MAIL_CONTENT_MAX) /* also "unknown" and "error" */
        return malformed(err);
    SL_TRY(reserve(&content, (size_t)size, err));
    content.len = content.cap;
    if (ZSTD_decompress(content.at, content.cap, frame.at, frame.len) != size)
        return malformed(err);
    SL_TRY(sl_mail_read(&content, ret, err));
    memcpy(ret->sender, sender, sizeof sender);
    memcpy(ret->digest, digest, sizeof digest);
    return SL_OK;
}

sl_rc sl_mail_judge(const struct sl_mail *m, const struct sl_mail_entry *e,
                    const struct sl_mail_entry *before, struct sl_entry_record *record,
                    struct sl_session *session, struct sl_err *err)
{
    struct sl_slip slip = e->slip;
    struct sl_slip_known known = { 0 };
    struct sl_entry_record r, earlier;

    SL_TRY(sl_entry_record_read((struct sl_view){ slip.record_bytes, sizeof slip.record_bytes }, &r,
                                err));
    if (memcmp(r.production, m->head.production, sizeof r.production) != 0 || e->skipped > r.number)
        return malformed(err);
    if (before != NULL &&
        sl_entry_record_read((struct sl_view){ before->slip.record_bytes, SL_ENTRY_RECORD_BYTES },
                             &earlier, NULL) == SL_OK)
        known.session = memcmp(earlier.session, r.session, sizeof r.session) == 0 &&
                        memcmp(before->block, e->block, sizeof e->block) == 0;
    /* MAIL-5. Only the presence of a body is checked here, so any bytes can take its place. */
    if (m->head.kind == SL_MAIL_JOURNAL && sl_mail_omits_body(r.kind) && slip.body.len == 0 &&
        !sl_all_zero((struct sl_view){ r.body, sizeof r.body }))
        slip.body = (struct sl_view){ r.body, sizeof r.body };
    return sl_slip_judge_but(&slip, known, record, session, err);
}

/* ---- merging ---- */

static int by_identity(const void *a, const void *b)
{
    const struct sl_mail_entry *const *x = a, *const *y = b;
    const int order = memcmp((*x)->hash, (*y)->hash, SL_SHA256_BYTES);

    return order != 0 ? order : memcmp((*x)->block, (*y)->block, SL_SHA256_BYTES);
}

/* The caller frees the result. NULL: out of memory. */
static const struct sl_mail_entry **sorted(const struct sl_mail *m)
{
    const struct sl_mail_entry **all = calloc(m->count + 1, sizeof(void *));

    for (size_t i = 0; all != NULL && i < m->count; i++)
        all[i] = &m->entries[i];
    if (all != NULL)
        qsort(all, m->count, sizeof(void *), by_identity);
    return all;
}

/* Adds the entries of `from`; with `only_new`, those that `other` lacks. *new counts the latter. */
static sl_rc add_from(struct sl_mail_writer *w, const struct sl_mail *from,
                      const struct sl_mail *other, bool only_new, size_t *new, struct sl_err *err)
{
    const struct sl_mail_entry **index = sorted(other);
    sl_rc rc = SL_OK;

    if (index == NULL)
        return sl_fail_memory(err);
    *new = 0;
    for (size_t i = 0; rc == SL_OK && i < from->count; i++) {
        const struct sl_mail_entry *key = &from->entries[i];
        const struct sl_mail_entry **same =
            bsearch(&key, index, other->count, sizeof(void *), by_identity);
        struct sl_mail_entry e = *key;
        e.copies = (struct sl_view){ 0 };
        if (same != NULL && (*same)->skipped > e.skipped)
            e.skipped = (*same)->skipped;
        *new += same == NULL ? 1 : 0;
        if (same == NULL || !only_new)
            rc = sl_mail_add(w, &e, err);
    }
    free(index);
    return rc;
}

sl_rc sl_mail_merge(const struct sl_mail *first, const struct sl_mail *second, struct sl_mail *ret,
                    size_t *added, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail_writer) w = { 0 };
    struct sl_mail_head head = first->head;
    size_t only_first = 0, only_second = 0;

    head.kind = SL_MAIL_JOURNAL;
    SL_TRY(sl_mail_begin(&w, &head, err));
    SL_TRY(add_from(&w, first, second, false, &only_first, err));
    SL_TRY(add_from(&w, second, first, true, &only_second, err));
    SL_TRY(sl_mail_read(&w.content, ret, err));
    if (added != NULL)
        *added = only_first;
    return SL_OK;
}

/* ---- the author's own copies ---- */

sl_rc sl_mail_stored(const struct sl_mail_entry *e, const struct sl_id *keeper,
                     struct sl_age_identity *journal_key, uint8_t ret[SL_SLIP_BYTES],
                     struct sl_err *err)
{
    for (size_t at = 0; at < e->copies.len; at += SL_MAIL_COPY_BYTES) {
        const uint8_t *copy = e->copies.at + at;
        if (memcmp(copy, keeper->bytes, SL_ID_BYTES) != 0)
            continue;
        const struct sl_view header = { copy + SL_ID_BYTES,
                                        SL_MAIL_FRONT_BYTES - SL_AGE_NONCE_BYTES };
        struct sl_age_key key = { 0 };
        sl_rc rc = sl_age_header_open(header, &journal_key, 1, &key, err);
        if (rc == SL_OK)
            rc = sl_slip_seal_again(&e->slip, header, &key, header.at + header.len, ret, err);
        sl_secret_free(key.bytes);
        return rc == SL_OK || rc == SL_E_SYSTEM ? rc : malformed(err);
    }
    return sl_fail(err, SL_E_MISSING, _("the reply file has no copy for this keeper"));
}
