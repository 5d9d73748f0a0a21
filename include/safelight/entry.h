/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * List journal entries, export one, and verify an exported entry without access to the production.
 */
#ifndef SAFELIGHT_ENTRY_H
#define SAFELIGHT_ENTRY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

#define SL_ENTRY_ID_TEXT 65u /* 64 hex digits and NUL: the entry's hash */

enum sl_entry_trust {
    SL_ENTRY_TRUST_YES,
    SL_ENTRY_TRUST_UNKNOWN_AUTHOR, /* the administrator has not named this author */
    SL_ENTRY_TRUST_REVOKED,        /* its author's key was revoked */
    SL_ENTRY_TRUST_NOT_ALLOWED,    /* its author may not write this kind of entry */
    SL_ENTRY_TRUST_CONVICTED,      /* its session signed two entries with the same number */
    SL_ENTRY_TRUST_MALFORMED,
    SL_ENTRY_TRUST_UNKNOWN_KIND, /* still stored, counted and listed */
};
struct sl_entry_line {
    char id[SL_ENTRY_ID_TEXT];
    uint32_t kind;
    const char *kind_name; /* "part", "request", ... or "unknown" (stable identifiers) */
    const char *author;    /* alias; "" if unknown */
    uint8_t session[32];
    uint64_t number;
    int64_t claimed;
    unsigned keepers; /* number of keepers that hold it */
    enum sl_entry_trust trust;
};
typedef sl_rc sl_entry_each(void *ctx, const struct sl_entry_line *line, struct sl_err *err);
sl_rc sl_entry_list(struct sl *sl, const struct sl_key_location *at, sl_entry_each *each, void *ctx,
                    struct sl_err *err);

/* Export one entry as self-contained JSON: its record, its signature, its session's certificate
 * and, if this key folder can decrypt them, its salt and body. The body that all members can read
 * is included only with `journal_body`. */
struct sl_entry_export {
    struct sl_key_location at;
    const char *id;    /* prefix of an entry's id, at least 6 digits */
    const char *out;   /* NULL or "-": standard output */
    bool journal_body; /* also disclose the body that all members can read */
    bool bare;         /* disclose no body at all */
};
sl_rc sl_entry_export(struct sl *sl, const struct sl_entry_export *job, struct sl_err *err);

struct sl_entry_verified {
    char id[SL_ENTRY_ID_TEXT];
    char production[65]; /* hex */
    char author[65];     /* the author's long-term key, hex */
    char author_code[SL_CODE_TEXT];
    char session[65]; /* hex */
    uint64_t number;
    uint32_t kind;
    const char *kind_name;
    int64_t claimed;
    bool has_body, shows_body; /* the record has a body hash; the body is included and matches it */
    bool has_journal_body, shows_journal_body;
    bool author_matches; /* a contact file was given, and has the author's key */
    size_t body_bytes, journal_body_bytes;
};
/* Verify one exported entry without any other data. `contact`, the expected author's contact file,
 * may be NULL. SL_E_BROKEN: the file is not an exported entry. SL_E_REFUSED: a signature or hash is
 * wrong, or the author is someone else. The disclosed body is written to `body_out` unless that is
 * NULL; "-" is standard output. */
sl_rc sl_entry_verify(struct sl *sl, const char *path, const char *contact, const char *body_out,
                      struct sl_entry_verified *ret, struct sl_err *err);

#endif
