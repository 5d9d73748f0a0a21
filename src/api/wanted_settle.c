/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Once all that a restore is to bring was found: how much it is, and which folder each roll gets.
 * See wanted.h.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/wanted.h"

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
        r->count++;
        r->files += p.is.file ? 1 : 0;
        r->bytes += p.is.bytes;
        *known &= p.is.file;
    }
    SL_TRY(sl_roster_sound(&w->paths, err));
    if (r->count != 1)
        return SL_OK;
    r->only = strdup(p.name);
    return sl_have(r->only, err);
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
    struct sl_wanted_roll *r = &w->rolls[index];
    const struct sl_roll *roll = r->roll;
    struct sl_err why = { 0 };
    bool known = true;

    if (r->whole) {
        r->files = roll->files;
        r->bytes = roll->bytes;
    }
    if (!r->whole)
        SL_TRY(count_paths(w, r, &known, err));
    if (known)
        return SL_OK;
    r->files = r->bytes = 0;
    struct sl_restore_in in = sl_wanted_in(sl, o, w, index);
    sl_rc rc = sl_restore_walk(&in, count_line, r, &why);
    return rc == SL_E_CANCELLED || rc == SL_E_SYSTEM ? sl_fail(err, rc, "%s", why.text) : SL_OK;
}

/* ---- rolls that are called alike ---- */

/* The offloads of one card stand together, and with them those of other lockers that are called
 * alike. */
static int by_card(const void *a, const void *b)
{
    const struct sl_wanted_roll *const *x = a, *const *y = b;
    const char *one = (*x)->roll->name, *other = (*y)->roll->name;
    const size_t len = strcspn(one, "~"), other_len = strcspn(other, "~");
    const int order = memcmp(one, other, len < other_len ? len : other_len);

    return order != 0 ? order : (len > other_len) - (len < other_len);
}

static int by_card_and_place(const void *a, const void *b)
{
    const struct sl_wanted_roll *const *x = a, *const *y = b;
    const int order = by_card(a, b);

    return order != 0 ? order : (*x > *y) - (*x < *y);
}

static bool is_wanted(const struct sl_wanted_roll *r)
{
    return r->whole || r->count > 0;
}

/* Two lockers may have a roll of one name. */
static sl_rc name_twin(const struct sl_vault *v, struct sl_wanted_roll *r,
                       struct sl_wanted_roll *const *alike, size_t count, struct sl_err *err)
{
    char name[SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT];
    bool twin = false;

    free(SL_TAKE(r->twin));
    for (size_t i = 0; i < count && is_wanted(r); i++)
        twin |= alike[i]->roll->locker != r->roll->locker && is_wanted(alike[i]) &&
                strcmp(alike[i]->roll->name, r->roll->name) == 0;
    if (!twin)
        return SL_OK;
    (void)snprintf(name, sizeof name, "%s/%s", v->lockers[r->roll->locker].alias, r->roll->name);
    r->twin = strdup(name);
    return sl_have(r->twin, err);
}

static sl_rc settle_alike(const struct sl_vault *v, struct sl_wanted *w,
                          struct sl_wanted_roll *const *alike, size_t count, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++)
        for (size_t k = i + 1; k < count && alike[i]->count > 0; k++)
            if (alike[k]->count > 0 && sl_journal_one_name(alike[i]->roll, alike[k]->roll))
                drop_repeated(w, alike[i], alike[k]);
    for (size_t i = 0; i < count; i++)
        SL_TRY(name_twin(v, alike[i], alike, count, err));
    return SL_OK;
}

static sl_rc settle_names(const struct sl_vault *v, struct sl_wanted *w, struct sl_err *err)
{
    struct sl_wanted_roll **all = calloc(w->count + 1, sizeof(void *));
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(all, err));
    for (size_t i = 0; i < w->count; i++)
        all[i] = &w->rolls[i];
    qsort(all, w->count, sizeof(void *), by_card_and_place);
    for (size_t from = 0, to = 0; rc == SL_OK && from < w->count; from = to) {
        while (to < w->count && by_card(&all[from], &all[to]) == 0)
            to++;
        rc = settle_alike(v, w, all + from, to - from, err);
    }
    free(all);
    return rc;
}

sl_rc sl_wanted_settle(struct sl *sl, const struct sl_vault_open *o, struct sl_wanted *w,
                       struct sl_err *err)
{
    size_t count = 0;

    SL_TRY(sl_roster_settle(&w->paths, err));
    for (size_t i = 0; i < w->count; i++)
        if (w->rolls[i].whole)
            w->rolls[i].count = 0;
    SL_TRY(settle_names(o->vault, w, err));
    SL_TRY(sl_roster_sound(&w->paths, err));
    for (size_t i = 0; i < w->count; i++)
        if (is_wanted(&w->rolls[i]))
            w->rolls[count++] = w->rolls[i];
    w->count = count;
    for (size_t i = 0; i < w->count; i++)
        SL_TRY(weigh(sl, o, w, i, err));
    return SL_OK;
}

const char *sl_wanted_under(const struct sl_wanted *w, size_t index)
{
    const struct sl_wanted_roll *r = &w->rolls[index];

    return r->twin != NULL ? r->twin : w->in_folders || w->count > 1 ? r->roll->name : NULL;
}

struct sl_restore_in sl_wanted_in(struct sl *sl, const struct sl_vault_open *o,
                                  const struct sl_wanted *w, size_t index)
{
    const struct sl_wanted_roll *r = &w->rolls[index];
    struct sl_restore_in in = sl_restore_of(sl, o, w->journal, r->roll);

    if (r->only != NULL)
        in.path = sl_view_of(r->only);
    in.paths = r->count > 1 ? &w->paths : NULL;
    in.path_group = r->group;
    in.path_count = r->count;
    in.under = sl_wanted_under(w, index);
    in.card_only = w->proxies;
    return in;
}
