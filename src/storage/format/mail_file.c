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

#define MAGIC             "SLMAIL\n\0"
#define PURPOSE           "safelight/1 mail"
#define SAME_BLOCK        1u
#define SAME_HEADS        2u
#define COMPRESSION_LEVEL 3
/* The file is padded, so that its size does not reveal whether it holds a vote, a refusal or a
 * share. */
#define PAD_TO            65536u

bool sl_mail_is_offload_entry_kind(uint32_t kind)
{
    return kind == SL_ENTRY_PART || kind == SL_ENTRY_VERDICT || kind == SL_ENTRY_QUALIFICATION;
}

bool sl_mail_omits_body(uint32_t kind)
{
    return kind == SL_ENTRY_PART || kind == SL_ENTRY_TESTIMONY;
}

static sl_rc fail_too_large(struct sl_err *err)
{
    (void)sl_fail(err, SL_E_REFUSED,
                  _("the journal is too large for a mail file\n"
                    "  carry a keeper's disk instead"));
    return sl_set_error_kind(err, SL_E_REFUSED, "mail-too-large");
}

static sl_rc fail_malformed(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("the content of the mail file is malformed"));
}

/* ---- writing ---- */

sl_rc sl_mail_writer_begin(struct sl_mail_writer *w, const struct sl_mail_header *header,
                           struct sl_err *err)
{
    *w = (struct sl_mail_writer){ .content = sl_buf_upto(SL_MAIL_CONTENT_MAX) };
    struct sl_writer fields = sl_writer_to(&w->content, err);

    sl_writer_u32(&fields, header->kind);
    sl_writer_bytes(&fields, header->production, sizeof header->production);
    sl_writer_u64(&fields, (uint64_t)header->created_at);
    sl_writer_u64(&fields, header->missing);
    return sl_writer_finish(&fields);
}

void sl_mail_writer_clear(struct sl_mail_writer *w)
{
    sl_buf_clear(&w->content);
}

static bool equals_previous_field(const struct sl_buf *content, size_t at, size_t len,
                                  struct sl_view field)
{
    return len > 0 && len == field.len && memcmp(content->at + at, field.at, len) == 0;
}

/* Writes the field's length and bytes, and returns the offset of the bytes in the output. */
static size_t write_sized_field(struct sl_writer *writer, struct sl_view field)
{
    sl_writer_u32(writer, (uint32_t)field.len);
    const size_t at = writer->out->len;
    sl_writer_view(writer, field);
    return at;
}

sl_rc sl_mail_writer_add(struct sl_mail_writer *w, const struct sl_mail_entry *e,
                         struct sl_err *err)
{
    const struct sl_stored_entry *s = &e->stored;
    const bool same_block =
        equals_previous_field(&w->content, w->block.at, w->block.len, s->session);
    const bool same_heads = equals_previous_field(&w->content, w->heads.at, w->heads.len, s->heads);
    struct sl_writer fields = sl_writer_to(&w->content, err);

    if (w->content.len > SL_MAIL_CONTENT_MAX - 2 * SL_STORED_ENTRY_BYTES)
        return fail_too_large(err);
    sl_writer_u8(&fields, (uint8_t)((same_block ? SAME_BLOCK : 0) | (same_heads ? SAME_HEADS : 0)));
    sl_writer_u32(&fields, e->skipped);
    sl_writer_bytes(&fields, s->record_bytes, sizeof s->record_bytes);
    sl_writer_bytes(&fields, s->signature, sizeof s->signature);
    const size_t block_at = same_block ? w->block.at : write_sized_field(&fields, s->session);
    const size_t heads_at = same_heads ? w->heads.at : write_sized_field(&fields, s->heads);
    (void)write_sized_field(&fields, s->body);
    (void)write_sized_field(&fields, s->journal_body);
    (void)write_sized_field(&fields, e->copies);
    SL_TRY(sl_writer_finish(&fields));
    w->block.at = block_at;
    w->block.len = s->session.len;
    w->heads.at = heads_at;
    w->heads.len = s->heads.len;
    return SL_OK;
}

static void hash_signed_fields(const uint8_t sender[SL_SIGN_PUBLIC_BYTES], struct sl_view frame,
                               uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { { sender, SL_SIGN_PUBLIC_BYTES }, frame };

    sl_sha256_of_pieces(pieces, 2, ret);
}

/* Allocates an empty buffer with this capacity, for zstd to fill. */
static sl_rc allocate_buffer(struct sl_buf *ret, size_t bytes, struct sl_err *err)
{
    *ret = (struct sl_buf){ .at = calloc(bytes + 1, 1), .limit = bytes };
    SL_TRY(sl_check_alloc(ret->at, err));
    ret->cap = bytes;
    return SL_OK;
}

sl_rc sl_mail_encode_signed(struct sl_view content, const struct sl_sign_key *sender,
                            struct sl_buf *out, uint8_t digest[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) frame = { 0 };
    uint8_t key[SL_SIGN_PUBLIC_BYTES], signature[SL_SIGNATURE_BYTES];
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(allocate_buffer(&frame, ZSTD_compressBound(content.len), err));
    const size_t len =
        ZSTD_compress(frame.at, frame.cap, content.at, content.len, COMPRESSION_LEVEL);
    /* The output buffer is large enough, so zstd can only have run out of memory. */
    if (ZSTD_isError(len))
        return sl_fail_memory(err);
    frame.len = len;
    if (len > SL_MAIL_PACKED_MAX - 2 * PAD_TO)
        return fail_too_large(err);
    sl_sign_get_public_key(sender, key);
    hash_signed_fields(key, sl_buf_view(&frame), digest);
    sl_sign_message(sender, PURPOSE, (struct sl_view){ digest, SL_SHA256_BYTES }, signature);
    sl_writer_magic(&writer, MAGIC);
    sl_writer_bytes(&writer, key, sizeof key);
    sl_writer_bytes(&writer, signature, sizeof signature);
    (void)write_sized_field(&writer, sl_buf_view(&frame));
    while (writer.rc == SL_OK && (out->len - writer.begin) % PAD_TO != 0)
        sl_writer_u8(&writer, 0);
    return sl_writer_finish(&writer);
}

/* ---- reading ---- */

void sl_mail_clear(struct sl_mail *m)
{
    sl_buf_clear(&m->content);
    free(m->entries);
    *m = (struct sl_mail){ 0 };
}

static struct sl_view read_sized_field(struct sl_cur *c)
{
    return sl_cur_take(c, sl_cur_u32(c));
}

/* At the call, *e must hold the previous entry or zeros, and supplies the repeated fields. Returns
 * false if the entry is malformed. */
static bool read_entry(struct sl_cur *c, enum sl_mail_kind kind, struct sl_mail_entry *e)
{
    struct sl_stored_entry *s = &e->stored;
    const uint8_t flags = sl_cur_u8(c);

    e->skipped = sl_cur_u32(c);
    sl_cur_copy(c, s->record_bytes, sizeof s->record_bytes);
    sl_cur_copy(c, s->signature, sizeof s->signature);
    if ((flags & SAME_BLOCK) == 0)
        s->session = read_sized_field(c);
    if ((flags & SAME_HEADS) == 0)
        s->heads = read_sized_field(c);
    s->body = read_sized_field(c);
    s->journal_body = read_sized_field(c);
    e->copies = read_sized_field(c);
    /* Every entry must fit into a stored entry (MAIL-3). */
    if (c->failed || flags > (SAME_BLOCK | SAME_HEADS) || s->session.len == 0 ||
        s->session.len > SL_SESSION_BLOCK_MAX ||
        s->body.len + s->journal_body.len >
            sl_stored_entry_body_capacity(s->session.len, s->heads.len) ||
        s->heads.len > SL_STORED_ENTRY_BYTES / 2)
        return false;
    sl_entry_record_hash(s->record_bytes, s->signature, e->hash);
    sl_sha256_of(s->session, e->block);
    if (kind == SL_MAIL_JOURNAL)
        return e->copies.len == 0;
    return e->skipped == 0 && e->copies.len % SL_MAIL_COPY_BYTES == 0 &&
           e->copies.len <= (size_t)SL_KEEPERS_MAX * SL_MAIL_COPY_BYTES;
}

sl_rc sl_mail_parse_content(struct sl_buf *content, struct sl_mail *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail) m = { 0 };
    struct sl_cur c = sl_cur_over(sl_buf_view(content));
    struct sl_mail_entry e = { 0 };
    const uint32_t kind = sl_cur_u32(&c);

    sl_cur_copy(&c, m.header.production, sizeof m.header.production);
    m.header.created_at = (int64_t)sl_cur_u64(&c);
    m.header.missing = sl_cur_u64(&c);
    if (c.failed || (kind != SL_MAIL_JOURNAL && kind != SL_MAIL_REPLY))
        return fail_malformed(err);
    m.header.kind = (enum sl_mail_kind)kind;
    while (c.left > 0) {
        void *at = m.entries;
        if (!read_entry(&c, m.header.kind, &e))
            return fail_malformed(err);
        SL_TRY(sl_array_grow(&at, m.count, &m.capacity, sizeof e, err));
        m.entries = at;
        m.entries[m.count++] = e;
    }
    m.content = *content;
    *content = sl_buf_upto(content->limit);
    *ret = m;
    m = (struct sl_mail){ 0 }; /* NOLINT: its cleanup function reads it */
    return SL_OK;
}

sl_rc sl_mail_decode_signed(struct sl_view packed, struct sl_mail *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = { 0 };
    const char *what = _("the mail file");
    uint8_t sender[SL_SIGN_PUBLIC_BYTES], signature[SL_SIGNATURE_BYTES], digest[SL_SHA256_BYTES];
    struct sl_cur c = sl_cur_over(packed);

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    sl_cur_copy(&c, sender, sizeof sender);
    sl_cur_copy(&c, signature, sizeof signature);
    const struct sl_view frame = read_sized_field(&c);
    SL_TRY(sl_field_read_zeros(&c, c.left, what, err));
    SL_TRY(sl_cur_end(&c, what, err));
    hash_signed_fields(sender, frame, digest);
    /* The sender's signature must be valid before anything is decompressed (MAIL-2). */
    if (!sl_sign_verify(sender, PURPOSE, (struct sl_view){ digest, sizeof digest }, signature))
        return sl_fail(err, SL_E_BROKEN, _("the signature of the mail file is wrong"));
    const unsigned long long size = ZSTD_getFrameContentSize(frame.at, frame.len);
    /* The size limit also rejects zstd's special values for "size unknown" and "error". */
    if (size > SL_MAIL_CONTENT_MAX)
        return fail_malformed(err);
    SL_TRY(allocate_buffer(&content, (size_t)size, err));
    content.len = content.cap;
    if (ZSTD_decompress(content.at, content.cap, frame.at, frame.len) != size)
        return fail_malformed(err);
    SL_TRY(sl_mail_parse_content(&content, ret, err));
    memcpy(ret->sender, sender, sizeof sender);
    memcpy(ret->digest, digest, sizeof digest);
    return SL_OK;
}

sl_rc sl_mail_verify_entry(const struct sl_mail *m, const struct sl_mail_entry *e,
                           const struct sl_mail_entry *previous, struct sl_entry_record *record,
                           struct sl_session *session, struct sl_err *err)
{
    struct sl_stored_entry stored = e->stored;
    struct sl_verified_signatures known = { 0 };
    struct sl_entry_record r, previous_record;

    SL_TRY(sl_entry_record_read((struct sl_view){ stored.record_bytes, sizeof stored.record_bytes },
                                &r, err));
    if (memcmp(r.production, m->header.production, sizeof r.production) != 0 ||
        e->skipped > r.number)
        return fail_malformed(err);
    if (previous != NULL && sl_entry_record_read((struct sl_view){ previous->stored.record_bytes,
                                                                   SL_ENTRY_RECORD_BYTES },
                                                 &previous_record, NULL) == SL_OK)
        known.session = memcmp(previous_record.session, r.session, sizeof r.session) == 0 &&
                        memcmp(previous->block, e->block, sizeof e->block) == 0;
    /* A journal file omits the bodies of parts and testimonies (MAIL-5). The verification below
     * checks only that a body is present, so any bytes serve as a placeholder. */
    if (m->header.kind == SL_MAIL_JOURNAL && sl_mail_omits_body(r.kind) && stored.body.len == 0 &&
        !sl_view_is_all_zero((struct sl_view){ r.body, sizeof r.body }))
        stored.body = (struct sl_view){ r.body, sizeof r.body };
    return sl_stored_entry_verify_except(&stored, known, record, session, err);
}

/* ---- merging ---- */

static int compare_entry_hashes(const void *a, const void *b)
{
    const struct sl_mail_entry *const *x = a, *const *y = b;
    const int cmp = memcmp((*x)->hash, (*y)->hash, SL_SHA256_BYTES);

    return cmp != 0 ? cmp : memcmp((*x)->block, (*y)->block, SL_SHA256_BYTES);
}

/* Returns an array of pointers to the entries, sorted by hash, or NULL if memory runs out. The
 * caller frees the array. */
static const struct sl_mail_entry **make_sorted_index(const struct sl_mail *m)
{
    const struct sl_mail_entry **all = calloc(m->count + 1, sizeof(void *));

    for (size_t i = 0; all != NULL && i < m->count; i++)
        all[i] = &m->entries[i];
    if (all != NULL)
        qsort(all, m->count, sizeof(void *), compare_entry_hashes);
    return all;
}

/* Adds the entries of `from`, or with `only_new` just those that are missing from `other`.
 * *new_count receives the number that are missing from `other`. */
static sl_rc merge_entries_from(struct sl_mail_writer *w, const struct sl_mail *from,
                                const struct sl_mail *other, bool only_new, size_t *new_count,
                                struct sl_err *err)
{
    const struct sl_mail_entry **index = make_sorted_index(other);
    sl_rc rc = SL_OK;

    if (index == NULL)
        return sl_fail_memory(err);
    *new_count = 0;
    for (size_t i = 0; rc == SL_OK && i < from->count; i++) {
        const struct sl_mail_entry *key = &from->entries[i];
        const struct sl_mail_entry **match =
            bsearch(&key, index, other->count, sizeof(void *), compare_entry_hashes);
        struct sl_mail_entry e = *key;
        e.copies = (struct sl_view){ 0 };
        if (match != NULL && (*match)->skipped > e.skipped)
            e.skipped = (*match)->skipped;
        *new_count += match == NULL ? 1 : 0;
        if (match == NULL || !only_new)
            rc = sl_mail_writer_add(w, &e, err);
    }
    free(index);
    return rc;
}

sl_rc sl_mail_merge(const struct sl_mail *first, const struct sl_mail *second, struct sl_mail *ret,
                    size_t *added, struct sl_err *err)
{
    SL_AUTO_CLEAR(mail_writer) w = { 0 };
    struct sl_mail_header header = first->header;
    size_t only_first = 0, only_second = 0;

    header.kind = SL_MAIL_JOURNAL;
    SL_TRY(sl_mail_writer_begin(&w, &header, err));
    SL_TRY(merge_entries_from(&w, first, second, false, &only_first, err));
    SL_TRY(merge_entries_from(&w, second, first, true, &only_second, err));
    SL_TRY(sl_mail_parse_content(&w.content, ret, err));
    if (added != NULL)
        *added = only_first;
    return SL_OK;
}

/* ---- rebuilding the stored entries that the author made ---- */

sl_rc sl_mail_rebuild_stored_entry(const struct sl_mail_entry *e, const struct sl_id *keeper,
                                   struct sl_age_identity *journal_key,
                                   uint8_t ret[SL_STORED_ENTRY_BYTES], struct sl_err *err)
{
    for (size_t at = 0; at < e->copies.len; at += SL_MAIL_COPY_BYTES) {
        const uint8_t *copy = e->copies.at + at;
        if (memcmp(copy, keeper->bytes, SL_ID_BYTES) != 0)
            continue;
        const struct sl_view header = { copy + SL_ID_BYTES,
                                        SL_MAIL_ENTRY_PREFIX_BYTES - SL_AGE_NONCE_BYTES };
        struct sl_age_key key = { 0 };
        sl_rc rc = sl_age_header_unwrap_key(header, &journal_key, 1, &key, err);
        if (rc == SL_OK)
            rc = sl_stored_entry_encrypt_with_nonce(&e->stored, header, &key,
                                                    header.at + header.len, ret, err);
        sl_secret_free(key.bytes);
        return rc == SL_OK || rc == SL_E_SYSTEM ? rc : fail_malformed(err);
    }
    return sl_fail(err, SL_E_MISSING, _("the reply file has no copy for this keeper"));
}
