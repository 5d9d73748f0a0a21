/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The random-access reader's namespace and entry points. Lockers, rolls and files have numeric ids:
 * 1 is the root, followed by the lockers. Within a roll, the upper 32 bits are the roll's index
 * plus 1, and the lower 32 bits select the file or folder. A roll's manifests are read when its
 * content is first accessed.
 */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/reader_internal.h"

#define FIRST_LOCKER 2u

static bool is_locker(const struct sl_looking *l, uint64_t id)
{
    return id >= FIRST_LOCKER && id < FIRST_LOCKER + l->in.vault->locker_count &&
           l->in.vault->locker_identities[id - FIRST_LOCKER] != NULL;
}

static uint64_t id_of(const struct sl_roll *roll, size_t node)
{
    return (uint64_t)(roll->index + 1) << 32 | node;
}

static sl_rc missing(struct sl_err *err)
{
    return sl_fail(err, SL_E_MISSING, _("there is no such file or folder"));
}

/* ---- what stands at a number ---- */

static void show_locker(const struct sl_looking *l, size_t locker, struct sl_look_thing *ret)
{
    *ret = (struct sl_look_thing){ .id = FIRST_LOCKER + locker,
                                   .folder = true,
                                   .mtime_s = l->newest[locker] };
    (void)snprintf(ret->name, sizeof ret->name, "%s", l->in.vault->lockers[locker].alias);
}

static sl_rc show_roll(const struct sl_looking *l, size_t index, struct sl_look_thing *ret,
                       struct sl_err *err)
{
    const struct sl_roll roll = sl_roll_at(l->in.journal, index);

    SL_TRY(sl_journal_sound(l->in.journal, err));
    *ret = (struct sl_look_thing){ .id = id_of(&roll, 0), .folder = true, .mtime_s = roll.claimed };
    (void)snprintf(ret->name, sizeof ret->name, "%s", roll.name);
    return SL_OK;
}

/* `shown` may be NULL. */
static sl_rc node_at(struct sl_looking *l, const struct look_tree *t, size_t node,
                     struct look_node *ret, struct sl_look_thing *shown, struct sl_err *err)
{
    char name[SL_ROSTER_NAME_MAX + 1];

    *ret = t->files->top;
    if (node == 0)
        return SL_OK;
    sl_gate_lock(l->names);
    (void)sl_roster_note(&t->files->nodes, node - 1, ret);
    const size_t bytes = shown != NULL ? sl_roster_name(&t->files->nodes, node - 1, name) : 0;
    sl_rc rc = sl_pager_sound(&l->pager, err);
    sl_gate_unlock(l->names);
    if (rc != SL_OK || shown == NULL)
        return rc;
    *shown = (struct sl_look_thing){ .id = id_of(&t->roll, node),
                                     .folder = ret->folder,
                                     .bytes = ret->folder ? 0 : ret->size,
                                     .mtime_s = ret->mtime_s,
                                     .mtime_ns = ret->mtime_ns };
    assert(bytes < sizeof shown->name);
    memcpy(shown->name, name, bytes);
    return SL_OK;
}

static sl_rc show_node(struct sl_looking *l, const struct look_tree *t, size_t node,
                       struct sl_look_thing *ret, struct sl_err *err)
{
    struct look_node n;

    return node_at(l, t, node, &n, ret, err);
}

/* ---- a roll ---- */

static void free_tree(struct sl_looking *l, struct look_tree *t)
{
    if (t != NULL)
        sl_look_files_free(l, t->files);
    free(t);
}

static void leave_tree(struct look_tree **t)
{
    if (*t != NULL)
        (void)__atomic_sub_fetch(&(*t)->users, 1, __ATOMIC_RELEASE);
}

#define AUTO_TREE __attribute__((cleanup(leave_tree))) struct look_tree

/* That roll's, where it was read; it stays until it is left. */
static struct look_tree *hold_tree(struct sl_looking *l, size_t roll)
{
    struct look_tree **at = &l->trees;

    sl_gate_lock(l->names);
    while (*at != NULL && (*at)->roll.index != roll)
        at = &(*at)->older;
    struct look_tree *t = *at;
    if (t != NULL) {
        *at = t->older;
        t->older = l->trees;
        l->trees = t;
        (void)__atomic_add_fetch(&t->users, 1, __ATOMIC_RELAXED);
    }
    sl_gate_unlock(l->names);
    return t;
}

/* One more. Where there are too many, the oldest goes that nobody holds. */
static void keep_tree(struct sl_looking *l, struct look_tree *new)
{
    struct look_tree **oldest = NULL, *gone = NULL;
    size_t count = 0;

    sl_gate_lock(l->names);
    new->older = l->trees;
    l->trees = new;
    for (struct look_tree **at = &l->trees; *at != NULL; at = &(*at)->older)
        if (++count > LOOK_TREES && __atomic_load_n(&(*at)->users, __ATOMIC_ACQUIRE) == 0)
            oldest = at;
    if (oldest != NULL) {
        gone = *oldest;
        *oldest = gone->older;
    }
    sl_gate_unlock(l->names);
    free_tree(l, gone);
}

/* With the journal's gate held. */
static sl_rc read_tree(struct sl_looking *l, size_t roll, struct look_tree **ret,
                       struct sl_err *err)
{
    struct look_tree *t = calloc(1, sizeof *t);

    SL_TRY(sl_have(t, err));
    *t = (struct look_tree){ .roll = sl_roll_at(l->in.journal, roll), .users = 1 };
    sl_rc rc = sl_look_files_read(l, &t->roll, &t->files, err);
    if (rc != SL_OK) {
        free(t);
        return rc;
    }
    keep_tree(l, t);
    *ret = t;
    return SL_OK;
}

/* Whether a number is of some roll: that whose index is 1 less than its upper half. */
static bool is_of_roll(const struct sl_looking *l, uint64_t id)
{
    return id >> 32 > 0 && id >> 32 <= l->in.journal->roll_count;
}

/* The caller leaves *tree, after a failure too. */
static sl_rc find_node(struct sl_looking *l, uint64_t id, struct look_tree **tree, size_t *node,
                       struct sl_err *err)
{
    const size_t roll = (size_t)(id >> 32) - 1;

    if (!is_of_roll(l, id))
        return missing(err);
    *node = id & UINT32_MAX;
    *tree = hold_tree(l, roll);
    if (*tree == NULL) {
        sl_gate_lock(l->journal);
        *tree = hold_tree(l, roll); /* another may have read it meanwhile */
        sl_rc rc = *tree == NULL ? read_tree(l, roll, tree, err) : SL_OK;
        sl_gate_unlock(l->journal);
        SL_TRY(rc);
    }
    assert(*tree != NULL && (*tree)->files != NULL);
    return *node <= (*tree)->files->nodes.count ? SL_OK : missing(err);
}

sl_rc sl_looking_at(struct sl_looking *l, uint64_t id, struct sl_look_thing *ret,
                    struct sl_err *err)
{
    AUTO_TREE *t = NULL;
    size_t node = 0;

    if (id == SL_LOOK_TOP) {
        *ret = (struct sl_look_thing){ .id = id, .folder = true };
        return SL_OK;
    }
    if (is_locker(l, id)) {
        show_locker(l, id - FIRST_LOCKER, ret);
        return SL_OK;
    }
    if (is_of_roll(l, id) && (id & UINT32_MAX) == 0) /* without reading it */
        return show_roll(l, (size_t)(id >> 32) - 1, ret, err);
    SL_TRY(find_node(l, id, &t, &node, err));
    return show_node(l, t, node, ret, err);
}

/* ---- what lies in a folder ---- */

/* Number `at` of the lockers. False: there are no more. */
static bool locker_at(const struct sl_looking *l, uint64_t at, struct sl_look_thing *ret)
{
    for (size_t i = 0; i < l->in.vault->locker_count; i++) {
        if (!is_locker(l, FIRST_LOCKER + i) || at-- > 0)
            continue;
        show_locker(l, i, ret);
        return true;
    }
    return false;
}

static sl_rc find_locker(const struct sl_looking *l, struct sl_view name, struct sl_look_thing *ret,
                         struct sl_err *err)
{
    struct sl_look_thing thing;

    for (uint64_t at = 0; locker_at(l, at, &thing); at++) {
        if (!sl_view_is(name, thing.name))
            continue;
        *ret = thing;
        return SL_OK;
    }
    return missing(err);
}

static sl_rc find_roll(const struct sl_looking *l, int locker, struct sl_view name,
                       struct sl_look_thing *ret, struct sl_err *err)
{
    const struct sl_journal *j = l->in.journal;
    struct sl_view rest = name;
    const struct sl_view given = sl_view_until(&rest, '~');
    const size_t end = sl_journal_seek_roll(j, locker, given, true);

    for (size_t i = sl_journal_seek_roll(j, locker, given, false); i < end; i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        const bool needs_number = roll.withheld && sl_view_is(given, roll.name);
        if (needs_number ? sl_view_is(rest, "1") : sl_view_is(name, roll.name))
            return show_roll(l, i, ret, err);
    }
    return sl_journal_unless_lost(j, missing(err), err);
}

static sl_rc name_rolls(const struct sl_looking *l, int locker, uint64_t from, sl_look_each *each,
                        void *who, struct sl_err *err)
{
    const struct sl_journal *j = l->in.journal;
    const size_t first = sl_journal_seek_roll(j, locker, sl_view_of(""), false);
    const size_t end = sl_journal_seek_roll(j, locker, sl_view_of(""), true);
    struct sl_look_thing thing;

    SL_TRY(sl_journal_sound(j, err));
    for (; from < end - first; from++) {
        if (sl_roll_at(j, first + from).withheld) /* an editing program must not relink to it */
            continue;
        SL_TRY(show_roll(l, first + from, &thing, err));
        if (!each(who, from, &thing))
            break;
    }
    return SL_OK;
}

struct kids { /* rows of a folder: the first that is not before a name; of "" also their end */
    struct look_tree *t;
    size_t first, end;
    bool is_named; /* the first has that name */
};

static void kids_clear(struct kids *k)
{
    leave_tree(&k->t);
}

#define AUTO_KIDS __attribute__((cleanup(kids_clear))) struct kids

static sl_rc find_kids(struct sl_looking *l, uint64_t folder, struct sl_view name, struct kids *ret,
                       struct sl_err *err)
{
    struct look_node n;
    size_t node = 0;

    SL_TRY(find_node(l, folder, &ret->t, &node, err));
    SL_TRY(node_at(l, ret->t, node, &n, NULL, err));
    const struct sl_roster *nodes = &ret->t->files->nodes;
    sl_gate_lock(l->names);
    ret->first = sl_roster_seek(nodes, n.number, name);
    ret->is_named = sl_roster_is(nodes, ret->first, n.number, name);
    ret->end = name.len == 0 ? sl_roster_seek(nodes, n.number + 1, name) : ret->first;
    sl_rc rc = sl_pager_sound(&l->pager, err);
    sl_gate_unlock(l->names);
    return rc;
}

sl_rc sl_looking_find(struct sl_looking *l, uint64_t folder, struct sl_view name,
                      struct sl_look_thing *ret, struct sl_err *err)
{
    AUTO_KIDS k = { 0 };

    if (folder == SL_LOOK_TOP)
        return find_locker(l, name, ret, err);
    if (is_locker(l, folder))
        return find_roll(l, (int)(folder - FIRST_LOCKER), name, ret, err);
    SL_TRY(find_kids(l, folder, name, &k, err));
    return k.is_named ? show_node(l, k.t, k.first + 1, ret, err) : missing(err);
}

sl_rc sl_looking_names(struct sl_looking *l, uint64_t folder, uint64_t from, sl_look_each *each,
                       void *who, struct sl_err *err)
{
    struct sl_look_thing thing;
    AUTO_KIDS k = { 0 };

    if (is_locker(l, folder))
        return name_rolls(l, (int)(folder - FIRST_LOCKER), from, each, who, err);
    if (folder == SL_LOOK_TOP) {
        while (locker_at(l, from, &thing) && each(who, from, &thing))
            from++;
        return SL_OK;
    }
    SL_TRY(find_kids(l, folder, sl_view_of(""), &k, err));
    for (; from < k.end - k.first; from++) {
        SL_TRY(show_node(l, k.t, k.first + from + 1, &thing, err));
        if (!each(who, from, &thing))
            break;
    }
    return SL_OK;
}

/* ---- a file ---- */

static sl_rc piece_of(struct sl_looking *l, const struct look_tree *t, size_t number,
                      struct look_piece *ret, struct sl_err *err)
{
    sl_gate_lock(l->names);
    sl_paged_read(&t->files->pieces, number * sizeof *ret, ret, sizeof *ret);
    sl_rc rc = sl_pager_sound(&l->pager, err);
    sl_gate_unlock(l->names);
    return rc;
}

/* The last piece that begins at `from` or before; they are sorted. */
static sl_rc piece_at(struct sl_looking *l, const struct look_tree *t, const struct look_node *n,
                      uint64_t from, size_t *ret, struct sl_err *err)
{
    size_t low = n->first_piece, high = n->first_piece + n->piece_count;

    while (low + 1 < high) {
        size_t middle = low + (high - low) / 2;
        struct look_piece p;
        SL_TRY(piece_of(l, t, middle, &p, err));
        if (p.at <= from)
            low = middle;
        else
            high = middle;
    }
    *ret = low;
    return SL_OK;
}

static sl_rc lost(struct sl_looking *l, const struct look_tree *t, size_t node, struct sl_err *err)
{
    char shown[SL_PLAIN_BYTES(SL_NAME_MAX)];
    struct sl_look_thing thing = { 0 };

    SL_TRY(show_node(l, t, node, &thing, err));
    (void)sl_plain(sl_view_of(thing.name), shown, sizeof shown);
    return sl_fail(err, SL_E_BROKEN,
                   _("roll '%s' lacks a part of the file '%s', so it cannot be read completely"),
                   t->roll.name, shown);
}

/* Have what comes next brought, from piece `i` on, as far as somebody who reads in order wants it.
 * What cannot be is said when its turn comes. */
static void read_ahead(struct sl_looking *l, const struct look_tree *t, const struct look_node *n,
                       size_t i, uint64_t from, uint64_t until)
{
    struct look_piece p;

    for (; i < n->first_piece + n->piece_count; i++) {
        struct look_pack *pack = NULL;
        if (piece_of(l, t, i, &p, NULL) != SL_OK || p.at >= until)
            return;
        uint64_t first = from > p.at ? from - p.at : 0;
        uint64_t end = until - p.at < p.bytes ? until - p.at : p.bytes;
        if (first >= end)
            continue;
        if (sl_look_pack(l, t, &p, &pack, NULL) != SL_OK)
            return;
        sl_look_pack_want(l, pack, p.offset + first, p.offset + end);
        sl_look_pack_leave(l, pack);
    }
}

/* How far to fetch. Who goes on near where the last call ended reads in order, for the system asks
 * for several stretches side by side: then more is fetched each time, until it is LOOK_AHEAD_MAX.
 * From there on half of that is asked for at once, so that keepers give much at a time. */
static uint64_t fetch_until(struct sl_looking *l, struct sl_look_pace *pace, uint64_t from,
                            uint64_t until)
{
    sl_gate_lock(l->gate);
    bool in_order =
        pace->next > 0 && from <= pace->next + LOOK_SLACK && from + LOOK_SLACK >= pace->next;
    uint64_t left = in_order && pace->ahead > until ? pace->ahead - until : 0;
    uint64_t more = in_order ? 2 * (left + until - from) : 0;
    pace->next = in_order && pace->next > until ? pace->next : until;
    if (!in_order || left < LOOK_AHEAD_MAX / 2)
        pace->ahead = until = until + (more < LOOK_AHEAD_MAX ? more : LOOK_AHEAD_MAX);
    sl_gate_unlock(l->gate);
    return until;
}

sl_rc sl_looking_read(struct sl_looking *l, uint64_t file, struct sl_look_pace *pace, uint64_t from,
                      size_t count, uint8_t *to, size_t *got, struct sl_err *err)
{
    AUTO_TREE *t = NULL;
    struct look_node n;
    size_t node = 0, i = 0;

    *got = 0;
    SL_TRY(find_node(l, file, &t, &node, err));
    SL_TRY(node_at(l, t, node, &n, NULL, err));
    if (n.folder)
        return sl_fail(err, SL_E_USAGE, _("this is a folder, not a file"));
    if (from >= n.size || count == 0)
        return SL_OK;
    count = count < n.size - from ? count : (size_t)(n.size - from);
    uint64_t until = from + count;
    until = pace != NULL ? fetch_until(l, pace, from, until) : until;
    SL_TRY(piece_at(l, t, &n, from, &i, err));
    read_ahead(l, t, &n, i, from, until < n.size ? until : n.size);
    for (size_t done = 0; done < count; i++) {
        struct look_piece p = { 0 };
        struct look_pack *pack = NULL;
        if (i < n.first_piece + n.piece_count)
            SL_TRY(piece_of(l, t, i, &p, err));
        if (p.at > from + done || from + done - p.at >= p.bytes)
            return lost(l, t, node, err);
        uint64_t skip = from + done - p.at;
        size_t bytes = count - done < p.bytes - skip ? count - done : (size_t)(p.bytes - skip);
        SL_TRY(sl_look_pack(l, t, &p, &pack, err));
        sl_rc rc = sl_look_pack_read(l, pack, p.offset + skip, bytes, to + done, err);
        sl_look_pack_leave(l, pack);
        if (rc != SL_OK)
            return rc;
        done += bytes;
    }
    *got = count;
    return SL_OK;
}

/* ---- beginning and end ---- */

static sl_rc date_lockers(struct sl_looking *l, struct sl_err *err)
{
    const struct sl_journal *j = l->in.journal;

    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        l->newest[r.locker] = r.claimed > l->newest[r.locker] ? r.claimed : l->newest[r.locker];
    }
    sl_journal_make_way(j);
    return sl_journal_sound(j, err);
}

static sl_rc begin(struct sl_looking *l, struct sl_err *err)
{
    SL_TRY(sl_gate_new(&l->journal, err));
    SL_TRY(sl_gate_new(&l->names, err));
    SL_TRY(sl_gate_new(&l->gate, err));
    SL_TRY(date_lockers(l, err));
    SL_TRY(sl_look_packs_start(l, err));
    SL_TRY(sl_look_leaves_start(l, err));
    return sl_look_lanes_start(l, err);
}

sl_rc sl_looking_new(const struct sl_looking_in *in, struct sl_looking **ret, struct sl_err *err)
{
    SL_AUTO_FREE(looking) *l = calloc(1, sizeof *l);

    SL_TRY(sl_have(l, err));
    l->in = *in;
    l->pager.aside = in->aside;
    SL_TRY(begin(l, err));
    *ret = SL_TAKE(l);
    return SL_OK;
}

void sl_looking_free(struct sl_looking *l)
{
    if (l == NULL)
        return;
    sl_look_lanes_end(l);
    sl_look_leaves_end(l);
    sl_look_packs_end(l);
    while (l->trees != NULL) {
        struct look_tree *t = l->trees;
        l->trees = t->older;
        free_tree(l, t);
    }
    sl_pager_clear(&l->pager);
    sl_gate_free(l->names);
    sl_gate_free(l->gate);
    sl_gate_free(l->journal);
    free(l);
}
