/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: the result of signing a text, which says who has signed it. Include <safelight.h>,
 * not this file.
 */
#ifndef SAFELIGHT_SAID_H
#define SAFELIGHT_SAID_H

#include <stdbool.h>

/* a file's fingerprint, for reading aloud: 32 digits of its SHA-256, in groups of four */
#define SL_DIGITS_TEXT 40u

struct sl_said_letter {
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
