/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides when an offload marks a roll as misread (MISREAD-2). write_entries.c writes the entry.
 */
#include <string.h>

#include "offload/internal.h"

static const struct sl_id NO_KEEPER;

void sl_offload_mark_misread(struct offload *o)
{
    o->misread.roll = o->state.roll;
    memcpy(o->misread.last_part, o->state.last_part, sizeof o->misread.last_part);
    o->misread_pending = o->state.total_parts > 0;
}

sl_rc sl_offload_flag_bad_areas_in_ledger(struct offload *o, struct sl_err *err)
{
    const struct sl_ledger_fact gaps = { SL_COPY_ACCEPTED, &NO_KEEPER, SL_SUBJECT_OBJECT,
                                         o->state.roll.bytes };

    if (!sl_unreadable_has_any(o))
        return SL_OK;
    SL_TRY(sl_ledger_record(o->ledger, &gaps, 1, err));
    return sl_ledger_refresh(o->ledger, &o->state.ledger_to, err);
}

static bool had_unreadable_areas(const struct offload *o)
{
    enum sl_copy_state state = SL_COPY_UNREACHABLE;

    return sl_ledger_find_state(o->ledger, SL_STATE_BIT(SL_COPY_ACCEPTED), &NO_KEEPER,
                                SL_SUBJECT_OBJECT, o->state.roll.bytes, &state, NULL) &&
           state == SL_COPY_ACCEPTED;
}

/* A different digest does not always mean a misread. It also changes if only one of the runs could
 * read a file, or if it covers generated files, which depend on the options. */
void sl_offload_mark_misread_if_certain(struct offload *o)
{
    const bool generated =
        o->args->proxy_run != NULL || (!o->state.complete && o->reader.card_done);

    if (!generated && o->args->listed_files == NULL && !sl_unreadable_has_any(o) &&
        !had_unreadable_areas(o))
        sl_offload_mark_misread(o);
}
