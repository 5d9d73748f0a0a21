/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * See holdings.h. A keeper that listed every shard has those of all rolls that had begun until
 * then: the ledger knows it by one hash over them. Rolls that came later count where the keeper has
 * proved them, to this home or to the machine that offloaded.
 */
#include "api/holdings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "fleet/gather.h"
#include "fleet/handles.h"
#include "fleet/ledger.h"
#include "fleet/ledger_proved.h"
#include "restore/restore.h"

#define MEMORY_BYTES (104u << 20) /* of 128 MiB: journal and lists */
#define LATER_MAX    64u          /* rolls since a list: with more it is read again */
#define KNOWN        (SL_AMONG(SL_HELD_TAKEN) | SL_AMONG(SL_HELD_LACKS))

/* ---- what the ledger knows ---- */

struct until {
    const struct sl_roll *roll;    /* NULL: before all of them */
    uint8_t last[SL_SHA256_BYTES]; /* of its last part */
    uint8_t all[SL_SHA256_BYTES];  /* over those of all rolls until this one */
};

static int by_beginning(const void *a, const void *b)
{
    const struct until *x = a, *y = b;

    if (x->roll->claimed != y->roll->claimed)
        return x->roll->claimed < y->roll->claimed ? -1 : 1;
    return memcmp(x->last, y->last, sizeof x->last);
}

/* The caller frees it; NULL: out of memory. */
static struct until *in_order(const struct sl_journal *j, size_t *count)
{
    struct until *at = calloc(j->roll_count + j->shut_count + 1, sizeof *at);

    *count = 1;
    for (size_t i = 0; at != NULL && i < j->roll_count + j->shut_count; i++) {
        const struct sl_roll *r = i < j->roll_count ? &j->rolls[i] : &j->shut[i - j->roll_count];
        if (r->part_count == 0)
            continue;
        at[*count].roll = r;
        memcpy(at[(*count)++].last, r->last, SL_SHA256_BYTES);
    }
    if (at != NULL)
        qsort(at + 1, *count - 1, sizeof *at, by_beginning);
    for (size_t i = 1; at != NULL && i < *count; i++) {
        const struct sl_view both[] = { { at[i - 1].all, SL_SHA256_BYTES },
                                        { at[i].last, SL_SHA256_BYTES } };
        sl_sha256_of_pieces(both, 2, at[i].all);
    }
    return at;
}

/* Who has proved all of it, by all that is known. */
static uint32_t proved(const struct sl_vault_open *o, const struct until *u)
{
    struct sl_proved_roll here = sl_proved_roll_before(o->home, o->vault, u->last);

    return here.all | (u->roll->proved & ~here.not_all);
}

/* When each keeper had listed all that it should have; 0: it did not, or has lacked something
 * since. */
static void recall(const struct sl_vault_open *o, const struct until *rolls, size_t count,
                   int64_t ret[SL_KEEPERS_MAX])
{
    SL_AUTO_FREE(ledger) *l = NULL;
    uint32_t open = UINT32_MAX;

    if (sl_ledger_open(o->home, o->vault, &l, NULL) != SL_OK)
        return;
    for (size_t i = count; i > 0 && open != 0 && count - i <= LATER_MAX; i--) {
        for (size_t k = 0; k < o->vault->keeper_count; k++) {
            enum sl_held held = SL_HELD_LACKS;
            int64_t when = 0;
            if ((open >> k & 1) == 0 ||
                !sl_ledger_find(l, KNOWN, &o->vault->keepers[k].id, SL_THING_LISTED,
                                rolls[i - 1].all, &held, &when))
                continue;
            open &= ~(1u << k);
            ret[k] = held == SL_HELD_TAKEN ? when : 0;
        }
        if (i > 1)
            open &= proved(o, &rolls[i - 1]);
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
    size_t count = 0;
    struct until *rolls = in_order(j, &count);

    if (rolls != NULL)
        note(o, &rolls[count - 1], 0, keepers);
    free(rolls);
}

/* ---- what keepers say ---- */

struct asking {
    struct sl_journal *j;
    bool all;
    struct sl_status *s;
    struct sl_keeper_place *where;
    struct sl_roll *rolls; /* as in s->rolls; what they point to is the journal's */
    struct sl_pack_runs packs;
    struct sl_inventory_room room; /* for each keeper's list */
    int64_t since[SL_KEEPERS_MAX];
    struct sl_gap *gaps[SL_KEEPERS_MAX]; /* of these rolls; NULL: it gave no list */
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
    struct sl_gap *gaps = calloc(a->s->roll_count + 1, sizeof *gaps);
    SL_TRY(sl_have(gaps, err));
    sl_rc rc = sl_restore_gaps(a->j, place, &a->room, a->rolls, a->s->roll_count, gaps,
                               &line->shards, err);
    if (rc == SL_OK)
        a->gaps[place] = gaps;
    else
        free(gaps);
    return rc;
}

/* True: it has every shard of every roll. */
static bool tell_rolls(struct sl_status *s, size_t place, const struct sl_gap *gaps)
{
    bool all = true;

    for (size_t r = 0; r < s->roll_count; r++) {
        const struct sl_gap none = { 0 }, *g = gaps != NULL ? &gaps[r] : &none;
        bool full = g->lacks + g->cut + g->unfilled == 0;
        s->keepers[place].lacks_shards += g->lacks + g->cut;
        s->rolls[r].keepers_full += full && !s->keepers[place].lost;
        s->rolls[r].full |= full ? 1u << place : 0;
        all &= full;
    }
    return all;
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
        line->counted = a->gaps[i] != NULL ? now : a->since[i];
        bool all = tell_rolls(a->s, i, a->gaps[i]);
        *have |= all && a->gaps[i] != NULL ? 1u << i : 0;
        *lack |= !all && a->since[i] != 0 ? 1u << i : 0;
    }
}

static sl_rc prepare(struct asking *a, struct sl_err *err)
{
    const struct sl_journal *j = a->j;
    size_t parts = 0, count = 0;

    a->rolls = calloc(a->s->roll_count + 1, sizeof *a->rolls);
    SL_TRY(sl_have(a->rolls, err));
    for (size_t i = 0; i < a->s->roll_count; i++) {
        a->rolls[i] = i < j->roll_count ? j->rolls[i] : j->shut[i - j->roll_count];
        parts += a->rolls[i].part_count;
    }
    uint32_t *all = calloc(parts + 1, sizeof *all);
    SL_TRY(sl_have(all, err));
    for (size_t i = 0; i < a->s->roll_count; i++) {
        memcpy(all + count, a->rolls[i].parts, a->rolls[i].part_count * sizeof *all);
        count += a->rolls[i].part_count;
    }
    sl_rc rc = sl_journal_packs(j, all, parts, &a->packs, err);
    free(all);
    return rc;
}

static sl_rc ask_all(const struct sl_vault_open *o, struct asking *a, struct sl_err *err)
{
    struct sl_way *way = &a->j->hands->way;
    size_t limit = o->vault->net.connections, count = 0;
    const struct sl_asking_all all = { .places = UINT32_MAX,
                                       .hands = 1,
                                       .at_once = limit > 0 ? limit : SL_KEEPERS_MAX,
                                       .ask = ask,
                                       .who = a };
    struct until *rolls = in_order(a->j, &count);
    struct timespec now = { 0 };
    struct sl_answers answers;
    uint32_t have = 0, lack = 0;

    SL_TRY(sl_have(rolls, err));
    recall(o, rolls, count, a->since);
    sl_way_wait(way, SL_PATIENCE_ANSWER); /* somebody waits for these lists */
    sl_way_each(way, &all, &answers);
    (void)a->j->os->clock(a->j->os->self, &now);
    tell(a, &answers, now.tv_sec, &have, &lack);
    note(o, &rolls[count - 1], have, lack);
    free(rolls);
    return SL_OK;
}

/* Each name of a list is looked for: that is quicker in memory. */
static struct sl_inventory_room room_of(const struct sl_vault_open *o, const struct sl_journal *j)
{
    size_t left = sl_journal_leaves(j, o->low_memory ? 0 : MEMORY_BYTES);

    return (struct sl_inventory_room){ o->home, o->vault,
                                       left / j->keeper_count / SL_INVENTORY_NAME };
}

sl_rc sl_holdings_look(const struct sl_vault_open *o, struct sl_journal *j, bool all,
                       struct sl_status *s, struct sl_keeper_place where[SL_KEEPERS_MAX],
                       struct sl_err *err)
{
    struct asking a = { .j = j, .all = all, .s = s, .where = where, .room = room_of(o, j) };

    sl_rc rc = prepare(&a, err);
    if (rc == SL_OK)
        rc = ask_all(o, &a, err);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        free(a.gaps[i]);
    sl_pack_runs_clear(&a.packs);
    free(a.rolls);
    return rc;
}
