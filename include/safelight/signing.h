/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The options for signing a text, and who has signed it.
 */
#ifndef SAFELIGHT_SIGNING_H
#define SAFELIGHT_SIGNING_H

#include <stdbool.h>
#include <stddef.h>

/* For signing in steps: show the exact text, ask the trustees, and collect the signatures later.
 * Every member may be zero. A file may be "-", which is read after the passphrase. */
struct sl_sign_options {
    /* file with the lines "# film: ", "# cut: " and "# contact: " of a release, or "# reason: " of
     * a withdrawal */
    const char *details;
    const char *expect;    /* refuse a release whose list has another SHA-256 */
    const char *signature; /* file or saved mail whose valid signatures are stored with the text */
    bool collect;          /* do not ask the trustees */
    /* Gets the exact text, and whether the journal had a request to sign it before this call. */
    void (*text)(void *ctx, const char *text, size_t len, bool requested);
    void *ctx;
};

struct sl_signed_text {
    char text[4097];      /* path of the signed letter */
    char sha256[65];      /* as sha256sum prints it */
    char signature[4097]; /* with `mine`: path of the signature, next to the letter */
    bool known;           /* with `mine`: the signature already existed */
    /* For a statement signed by the quorum: */
    bool asked;                       /* this run asked the trustees */
    unsigned need, trustees, signers; /* signatures needed; number of trustees; signatures so far */
    struct sl_signer {
        char alias[65];
        bool yes, no; /* both false: no answer yet */
    } by[16];
};

#endif
