/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects from a card's folder structure which manufacturer's camera wrote it. This observer
 * receives every item of one walk, in any order, and then reports the camera type, the number of
 * clips, and remarks for the user. It uses only names, types and sizes, and opens nothing. Its
 * remarks never affect the verdict.
 *
 * It reports only the reel and clip number from a name, because ARRI puts the camera's serial
 * number in the rest.
 */
#pragma once

#include "card/card.h"

/* Maximum number of reels (or folders, for manufacturers that number by folder) whose clip numbers
 * are tracked. In further ones, each file counts as a clip. */
#define SL_CAMERA_SERIES_MAX   64u
/* Clip numbers below this limit are tracked. Beyond it, each file counts as a clip. */
#define SL_CAMERA_NUMBER_LIMIT 10000u
/* Maximum number of names checked for case collisions. Each takes at most two slots of 8 bytes. */
#define SL_CAMERA_NAMES_MAX    (1u << 18)
#define SL_CAMERA_LISTED_MAX   5u /* clips named in one remark; the rest are counted */
/* Maximum number of remarks, and maximum length of each, including the NUL. */
#define SL_CAMERA_REMARKS_MAX  10u
#define SL_CAMERA_REMARK_BYTES 256u

struct sl_camera_report {
    const char *id; /* stable identifier: "sony-xavc", "mixed", "unknown" */
    /* display name: "Sony XAVC (M4ROOT)"; translated unless it is a proper name */
    char display_name[160];
    uint64_t clips;       /* a clip in several files (spanned, tracks, frames) counts once */
    uint64_t known_clips; /* those that are named as a known manufacturer names them */
    int64_t newest_s;     /* modification time of the newest known clip; 0 if there is none */
    /* "A001" if all clips are of one reel whose name begins with a letter; otherwise "" */
    char reel[16];
    unsigned remark_count;
    char remarks[SL_CAMERA_REMARKS_MAX][SL_CAMERA_REMARK_BYTES]; /* translated sentences */
    struct sl_meaning remark_meanings[SL_CAMERA_REMARKS_MAX];
};

/* The caller owns *ret. Fails only with SL_E_SYSTEM, when memory runs out. Uses at most about 7 MiB
 * for a card of any size. */
struct sl_camera_scan;
sl_rc sl_camera_scan_new(struct sl_camera_scan **ret, struct sl_err *err);
void sl_camera_scan_free(struct sl_camera_scan *scan);
SL_OWNED(camera_scan)

/* Observes one item of the walk, in constant time; this is the callback for struct
 * sl_card_observer. It never fails: an item that exceeds a limit or the available memory is omitted
 * from the comparison, and a remark reports that. */
void sl_camera_scan_add_item(void *ctx, const struct sl_card_item *item);

/* Returns whether the name alone shows that a camera or recorder created this file or folder. */
bool sl_camera_is_known_name(const struct sl_card_item *item);

/* Returns whether a folder of this name belongs to one recording format, as XDROOT does. */
bool sl_camera_is_format_folder(struct sl_view name);

/* The next three functions list folders, and return 1 for yes, 0 for no, or -1 with errno.
 * Has a camera or recorder used this folder as the root of its card? A verdict uses the more
 * cautious sl_card_folder_might_be_on_card(), for which an empty DCIM is enough. */
int sl_camera_is_card_root(const struct sl_os *os, int folder, bool is_whole_disk);
/* The same, but loose clips count only with a camera's names, on a whole disk without folders. */
int sl_camera_is_surely_card(const struct sl_os *os, int folder, bool is_whole_disk);
/* Is this subfolder of `parent` one that cameras create in the root of a card? */
int sl_camera_is_top_folder(const struct sl_os *os, int parent, const struct stat *folder);

/* Returns the report on the items seen so far. */
void sl_camera_make_report(const struct sl_camera_scan *scan, struct sl_camera_report *ret);
