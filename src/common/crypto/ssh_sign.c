/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and verifies signatures in ssh-keygen's format. Everything but the key and the signature
 * is fixed, so a blob is three constant pieces around those two. The parser re-encodes what it read
 * and compares.
 */
#include "crypto/ssh_sign.h"

#include <sodium.h>
#include <string.h>

#include "base/base64.h"
#include "crypto/internal.h"

#define KEY_TYPE           "\0\0\0\x0bssh-ed25519"
#define NAMESPACE_AND_HASH "\0\0\0\x09" SL_SSH_NAMESPACE "\0\0\0\0\0\0\0\x06sha512"
#define BEGIN              "-----BEGIN SSH SIGNATURE-----\n"
#define END                "-----END SSH SIGNATURE-----\n"
#define COLUMNS            70u

static const char KEY_PREFIX[] = KEY_TYPE "\0\0\0\x20";
static const char BLOB_PREFIX[] = "SSHSIG\0\0\0\1\0\0\0\x33" KEY_TYPE "\0\0\0\x20";
static const char BLOB_MIDDLE[] = NAMESPACE_AND_HASH "\0\0\0\x53" KEY_TYPE "\0\0\0\x40";
static const char SIGNED_PREFIX[] = "SSHSIG" NAMESPACE_AND_HASH "\0\0\0\x40";

#define LITERAL_LEN(text) (sizeof(text) - 1)
#define KEY_BYTES         (LITERAL_LEN(KEY_PREFIX) + SL_SIGN_PUBLIC_BYTES)
#define KEY_OFFSET        LITERAL_LEN(BLOB_PREFIX)
#define SIGNATURE_OFFSET  (KEY_OFFSET + SL_SIGN_PUBLIC_BYTES + LITERAL_LEN(BLOB_MIDDLE))
#define BLOB_BYTES        (SIGNATURE_OFFSET + SL_SIGNATURE_BYTES)
#define BLOB_BASE64_LEN   SL_BASE64_PADDED_LEN(BLOB_BYTES)
#define SIGNED_BYTES      (LITERAL_LEN(SIGNED_PREFIX) + crypto_hash_sha512_BYTES)

_Static_assert(SL_SSH_KEY_TEXT == 12 + SL_BASE64_PADDED_LEN(KEY_BYTES), "a key's text");
_Static_assert(SL_SSH_SIGNATURE_TEXT == LITERAL_LEN(BEGIN) + BLOB_BASE64_LEN +
                                            (BLOB_BASE64_LEN + COLUMNS - 1) / COLUMNS +
                                            LITERAL_LEN(END),
               "a signature's text");

static void build_sshsig_data_to_sign(struct sl_view text, uint8_t ret[SIGNED_BYTES])
{
    memcpy(ret, SIGNED_PREFIX, LITERAL_LEN(SIGNED_PREFIX));
    /* libsodium's SHA-512 function cannot fail. */
    (void)crypto_hash_sha512(ret + LITERAL_LEN(SIGNED_PREFIX), text.at, text.len);
}

void sl_ssh_sign(const struct sl_sign_key *key, struct sl_view text, struct sl_ssh_signature *ret)
{
    uint8_t data[SIGNED_BYTES];

    build_sshsig_data_to_sign(text, data);
    sl_sign_get_public_key(key, ret->key);
    sl_sign_raw(key, (struct sl_view){ data, sizeof data }, ret->bytes);
}

bool sl_ssh_sign_verify(const struct sl_ssh_signature *s, struct sl_view text)
{
    uint8_t data[SIGNED_BYTES];

    build_sshsig_data_to_sign(text, data);
    return sl_sign_verify_raw(s->key, (struct sl_view){ data, sizeof data }, s->bytes);
}

static void encode_signature_as_base64(const struct sl_ssh_signature *s, char ret[BLOB_BASE64_LEN])
{
    uint8_t blob[BLOB_BYTES];

    memcpy(blob, BLOB_PREFIX, KEY_OFFSET);
    memcpy(blob + KEY_OFFSET, s->key, sizeof s->key);
    memcpy(blob + KEY_OFFSET + sizeof s->key, BLOB_MIDDLE, LITERAL_LEN(BLOB_MIDDLE));
    memcpy(blob + SIGNATURE_OFFSET, s->bytes, sizeof s->bytes);
    (void)sl_base64_encode_padded((struct sl_view){ blob, sizeof blob }, ret);
}

void sl_ssh_signature_format(const struct sl_ssh_signature *s, char ret[SL_SSH_SIGNATURE_TEXT + 1])
{
    char blob[BLOB_BASE64_LEN];
    size_t used = LITERAL_LEN(BEGIN);

    encode_signature_as_base64(s, blob);
    memcpy(ret, BEGIN, LITERAL_LEN(BEGIN));
    for (size_t at = 0; at < sizeof blob; at += COLUMNS) {
        size_t count = sizeof blob - at < COLUMNS ? sizeof blob - at : COLUMNS;
        memcpy(ret + used, blob + at, count);
        ret[used + count] = '\n';
        used += count + 1;
    }
    memcpy(ret + used, END, sizeof END);
}

static bool is_whitespace(uint8_t c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

/* Returns false if the result is longer than `capacity`. */
static bool copy_without_whitespace(struct sl_view in, char *ret, size_t capacity, size_t *count)
{
    *count = 0;
    for (size_t i = 0; i < in.len; i++) {
        if (is_whitespace(in.at[i]))
            continue;
        if (*count == capacity)
            return false;
        ret[(*count)++] = (char)in.at[i];
    }
    return true;
}

bool sl_ssh_signature_parse(struct sl_view file, struct sl_ssh_signature *ret)
{
    char actual[SL_SSH_SIGNATURE_TEXT], text[SL_SSH_SIGNATURE_TEXT + 1],
        expected[SL_SSH_SIGNATURE_TEXT];
    uint8_t blob[BLOB_BYTES];
    struct sl_ssh_signature s;
    size_t count = 0, bytes = 0, expected_len = 0,
           begin = LITERAL_LEN("-----BEGINSSHSIGNATURE-----");

    if (!copy_without_whitespace(file, actual, sizeof actual, &count) ||
        count < begin + BLOB_BASE64_LEN ||
        !sl_base64_decode_padded(
            (struct sl_view){ (const uint8_t *)actual + begin, BLOB_BASE64_LEN }, blob, sizeof blob,
            &bytes) ||
        bytes != sizeof blob)
        return false;
    memcpy(s.key, blob + KEY_OFFSET, sizeof s.key);
    memcpy(s.bytes, blob + SIGNATURE_OFFSET, sizeof s.bytes);
    sl_ssh_signature_format(&s, text);
    (void)copy_without_whitespace((struct sl_view){ (const uint8_t *)text, SL_SSH_SIGNATURE_TEXT },
                                  expected, sizeof expected, &expected_len);
    if (expected_len != count || memcmp(expected, actual, count) != 0)
        return false;
    *ret = s;
    return true;
}

void sl_ssh_public_key_format(const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              char ret[SL_SSH_KEY_TEXT + 1])
{
    static const char name[] = "ssh-ed25519 ";
    uint8_t blob[KEY_BYTES];

    memcpy(blob, KEY_PREFIX, LITERAL_LEN(KEY_PREFIX));
    memcpy(blob + LITERAL_LEN(KEY_PREFIX), key, SL_SIGN_PUBLIC_BYTES);
    memcpy(ret, name, LITERAL_LEN(name));
    (void)sl_base64_encode_padded((struct sl_view){ blob, sizeof blob }, ret + LITERAL_LEN(name));
    ret[SL_SSH_KEY_TEXT] = '\0';
}

bool sl_ssh_public_key_parse(struct sl_view text, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    char canonical[SL_SSH_KEY_TEXT + 1];
    uint8_t blob[KEY_BYTES];
    size_t bytes = 0, name_len = SL_SSH_KEY_TEXT - SL_BASE64_PADDED_LEN(KEY_BYTES);

    if (text.len != SL_SSH_KEY_TEXT ||
        !sl_base64_decode_padded((struct sl_view){ text.at + name_len, text.len - name_len }, blob,
                                 sizeof blob, &bytes) ||
        bytes != sizeof blob)
        return false;
    sl_ssh_public_key_format(blob + LITERAL_LEN(KEY_PREFIX), canonical);
    if (memcmp(canonical, text.at, text.len) != 0)
        return false;
    memcpy(ret, blob + LITERAL_LEN(KEY_PREFIX), SL_SIGN_PUBLIC_BYTES);
    return true;
}
