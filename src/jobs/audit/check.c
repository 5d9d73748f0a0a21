/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a roll. For each pack it reads k whole shards, computes the others, and verifies each
 * keeper's shard against them. For each entry of the roll's sessions it reads every keeper's copy.
 * facts.c then gives the verdict. Nothing is written to any keeper.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/facts.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/roles.h"
#include "transfer/ledger_verified.h"

/* ---- packs ---- */

static void count_pack(struct care *c, const struct look *l)
{
    c->checked->unbuilt += l->unbuilt ? 1 : 0;
    c->checked->disputed += l->disputed ? 1 : 0;
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        struct sl_check_keeper *k = &c->checked->keepers[i];
        const struct sl_said *said = &l->got.said[i];
        if (!said->over)
            continue; /* nobody can say; the pack counts */
        k->proved_shards += said->held == SL_HELD_PROVED ? 1 : 0;
        k->weak_shards += said->held == SL_HELD_MEMORY ? 1 : 0;
        k->lied_shards += said->held == SL_HELD_LIES ? 1 : 0;
        k->away |= said->held == SL_HELD_UNHEARD;
        if (said->held == SL_HELD_LACKS)
            *(said->unfilled ? &k->unfilled : &k->lacks_shards) += 1;
    }
}

/* ---- entries ---- */

/* What the roll needs: all entries of the sessions that it lies in and of that of its verdict,
 * those with the earlier parts that it refers to, and those that name the authors of all these.
 * Tables of their indices. */
struct wanted {
    struct sl_table sessions, entries;
};

static sl_rc note_author(const struct sl_journal *j, size_t session, struct wanted *w,
                         struct sl_err *err)
{
    const size_t named = sl_journal_named_by(j, session);
    const size_t first = sl_journal_entry(j, session, 0);

    if (first < j->entry_count && sl_entry_at(j, first).has_body) /* its bundle names the author */
        return sl_table_add_number(&w->entries, first, err);
    return named < j->entry_count ? sl_table_add_number(&w->entries, named, err) : SL_OK;
}

static sl_rc note_session(const struct sl_journal *j, size_t session, struct wanted *w,
                          struct sl_err *err)
{
    struct sl_journal_entry e;

    for (struct sl_session_walk walk = sl_session_walk(j, session); sl_session_next(&walk, &e);)
        SL_TRY(sl_table_add_number(&w->entries, e.index, err));
    return note_author(j, session, w, err);
}

static sl_rc note_earlier(void *who, const struct sl_journal *j,
                          const struct sl_journal_entry *part, struct sl_err *err)
{
    struct wanted *w = who;

    SL_TRY(sl_table_add_number(&w->entries, part->index, err));
    return note_author(j, part->session, w, err);
}

static sl_rc list_wanted(const struct sl_journal *j, const struct sl_roll *roll, struct wanted *w,
                         struct sl_err *err)
{
    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_roll_part(j, roll, i);
        SL_TRY(sl_table_add_number(&w->sessions, part.session, err));
        SL_TRY(sl_journal_each_earlier(j, &part, note_earlier, w, NULL, err));
    }
    if (roll->has_verdict)
        SL_TRY(sl_table_add_number(&w->sessions, sl_entry_at(j, roll->verdict).session, err));
    SL_TRY(sl_table_settle_numbers(&w->sessions, err));
    for (size_t i = 0; i < w->sessions.count; i++)
        SL_TRY(note_session(j, sl_table_number(&w->sessions, i), w, err));
    return sl_table_settle_numbers(&w->entries, err);
}

/* Whether it had a seat when the entry was written. */
static bool was_given(const struct care *c, const struct sl_journal_entry *e, size_t place)
{
    const struct sl_session_brief s = sl_session_at(c->in->journal, e->session).explained;
    uint8_t number = 0;
    bool given = false;

    (void)sl_shard_of(&s, &c->in->vault->keepers[place], &number, &given);
    return given;
}

static void count_slip(struct care *c, size_t i, const struct sl_journal_entry *e, size_t place,
                       enum sl_held held)
{
    struct sl_check_keeper *k = &c->checked->keepers[place];

    if (sl_copy_matches(held))
        sl_table_set_number(&c->there, i, true);
    switch (held) {
    case SL_HELD_PROVED: k->proved_slips++; break;
    case SL_HELD_MEMORY: k->weak_slips++; break;
    case SL_HELD_LIES: k->lied_slips++; break;
    case SL_HELD_UNHEARD: k->away = true; break;
    default: *(was_given(c, e, place) ? &k->lacks_slips : &k->unfilled) += 1; break;
    }
}

static sl_rc check_entries(struct care *c, const struct sl_table *entries, struct sl_err *err)
{
    c->there = sl_table_of_numbers(c->in->journal->pager);
    sl_rc rc = sl_table_grow(&c->there, entries->count, err);
    if (rc == SL_OK && c->glances)
        sl_care_list_slips(c, entries, count_slip);
    else if (rc == SL_OK)
        rc = sl_care_prove_slips(c, entries, count_slip, err);
    c->checked->entries = entries->count;
    for (size_t i = 0; rc == SL_OK && i < entries->count; i++)
        c->checked->lost += sl_table_number(&c->there, i) != 0 ? 0 : 1;
    sl_table_clear(&c->there);
    return rc;
}

/* ---- the whole ---- */

static void name_roll(const struct care *c, const struct sl_roll *roll, struct sl_checked *ret)
{
    const struct sl_vault *v = c->in->vault;

    ret->offloaded = roll->claimed;
    ret->files = roll->files;
    ret->bytes = roll->bytes;
    ret->readable = roll->locker >= 0;
    ret->whole = roll->whole;
    ret->misread = roll->misread;
    ret->packs = sl_care_wanted(c);
    if (ret->readable)
        (void)snprintf(ret->locker, sizeof ret->locker, "%s", v->lockers[roll->locker].alias);
    (void)snprintf(ret->roll, sizeof ret->roll, "%s", roll->name);
    (void)snprintf(ret->author, sizeof ret->author, "%s", roll->author);
    ret->keeper_count = (unsigned)v->keeper_count;
    for (size_t i = 0; i < v->keeper_count; i++) {
        (void)snprintf(ret->keepers[i].alias, sizeof ret->keepers[i].alias, "%s",
                       v->keepers[i].alias);
        ret->keepers[i].lost = sl_vault_lost(v, i);
    }
}

/* All that there is, and each: also where nothing of it could be rebuilt to ask for. */
static void sum_up(struct care *c, const struct sl_roll *roll, struct sl_checked *ret)
{
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        struct sl_check_keeper *k = &ret->keepers[i];
        k->far = c->where[i].far;
        k->away |= c->down[i];
        k->on_card = (c->on_card >> i & 1) != 0;
        k->proved =
            !k->on_card && k->proved_shards == sl_care_wanted(c) && k->proved_slips == ret->entries;
        if (k->proved && ((c->unplaced & ~roll->proved) >> i & 1) != 0) {
            k->proved = false; /* it failed before we could rule out that it is on the card */
            k->away = true;
        }
        (void)snprintf(k->first_trouble, sizeof k->first_trouble, "%s", c->trouble[i]);
        if (k->proved && !c->recalls)
            sl_proved_note(c->in->home, c->in->vault, &c->in->vault->keepers[i].id);
    }
}

/* For later questions: sl_care_recall(). */
static void note_roll(const struct care *c, const struct sl_roll *roll)
{
    struct sl_proved_roll fresh = { 0 };

    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        const struct sl_check_keeper *k = &c->checked->keepers[i];
        if (k->proved_shards == sl_care_wanted(c))
            fresh.all |= 1u << i;
        else if (k->lied_shards + k->lacks_shards + k->unfilled + c->checked->disputed > 0)
            fresh.not_all |= 1u << i;
    }
    if (roll->part_count > 0)
        sl_proved_roll_note(c->in->home, c->in->vault, roll->last, &fresh, true);
}

sl_rc sl_care_judge_roll(struct care *c, const struct sl_roll *roll, struct sl_checked *ret,
                         struct sl_err *err)
{
    struct sl_pager *pager = c->in->journal->pager;
    struct wanted w = { sl_table_of_numbers(pager), sl_table_of_numbers(pager) };

    *ret = (struct sl_checked){ 0 };
    c->checked = ret;
    c->by_word = false;
    sl_pack_runs_clear(&c->packs);
    SL_TRY(sl_journal_packs(c->in->journal, roll, &c->packs, err));
    name_roll(c, roll, ret);
    ret->said = roll->has_verdict;
    ret->unbuilt = c->packs.lost;

    /* Its entries, at every keeper. */
    sl_rc rc = list_wanted(c->in->journal, roll, &w, err);
    if (rc == SL_OK)
        rc = check_entries(c, &w.entries, err);
    sl_table_clear(&w.sessions);
    sl_table_clear(&w.entries);
    SL_TRY(rc);

    /* Its packs, asked for now or remembered. */
    if (c->recalls) {
        sl_care_recall_packs(c, roll);
    } else {
        SL_TRY(sl_care_packs(c, err));
        note_roll(c, roll);
    }
    c->on_card = sl_care_on_card(c, roll);
    sum_up(c, roll, ret);

    /* The verdict. */
    sl_care_look_at_spool(c);
    sl_care_judge(c, roll, ret);
    if (sl_journal_sound(c->in->journal, err) != SL_OK) {
        ret->verdict = (struct sl_verdict){ 0 };
        ret->unplugged = (struct sl_unplugged){ 0 };
        return SL_E_SYSTEM;
    }
    memcpy(ret->verdict.number, roll->number, sizeof roll->number);
    if (ret->unbuilt + ret->lost > 0)
        return sl_fail(err, SL_E_BROKEN, "%s", ret->verdict.sentence);
    if (!ret->verdict.safe && !ret->verdict.kept)
        return sl_fail(err, SL_E_UNSAFE, "%s", ret->verdict.sentence);
    return SL_OK;
}

static sl_rc judge_roll(const struct sl_care_in *in, const struct sl_roll *roll, bool recalls,
                        struct sl_checked *ret, struct sl_err *err)
{
    struct care *c = calloc(1, sizeof *c);

    SL_TRY(sl_have(c, err));
    *ret = (struct sl_checked){ 0 };
    c->task = "check";
    c->work = sl_care_prove_pack;
    c->tell = count_pack;
    c->recalls = recalls;
    sl_rc rc = sl_care_begin(c, in, err);
    if (rc == SL_OK)
        rc = sl_care_judge_roll(c, roll, ret, err);
    sl_care_end(c);
    free(c);
    return rc;
}

sl_rc sl_care_check(const struct sl_care_in *in, const struct sl_roll *roll, struct sl_checked *ret,
                    struct sl_err *err)
{
    return judge_roll(in, roll, false, ret, err);
}

sl_rc sl_care_recall(const struct sl_care_in *in, const struct sl_roll *roll,
                     struct sl_checked *ret, struct sl_err *err)
{
    return judge_roll(in, roll, true, ret, err);
}
