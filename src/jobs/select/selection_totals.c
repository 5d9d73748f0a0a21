/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finishes the selection for a restore: removes duplicates, computes its size, and chooses each
 * roll's folder.
 */
#include <stdio.h>

#include <string.h>

#include "select/selection.h"

/* ---- the paths of a roll ---- */

struct path_row { /* of the roster, for who goes through the paths of a roll */
    size_t row, end;
    char name[SL_ROSTER_NAME_MAX + 1];
    struct sl_view path;
    struct sl_wanted_path is;
};

static void before_paths(const struct sl_wanted *w, const struct sl_wanted_roll *r,
                         struct path_row *ret)
{
    static const struct sl_view none;

    ret->row = sl_roster_seek(&w->paths, r->group, none) - 1;
    ret->end = sl_roster_seek(&w->paths, r->group + 1, none);
}

/* The next that is not struck out. */
static bool next_path(const struct sl_wanted *w, struct path_row *p)
{
    while (++p->row < p->end)
        if (sl_roster_note(&w->paths, p->row, &p->is)) {
            p->path.len = sl_roster_name(&w->paths, p->row, p->name);
            p->path.at = (const uint8_t *)p->name;
            return true;
        }
    return false;
}

static bool has_the_same(const struct sl_wanted *w, const struct sl_wanted_roll *r,
                         const struct path_row *p)
{
    struct sl_wanted_path is;

    for (size_t row = sl_roster_seek(&w->paths, r->group, p->path);
         sl_roster_is(&w->paths, row, r->group, p->path); row++)
        if (sl_roster_note(&w->paths, row, &is) && is.sum == p->is.sum && is.bytes == p->is.bytes)
            return true;
    return false;
}

/* A card that was offloaded twice, as A001 and A001~2, has the same clip in both: whoever named it
 * without a roll gets it once. */
static void drop_repeated(struct sl_wanted *w, struct sl_wanted_roll *r,
                          const struct sl_wanted_roll *later)
{
    struct path_row p;

    for (before_paths(w, r, &p); next_path(w, &p);)
        if (p.is.sum != 0 && has_the_same(w, later, &p)) {
            sl_roster_strike(&w->paths, p.row);
            r->count--;
        }
}

/* Each path once. *known: all of them are files. */
static sl_rc count_paths(const struct sl_wanted *w, struct sl_wanted_roll *r, bool *known,
                         struct sl_err *err)
{
    size_t last = 0;
    struct path_row p;

    *known = true;
    r->count = 0;
    for (before_paths(w, r, &p); next_path(w, &p); last = p.row) {
        if (r->count > 0 && sl_roster_is(&w->paths, last, r->group, p.path))
            continue;
        r->only = p.row;
        r->count++;
        r->files += p.is.file ? 1 : 0;
        r->bytes += p.is.bytes;
        *known &= p.is.file;
    }
    return sl_roster_sound(&w->paths, err);
}

static sl_rc count_line(void *who, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct sl_wanted_roll *r = who;

    (void)err;
    if (l->type != SL_MANIFEST_FILE || l->made[0] != '\0')
        return SL_OK;
    r->files++;
    r->bytes += l->size;
    return SL_OK;
}

/* What cannot be read is told when its turn comes. */
static sl_rc weigh(struct sl *sl, const struct sl_vault_open *o, struct sl_wanted *w, size_t index,
                   struct sl_err *err)
{
    struct sl_wanted_roll r = sl_wanted_at(w, index);
    const struct sl_roll roll = sl_wanted_roll(w, index);
    struct sl_wanted_one one;
    struct sl_err why = { 0 };
    bool known = true;

    r.files = r.whole ? roll.files : 0;
    r.bytes = r.whole ? roll.bytes : 0;
    if (!r.whole)
        SL_TRY(count_paths(w, &r, &known, err));
    sl_table_set(&w->rolls, index, &r);
    if (known)
        return SL_OK;
    r.files = r.bytes = 0;
    SL_TRY(sl_wanted_one(sl, o, w, index, &one, err));
    sl_rc rc = sl_restore_walk(&one.in, count_line, &r, &why);
    sl_table_set(&w->rolls, index, &r);
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail(err, rc, "%s", why.text) : SL_OK;
}

/* ---- rolls that are called alike ---- */

struct called { /* a roll that is wanted */
    char name[SL_ROLL_NAME_TEXT];
    int locker;
    size_t index; /* among these */
};

static struct called called_at(const struct sl_table *all, size_t row)
{
    struct called c;

    sl_table_get(all, row, &c);
    return c;
}

static int by_name(const void *a, const void *b, void *nobody)
{
    const struct called *x = a, *y = b;
    const int order = strcmp(x->name, y->name);

    (void)nobody;
    if (order != 0 || x->locker != y->locker)
        return order != 0 ? order : x->locker - y->locker;
    return (x->index > y->index) - (x->index < y->index);
}

/* All by their names; `cards`: those with paths, and without what tells two of one name apart. */
static sl_rc sort_by_name(const struct sl_wanted *w, bool cards, struct sl_table *ret,
                          struct sl_err *err)
{
    *ret = sl_table_new(w->pager, sizeof(struct called));
    for (size_t i = 0; i < w->rolls.count; i++) {
        const struct sl_roll roll = sl_wanted_roll(w, i);
        struct called c = { .locker = roll.locker, .index = i };
        memcpy(c.name, roll.name, strcspn(roll.name, cards ? "~" : ""));
        if (!cards || sl_wanted_at(w, i).count > 0)
            SL_TRY(sl_table_add(ret, &c, err));
    }
    return sl_table_sort(ret, by_name, NULL, err);
}

static sl_rc settle_cards(struct sl_wanted *w, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) all = { 0 };

    SL_TRY(sort_by_name(w, true, &all, err));
    for (size_t i = 0; i < all.count; i++) {
        const struct called one = called_at(&all, i);
        struct sl_wanted_roll r = sl_wanted_at(w, one.index);
        for (size_t k = i + 1; k < all.count && r.count > 0; k++) {
            const struct called other = called_at(&all, k);
            if (other.locker != one.locker || strcmp(other.name, one.name) != 0)
                break;
            const struct sl_wanted_roll later = sl_wanted_at(w, other.index);
            if (!sl_wanted_roll(w, other.index).withheld)
                drop_repeated(w, &r, &later);
        }
        sl_table_set(&w->rolls, one.index, &r);
    }
    return SL_OK;
}

/* Two lockers may have a roll of one name. */
static sl_rc find_twins(struct sl_wanted *w, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) all = { 0 };

    SL_TRY(sort_by_name(w, false, &all, err));
    for (size_t from = 0, to = 0; from < all.count; from = to) {
        const struct called first = called_at(&all, from);
        for (to++; to < all.count && strcmp(called_at(&all, to).name, first.name) == 0;)
            to++;
        for (size_t i = from; i < to; i++) {
            const size_t index = called_at(&all, i).index;
            struct sl_wanted_roll r = sl_wanted_at(w, index);
            r.twin = called_at(&all, to - 1).locker != first.locker;
            sl_table_set(&w->rolls, index, &r);
        }
    }
    return SL_OK;
}

sl_rc sl_wanted_settle(struct sl *sl, const struct sl_vault_open *o, struct sl_wanted *w,
                       struct sl_err *err)
{
    size_t count = 0;

    sl_table_clear(&w->places);
    if (w->paths.count == 0) /* otherwise sl_wanted_drop_misread() has sorted them */
        SL_TRY(sl_roster_settle(&w->paths, err));
    for (size_t i = 0; i < w->rolls.count; i++) {
        struct sl_wanted_roll r = sl_wanted_at(w, i);
        r.count = r.whole ? 0 : r.count;
        sl_table_set(&w->rolls, i, &r);
    }
    SL_TRY(settle_cards(w, err));
    for (size_t i = 0; i < w->rolls.count; i++) {
        const struct sl_wanted_roll r = sl_wanted_at(w, i);
        if (r.whole || r.count > 0)
            sl_table_set(&w->rolls, count++, &r);
    }
    sl_table_cut(&w->rolls, count);
    SL_TRY(find_twins(w, err));
    for (size_t i = 0; i < w->rolls.count; i++)
        SL_TRY(weigh(sl, o, w, i, err));
    return sl_wanted_sound(w, err);
}

sl_rc sl_wanted_one(struct sl *sl, const struct sl_vault_open *o, const struct sl_wanted *w,
                    size_t index, struct sl_wanted_one *ret, struct sl_err *err)
{
    const struct sl_wanted_roll r = sl_wanted_at(w, index);
    struct sl_restore_in *in = &ret->in;

    ret->roll = sl_roll_at(w->journal, r.roll);
    *in = sl_restore_of(sl, o, w->journal, &ret->roll);
    if (r.count == 1)
        in->path = (struct sl_view){ (const uint8_t *)ret->path,
                                     sl_roster_name(&w->paths, r.only, ret->path) };
    in->paths = r.count > 1 ? &w->paths : NULL;
    in->path_group = r.group;
    in->path_count = r.count;
    (void)snprintf(ret->under, sizeof ret->under, "%s%s%s%s",
                   r.twin ? o->vault->lockers[ret->roll.locker].alias : "", r.twin ? "/" : "",
                   ret->roll.name,
                   ret->roll.misread && strchr(ret->roll.name, '~') == NULL ? "~1" : "");
    in->under = w->in_folders || w->rolls.count > 1 ? ret->under : NULL;
    in->renames = w->renames;
    in->card_only = w->proxies;
    return sl_wanted_sound(w, err);
}
