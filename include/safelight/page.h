/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: browser pages for people without Linux. Writes safelight.html, encrypted clips for it
 * to decrypt, and tell.html, with which a witness submits testimony. Include this file in addition
 * to safelight.h if you need it.
 */
#ifndef SAFELIGHT_PAGE_H
#define SAFELIGHT_PAGE_H

#include <safelight.h>

struct sl_trustee_page {
    char digits[SL_DIGITS_TEXT]; /* the file's fingerprint, to be read aloud */
    char sha256[65];
};
/* Write the page for trustees as a new file. SL_E_MISSING: this program was built without it. */
sl_rc sl_trustee_page_write(struct sl *sl, const char *out, struct sl_trustee_page *ret,
                            struct sl_err *err);

struct sl_tell_page {
    struct sl_home_at at;
    const char *locker; /* destination of the testimony; NULL: "notes" */
    const char *out;    /* a new file; "-": standard output */
};
struct sl_tell_page_made {
    char locker[65];
    char digits[SL_DIGITS_TEXT]; /* the file's fingerprint, to be read aloud */
    char sha256[65];
    char doubt[256]; /* why the testimony might never be decryptable; "": no such risk is known */
    struct sl_meaning doubt_meaning;
};
/* Write the page with which a witness submits testimony, encrypted to a locker. SL_E_MISSING: there
 * is no such locker, or this program was built without the page. */
sl_rc sl_make_tell_page(struct sl *sl, const struct sl_tell_page *job,
                        struct sl_tell_page_made *ret, struct sl_err *err);

/* The page holds a decrypted clip in the browser's memory. Chromium allows 2 GiB for that, and
 * writes any excess to disk unencrypted. The limit is half as much, because the previous clip may
 * still be in memory. */
#define SL_PAGE_CLIP_MAX (UINT64_C(1) << 30)

struct sl_hand_over {
    struct sl_home_at at;
    const char *to;  /* the recipient's contact file */
    const char *out; /* a new age file; "-": standard output */
    bool dry_run;
    bool revoked;    /* as in struct sl_restore */
    bool one_thread; /* as in struct sl_restore */
    uint64_t most;   /* maximum bytes in one tar; 0: SL_PAGE_CLIP_MAX */
    /* As in struct sl_restore: paths, clip names or patterns; and cuts. */
    const char *const *words;
    size_t word_count;
    const char *const *used_in;
    size_t used_in_count;
};
struct sl_handed_over {
    struct sl_person_shown to;
    uint64_t bytes, sealed_bytes; /* total size of the files; size of the encrypted output */
    bool page_opens;              /* no more than SL_PAGE_CLIP_MAX */
    struct sl_restored restored;  /* the keepers' results, and the elapsed time */
    uint64_t files;
    unsigned tars; /* for an archive, the number of output files (see below); otherwise 0 */
    bool written; /* the output is complete (or planned, in a dry run), even if a cut lacks clips */
};
/* Output larger than SL_PAGE_CLIP_MAX is split into several tars, at file boundaries. They are
 * named, starting from number 0, "a001.age", "a001-2.age", "a001-3.age". Output to a pipe is not
 * split. */
#define SL_HANDED_FILES_MAX 99u
void sl_handed_name(const char *out, unsigned number, char *ret, size_t room);

struct sl_cut_report; /* safelight/cut.h */
/* Restore clips, folders or rolls and encrypt them to one person, without writing plaintext to any
 * disk. Anything but a single file is sent as a tar. `out` gets its final name only after every
 * byte is verified to be the card's. SL_E_USAGE: an argument is a whole locker, a file in a folder
 * is too large, or `to` is not a contact file. SL_E_RETRY: an unreachable keeper may have the
 * missing data. *report and the other failures are those of sl_restore_cut(). */
sl_rc sl_hand_over_cut(struct sl *sl, const struct sl_hand_over *job, struct sl_handed_over *ret,
                       struct sl_cut_report *report, struct sl_err *err);

#endif
