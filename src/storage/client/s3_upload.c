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

struct words { /* what the headers point to */
    char until[32], sum[64];
};

static void add(struct s3_call *call, const char *name, const char *value)
{
    call->headers[call->header_count++] = (struct sl_s3_pair){ name, value };
}

static void write_sum(const uint8_t *digest, size_t len, struct words *w)
{
    w->sum[sl_base64_write_padded((struct sl_view){ digest, len }, w->sum)] = '\0';
}

/* SHA-256 where a store takes it: MD5 stays unsent then, and its ETag goes on to prove that the
 * store itself read the bytes. With an MD5 goes a word that the store gives back with the object,
 * so that nobody takes our own checksum for a proof. */
static sl_rc add_sum(enum s3_sum sum, struct words *w, struct s3_call *call, struct sl_err *err)
{
    uint8_t sha256[SL_SHA256_BYTES], md5[SL_MD5_BYTES];

    if (sum == S3_SUM_SHA256) {
        sl_sha256_of_pieces(call->body, call->body_count, sha256);
        write_sum(sha256, sizeof sha256, w);
        add(call, "x-amz-checksum-sha256", w->sum);
        add(call, "x-amz-sdk-checksum-algorithm", "SHA256");
    }
    if (sum == S3_SUM_MD5) {
        if (!sl_md5_of_pieces(call->body, call->body_count, md5))
            return sl_fail(err, SL_E_SYSTEM,
                           _("the keeper requires MD5 checksums for uploads, but MD5 is not "
                             "available on this machine"));
        write_sum(md5, sizeof md5, w);
        add(call, "content-md5", w->sum);
        add(call, "x-amz-meta-md5", "sent");
    }
    return SL_OK;
}

static void add_lock(const struct s3_keeper *k, struct words *w, struct s3_call *call)
{
    char stamp[SL_S3_STAMP];

    if (k->lock_days == 0)
        return;
    sl_s3_stamp(sl_keeper_s3_now(k) + (int64_t)k->lock_days * 86400, stamp);
    (void)snprintf(w->until, sizeof w->until, "%.4s-%.2s-%.2sT%.2s:%.2s:%.2sZ", stamp, stamp + 4,
                   stamp + 6, stamp + 9, stamp + 11, stamp + 13);
    add(call, "x-amz-object-lock-mode", "COMPLIANCE");
    add(call, "x-amz-object-lock-retain-until-date", w->until);
}

static sl_rc send_with(struct s3_keeper *k, const struct s3_call *call, enum s3_sum sum,
                       struct s3_said *ret, struct sl_err *err)
{
    struct s3_call whole = *call;
    struct words w;

    SL_TRY(add_sum(sum, &w, &whole, err));
    add_lock(k, &w, &whole);
    return sl_keeper_s3_ask(k, &whole, ret, err);
}

sl_rc sl_keeper_s3_send(struct s3_keeper *k, const struct s3_call *call, struct s3_said *ret,
                        struct sl_err *err)
{
    struct s3_said said = { 0 };

    if (k->lock_days > 0 && k->sum == S3_SUM_NONE)
        k->sum = S3_SUM_SHA256;
    SL_TRY(send_with(k, call, k->sum, ret, err));
    for (int sum = (int)k->sum + 1; sum <= S3_SUM_MD5 && sl_keeper_s3_odd(ret); sum++) {
        SL_TRY(send_with(k, call, (enum s3_sum)sum, &said, err));
        if (sl_keeper_s3_odd(&said))
            continue; /* the first refusal is the one to be told */
        k->sum = (enum s3_sum)sum;
        *ret = said;
    }
    return SL_OK;
}
