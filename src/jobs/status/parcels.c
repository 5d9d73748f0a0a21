/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up the rolls of the journal, or of the packing lists, in the sender's record of parcels.
 */
#include "status/parcels.h"

#include <string.h>

#include "base/message.h"
#include "packing/compared_rolls.h"
#include "packing/other_senders.h"
#include "packing/roll_state.h"
#include "packing/source_journal.h"

/* Only a report on keepers is worth a second load of the journal, for the cards that are away. */
static sl_rc apply_messages(const struct sl_production *prod, struct sl_parcels_overview *overview,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(compared_rolls) rolls = { 0 };
    const struct sl_standing *messages = &overview->record.messages;
    bool has_report = false;
    uint64_t withdrawn = 0;

    for (size_t i = 0; i < messages->count; i++)
        has_report |= !messages->at[i].closing.is_of_parcels;
    if (messages->count + overview->record.roll_count == 0)
        return SL_OK;
    SL_TRY(overview->journal != NULL
               ? sl_compared_rolls_of_journal(prod, overview->journal, has_report, &rolls, err)
               : sl_compared_rolls_of_lists(overview->lists, &rolls, err));
    SL_TRY(sl_compared_rolls_update_record(&rolls, 0, &overview->record, &withdrawn, err));
    if (messages->count == 0)
        return SL_OK;
    overview->abroad = sl_compared_rolls_count(&rolls, &overview->record, 0); /* No age counts. */
    overview->abroad.own_cards_only = overview->journal == NULL;
    return SL_OK;
}

bool sl_parcels_overview_load(struct sl *sl, struct sl_production *prod,
                              const struct sl_journal *journal, struct sl_parcels_overview *ret)
{
    struct sl_err cause = { 0 };
    sl_rc rc = SL_OK;

    *ret = (struct sl_parcels_overview){ .journal = journal };
    if (journal == NULL)
        rc = sl_source_open_from_packing_lists(sl, prod, &ret->lists, &cause);
    if (journal == NULL && rc == SL_OK)
        sl_other_senders_mention(ret->lists);
    if (rc == SL_OK) {
        ret->roll_count =
            journal != NULL ? sl_journal_total_roll_count(journal) : ret->lists->roll_count;
        rc = sl_parcel_record_load(prod->home, prod->vault, &ret->record, &cause);
    }
    if (rc == SL_OK)
        rc = apply_messages(prod, ret, &cause);
    if (rc != SL_OK || ret->record.was_damaged || ret->record.messages.was_damaged)
        sl_warn(sl, SL_TAG("parcels-record-damaged"),
                _("cannot show which rolls were packed into parcels: %s"),
                rc != SL_OK ? cause.text : _("the record of parcels is damaged"));
    return rc == SL_OK && !ret->record.was_damaged;
}

void sl_parcels_overview_clear(struct sl_parcels_overview *overview)
{
    sl_source_free(SL_TAKE(overview->lists));
    sl_parcel_record_clear(&overview->record);
}

static bool has_written_parcel(const struct sl_parcel_record *record, const char *number)
{
    const struct sl_recorded_roll *roll = sl_parcel_record_find_roll(record, number);

    for (size_t i = 0; roll != NULL && i < record->parcel_count; i++) {
        const struct sl_recorded_parcel *parcel = &record->parcels[i];
        if (parcel->roll == (uint32_t)(roll - record->rolls) &&
            sl_parcel_record_is_written(parcel) && parcel->state != SL_RECORDED_CANCELLED)
            return true;
    }
    return false;
}

sl_rc sl_parcels_overview_get_roll(const struct sl_parcels_overview *overview, size_t index,
                                   struct sl_status_parcels *ret, struct sl_err *err)
{
    if (overview->journal != NULL) {
        const struct sl_roll roll = sl_journal_roll_at(overview->journal, index);
        SL_TRY(sl_journal_io_status(overview->journal, err));
        memcpy(ret->number, roll.number, sizeof ret->number);
        ret->is_proxy = sl_source_holds_proxy_clips(&roll);
        ret->is_finished = roll.complete;
        ret->is_forgotten = false;
    } else {
        const struct sl_source_roll *roll = &overview->lists->rolls[index];
        memcpy(ret->number, roll->number, sizeof ret->number);
        ret->is_proxy = roll->is_proxy;
        ret->is_finished = roll->is_finished;
        ret->is_forgotten = roll->is_forgotten;
    }
    ret->state = sl_packing_roll_state(&overview->record, ret->number);
    ret->is_partly_packed =
        ret->state == SL_PARCELS_ONLY_HERE && has_written_parcel(&overview->record, ret->number);
    ret->is_confirmed = sl_packing_is_confirmed(&overview->record, ret->number);
    return SL_OK;
}
