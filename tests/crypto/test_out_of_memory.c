/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A machine that runs out of memory: sealing and opening fail and say so, and nothing half made
 * counts.
 */
#include "age_decrypt.h"
#include "crypto/age_stream.h"
#include "crypto/internal.h"
#include "fake/out_of_memory.h"

/* More than any machine has: refused before anything is asked of the system. */
static void scrypt__that_gets_no_memory_says_so(void)
{
    const struct sl_scrypt_cost cost = { .n = UINT64_C(1) << 40, .r = 8, .p = 1 };
    struct sl_err err = { 0 };
    uint8_t key[32];

    CHECK_EQ(sl_scrypt(text_view("red lamp"), text_view("salt"), cost, key, sizeof key, &err),
             SL_E_SYSTEM);
    CHECK(strstr(err.text, "the passphrase briefly needs 1073741824 MiB") != NULL);
}

static void file__for_which_there_is_no_memory_is_neither_sealed_nor_opened(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(4096);
    static const uint8_t nonce[SL_AGE_NONCE_BYTES];
    const struct sl_age_key_provider unlock = { 0 };
    SL_AUTO_FREE(age_payload) *p = NULL;
    SL_AUTO_FREE(age_reader) *r = NULL;
    SL_AUTO_FREE(age_writer) *w = NULL;
    struct sl_age_key key = { 0 };
    struct sl_err err = { 0 };
    struct sl_age_recipient to;
    struct sl_age_identity *id = kit_identity(&to);

    CHECK_EQ(sl_age_header_create_with_new_key(&to, 1, &out, &key, NULL), SL_OK);
    if (want_begin(SL_AGE_ENCRYPTED_CHUNK_BYTES)) {
        CHECK_EQ(sl_age_writer_new(sl_buf_view(&out), &key, false, &w, &err), SL_E_SYSTEM);
        CHECK(w == NULL && strstr(err.text, "out of memory") != NULL);
        out.len = 0;
        err.text[0] = '\0';
        CHECK_EQ(sl_age_encrypt(&to, 1, text_view("a clip"), &out, &err), SL_E_SYSTEM);
        CHECK(strstr(err.text, "out of memory") != NULL);
        CHECK_EQ(sl_age_reader_new(&unlock, &r, &err), SL_E_SYSTEM);
        CHECK(r == NULL && strstr(err.text, "out of memory") != NULL);
    }
    want_end();
    if (want_begin(1)) {
        CHECK_EQ(sl_age_payload_new(&key, nonce, &p, &err), SL_E_SYSTEM);
        CHECK(p == NULL && strstr(err.text, "out of memory") != NULL);
    }
    want_end();
    sl_secret_free(key.bytes);
    sl_age_identity_free(id);
}

static const struct check_case cases[] = {
    CASE(scrypt__that_gets_no_memory_says_so),
    CASE(file__for_which_there_is_no_memory_is_neither_sealed_nor_opened),
};

READY_MAIN(cases)
