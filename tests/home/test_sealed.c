/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A passphrase opens what it sealed, whatever keyboard, program or release spelled it.
 */
#include "base/os.h"
#include "check.h"
#include "home/internal.h"

static struct sl_view view(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

static sl_rc opens(struct sl_view file, const char *typed)
{
    SL_AUTO_FREE(secret) *words = NULL, *text = NULL;

    CHECK_EQ(sl_secret_copy(view(typed), &words, NULL), SL_OK);
    sl_rc rc = sl_home_passphrase_decrypt(file, words, &text, NULL);
    CHECK(rc != SL_OK || sl_secret_expose(text).len == 4);
    return rc;
}

#define COMPOSED   "caf\xc3\xa9 \xdb\xb1\xda\xa9"
#define DECOMPOSED "cafe\xcc\x81 \xdb\xb1\xda\xa9"
#define ARABIC     "cafe\xcc\x81\xc2\xa0\xd9\xa1\xd9\x83 "

/* VAULT-1 */
static void sealed__opens_however_it_is_typed(void)
{
    static const char *const typed[] = { COMPOSED, DECOMPOSED, ARABIC };

    for (size_t i = 0; i < 3; i++) {
        SL_AUTO_FREE(secret) *words = NULL;
        SL_AUTO_CLEAR(buf) file = { 0 };
        CHECK_EQ(sl_secret_copy(view(typed[i]), &words, NULL), SL_OK);
        CHECK_EQ(sl_home_passphrase_encrypt(view("keys"), words, 4, &file, NULL), SL_OK);
        for (size_t j = 0; j < 3; j++)
            CHECK_EQ(opens(sl_buf_view(&file), typed[j]), SL_OK);
        CHECK_EQ(opens(sl_buf_view(&file), "cafe \xdb\xb1\xda\xa9"), SL_E_REFUSED);
    }
}

/* VAULT-2: release 0.1 sealed with the bytes as they came. */
static void sealed__before_opens_as_it_did(void)
{
    static const struct {
        const char *then, *now;
        sl_rc rc;
    } table[] = {
        { ARABIC, ARABIC, SL_OK },
        { "\xef\xbb\xbf"
          "abc",
          "\xef\xbb\xbf"
          "abc",
          SL_OK },
        { DECOMPOSED, COMPOSED, SL_OK },
        { COMPOSED, DECOMPOSED, SL_OK },
        { "\xe9t\xe9", "\xe9t\xe9", SL_OK }, /* Latin-1 */
        { "abc\r", "abc\r", SL_OK },
        { "abc", "abc\r", SL_OK },
        { "abc", "abd", SL_E_REFUSED },
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        SL_AUTO_CLEAR(buf) file = sl_buf_upto(4096);
        CHECK_EQ(sl_age_encrypt_with_passphrase(view(table[i].then), 4, view("keys"), &file, NULL),
                 SL_OK);
        CHECK_EQ(opens(sl_buf_view(&file), table[i].now), table[i].rc);
    }
}

/* A file in UTF-16 without a line end was a passphrase of so many bytes. */
static void sealed__with_the_bytes_of_utf_16_opens_too(void)
{
    static const uint8_t file[] = { 0xff, 0xfe, 'a', 0, 'b', 0 };
    struct sl_view bytes = { file, sizeof file };
    SL_AUTO_FREE(secret) *words = NULL, *before = NULL, *now = NULL;
    SL_AUTO_CLEAR(buf) old = sl_buf_upto(4096);
    SL_AUTO_CLEAR(buf) new = { 0 };

    CHECK_EQ(sl_secret_copy(bytes, &words, NULL), SL_OK);
    CHECK_EQ(sl_age_encrypt_with_passphrase(bytes, 4, view("keys"), &old, NULL), SL_OK);
    CHECK_EQ(sl_home_passphrase_decrypt(sl_buf_view(&old), words, &before, NULL), SL_OK);
    CHECK_EQ(sl_home_passphrase_encrypt(view("keys"), words, 4, &new, NULL), SL_OK);
    CHECK_EQ(sl_home_passphrase_decrypt(sl_buf_view(&new), words, &now, NULL), SL_OK);
    CHECK_EQ(opens(sl_buf_view(&new), "ab"), SL_OK); /* as its owner types it */
}

/* Without a byte order mark, the bytes unlock only what was encrypted with them. */
static void sealed__names_an_encoding_that_nobody_can_type(void)
{
    static const uint8_t file[] = { 'a', 0, 'b', 0 };
    const struct sl_view bytes = { file, sizeof file };
    SL_AUTO_FREE(secret) *passphrase = NULL, *text = NULL;
    SL_AUTO_CLEAR(buf) by_bytes = sl_buf_upto(4096);
    SL_AUTO_CLEAR(buf) by_text = sl_buf_upto(4096);
    struct sl_err err = { 0 };

    CHECK_EQ(sl_secret_copy(bytes, &passphrase, NULL), SL_OK);
    CHECK_EQ(sl_age_encrypt_with_passphrase(bytes, 4, view("keys"), &by_bytes, NULL), SL_OK);
    CHECK_EQ(sl_age_encrypt_with_passphrase(view("ab"), 4, view("keys"), &by_text, NULL), SL_OK);
    CHECK_EQ(sl_home_passphrase_decrypt(sl_buf_view(&by_text), passphrase, &text, &err),
             SL_E_REFUSED);
    CHECK(strstr(err.text, "as UTF-8") != NULL);
    CHECK_EQ(sl_home_passphrase_decrypt(sl_buf_view(&by_bytes), passphrase, &text, NULL), SL_OK);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(sealed__opens_however_it_is_typed),
        CASE(sealed__before_opens_as_it_did),
        CASE(sealed__with_the_bytes_of_utf_16_opens_too),
        CASE(sealed__names_an_encoding_that_nobody_can_type),
    };

    return sl_crypto_init(sl_os_real(), NULL) == SL_OK
               ? check_run(cases, sizeof cases / sizeof *cases)
               : 1;
}
