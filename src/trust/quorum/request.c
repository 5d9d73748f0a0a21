/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, signs, decodes and checks requests to unlock a locker. See docs/format/quorum.md.
 */
#include "quorum/request.h"

#include <string.h>
#include <time.h>

#include "base/message.h"
#include "base/utf8.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

#define MAGIC   "SLASKED\n"
#define PURPOSE "safelight/1 request"

void sl_request_init(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                     struct sl_request *ret)
{
    *ret = (struct sl_request){ .quorum_epoch = q->epoch,
                                .locker = locker_key->locker,
                                .locker_epoch = locker_key->epoch };
    memcpy(ret->production, q->production, sizeof ret->production);
    sl_id_generate(&ret->id);
}

static void write_signed_fields(const struct sl_request *r, struct sl_writer *writer)
{
    size_t recipient_bytes = strlen(r->recipient), reason_bytes = strlen(r->reason);

    sl_writer_magic(writer, MAGIC);
    sl_writer_u16(writer, SL_QUORUM_SUITE);
    sl_writer_u16(writer, SL_SUITE_ED25519);
    sl_writer_u32(writer, r->quorum_epoch);
    sl_writer_u32(writer, r->locker_epoch);
    sl_writer_u64(writer, (uint64_t)r->expires);
    sl_writer_bytes(writer, r->id.bytes, SL_ID_BYTES);
    sl_writer_bytes(writer, r->locker.bytes, SL_ID_BYTES);
    sl_writer_bytes(writer, r->production, sizeof r->production);
    sl_writer_bytes(writer, r->requester, sizeof r->requester);
    sl_writer_u16(writer, (uint16_t)recipient_bytes);
    sl_writer_u16(writer, (uint16_t)reason_bytes);
    sl_writer_bytes(writer, r->recipient, recipient_bytes);
    sl_writer_bytes(writer, r->reason, reason_bytes);
}

/* Checks that a text from the user is 1 to `max` bytes of valid UTF-8. */
static sl_rc check_user_text(const char *text, size_t max, const char *what, struct sl_err *err)
{
    size_t length = strnlen(text, max + 1);

    if (length < 1 || length > max)
        return sl_fail(err, SL_E_USAGE, _("%s must be 1 to %zu bytes long"), what, max);
    if (!sl_utf8_is_valid((struct sl_view){ (const uint8_t *)text, length }))
        return sl_fail(err, SL_E_USAGE, _("%s is not UTF-8"), what);
    return SL_OK;
}

sl_rc sl_request_write_signed(struct sl_request *r, const struct sl_sign_key *key,
                              struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    uint8_t signature[SL_SIGNATURE_BYTES];

    SL_TRY(check_user_text(r->recipient, SL_RECIPIENT_MAX, _("the public key in a request"), err));
    SL_TRY(check_user_text(r->reason, SL_REQUEST_REASON_MAX, _("the reason for a request"), err));
    if (r->expires < 0)
        return sl_fail(err, SL_E_USAGE, _("a request cannot expire before 1970"));
    sl_sign_get_public_key(key, r->requester);
    write_signed_fields(r, &writer);
    /* The signature covers exactly the bytes that were written before it (QUORUM-19). */
    if (writer.rc == SL_OK) {
        sl_sign_message(key, PURPOSE,
                        (struct sl_view){ out->at + writer.begin, out->len - writer.begin },
                        signature);
        sl_writer_bytes(&writer, signature, sizeof signature);
    }
    SL_TRY(sl_writer_finish(&writer));
    sl_sha256_of((struct sl_view){ out->at + writer.begin, out->len - writer.begin }, r->hash);
    return SL_OK;
}

static sl_rc read_text_fields(struct sl_cur *c, struct sl_request *r, struct sl_err *err)
{
    uint16_t recipient_bytes = sl_cur_u16(c);
    uint16_t reason_bytes = sl_cur_u16(c);

    /* The recipient and the reason must be non-empty UTF-8 without NUL (QUORUM-17). */
    SL_TRY(sl_field_read_text(c, recipient_bytes, 1, SL_RECIPIENT_MAX, r->recipient,
                              _("the public key in a request"), err));
    return sl_field_read_text(c, reason_bytes, 1, SL_REQUEST_REASON_MAX, r->reason,
                              _("the reason for a request"), err);
}

static sl_rc read_signed_fields(struct sl_cur *c, struct sl_request *r, struct sl_err *err)
{
    const char *what = _("a request");

    /* The magic and the version must be known (QUORUM-16). */
    SL_TRY(sl_field_read_magic(c, MAGIC, what, err));
    uint16_t suite = sl_cur_u16(c);
    uint16_t signing_suite = sl_cur_u16(c);
    r->quorum_epoch = sl_cur_u32(c);
    r->locker_epoch = sl_cur_u32(c);
    r->expires = (int64_t)sl_cur_u64(c);
    sl_cur_copy(c, r->id.bytes, SL_ID_BYTES);
    sl_cur_copy(c, r->locker.bytes, SL_ID_BYTES);
    sl_cur_copy(c, r->production, sizeof r->production);
    sl_cur_copy(c, r->requester, sizeof r->requester);
    if (c->failed)
        return sl_cur_end(c, what, err);
    /* The cipher suites must be known (QUORUM-16). */
    SL_TRY(sl_quorum_check_cipher_suites(suite, signing_suite, what, err));
    if (r->expires < 0) /* The expiry must be below 2^63 (QUORUM-18). */
        return sl_fail(err, SL_E_BROKEN, _("a request has an invalid expiry time"));
    return read_text_fields(c, r, err);
}

sl_rc sl_request_read_and_verify(struct sl_view in, struct sl_request *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    uint8_t signature[SL_SIGNATURE_BYTES];
    struct sl_request r = { 0 };

    SL_TRY(read_signed_fields(&c, &r, err));
    struct sl_view message = { in.at, in.len - c.left };
    sl_cur_copy(&c, signature, sizeof signature);
    /* A request ends with its signature (QUORUM-16). */
    SL_TRY(sl_cur_end(&c, _("a request"), err));
    /* The requester must have signed all bytes before the signature (QUORUM-19). */
    if (!sl_sign_verify(r.requester, PURPOSE, message, signature))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("may-be-forged"),
                          _("a request is not signed by the person that it names"));
    sl_sha256_of(in, r.hash);
    *ret = r;
    return SL_OK;
}

sl_rc sl_request_check_matches_locker(const struct sl_quorum *q,
                                      const struct sl_locker_key *locker_key,
                                      const struct sl_request *r, struct sl_err *err)
{
    /* A trustee must not answer a request for another production, quorum epoch or locker
     * (QUORUM-20). */
    if (!sl_constant_time_equal(r->production, q->production, sizeof r->production))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                          _("the request belongs to another production"));
    if (r->quorum_epoch != q->epoch)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("request-outdated"),
            _("the request is for another set of trustees (set number %u; the current set is %u)\n"
              "  if the requester's disks missed the change, a trustee connects one of them and "
              "runs: safelight repair\n"
              "  then make a new request: safelight unlock"),
            r->quorum_epoch, q->epoch);
    if (!sl_id_equal(&r->locker, &locker_key->locker) || r->locker_epoch != locker_key->epoch)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("request-outdated"),
                          _("the request to unlock cannot be used: it is for another locker, or "
                            "another version of its key"));
    return SL_OK;
}

sl_rc sl_request_check_not_expired(const struct sl_request *r, int64_t now, struct sl_err *err)
{
    time_t when = (time_t)r->expires;
    char date[32] = "?";
    struct tm tm;

    if (r->expires == 0 || now < r->expires)
        return SL_OK;
    if (gmtime_r(&when, &tm) != NULL)
        (void)strftime(date, sizeof date, "%Y-%m-%d %H:%M UTC", &tm);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("request-outdated"),
                      _("the request expired on %s, according to this machine's clock\n"
                        "  make a new request: safelight unlock"),
                      date);
}
