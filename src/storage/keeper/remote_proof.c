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

/* *ret is SL_PROOF_NONE if the server refuses to give this token a proof. */
static sl_rc verify_by_mac(struct sl_keeper *keeper, const struct sl_object *name,
                           const struct sl_view *pieces, size_t count, enum sl_proof *ret,
                           struct sl_err *err)
{
    struct remote_keeper *k = as_remote_keeper(keeper);
    const struct sl_keep_target target = { .kind = SL_KEEP_OBJECT,
                                           .folder = k->folder,
                                           .object = *name };
    struct sl_remote_request request = sl_remote_make_object_request(SL_OP_DIGEST, name);
    uint8_t expected[SL_SHA256_BYTES];
    struct sl_remote_result result;

    *ret = SL_PROOF_NONE;
    sl_random_bytes(request.call.nonce, sizeof request.call.nonce);
    SL_TRY(sl_remote_keeper_call_with_restart(keeper, request, &result, err));
    const struct sl_remote_evidence *evidence = &result.reply.evidence;
    if (evidence->forbidden)
        return SL_OK;
    sl_keep_compute_proof(request.call.nonce, &target, pieces, count, expected);
    if (!sl_constant_time_equal(evidence->digest, expected, sizeof expected))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("copy-differs"),
            _("verification failed: the keeper's copy differs from the data that was sent"));
    k->verified_from_cache |= !evidence->independent;
    *ret = evidence->independent || keeper->declared_uncached ? SL_PROOF_REMOTE : SL_PROOF_MEMORY;
    return SL_OK;
}

static sl_rc check_object_exists(struct sl_keeper *k, const struct sl_object *name,
                                 struct sl_err *err)
{
    bool exists = false;

    SL_TRY(k->kind->has_object(k, name, &exists, err));
    return exists ? SL_OK
                  : sl_fail(err, SL_E_MISSING, _("the keeper does not have the requested file"));
}

/* A write token gets proofs only for recent uploads (KEEP-16). An older object is uploaded again,
 * which makes it recent, unless the caller wants to save that traffic. */
sl_rc sl_remote_verify_by_mac(struct sl_keeper *k, const struct sl_object *name,
                              const struct sl_view *pieces, size_t count, struct sl_aligned_memory,
                              enum sl_proof *ret, struct sl_err *err)
{
    SL_TRY(verify_by_mac(k, name, pieces, count, ret, err));
    if (*ret == SL_PROOF_NONE && as_remote_keeper(k)->write_only) {
        if (k->avoid_reupload)
            return check_object_exists(k, name, err);
        SL_TRY(k->kind->put(k, name, pieces, count, err));
        SL_TRY(verify_by_mac(k, name, pieces, count, ret, err));
    }
    if (*ret == SL_PROOF_NONE)
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper server does not allow this action with this access token"));
    return SL_OK;
}

/* ---- WebDAV and SFTP: reading the object back ---- */

static sl_rc fail_content_differs(const struct sl_object *name, struct sl_err *err)
{
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(name, text);
    return sl_fail(err, SL_E_BROKEN, _("the keeper's file %s differs from the data that was sent"),
                   text);
}

sl_rc sl_remote_verify_by_reading(struct sl_keeper *k, const struct sl_object *name,
                                  const struct sl_view *pieces, size_t count,
                                  struct sl_aligned_memory scratch, enum sl_proof *ret,
                                  struct sl_err *err)
{
    struct sl_remote_request request = sl_remote_make_object_request(SL_OP_READ_BACK, name);
    struct sl_remote_result result;

    request.call.result_bytes = (uint32_t)sl_object_bytes(name->kind);
    request.scratch = scratch;
    request.expected = pieces;
    request.expected_count = count;
    SL_TRY(sl_remote_keeper_call_with_restart(k, request, &result, err));
    if (!result.as_expected && !result.reply.evidence.forbidden)
        return fail_content_differs(name, err);
    k->can_verify = result.as_expected;
    *ret = result.as_expected ? SL_PROOF_REMOTE : SL_PROOF_NONE;
    return SL_OK;
}

/* ---- S3: the ETag if it is the store's own MD5, otherwise reading back ---- */

sl_rc sl_remote_verify_by_etag_or_reading(struct sl_keeper *k, const struct sl_object *name,
                                          const struct sl_view *pieces, size_t count,
                                          struct sl_aligned_memory scratch, enum sl_proof *ret,
                                          struct sl_err *err)
{
    uint8_t md5[SL_MD5_BYTES];
    struct sl_remote_result result;

    SL_TRY(sl_remote_keeper_call_with_restart(k, sl_remote_make_object_request(SL_OP_DIGEST, name),
                                              &result, err));
    const struct sl_remote_evidence *etag = &result.reply.evidence;
    if (etag->forbidden) {
        k->can_verify = false;
        *ret = SL_PROOF_NONE;
        return SL_OK;
    }
    const bool comparable =
        etag->has_digest && etag->independent && sl_md5_of_pieces(pieces, count, md5);
    if (comparable && sl_constant_time_equal(etag->digest, md5, sizeof md5)) {
        k->etag_is_md5 = k->can_verify = true;
        *ret = SL_PROOF_REMOTE;
        return SL_OK;
    }
    SL_TRY(sl_remote_verify_by_reading(k, name, pieces, count, scratch, ret, err));
    if (*ret != SL_PROOF_NONE || !k->etag_is_md5 || !comparable)
        return SL_OK;
    /* Reading is forbidden, but this store's ETags are known to be MD5s, so the mismatch is
     * real. */
    k->can_verify = true;
    return fail_content_differs(name, err);
}
