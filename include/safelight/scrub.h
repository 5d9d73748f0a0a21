/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Make copies of pictures, video and sound without metadata.
 */
#ifndef SAFELIGHT_SCRUB_H
#define SAFELIGHT_SCRUB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>

#define SL_SCRUB_NO_TRACK (~0u)

struct sl_scrub {
    const char *const *files; /* never modified */
    size_t file_count;
    const char *out; /* an empty folder, created if missing */
    bool dry_run;
    /* The track to copy from each video or sound file, counted from 1 within its kind, or
     * SL_SCRUB_NO_TRACK. 0 selects the track that players use; a file in which that is ambiguous is
     * refused. */
    unsigned picture_track, sound_track;
};
struct sl_scrubbed_file {
    const char *file; /* as given; not escaped */
    /* The copy's kind: "picture", "film" or "sound" (stable identifiers). It is "" if there is no
     * copy. */
    const char *kind;
    char name[32];      /* in `out`: "1.jpg" */
    uint64_t bytes;     /* size of the copy; 0 with `dry_run` */
    uint64_t frames;    /* for a video */
    char why_not[480];  /* why there is no copy, and what to do; "" on success */
    bool sound;         /* the copy has a sound track */
    char notes[3][400]; /* what the copy leaves out, to be shown to the user; unused ones are "" */
    struct sl_meaning why_not_meaning;
};
struct sl_scrubbed {
    size_t made, left_out;
};
typedef sl_rc sl_scrub_each(void *ctx, const struct sl_scrubbed_file *file, struct sl_err *err);

/* Copy each file by decoding and re-encoding it, so that nothing else is carried over. The copies
 * have numbers as names, and all have the same date. A copy gets its final name only after it is
 * read back and found to hold nothing but what a player needs. It keeps what a player shows and
 * plays, and nothing that the file hides. `each` is called for every file.
 *
 * If some files fail, the others are still copied, and the first failure's code is returned.
 * SL_E_USAGE: `out` is in use, or a file is of a kind that cannot be copied. */
sl_rc sl_scrub_files(struct sl *sl, const struct sl_scrub *job, sl_scrub_each *each, void *ctx,
                     struct sl_scrubbed *ret, struct sl_err *err);

#endif
