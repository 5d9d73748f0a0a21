/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: signed letters, and the signers file (VOICE.txt) with which others verify them.
 * Include <safelight.h>, not this file.
 */
#ifndef SAFELIGHT_VOICE_H
#define SAFELIGHT_VOICE_H

#include <safelight.h>
#include <safelight/said.h>

/* ---- signing a letter ---- */

struct sl_say {
    struct sl_home_at at;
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
sl_rc sl_say_letter_with(struct sl *sl, const struct sl_say *job,
                         const struct sl_sign_options *options, struct sl_said_letter *ret,
                         struct sl_err *err);

/* ---- the trustee's side ---- */

struct sl_text_line {
    char id[65];  /* SHA-256 of the text; its id for sl_answer_request() */
    char who[65]; /* the requester's alias; "" if the text came as a file */
    /* "letter", "voice", "release", "withdrawal", "unknown" (stable identifiers) */
    const char *purpose;
    /* the full text, not escaped, without control characters; NULL if `why_not` is set */
    const char *text;
    char why_not[480]; /* why this home cannot sign it; "": it can */
    int64_t claimed;   /* seconds since 1970; 0: not stated */
    bool answered, said_yes, said_no;
    /* signatures needed for a statement by the quorum; number of trustees */
    unsigned need, trustees;
    /* The text is to be signed after `wait_days` days without a check-in by the requester; 0: at
     * once. This home has counted `silent_days` such days, in `looks` observations. */
    unsigned wait_days, silent_days, looks;
    unsigned heard;     /* the requester's signs of activity since this home first saw the text */
    int64_t first_seen; /* when that was, by this machine's clock */
    bool early;         /* the days without a check-in have not passed yet */
    bool revoked;       /* the requester's key has since been revoked: signing needs `vouch` */
    unsigned namesakes; /* other keys with the same or a similar-looking name */
    /* with namesakes: when this key was named, according to the administrator's entry */
    int64_t named;
    unsigned sent; /* number of texts by this requester; set only in listings */
    /* it is the signers file of this trustee's successors: signing it tells everyone with the
     * previous signers file to trust them */
    bool hands_on;
    struct sl_meaning why_not_meaning;
};

/* Check in: write a journal entry that only says that this person is present. SL_E_RETRY: it has
 * not reached any keeper yet. */
sl_rc sl_say_alive(struct sl *sl, const struct sl_home_at *at, struct sl_err *err);

/* ---- the signers file ---- */

struct sl_voice_get {
    struct sl_home_at at;
    const char *out; /* folder, created if missing */
    bool mine;
    const char *const *without; /* trustees who have announced no key, to be left out permanently */
    size_t without_count;
    const char *in; /* import the film-makers' VOICE.txt from this file; `out` must be NULL */
    /* With `in`: called with the file's fingerprint before it is stored. SL_OK continues. NULL:
     * continue. */
    sl_rc (*confirm)(void *who, const char *digits, struct sl_err *err);
    void *who;
    bool dry_run;
};
struct sl_voice_got {
    char path[4097]; /* VOICE.txt */
    char digits[SL_DIGITS_TEXT];
    char sha256[65];
    bool known; /* the file already existed; with `in`: this home already had it */
    /* voice.html, a page that verifies letters, is next to it (if this build has the page) */
    bool page;
    char page_digits[SL_DIGITS_TEXT];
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
sl_rc sl_voice_fetch(struct sl *sl, const struct sl_voice_get *job, struct sl_voice_got *ret,
                     struct sl_err *err);

/* Write a trustee's public signing key as a text for the administrator, who imports it with
 * sl_acks_take(). */
sl_rc sl_voice_announce(struct sl *sl, const struct sl_home_at *at, const char *out,
                        struct sl_err *err);

/* ---- verifying, without a home ---- */

struct sl_letter_check {
    const char *text;
    /* a signers file (VOICE.txt) received earlier; NULL: the one next to the letter */
    const char *voice;
};
struct sl_letter_checked {
    char sentence[512]; /* the verdict, or "" */
    bool filed;         /* verified with a signers file that the caller named */
    bool person;        /* the signers file is for one person */
    bool undone; /* email had changed the letter's line endings; this was undone to verify it */
    unsigned need, keys, signers;
    char digits[SL_DIGITS_TEXT]; /* fingerprint of the signers file */
    struct sl_letter_signature {
        /* "signed", "other-text", "strange-key", "damaged", "none" (stable identifiers) */
        const char *is;
    } signatures[16];  /* signature number i is at index i - 1 */
    char original[65]; /* SHA-256 of the letter that this one claims to translate, or "" */
    /* The fingerprint of a successor signers file that enough of these signers have signed, or
     * "". */
    char next_digits[SL_DIGITS_TEXT];
};
/* Verify a letter with the signatures next to it: LETTER.1.sig, LETTER.2.sig, ... SL_OK: enough
 * keys have signed it. SL_E_UNSAFE: that is so only according to the enclosed signers file; or
 * there are new signers, whose signers file must first be compared and saved. SL_E_REFUSED or
 * SL_E_BROKEN: it is not their statement. SL_E_MISSING: there is no signature. */
sl_rc sl_check_letter(struct sl *sl, const struct sl_letter_check *job,
                      struct sl_letter_checked *ret, struct sl_err *err);

#endif
