/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight passphrase suggest` and `test`: the advice that a terminal gives on a new passphrase.
 */
#include <safelight/passphrase.h>

#include "context/library_state.h"
#include "crypto/verification_code.h"
#include "home/passphrase.h"
#include "home/passphrase_strength.h"

void sl_passphrase_suggest(struct sl *, void (*show)(void *who, const char *words), void *who)
{
    char words[SL_WORDS_BYTES];

    sl_words_draw(words);
    show(who, words);
    sl_wipe(words, sizeof words);
}

sl_rc sl_passphrase_test(struct sl *sl, const struct sl_passphrase_from *from,
                         const char **weakness, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *words = NULL;

    SL_TRY(sl_passphrase_read(sl_os_of(sl), from, sl_passphrase_yours(), false, &words, err));
    *weakness = sl_passphrase_weakness(sl_secret_expose(words));
    return SL_OK;
}
