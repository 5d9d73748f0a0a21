/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper's credentials: keys, passwords and tokens, as `name=value` lines that are always in
 * guarded memory. They are stored encrypted in key folders, kits and invitations, and never appear
 * in a URL, on a command line or in a message.
 *
 * The user supplies them in a file (or on stdin) of `name=value` lines. The first line may be a
 * keeper's whole invitation: an address (`keep://...`) followed by credentials, separated by
 * spaces. A name consists of lower-case letters, digits and '-', and has at most
 * SL_CREDENTIALS_NAME_MAX bytes.
 *
 * A name may have a role prefix: `write.`, `read.` or `audit.`. Without one it applies to all
 * roles. `write`, `read` and `audit` alone are names too, each for its own role (the tokens of
 * keep://). So is `entry`, which every member receives but no kit does: it adds journal entries at
 * a keeper where nothing can be overwritten.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "base/os.h"
#include "crypto/secret.h"

enum sl_access_role { SL_ACCESS_WRITE, SL_ACCESS_READ, SL_ACCESS_AUDIT, SL_ACCESS_ENTRY };

#define SL_CREDENTIALS_COUNT_MAX 32u /* credentials per keeper */
#define SL_CREDENTIALS_NAME_MAX  32u /* bytes of a name, without its role prefix */
#define SL_CREDENTIALS_INPUT_MAX ((size_t)4 * SL_CREDENTIALS_BYTES_MAX) /* bytes of user input */
/* bytes of a file named by a value */
#define SL_CREDENTIALS_FILE_MAX  (SL_CREDENTIALS_BYTES_MAX - SL_CREDENTIALS_BYTES_MAX / 4)

/* Validates the user's input and converts it to canonical form: `name=value` lines, each name once,
 * sorted by name. A leading address is copied to `url` (`capacity` bytes; "" if there is none). A
 * value `@PATH` becomes the base64 of that file (private keys, certificates); a private key that
 * does not fit is first converted to its short form (ssh/ssh.h). A value that itself begins with
 * '@' is written '@@...'. SL_E_USAGE names the wrong line without showing its content. SL_E_MISSING
 * or SL_E_SYSTEM: a named file cannot be read. The caller owns *ret, which is NULL if there are no
 * credentials. On failure, `url` and *ret are unchanged.
 *
 * If `os` is NULL, the values are literal: quotes and '@' have no meaning, and no file is read. */
sl_rc sl_credentials_parse(const struct sl_os *os, struct sl_view text, char *url, size_t capacity,
                           struct sl_secret **ret, struct sl_err *err);

/* Checks that `text` is in the canonical form that sl_credentials_parse() produces, and returns
 * SL_E_BROKEN if not. Use it for credentials from a production's settings, a kit, an invitation or
 * a journal: it never reads a file. */
sl_rc sl_credentials_validate(struct sl_view text, struct sl_err *err);

/* Looks up `name` for one role: first with the role's prefix (`write.name`), then without. The
 * audit role falls back to `read.name` if neither exists. Returns false and an empty view if there
 * is no value. The view is borrowed; `credentials` may be NULL. */
bool sl_credentials_get(const struct sl_secret *credentials, enum sl_access_role role,
                        const char *name, struct sl_view *ret);

/* Returns the credentials for one role only. Those of other roles are removed, and so are shared
 * ones that this role overrides. *ret is NULL if nothing remains. *has_roles is true if the
 * credentials distinguish between roles. If it is false they are the same for everyone, so the
 * recipient gets all their permissions (the caller warns). The caller owns *ret. */
sl_rc sl_credentials_for_role(const struct sl_secret *credentials, enum sl_access_role role,
                              struct sl_secret **ret, bool *has_roles, struct sl_err *err);
/* Like sl_credentials_for_role(), for a member: keeps the credentials to read, audit and add
 * entries, but not those to write. */
sl_rc sl_credentials_without_write_role(const struct sl_secret *credentials, struct sl_secret **ret,
                                        struct sl_err *err);

/* Copies `credentials` (NULL: none) and sets `entry=` to `token` in hex, replacing any existing
 * value. The caller owns *ret. */
sl_rc sl_credentials_with_entry_token(const struct sl_secret *credentials, struct sl_view token,
                                      struct sl_secret **ret, struct sl_err *err);
