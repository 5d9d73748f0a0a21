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

#define BLOCKS_PER_SIZE 8u /* glibc caches seven freed blocks of each size for a thread. */
#define BLOCK_MAX       4096u

static const char MAGIC[] = "openssh-key-v1"; /* The final NUL is part of the magic string. */
static const char BEGIN_LINE[] = "-----BEGIN OPENSSH PRIVATE KEY-----\n";
static const char END_LINE[] = "\n-----END OPENSSH PRIVATE KEY-----\n";

sl_rc sl_ssh_copy_secret_with_nul(struct sl_view text, struct sl_secret **ret, struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(text.len + 1, ret, err));
    if (text.len > 0)
        memcpy(sl_secret_fill(*ret), text.at, text.len);
    return SL_OK;
}

/* ---- parsing an SSH private key from memory ---- */

static sl_rc expand_key_to_pem(struct sl_view key, struct sl_secret **ret, struct sl_err *err)
{
    size_t capacity = SL_BASE64_PADDED_LEN(key.len) + 1;

    if (sl_rsa_is_compact(key))
        return sl_rsa_compact_to_pem(key, ret, err);
    if (key.len < sizeof MAGIC || memcmp(key.at, MAGIC, sizeof MAGIC) != 0)
        return sl_ssh_copy_secret_with_nul(key, ret, err);
    SL_TRY(sl_secret_new_zeroed(sizeof BEGIN_LINE - 1 + capacity + sizeof END_LINE, ret, err));
    uint8_t *at = sl_secret_fill(*ret);
    memcpy(at, BEGIN_LINE, sizeof BEGIN_LINE - 1);
    at += sizeof BEGIN_LINE - 1;
    at += sl_secret_encode_base64(key, at, capacity);
    memcpy(at, END_LINE, sizeof END_LINE);
    return SL_OK;
}

/* libssh frees pieces of a private key without wiping them. malloc() reuses freed blocks, so this
 * allocates and wipes blocks of every size. */
static void wipe_freed_heap_blocks(void)
{
    void *blocks[BLOCKS_PER_SIZE];

    for (size_t size = 24; size <= BLOCK_MAX; size += 16) {
        for (size_t i = 0; i < BLOCKS_PER_SIZE; i++) {
            blocks[i] = malloc(size);
            if (blocks[i] != NULL)
                sl_wipe(blocks[i], size);
        }
        for (size_t i = 0; i < BLOCKS_PER_SIZE; i++)
            free(blocks[i]);
    }
}

sl_rc sl_ssh_parse_private_key(struct sl_view key, struct sl_view passphrase, ssh_key *ret,
                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase_copy = NULL;
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_ssh_copy_secret_with_nul(passphrase, &passphrase_copy, err));
    SL_TRY(expand_key_to_pem(key, &text, err));
    int rc = ssh_pki_import_privkey_base64((const char *)sl_secret_expose(text).at,
                                           (const char *)sl_secret_expose(passphrase_copy).at, NULL,
                                           NULL, ret);
    wipe_freed_heap_blocks();
    if (rc != SSH_OK)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot read the private key: check that it is in OpenSSH or PEM format, "
                         "and that its passphrase (key-words=) is correct"));
    return SL_OK;
}

/* ---- shrinking an SSH private key to fit in a keeper's credentials ---- */

/* Decodes the base64 between the BEGIN and END lines. */
static sl_rc decode_key_armor(struct sl_view file, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    const uint8_t *at = memmem(file.at, file.len, BEGIN_LINE, sizeof BEGIN_LINE - 2);
    const uint8_t *end = memmem(file.at, file.len, END_LINE + 1, strlen("-----END"));
    size_t len = 0;

    if (at == NULL || end == NULL || end < at)
        return sl_fail(err, SL_E_USAGE, _("this is not a key in OpenSSH format"));
    SL_TRY(sl_secret_new_zeroed(file.len, &text, err));
    for (at += sizeof BEGIN_LINE - 2; at < end; at++)
        if (*at > ' ')
            sl_secret_fill(text)[len++] = *at;
    return sl_secret_from_base64((struct sl_view){ sl_secret_expose(text).at, len }, ret, err);
}

static sl_rc reduce_key_to_primes(struct sl_view private, struct sl_secret **ret,
                                  struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(private);
    struct sl_view numbers[SL_RSA_COMPACT_NUMBERS];

    /* Skip the two equal numbers that show whether a passphrase was right. */
    (void)sl_cur_take(&c, 8);
    bool is_rsa = sl_view_is(sftp_read_string(&c), "ssh-rsa");
    (void)sftp_read_string(&c); /* Skip the modulus. */
    numbers[0] = sftp_read_string(&c);
    (void)sftp_read_string(&c); /* Skip the private exponent, and the inverse of q modulo p. */
    (void)sftp_read_string(&c);
    numbers[1] = sftp_read_string(&c);
    numbers[2] = sftp_read_string(&c);
    if (!is_rsa || c.failed)
        return sl_fail(err, SL_E_USAGE,
                       _("this SSH key cannot be used: it is not an RSA key with two primes, the "
                         "usual kind of RSA key"));
    return sl_rsa_compact_from_numbers(numbers, ret, err);
}

sl_rc sl_ssh_compact_openssh_key(struct sl_view file, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *full_key = NULL;

    SL_TRY(decode_key_armor(file, &full_key, err));
    struct sl_view in = sl_secret_expose(full_key);
    struct sl_cur c = sl_cur_over(in);
    bool is_valid =
        sl_cur_take(&c, sizeof MAGIC).len > 0 && memcmp(in.at, MAGIC, sizeof MAGIC) == 0;
    bool is_encrypted = !sl_view_is(sftp_read_string(&c), "none");
    (void)sftp_read_string(&c); /* Skip the name and the options of the key derivation function. */
    (void)sftp_read_string(&c);
    (void)sl_cur_take(&c, 4); /* Skip the number of keys, which is one. */
    size_t header_len = in.len - c.left;
    (void)sftp_read_string(&c);
    struct sl_view private = { c.at, c.left };
    struct sl_view inner = sftp_read_string(&c);
    if (!is_valid || c.failed)
        return sl_fail(err, SL_E_USAGE, _("this is not a key in OpenSSH format"));
    if (!is_encrypted)
        return reduce_key_to_primes(inner, ret, err);
    /* Four zero bytes, which encode an empty string, replace the public key. */
    SL_TRY(sl_secret_new_zeroed(header_len + 4 + private.len, ret, err));
    memcpy(sl_secret_fill(*ret), in.at, header_len);
    memcpy(sl_secret_fill(*ret) + header_len + 4, private.at, private.len);
    return SL_OK;
}

sl_rc sl_ssh_compact_rsa_private_key(struct sl_view key, struct sl_view passphrase,
                                     struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase_copy = NULL;
    ssh_key full_key = NULL;

    /* The key is parsed here only to report a bad key or passphrase. */
    SL_TRY(sl_ssh_parse_private_key(key, passphrase, &full_key, err));
    ssh_key_free(full_key);
    if (memmem(key.at, key.len, BEGIN_LINE, sizeof BEGIN_LINE - 2) != NULL)
        return sl_ssh_compact_openssh_key(key, ret, err);
    SL_TRY(sl_ssh_copy_secret_with_nul(passphrase, &passphrase_copy, err));
    return sl_rsa_compact_from_pem(key, (const char *)sl_secret_expose(passphrase_copy).at, ret,
                                   err);
}
