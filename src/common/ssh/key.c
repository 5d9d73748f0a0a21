/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads SSH private keys from memory, and compacts long ones, because a keeper's credentials have a
 * small size limit. An RSA key is stored as its primes (crypto/rsa.h). A passphrase-protected key
 * in OpenSSH format (PROTOCOL.key) is stored without its copy of the public key.
 */
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/rsa.h"
#include "crypto/secret.h"
#include "ssh/internal.h"

#define BLOCKS    8u /* of each size; a thread of glibc's keeps seven */
#define BLOCK_MAX 4096u

static const char MAGIC[] = "openssh-key-v1"; /* with its NUL */
static const char FIRST[] = "-----BEGIN OPENSSH PRIVATE KEY-----\n";
static const char LAST[] = "\n-----END OPENSSH PRIVATE KEY-----\n";

sl_rc sl_ssh_with_nul(struct sl_view words, struct sl_secret **ret, struct sl_err *err)
{
    SL_TRY(sl_secret_blank(words.len + 1, ret, err));
    if (words.len > 0)
        memcpy(sl_secret_fill(*ret), words.at, words.len);
    return SL_OK;
}

/* ---- reading ---- */

static sl_rc key_text(struct sl_view key, struct sl_secret **ret, struct sl_err *err)
{
    size_t room = SL_BASE64_PADDED(key.len) + 1;

    if (sl_rsa_is_short(key))
        return sl_rsa_restore(key, ret, err);
    if (key.len < sizeof MAGIC || memcmp(key.at, MAGIC, sizeof MAGIC) != 0)
        return sl_ssh_with_nul(key, ret, err);
    SL_TRY(sl_secret_blank(sizeof FIRST - 1 + room + sizeof LAST, ret, err));
    uint8_t *at = sl_secret_fill(*ret);
    memcpy(at, FIRST, sizeof FIRST - 1);
    at += sizeof FIRST - 1;
    at += sl_secret_base64(key, at, room);
    memcpy(at, LAST, sizeof LAST);
    return SL_OK;
}

/* libssh frees pieces of a key as they are. malloc() gives out again what was freed, so blocks of
 * every size are taken and wiped. */
static void wipe_freed(void)
{
    void *blocks[BLOCKS];

    for (size_t size = 24; size <= BLOCK_MAX; size += 16) {
        for (size_t i = 0; i < BLOCKS; i++) {
            blocks[i] = malloc(size);
            if (blocks[i] != NULL)
                sl_wipe(blocks[i], size);
        }
        for (size_t i = 0; i < BLOCKS; i++)
            free(blocks[i]);
    }
}

sl_rc sl_ssh_read_key(struct sl_view key, struct sl_view key_words, ssh_key *ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(secret) *words = NULL;
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_ssh_with_nul(key_words, &words, err));
    SL_TRY(key_text(key, &text, err));
    int rc =
        ssh_pki_import_privkey_base64((const char *)sl_secret_expose(text).at,
                                      (const char *)sl_secret_expose(words).at, NULL, NULL, ret);
    wipe_freed();
    if (rc != SSH_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot read the private key: check that it is in OpenSSH or PEM format, "
                         "and that its passphrase (key-words=) is correct"));
    return SL_OK;
}

/* ---- in few bytes ---- */

/* What the base64 between the two lines holds. */
static sl_rc unwrap(struct sl_view file, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    const uint8_t *at = memmem(file.at, file.len, FIRST, sizeof FIRST - 2);
    const uint8_t *end = memmem(file.at, file.len, LAST + 1, strlen("-----END"));
    size_t len = 0;

    if (at == NULL || end == NULL || end < at)
        return sl_fail(err, SL_E_USAGE, _("this is not a key in OpenSSH format"));
    SL_TRY(sl_secret_blank(file.len, &text, err));
    for (at += sizeof FIRST - 2; at < end; at++)
        if (*at > ' ')
            sl_secret_fill(text)[len++] = *at;
    return sl_secret_from_base64((struct sl_view){ sl_secret_expose(text).at, len }, ret, err);
}

static sl_rc by_primes(struct sl_view private, struct sl_secret **ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(private);
    struct sl_view kept[SL_RSA_KEPT];

    (void)sl_cur_take(&c, 8); /* twice the same, to see whether a passphrase was right */
    bool rsa = sl_view_is(sftp_bytes(&c), "ssh-rsa");
    (void)sftp_bytes(&c); /* the modulus */
    kept[0] = sftp_bytes(&c);
    (void)sftp_bytes(&c); /* what undoes the exponent, and the second prime by the first */
    (void)sftp_bytes(&c);
    kept[1] = sftp_bytes(&c);
    kept[2] = sftp_bytes(&c);
    if (!rsa || c.spoilt)
        return sl_fail(err, SL_E_USAGE,
                       _("this SSH key cannot be used: it is not an RSA key with two primes, the "
                         "usual kind of RSA key"));
    return sl_rsa_keep(kept, ret, err);
}

sl_rc sl_ssh_shorten_own(struct sl_view file, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *whole = NULL;

    SL_TRY(unwrap(file, &whole, err));
    struct sl_view in = sl_secret_expose(whole);
    struct sl_cur c = sl_cur_over(in);
    bool good = sl_cur_take(&c, sizeof MAGIC).len > 0 && memcmp(in.at, MAGIC, sizeof MAGIC) == 0;
    bool sealed = !sl_view_is(sftp_bytes(&c), "none");
    (void)sftp_bytes(&c); /* how the passphrase becomes a key */
    (void)sftp_bytes(&c);
    (void)sl_cur_take(&c, 4); /* one key */
    size_t head = in.len - c.left;
    (void)sftp_bytes(&c);
    struct sl_view private = { c.at, c.left };
    struct sl_view inner = sftp_bytes(&c);
    if (!good || c.spoilt)
        return sl_fail(err, SL_E_USAGE, _("this is not a key in OpenSSH format"));
    if (!sealed)
        return by_primes(inner, ret, err);
    SL_TRY(sl_secret_blank(head + 4 + private.len, ret, err)); /* four zeroes: nothing */
    memcpy(sl_secret_fill(*ret), in.at, head);
    memcpy(sl_secret_fill(*ret) + head + 4, private.at, private.len);
    return SL_OK;
}

sl_rc sl_ssh_shorten(struct sl_view key, struct sl_view key_words, struct sl_secret **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *words = NULL;
    ssh_key whole = NULL;

    SL_TRY(sl_ssh_read_key(key, key_words, &whole, err)); /* says what is wrong with it */
    ssh_key_free(whole);
    if (memmem(key.at, key.len, FIRST, sizeof FIRST - 2) != NULL)
        return sl_ssh_shorten_own(key, ret, err);
    SL_TRY(sl_ssh_with_nul(key_words, &words, err));
    return sl_rsa_shorten(key, (const char *)sl_secret_expose(words).at, ret, err);
}
