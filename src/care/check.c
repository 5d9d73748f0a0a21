/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A roll checked: of every pack k shards are read whole, the others are made of them, and each
 * keeper has to prove its own against those bytes; of every entry of the roll's sessions each
 * keeper's slip is read. Then the verdict (facts.c). Nothing is written to any keeper.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "care/facts.h"
#include "fleet/ledger_proved.h"
#include "home/lost.h"
#include "journal/who.h"

/* ---- packs ---- */

static void count_pack(struct care *c, const struct look *l)
{
    c->checked->unbuilt += l->unbuilt ? 1 : 0;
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
 * Lists, since a glance asks this of every roll, and a roll needs few. */
struct wanted {
    size_t *sessions, *entries; /* their indices; entries: once they are sorted, each once */
    size_t session_count, session_room, entry_count, entry_room;
};

static sl_rc note(size_t **list, size_t *count, size_t *room, size_t index, struct sl_err *err)
{
    void *at = *list;

    SL_TRY(sl_grow(&at, *count, room, sizeof **list, err));
    *list = at;
    (*list)[(*count)++] = index;
    return SL_OK;
}

static sl_rc note_entry(struct wanted *w, size_t entry, struct sl_err *err)
{
    return note(&w->entries, &w->entry_count, &w->entry_room, entry, err);
}

static sl_rc note_author(const struct sl_journal *j, size_t session, struct wanted *w,
                         struct sl_err *err)
{
    const struct sl_journal_entry *named = sl_journal_named_by(j, session);

    return named != NULL ? note_entry(w, (size_t)(named - j->entries), err) : SL_OK;
}

static sl_rc note_session(const struct sl_journal *j, size_t session, struct wanted *w,
                          struct sl_err *err)
{
    size_t count = 0;
    const uint32_t *entries = sl_journal_entries_of(j, session, &count);

    for (size_t i = 0; i < w->session_count; i++)
        if (w->sessions[i] == session)
            return SL_OK;
    SL_TRY(note(&w->sessions, &w->session_count, &w->session_room, session, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(note_entry(w, entries[i], err));
    return note_author(j, session, w, err);
}

static sl_rc note_earlier(void *w, const struct sl_journal *j, const struct sl_journal_entry *part,
                          struct sl_err *err)
{
    SL_TRY(note_entry(w, (size_t)(part - j->entries), err));
    return note_author(j, part->session, w, err);
}

static int by_index(const void *a, const void *b)
{
    size_t x = *(const size_t *)a, y = *(const size_t *)b;

    return (x > y) - (x < y);
}

/* The caller frees both lists, after a failure too. */
static sl_rc list_wanted(const struct sl_journal *j, const struct sl_roll *roll, struct wanted *w,
                         struct sl_err *err)
{
    size_t kept = 0;

    for (size_t i = 0; i < roll->part_count; i++) {
        SL_TRY(note_session(j, j->entries[roll->parts[i]].session, w, err));
        SL_TRY(sl_journal_each_earlier(j, &j->entries[roll->parts[i]], note_earlier, w, NULL, err));
    }
    if (roll->verdict != NULL)
        SL_TRY(note_session(j, roll->verdict->session, w, err));
    if (w->entry_count > 0)
        qsort(w->entries, w->entry_count, sizeof *w->entries, by_index);
    for (size_t i = 0; i < w->entry_count; i++)
        if (i == 0 || w->entries[i] != w->entries[i - 1])
            w->entries[kept++] = w->entries[i];
    w->entry_count = kept;
    return SL_OK;
}

static void count_slip(struct care *c, size_t i, size_t place, enum sl_held held)
{
    const struct sl_journal *j = c->in->journal;
    const struct sl_journal_entry *e = &j->entries[c->entries[i]];
    struct sl_check_keeper *k = &c->checked->keepers[place];
    uint8_t number = 0;
    bool given = false;

    (void)sl_shard_of(&j->sessions[e->session].explained, &c->in->vault->keepers[place], &number,
                      &given);
    if (held <= SL_HELD_MEMORY)
        __atomic_store_n(&c->there[i], true, __ATOMIC_RELAXED);
    switch (held) {
    case SL_HELD_PROVED: k->proved_slips++; break;
    case SL_HELD_MEMORY: k->weak_slips++; break;
    case SL_HELD_LIES: k->lied_slips++; break;
    case SL_HELD_UNHEARD: k->away = true; break;
    default: *(given ? &k->lacks_slips : &k->unfilled) += 1; break;
    }
}

static sl_rc check_entries(struct care *c, const struct wanted *w, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    c->entries = w->entries;
    c->there = calloc(w->entry_count + 1, sizeof *c->there);
    SL_TRY(sl_have(c->there, err));
    if (c->glances)
        sl_care_list_slips(c, w->entries, w->entry_count, count_slip);
    else
        rc = sl_care_prove_slips(c, w->entries, w->entry_count, count_slip, err);
    c->checked->entries = w->entry_count;
    for (size_t i = 0; rc == SL_OK && i < w->entry_count; i++)
        c->checked->lost += c->there[i] ? 0 : 1;
    free(c->there);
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
static void sum_up(struct care *c, struct sl_checked *ret)
{
    for (size_t i = 0; i < c->in->vault->keeper_count; i++) {
        struct sl_check_keeper *k = &ret->keepers[i];
        k->far = c->where[i].far;
        k->away |= c->down[i];
        k->on_card = (c->on_card >> i & 1) != 0;
        k->proved =
            !k->on_card && k->proved_shards == sl_care_wanted(c) && k->proved_slips == ret->entries;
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
        else if (k->lied_shards + k->lacks_shards + k->unfilled > 0)
            fresh.not_all |= 1u << i;
    }
    if (roll->part_count > 0)
        sl_proved_roll_note(c->in->home, c->in->vault, roll->last, &fresh, true);
}

sl_rc sl_care_judge_roll(struct care *c, const struct sl_roll *roll, struct sl_checked *ret,
                         struct sl_err *err)
{
    struct wanted w = { 0 };

    *ret = (struct sl_checked){ 0 };
    c->checked = ret;
    c->by_word = false;
    sl_pack_runs_clear(&c->packs);
    SL_TRY(sl_journal_packs(c->in->journal, roll->parts, roll->part_count, &c->packs, err));
    name_roll(c, roll, ret);
    ret->said = roll->verdict != NULL;
    ret->unbuilt = c->packs.lost;

    /* Its entries, at every keeper. */
    sl_rc rc = list_wanted(c->in->journal, roll, &w, err);
    if (rc == SL_OK)
        rc = check_entries(c, &w, err);
    free(w.sessions);
    free(w.entries);
    SL_TRY(rc);

    /* Its packs, asked for now or remembered. */
    if (c->recalls) {
        sl_care_recall_packs(c, roll);
    } else {
        SL_TRY(sl_care_packs(c, err));
        note_roll(c, roll);
    }
    c->on_card = sl_care_on_card(c, roll);
    sum_up(c, ret);

    /* The verdict. */
    sl_care_look_at_spool(c);
    sl_care_judge(c, roll, ret);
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
