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
    const struct sl_roll *roll;   /* NULL: before all of them */
    uint8_t all[SL_SHA256_BYTES]; /* over the last parts of all rolls until this one */
};

struct latest { /* as many as the ledger is asked about, the last one first */
    struct until at[LATER_MAX + 1];
    size_t count;
};

static int by_beginning(const void *a, const void *b)
{
    const struct sl_roll *const *x = a, *const *y = b;

    if ((*x)->claimed != (*y)->claimed)
        return (*x)->claimed < (*y)->claimed ? -1 : 1;
    return memcmp((*x)->last, (*y)->last, SL_SHA256_BYTES);
}

static sl_rc find_latest(const struct sl_journal *j, struct latest *ret, struct sl_err *err)
{
    const struct sl_roll **rolls = calloc(sl_journal_believed_rolls(j) + 1, sizeof(void *));
    struct until u = { 0 };
    size_t count = 0;

    SL_TRY(sl_have(rolls, err));
    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++)
        if (sl_journal_believed_roll(j, i)->part_count > 0)
            rolls[count++] = sl_journal_believed_roll(j, i);
    qsort(rolls, count, sizeof(void *), by_beginning);
    *ret = (struct latest){ .count = (count < LATER_MAX ? count : LATER_MAX) + 1 };
    for (size_t i = 0; i < count; i++) {
        const struct until before = u;
        const struct sl_view both[] = { { before.all, SL_SHA256_BYTES },
                                        { rolls[i]->last, SL_SHA256_BYTES } };
        u.roll = rolls[i];
        sl_sha256_of_pieces(both, 2, u.all);
        if (count - 1 - i < ret->count)
            ret->at[count - 1 - i] = u;
    }
    free(rolls);
    return SL_OK;
}

/* Who has proved all of it, by all that is known. */
static uint32_t proved(const struct sl_vault_open *o, const struct sl_roll *roll)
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
        if (rolls->at[i].roll != NULL)
            open &= proved(o, rolls->at[i].roll);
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
    struct sl_pack_runs packs;
    struct sl_inventory_room room; /* for each keeper's list */
    int64_t since[SL_KEEPERS_MAX];
    struct sl_gaps gaps[SL_KEEPERS_MAX]; /* zero: it gave no list */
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
    line->shards = a->gaps[place].listed;
    return SL_OK;
}

/* True: it has every shard of every roll. */
static bool tell_rolls(struct sl_status *s, size_t place, const struct sl_gaps *gaps)
{
    bool all = true;

    s->keepers[place].lacks_shards += gaps->sum.lacks + gaps->sum.cut;
    for (size_t r = 0; r < s->roll_count; r++) {
        bool full = gaps->in_roll == NULL || !gaps->in_roll[r];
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
        const bool anew = a->gaps[i].in_roll != NULL, all = tell_rolls(a->s, i, &a->gaps[i]);
        line->counted = anew ? now : a->since[i];
        *have |= all && anew ? 1u << i : 0;
        *lack |= !all && a->since[i] != 0 ? 1u << i : 0;
    }
}

static sl_rc find_packs(const struct sl_journal *j, struct sl_pack_runs *ret, struct sl_err *err)
{
    size_t parts = 0, count = 0;

    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++)
        parts += sl_journal_believed_roll(j, i)->part_count;
    uint32_t *all = calloc(parts + 1, sizeof *all);
    SL_TRY(sl_have(all, err));
    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll *r = sl_journal_believed_roll(j, i);
        memcpy(all + count, r->parts, r->part_count * sizeof *all);
        count += r->part_count;
    }
    sl_rc rc = sl_journal_packs(j, all, parts, ret, err);
    free(all);
    return rc;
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
    note(o, &rolls.at[0], have, lack);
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

    sl_rc rc = find_packs(j, &a.packs, err);
    if (rc == SL_OK)
        rc = ask_all(o, &a, err);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        free(a.gaps[i].in_roll);
    sl_pack_runs_clear(&a.packs);
    return rc;
}
