/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the lockers, rolls and files of a production.
 */
#ifndef SAFELIGHT_LIST_H
#define SAFELIGHT_LIST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

enum sl_listed { SL_LISTED_LOCKER, SL_LISTED_ROLL, SL_LISTED_FOLDER, SL_LISTED_FILE };
enum sl_roll_trust {
    SL_ROLL_TRUST_FULL,
    SL_ROLL_TRUST_KEPT, /* trusted, although its author's key is now blocked */
    SL_ROLL_TRUST_UNCONFIRMED,
    SL_ROLL_TRUST_BLOCKED,
};
struct sl_list_line {
    enum sl_listed what;
    const char *path; /* "camera", "camera/A001", "camera/A001/CLIP/C0001.MP4"; not escaped */
    size_t path_bytes;
    uint64_t bytes, files;
    int64_t mtime_s;
    uint32_t mtime_ns, mode;
    bool whole;         /* rolls: complete (the last part and all earlier ones are present) */
    bool readable;      /* false: this key folder does not hold the locker's key */
    const char *author; /* rolls: the person or kit that offloaded it */
    int64_t claimed;    /* rolls: offload time, as the author claims */
    uint8_t sha256[32]; /* files only */
    /* kind of file that Safelight generated from the card, such as "mhl"; otherwise "" or NULL */
    const char *made;
    bool revoked;             /* rolls: see struct sl_revoked_roll */
    enum sl_roll_trust trust; /* rolls only */
    const char *number;       /* rolls: reference number */
    /* The roll differs from another reading of its card, and is restored only as NAME~N. */
    bool misread;
    const char *good_roll; /* misread rolls: "camera/A001~2"; otherwise "" or NULL */
    /* rolls: if too few connected keepers hold the roll, the others that do or may hold it */
    const char *const *plug_in;
    unsigned plug_in_count, plug_in_need; /* any plug_in_need of them are enough */
};
typedef sl_rc sl_list_each(void *ctx, const struct sl_list_line *line, struct sl_err *err);
struct sl_list_job {
    struct sl_key_location at;
    /* Each is NULL or "" for lockers and rolls, a locker such as "camera" for its rolls, a longer
     * path for files, or the name of a clip in any folder. It may contain the wildcards * and ?. */
    const char *const *what;
    size_t count;
    bool recursive;
    /* List only proxy clips. Those of A001 form the roll A001-proxies, and either name finds
     * them. */
    bool proxies;
    sl_list_each *each;
    void *ctx;
};
/* List the production's contents. If an argument matches nothing, the others are still listed, and
 * the result is SL_E_MISSING. */
sl_rc sl_list_contents(struct sl *sl, const struct sl_list_job *job, struct sl_err *err);

#endif
