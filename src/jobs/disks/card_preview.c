/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns of a card's deleted files and placeholders without starting an offload, so that the user
 * can be asked about every card of a queue before anything is stored.
 */
#include <safelight.h>

#include "card/notices.h"
#include "production/production.h"

sl_rc sl_offload_preview(struct sl *sl, const struct sl_offload *job, const char *folder,
                         uint64_t *trashed, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    SL_AUTO_CLEAR(notices) notices = { 0 };
    const struct sl_reporter reporter = sl_context_reporter(sl);
    struct sl_card_item item;
    bool more = false;

    SL_TRY(sl_card_open(sl_context_os(sl), folder, &card, err));
    SL_TRY(sl_card_exclude_paths(card, job->leave_out, job->leave_out_count, err));
    sl_card_allow_bad_areas(card);
    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_skip_denied(walk);
    SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    while (more) {
        sl_notices_add_item(&notices, card, &item);
        SL_TRY(sl_check_cancelled(sl, err));
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    }
    sl_notices_warn(&notices, &reporter);
    *trashed = notices.of[SL_NOTICE_TRASH].count;
    return SL_OK;
}
