/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts files with a passphrase. Encryption uses one normalised Unicode spelling
 * (text/text.h), so that the keyboard does not matter. Decryption also tries the digits of other
 * keyboards and, for files in the older format, the bytes as typed and the spelling of a Mac.
 */
#include "home/internal.h"

#include "home/passphrase.h"
#include "text/text.h"

sl_rc sl_home_passphrase_encrypt(struct sl_view plain, const struct sl_secret *passphrase,
                                 unsigned work_factor, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *normalised = NULL;

    *ret = sl_buf_upto(SL_HOME_FILE_BYTES_MAX);
    SL_TRY(sl_text_normalise_passphrase(passphrase, SL_TEXT_FORM_CANONICAL, &normalised, err));
    return sl_age_encrypt_with_passphrase(sl_secret_expose(normalised), work_factor, plain, ret,
                                          err);
}

sl_rc sl_home_passphrase_decrypt(struct sl_view file, const struct sl_secret *passphrase,
                                 struct sl_secret **ret, struct sl_err *err)
{
    struct sl_secret *tried[SL_TEXT_FORM_COUNT] = { 0 };
    SL_AUTO_FREE(secret) *text = NULL;
    struct sl_err cause = { 0 };
    sl_rc rc = SL_E_REFUSED;

    for (unsigned i = 0; i < SL_TEXT_FORM_COUNT && rc == SL_E_REFUSED; i++) {
        rc = sl_text_normalise_passphrase(passphrase, i, &tried[i], err);
        bool already_tried = false;
        for (unsigned j = 0; rc == SL_OK && j < i; j++)
            already_tried |= sl_secret_equal(tried[i], tried[j]);
        if (rc == SL_OK)
            rc = already_tried ? SL_E_REFUSED
                               : sl_age_decrypt_with_passphrase(file, sl_secret_expose(tried[i]),
                                                                SL_AGE_WORK_MAX, ret, err);
    }
    for (unsigned i = 0; i < SL_TEXT_FORM_COUNT; i++)
        sl_secret_free(tried[i]);
    /* The encoding is checked last, because stored keys may be encrypted with any bytes. */
    if (rc == SL_E_REFUSED && sl_text_decode_passphrase(passphrase, &text, &cause) != SL_OK)
        return sl_fail_from(err, rc, &cause);
    return rc;
}

sl_rc sl_passphrase_check_file(const struct sl_secret *file, const struct sl_secret *passphrase,
                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    return sl_home_passphrase_decrypt(sl_secret_expose(file), passphrase, &text, err);
}

struct decrypt_args {
    struct sl_view file;
    struct sl_secret **text;
};

static sl_rc try_decrypt_with_passphrase(void *ctx, const struct sl_secret *passphrase,
                                         struct sl_err *err)
{
    const struct decrypt_args *args = ctx;

    return sl_home_passphrase_decrypt(args->file, passphrase, args->text, err);
}

sl_rc sl_home_decrypt_with_prompt(const struct sl_os *os, struct sl_view file,
                                  const struct sl_passphrase_from *from, const char *prompt,
                                  struct sl_secret **passphrase, struct sl_secret **ret,
                                  struct sl_err *err)
{
    struct decrypt_args args = { file, ret };

    return sl_passphrase_read_verified(os, from, prompt, try_decrypt_with_passphrase, &args,
                                       passphrase, err);
}
