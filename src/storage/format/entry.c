/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, decodes, signs and hashes the record of a journal entry: 256 bytes that commit to the
 * rest of the entry through hashes. See docs/format/entry.md.
 */
#include "format/entry.h"

#include <assert.h>

#include "base/message.h"
#include "format/internal.h"

#define MAGIC          "SLENTRY\n"
#define RESERVED_BYTES 32u /* The record ends with this many zero bytes. */

bool sl_entry_kind_is_known(uint32_t kind)
{
    return kind >= SL_ENTRY_SETUP && kind <= SL_ENTRY_KIND_LAST;
}

void sl_entry_record_write(const struct sl_entry_record *r, uint8_t ret[SL_ENTRY_RECORD_BYTES])
{
    struct sl_buf out = sl_buf_fixed(ret, SL_ENTRY_RECORD_BYTES);
    struct sl_writer writer = sl_writer_to(&out, NULL);
    bool no_previous = sl_view_is_all_zero((struct sl_view){ r->previous, sizeof r->previous });

    /* Only entry 0 of a session has no previous entry (ENTRY-4). */
    assert((r->number == 0) == no_previous);
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, r->kind);
    sl_writer_bytes(&writer, r->production, sizeof r->production);
    sl_writer_bytes(&writer, r->session, sizeof r->session);
    sl_writer_u64(&writer, r->number);
    sl_writer_bytes(&writer, r->previous, sizeof r->previous);
    sl_writer_bytes(&writer, r->heads, sizeof r->heads);
    sl_writer_u64(&writer, (uint64_t)r->claimed_time);
    sl_writer_bytes(&writer, r->body, sizeof r->body);
    sl_writer_bytes(&writer, r->journal_body, sizeof r->journal_body);
    sl_writer_zeros(&writer, RESERVED_BYTES);
    assert(writer.rc == SL_OK && out.len == SL_ENTRY_RECORD_BYTES);
}

sl_rc sl_entry_record_read(struct sl_view in, struct sl_entry_record *ret, struct sl_err *err)
{
    const char *what = _("the signed part of a journal entry");
    struct sl_cur c = sl_cur_over(in);
    struct sl_entry_record r = { 0 };

    /* The record must begin with its magic and a known version (ENTRY-2). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    r.kind = sl_cur_u32(&c); /* An entry of an unknown kind is accepted too (ENTRY-5). */
    sl_cur_copy(&c, r.production, sizeof r.production);
    sl_cur_copy(&c, r.session, sizeof r.session);
    r.number = sl_cur_u64(&c);
    sl_cur_copy(&c, r.previous, sizeof r.previous);
    sl_cur_copy(&c, r.heads, sizeof r.heads);
    r.claimed_time = (int64_t)sl_cur_u64(&c);
    sl_cur_copy(&c, r.body, sizeof r.body);
    sl_cur_copy(&c, r.journal_body, sizeof r.journal_body);
    /* The reserved bytes must be zero (ENTRY-3). */
    SL_TRY(sl_field_read_zeros(&c, RESERVED_BYTES, what, err));
    SL_TRY(sl_cur_end(&c, what, err)); /* A record has exactly 256 bytes (ENTRY-1). */
    bool no_previous = sl_view_is_all_zero((struct sl_view){ r.previous, sizeof r.previous });
    /* The hash of the previous entry must be zero in entry 0, and only there (ENTRY-4). */
    if ((r.number == 0) != no_previous)
        return sl_fail(err, SL_E_BROKEN,
                       _("journal entry %llu is invalid: its link to the previous entry is wrong"),
                       (unsigned long long)r.number);
    *ret = r;
    return SL_OK;
}

void sl_entry_record_sign(const struct sl_sign_key *session,
                          const uint8_t record[SL_ENTRY_RECORD_BYTES],
                          uint8_t ret[SL_SIGNATURE_BYTES])
{
    /* The session's key signs the record exactly as it is stored (ENTRY-6). */
    sl_sign_message(session, SL_ENTRY_PURPOSE, (struct sl_view){ record, SL_ENTRY_RECORD_BYTES },
                    ret);
}

bool sl_entry_record_verify(const uint8_t record[SL_ENTRY_RECORD_BYTES],
                            const uint8_t signature[SL_SIGNATURE_BYTES])
{
    struct sl_entry_record r;

    if (sl_entry_record_read((struct sl_view){ record, SL_ENTRY_RECORD_BYTES }, &r, NULL) != SL_OK)
        return false;
    /* The record must be signed by the session that it names (ENTRY-6). */
    return sl_sign_verify(r.session, SL_ENTRY_PURPOSE,
                          (struct sl_view){ record, SL_ENTRY_RECORD_BYTES }, signature);
}

void sl_entry_record_hash(const uint8_t record[SL_ENTRY_RECORD_BYTES],
                          const uint8_t signature[SL_SIGNATURE_BYTES], uint8_t ret[SL_SHA256_BYTES])
{
    struct sl_view pieces[] = { { record, SL_ENTRY_RECORD_BYTES },
                                { signature, SL_SIGNATURE_BYTES } };

    /* The hash of an entry covers the record and its signature (ENTRY-7). */
    sl_sha256_of_pieces(pieces, 2, ret);
}
