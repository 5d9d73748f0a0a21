/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Scans the journal for evidence of each keeper's use: whether sessions write to it, and whether
 * footage was verified there.
 */
#include "journal/keeper_use.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

static int by_seat(const void *a, const void *b)
{
    const struct sl_keeper_use *x = *(struct sl_keeper_use *const *)a,
                               *y = *(struct sl_keeper_use *const *)b;
    const int order = memcmp(x->seat.keeper.bytes, y->seat.keeper.bytes, SL_ID_BYTES);

    return order != 0 ? order : x->seat.shard - y->seat.shard;
}

/* Several of `sorted` may ask about one seat. */
static void note(struct sl_keeper_use **sorted, size_t count, const struct sl_keeper_use *seen)
{
    struct sl_keeper_use **at = bsearch(&seen, sorted, count, sizeof(void *), by_seat);

    while (at != NULL && at > sorted && by_seat(at - 1, &seen) == 0)
        at--;
    for (; at != NULL && at < sorted + count && by_seat(at, &seen) == 0; at++) {
        (*at)->proved_footage |= seen->proved_footage;
        (*at)->used_by_trustee |= seen->used_by_trustee;
        (*at)->used |= seen->used;
    }
}

sl_rc sl_journal_keeper_use(const struct sl_journal *j, struct sl_keeper_use **asked, size_t count,
                            struct sl_err *err)
{
    qsort(asked, count, sizeof(void *), by_seat);
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (e.trust != SL_TRUST_YES || e.unread ||
            (e.kind != SL_ENTRY_OPENED && e.kind != SL_ENTRY_VERDICT))
            continue;
        const struct sl_journal_session s = sl_session_at(j, e.session);
        const uint32_t proved =
            e.kind == SL_ENTRY_VERDICT ? sl_entry_row(j, &e).verdict.said.proved : 0;
        for (size_t seat = 0; seat < s.explained.seat_count; seat++)
            note(asked, count,
                 &(struct sl_keeper_use){ .seat = s.explained.seats[seat],
                                          .proved_footage = (proved >> seat & 1) != 0,
                                          .used_by_trustee = s.role == SL_ROLE_TRUSTEE,
                                          .used = true });
    }
    return sl_journal_sound(j, err);
}
