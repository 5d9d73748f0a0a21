/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The result of a restore for each clip that a cut uses. docs/reference/cuts.md explains the
 * results.
 */
#ifndef SAFELIGHT_CUT_H
#define SAFELIGHT_CUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum sl_used_kind { SL_USED_VIDEO, SL_USED_SOUND, SL_USED_STILL, SL_USED_OTHER };
enum sl_used_result { SL_USED_RESTORED, SL_USED_AMBIGUOUS, SL_USED_MISSING };
enum sl_used_reason {
    SL_USED_CERTAIN,
    /* ambiguous: all candidates are restored */
    SL_USED_SEVERAL,    /* several stored clips fit */
    SL_USED_SHARED,     /* the cut has this name in several places, and one stored clip fits all */
    SL_USED_WHOLE_ROLL, /* the cut names only a roll */
    SL_USED_SIMILAR,    /* its name, folder and reel do not all fit */
    /* missing */
    SL_USED_NOT_STORED,
    SL_USED_OTHER_CARD,   /* only another card has a clip with this name */
    SL_USED_NO_ORIGINAL,  /* only its proxy clip, sound, thumbnail or sidecar is stored */
    SL_USED_NOT_UPLOADED, /* its original has not arrived yet */
    SL_USED_FAILED,       /* it is stored, but not all of its files were restored */
    /* ambiguous, and restored, but the result is SL_E_MISSING */
    SL_USED_UNKNOWN_CARD, /* its folder or reel, such as C300, may be a card that is not stored */
    /* ambiguous */
    SL_USED_PART_MISSING, /* it is a long take, and an earlier one of its files was not found */
};

struct sl_used_clip { /* a stored clip that was selected */
    char *path;       /* of its first main file: "camera/A001/CLIP/C0001.MP4" */
    uint64_t files, restored_files;
    uint64_t awaited_files; /* not uploaded yet */
};
struct sl_used_media { /* one piece of media that a cut references */
    char *name;        /* its file name, or else its clip name, or else its reel */
    char *path, *reel; /* as the cut gives them, or "" */
    enum sl_used_kind kind;
    enum sl_used_result result;
    enum sl_used_reason reason;
    bool scanned;  /* found only by searching the text for names */
    size_t *clips; /* indices into the report's `clips` */
    size_t clip_count;
};
struct sl_used_file {
    const char *path;    /* points into the job's `used_in` */
    const char *format;  /* "edl", "fcp7", "fcpxml", "otio", "mlt"; NULL: it was only scanned */
    uint64_t references; /* including repeats; 0: the file yields nothing */
};
struct sl_cut_report { /* empty if the cuts could not be read; names are not escaped */
    struct sl_used_file *files;
    struct sl_used_media *media;
    struct sl_used_clip *clips;
    size_t file_count, media_count, clip_count;
    bool is_awaited; /* sl_parcels_receive() now asks the sender for what is missing */
};
void sl_cut_report_clear(struct sl_cut_report *report);

#endif
