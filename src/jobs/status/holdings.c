/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out which shards each keeper has, without listing them all every time. A keeper that once
 * listed every shard has those of all rolls started until then; the ledger records this as one hash
 * over those rolls. A later roll counts if the keeper's copy was verified, by this home or by the
 * machine that offloaded it.
 */
#include "status/holdings.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "keepers/list.h"
#include "restore/restore.h"
#include "transfer/fetch.h"
#include "transfer/handle_pool.h"
#include "transfer/ledger.h"
#include "transfer/ledger_verified.h"

#define MEMORY_BYTES      (96u << 20) /* of 128 MiB: journal, lists and connections; the first: */
#define JOURNAL_BYTES     (32u << 20)
#define JOURNAL_LOW_BYTES (12u << 20)
#define LATER_MAX         64u /* rolls since a list: with more it is read again */
#define KNOWN             (SL_AMONG(SL_HELD_TAKEN) | SL_AMONG(SL_HELD_LACKS))

/* ---- what the ledger knows ---- */

struct begun { /* a roll */
    int64_t claimed;
    uint8_t last[SL_SHA256_BYTES];
    uint32_t proved;
};

struct until {
    struct begun roll;            /* zero: before all of them */
    uint8_t all[SL_SHA256_BYTES]; /* over the last parts of all rolls until this one */
};

struct latest { /* as many as the ledger is asked about, the last one first */
    struct until at[LATER_MAX + 1];
    size_t count;
};

static int by_beginning(const void *a, const void *b, void *nobody)
{
    const struct begun *x = a, *y = b;

    (void)nobody;
    if (x->claimed != y->claimed)
        return x->claimed < y->claimed ? -1 : 1;
    return memcmp(x->last, y->last, SL_SHA256_BYTES);
}

static sl_rc find_latest(const struct sl_journal *j, struct latest *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rolls = sl_table_new(j->pager, sizeof(struct begun));
    struct until u = { 0 };

    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        struct begun one = { .claimed = r.claimed, .proved = r.proved };
        memcpy(one.last, r.last, sizeof one.last);
        if (r.part_count > 0)
            SL_TRY(sl_table_add(&rolls, &one, err));
    }
    SL_TRY(sl_table_sort(&rolls, by_beginning, NULL, err));
    *ret = (struct latest){ .count = (rolls.count < LATER_MAX ? rolls.count : LATER_MAX) + 1 };
    for (size_t i = 0; i < rolls.count; i++) {
        const struct until before = u;
        const struct sl_view both[] = { { before.all, SL_SHA256_BYTES },
                                        { u.roll.last, SL_SHA256_BYTES } };
        sl_table_get(&rolls, i, &u.roll);
        sl_sha256_of_pieces(both, 2, u.all);
        if (rolls.count - 1 - i < ret->count)
            ret->at[rolls.count - 1 - i] = u;
    }
    return sl_journal_sound(j, err);
}

/* Who has proved all of it, by all that is known. */
static uint32_t proved(const struct sl_vault_open *o, const struct begun *roll)
{
    struct sl_proved_roll here = sl_proved_roll_before(o->home, o->vault, roll->last);

    return here.all | (roll->proved & ~here.not_all);
}

/* When each keeper had listed all that it should have; 0: it did not, or has lacked something
 * since. */
static void recall(const struct sl_vault_open *o, const struct latest *rolls,
                   int64_t ret[SL_KEEPERS_MAX])
{
    SL_AUTO_FREE(ledger) *l = NULL;
    uint32_t open = UINT32_MAX;

    if (sl_ledger_open(o->home, o->vault, &l, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < rolls->count && open != 0; i++) {
        for (size_t k = 0; k < o->vault->keeper_count; k++) {
            enum sl_held held = SL_HELD_LACKS;
            int64_t when = 0;
            if ((open >> k & 1) == 0 ||
                !sl_ledger_find(l, KNOWN, &o->vault->keepers[k].id, SL_THING_LISTED,
                                rolls->at[i].all, &held, &when))
                continue;
            open &= ~(1u << k);
            ret[k] = held == SL_HELD_TAKEN ? when : 0;
        }
        if (i + 1 < rolls->count)
            open &= proved(o, &rolls->at[i].roll);
    }
}

/* No journey fails for it: what is not written down is listed again. */
static void note(const struct sl_vault_open *o, const struct until *last, uint32_t have,
                 uint32_t lack)
{
    SL_AUTO_FREE(ledger) *l = NULL;
    struct sl_fact facts[SL_KEEPERS_MAX];
    size_t count = 0;

    for (size_t k = 0; k < o->vault->keeper_count; k++)
        if (((have | lack) >> k & 1) != 0)
            facts[count++] =
                (struct sl_fact){ (have >> k & 1) != 0 ? SL_HELD_TAKEN : SL_HELD_LACKS,
                                  &o->vault->keepers[k].id, SL_THING_LISTED, last->all };
    if (count > 0 && sl_ledger_open(o->home, o->vault, &l, NULL) == SL_OK &&
        sl_ledger_note(l, facts, count, NULL) == SL_OK)
        (void)sl_ledger_tidy(l, false, NULL);
}

void sl_holdings_doubt(const struct sl_vault_open *o, const struct sl_journal *j, uint32_t keepers)
{
    struct latest rolls;

    if (find_latest(j, &rolls, NULL) == SL_OK)
        note(o, &rolls.at[0], 0, keepers);
}

/* ---- what keepers say ---- */

struct asking {
    struct sl_journal *j;
    bool all;
    struct sl_status *s;
    struct sl_keeper_place *where;
    struct sl_table *full;
    struct sl_pack_runs packs;
    struct sl_inventory_room room; /* for each keeper's list */
    int64_t since[SL_KEEPERS_MAX];
    struct sl_gaps gaps[SL_KEEPERS_MAX]; /* by its list, where: */
    bool anew[SL_KEEPERS_MAX];           /* it gave its list */
};

static sl_rc ask(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct asking *a = who;
    struct sl_keeper *k = a->j->keepers[place].handle;
    struct sl_keeper_line *line = &a->s->lines[place];
    bool has = false;

    (void)hand;
    if (k == NULL) /* who was away is not waited for once more */
        return sl_fail(err, SL_E_RETRY, "%s", a->j->keepers[place].trouble);
    sl_keepers_place(k, line, &a->where[place]);
    if (!a->all && a->since[place] != 0 &&
        sl_restore_has_one(a->j, place, &a->packs, &has, err) == SL_E_RETRY)
        return SL_E_RETRY;
    if (has) {
        line->shards = a->packs.packs;
        return SL_OK;
    }
    SL_TRY(sl_restore_gaps(a->j, place, &a->room, &a->gaps[place], err));
    a->anew[place] = true;
    line->shards = a->gaps[place].listed;
    return SL_OK;
}

static void tell_rolls(struct asking *a, size_t place)
{
    const struct sl_gaps *gaps = &a->gaps[place];

    a->s->keepers[place].lacks_shards += gaps->sum.lacks + gaps->sum.cut;
    for (size_t roll = 0, gap = 0; roll < a->full->count; roll++) {
        if (gap < gaps->rolls.count && sl_table_number(&gaps->rolls, gap) == roll)
            gap++;
        else
            sl_table_set_number(a->full, roll, sl_table_number(a->full, roll) | 1u << place);
    }
}

static void tell(struct asking *a, const struct sl_answers *answers, int64_t now, uint32_t *have,
                 uint32_t *lack)
{
    for (size_t i = 0; i < a->j->keeper_count; i++) {
        const struct sl_journal_keeper *from = &a->j->keepers[i];
        struct sl_keeper_report *k = &a->s->keepers[i];
        struct sl_keeper_line *line = &a->s->lines[i];
        k->away = line->away = answers->rc[i] != SL_OK;
        k->lied_slips = from->lied;
        k->lacks_slips = from->lacks;
        line->behind = from->behind;
        line->slips = sl_journal_listed(a->j, i);
        line->listed = !k->away;
        (void)snprintf(k->first_trouble, sizeof k->first_trouble, "%s", from->trouble);
        sl_first_line(line->trouble, sizeof line->trouble, answers->why[i].text);
        if (k->away)
            continue;
        const bool anew = a->anew[i], all = a->gaps[i].rolls.count == 0;
        tell_rolls(a, i);
        line->counted = anew ? now : a->since[i];
        *have |= all && anew ? 1u << i : 0;
        *lack |= !all && a->since[i] != 0 ? 1u << i : 0;
    }
}

static sl_rc find_packs(const struct sl_journal *j, struct sl_pack_runs *ret, struct sl_err *err)
{
    *ret = sl_pack_runs_none(j);
    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        for (size_t n = 0; n < r.part_count; n++) {
            const struct sl_journal_entry part = sl_roll_part(j, &r, n);
            SL_TRY(sl_pack_runs_add(ret, j, &part, err));
        }
    }
    return sl_pack_runs_settle(ret, err);
}

static sl_rc ask_all(const struct sl_vault_open *o, struct asking *a, struct sl_err *err)
{
    struct sl_way *way = &a->j->hands->way;
    size_t limit = o->vault->net.connections;
    const struct sl_asking_all all = { .places = UINT32_MAX,
                                       .hands = 1,
                                       .at_once = limit > 0 ? limit : SL_KEEPERS_MAX,
                                       .ask = ask,
                                       .who = a };
    struct latest rolls;
    struct timespec now = { 0 };
    struct sl_answers answers;
    uint32_t have = 0, lack = 0;

    SL_TRY(find_latest(a->j, &rolls, err));
    recall(o, &rolls, a->since);
    sl_way_wait(way, SL_PATIENCE_ANSWER); /* somebody waits for these lists */
    sl_way_each(way, &all, &answers);
    (void)a->j->os->clock(a->j->os->self, &now);
    tell(a, &answers, now.tv_sec, &have, &lack);
    SL_TRY(sl_journal_sound(a->j, err));
    note(o, &rolls.at[0], have, lack);
    return SL_OK;
}

/* Each name of a list is looked for: that is quicker in memory. A long journal gives its own back
 * first, for the holes that reading it left in the heap are of no use to keepers' threads. */
static struct sl_inventory_room room_of(const struct sl_vault_open *o, const struct sl_journal *j)
{
    const size_t hands = sl_hands_memory(o->vault, 1);

    sl_journal_hold_at_most(j, o->low_memory ? JOURNAL_LOW_BYTES : JOURNAL_BYTES);
    size_t left =
        sl_journal_leaves(j, o->low_memory || hands > MEMORY_BYTES ? 0 : MEMORY_BYTES - hands);

    return (struct sl_inventory_room){ o->home, o->vault,
                                       left / j->keeper_count / SL_INVENTORY_NAME };
}

sl_rc sl_holdings_look(const struct sl_vault_open *o, struct sl_journal *j, bool all,
                       struct sl_status *s, struct sl_survey *survey, struct sl_table *full,
                       struct sl_err *err)
{
    struct asking a = {
        .j = j, .all = all, .s = s, .where = survey->where, .full = full, .room = room_of(o, j)
    };

    *full = sl_table_of_numbers(j->pager);
    SL_TRY(sl_table_grow(full, sl_journal_believed_rolls(j), err));
    sl_rc rc = find_packs(j, &a.packs, err);
    if (rc == SL_OK)
        rc = ask_all(o, &a, err);
    survey->home = o->home;
    survey->journal = j;
    for (size_t i = 0; i < j->keeper_count; i++) {
        survey->away |= s->keepers[i].away ? 1u << i : 0;
        survey->absent[i] = a.gaps[i].packs;
        sl_table_clear(&a.gaps[i].rolls);
    }
    sl_pack_runs_clear(&a.packs);
    return rc;
}
