/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the files that people exchange by their content, without a key.
 */
#ifndef SAFELIGHT_IDENTIFY_H
#define SAFELIGHT_IDENTIFY_H

#include <safelight/context.h>
#include <safelight/err.h>

/* `kind` is a stable identifier (docs/schema/identify.json). `name` is the name in a contact file,
 * a request's ID, or NULL. */
typedef void sl_identified(void *ctx, const char *kind, const char *name);

/* Calls `each` for every item in a file or a saved mail; "-" is standard input. Returns SL_E_USAGE
 * with the reason code "unknown-file" if there is none, and with "damaged" if one is unreadable.
 * The code is "rich-text" or "archive" if the file must first be converted or extracted. */
sl_rc sl_identify_file(struct sl *sl, const char *path, sl_identified *each, void *ctx,
                       struct sl_err *err);

#endif
