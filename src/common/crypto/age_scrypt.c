/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The scrypt recipient of age: a passphrase, which must be the header's only recipient (C2SP
 * age.md, "The scrypt recipient type"). It uses libsodium, whose vectorised scrypt does more work
 * per second than OpenSSL's plain C. The two give identical output.
 */
#include <assert.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/internal.h"

#define LABEL             "age-encryption.org/v1/scrypt"
#define LABEL_BYTES       (sizeof LABEL - 1)
/* Larger work factors are clamped to this value, so that parsing cannot overflow. */
#define WORK_FACTOR_CLAMP 1000u

sl_rc sl_scrypt(struct sl_view passphrase, struct sl_view salt, struct sl_scrypt_cost cost,
                uint8_t *ret, size_t count, struct sl_err *err)
{
    static const uint8_t empty[1];
    /* libsodium does not accept NULL, even for empty input. */
    const uint8_t *passphrase_bytes = passphrase.len > 0 ? passphrase.at : empty;
    const uint8_t *salt_bytes = salt.len > 0 ? salt.at : empty;

    if (crypto_pwhash_scryptsalsa208sha256_ll(passphrase_bytes, passphrase.len, salt_bytes,
                                              salt.len, cost.n, cost.r, cost.p, ret, count) == 0)
        return SL_OK;
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory", .code = "unlock-memory"),
                      _("out of memory: processing the passphrase briefly needs %llu MiB\n"
                        "  close other programs, or use a computer with more memory"),
                      (unsigned long long)(cost.n * cost.r * 128u >> 20));
}

/* The caller wipes `key`. */
static sl_rc set_wrap_key(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                          unsigned work_factor, struct sl_aead *aead,
                          uint8_t key[SL_AEAD_KEY_BYTES], struct sl_err *err)
{
    assert(work_factor <= SL_AGE_WORK_MAX);
    struct sl_scrypt_cost cost = { .n = UINT64_C(1) << work_factor, .r = 8, .p = 1 };
    uint8_t labelled_salt[LABEL_BYTES + SL_AGE_SALT_BYTES];

    memcpy(labelled_salt, LABEL, LABEL_BYTES);
    memcpy(labelled_salt + LABEL_BYTES, salt, SL_AGE_SALT_BYTES);
    if (!sl_scrypt_cache_find(passphrase, salt, work_factor, key)) {
        SL_TRY(sl_scrypt(passphrase, (struct sl_view){ labelled_salt, sizeof labelled_salt }, cost,
                         key, SL_AEAD_KEY_BYTES, err));
        sl_scrypt_cache_add(passphrase, salt, work_factor, key);
    }
    sl_aead_set_key(aead, key);
    return SL_OK;
}

sl_rc sl_age_scrypt_wrap(struct sl_aead *aead, struct sl_view passphrase, unsigned work_factor,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err)
{
    uint8_t salt[SL_AGE_SALT_BYTES], key[SL_AEAD_KEY_BYTES];
    char number[16];

    sl_random_bytes(salt, sizeof salt);
    SL_TRY(set_wrap_key(passphrase, salt, work_factor, aead, key, err));
    sl_scrypt_cache_export(passphrase, salt, work_factor, key);
    sl_wipe(key, sizeof key);
    (void)snprintf(number, sizeof number, " %u", work_factor);
    return sl_age_stanza_write_wrapped_key(aead, "scrypt", (struct sl_view){ salt, sizeof salt },
                                           number, file_key, out, err);
}

/* Returns 0 unless `text` matches ^[1-9][0-9]*$. The result is at most WORK_FACTOR_CLAMP. */
static unsigned parse_work_factor(struct sl_view text)
{
    unsigned work_factor = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (text.at[i] < '0' || text.at[i] > '9' || text.at[0] == '0')
            return 0;
        work_factor = work_factor * 10 + (unsigned)(text.at[i] - '0');
        work_factor = work_factor < WORK_FACTOR_CLAMP ? work_factor : WORK_FACTOR_CLAMP;
    }
    return work_factor;
}

unsigned sl_age_read_work_factor(struct sl_view in)
{
    struct sl_age_header parsed = { 0 };
    struct sl_age_stanza stanza = { 0 };

    if (sl_age_header_parse(in, &parsed, NULL) != SL_OK || !parsed.has_scrypt)
        return 0;
    struct sl_cur c = sl_cur_over(parsed.stanzas);
    const unsigned work_factor =
        sl_age_stanza_parse(&c, &stanza, NULL) == SL_OK ? parse_work_factor(stanza.args[2]) : 0;
    return work_factor <= SL_AGE_WORK_MAX ? work_factor : 0;
}

sl_rc sl_age_scrypt_check_stanza(const struct sl_age_stanza *stanza, struct sl_err *err)
{
    uint8_t salt[SL_AGE_SALT_BYTES];

    if (stanza->arg_count != 3)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: the passphrase line in its header has the "
              "wrong number of fields (%zu)"),
            stanza->arg_count);
    if (!sl_age_decode_base64(stanza->args[1], salt, sizeof salt))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is damaged: its header has an invalid salt (the "
                            "random value that is mixed with the passphrase)"));
    if (parse_work_factor(stanza->args[2]) == 0)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: the setting in its header for how slowly "
              "the passphrase is checked (work factor) is not a plain number"));
    if (stanza->body_bytes != SL_AGE_WRAPPED_BYTES)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: the key in its header has the wrong length"));
    return SL_OK;
}

sl_rc sl_age_scrypt_unwrap(struct sl_aead *aead, struct sl_view passphrase,
                           unsigned max_work_factor, const struct sl_age_stanza *stanza,
                           uint8_t file_key[SL_AGE_FILE_KEY_BYTES], bool *matched,
                           struct sl_err *err)
{
    uint8_t salt[SL_AGE_SALT_BYTES], key[SL_AEAD_KEY_BYTES];
    unsigned work_factor = parse_work_factor(stanza->args[2]);

    if (work_factor == 0 || !sl_age_decode_base64(stanza->args[1], salt, sizeof salt))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: the passphrase line in its header is malformed"));
    if (work_factor > max_work_factor)
        return sl_fail(err, SL_E_BROKEN,
                       _("cannot decrypt the file: checking its passphrase would need too much "
                         "memory (its work factor is above %u)"),
                       max_work_factor);
    SL_TRY(set_wrap_key(passphrase, salt, work_factor, aead, key, err));
    *matched = sl_age_stanza_unwrap_key(aead, stanza, file_key);
    if (*matched)
        sl_scrypt_cache_export(passphrase, salt, work_factor, key);
    sl_wipe(key, sizeof key);
    return SL_OK;
}
