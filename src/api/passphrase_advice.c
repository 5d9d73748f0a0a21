/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight passphrase suggest` and `test`: the advice that a terminal gives on a new passphrase.
 */
#include <safelight.h>

#include "base/message.h"
#include "context/library_state.h"
#include "crypto/verification_code.h"
#include "home/passphrase.h"

void sl_passphrase_suggest(struct sl *, void (*show)(void *ctx, const char *passphrase), void *ctx)
{
    char passphrase[SL_VERIFICATION_CODE_BYTES];

    sl_bip39_generate_passphrase(passphrase);
    show(ctx, passphrase);
    sl_wipe(passphrase, sizeof passphrase);
}

sl_rc sl_passphrase_test(struct sl *sl, const struct sl_passphrase_from *from,
                         const char **weakness, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase = NULL;
    bool is_generated = false;

    SL_TRY(sl_passphrase_read(sl_context_os(sl), from, sl_passphrase_home_prompt(), false,
                              &passphrase, err));
    SL_TRY(sl_passphrase_has_generated_form(passphrase, &is_generated, err));
    *weakness = is_generated ? NULL : _("it is not six random words or numbers from Safelight");
    return SL_OK;
}
