/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signs and verifies letters.
 */
#ifndef SAFELIGHT_LETTERS_H
#define SAFELIGHT_LETTERS_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/signing.h>

/* ---- signing a letter ---- */

struct sl_sign_letter {
    struct sl_key_location at;
    const char *text; /* the letter: a file, or "-" for standard input, which needs `out` */
    /* write the letter to this path in the form that is signed; NULL: sign it in place */
    const char *out;
    const char *original; /* the letter that this one translates; NULL: none */
    bool mine;            /* a personal statement, not on behalf of a film: signed at once */
    bool dry_run;
};
/* Sign a letter. A personal letter is signed at once. For a letter from the film-makers, the
 * trustees are asked; call again to collect their signatures next to the letter. SL_OK: enough have
 * signed, or the request was made. SL_E_RETRY: signatures are missing, and *ret says whose.
 * SL_E_USAGE: the message says what is wrong with the letter and how to fix it, and nothing is
 * written. No file is ever overwritten. */
sl_rc sl_sign_letter(struct sl *sl, const struct sl_sign_letter *job,
                     const struct sl_sign_options *options, struct sl_signed_text *ret,
                     struct sl_err *err);

/* ---- the trustee's side ---- */

struct sl_text_line {
    char id[65];        /* SHA-256 of the text; its id for sl_answer_request() */
    char requester[65]; /* the requester's alias; "" if the text came as a file */
    /* "letter", "voice", "release", "withdrawal", "unknown" (stable identifiers) */
    const char *purpose;
    /* the full text, not escaped, without control characters; NULL if `why_not` is set */
    const char *text;
    char why_not[480]; /* why this key folder cannot sign it; "": it can */
    int64_t claimed;   /* seconds since 1970; 0: not stated */
    bool answered, approved, refused;
    /* signatures needed for a statement by the quorum; number of trustees */
    unsigned need, trustees;
    /* The text is to be signed after `wait_days` days without a check-in by the requester; 0: at
     * once. This key folder has counted `silent_days` such days, in this many `observations`. */
    unsigned wait_days, silent_days, observations;
    unsigned heard; /* the requester's signs of activity since this key folder first saw the text */
    int64_t first_seen;      /* when that was, by this machine's clock */
    bool early;              /* the days without a check-in have not passed yet */
    bool revoked;            /* the requester's key has since been revoked: signing needs `vouch` */
    unsigned same_name_keys; /* other keys with the same or a similar-looking name */
    /* with `same_name_keys`: when this key was named, according to the administrator's entry */
    int64_t named;
    unsigned sent; /* number of texts by this requester; set only in listings */
    /* it is the signers file of this trustee's successors: signing it tells everyone with the
     * previous signers file to trust them */
    bool hands_on;
    struct sl_meaning why_not_meaning;
};

struct sl_letter_check {
    const char *text;
    /* a signers file (VOICE.txt) received earlier; NULL: the one next to the letter */
    const char *signers_file;
};
struct sl_letter_checked {
    char sentence[512]; /* the verdict, or "" */
    bool filed;         /* verified with a signers file that the caller named */
    bool person;        /* the signers file is for one person */
    bool undone; /* email had changed the letter's line endings; this was undone to verify it */
    unsigned need, keys, signers;
    char fingerprint[SL_FILE_FINGERPRINT_TEXT]; /* fingerprint of the signers file */
    struct sl_letter_signature {
        /* "signed", "other-text", "strange-key", "damaged", "none" (stable identifiers) */
        const char *is;
    } signatures[16];  /* signature number i is at index i - 1 */
    char original[65]; /* SHA-256 of the letter that this one claims to translate, or "" */
    /* The fingerprint of a successor signers file that enough of these signers have signed, or
     * "". */
    char next_fingerprint[SL_FILE_FINGERPRINT_TEXT];
};
/* Verify a letter with the signatures next to it: LETTER.1.sig, LETTER.2.sig, ... SL_OK: enough
 * keys have signed it. SL_E_UNSAFE: that is so only according to the enclosed signers file; or
 * there are new signers, whose signers file must first be compared and saved. SL_E_REFUSED or
 * SL_E_BROKEN: it is not their statement. SL_E_MISSING: there is no signature. */
sl_rc sl_check_letter(struct sl *sl, const struct sl_letter_check *job,
                      struct sl_letter_checked *ret, struct sl_err *err);

#endif
