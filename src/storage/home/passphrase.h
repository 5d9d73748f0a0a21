/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a passphrase from a file, a descriptor, a command or the terminal. Homes, kits, encrypted
 * identities and age files all use this, so that they are unlocked in the same way.
 */
#pragma once

#include <safelight.h>

#include "base/os.h"
#include "crypto/secret.h"

/* attempts at the terminal, after a mismatch or a wrong passphrase */
#define SL_PASSPHRASE_TRIES       3u
#define SL_PASSPHRASE_PROMPT_SIZE 1200u /* bytes of a prompt and its introduction, with NUL */

/* Returns true if a source other than the terminal is set. */
bool sl_passphrase_is_noninteractive(const struct sl_passphrase_from *from);

/* Reads one passphrase of 1..SL_AGE_PASSPHRASE_MAX bytes directly into guarded memory. It uses the
 * first source that is set: file, descriptor, command. Otherwise the terminal shows `prompt` (such
 * as "your passphrase"; ": " is appended) and, with `twice`, asks until two entries match. Lines of
 * `prompt` before its last are shown only once.
 *
 * A file or a command's output must be exactly one line. A final LF or CR LF is optional and is not
 * part of the passphrase. A descriptor is read byte by byte up to the end of one line, so the rest
 * stays unread. The caller owns *ret.
 *   - SL_E_USAGE: empty, too long, more than one line, or no terminal.
 *   - SL_E_MISSING: no such file.
 *   - SL_E_SYSTEM: a read error, or the command failed.
 *   - SL_E_CANCELLED: interrupted at the terminal. */
sl_rc sl_passphrase_read(const struct sl_os *os, const struct sl_passphrase_from *from,
                         const char *prompt, bool twice, struct sl_secret **ret,
                         struct sl_err *err);

/* Returns the prompt used whenever a home is unlocked: a home has one passphrase, always under this
 * name. Prompts for things with their own passphrase (a kit, a file) name that thing. */
const char *sl_passphrase_home_prompt(void);

/* Reads a passphrase and passes it to `check`. If it was typed and `check` returns SL_E_REFUSED,
 * the user may try again, SL_PASSPHRASE_TRIES times in total. Any other source is read once. The
 * caller owns *ret, the correct passphrase. */
typedef sl_rc sl_passphrase_check_fn(void *ctx, const struct sl_secret *passphrase,
                                     struct sl_err *err);
sl_rc sl_passphrase_read_verified(const struct sl_os *os, const struct sl_passphrase_from *from,
                                  const char *prompt, sl_passphrase_check_fn *check, void *ctx,
                                  struct sl_secret **ret, struct sl_err *err);

/* Asks twice at the terminal. Unless `suggestion` is NULL, the second prompt questions a passphrase
 * that differs from it. */
sl_rc sl_passphrase_prompt_twice(const struct sl_os *os, const char *prompt, const char *suggestion,
                                 struct sl_secret **ret, struct sl_err *err);

/* ---- judging a typed passphrase ---- */

/* Returns SL_E_REFUSED unless the passphrase is the same as the sl_secret `other`, however each was
 * typed. `other` may be NULL. */
sl_rc sl_passphrase_check_same(void *other, const struct sl_secret *passphrase, struct sl_err *err);
/* Returns SL_OK if the passphrase decrypts the age file in the sl_secret `file`. */
sl_rc sl_passphrase_check_file(const struct sl_secret *file, const struct sl_secret *passphrase,
                               struct sl_err *err);
/* Returns SL_E_REFUSED if the passphrase decrypts no key in the sl_home `home`. */
sl_rc sl_passphrase_check_home(void *home, const struct sl_secret *passphrase, struct sl_err *err);
/* Reports whether Safelight could have generated this passphrase. */
sl_rc sl_passphrase_has_generated_form(const struct sl_secret *passphrase, bool *ret,
                                       struct sl_err *err);
