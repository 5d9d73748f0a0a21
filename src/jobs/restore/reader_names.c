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
#include "journal/answered.h"
#include "restore/reader_internal.h"

#define FIRST_LOCKER_ID 2u

static bool is_unlocked_locker_id(const struct sl_reader *reader, uint64_t id)
{
    return id >= FIRST_LOCKER_ID && id < FIRST_LOCKER_ID + reader->args.vault->locker_count &&
           reader->args.vault->locker_identities[id - FIRST_LOCKER_ID] != NULL;
}

static uint64_t make_node_id(const struct sl_roll *roll, size_t node)
{
    return (uint64_t)(roll->index + 1) << 32 | node;
}

uint64_t sl_reader_id_of_roll(const struct sl_roll *roll)
{
    return make_node_id(roll, 0);
}

static sl_rc fail_not_found(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                      _("there is no such file or folder"));
}

/* ---- attributes of lockers, rolls and files ---- */

static void stat_locker(const struct sl_reader *reader, size_t locker, struct sl_tree_item *ret)
{
    *ret = (struct sl_tree_item){ .id = FIRST_LOCKER_ID + locker,
                                  .folder = true,
                                  .mtime_s = reader->locker_mtimes[locker] };
    (void)snprintf(ret->name, sizeof ret->name, "%s", reader->args.vault->lockers[locker].alias);
}

static sl_rc stat_roll(const struct sl_reader *reader, size_t index, struct sl_tree_item *ret,
                       struct sl_err *err)
{
    const struct sl_roll roll = sl_journal_roll_at(reader->args.journal, index);

    SL_TRY(sl_journal_io_status(reader->args.journal, err));
    *ret = (struct sl_tree_item){ .id = make_node_id(&roll, 0),
                                  .folder = true,
                                  .mtime_s = roll.claimed_time };
    (void)snprintf(ret->name, sizeof ret->name, "%s", roll.name);
    return SL_OK;
}

/* Reads the record of a file or folder into *ret, and its name and attributes into *info, which may
 * be NULL. */
static sl_rc read_node(struct sl_reader *reader, const struct reader_tree *t, size_t node,
                       struct reader_node *ret, struct sl_tree_item *info, struct sl_err *err)
{
    char name[SL_NAME_INDEX_NAME_MAX + 1];

    *ret = t->files->root;
    if (node == 0)
        return SL_OK;
    sl_mutex_lock(reader->tree_mutex);
    (void)sl_name_index_get_value(&t->files->nodes, node - 1, ret);
    const size_t bytes =
        info != NULL ? sl_name_index_get_name(&t->files->nodes, node - 1, name) : 0;
    sl_rc rc = sl_pager_status(&reader->pager, err);
    sl_mutex_unlock(reader->tree_mutex);
    if (rc != SL_OK || info == NULL)
        return rc;
    *info = (struct sl_tree_item){ .id = make_node_id(&t->roll, node),
                                   .folder = ret->is_folder,
                                   .bytes = ret->is_folder ? 0 : ret->size,
                                   .mtime_s = ret->mtime_s,
                                   .mtime_ns = ret->mtime_ns };
    assert(bytes < sizeof info->name);
    memcpy(info->name, name, bytes);
    return SL_OK;
}

static sl_rc stat_node(struct sl_reader *reader, const struct reader_tree *t, size_t node,
                       struct sl_tree_item *ret, struct sl_err *err)
{
    struct reader_node n;

    return read_node(reader, t, node, &n, ret, err);
}

/* ---- the cache of the rolls' folder trees ---- */

static void free_tree(struct sl_reader *reader, struct reader_tree *t)
{
    if (t != NULL)
        sl_reader_free_file_tree(reader, t->files);
    free(t);
}

static void release_tree(struct reader_tree **t)
{
    if (*t != NULL)
        (void)__atomic_sub_fetch(&(*t)->users, 1, __ATOMIC_RELEASE);
}

#define AUTO_TREE __attribute__((cleanup(release_tree))) struct reader_tree

/* Returns the roll's folder tree, or NULL if it is not cached. The tree stays valid until
 * release_tree(). */
static struct reader_tree *acquire_cached_tree(struct sl_reader *reader, size_t roll)
{
    struct reader_tree **at = &reader->trees;

    sl_mutex_lock(reader->tree_mutex);
    while (*at != NULL && (*at)->roll.index != roll)
        at = &(*at)->older;
    struct reader_tree *t = *at;
    if (t != NULL) {
        *at = t->older;
        t->older = reader->trees;
        reader->trees = t;
        (void)__atomic_add_fetch(&t->users, 1, __ATOMIC_RELAXED);
    }
    sl_mutex_unlock(reader->tree_mutex);
    return t;
}

/* If the cache is full, the least recently used tree that has no users is evicted. */
static void add_tree_to_cache(struct sl_reader *reader, struct reader_tree *tree)
{
    struct reader_tree **oldest = NULL, *evicted = NULL;
    size_t count = 0;

    sl_mutex_lock(reader->tree_mutex);
    tree->older = reader->trees;
    reader->trees = tree;
    for (struct reader_tree **at = &reader->trees; *at != NULL; at = &(*at)->older)
        if (++count > READER_TREES && __atomic_load_n(&(*at)->users, __ATOMIC_ACQUIRE) == 0)
            oldest = at;
    if (oldest != NULL) {
        evicted = *oldest;
        *oldest = evicted->older;
    }
    sl_mutex_unlock(reader->tree_mutex);
    free_tree(reader, evicted);
}

/* The caller must hold `journal_mutex`. */
static sl_rc load_roll_tree(struct sl_reader *reader, size_t roll, struct reader_tree **ret,
                            struct sl_err *err)
{
    struct reader_tree *t = calloc(1, sizeof *t);

    SL_TRY(sl_check_alloc(t, err));
    *t = (struct reader_tree){ .roll = sl_journal_roll_at(reader->args.journal, roll), .users = 1 };
    sl_rc rc = sl_reader_load_file_tree(reader, &t->roll, &t->files, err);
    if (rc != SL_OK) {
        free(t);
        return rc;
    }
    add_tree_to_cache(reader, t);
    *ret = t;
    return SL_OK;
}

/* The upper 32 bits of an id within a roll are the roll's index plus 1. */
static bool is_id_within_roll(const struct sl_reader *reader, uint64_t id)
{
    return id >> 32 > 0 && id >> 32 <= reader->args.journal->roll_count;
}

/* The caller must release *tree, even after a failure. */
static sl_rc find_node_by_id(struct sl_reader *reader, uint64_t id, struct reader_tree **tree,
                             size_t *node, struct sl_err *err)
{
    const size_t roll = (size_t)(id >> 32) - 1;

    if (!is_id_within_roll(reader, id))
        return fail_not_found(err);
    *node = id & UINT32_MAX;
    *tree = acquire_cached_tree(reader, roll);
    if (*tree == NULL) {
        sl_mutex_lock(reader->journal_mutex);
        /* Another thread may have loaded the tree while this one waited for the mutex. */
        *tree = acquire_cached_tree(reader, roll);
        sl_rc rc = *tree == NULL ? load_roll_tree(reader, roll, tree, err) : SL_OK;
        sl_mutex_unlock(reader->journal_mutex);
        SL_TRY(rc);
    }
    assert(*tree != NULL && (*tree)->files != NULL);
    return *node <= (*tree)->files->nodes.count ? SL_OK : fail_not_found(err);
}

sl_rc sl_reader_stat(struct sl_reader *reader, uint64_t id, struct sl_tree_item *ret,
                     struct sl_err *err)
{
    AUTO_TREE *t = NULL;
    size_t node = 0;

    if (id == SL_TREE_ROOT) {
        *ret = (struct sl_tree_item){ .id = id, .folder = true };
        return SL_OK;
    }
    if (is_unlocked_locker_id(reader, id)) {
        stat_locker(reader, id - FIRST_LOCKER_ID, ret);
        return SL_OK;
    }
    /* The roll's own folder can be described without reading its manifests. */
    if (is_id_within_roll(reader, id) && (id & UINT32_MAX) == 0)
        return stat_roll(reader, (size_t)(id >> 32) - 1, ret, err);
    SL_TRY(find_node_by_id(reader, id, &t, &node, err));
    return stat_node(reader, t, node, ret, err);
}

/* ---- searching and listing folders ---- */

/* Describes the unlocked locker at position `at`. Returns false if there are not that many. */
static bool stat_nth_locker(const struct sl_reader *reader, uint64_t at, struct sl_tree_item *ret)
{
    for (size_t i = 0; i < reader->args.vault->locker_count; i++) {
        if (!is_unlocked_locker_id(reader, FIRST_LOCKER_ID + i) || at-- > 0)
            continue;
        stat_locker(reader, i, ret);
        return true;
    }
    return false;
}

static sl_rc find_locker(const struct sl_reader *reader, struct sl_view name,
                         struct sl_tree_item *ret, struct sl_err *err)
{
    struct sl_tree_item info;

    for (uint64_t at = 0; stat_nth_locker(reader, at, &info); at++) {
        if (!sl_view_is(name, info.name))
            continue;
        *ret = info;
        return SL_OK;
    }
    return fail_not_found(err);
}

static sl_rc find_roll(const struct sl_reader *reader, int locker, struct sl_view name,
                       struct sl_tree_item *ret, struct sl_err *err)
{
    const struct sl_journal *j = reader->args.journal;
    struct sl_view rest = name;
    const struct sl_view base_name = sl_view_until(&rest, '~');
    const size_t end = sl_journal_seek_roll(j, locker, base_name, true);

    for (size_t i = sl_journal_seek_roll(j, locker, base_name, false); i < end; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const bool is_first = sl_view_is(base_name, roll.name);
        if ((is_first && sl_view_is(rest, "1")) ||
            (!(is_first && roll.withheld) && sl_view_is(name, roll.name)))
            return stat_roll(reader, i, ret, err);
    }
    return sl_journal_final_status(j, fail_not_found(err), err);
}

static sl_rc list_locker_rolls(const struct sl_reader *reader, int locker, uint64_t from,
                               sl_tree_each *callback, void *ctx, struct sl_err *err)
{
    const struct sl_journal *j = reader->args.journal;
    const size_t first = sl_journal_seek_roll(j, locker, sl_view_of(""), false);
    const size_t end = sl_journal_seek_roll(j, locker, sl_view_of(""), true);
    struct sl_tree_item info;

    SL_TRY(sl_journal_io_status(j, err));
    for (; from < end - first; from++) {
        /* Hide a misread roll, so that an editing program does not link to its clips. */
        if (sl_journal_roll_at(j, first + from).withheld)
            continue;
        SL_TRY(stat_roll(reader, first + from, &info, err));
        if (!callback(ctx, from, &info))
            break;
    }
    return SL_OK;
}

/* A range of a folder's sorted children. `first` is the first row that does not sort before the
 * searched name. For the name "", the range covers all children. */
struct child_range {
    struct reader_tree *tree;
    size_t first, end;
    bool name_matches; /* the row `first` has exactly the searched name */
};

static void child_range_clear(struct child_range *children)
{
    release_tree(&children->tree);
}

#define AUTO_CHILD_RANGE __attribute__((cleanup(child_range_clear))) struct child_range

static sl_rc seek_name_among_children(struct sl_reader *reader, uint64_t folder,
                                      struct sl_view name, struct child_range *ret,
                                      struct sl_err *err)
{
    struct reader_node n;
    size_t node = 0;

    SL_TRY(find_node_by_id(reader, folder, &ret->tree, &node, err));
    SL_TRY(read_node(reader, ret->tree, node, &n, NULL, err));
    const struct sl_name_index *nodes = &ret->tree->files->nodes;
    sl_mutex_lock(reader->tree_mutex);
    ret->first = sl_name_index_lower_bound(nodes, n.number, name);
    ret->name_matches = sl_name_index_row_matches(nodes, ret->first, n.number, name);
    ret->end = name.len == 0 ? sl_name_index_lower_bound(nodes, n.number + 1, name) : ret->first;
    sl_rc rc = sl_pager_status(&reader->pager, err);
    sl_mutex_unlock(reader->tree_mutex);
    return rc;
}

sl_rc sl_reader_lookup_name(struct sl_reader *reader, uint64_t folder, struct sl_view name,
                            struct sl_tree_item *ret, struct sl_err *err)
{
    AUTO_CHILD_RANGE children = { 0 };

    if (folder == SL_TREE_ROOT)
        return find_locker(reader, name, ret, err);
    if (is_unlocked_locker_id(reader, folder))
        return find_roll(reader, (int)(folder - FIRST_LOCKER_ID), name, ret, err);
    SL_TRY(seek_name_among_children(reader, folder, name, &children, err));
    return children.name_matches ? stat_node(reader, children.tree, children.first + 1, ret, err)
                                 : fail_not_found(err);
}

sl_rc sl_reader_list_folder(struct sl_reader *reader, uint64_t folder, uint64_t from,
                            sl_tree_each *callback, void *ctx, struct sl_err *err)
{
    struct sl_tree_item info;
    AUTO_CHILD_RANGE children = { 0 };

    if (is_unlocked_locker_id(reader, folder))
        return list_locker_rolls(reader, (int)(folder - FIRST_LOCKER_ID), from, callback, ctx, err);
    if (folder == SL_TREE_ROOT) {
        while (stat_nth_locker(reader, from, &info) && callback(ctx, from, &info))
            from++;
        return SL_OK;
    }
    SL_TRY(seek_name_among_children(reader, folder, sl_view_of(""), &children, err));
    for (; from < children.end - children.first; from++) {
        SL_TRY(stat_node(reader, children.tree, children.first + from + 1, &info, err));
        if (!callback(ctx, from, &info))
            break;
    }
    return SL_OK;
}

/* ---- reading a file ---- */

static sl_rc get_extent(struct sl_reader *reader, const struct reader_tree *t, size_t number,
                        struct reader_extent *ret, struct sl_err *err)
{
    sl_mutex_lock(reader->tree_mutex);
    sl_paged_read(&t->files->extents, number * sizeof *ret, ret, sizeof *ret);
    sl_rc rc = sl_pager_status(&reader->pager, err);
    sl_mutex_unlock(reader->tree_mutex);
    return rc;
}

/* Finds, by binary search, the file's last extent that begins at or before the offset `from`. */
static sl_rc find_extent_at_offset(struct sl_reader *reader, const struct reader_tree *t,
                                   const struct reader_node *n, uint64_t from, size_t *ret,
                                   struct sl_err *err)
{
    size_t low = n->first_extent, high = n->first_extent + n->extent_count;

    while (low + 1 < high) {
        size_t middle = low + (high - low) / 2;
        struct reader_extent extent;
        SL_TRY(get_extent(reader, t, middle, &extent, err));
        if (extent.file_offset <= from)
            low = middle;
        else
            high = middle;
    }
    *ret = low;
    return SL_OK;
}

static sl_rc fail_incomplete_file(struct sl_reader *reader, const struct reader_tree *t,
                                  size_t node, struct sl_err *err)
{
    char shown[SL_ESCAPED_BYTES(SL_NAME_MAX)];
    struct sl_tree_item info = { 0 };

    SL_TRY(stat_node(reader, t, node, &info, err));
    (void)sl_message_escape(sl_view_of(info.name), shown, sizeof shown);
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-unreadable", .file = shown),
                      _("roll '%s' lacks a part of the file '%s', so it cannot be read completely"),
                      t->roll.name, shown);
}

/* Starts to fetch the file's bytes from `from` to `until`, beginning with extent `i`. Errors are
 * ignored here, and reported when those bytes are read. */
static void read_ahead(struct sl_reader *reader, const struct reader_tree *t,
                       const struct reader_node *n, size_t i, uint64_t from, uint64_t until)
{
    struct reader_extent extent;

    for (; i < n->first_extent + n->extent_count; i++) {
        struct reader_pack *pack = NULL;
        if (get_extent(reader, t, i, &extent, NULL) != SL_OK || extent.file_offset >= until)
            return;
        uint64_t first = from > extent.file_offset ? from - extent.file_offset : 0;
        uint64_t end =
            until - extent.file_offset < extent.bytes ? until - extent.file_offset : extent.bytes;
        if (first >= end)
            continue;
        if (sl_reader_acquire_pack(reader, t, &extent, &pack, NULL) != SL_OK)
            return;
        sl_reader_prefetch_range(reader, pack, extent.offset + first, extent.offset + end);
        sl_reader_release_pack(reader, pack);
    }
}

/* Returns the offset up to which to fetch. A read counts as sequential if it starts near the end of
 * the previous one, because the kernel issues several reads in parallel. Sequential reads double
 * the read-ahead, up to READ_AHEAD_MAX. It is then refilled only when half is used, so that keepers
 * get few, large requests. */
static uint64_t compute_read_ahead_end(struct sl_reader *reader,
                                       struct sl_tree_read_ahead *read_state, uint64_t from,
                                       uint64_t until)
{
    sl_mutex_lock(reader->mutex);
    bool is_sequential = read_state->next > 0 && from <= read_state->next + SEQUENTIAL_GAP_MAX &&
                         from + SEQUENTIAL_GAP_MAX >= read_state->next;
    uint64_t left = is_sequential && read_state->ahead > until ? read_state->ahead - until : 0;
    uint64_t more = is_sequential ? 2 * (left + until - from) : 0;
    read_state->next = is_sequential && read_state->next > until ? read_state->next : until;
    if (!is_sequential || left < READ_AHEAD_MAX / 2)
        read_state->ahead = until = until + (more < READ_AHEAD_MAX ? more : READ_AHEAD_MAX);
    sl_mutex_unlock(reader->mutex);
    return until;
}

sl_rc sl_reader_read_file(struct sl_reader *reader, uint64_t file,
                          struct sl_tree_read_ahead *read_state, uint64_t from, size_t count,
                          uint8_t *to, size_t *got, struct sl_err *err)
{
    AUTO_TREE *t = NULL;
    struct reader_node n;
    size_t node = 0, i = 0;

    *got = 0;
    SL_TRY(find_node_by_id(reader, file, &t, &node, err));
    SL_TRY(read_node(reader, t, node, &n, NULL, err));
    if (n.is_folder)
        return sl_fail(err, SL_E_USAGE, _("this is a folder, not a file"));
    if (from >= n.size || count == 0)
        return SL_OK;
    count = count < n.size - from ? count : (size_t)(n.size - from);
    uint64_t until = from + count;
    until = read_state != NULL ? compute_read_ahead_end(reader, read_state, from, until) : until;
    SL_TRY(find_extent_at_offset(reader, t, &n, from, &i, err));
    read_ahead(reader, t, &n, i, from, until < n.size ? until : n.size);
    for (size_t done = 0; done < count; i++) {
        struct reader_extent extent = { 0 };
        struct reader_pack *pack = NULL;
        if (i < n.first_extent + n.extent_count)
            SL_TRY(get_extent(reader, t, i, &extent, err));
        if (extent.file_offset > from + done || from + done - extent.file_offset >= extent.bytes)
            return fail_incomplete_file(reader, t, node, err);
        uint64_t skip = from + done - extent.file_offset;
        size_t bytes =
            count - done < extent.bytes - skip ? count - done : (size_t)(extent.bytes - skip);
        SL_TRY(sl_reader_acquire_pack(reader, t, &extent, &pack, err));
        sl_rc rc =
            sl_reader_read_pack_range(reader, pack, extent.offset + skip, bytes, to + done, err);
        sl_reader_release_pack(reader, pack);
        if (rc != SL_OK)
            return rc;
        done += bytes;
    }
    *got = count;
    return SL_OK;
}

/* ---- creating and freeing the random-access reader ---- */

static sl_rc compute_locker_mtimes(struct sl_reader *reader, struct sl_err *err)
{
    const struct sl_journal *j = reader->args.journal;

    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        reader->locker_mtimes[r.locker] = r.claimed_time > reader->locker_mtimes[r.locker]
                                              ? r.claimed_time
                                              : reader->locker_mtimes[r.locker];
    }
    sl_journal_shrink_memory(j);
    return sl_journal_io_status(j, err);
}

static sl_rc init_reader(struct sl_reader *reader, struct sl_err *err)
{
    SL_TRY(sl_mutex_new(&reader->journal_mutex, err));
    SL_TRY(sl_mutex_new(&reader->tree_mutex, err));
    SL_TRY(sl_mutex_new(&reader->mutex, err));
    SL_TRY(compute_locker_mtimes(reader, err));
    SL_TRY(sl_reader_init_pack_slots(reader, err));
    SL_TRY(sl_reader_init_cache(reader, err));
    return sl_reader_start_workers(reader, err);
}

sl_rc sl_reader_new(const struct sl_reader_args *args, struct sl_reader **ret, struct sl_err *err)
{
    SL_AUTO_FREE(reader) *reader = calloc(1, sizeof *reader);

    SL_TRY(sl_check_alloc(reader, err));
    reader->args = *args;
    reader->is_only_from_parcels = sl_journal_is_only_from_parcels(args->journal);
    reader->pager.spill = args->spill;
    SL_TRY(init_reader(reader, err));
    *ret = SL_TAKE(reader);
    return SL_OK;
}

void sl_reader_free(struct sl_reader *reader)
{
    if (reader == NULL)
        return;
    sl_reader_stop_workers(reader);
    sl_reader_free_cache(reader);
    sl_reader_free_pack_state(reader);
    while (reader->trees != NULL) {
        struct reader_tree *t = reader->trees;
        reader->trees = t->older;
        free_tree(reader, t);
    }
    sl_pager_clear(&reader->pager);
    sl_mutex_free(reader->tree_mutex);
    sl_mutex_free(reader->mutex);
    sl_mutex_free(reader->journal_mutex);
    free(reader);
}
