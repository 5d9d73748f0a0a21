/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Obtains a new passphrase. At a terminal, a key gets only the one that Safelight generates. A
 * script may bring its own from a file, a descriptor or a command.
 */
#pragma once

#include "context/library_state.h"
#include "home/passphrase.h"

/* Lets a person type an existing passphrase instead of the generated one. */
struct sl_passphrase_reuse {
    sl_passphrase_check_fn *check; /* SL_E_REFUSED: this one may not be used again */
    void *ctx;
    const char *hint; /* a line of the prompt that names the passphrase, or NULL */
};

/* Obtains the first passphrase of a key folder. Does nothing with `no_passphrase`. */
sl_rc sl_new_passphrase_ask_first(const struct sl *sl, const struct sl_passphrase_from *from,
                                  bool no_passphrase, struct sl_secret **ret, struct sl_err *err);

/* Does the same for a person who already has a passphrase. Errors name the options for the new one.
 * `reuse` may be NULL. */
sl_rc sl_new_passphrase_ask(const struct sl *sl, const struct sl_passphrase_from *from,
                            bool no_passphrase, const char *prompt,
                            const struct sl_passphrase_reuse *reuse, struct sl_secret **ret,
                            struct sl_err *err);

/* Obtains the passphrase for `encrypt -p`. A person may choose it, because the file's recipient
 * often has one already. */
sl_rc sl_new_passphrase_ask_for_file(const struct sl *sl, const struct sl_passphrase_from *from,
                                     struct sl_secret **ret, struct sl_err *err);
