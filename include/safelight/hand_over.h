/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts selected footage to one person.
 */
#ifndef SAFELIGHT_HAND_OVER_H
#define SAFELIGHT_HAND_OVER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/contact.h>
#include <safelight/context.h>
#include <safelight/cut.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/restore.h>

/* The page holds a decrypted clip in the browser's memory. Chromium allows 2 GiB for that, and
 * writes any excess to disk unencrypted. The limit is half as much, because the previous clip may
 * still be in memory. */
#define SL_PAGE_CLIP_MAX (UINT64_C(1) << 30)

struct sl_hand_over {
    struct sl_key_location at;
    const char *to;  /* the recipient's contact file */
    const char *out; /* a new age file; "-": standard output */
    bool dry_run;
    bool revoked;       /* as in struct sl_restore */
    bool one_thread;    /* as in struct sl_restore */
    uint64_t max_bytes; /* maximum bytes in one tar; 0: SL_PAGE_CLIP_MAX */
    /* As in struct sl_restore: paths, clip names or patterns; and cuts. */
    const char *const *paths;
    size_t path_count;
    const char *const *used_in;
    size_t used_in_count;
};
struct sl_handed_over {
    struct sl_person_shown to;
    uint64_t bytes, encrypted_bytes; /* total size of the files; size of the encrypted output */
    bool page_decrypts;              /* no more than SL_PAGE_CLIP_MAX */
    struct sl_restored restored;     /* the keepers' results, and the elapsed time */
    uint64_t files;
    unsigned tars; /* for an archive, the number of output files (see below); otherwise 0 */
    bool written; /* the output is complete (or planned, in a dry run), even if a cut lacks clips */
};
/* Output larger than SL_PAGE_CLIP_MAX is split into several tars, at file boundaries. They are
 * named, starting from number 0, "a001.age", "a001-2.age", "a001-3.age". Output to a pipe is not
 * split. */
#define SL_HANDED_FILES_MAX 99u
void sl_hand_over_file_name(const char *out, unsigned number, char *ret, size_t capacity);

/* Restore clips, folders or rolls and encrypt them to one person, without writing plaintext to any
 * disk. Anything but a single file is sent as a tar. `out` gets its final name only after every
 * byte is verified to be the card's. SL_E_USAGE: an argument is a whole locker, a file in a folder
 * is too large, or `to` is not a contact file. SL_E_RETRY: an unreachable keeper may have the
 * missing data. *report and the other failures are those of sl_restore_files(). */
sl_rc sl_hand_over_files(struct sl *sl, const struct sl_hand_over *job, struct sl_handed_over *ret,
                         struct sl_cut_report *report, struct sl_err *err);

#endif
