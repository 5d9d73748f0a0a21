/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the files that the user must hear of before a card is copied: placeholders and lost
 * clips, whose content the roll would lack, and deleted files, which it would keep for ever.
 */
#pragma once

#include "base/reporter.h"
#include "card/card.h"
#include "card/lost_clips.h"

#define SL_NOTICE_NAMES_MAX  40u
#define SL_NOTICE_NAME_BYTES 240u

enum sl_notice_kind {
    SL_NOTICE_TRASH,
    SL_NOTICE_PLACEHOLDER,
    SL_NOTICE_LOST_CLIP,
    SL_NOTICE_KINDS
};

struct sl_notice_list {
    uint64_t count;
    unsigned named, named_clips;                           /* the clips are first in `names` */
    char names[SL_NOTICE_NAMES_MAX][SL_NOTICE_NAME_BYTES]; /* escaped */
};

/* Starts zeroed. It holds names from the card, so clear it after use, and never store it (P1). */
struct sl_notices {
    struct sl_notice_list of[SL_NOTICE_KINDS];
    struct sl_lost_clips_scan lost_clips;
    bool clips_not_needed; /* a lost clip is not listed, because the user does not need it */
};
void sl_notices_clear(struct sl_notices *notices);

bool sl_notices_is_in_trash(const char *path);

/* Observes one item of a walk of `card`. */
void sl_notices_add_item(struct sl_notices *notices, const struct sl_card *card,
                         const struct sl_card_item *item);

/* Lists the lost clips after the walk, except those that the paths in `not_needed` name. `folder`
 * is the card's path. */
sl_rc sl_notices_add_lost_clips(struct sl_notices *notices, struct sl_card *card,
                                const char *folder, const char *const *not_needed, size_t count,
                                struct sl_err *err);

/* Writes one line of text, or returns false if `index` is past the last. Line 0 gives the number
 * of files and the advice, and each later line names a file. */
bool sl_notices_format_line(const struct sl_notices *notices, enum sl_notice_kind kind,
                            unsigned index, struct sl_err *ret);

/* Report every line as a warning. The first omits lost clips, which do not always matter. */
void sl_notices_warn(const struct sl_notices *notices, const struct sl_reporter *reporter);
void sl_notices_warn_of_kind(const struct sl_notices *notices, enum sl_notice_kind kind,
                             const struct sl_reporter *reporter);
