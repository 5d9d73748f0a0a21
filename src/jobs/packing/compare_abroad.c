/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A whole message replaces what the sender knew (WRAP-2). This file records it, and collects the
 * facts from which verdict/abroad.c answers whether the film is abroad.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/production_state.h"
#include "journal/missing_parts.h"
#include "packing/run.h"
#include "packing/source_journal.h"

void sl_packing_name_keepers(const struct sl_vault *v, struct sl_wrap_keeper_names *ret)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        memcpy(ret->at[i], v->keepers[i].alias, sizeof ret->at[i]);
}

static sl_rc measure_age(const struct sl_packing *run, int64_t time_ms, int64_t *ret,
                         struct sl_err *err)
{
    struct timespec now = { 0 };

    if (run->os->clock(run->os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read the clock"));
    *ret = (int64_t)now.tv_sec - time_ms / 1000;
    return SL_OK;
}

static uint32_t find_keepers_of_message(const struct sl_vault *v, const struct sl_closing *closing)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        keepers |= sl_closing_has_keeper(v->production, closing, &v->keepers[i].id) ? 1u << i : 0;
    return keepers;
}

static uint32_t find_connected_disks(struct sl_packing *run)
{
    uint32_t disks = 0;

    for (size_t i = 0; i < run->prod.vault->keeper_count; i++)
        disks |= sl_source_get_disk_keeper(run->source, i) != NULL ? 1u << i : 0;
    return disks;
}

sl_rc sl_packing_save_arrivals(const struct sl_packing *run, struct sl_err *err)
{
    const struct sl_recorded_message *known = &run->record.message;

    SL_TRY(sl_packing_save_parcel_record(run, err));
    if (run->job->dry_run || (known->time_ms == 0 && known->refused_ms == 0))
        return SL_OK;
    return sl_parcel_record_save_message(run->prod.home, run->prod.vault, &run->record, err);
}

/* Unplugging the disk must not make the message true. If it was accepted beside another disk, all
 * that it said is taken back. */
static sl_rc remember_refusal(struct sl_packing *run, int64_t time_ms, struct sl_err *err)
{
    struct sl_parcel_record *record = &run->record;

    if (record->message.time_ms == time_ms) {
        record->message.spare = 0;
        record->message.keepers = 0;
        for (size_t i = 0; i < record->roll_count; i++)
            record->rolls[i].has_arrived = record->rolls[i].is_confirmed = false;
    }
    record->message.refused_ms = time_ms;
    return sl_packing_save_arrivals(run, err);
}

/* A stored time in the future comes from a wrong clock, and must not block all later messages. */
sl_rc sl_packing_refuse_if_old_or_from_here(struct sl_packing *run,
                                            const struct sl_closing *closing, struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    const struct sl_recorded_message *known = &run->record.message;
    const uint32_t counted = find_keepers_of_message(v, closing);
    const uint32_t here = find_connected_disks(run) & counted;
    const struct sl_keeper_names names =
        sl_production_list_keeper_names(v, here != 0 ? here : counted);
    /* Only one refusal is remembered, so it also stops the messages before it. */
    const int64_t latest = known->time_ms > known->refused_ms ? known->time_ms : known->refused_ms;
    int64_t stored_age = 0;

    SL_TRY(measure_age(run, latest, &stored_age, err));
    if (closing->time_ms < latest && stored_age >= -SL_WRAP_CLOCK_ERROR_MAX)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("message-old"),
                          _("a newer message was entered before, so nothing was recorded"));
    if (here == 0 && (counted == 0 || closing->time_ms != known->refused_ms))
        return SL_OK;
    SL_TRY(remember_refusal(run, closing->time_ms, err));
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("message-from-here", .keepers = names.text),
                      _("this message was made from disks that are still here, so it does not "
                        "count: %s"),
                      names.text);
}

/* `is_named` shows which rolls the message has reported. */
static sl_rc replace_arrivals(struct sl_packing *run, struct sl_err *err)
{
    bool *is_reported = calloc(run->record.roll_count + 1, sizeof *is_reported);

    SL_TRY(sl_check_alloc(is_reported, err));
    for (size_t i = 0; i < run->source->roll_count; i++)
        is_reported[run->rolls[i].recorded] |= run->rolls[i].is_named;
    for (size_t i = 0; i < run->source->roll_count; i++) {
        const uint32_t recorded = run->rolls[i].recorded;
        run->result->abroad.withdrawn +=
            run->record.rolls[recorded].has_arrived && !is_reported[recorded];
    }
    for (size_t i = 0; i < run->record.roll_count; i++)
        run->record.rolls[i].has_arrived = run->record.rolls[i].is_confirmed = is_reported[i];
    free(is_reported);
    return SL_OK;
}

/* A disk counts as compared only if the journal has read it. */
static void add_journal_facts(const struct sl_source *source, struct sl_wrap_facts *f)
{
    const struct sl_journal *j = sl_source_get_journal(source);

    f->reads_journal = j != NULL;
    if (j == NULL)
        return;
    f->may_hide_roll = source->lacks_entries || source->newer.rc != SL_OK || j->home_partly_read ||
                       source->omits_undecided || sl_missing_parts_may_hide_roll(j);
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (j->keepers[i].unreachable)
            f->compared_disks &= ~(1u << i);
        else
            f->may_hide_roll |= j->keepers[i].partly_read;
    }
}

static void describe_keepers(const struct sl_vault *v, const struct sl_wrap_facts *f,
                             struct sl_wrap *ret)
{
    sl_packing_name_keepers(v, &ret->names);
    ret->compared = f->compared_disks;
    ret->read = f->read_abroad;
    for (size_t i = 0; i < v->keeper_count; i++)
        ret->not_compared |= sl_keeper_is_server_url(v->keepers[i].url) ? 0 : 1u << i;
    ret->not_compared &= ~(ret->compared | ret->read | v->lost);
}

static void describe_rolls(const struct sl_packing *run, struct sl_wrap_roll_facts *facts,
                           struct sl_wrap *ret)
{
    for (size_t i = 0; i < run->source->roll_count; i++) {
        const struct sl_source_roll *roll = &run->source->rolls[i];
        struct sl_wrap_roll *to = &ret->rolls[ret->roll_count];
        facts[i] = roll->card;
        facts[i].has_code = run->rolls[i].is_named;
        sl_verdict_count_roll_abroad(&facts[i], &ret->count);
        to->state = sl_verdict_classify_roll_abroad(&facts[i]);
        memcpy(to->number, roll->number, sizeof to->number);
        memcpy(to->name, roll->name, sizeof to->name);
        ret->roll_count += to->state >= SL_WRAP_ROLL_GIVEN_UP;
    }
}

sl_rc sl_packing_adopt_whole_message(struct sl_packing *run, const struct sl_closing *closing,
                                     struct sl_err *err)
{
    struct sl_wrap *wrap = &run->result->abroad;
    struct sl_wrap_facts f = { .is_message_whole = true,
                               .spare = closing->spare,
                               .lacks_key = closing->lacks_key,
                               .read_abroad = find_keepers_of_message(run->prod.vault, closing),
                               .compared_disks = find_connected_disks(run),
                               .roll_count = run->source->roll_count };

    SL_TRY(measure_age(run, closing->time_ms, &f.message_age, err));
    SL_TRY(replace_arrivals(run, err));
    run->record.message.time_ms = closing->time_ms;
    run->record.message.spare = closing->spare;
    run->record.message.keepers = f.read_abroad;
    add_journal_facts(run->source, &f);
    describe_keepers(run->prod.vault, &f, wrap);
    wrap->unplugged = closing->unplugged;
    wrap->count = (struct sl_wrap_count){ .time = closing->time_ms / 1000,
                                          .spare = closing->spare,
                                          .own_cards_only = !f.reads_journal };
    SL_TRY(sl_check_alloc(wrap->rolls = calloc(f.roll_count + 1, sizeof *wrap->rolls), err));
    struct sl_wrap_roll_facts *rolls = calloc(f.roll_count + 1, sizeof *rolls);
    SL_TRY(sl_check_alloc(rolls, err));
    describe_rolls(run, rolls, wrap);
    f.rolls = rolls;
    wrap->answer = sl_verdict_decide_abroad(&f);
    free(rolls);
    return SL_OK;
}
