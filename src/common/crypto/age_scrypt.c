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

#define LABEL         "age-encryption.org/v1/scrypt"
#define LABEL_BYTES   (sizeof LABEL - 1)
#define WORK_TOO_MUCH 1000u /* where counting digits stops */

sl_rc sl_scrypt(struct sl_view passphrase, struct sl_view salt, struct sl_scrypt_cost cost,
                uint8_t *ret, size_t count, struct sl_err *err)
{
    static const uint8_t nothing[1];
    const uint8_t *words = passphrase.len > 0 ? passphrase.at : nothing; /* it wants no NULL */
    const uint8_t *grain = salt.len > 0 ? salt.at : nothing;

    if (crypto_pwhash_scryptsalsa208sha256_ll(words, passphrase.len, grain, salt.len, cost.n,
                                              cost.r, cost.p, ret, count) == 0)
        return SL_OK;
    return SL_FAIL_AS("unlock-memory", err, SL_E_SYSTEM,
                      _("out of memory: processing the passphrase briefly needs %llu MiB\n"
                        "  close other programs, or use a computer with more memory"),
                      (unsigned long long)(cost.n * cost.r * 128u >> 20));
}

static sl_rc derive_wrap_key(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                             unsigned work, struct sl_aead *a, struct sl_err *err)
{
    assert(work <= SL_AGE_WORK_MAX);
    struct sl_scrypt_cost cost = { .n = UINT64_C(1) << work, .r = 8, .p = 1 };
    uint8_t labelled[LABEL_BYTES + SL_AGE_SALT_BYTES];
    uint8_t key[SL_AEAD_KEY_BYTES];

    memcpy(labelled, LABEL, LABEL_BYTES);
    memcpy(labelled + LABEL_BYTES, salt, SL_AGE_SALT_BYTES);
    if (!sl_scrypt_cache_find(passphrase, salt, work, key)) {
        SL_TRY(sl_scrypt(passphrase, (struct sl_view){ labelled, sizeof labelled }, cost, key,
                         sizeof key, err));
        sl_scrypt_cache_add(passphrase, salt, work, key);
    }
    sl_aead_key(a, key);
    sl_wipe(key, sizeof key);
    return SL_OK;
}

sl_rc sl_age_scrypt_wrap(struct sl_aead *a, struct sl_view passphrase, unsigned work,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err)
{
    uint8_t salt[SL_AGE_SALT_BYTES];
    char number[16];

    sl_random(salt, sizeof salt);
    SL_TRY(derive_wrap_key(passphrase, salt, work, a, err));
    (void)snprintf(number, sizeof number, " %u", work);
    return sl_age_stanza_seal(a, "scrypt", (struct sl_view){ salt, sizeof salt }, number, file_key,
                              out, err);
}

/* ^[1-9][0-9]*$, or 0 where it is not that. Any number above WORK_TOO_MUCH reads as that. */
static unsigned read_work(struct sl_view text)
{
    unsigned work = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (text.at[i] < '0' || text.at[i] > '9' || text.at[0] == '0')
            return 0;
        work = work * 10 + (unsigned)(text.at[i] - '0');
        work = work < WORK_TOO_MUCH ? work : WORK_TOO_MUCH;
    }
    return work;
}

unsigned sl_age_work_factor(struct sl_view in)
{
    struct sl_age_head head = { 0 };
    struct sl_age_stanza s = { 0 };

    if (sl_age_head_read(in, &head, NULL) != SL_OK || !head.scrypt)
        return 0;
    struct sl_cur c = sl_cur_over(head.stanzas);
    const unsigned work = sl_age_stanza_read(&c, &s, NULL) == SL_OK ? read_work(s.args[2]) : 0;
    return work <= SL_AGE_WORK_MAX ? work : 0;
}

sl_rc sl_age_scrypt_check(const struct sl_age_stanza *s, struct sl_err *err)
{
    uint8_t salt[SL_AGE_SALT_BYTES];

    if (s->arg_count != 3)
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted file is damaged: the passphrase line in its header has the "
                         "wrong number of fields (%zu)"),
                       s->arg_count);
    if (!sl_age_bytes_read(s->args[1], salt, sizeof salt))
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted file is damaged: its header has an invalid salt (the "
                         "random value that is mixed with the passphrase)"));
    if (read_work(s->args[2]) == 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted file is damaged: the setting in its header for how slowly "
                         "the passphrase is checked (work factor) is not a plain number"));
    if (s->body_bytes != SL_AGE_WRAPPED_BYTES)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the encrypted file is damaged: the key in its header has the wrong length"));
    return SL_OK;
}

sl_rc sl_age_scrypt_unwrap(struct sl_aead *a, struct sl_view passphrase, unsigned work_max,
                           const struct sl_age_stanza *s, uint8_t file_key[SL_AGE_FILE_KEY_BYTES],
                           bool *fits, struct sl_err *err)
{
    uint8_t salt[SL_AGE_SALT_BYTES];
    unsigned work = read_work(s->args[2]);

    if (work == 0 || !sl_age_bytes_read(s->args[1], salt, sizeof salt))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the encrypted file is damaged: the passphrase line in its header is malformed"));
    if (work > work_max)
        return sl_fail(err, SL_E_BROKEN,
                       _("cannot decrypt the file: checking its passphrase would need too much "
                         "memory (its work factor is above %u)"),
                       work_max);
    SL_TRY(derive_wrap_key(passphrase, salt, work, a, err));
    *fits = sl_age_stanza_open(a, s, file_key);
    return SL_OK;
}
