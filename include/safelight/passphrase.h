/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Suggests, tests, remembers and changes passphrases.
 */
#ifndef SAFELIGHT_PASSPHRASE_H
#define SAFELIGHT_PASSPHRASE_H

#include <stdbool.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

/* Generates six random words, and passes them to `show`. They are wiped afterwards. */
void sl_passphrase_suggest(struct sl *sl, void (*show)(void *ctx, const char *passphrase),
                           void *ctx);
/* Reads a passphrase. *weakness is NULL if it has the form of a generated one: six words of the
 * word list, or their numbers. That does not show that they were chosen at random. */
sl_rc sl_passphrase_test(struct sl *sl, const struct sl_passphrase_from *from,
                         const char **weakness, struct sl_err *err);

struct sl_passphrase_new {
    /* covers the key folder's identity and every production; with at.kit, that kit */
    struct sl_key_location at;
    struct sl_passphrase_from new_from;
    bool new_no_passphrase;
};
struct sl_passphrase_changed {
    unsigned files; /* number re-encrypted */
};
/* Change the passphrase, which is the same for everything in a key folder. After an interruption,
 * each file is under either the old or the new passphrase. Call again with the old one to
 * resume. */
sl_rc sl_passphrase_change(struct sl *sl, const struct sl_passphrase_new *job,
                           struct sl_passphrase_changed *ret, struct sl_err *err);

/* Until sl_end(), remember a passphrase that unlocked a key folder or was chosen for one, and try
 * it first on the next key folder. A key folder and its copy have the same passphrase. */
void sl_remember_passphrase(struct sl *sl);

#endif
