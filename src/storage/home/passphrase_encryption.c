/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts and decrypts files with a passphrase. Encryption uses one normalised Unicode spelling
 * (text/text.h), so that the keyboard does not matter. Decryption also tries the bytes as typed and
 * the spelling of a Mac, for files in the older format.
 */
#include "home/internal.h"

#include "home/passphrase.h"
#include "text/text.h"

sl_rc sl_home_seal(struct sl_view plain, const struct sl_secret *words, unsigned work,
                   struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *one = NULL;

    *ret = sl_buf_upto(SL_HOME_FILE);
    SL_TRY(sl_text_passphrase(words, SL_SPELLING_ONE, &one, err));
    return sl_age_seal_passphrase(sl_secret_expose(one), work, plain, ret, err);
}

sl_rc sl_home_unseal(struct sl_view file, const struct sl_secret *words, struct sl_secret **ret,
                     struct sl_err *err)
{
    struct sl_secret *tried[SL_SPELLINGS] = { 0 };
    sl_rc rc = SL_E_REFUSED;

    for (unsigned i = 0; i < SL_SPELLINGS && rc == SL_E_REFUSED; i++) {
        rc = sl_text_passphrase(words, i, &tried[i], err);
        bool known = false;
        for (unsigned j = 0; rc == SL_OK && j < i; j++)
            known |= sl_secret_same(tried[i], tried[j]);
        if (rc == SL_OK)
            rc = known ? SL_E_REFUSED
                       : sl_age_open_passphrase(file, sl_secret_expose(tried[i]), SL_AGE_WORK_MAX,
                                                ret, err);
    }
    for (unsigned i = 0; i < SL_SPELLINGS; i++)
        sl_secret_free(tried[i]);
    return rc;
}

struct sealed { /* a file, and where its text goes */
    struct sl_view file;
    struct sl_secret **text;
};

static sl_rc opens(void *who, const struct sl_secret *words, struct sl_err *err)
{
    const struct sealed *s = who;

    return sl_home_unseal(s->file, words, s->text, err);
}

sl_rc sl_home_ask(const struct sl_os *os, struct sl_view file,
                  const struct sl_passphrase_from *from, const char *prompt,
                  struct sl_secret **words, struct sl_secret **ret, struct sl_err *err)
{
    struct sealed s = { file, ret };

    return sl_passphrase_open(os, from, prompt, opens, &s, words, err);
}
