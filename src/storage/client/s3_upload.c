/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uploads one object to an S3 store with the headers that its bucket requires: an object lock if
 * one is configured, and a checksum if the bucket locks objects, even by a default rule that we do
 * not know of. The store's error responses show which checksum it accepts.
 */
#include <stdio.h>

#include "base/base64.h"
#include "base/message.h"
#include "client/s3.h"
#include "crypto/md5.h"

/* A request's headers point into these buffers. */
struct header_values {
    char retain_until[32], checksum[64];
};

static void add_header(struct s3_call *call, const char *name, const char *value)
{
    call->headers[call->header_count++] = (struct sl_s3_pair){ name, value };
}

static void encode_checksum(const uint8_t *digest, size_t len, struct header_values *values)
{
    values->checksum[sl_base64_encode_padded((struct sl_view){ digest, len }, values->checksum)] =
        '\0';
}

/* SHA-256 is preferred: the store then never receives our MD5, so its ETag shows that it hashed the
 * data itself. An upload with an MD5 is marked in the object's metadata, so that no reader mistakes
 * our own checksum for a verification. */
static sl_rc add_checksum_headers(enum s3_checksum checksum, struct header_values *values,
                                  struct s3_call *call, struct sl_err *err)
{
    uint8_t sha256[SL_SHA256_BYTES], md5[SL_MD5_BYTES];

    if (checksum == S3_CHECKSUM_SHA256) {
        sl_sha256_of_pieces(call->body, call->body_count, sha256);
        encode_checksum(sha256, sizeof sha256, values);
        add_header(call, "x-amz-checksum-sha256", values->checksum);
        add_header(call, "x-amz-sdk-checksum-algorithm", "SHA256");
    }
    if (checksum == S3_CHECKSUM_MD5) {
        if (!sl_md5_of_pieces(call->body, call->body_count, md5))
            return sl_fail(err, SL_E_SYSTEM,
                           _("the keeper requires MD5 checksums for uploads, but MD5 is not "
                             "available on this machine"));
        encode_checksum(md5, sizeof md5, values);
        add_header(call, "content-md5", values->checksum);
        add_header(call, "x-amz-meta-md5", "sent");
    }
    return SL_OK;
}

static void add_object_lock_headers(const struct s3_keeper *k, struct header_values *values,
                                    struct s3_call *call)
{
    char stamp[SL_S3_TIMESTAMP_TEXT];

    if (k->lock_days == 0)
        return;
    sl_s3_format_timestamp(sl_s3_local_clock_seconds(k) + (int64_t)k->lock_days * 86400, stamp);
    (void)snprintf(values->retain_until, sizeof values->retain_until,
                   "%.4s-%.2s-%.2sT%.2s:%.2s:%.2sZ", stamp, stamp + 4, stamp + 6, stamp + 9,
                   stamp + 11, stamp + 13);
    add_header(call, "x-amz-object-lock-mode", "COMPLIANCE");
    add_header(call, "x-amz-object-lock-retain-until-date", values->retain_until);
}

static sl_rc send_with_upload_headers(struct s3_keeper *k, const struct s3_call *call,
                                      enum s3_checksum checksum, struct s3_response *ret,
                                      struct sl_err *err)
{
    struct s3_call extended = *call;
    struct header_values values;

    SL_TRY(add_checksum_headers(checksum, &values, &extended, err));
    add_object_lock_headers(k, &values, &extended);
    return sl_s3_send_request(k, &extended, ret, err);
}

sl_rc sl_s3_upload_negotiating_checksum(struct s3_keeper *k, const struct s3_call *call,
                                        struct s3_response *ret, struct sl_err *err)
{
    struct s3_response response = { 0 };

    if (k->lock_days > 0 && k->checksum == S3_CHECKSUM_NONE)
        k->checksum = S3_CHECKSUM_SHA256;
    SL_TRY(send_with_upload_headers(k, call, k->checksum, ret, err));
    for (int checksum = (int)k->checksum + 1;
         checksum <= S3_CHECKSUM_MD5 && sl_s3_is_unexplained_bad_request(ret); checksum++) {
        SL_TRY(send_with_upload_headers(k, call, (enum s3_checksum)checksum, &response, err));
        if (sl_s3_is_unexplained_bad_request(&response))
            continue; /* If every checksum is rejected, the first error is reported. */
        k->checksum = (enum s3_checksum)checksum;
        *ret = response;
    }
    return SL_OK;
}
