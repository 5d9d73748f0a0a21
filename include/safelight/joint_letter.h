/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Joint letters ("I sign once at least 50 do"). A web page encrypts each signer's name. Anyone can
 * count the encrypted names, and they are printed only if enough remain.
 */
#ifndef SAFELIGHT_JOINT_LETTER_H
#define SAFELIGHT_JOINT_LETTER_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/signing.h>

/* ---- letter and page ---- */

struct sl_joint_make {
    struct sl_key_location at; /* a separate production, with trustees and one locker */
    const char *text;          /* a file; "-": standard input */
    unsigned names;            /* minimum number of names for printing: 2 to 1000 */
    const char *out;           /* folder, created if missing */
    bool dry_run;
};
struct sl_joint_made {
    struct sl_signed_text letter; /* LETTER.txt and its signers */
    char locker[65];
    char signers_fingerprint[SL_FILE_FINGERPRINT_TEXT];
    char page[4097]; /* letter.html; "" until enough trustees have signed */
    char page_fingerprint[SL_FILE_FINGERPRINT_TEXT];
    char page_sha256[65];
};
/* Write LETTER.txt and VOICE.txt, and ask the trustees to sign. Call again to collect their
 * signatures. SL_OK: letter.html, the page on which people sign, is written. SL_E_RETRY: signatures
 * are missing. SL_E_REFUSED: the production is unsuitable for a joint letter, or its locker is
 * unlocked in this key folder. SL_E_MISSING: this program was built without the page. No file is
 * ever overwritten. */
sl_rc sl_make_joint_letter(struct sl *sl, const struct sl_joint_make *job,
                           struct sl_joint_made *ret, struct sl_err *err);

/* ---- counting, without a key folder ---- */

#define SL_JOINT_NAMES_MAX 10000u     /* encrypted names in one folder */
#define SL_JOINT_FILE_MAX  (1u << 27) /* largest file that is searched for names, in bytes */

struct sl_joint_count {
    const char *folder; /* searched recursively for encrypted names, in files of any name */
    const char *letter; /* NULL: LETTER.txt in that folder */
    /* a signers file received earlier; NULL: the VOICE.txt next to the letter, if any */
    const char *signers_file;
};
struct sl_joint_counted {
    unsigned promised;  /* the letter's minimum number of names; 0: the folder was not counted */
    unsigned encrypted; /* distinct encrypted names */
    unsigned copies;    /* additional copies of these */
    /* encrypted texts that are truncated, altered or not names; each is reported */
    unsigned damaged;
    unsigned others; /* files without encrypted content; each is reported */
    char sha256[65]; /* of the letter */
    /* fingerprint of the signers file used to verify the letter; "": not verified */
    char signers_fingerprint[SL_FILE_FINGERPRINT_TEXT];
};
/* Count the encrypted names without decrypting them. SL_OK: there are enough to decrypt.
 * SL_E_RETRY: there are too few. SL_E_REFUSED: the keys in the signers file did not sign this
 * letter. */
sl_rc sl_count_joint_names(struct sl *sl, const struct sl_joint_count *job,
                           struct sl_joint_counted *ret, struct sl_err *err);

/* ---- confirming, removing and listing names ---- */

enum sl_joint_answer {
    SL_JOINT_WAITS,   /* not asked yet, or no answer yet */
    SL_JOINT_KEPT,    /* asked again, and confirmed */
    SL_JOINT_ANOTHER, /* confirmed, and not the same person as any similar entry */
    SL_JOINT_STRUCK,
};
#define SL_JOINT_ID_TEXT 13u
struct sl_joint_line {
    char id[SL_JOINT_ID_TEXT]; /* the same in every run; reveals nothing about the name */
    const char *name, *reach;  /* plain text without control characters */
    enum sl_joint_answer answer;
    /* An entry that may be the same person, preferably a confirmed one. NULL: none. */
    const struct sl_joint_line *like;
    bool twice; /* both are confirmed; no list is written until that is resolved */
};
struct sl_joint_ids {
    const char *const *at; /* id prefixes of at least 4 digits */
    size_t count;
};
struct sl_joint_names {
    struct sl_key_location at;                 /* a key folder in which the locker is unlocked */
    const char *folder, *letter;               /* as in struct sl_joint_count */
    struct sl_joint_ids keep, another, strike; /* recorded in the key folder, all or none */
    bool strike_rest; /* afterwards, remove every name that is still waiting */
    /* Called for each name that is waiting or confirmed twice, as long as enough names remain. The
     * answer is recorded at once. May be NULL. */
    sl_rc (*ask)(void *ctx, const struct sl_joint_line *line, enum sl_joint_answer *ret,
                 struct sl_err *err);
    /* Called for every name at the end, in sorted order. May be NULL. */
    sl_rc (*each)(void *ctx, const struct sl_joint_line *line, struct sl_err *err);
    void *ctx;
    const char *out; /* path for the list; NULL: do not write one */
};
struct sl_joint_named {
    struct sl_joint_counted counted;
    bool decrypted; /* the names were decrypted, and the following members are set */
    /* names that cannot be decrypted, or are for another letter; each is reported */
    unsigned strange;
    unsigned repeated;                     /* names that are identical to another one */
    unsigned waiting, kept, twice, struck; /* every other name is in one of these counts */
    bool written;
};
/* Decrypt the names. SL_E_RETRY: there are too few to decrypt or, with `out`, a name is waiting or
 * confirmed twice. SL_E_REFUSED: too few remain, so no name is printed, or the locker is locked in
 * this key folder. */
sl_rc sl_decrypt_joint_names(struct sl *sl, const struct sl_joint_names *job,
                             struct sl_joint_named *ret, struct sl_err *err);

#endif
