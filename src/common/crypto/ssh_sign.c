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

#define KIND    "\0\0\0\x0bssh-ed25519"
#define ABOUT   "\0\0\0\x09" SL_SSH_NAMESPACE "\0\0\0\0\0\0\0\x06sha512"
#define BEGIN   "-----BEGIN SSH SIGNATURE-----\n"
#define END     "-----END SSH SIGNATURE-----\n"
#define COLUMNS 70u

static const char KEY_HEAD[] = KIND "\0\0\0\x20";
static const char BLOB_HEAD[] = "SSHSIG\0\0\0\1\0\0\0\x33" KIND "\0\0\0\x20";
static const char BLOB_MIDDLE[] = ABOUT "\0\0\0\x53" KIND "\0\0\0\x40";
static const char SIGNED_HEAD[] = "SSHSIG" ABOUT "\0\0\0\x40";

#define CHARS(text)  (sizeof(text) - 1)
#define KEY_BYTES    (CHARS(KEY_HEAD) + SL_SIGN_PUBLIC_BYTES)
#define BLOB_KEY     CHARS(BLOB_HEAD)
#define BLOB_SIGNED  (BLOB_KEY + SL_SIGN_PUBLIC_BYTES + CHARS(BLOB_MIDDLE))
#define BLOB_BYTES   (BLOB_SIGNED + SL_SIGNATURE_BYTES)
#define BLOB_COLUMNS SL_BASE64_PADDED(BLOB_BYTES)
#define SIGNED_BYTES (CHARS(SIGNED_HEAD) + crypto_hash_sha512_BYTES)

_Static_assert(SL_SSH_KEY_TEXT == 12 + SL_BASE64_PADDED(KEY_BYTES), "a key's text");
_Static_assert(SL_SSH_SIGNATURE_TEXT == CHARS(BEGIN) + BLOB_COLUMNS +
                                            (BLOB_COLUMNS + COLUMNS - 1) / COLUMNS + CHARS(END),
               "a signature's text");

static void to_be_signed(struct sl_view text, uint8_t ret[SIGNED_BYTES])
{
    memcpy(ret, SIGNED_HEAD, CHARS(SIGNED_HEAD));
    (void)crypto_hash_sha512(ret + CHARS(SIGNED_HEAD), text.at, text.len); /* always 0 */
}

void sl_ssh_sign(const struct sl_sign_key *key, struct sl_view text, struct sl_ssh_signature *ret)
{
    uint8_t all[SIGNED_BYTES];

    to_be_signed(text, all);
    sl_sign_key_public(key, ret->key);
    sl_sign_bytes(key, (struct sl_view){ all, sizeof all }, ret->bytes);
}

bool sl_ssh_sign_check(const struct sl_ssh_signature *s, struct sl_view text)
{
    uint8_t all[SIGNED_BYTES];

    to_be_signed(text, all);
    return sl_sign_check_bytes(s->key, (struct sl_view){ all, sizeof all }, s->bytes);
}

static void blob_of(const struct sl_ssh_signature *s, char ret[BLOB_COLUMNS])
{
    uint8_t blob[BLOB_BYTES];

    memcpy(blob, BLOB_HEAD, BLOB_KEY);
    memcpy(blob + BLOB_KEY, s->key, sizeof s->key);
    memcpy(blob + BLOB_KEY + sizeof s->key, BLOB_MIDDLE, CHARS(BLOB_MIDDLE));
    memcpy(blob + BLOB_SIGNED, s->bytes, sizeof s->bytes);
    (void)sl_base64_write_padded((struct sl_view){ blob, sizeof blob }, ret);
}

void sl_ssh_signature_write(const struct sl_ssh_signature *s, char ret[SL_SSH_SIGNATURE_TEXT + 1])
{
    char blob[BLOB_COLUMNS];
    size_t used = CHARS(BEGIN);

    blob_of(s, blob);
    memcpy(ret, BEGIN, CHARS(BEGIN));
    for (size_t at = 0; at < sizeof blob; at += COLUMNS) {
        size_t count = sizeof blob - at < COLUMNS ? sizeof blob - at : COLUMNS;
        memcpy(ret + used, blob + at, count);
        ret[used + count] = '\n';
        used += count + 1;
    }
    memcpy(ret + used, END, sizeof END);
}

static bool is_blank(uint8_t c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

/* What is left without blanks; false where that is more than `room`. */
static bool without_blanks(struct sl_view in, char *ret, size_t room, size_t *count)
{
    *count = 0;
    for (size_t i = 0; i < in.len; i++) {
        if (is_blank(in.at[i]))
            continue;
        if (*count == room)
            return false;
        ret[(*count)++] = (char)in.at[i];
    }
    return true;
}

bool sl_ssh_signature_read(struct sl_view file, struct sl_ssh_signature *ret)
{
    char have[SL_SSH_SIGNATURE_TEXT], text[SL_SSH_SIGNATURE_TEXT + 1], want[SL_SSH_SIGNATURE_TEXT];
    uint8_t blob[BLOB_BYTES];
    struct sl_ssh_signature s;
    size_t count = 0, bytes = 0, wanted = 0, begin = CHARS("-----BEGINSSHSIGNATURE-----");

    if (!without_blanks(file, have, sizeof have, &count) || count < begin + BLOB_COLUMNS ||
        !sl_base64_read_padded((struct sl_view){ (const uint8_t *)have + begin, BLOB_COLUMNS },
                               blob, sizeof blob, &bytes) ||
        bytes != sizeof blob)
        return false;
    memcpy(s.key, blob + BLOB_KEY, sizeof s.key);
    memcpy(s.bytes, blob + BLOB_SIGNED, sizeof s.bytes);
    sl_ssh_signature_write(&s, text);
    (void)without_blanks((struct sl_view){ (const uint8_t *)text, SL_SSH_SIGNATURE_TEXT }, want,
                         sizeof want, &wanted);
    if (wanted != count || memcmp(want, have, count) != 0)
        return false;
    *ret = s;
    return true;
}

void sl_ssh_key_write(const uint8_t key[SL_SIGN_PUBLIC_BYTES], char ret[SL_SSH_KEY_TEXT + 1])
{
    static const char name[] = "ssh-ed25519 ";
    uint8_t blob[KEY_BYTES];

    memcpy(blob, KEY_HEAD, CHARS(KEY_HEAD));
    memcpy(blob + CHARS(KEY_HEAD), key, SL_SIGN_PUBLIC_BYTES);
    memcpy(ret, name, CHARS(name));
    (void)sl_base64_write_padded((struct sl_view){ blob, sizeof blob }, ret + CHARS(name));
    ret[SL_SSH_KEY_TEXT] = '\0';
}

bool sl_ssh_key_read(struct sl_view text, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    char again[SL_SSH_KEY_TEXT + 1];
    uint8_t blob[KEY_BYTES];
    size_t bytes = 0, name = SL_SSH_KEY_TEXT - SL_BASE64_PADDED(KEY_BYTES);

    if (text.len != SL_SSH_KEY_TEXT ||
        !sl_base64_read_padded((struct sl_view){ text.at + name, text.len - name }, blob,
                               sizeof blob, &bytes) ||
        bytes != sizeof blob)
        return false;
    sl_ssh_key_write(blob + CHARS(KEY_HEAD), again);
    if (memcmp(again, text.at, text.len) != 0)
        return false;
    memcpy(ret, blob + CHARS(KEY_HEAD), SL_SIGN_PUBLIC_BYTES);
    return true;
}
