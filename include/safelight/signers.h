/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The signers file (VOICE.txt), with which others verify signatures.
 */
#ifndef SAFELIGHT_SIGNERS_H
#define SAFELIGHT_SIGNERS_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_signers_job {
    struct sl_key_location at;
    const char *out; /* folder, created if missing */
    bool mine;
    const char *const *without; /* trustees who have announced no key, to be left out permanently */
    size_t without_count;
    const char *in; /* import the film-makers' VOICE.txt from this file; `out` must be NULL */
    /* With `in`: called with the file's fingerprint before it is stored. SL_OK continues. NULL:
     * continue. */
    sl_rc (*confirm)(void *ctx, const char *fingerprint, struct sl_err *err);
    void *ctx;
    bool dry_run;
};
struct sl_signers_result {
    char path[4097]; /* VOICE.txt */
    char fingerprint[SL_FILE_FINGERPRINT_TEXT];
    char sha256[65];
    bool known; /* the file already existed; with `in`: this key folder already had it */
    /* voice.html, a page that verifies letters, is next to it (if this build has the page) */
    bool page;
    char page_fingerprint[SL_FILE_FINGERPRINT_TEXT];
    char page_sha256[65];
    bool made; /* film-makers' file: this run created it, and recorded it in the journal */
    /* film-makers' file: signatures needed; trustees; trustees with a key in it */
    unsigned need, trustees, keys;
    /* For successor trustees: how many of the previous trustees have signed it, next to VOICE.txt,
     * and how many must. Both are 0 if the previous trustees had no signers file. */
    unsigned before_signers, before_need;
};
/* Export or import a signers file. The administrator creates the film-makers' file once, and every
 * member then gets the same file. If someone else creates it, enough of its own keys must sign it
 * first, and the result is SL_E_RETRY until they have. The same applies to the file of successor
 * trustees, which the previous trustees must then sign too, for recipients of the previous file.
 * VOICE.txt is written at that stage, but the result is SL_E_RETRY until enough of them have
 * signed. */
sl_rc sl_signers_export_or_import(struct sl *sl, const struct sl_signers_job *job,
                                  struct sl_signers_result *ret, struct sl_err *err);

/* Write a trustee's public signing key as a text for the administrator, who imports it with
 * sl_import_acknowledgements(). */
sl_rc sl_export_signing_key(struct sl *sl, const struct sl_key_location *at, const char *out,
                            struct sl_err *err);

#endif
