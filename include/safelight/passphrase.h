/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: advice on a new passphrase, for programs that ask for one without a terminal.
 */
#ifndef SAFELIGHT_PASSPHRASE_H
#define SAFELIGHT_PASSPHRASE_H

#include <safelight.h>

/* Generates six random words, and passes them to `show`. They are wiped afterwards. */
void sl_passphrase_suggest(struct sl *sl, void (*show)(void *who, const char *words), void *who);
/* Reads a passphrase. *weakness is NULL if it has the form of a generated one: six words of the
 * word list, or their numbers. That does not show that they were chosen at random. */
sl_rc sl_passphrase_test(struct sl *sl, const struct sl_passphrase_from *from,
                         const char **weakness, struct sl_err *err);

#endif
