/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Make, verify and withdraw a release. A release is a folder with a finished film and a list of its
 * files, signed by the film-makers.
 */
#ifndef SAFELIGHT_RELEASE_H
#define SAFELIGHT_RELEASE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/signing.h>

#define SL_RELEASE_TEXT 201u /* bytes of a title or similar field, with NUL */

/* ---- for recipients of the film ---- */

struct sl_release_check {
    const char *folder; /* or its RELEASE.txt */
    /* a signers file (VOICE.txt) received earlier; NULL: the one in the release */
    const char *signers_file;
    /* Called for each file that has a problem, as it is found. May be NULL. `path` is not escaped.
     * `is` is a stable identifier: "altered", "missing" or "other" (not signed). */
    void (*file)(void *ctx, const char *path, const char *is);
    void *ctx;
    /* Called for each file that is missing at `path` but found identical at `there`. It counts as
     * intact. May be NULL. */
    void (*renamed)(void *ctx, const char *path, const char *there);
};
struct sl_release_checked {
    char sentence[1024]; /* the verdict, or "" */
    bool filed;          /* verified with a signers file that the caller named */
    bool undone;         /* email had changed the list's line endings */
    unsigned need, keys, signers;
    char fingerprint[SL_FILE_FINGERPRINT_TEXT]; /* fingerprint of the signers file */
    size_t files, altered, others; /* files that are listed; altered or missing; not listed */
    /* The list's contents. They stay empty unless enough keys of a signers file named by the caller
     * have signed it. */
    char film[SL_RELEASE_TEXT], cut[SL_RELEASE_TEXT];
    char not_before[11]; /* "2027-05-14"; "": no embargo */
    char contacts[3][SL_RELEASE_TEXT];
    /* asked_back: WITHDRAWAL.txt is present. withdrawn: it has enough signatures. The numbers are
     * its valid signatures, the objections to it, and the signatures that it needs. */
    bool asked_back, withdrawn;
    unsigned counted, objections, needed;
    size_t missing; /* the missing files among `altered` */
    /* fingerprint of a successor signers file, as for a letter (signers.h) */
    char next_fingerprint[SL_FILE_FINGERPRINT_TEXT];
};
/* Whether `path` is a folder or a RELEASE.txt, and so is input for sl_check_release(). */
bool sl_is_release(const struct sl *sl, const char *path);
/* Verify a release. SL_OK: it is authentic and intact. SL_E_REFUSED: it is not released.
 * SL_E_BROKEN: a file differs from what was signed. SL_E_UNSAFE: it is intact, but only the
 * enclosed signers file says who signed it; or the film-makers have new signers, whose signers file
 * must first be compared and saved. Any other code, such as for a disconnected disk, is not a
 * verdict. */
sl_rc sl_check_release(struct sl *sl, const struct sl_release_check *job,
                       struct sl_release_checked *ret, struct sl_err *err);

/* ---- for the film-makers ---- */

struct sl_release_make {
    struct sl_key_location at;
    const char *folder; /* the finished film, which is signed in place */
    /* may be NULL only if RELEASE.txt exists; otherwise NULL gives SL_E_USAGE with err->kind
     * "no-title" */
    const char *film, *cut;
    const char *not_before; /* "2027-05-14"; NULL: no embargo */
    const char *const *contacts;
    size_t contact_count;
    /* Strings that identify this machine and must not appear in any file: the user's name and home
     * directory. */
    const char *const *private_strings;
    size_t private_count;
    /* ask the trustees to sign only after this many days without a check-in by this person; 0: at
     * once */
    unsigned if_silent;
    bool although; /* continue even if a file contains a private string or a person's name */
    bool dry_run;
};
struct sl_release_made {
    struct sl_signed_text list; /* RELEASE.txt and its signers */
    bool written;               /* this run wrote it */
    size_t files;
    uint64_t bytes; /* read */
};
/* Write a folder's file list and ask the trustees to sign it. Call again to collect their
 * signatures. SL_OK: enough have signed, and every file still matches. SL_E_RETRY: signatures are
 * missing. SL_E_USAGE: the message names what cannot be released as it is. SL_E_REFUSED: the
 * message says whose name appears in a file, or what has changed. */
sl_rc sl_make_release(struct sl *sl, const struct sl_release_make *job,
                      const struct sl_sign_options *options, struct sl_release_made *ret,
                      struct sl_err *err);

/* ---- withdrawing a release ---- */

struct sl_release_against {
    struct sl_key_location at;
    const char *folder; /* with its RELEASE.txt */
    /* reason for a withdrawal; may be NULL only if WITHDRAWAL.txt exists; otherwise NULL gives
     * SL_E_USAGE with err->kind "no-reason" */
    const char *reason;
    bool dry_run;
};
/* Write WITHDRAWAL.txt and ask the trustees to sign it. Call again to collect their signatures.
 * SL_OK: the withdrawal is valid according to the files in the folder. SL_E_RETRY: signatures are
 * missing. In *ret, `need` is one higher for each objection, and `signers` excludes trustees who
 * objected. */
sl_rc sl_withdraw_release(struct sl *sl, const struct sl_release_against *job,
                          const struct sl_sign_options *options, struct sl_signed_text *ret,
                          struct sl_err *err);
/* Record one trustee's permanent objection to every withdrawal of this release: write OBJECTION.txt
 * and its signature into the folder. No keeper needs to be reachable. */
sl_rc sl_object_release(struct sl *sl, const struct sl_release_against *job,
                        struct sl_signed_text *ret, struct sl_err *err);

#endif
