/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The verdict of an offload or a check: whether the card may be formatted, and why not.
 */
#ifndef SAFELIGHT_VERDICT_H
#define SAFELIGHT_VERDICT_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/clear.h>
#include <safelight/err.h>

#define SL_REASON_MAX  24u
#define SL_REASON_TEXT 512u /* bytes; a letter takes two or more in most scripts */

/* the card compared with its checksum manifests (MHL); all 0 if it has none */
struct sl_verdict_mhl {
    uint64_t histories, generations, lists; /* numbers read; lists: MHL files next to the footage */
    uint64_t agreed, existed; /* existed: the manifest only requires the file to exist */
    uint64_t altered, missing, fresh, uncompared;
    uint64_t folders_altered; /* a folder or a record was removed or added */
    uint64_t faults;          /* errors in the histories and manifests themselves */
    uint64_t moved; /* identical files found at another path on the card than the manifest gives */
};

struct sl_verdict { /* whether the card may be formatted (docs/reference/safe-to-format.md) */
    bool safe;
    bool left_out;      /* true: nothing was offloaded (dry run) */
    char sentence[512]; /* the verdict in one sentence */
    char margin[200]; /* part of `sentence`: how many keepers may be lost, or the progress so far */
    /* part of `sentence`: what a raid on this machine's location would take; or "" */
    char raid_note[200];
    unsigned reason_count; /* unmet conditions, one sentence each */
    char reasons[SL_REASON_MAX][SL_REASON_TEXT];
    unsigned more_reasons; /* reasons that did not fit; the last sentence gives their number */
    unsigned remark_count; /* remarks, which do not prevent formatting */
    char remarks[SL_REASON_MAX][SL_REASON_TEXT];
    unsigned more_remarks;
    unsigned need, keepers, verified, may_be_lost, remote;
    uint64_t files, folders, bytes, packs, parts;
    struct sl_verdict_mhl mhl;
    uint64_t clips;         /* clips on the card; a clip that spans several files counts once */
    char card_type[24];     /* "sony-xavc", "mixed", "unknown" (docs/reference/cards.md) */
    uint64_t resumed_bytes; /* the part of `bytes` that an interrupted earlier run encrypted */
    /* The part of `files` and `bytes` that earlier rolls already hold, and that was not uploaded
     * again. */
    uint64_t referred_files, referred_bytes;
    uint64_t elapsed_ms;
    /* a stable code for each reason (docs/reference/json.md) */
    char reason_kinds[SL_REASON_MAX][24];
    char number[12]; /* the roll's reference number, "412-093-785"; "": unknown on this machine */
    /* the roll is safe only if this many disks are what the user declared (device=, primarycache=);
     * 0: the verdict does not depend on any claim. After a guided offload it is never 0 in a safe
     * verdict, and struct sl_unplugged has the details */
    unsigned declared_disks;
    /* The source was not a card, so nothing should be formatted because of this verdict. It was one
     * of the user's folders, or the proxy clips of a card whose originals are another roll. A check
     * sets this only if nothing is missing. */
    bool kept;
    struct sl_cleared cleared;
    struct sl_meaning reason_meanings[SL_REASON_MAX], remark_meanings[SL_REASON_MAX];
    struct sl_meaning sentence_meaning;
};

#endif
