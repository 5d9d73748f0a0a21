/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the facts from which verdict/abroad.c answers whether the film is abroad (WRAP-5), and
 * what the user needs for the next step.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "home/other_kits.h"
#include "packing/other_films.h"
#include "packing/run.h"
#include "packing/source_journal.h"

void sl_packing_name_keepers(const struct sl_vault *v, struct sl_wrap_keeper_names *ret)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        memcpy(ret->at[i], v->keepers[i].alias, sizeof ret->at[i]);
}

static uint32_t find_connected_disks(struct sl_packing *run)
{
    uint32_t disks = 0;

    for (size_t i = 0; i < run->prod.vault->keeper_count; i++)
        disks |= sl_source_get_disk_keeper(run->source, i) != NULL ? 1u << i : 0;
    return disks;
}

/* A disk counts as compared only if the journal has read it. */
static void add_journal_facts(const struct sl_source *source, const struct sl_journal *j,
                              struct sl_wrap_facts *f)
{
    f->may_hide_roll |= source->newer.rc != SL_OK || j->home_partly_read || source->omits_undecided;
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (j->keepers[i].unreachable)
            f->compared_disks &= ~(1u << i);
        else
            f->may_hide_roll |= j->keepers[i].partly_read;
    }
}

/* A kit's records cannot be read here. What waits only for disks that have left is on a disk that
 * has stayed, and is compared there. */
static sl_rc find_card_in_kit_spool(const struct sl_packing *run, struct sl_wrap_facts *f,
                                    struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    uint32_t waiting = 0;

    SL_TRY(sl_other_kits_find_spooled_footage(run->prod.home, v, &waiting, err));
    f->has_kit_spool = (waiting & f->compared_disks) != 0;
    for (unsigned set = 1; set <= SL_SETS_MAX; set++) {
        const uint32_t disks = sl_sets_disks(v->keepers, v->keeper_count, 1u << set) & ~v->lost;
        f->has_kit_spool |= disks != 0 && (disks & ~waiting) == 0;
    }
    return SL_OK;
}

/* The report must be as good as a card's. */
static bool is_recovery_record_abroad(const struct sl_packing *run, const uint8_t *person,
                                      int64_t now)
{
    const struct sl_standing *standing = &run->record.messages;
    const struct sl_closing_tag tag = sl_closing_tag_recovery(run->prod.vault->production, person);

    for (unsigned set = 1; set <= SL_SETS_MAX; set++) {
        const struct sl_standing_message *m = sl_standing_find(standing, set);
        if (m == NULL || !sl_closing_has_tag(&m->closing, tag))
            continue;
        const struct sl_wrap_report_facts report = {
            .has_code = true,
            .spare = 1, /* The receiver names a record only if two keepers have it. */
            .is_doubted = m->closing.time_ms <= standing->doubted_ms[set],
            .age = now - m->closing.time_ms / 1000
        };
        if (sl_verdict_judge_report(&report) == SL_WRAP_ALL_ABROAD)
            return true;
    }
    return false;
}

/* Somebody else's record counts only if destroying these disks would destroy a copy of it. */
static bool find_record_left_behind(const struct sl_packing *run, const struct sl_journal *j,
                                    int64_t now, struct sl_wrap *ret)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&j->vault->sign_key, own_key);
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        const uint8_t *person = e->fields->author.key;
        const bool is_own = memcmp(person, own_key, sizeof own_key) == 0;
        if (!sl_source_is_usable_recovery_record(j, e) || (e->held_by == 0 && !is_own) ||
            is_recovery_record_abroad(run, person, now))
            continue;
        (void)snprintf(ret->person, sizeof ret->person, "%s",
                       is_own ? "" : e->fields->author.alias);
        return true;
    }
    return false;
}

static void describe_keepers(const struct sl_packing *run, const struct sl_wrap_facts *f,
                             uint32_t unsettled_sets, struct sl_wrap *ret)
{
    const struct sl_vault *v = run->prod.vault;
    uint32_t reported_sets = 0;

    sl_packing_name_keepers(v, &ret->names);
    ret->compared = f->compared_disks;
    ret->read = f->read_abroad;
    for (size_t i = 0; i < v->keeper_count; i++)
        ret->not_compared |= sl_keeper_is_server_url(v->keepers[i].url) ? 0 : 1u << i;
    ret->not_compared &= ~(ret->compared | ret->read | v->lost);
    ret->has_trustees = v->quorum_bytes > 0;
    for (size_t i = 0; i < v->locker_count; i++)
        ret->cannot_grant |= !sl_vault_owns_locker_key(v, (int)i);
    ret->disks_needed = v->need + 1u;
    for (size_t i = 0; i < run->record.messages.count; i++) {
        reported_sets |= run->record.messages.at[i].slots;
        ret->unplugged |= run->record.messages.at[i].closing.unplugged;
    }
    ret->has_report = (reported_sets & ~(1u << SL_STANDING_PARCELS)) != 0;
    /* Without a report, any disk of the set that is not here may be abroad. */
    ret->report_again =
        (sl_sets_disks(v->keepers, v->keeper_count, unsettled_sets) & ret->read) |
        (sl_sets_disks(v->keepers, v->keeper_count, unsettled_sets & ~reported_sets) &
         ret->not_compared);
}

/* Returns the sets with a card that needs a new report. */
static uint32_t describe_rolls(const struct sl_compared_rolls *rolls, bool has_disk,
                               struct sl_wrap_roll_facts *facts, struct sl_wrap *ret)
{
    uint32_t unsettled_sets = 0;

    for (size_t i = 0; i < rolls->count; i++) {
        const struct sl_compared_roll *roll = &rolls->at[i];
        struct sl_wrap_roll *to = &ret->rolls[ret->roll_count];
        facts[i] = roll->facts;
        to->state = sl_verdict_classify_roll_abroad(&roll->facts);
        to->is_away = roll->is_away && roll->has_report && !roll->facts.has_code && has_disk;
        memcpy(to->number, roll->number, sizeof to->number);
        memcpy(to->name, roll->name, sizeof to->name);
        ret->roll_count += to->state >= SL_WRAP_ROLL_GIVEN_UP;
        if ((to->state == SL_WRAP_ROLL_ABROAD || to->state == SL_WRAP_ROLL_NOT_REPORTED) &&
            sl_verdict_judge_report(&roll->facts.report) != SL_WRAP_ALL_ABROAD)
            unsettled_sets |= 1u << roll->set;
    }
    return unsettled_sets & ~(1u << SL_SET_EVERY);
}

sl_rc sl_packing_answer_if_abroad(struct sl_packing *run, struct sl_compared_rolls *rolls,
                                  bool is_report, int64_t now, struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    const struct sl_journal *j = sl_source_get_journal(run->source);
    struct sl_wrap *wrap = &run->result->abroad;
    struct sl_wrap_facts f = { .is_message_whole = true,
                               .is_report = is_report,
                               .read_abroad = sl_standing_all_keepers(&run->record.messages, v),
                               .compared_disks =
                                   run->no_keeper.rc == SL_OK ? find_connected_disks(run) : 0,
                               .reads_journal = v->journal_identity != NULL,
                               .may_hide_roll = rolls->may_hide_roll,
                               .roll_count = rolls->count };

    wrap->count = sl_compared_rolls_count(rolls, &run->record, now);
    wrap->count.own_cards_only = !f.reads_journal;
    if (j != NULL) {
        add_journal_facts(run->source, j, &f);
        f.lacks_recovery_record = find_record_left_behind(run, j, now, wrap);
        SL_TRY(find_card_in_kit_spool(run, &f, err));
    }
    SL_TRY(sl_check_alloc(wrap->rolls = calloc(f.roll_count + 1, sizeof *wrap->rolls), err));
    struct sl_wrap_roll_facts *facts = calloc(f.roll_count + 1, sizeof *facts);
    SL_TRY(sl_check_alloc(facts, err));
    describe_keepers(run, &f, describe_rolls(rolls, f.compared_disks != 0, facts, wrap), wrap);
    f.rolls = facts;
    const enum sl_wrap_answer answer = sl_verdict_decide_abroad(&f);
    free(facts);
    if (answer == SL_WRAP_ALL_ABROAD)
        SL_TRY(sl_other_films_find(run->source, f.compared_disks, wrap, err));
    wrap->answer = answer;
    return SL_OK;
}
