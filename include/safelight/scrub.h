/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Part of the public face: copies without metadata, of pictures, film and sound. Include it besides
 * safelight.h.
 */
#ifndef SAFELIGHT_SCRUB_H
#define SAFELIGHT_SCRUB_H

#include <limits.h>
#include <safelight.h>

#define SL_SCRUB_NO_TRACK UINT_MAX

struct sl_scrub {
    const char *const *files; /* only read */
    size_t file_count;
    const char *out; /* a folder: made where it is missing, else empty */
    bool dry_run;
    /* The track to copy from each film or sound file, counted from 1 within its kind, or
     * SL_SCRUB_NO_TRACK. 0: the one that players take; a file that leaves this open is refused. */
    unsigned picture_track, sound_track;
};
struct sl_scrubbed_file {
    const char *file; /* as it was named; not escaped */
    /* Of its copy: "picture", "film", "sound" (stable, for machines); "" where there is none. */
    const char *kind;
    char name[32];      /* in `out`: "1.jpg" */
    uint64_t bytes;     /* of the copy; 0: not made, with `dry_run` */
    uint64_t frames;    /* of a film */
    char why_not[480];  /* why there is no copy, and what to do; "": there is one */
    bool sound;         /* the copy has a sound track */
    char notes[3][400]; /* what the copy leaves out, to be shown to the user; unused ones are "" */
};
struct sl_scrubbed {
    size_t made, left_out;
};
typedef sl_rc sl_scrub_each(void *who, const struct sl_scrubbed_file *file, struct sl_err *err);

/* Copy each file by decoding it and encoding it again: nothing else of it is taken over. Copies are
 * named by numbers, and all have one date. A copy gets its name when it was read again, and holds
 * nothing but what a player needs; what a player shows and plays stays, and nothing that the file
 * hides. `each` is told of every file.
 * Where some have no copy the others are made all the same, and the first failure's code comes
 * back.
 * SL_E_USAGE: `out` is in use, or no such file can be copied. */
sl_rc sl_scrub_files(struct sl *sl, const struct sl_scrub *job, sl_scrub_each *each, void *who,
                     struct sl_scrubbed *ret, struct sl_err *err);

#endif
