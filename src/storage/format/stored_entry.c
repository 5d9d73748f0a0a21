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
#define PIECES        4u
#define START_BYTES   16u           /* stamp, four zero bytes */
#define LENGTHS_BYTES (PIECES * 4u) /* one before each piece */

#define FIXED_BYTES (START_BYTES + SL_ENTRY_RECORD_BYTES + SL_SIGNATURE_BYTES + LENGTHS_BYTES)

/* The header for one X25519 recipient, and what sealing adds; only sl_slip_room() assumes it. */
#define X25519_HEADER_BYTES 168u
#define SEALING_BYTES       (SL_AGE_NONCE_BYTES + SL_AGE_TAG_BYTES)

size_t sl_slip_room(size_t session_bytes, size_t heads_bytes)
{
    size_t room = SL_SLIP_BYTES - X25519_HEADER_BYTES - SEALING_BYTES - FIXED_BYTES;

    if (session_bytes > room || heads_bytes > room - session_bytes)
        return 0;
    return room - session_bytes - heads_bytes;
}

/* Lay the plaintext out at `at`, exactly `len` bytes, zero to the end. */
static sl_rc write_plain(const struct sl_slip *s, uint8_t *at, size_t len, struct sl_err *err)
{
    const struct sl_view pieces[PIECES] = { s->session, s->heads, s->body, s->care_body };
    struct sl_buf out = sl_buf_fixed(at, len);
    struct sl_pen p = sl_pen_to(&out, err);

    sl_pen_stamp(&p, MAGIC);
    sl_pen_u32(&p, 0);
    sl_pen_bytes(&p, s->record_bytes, sizeof s->record_bytes);
    sl_pen_bytes(&p, s->signature, sizeof s->signature);
    for (size_t i = 0; i < PIECES; i++) {
        sl_pen_u32(&p, (uint32_t)pieces[i].len);
        sl_pen_view(&p, pieces[i]);
    }
    SL_TRY(sl_pen_done(&p));
    memset(at + out.len, 0, len - out.len);
    return SL_OK;
}

/* Bytes of the plaintext before its padding; more than a slip where sizes are absurd. */
static size_t plain_bytes(const struct sl_slip *s)
{
    const size_t lens[PIECES] = { s->session.len, s->heads.len, s->body.len, s->care_body.len };
    size_t sum = FIXED_BYTES;

    for (size_t i = 0; i < PIECES; i++)
        sum += lens[i] < SL_SLIP_BYTES ? lens[i] : SL_SLIP_BYTES;
    return sum;
}

/* With header and file key made: nonce, plaintext and its seal behind the header. The plaintext
 * explains the session: it stands in guarded memory only. */
sl_rc sl_slip_seal_again(const struct sl_slip *s, struct sl_view header,
                         const struct sl_age_key *key, const uint8_t *nonce, uint8_t *ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *payload = NULL;
    SL_AUTO_FREE(secret) *plain = NULL;
    size_t have = plain_bytes(s);

    if (header.len > SL_SLIP_BYTES - SEALING_BYTES ||
        have > SL_SLIP_BYTES - SEALING_BYTES - header.len) /* SLIP-1 */
        return sl_fail(
            err, SL_E_USAGE,
            _("a journal entry of %zu bytes is too large: entries are stored in files of %u bytes"),
            have, SL_SLIP_BYTES);
    size_t len = SL_SLIP_BYTES - SEALING_BYTES - header.len;
    SL_TRY(sl_secret_blank(len, &plain, err));
    sl_rc rc = write_plain(s, sl_secret_fill(plain), len, err);
    assert(rc == SL_OK); /* it fits: counted above */
    SL_TRY(sl_age_payload_new(key, nonce, &payload, err));
    memcpy(ret, header.at, header.len);
    memcpy(ret + header.len, nonce, SL_AGE_NONCE_BYTES);
    sl_age_chunk_seal(payload, 0, true, sl_secret_expose(plain).at, len,
                      ret + header.len + SL_AGE_NONCE_BYTES); /* SLIP-2: under one chunk */
    return rc;
}

static sl_rc seal_behind(const struct sl_slip *s, struct sl_view header,
                         const struct sl_age_key *key, uint8_t ret[SL_SLIP_BYTES],
                         struct sl_err *err)
{
    uint8_t nonce[SL_AGE_NONCE_BYTES];

    sl_random(nonce, sizeof nonce);
    return sl_slip_seal_again(s, header, key, nonce, ret, err);
}

sl_rc sl_slip_seal_with(const struct sl_slip *s, const struct sl_age_recipient *care,
                        const struct sl_age_key *key, uint8_t ret[SL_SLIP_BYTES],
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_age_key drawn = { 0 };

    if (key != NULL) {
        SL_TRY(sl_age_header_seal_with(care, 1, key, &header, err));
        return seal_behind(s, sl_buf_view(&header), key, ret, err);
    }
    SL_TRY(sl_age_header_seal(care, 1, &header, &drawn, err));
    sl_rc rc = seal_behind(s, sl_buf_view(&header), &drawn, ret, err);
    sl_secret_free(drawn.bytes);
    return rc;
}

sl_rc sl_slip_seal(const struct sl_slip *s, const struct sl_age_recipient *care,
                   uint8_t ret[SL_SLIP_BYTES], struct sl_err *err)
{
    return sl_slip_seal_with(s, care, NULL, ret, err);
}

sl_rc sl_slip_read(struct sl_view plain, struct sl_slip *ret, struct sl_err *err)
{
    const char *what = _("the content of a stored journal entry");
    struct sl_cur c = sl_cur_over(plain);
    struct sl_slip s = { 0 };
    struct sl_view *pieces[PIECES] = { &s.session, &s.heads, &s.body, &s.care_body };

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err)); /* SLIP-3 */
    SL_TRY(sl_zeros_read(&c, 4, what, err));     /* SLIP-5 */
    sl_cur_copy(&c, s.record_bytes, sizeof s.record_bytes);
    sl_cur_copy(&c, s.signature, sizeof s.signature);
    for (size_t i = 0; i < PIECES; i++)
        *pieces[i] = sl_cur_take(&c, sl_cur_u32(&c)); /* SLIP-4 */
    SL_TRY(sl_zeros_read(&c, c.left, what, err));     /* SLIP-5 */
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = s;
    return SL_OK;
}

/* What was opened and appended from `begin` on, taken apart; or taken back. */
static sl_rc read_opened(struct sl_buf *plain, size_t begin, struct sl_slip *ret,
                         struct sl_err *err)
{
    struct sl_view added = { plain->at + begin, plain->len - begin };
    sl_rc rc = sl_slip_read(added, ret, err);

    if (rc != SL_OK) {
        sl_wipe(plain->at + begin, added.len);
        plain->len = begin;
    }
    return rc;
}

static sl_rc judge_length(struct sl_view in, struct sl_err *err)
{
    if (in.len != SL_SLIP_BYTES) /* SLIP-1 */
        return sl_fail(err, SL_E_BROKEN, _("a stored journal entry is %zu bytes long; expected %u"),
                       in.len, SL_SLIP_BYTES);
    return SL_OK;
}

sl_rc sl_slip_open(struct sl_view in, struct sl_age_identity *const *care, size_t count,
                   struct sl_buf *plain, struct sl_slip *ret, struct sl_err *err)
{
    size_t begin = plain->len;

    SL_TRY(judge_length(in, err));
    SL_TRY(sl_age_open(in, care, count, plain, err));
    return read_opened(plain, begin, ret, err);
}

/* The header alone, at the front of a whole slip. */
static sl_rc header_of(struct sl_view in, struct sl_view *ret, struct sl_err *err)
{
    size_t len = 0;

    SL_TRY(judge_length(in, err));
    sl_rc rc = sl_age_header_length(in, &len, err);
    if (rc == SL_E_RETRY || (rc == SL_OK && len + SEALING_BYTES > in.len))
        return sl_fail(err, SL_E_BROKEN,
                       _("a stored journal entry is damaged: it ends inside its header"));
    SL_TRY(rc);
    *ret = (struct sl_view){ in.at, len };
    return SL_OK;
}

sl_rc sl_slip_file_key(struct sl_view in, struct sl_age_identity *const *care, size_t count,
                       struct sl_age_key *ret, struct sl_err *err)
{
    struct sl_view header;

    SL_TRY(header_of(in, &header, err));
    return sl_age_header_open(header, care, count, ret, err);
}

sl_rc sl_slip_open_with(struct sl_view in, const struct sl_age_key *key, struct sl_buf *plain,
                        struct sl_slip *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *payload = NULL;
    SL_AUTO_FREE(secret) *room = NULL;
    size_t begin = plain->len;
    struct sl_view header;

    SL_TRY(header_of(in, &header, err));
    SL_TRY(sl_age_header_is_of(header, key, err));
    struct sl_view sealed = { in.at + header.len + SL_AGE_NONCE_BYTES,
                              in.len - header.len - SL_AGE_NONCE_BYTES };
    SL_TRY(sl_age_payload_new(key, in.at + header.len, &payload, err));
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &room, err));
    SL_TRY(sl_age_chunk_open(payload, 0, true, sealed, sl_secret_fill(room), err)); /* SLIP-1 */
    SL_TRY(sl_buf_put(
        plain, (struct sl_view){ sl_secret_expose(room).at, sealed.len - SL_AGE_TAG_BYTES }, err));
    return read_opened(plain, begin, ret, err);
}
