/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a server holds an object. The network process only fetches evidence: a request
 * for it contains neither the expected bytes nor their hash.
 */
#include <string.h>

#include "base/message.h"
#include "crypto/md5.h"
#include "keeper/remote_keeper.h"

/* ---- keep://: a MAC over a fresh nonce ---- */

/* *ret is SL_PROOF_NONE if the server forbids the question. */
static sl_rc check_mac(struct sl_keeper *keeper, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, enum sl_proof *ret,
                       struct sl_err *err)
{
    struct remote_keeper *k = remote_keeper_of(keeper);
    const struct sl_keep_target target = { .what = SL_KEEP_OBJECT,
                                           .folder = k->folder,
                                           .object = *name };
    struct sl_remote_request q = sl_remote_request_about(SL_OP_DIGEST, name);
    uint8_t ours[SL_SHA256_BYTES];
    struct sl_result result;

    *ret = SL_PROOF_NONE;
    sl_random(q.call.nonce, sizeof q.call.nonce);
    SL_TRY(sl_remote_forward(keeper, q, &result, err));
    const struct sl_evidence *theirs = &result.reply.evidence;
    if (theirs->forbidden)
        return SL_OK;
    sl_keep_mac(q.call.nonce, &target, pieces, count, ours);
    if (!sl_same(theirs->digest, ours, sizeof ours))
        return sl_fail(
            err, SL_E_BROKEN,
            _("verification failed: the keeper's copy differs from the data that was sent"));
    k->proved_from_memory |= !theirs->independent;
    *ret = theirs->independent || keeper->uncached ? SL_PROOF_FAR : SL_PROOF_MEMORY;
    return SL_OK;
}

static sl_rc must_exist(struct sl_keeper *k, const struct sl_object *name, struct sl_err *err)
{
    bool exists = false;

    SL_TRY(k->kind->holds(k, name, &exists, err));
    return exists ? SL_OK
                  : sl_fail(err, SL_E_MISSING, _("the keeper does not have the requested file"));
}

/* A write token may ask only about recent uploads (KEEP-16). An older object is uploaded again,
 * which makes it recent, unless the caller wants to save that traffic. */
sl_rc sl_prove_by_mac(struct sl_keeper *k, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_pages,
                      enum sl_proof *ret, struct sl_err *err)
{
    SL_TRY(check_mac(k, name, pieces, count, ret, err));
    if (*ret == SL_PROOF_NONE && remote_keeper_of(k)->write_only) {
        if (k->spares_line)
            return must_exist(k, name, err);
        SL_TRY(k->kind->put(k, name, pieces, count, err));
        SL_TRY(check_mac(k, name, pieces, count, ret, err));
    }
    if (*ret == SL_PROOF_NONE)
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper server does not allow this action with this access token"));
    return SL_OK;
}

/* ---- WebDAV and SFTP: the bytes themselves ---- */

static sl_rc differs(const struct sl_object *name, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_text(name, text);
    return sl_fail(err, SL_E_BROKEN, _("the keeper's file %s differs from the data that was sent"),
                   text);
}

sl_rc sl_prove_by_reading(struct sl_keeper *k, const struct sl_object *name,
                          const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                          enum sl_proof *ret, struct sl_err *err)
{
    struct sl_remote_request q = sl_remote_request_about(SL_OP_READ_BACK, name);
    struct sl_result result;

    q.call.result_bytes = (uint32_t)sl_object_bytes(name->kind);
    q.scratch = scratch;
    q.expected = pieces;
    q.expected_count = count;
    SL_TRY(sl_remote_forward(k, q, &result, err));
    if (!result.as_expected && !result.reply.evidence.forbidden)
        return differs(name, err);
    k->can_prove = result.as_expected;
    *ret = result.as_expected ? SL_PROOF_FAR : SL_PROOF_NONE;
    return SL_OK;
}

/* ---- S3: the ETag where it is the store's own MD5, otherwise the bytes ---- */

sl_rc sl_prove_by_etag(struct sl_keeper *k, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                       enum sl_proof *ret, struct sl_err *err)
{
    uint8_t md5[SL_MD5_BYTES];
    struct sl_result result;

    SL_TRY(sl_remote_forward(k, sl_remote_request_about(SL_OP_DIGEST, name), &result, err));
    const struct sl_evidence *etag = &result.reply.evidence;
    if (etag->forbidden) {
        k->can_prove = false;
        *ret = SL_PROOF_NONE;
        return SL_OK;
    }
    const bool comparable =
        etag->has_digest && etag->independent && sl_md5_of_pieces(pieces, count, md5);
    if (comparable && sl_same(etag->digest, md5, sizeof md5)) {
        k->etag_is_md5 = k->can_prove = true;
        *ret = SL_PROOF_FAR;
        return SL_OK;
    }
    SL_TRY(sl_prove_by_reading(k, name, pieces, count, scratch, ret, err));
    if (*ret != SL_PROOF_NONE || !k->etag_is_md5 || !comparable)
        return SL_OK;
    k->can_prove = true; /* reading is forbidden, but this store's ETags are known to be MD5s */
    return differs(name, err);
}
