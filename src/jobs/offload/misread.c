/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides when an offload marks a roll as misread (MISREAD-2). write_entries.c writes the entry.
 */
#include <string.h>

#include "offload/internal.h"

static const struct sl_id NO_KEEPER;

void sl_misread_found(struct offload *o)
{
    o->misread.roll = o->state.roll;
    memcpy(o->misread.last_part, o->state.last_part, sizeof o->misread.last_part);
    o->misread_pending = o->state.all_parts > 0;
}

sl_rc sl_misread_note_gaps(struct offload *o, struct sl_err *err)
{
    const struct sl_fact gaps = { SL_HELD_TAKEN, &NO_KEEPER, SL_THING_OBJECT, o->state.roll.bytes };

    if (!sl_bad_any(o))
        return SL_OK;
    SL_TRY(sl_ledger_note(o->ledger, &gaps, 1, err));
    return sl_ledger_stands(o->ledger, &o->state.noted_to, err);
}

static bool had_gaps(const struct offload *o)
{
    enum sl_held held = SL_HELD_UNHEARD;

    return sl_ledger_find(o->ledger, SL_AMONG(SL_HELD_TAKEN), &NO_KEEPER, SL_THING_OBJECT,
                          o->state.roll.bytes, &held, NULL) &&
           held == SL_HELD_TAKEN;
}

/* The digest also changes if only one of the runs could read a file, or if it covers generated
 * files, which depend on the options. */
void sl_misread_found_on_resume(struct offload *o)
{
    const bool generated = o->in->copies != NULL || (!o->state.whole && o->reader.card_read);

    if (!generated && o->in->given == NULL && !sl_bad_any(o) && !had_gaps(o))
        sl_misread_found(o);
}
