/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds RFC 3161 timestamp requests, verifies replies, and extracts a reply's signer and root
 * certificate.
 */
#include "crypto/timestamp.h"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ts.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/message.h"
#include "crypto/internal.h"
#include "crypto/timestamp_root.h"

#define REQUEST_VERSION 1
/* clang-format off */
#define OWNED(name, type, release)                                                                 \
    static void free_##name(type **it) { release(*it); } /* NOLINT(bugprone-macro-parentheses) */
/* clang-format on */
OWNED(req, TS_REQ, TS_REQ_free)
OWNED(resp, TS_RESP, TS_RESP_free)
OWNED(print, TS_MSG_IMPRINT, TS_MSG_IMPRINT_free)
OWNED(algor, X509_ALGOR, X509_ALGOR_free)
OWNED(number, ASN1_INTEGER, ASN1_INTEGER_free)
OWNED(big, BIGNUM, BN_free)
OWNED(verify, TS_VERIFY_CTX, TS_VERIFY_CTX_free)
OWNED(bio, BIO, BIO_free)
OWNED(x509, X509, X509_free)
OWNED(store, X509_STORE, X509_STORE_free)
OWNED(chain, X509_STORE_CTX, X509_STORE_CTX_free)
#define AUTO(kind) __attribute__((cleanup(free_##kind)))

const bool sl_timestamp_can_verify = true;

/* ---- building timestamp requests ---- */

static bool set_nonce(TS_REQ *req, const uint8_t *nonce)
{
    if (nonce == NULL)
        return true;
    AUTO(big) BIGNUM *n = BN_bin2bn(nonce, SL_TIMESTAMP_NONCE_BYTES, NULL);
    AUTO(number) ASN1_INTEGER *number = n != NULL ? BN_to_ASN1_INTEGER(n, NULL) : NULL;
    return number != NULL && TS_REQ_set_nonce(req, number) == 1;
}

/* The caller frees the request. Returns NULL if out of memory. */
static TS_REQ *make_timestamp_request(const uint8_t hash[SL_SHA256_BYTES], const uint8_t *nonce)
{
    AUTO(print) TS_MSG_IMPRINT *print = TS_MSG_IMPRINT_new();
    AUTO(algor) X509_ALGOR *algor = X509_ALGOR_new();
    TS_REQ *req = TS_REQ_new();
    uint8_t copy[SL_SHA256_BYTES];

    /* The hash is copied because OpenSSL requires a non-const pointer. */
    for (size_t i = 0; i < sizeof copy; i++)
        copy[i] = hash[i];
    if (print != NULL && algor != NULL && req != NULL &&
        X509_ALGOR_set0(algor, OBJ_nid2obj(NID_sha256), V_ASN1_NULL, NULL) == 1 &&
        TS_MSG_IMPRINT_set_algo(print, algor) == 1 &&
        TS_MSG_IMPRINT_set_msg(print, copy, sizeof copy) == 1 &&
        TS_REQ_set_version(req, REQUEST_VERSION) == 1 && TS_REQ_set_msg_imprint(req, print) == 1 &&
        TS_REQ_set_cert_req(req, 1) == 1 && set_nonce(req, nonce))
        return req;
    TS_REQ_free(req);
    return NULL;
}

sl_rc sl_timestamp_build_request(const uint8_t hash[SL_SHA256_BYTES],
                                 const uint8_t nonce[SL_TIMESTAMP_NONCE_BYTES], struct sl_buf *out,
                                 struct sl_err *err)
{
    AUTO(req) TS_REQ *req = make_timestamp_request(hash, nonce);
    unsigned char *bytes = NULL;

    SL_TRY(sl_check_alloc(req, err));
    int len = i2d_TS_REQ(req, &bytes);
    if (len <= 0)
        return sl_fail_memory(err);
    sl_rc rc = sl_buf_put(out, (struct sl_view){ bytes, (size_t)len }, err);
    OPENSSL_free(bytes);
    return rc;
}

/* ---- verifying a timestamp authority's replies ---- */

static bool read_signing_time(TS_RESP *resp, time_t *ret)
{
    TS_TST_INFO *info = TS_RESP_get_tst_info(resp);
    const ASN1_GENERALIZEDTIME *at = info != NULL ? TS_TST_INFO_get_time(info) : NULL;
    struct tm tm = { 0 };

    if (at == NULL || ASN1_TIME_to_tm(at, &tm) != 1)
        return false;
    *ret = timegm(&tm);
    return true;
}

/* The caller frees the result. Returns NULL if the reply is malformed or contains no time. */
static TS_RESP *parse_timestamp_reply(struct sl_view reply, time_t *when)
{
    const unsigned char *at = reply.at;
    TS_RESP *resp =
        reply.len <= SL_TIMESTAMP_REPLY_MAX ? d2i_TS_RESP(NULL, &at, (long)reply.len) : NULL;

    if (resp != NULL && at == reply.at + reply.len && read_signing_time(resp, when))
        return resp;
    TS_RESP_free(resp);
    return NULL;
}

static bool add_root_certificates(X509_STORE *store, struct sl_view pem)
{
    if (pem.len == 0)
        return true;
    AUTO(bio) BIO *in = BIO_new_mem_buf(pem.at, (int)pem.len);
    unsigned count = 0;
    while (in != NULL) {
        AUTO(x509) X509 *root = PEM_read_bio_X509(in, NULL, NULL, NULL);
        if (root == NULL)
            break;
        if (X509_STORE_add_cert(store, root) != 1)
            return false;
        count++;
    }
    return count > 0;
}

/* Certificates are validated for the time of signing, because they may have expired by the time
 * somebody verifies the timestamp. */
static X509_STORE *create_trust_store(struct sl_view roots, time_t when)
{
    X509_STORE *store = X509_STORE_new();

    if (store != NULL && X509_STORE_set_default_paths(store) == 1 &&
        add_root_certificates(store, roots)) {
        X509_VERIFY_PARAM_set_time(X509_STORE_get0_param(store), when);
        return store;
    }
    X509_STORE_free(store);
    return NULL;
}

static bool get_signer_name(TS_RESP *resp, char ret[SL_TIMESTAMP_NAME_TEXT])
{
    STACK_OF(X509) *signers = PKCS7_get0_signers(TS_RESP_get_token(resp), NULL, 0);
    X509_NAME *name =
        sk_X509_num(signers) == 1 ? X509_get_subject_name(sk_X509_value(signers, 0)) : NULL;
    int len = name == NULL ? -1
                           : X509_NAME_get_text_by_NID(name, NID_organizationName, ret,
                                                       SL_TIMESTAMP_NAME_TEXT);

    if (name != NULL && len <= 0)
        len = X509_NAME_get_text_by_NID(name, NID_commonName, ret, SL_TIMESTAMP_NAME_TEXT);
    sk_X509_free(signers);
    return len > 0;
}

static bool verify_response(TS_RESP *resp, const uint8_t hash[SL_SHA256_BYTES],
                            const uint8_t *nonce, X509_STORE *store)
{
    AUTO(req) TS_REQ *req = make_timestamp_request(hash, nonce);
    AUTO(verify)
    TS_VERIFY_CTX *ctx = req != NULL ? TS_REQ_to_TS_VERIFY_CTX(req, NULL) : NULL;

    if (ctx == NULL) {
        X509_STORE_free(store);
        return false;
    }
    /* `ctx` takes the store, and frees it. */
#if OPENSSL_VERSION_PREREQ(3, 4)
    (void)TS_VERIFY_CTX_set0_store(ctx, store);
#else
    (void)TS_VERIFY_CTX_set_store(ctx, store);
#endif
    (void)TS_VERIFY_CTX_add_flags(ctx, TS_VFY_SIGNATURE);
    return TS_RESP_verify_response(ctx, resp) == 1;
}

sl_rc sl_timestamp_verify_reply(struct sl_view reply, const uint8_t hash[SL_SHA256_BYTES],
                                const uint8_t *nonce, struct sl_view roots,
                                struct sl_timestamp *ret, struct sl_err *err)
{
    struct sl_timestamp timestamp = { 0 };
    time_t when = 0;

    if (reply.len > SL_TIMESTAMP_REPLY_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the reply from the timestamp authority is too long"));
    AUTO(resp) TS_RESP *resp = parse_timestamp_reply(reply, &when);
    if (resp == NULL) {
        ERR_clear_error();
        return sl_fail(err, SL_E_BROKEN, _("this is not a valid reply from a timestamp authority"));
    }
    X509_STORE *store = create_trust_store(roots, when);
    if (store == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("the timestamp authority's root certificate is not in PEM format"));
    bool ok = verify_response(resp, hash, nonce, store) && get_signer_name(resp, timestamp.signer);
    ERR_clear_error();
    if (!ok)
        return sl_fail(err, SL_E_REFUSED,
                       _("the timestamp has no valid signature from a trusted authority: that "
                         "authority's root certificate is missing, or the timestamp is forged"));
    timestamp.time = when;
    *ret = timestamp;
    return SL_OK;
}

/* ---- identifying the signer of an untrusted reply ---- */

/* Returns NULL unless the reply has exactly one signer. `resp` owns the certificate. */
static X509 *get_signing_certificate(TS_RESP *resp)
{
    PKCS7 *token = resp != NULL ? TS_RESP_get_token(resp) : NULL;
    STACK_OF(X509) *signers = token != NULL ? PKCS7_get0_signers(token, NULL, 0) : NULL;
    X509 *signer = sk_X509_num(signers) == 1 ? sk_X509_value(signers, 0) : NULL;

    sk_X509_free(signers);
    return signer;
}

static bool format_x509_name(const X509_NAME *name, char ret[SL_TIMESTAMP_SUBJECT_TEXT])
{
    AUTO(bio) BIO *out = BIO_new(BIO_s_mem());

    if (out == NULL || X509_NAME_print_ex(out, name, 0, XN_FLAG_RFC2253) < 0)
        return false;
    const int len = BIO_read(out, ret, SL_TIMESTAMP_SUBJECT_TEXT - 1);
    ret[len > 0 ? len : 0] = '\0';
    return true;
}

/* The name is hashed as lower-case UTF-8, because certificates can encode one name in several
 * ways. */
static bool hash_organization(const X509_NAME *name, uint8_t ret[SL_SHA256_BYTES])
{
    int index = X509_NAME_get_index_by_NID(name, NID_organizationName, -1);
    unsigned char *text = NULL;

    if (index < 0)
        index = X509_NAME_get_index_by_NID(name, NID_commonName, -1);
    if (index < 0)
        return false;
    const int len =
        ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, index)));
    for (int i = 0; i < len; i++)
        if (text[i] >= 'A' && text[i] <= 'Z')
            text[i] = (unsigned char)(text[i] - 'A' + 'a');
    if (len > 0)
        sl_sha256_of((struct sl_view){ text, (size_t)len }, ret);
    OPENSSL_free(text);
    return len > 0;
}

bool sl_timestamp_get_signer(struct sl_view reply, struct sl_timestamp_signer *ret)
{
    time_t when = 0;
    AUTO(resp) TS_RESP *resp = parse_timestamp_reply(reply, &when);
    const X509 *signer = get_signing_certificate(resp);
    char issuer[SL_TIMESTAMP_SUBJECT_TEXT];

    const bool ok = signer != NULL &&
                    format_x509_name(X509_get_subject_name(signer), ret->subject) &&
                    format_x509_name(X509_get_issuer_name(signer), issuer) &&
                    hash_organization(X509_get_subject_name(signer), ret->organization) &&
                    X509_pubkey_digest(signer, EVP_sha256(), ret->key, NULL) == 1;
    if (ok)
        sl_sha256_of(sl_view_of(issuer), ret->issuer);
    ERR_clear_error();
    return ok;
}

bool sl_timestamp_is_same_authority(const struct sl_timestamp_signer *a,
                                    const struct sl_timestamp_signer *b)
{
    return memcmp(a->organization, b->organization, sizeof a->organization) == 0 ||
           memcmp(a->issuer, b->issuer, sizeof a->issuer) == 0 ||
           memcmp(a->key, b->key, sizeof a->key) == 0;
}

/* ---- extracting a reply's claimed time and its root certificate ---- */

static bool is_reply_for_hash(TS_RESP *resp, const uint8_t hash[SL_SHA256_BYTES])
{
    AUTO(req) TS_REQ *req = make_timestamp_request(hash, NULL);
    AUTO(verify) TS_VERIFY_CTX *ctx = req != NULL ? TS_REQ_to_TS_VERIFY_CTX(req, NULL) : NULL;

    return ctx != NULL && TS_RESP_verify_response(ctx, resp) == 1;
}

sl_rc sl_timestamp_read_claimed_time(struct sl_view reply, const uint8_t hash[SL_SHA256_BYTES],
                                     struct sl_timestamp *ret, struct sl_err *err)
{
    struct sl_timestamp timestamp = { 0 };
    time_t when = 0;
    AUTO(resp) TS_RESP *resp = parse_timestamp_reply(reply, &when);

    bool ok = resp != NULL && is_reply_for_hash(resp, hash) &&
              PKCS7_verify(TS_RESP_get_token(resp), NULL, NULL, NULL, NULL, PKCS7_NOVERIFY) == 1 &&
              get_signer_name(resp, timestamp.signer);
    ERR_clear_error();
    if (!ok)
        return sl_fail(err, SL_E_BROKEN, _("this is not a valid reply from a timestamp authority"));
    timestamp.time = when;
    *ret = timestamp;
    return SL_OK;
}

static sl_rc append_certificate_pem(X509 *certificate, struct sl_buf *out, struct sl_err *err)
{
    AUTO(bio) BIO *pem = BIO_new(BIO_s_mem());
    char *text = NULL;

    if (pem == NULL || PEM_write_bio_X509(pem, certificate) != 1)
        return sl_fail_memory(err);
    long len = BIO_get_mem_data(pem, &text);
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, (size_t)len }, err);
}

/* Returns NULL if the signer's chain leads to no trusted root. `ctx` owns the certificate. */
static X509 *find_trusted_root(TS_RESP *resp, time_t when, X509_STORE *store, X509_STORE_CTX *ctx)
{
    PKCS7 *token = TS_RESP_get_token(resp);
    X509 *signer = get_signing_certificate(resp);

    if (signer == NULL || X509_STORE_CTX_init(ctx, store, signer, token->d.sign->cert) != 1 ||
        X509_STORE_CTX_set_purpose(ctx, X509_PURPOSE_TIMESTAMP_SIGN) != 1)
        return NULL;
    X509_STORE_CTX_set_time(ctx, 0, when);
    if (X509_verify_cert(ctx) != 1)
        return NULL;
    STACK_OF(X509) *chain = X509_STORE_CTX_get0_chain(ctx);
    return sk_X509_value(chain, sk_X509_num(chain) - 1);
}

sl_rc sl_timestamp_export_root_certificate(struct sl_view reply, struct sl_view roots,
                                           bool use_system_roots, struct sl_buf *out,
                                           struct sl_err *err)
{
    time_t when = 0;
    AUTO(resp) TS_RESP *resp = parse_timestamp_reply(reply, &when);
    AUTO(store) X509_STORE *store = X509_STORE_new();
    AUTO(chain) X509_STORE_CTX *ctx = X509_STORE_CTX_new();
    X509 *root = NULL;

    if (store == NULL || ctx == NULL)
        return sl_fail_memory(err);
    if (resp != NULL && (!use_system_roots || X509_STORE_set_default_paths(store) == 1) &&
        add_root_certificates(store, roots))
        root = find_trusted_root(resp, when, store, ctx);
    ERR_clear_error();
    if (root == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("the timestamp cannot be verified: its signer's certificate is not from a "
                         "trusted authority"));
    return append_certificate_pem(root, out, err);
}

sl_rc sl_timestamp_copy_pem_certificates(struct sl_view pem, struct sl_buf *out, struct sl_err *err)
{
    AUTO(bio) BIO *in = pem.len > 0 ? BIO_new_mem_buf(pem.at, (int)pem.len) : NULL;
    const size_t old_len = out->len;

    while (in != NULL) {
        AUTO(x509) X509 *root = PEM_read_bio_X509(in, NULL, NULL, NULL);
        if (root == NULL)
            break;
        SL_TRY(append_certificate_pem(root, out, err));
    }
    ERR_clear_error();
    if (out->len == old_len)
        return sl_fail(err, SL_E_USAGE,
                       _("the timestamp authority's root certificate is not in PEM format"));
    return SL_OK;
}
