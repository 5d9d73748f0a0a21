/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and decrypts age headers. Encryption generates the file key, wraps it for each recipient,
 * and authenticates the header with a MAC. Decryption tries the stanzas in order until one matches.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/internal.h"

/* A constant nonce is safe, because each wrapping key is used only once. */
static const uint8_t ZERO_NONCE[SL_AEAD_NONCE_BYTES];

sl_rc sl_age_stanza_write_wrapped_key(struct sl_aead *aead, const char *type, struct sl_view arg,
                                      const char *extra_args, struct sl_view file_key,
                                      struct sl_buf *out, struct sl_err *err)
{
    uint8_t body[SL_AGE_WRAPPED_BYTES];
    char arg_text[SL_AGE_LINE_COLUMNS + 1], body_text[SL_AGE_LINE_COLUMNS + 1], text[256];

    sl_aead_seal(aead, ZERO_NONCE, (struct sl_view){ 0 }, file_key.at, SL_AGE_FILE_KEY_BYTES, body,
                 body + SL_AGE_FILE_KEY_BYTES);
    arg_text[sl_base64_encode(arg, arg_text)] = '\0';
    body_text[sl_base64_encode((struct sl_view){ body, sizeof body }, body_text)] = '\0';
    (void)snprintf(text, sizeof text, "-> %s %s%s\n%s\n", type, arg_text, extra_args, body_text);
    return sl_buf_put(out, sl_view_of(text), err);
}

bool sl_age_stanza_unwrap_key(struct sl_aead *aead, const struct sl_age_stanza *stanza,
                              uint8_t file_key[SL_AGE_FILE_KEY_BYTES])
{
    return sl_aead_open(aead, ZERO_NONCE, (struct sl_view){ 0 }, stanza->body,
                        SL_AGE_FILE_KEY_BYTES, stanza->body + SL_AGE_FILE_KEY_BYTES, file_key);
}

static void compute_header_mac(struct sl_view file_key, struct sl_view mac_input,
                               uint8_t ret[SL_AGE_MAC_BYTES])
{
    static const uint8_t info[] = { 'h', 'e', 'a', 'd', 'e', 'r' };
    uint8_t key[SL_SHA256_BYTES];

    sl_hkdf_sha256(file_key, (struct sl_view){ 0 }, (struct sl_view){ info, sizeof info }, key,
                   sizeof key);
    sl_hmac_sha256((struct sl_view){ key, sizeof key }, mac_input, ret);
    sl_wipe(key, sizeof key);
}

/* Ends the header that begins at offset `start` with "---", its MAC and a line feed. */
static sl_rc append_mac_line(struct sl_buf *header, size_t start, struct sl_view file_key,
                             struct sl_err *err)
{
    uint8_t mac[SL_AGE_MAC_BYTES];
    char text[SL_AGE_LINE_COLUMNS] = " ";

    SL_TRY(sl_buf_put(header, sl_view_of("---"), err));
    compute_header_mac(file_key, (struct sl_view){ header->at + start, header->len - start }, mac);
    size_t written = sl_base64_encode((struct sl_view){ mac, sizeof mac }, text + 1);
    memcpy(text + 1 + written, "\n", 2);
    return sl_buf_put(header, sl_view_of(text), err);
}

sl_rc sl_age_header_create_with_key(const struct sl_age_recipient *recipients, size_t count,
                                    const struct sl_age_key *key, struct sl_buf *header,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(aead) *aead = NULL;
    struct sl_view file_key = sl_secret_expose(key->bytes);
    size_t start = header->len;

    if (count == 0 || count > SL_AGE_STANZAS_MAX)
        return sl_fail(err, SL_E_USAGE, _("cannot encrypt to %zu recipients: a file needs 1 to %u"),
                       count, SL_AGE_STANZAS_MAX);
    SL_TRY(sl_aead_new(&aead, err));
    SL_TRY(sl_buf_put(header, sl_view_of(SL_AGE_VERSION_LINE "\n"), err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_age_x25519_wrap(aead, &recipients[i], file_key, header, err));
    return append_mac_line(header, start, file_key, err);
}

sl_rc sl_age_header_create_with_new_key(const struct sl_age_recipient *recipients, size_t count,
                                        struct sl_buf *header, struct sl_age_key *key,
                                        struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file_key = NULL;

    SL_TRY(sl_secret_new_random(SL_AGE_FILE_KEY_BYTES, &file_key, err));
    SL_TRY(sl_age_header_create_with_key(recipients, count, &(struct sl_age_key){ file_key },
                                         header, err));
    key->bytes = SL_TAKE(file_key);
    return SL_OK;
}

sl_rc sl_age_header_create_scrypt(struct sl_view passphrase, unsigned work_factor,
                                  struct sl_buf *header, struct sl_age_key *key, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file_key = NULL;
    SL_AUTO_FREE(aead) *aead = NULL;
    size_t start = header->len;

    assert(work_factor >= 1 && work_factor <= SL_AGE_WORK_MAX);
    if (passphrase.len == 0 || passphrase.len > SL_AGE_PASSPHRASE_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-needed"),
                          _("a passphrase must be 1 to %u bytes long"), SL_AGE_PASSPHRASE_MAX);
    SL_TRY(sl_aead_new(&aead, err));
    SL_TRY(sl_secret_new_random(SL_AGE_FILE_KEY_BYTES, &file_key, err));
    SL_TRY(sl_buf_put(header, sl_view_of(SL_AGE_VERSION_LINE "\n"), err));
    SL_TRY(
        sl_age_scrypt_wrap(aead, passphrase, work_factor, sl_secret_expose(file_key), header, err));
    SL_TRY(append_mac_line(header, start, sl_secret_expose(file_key), err));
    key->bytes = SL_TAKE(file_key);
    return SL_OK;
}

sl_rc sl_age_header_length(struct sl_view in, size_t *ret, struct sl_err *err)
{
    struct sl_age_header parsed = { 0 };

    SL_TRY(sl_age_header_parse(in, &parsed, err));
    *ret = parsed.bytes;
    return SL_OK;
}

/* Fails if the header is truncated, or if any data follows it. */
static sl_rc parse_complete_header(struct sl_view header, struct sl_age_header *ret,
                                   struct sl_err *err)
{
    struct sl_age_header parsed = { 0 };
    sl_rc rc = sl_age_header_parse(header, &parsed, err);

    if (rc == SL_E_RETRY)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is incomplete: its header ends too early"));
    if (rc != SL_OK)
        return rc;
    if (parsed.bytes != header.len)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is damaged: unexpected data follows its header"));
    *ret = parsed;
    return SL_OK;
}

sl_rc sl_age_header_needs_passphrase(struct sl_view header, bool *ret, struct sl_err *err)
{
    struct sl_age_header parsed = { 0 };

    SL_TRY(parse_complete_header(header, &parsed, err));
    *ret = parsed.has_scrypt;
    return SL_OK;
}

sl_rc sl_age_header_count_recipients(struct sl_view header, size_t *ret, struct sl_err *err)
{
    struct sl_age_header parsed = { 0 };

    SL_TRY(parse_complete_header(header, &parsed, err));
    *ret = parsed.stanza_count;
    return SL_OK;
}

/* Unwrapping the file key authenticates only one stanza. The MAC shows that the rest of the header
 * belongs to that key too. */
static sl_rc authenticate_file_key(const struct sl_age_header *parsed,
                                   uint8_t key_bytes[SL_AGE_FILE_KEY_BYTES], struct sl_age_key *key,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file_key = NULL;
    uint8_t mac[SL_AGE_MAC_BYTES];
    sl_rc rc = sl_secret_copy((struct sl_view){ key_bytes, SL_AGE_FILE_KEY_BYTES }, &file_key, err);

    sl_wipe(key_bytes, SL_AGE_FILE_KEY_BYTES);
    if (rc != SL_OK)
        return rc;
    compute_header_mac(sl_secret_expose(file_key), parsed->mac_input, mac);
    if (!sl_constant_time_equal(mac, parsed->mac, sizeof mac))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file was altered: its header fails the integrity check"));
    key->bytes = SL_TAKE(file_key);
    return SL_OK;
}

static sl_rc unwrap_with_any_identity(struct sl_aead *aead, const struct sl_age_stanza *stanza,
                                      struct sl_age_identity *const *identities, size_t count,
                                      uint8_t key_bytes[SL_AGE_FILE_KEY_BYTES], bool *matched,
                                      struct sl_err *err)
{
    for (size_t i = 0; i < count && !*matched; i++)
        SL_TRY(sl_age_x25519_unwrap(aead, identities[i], stanza, key_bytes, matched, err));
    return SL_OK;
}

sl_rc sl_age_header_unwrap_key(struct sl_view header, struct sl_age_identity *const *identities,
                               size_t count, struct sl_age_key *key, struct sl_err *err)
{
    SL_AUTO_FREE(aead) *aead = NULL;
    struct sl_age_header parsed = { 0 };
    uint8_t key_bytes[SL_AGE_FILE_KEY_BYTES];
    bool matched = false;

    SL_TRY(parse_complete_header(header, &parsed, err));
    if (parsed.has_scrypt)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("wrong-file"),
                          _("the file is encrypted with a passphrase, not to a key"));
    SL_TRY(sl_aead_new(&aead, err));
    struct sl_cur c = sl_cur_over(parsed.stanzas);
    while (c.left > 0 && !matched) {
        struct sl_age_stanza stanza = { 0 };
        SL_TRY(sl_age_stanza_parse(&c, &stanza, err));
        if (sl_view_is(stanza.args[0], "X25519"))
            SL_TRY(unwrap_with_any_identity(aead, &stanza, identities, count, key_bytes, &matched,
                                            err));
    }
    if (!matched)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("file-for-other"),
            _("the file is encrypted to somebody else: none of the available keys can decrypt it"));
    return authenticate_file_key(&parsed, key_bytes, key, err);
}

sl_rc sl_age_header_check_key(struct sl_view header, const struct sl_age_key *key,
                              struct sl_err *err)
{
    struct sl_age_header parsed = { 0 };
    uint8_t mac[SL_AGE_MAC_BYTES];

    SL_TRY(parse_complete_header(header, &parsed, err));
    compute_header_mac(sl_secret_expose(key->bytes), parsed.mac_input, mac);
    if (!sl_constant_time_equal(mac, parsed.mac, sizeof mac))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("file-for-other"),
            _("the file cannot be decrypted: it was encrypted with a different key than "
              "the one given"));
    return SL_OK;
}

sl_rc sl_age_header_unwrap_scrypt(struct sl_view header, struct sl_view passphrase,
                                  unsigned max_work_factor, struct sl_age_key *key,
                                  struct sl_err *err)
{
    SL_AUTO_FREE(aead) *aead = NULL;
    struct sl_age_header parsed = { 0 };
    struct sl_age_stanza stanza = { 0 };
    uint8_t key_bytes[SL_AGE_FILE_KEY_BYTES];
    bool matched = false;

    assert(max_work_factor <= SL_AGE_WORK_MAX);
    SL_TRY(parse_complete_header(header, &parsed, err));
    if (!parsed.has_scrypt)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("wrong-file"),
                          _("the file is encrypted to a key, not with a passphrase"));
    SL_TRY(sl_aead_new(&aead, err));
    struct sl_cur c = sl_cur_over(parsed.stanzas);
    SL_TRY(sl_age_stanza_parse(&c, &stanza, err));
    SL_TRY(
        sl_age_scrypt_unwrap(aead, passphrase, max_work_factor, &stanza, key_bytes, &matched, err));
    if (!matched)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("wrong-passphrase"), _("wrong passphrase"));
    return authenticate_file_key(&parsed, key_bytes, key, err);
}
