/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a stored entry before and after decryption, its heads, and its signatures.
 */
#include "fixed_keys.h"
#include "format/internal.h"
#include "format/newer_entry.h"
#include "fuzz/fuzz.h"

static int within(struct sl_view piece, const uint8_t *data, size_t size)
{
    return piece.len == 0 || (piece.at >= data && piece.at + piece.len <= data + size);
}

/* Zeros extend the input to an entry's fixed size. Both ways to decrypt it must agree. */
static bool decrypt_as_stored(const uint8_t *data, size_t size)
{
    static uint8_t stored[SL_STORED_ENTRY_BYTES];
    static struct sl_age_identity *journal_key;
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(2 * sizeof stored);
    const struct sl_view in = view_of(stored, sizeof stored);
    struct sl_age_key key = { 0 };
    struct sl_stored_entry s;

    if (size == 0 || size > sizeof stored)
        return false;
    if (journal_key == NULL)
        journal_key = fixed_identity(FIXED_CARE);
    memcpy(stored, data, size);
    memset(stored + size, 0, sizeof stored - size);
    const bool decrypted = sl_stored_entry_decrypt(in, &journal_key, 1, &plain, &s, NULL) == SL_OK;
    if (decrypted != (sl_stored_entry_file_key(in, &journal_key, 1, &key, NULL) == SL_OK &&
                      sl_stored_entry_decrypt_with_key(in, &key, &plain, &s, NULL) == SL_OK))
        abort();
    sl_secret_free(key.bytes);
    return decrypted;
}

/* A keeper cannot make a valid tag, but the holder of a stolen kit can. */
static void encrypt_and_decrypt(const struct sl_stored_entry *s)
{
    static uint8_t stored[SL_STORED_ENTRY_BYTES];
    const struct sl_age_recipient journal_key = fixed_recipient(FIXED_CARE);

    if (sl_stored_entry_encrypt(s, &journal_key, stored, NULL) == SL_OK &&
        !decrypt_as_stored(stored, sizeof stored))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_session_head heads[SL_HEADS_MAX];
    struct sl_session session;
    struct sl_entry_record record;
    struct sl_stored_entry s;
    struct sl_err err;
    size_t count = 0;

    if (fixed.os.random == NULL)
        fixed_start();
    if (sl_session_heads_read(view_of(data, size), heads, &count, &err) == SL_OK &&
        count > SL_HEADS_MAX)
        abort();
    (void)sl_newer_entry_read(view_of(data, size), &(struct sl_newer_entry){ 0 });
    if (size >= 4 && memcmp(data, "age-", 4) == 0)
        (void)decrypt_as_stored(data, size);
    if (sl_stored_entry_parse(view_of(data, size), &s, &err) != SL_OK)
        return 0;
    if (!within(s.session, data, size) || !within(s.heads, data, size) ||
        !within(s.body, data, size) || !within(s.journal_body, data, size))
        abort();
    if (!within(sl_stored_entry_journal_body(&s), data, size))
        abort();
    if (sl_stored_entry_verify(&s, &record, &session, &err) == SL_OK &&
        !sl_entry_record_verify(s.record_bytes, s.signature))
        abort();
    encrypt_and_decrypt(&s);
    return 0;
}
