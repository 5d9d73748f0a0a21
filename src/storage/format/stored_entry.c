/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts stored entries: age files of exactly 64 KiB, encrypted to the journal key.
 * Signatures and hashes are verified in stored_entry_body.c. See docs/format/stored-entry.md.
 */
#include "format/stored_entry.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "format/internal.h"

#define MAGIC         "SLSLIP\n\0"
#define FIELD_COUNT   4u
#define START_BYTES   16u                /* the magic, the version and four zero bytes */
#define LENGTHS_BYTES (FIELD_COUNT * 4u) /* A four-byte length precedes each field. */

#define FIXED_BYTES (START_BYTES + SL_ENTRY_RECORD_BYTES + SL_SIGNATURE_BYTES + LENGTHS_BYTES)

/* These are the size of an age header for one X25519 recipient, and the bytes that encryption adds
 * after it. Only sl_stored_entry_body_capacity() assumes this header size. */
#define X25519_HEADER_BYTES 168u
#define ENCRYPTION_OVERHEAD (SL_AGE_NONCE_BYTES + SL_AGE_TAG_BYTES)

size_t sl_stored_entry_body_capacity(size_t session_bytes, size_t heads_bytes)
{
    size_t capacity =
        SL_STORED_ENTRY_BYTES - X25519_HEADER_BYTES - ENCRYPTION_OVERHEAD - FIXED_BYTES;

    if (session_bytes > capacity || heads_bytes > capacity - session_bytes)
        return 0;
    return capacity - session_bytes - heads_bytes;
}

/* Writes the plaintext to `at`, and pads it with zeros to exactly `len` bytes. */
static sl_rc write_padded_plaintext(const struct sl_stored_entry *s, uint8_t *at, size_t len,
                                    struct sl_err *err)
{
    const struct sl_view fields[FIELD_COUNT] = { s->session, s->heads, s->body, s->journal_body };
    struct sl_buf out = sl_buf_fixed(at, len);
    struct sl_writer writer = sl_writer_to(&out, err);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, 0);
    sl_writer_bytes(&writer, s->record_bytes, sizeof s->record_bytes);
    sl_writer_bytes(&writer, s->signature, sizeof s->signature);
    for (size_t i = 0; i < FIELD_COUNT; i++) {
        sl_writer_u32(&writer, (uint32_t)fields[i].len);
        sl_writer_view(&writer, fields[i]);
    }
    SL_TRY(sl_writer_finish(&writer));
    memset(at + out.len, 0, len - out.len);
    return SL_OK;
}

/* Each length is capped so that the sum cannot overflow. For an oversized field, the result is
 * still too large for a stored entry. */
static size_t unpadded_plaintext_bytes(const struct sl_stored_entry *s)
{
    const size_t lens[FIELD_COUNT] = { s->session.len, s->heads.len, s->body.len,
                                       s->journal_body.len };
    size_t sum = FIXED_BYTES;

    for (size_t i = 0; i < FIELD_COUNT; i++)
        sum += lens[i] < SL_STORED_ENTRY_BYTES ? lens[i] : SL_STORED_ENTRY_BYTES;
    return sum;
}

/* Writes the given header, the nonce and the encrypted entry. The plaintext contains the session's
 * keys, so it is built only in guarded memory. */
sl_rc sl_stored_entry_encrypt_with_nonce(const struct sl_stored_entry *s, struct sl_view header,
                                         const struct sl_age_key *key, const uint8_t *nonce,
                                         uint8_t *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *payload = NULL;
    SL_AUTO_FREE(secret) *plain = NULL;
    size_t needed = unpadded_plaintext_bytes(s);

    /* An entry that does not fit into 64 KiB is refused (SLIP-1). */
    if (header.len > SL_STORED_ENTRY_BYTES - ENCRYPTION_OVERHEAD ||
        needed > SL_STORED_ENTRY_BYTES - ENCRYPTION_OVERHEAD - header.len)
        return sl_fail(
            err, SL_E_USAGE,
            _("a journal entry of %zu bytes is too large: entries are stored in files of %u bytes"),
            needed, SL_STORED_ENTRY_BYTES);
    size_t len = SL_STORED_ENTRY_BYTES - ENCRYPTION_OVERHEAD - header.len;
    SL_TRY(sl_secret_new_zeroed(len, &plain, err));
    sl_rc rc = write_padded_plaintext(s, sl_secret_fill(plain), len, err);
    assert(rc == SL_OK); /* The write cannot fail, because the entry's size was checked above. */
    SL_TRY(sl_age_payload_new(key, nonce, &payload, err));
    memcpy(ret, header.at, header.len);
    memcpy(ret + header.len, nonce, SL_AGE_NONCE_BYTES);
    /* The whole plaintext is encrypted as a single age chunk (SLIP-1, SLIP-2). */
    sl_age_chunk_encrypt(payload, 0, true, sl_secret_expose(plain).at, len,
                         ret + header.len + SL_AGE_NONCE_BYTES);
    return rc;
}

static sl_rc encrypt_with_random_nonce(const struct sl_stored_entry *s, struct sl_view header,
                                       const struct sl_age_key *key,
                                       uint8_t ret[SL_STORED_ENTRY_BYTES], struct sl_err *err)
{
    uint8_t nonce[SL_AGE_NONCE_BYTES];

    sl_random_bytes(nonce, sizeof nonce);
    return sl_stored_entry_encrypt_with_nonce(s, header, key, nonce, ret, err);
}

sl_rc sl_stored_entry_encrypt_with_key(const struct sl_stored_entry *s,
                                       const struct sl_age_recipient *journal_key,
                                       const struct sl_age_key *key,
                                       uint8_t ret[SL_STORED_ENTRY_BYTES], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_age_key random_key = { 0 };

    if (key != NULL) {
        SL_TRY(sl_age_header_create_with_key(journal_key, 1, key, &header, err));
        return encrypt_with_random_nonce(s, sl_buf_view(&header), key, ret, err);
    }
    SL_TRY(sl_age_header_create_with_new_key(journal_key, 1, &header, &random_key, err));
    sl_rc rc = encrypt_with_random_nonce(s, sl_buf_view(&header), &random_key, ret, err);
    sl_secret_free(random_key.bytes);
    return rc;
}

sl_rc sl_stored_entry_encrypt(const struct sl_stored_entry *s,
                              const struct sl_age_recipient *journal_key,
                              uint8_t ret[SL_STORED_ENTRY_BYTES], struct sl_err *err)
{
    return sl_stored_entry_encrypt_with_key(s, journal_key, NULL, ret, err);
}

sl_rc sl_stored_entry_parse(struct sl_view plain, struct sl_stored_entry *ret, struct sl_err *err)
{
    const char *what = _("the content of a stored journal entry");
    struct sl_cur c = sl_cur_over(plain);
    struct sl_stored_entry s = { 0 };
    struct sl_view *fields[FIELD_COUNT] = { &s.session, &s.heads, &s.body, &s.journal_body };

    /* The content must begin with its magic and a known version (SLIP-3). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    /* The four reserved bytes after the version must be zero (SLIP-5). */
    SL_TRY(sl_field_read_zeros(&c, 4, what, err));
    sl_cur_copy(&c, s.record_bytes, sizeof s.record_bytes);
    sl_cur_copy(&c, s.signature, sizeof s.signature);
    /* Each field must be entirely within the content (SLIP-4). */
    for (size_t i = 0; i < FIELD_COUNT; i++)
        *fields[i] = sl_cur_take(&c, sl_cur_u32(&c));
    SL_TRY(sl_field_read_zeros(&c, c.left, what, err)); /* The padding must be zero (SLIP-5). */
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = s;
    return SL_OK;
}

/* Parses the plaintext that was appended to *plain at offset `begin`. If parsing fails, those bytes
 * are wiped and removed. */
static sl_rc parse_decrypted(struct sl_buf *plain, size_t begin, struct sl_stored_entry *ret,
                             struct sl_err *err)
{
    struct sl_view added = { plain->at + begin, plain->len - begin };
    sl_rc rc = sl_stored_entry_parse(added, ret, err);

    if (rc != SL_OK) {
        sl_wipe(plain->at + begin, added.len);
        plain->len = begin;
    }
    return rc;
}

static sl_rc validate_length(struct sl_view in, struct sl_err *err)
{
    if (in.len != SL_STORED_ENTRY_BYTES) /* A stored entry has exactly 64 KiB (SLIP-1). */
        return sl_fail(err, SL_E_BROKEN, _("a stored journal entry is %zu bytes long; expected %u"),
                       in.len, SL_STORED_ENTRY_BYTES);
    return SL_OK;
}

sl_rc sl_stored_entry_decrypt(struct sl_view in, struct sl_age_identity *const *journal_keys,
                              size_t count, struct sl_buf *plain, struct sl_stored_entry *ret,
                              struct sl_err *err)
{
    size_t begin = plain->len;

    SL_TRY(validate_length(in, err));
    SL_TRY(sl_age_decrypt(in, journal_keys, count, plain, err));
    return parse_decrypted(plain, begin, ret, err);
}

/* Sets *ret to the age header at the start of a complete stored entry. */
static sl_rc find_age_header(struct sl_view in, struct sl_view *ret, struct sl_err *err)
{
    size_t len = 0;

    SL_TRY(validate_length(in, err));
    sl_rc rc = sl_age_header_length(in, &len, err);
    if (rc == SL_E_RETRY || (rc == SL_OK && len + ENCRYPTION_OVERHEAD > in.len))
        return sl_fail(err, SL_E_BROKEN,
                       _("a stored journal entry is damaged: it ends inside its header"));
    SL_TRY(rc);
    *ret = (struct sl_view){ in.at, len };
    return SL_OK;
}

sl_rc sl_stored_entry_file_key(struct sl_view in, struct sl_age_identity *const *journal_keys,
                               size_t count, struct sl_age_key *ret, struct sl_err *err)
{
    struct sl_view header;

    SL_TRY(find_age_header(in, &header, err));
    return sl_age_header_unwrap_key(header, journal_keys, count, ret, err);
}

sl_rc sl_stored_entry_decrypt_with_key(struct sl_view in, const struct sl_age_key *key,
                                       struct sl_buf *plain, struct sl_stored_entry *ret,
                                       struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *payload = NULL;
    SL_AUTO_FREE(secret) *buffer = NULL;
    size_t begin = plain->len;
    struct sl_view header;

    SL_TRY(find_age_header(in, &header, err));
    SL_TRY(sl_age_header_check_key(header, key, err));
    struct sl_view ciphertext = { in.at + header.len + SL_AGE_NONCE_BYTES,
                                  in.len - header.len - SL_AGE_NONCE_BYTES };
    SL_TRY(sl_age_payload_new(key, in.at + header.len, &payload, err));
    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    /* The payload of a stored entry is a single age chunk (SLIP-1). */
    SL_TRY(sl_age_chunk_decrypt(payload, 0, true, ciphertext, sl_secret_fill(buffer), err));
    SL_TRY(sl_buf_put(
        plain, (struct sl_view){ sl_secret_expose(buffer).at, ciphertext.len - SL_AGE_TAG_BYTES },
        err));
    return parse_decrypted(plain, begin, ret, err);
}
