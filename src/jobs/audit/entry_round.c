/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies journal entries of every kind, in batches: all keepers read their copies of a batch in
 * parallel, and then the copies of each entry are compared.
 */
#include "audit/entry_round.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "audit/health_survey.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/decisions.h"
#include "pipeline/threads.h"

#define BATCH 32u /* entries; a remote keeper reads them in about 15 seconds */

struct stop { /* one entry of the round */
    uint64_t position;
    size_t entry;
};

struct batch {
    struct care *c;
    size_t count;
    struct sl_entry_copies copies[BATCH];
    struct { /* each thread writes only to its own keeper's member */
        bool away;
        enum sl_held held[BATCH];
        uint8_t body[BATCH][SL_SHA256_BYTES];
    } keepers[SL_KEEPERS_MAX];
};

static int by_position(const void *a, const void *b, void *nobody)
{
    const struct stop *x = a, *y = b;

    (void)nobody;
    return (x->position > y->position) - (x->position < y->position);
}

/* Without the locker's key, a withdrawal looks like any other entry about a testimony. */
bool sl_entry_is_maintained(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    const struct sl_journal_session s = sl_session_at(j, e->session);
    uint8_t hash[SL_SHA256_BYTES];

    if (s.role != 0)
        return true;
    if (e->kind != SL_ENTRY_TELLING || !sl_decision_applies(e) || s.outranked)
        return false;
    return sl_journal_hash(j, e, hash, NULL) != SL_OK || sl_decision_on(j, e, hash) != SL_REJECTED;
}

static sl_rc list_stops(const struct sl_journal *j, const struct sl_entry_round *round,
                        struct sl_table *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        uint8_t hash[SL_SHA256_BYTES];
        struct stop stop = { .entry = i };
        if (!sl_entry_is_maintained(j, &e) ||
            (round->skipped != NULL && sl_table_number(round->skipped, e.session) != 0) ||
            (round->wanted != NULL && !round->wanted(round->who, &e)))
            continue;
        SL_TRY(sl_journal_hash(j, &e, hash, err));
        memcpy(&stop.position, hash, sizeof stop.position);
        stop.position = be64toh(stop.position);
        if (stop.position >= round->from && stop.position <= round->to)
            SL_TRY(sl_table_add(ret, &stop, err));
    }
    return sl_table_sort(ret, by_position, NULL, err);
}

static void read_at_keeper(void *job, size_t place)
{
    struct batch *b = job;
    struct sl_slip_room room = { 0 };
    bool *away = &b->keepers[place].away;

    *away |= sl_slip_room_make(&room, NULL) != SL_OK;
    for (size_t i = 0; i < b->count; i++) {
        struct sl_entry_copy copy = { 0 };
        const enum sl_held held =
            *away || sl_reporter_go_on(b->c->in->voice, NULL) != SL_OK
                ? SL_HELD_UNHEARD
                : sl_care_prove_copy(b->c, &b->copies[i].entry, place, &room, &copy);
        *away = held == SL_HELD_UNHEARD;
        b->keepers[place].held[i] = held;
        memcpy(b->keepers[place].body[i], copy.body, sizeof copy.body);
    }
    sl_slip_room_clear(&room);
}

static bool was_given(const struct sl_care_in *in, const struct sl_journal_entry *e, size_t place)
{
    const struct sl_session_brief s = sl_session_at(in->journal, e->session).explained;
    uint8_t number = 0;
    bool given = false;

    (void)sl_shard_of(&s, &in->vault->keepers[place], &number, &given);
    return given && (e->behind >> place & 1) == 0;
}

static void compare_copies(struct batch *b, size_t i)
{
    const struct sl_care_in *in = b->c->in;
    struct sl_entry_copies *copies = &b->copies[i];
    const uint8_t *first_body = NULL;
    uint32_t at_lost_keeper = 0;

    for (size_t place = 0; place < in->vault->keeper_count; place++) {
        const enum sl_held held = b->keepers[place].held[i];
        const uint8_t *body = b->keepers[place].body[i];
        const uint32_t bit = 1u << place;
        if (sl_vault_lost(in->vault, place)) {
            at_lost_keeper = sl_copy_matches(held) ? bit : at_lost_keeper;
        } else if (sl_copy_matches(held)) {
            first_body = first_body != NULL ? first_body : body;
            copies->disputed |= memcmp(body, first_body, SL_SHA256_BYTES) != 0;
            copies->good |= bit;
            copies->cached |= held == SL_HELD_MEMORY ? bit : 0;
        } else if (held == SL_HELD_UNHEARD) {
            copies->away |= bit;
        } else if (held == SL_HELD_LIES) {
            copies->damaged |= bit;
        } else if (was_given(in, &copies->entry, place)) {
            copies->missing |= bit;
        } else {
            copies->unfilled |= bit;
        }
    }
    if (copies->good == 0)
        copies->good = at_lost_keeper;
    copies->entry.held = copies->good;
    const struct sl_item item = sl_entry_item(in->journal, &copies->entry);
    if (copies->away != 0) /* an earlier dispute does not end because one side is away */
        copies->disputed |= sl_findings_entry_disputed(in->journal->findings, item);
    sl_findings_dispute_entry(in->journal->findings, item, copies->disputed);
}

/* Takes the next entries from `stops`, as many as the budget allows. */
static void fill_batch(struct batch *b, const struct sl_table *stops, size_t first, uint64_t budget)
{
    const uint64_t each = (uint64_t)b->c->in->vault->keeper_count * SL_SLIP_BYTES;

    for (b->count = 0;
         b->count < BATCH && first + b->count < stops->count && b->count * each < budget;
         b->count++) {
        struct stop stop;
        sl_table_get(stops, first + b->count, &stop);
        const struct sl_journal_entry e = sl_entry_at(b->c->in->journal, stop.entry);
        b->copies[b->count] = (struct sl_entry_copies){
            .entry = e,
            .position = stop.position,
            .trusted = e.trust == SL_TRUST_YES || e.trust == SL_TRUST_UNKNOWN_KIND,
        };
    }
}

static sl_rc visit_all(struct batch *b, const struct sl_table *stops, struct sl_entry_round *round,
                       struct sl_err *err)
{
    const struct sl_care_in *in = b->c->in;
    const size_t n = in->vault->keeper_count, most = in->vault->net.connections;
    size_t done = 0;

    while (done < stops->count && round->bytes < round->budget) {
        fill_batch(b, stops, done, round->budget - round->bytes);
        sl_crew_each(n, in->one_thread ? 1 : most > 0 && most < n ? most : n, read_at_keeper, b);
        SL_TRY(sl_reporter_go_on(in->voice, err));
        for (size_t i = 0; i < b->count; i++, done++) {
            const struct sl_entry_copies *copies = &b->copies[i];
            compare_copies(b, i);
            SL_TRY(sl_journal_sound(in->journal, err));
            round->bytes +=
                (uint64_t)__builtin_popcount(copies->good | copies->damaged) * SL_SLIP_BYTES;
            SL_TRY(round->visited(b->c, round->who, copies, err));
            round->from = copies->position + (copies->position < UINT64_MAX ? 1 : 0);
        }
        const struct sl_progress p = { .task = b->c->task,
                                       .done_bytes = (uint64_t)done * SL_SLIP_BYTES,
                                       .all_bytes = (uint64_t)stops->count * SL_SLIP_BYTES };
        if (in->voice->progress != NULL)
            in->voice->progress(in->voice->who, &p);
    }
    round->finished = done == stops->count;
    return SL_OK;
}

sl_rc sl_care_verify_entries(struct care *c, struct sl_entry_round *round, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) stops = sl_table_new(c->in->journal->pager, sizeof(struct stop));

    round->bytes = 0;
    round->finished = false;
    SL_TRY(list_stops(c->in->journal, round, &stops, err));
    struct batch *b = calloc(1, sizeof *b);
    SL_TRY(sl_have(b, err));
    b->c = c;
    const sl_rc rc = visit_all(b, &stops, round, err);
    free(b);
    return rc;
}
