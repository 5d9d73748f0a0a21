/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The result of an offload that makes small proxies of all clips and sound files. No verdict
 * depends on it.
 */
#ifndef SAFELIGHT_SHRINK_H
#define SAFELIGHT_SHRINK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>

enum sl_shrink_flaw {
    SL_SHRINK_NO_PROXY,
    SL_SHRINK_UNSHRUNK,   /* the camera's proxy, or the sound itself, goes early at its full size */
    SL_SHRINK_INCOMPLETE, /* the small proxy lacks the timecode or some sound */
};

struct sl_shrink_problem {
    char *path; /* on the card; not safe to print */
    enum sl_shrink_flaw flaw;
    struct sl_err why;
};

struct sl_shrink { /* for one card; starts as zeros */
    /* These members are set before the card is copied, also in a dry run. */
    bool estimated;          /* false: the card could not be listed */
    bool available;          /* this machine can make proxies */
    uint64_t clips, sounds;  /* files to shrink */
    uint64_t seconds, bytes; /* estimates of the working time, and of the proxies' size */

    bool card_in_use; /* set before the verdict is reported: the card is read again afterwards */

    /* These members are set when sl_offload_cards() returns. */
    bool tried;    /* false: the card's offload did not get that far */
    bool stopped;  /* the work is unfinished, and the same offload continues it */
    uint64_t made; /* small proxies that are stored, also by earlier runs of the same offload */
    struct sl_shrink_problem *problems;
    size_t problem_count;

    /* Set with the estimates, which leave them out: the paths of clips that have no camera's proxy,
     * and cannot be converted here. Only a dry run examines every clip. Not safe to print. */
    char **unsupported;
    size_t unsupported_count;
};
void sl_shrink_clear(struct sl_shrink *shrink);

struct sl_offload;
struct sl_shrink_trial {
    bool tried; /* false: the card has no video clip */
    bool works; /* if not, `why` has the reason */
    struct sl_err why;
    uint64_t clip_bytes;
    bool has_camera_proxy;
    /* These describe the file that was read, which may be the camera's proxy. 0 or "": unknown. */
    char codec[32];
    uint32_t width, height;
    uint64_t frames, duration_ms;
    uint64_t frames_made, work_ms;
};

/* Gives only the estimate for `card`. It needs no key and no keeper, and stores nothing. The caller
 * clears *ret. If `trial` is not NULL, it also shrinks the card's largest video clip for about 15
 * seconds, and discards the result. */
sl_rc sl_shrink_measure(struct sl *sl, const struct sl_offload *job, const char *card,
                        struct sl_shrink *ret, struct sl_shrink_trial *trial, struct sl_err *err);

#endif
