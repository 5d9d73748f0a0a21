/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A kind of keeper that lists and reads the entries in a folder of parcels.
 */
#include "transfer/parcel_entries.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/limits.h"
#include "base/message.h"
#include "base/system_files.h"
#include "durable/store.h"
#include "keeper/received.h"
#include "parcel/reader.h"

#define DEPTH_MAX   3u
#define ENTRIES_MAX (1u << 18)

/* ---- Visiting the parcels ---- */

struct parcel_walk {
    const struct sl_os *os;
    const struct sl_filestore *store;
    sl_rc (*visit)(void *ctx, const char *path, const struct sl_parcel_reader *parcel,
                   struct sl_err *err);
    void *ctx;
    unsigned depth;
    const char *folder;
    struct sl_err *unread; /* the last I/O error, after which the walk continued */
    sl_rc *result;         /* the result of the last call of `visit` */
};

static void visit_parcels_in_file(const struct parcel_walk *walk, int dir, const char *path,
                                  struct sl_err *cause)
{
    uint64_t position = 0;

    do {
        SL_AUTO_CLEAR(parcel_reader) parcel = { 0 };
        if (sl_parcel_reader_open_at(walk->os, dir, path, position, &parcel, cause) == SL_OK &&
            parcel.type == SL_PARCEL_FILE_PARCEL)
            *walk->result = walk->visit(walk->ctx, path, &parcel, cause);
        position = parcel.next_position;
    } while (position != 0 && *walk->result == SL_OK);
}

/* A forbidden subfolder, such as "lost+found", is normal on a disk. */
static sl_rc visit_folder_entry(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct parcel_walk walk = *(struct parcel_walk *)ctx;
    const int dir = sl_filestore_dir_fd(walk.store);
    char path[SL_PATH_MAX];
    struct sl_err cause = { 0 };
    struct stat st;

    const int len =
        snprintf(path, sizeof path, "%s%s%s", walk.folder, walk.depth > 0 ? "/" : "", entry->name);
    if (len < 0 || (size_t)len >= sizeof path || sl_system_files_match_name(entry->name))
        return SL_OK;
    walk.folder = path;
    const bool is_dir = walk.os->fstatat(walk.os->self, dir, path, &st) == 0 && S_ISDIR(st.st_mode);
    if (is_dir && ++walk.depth < DEPTH_MAX)
        (void)sl_filestore_list(walk.store, path, visit_folder_entry, &walk, &cause);
    else
        visit_parcels_in_file(&walk, dir, path, &cause);
    if (sl_is_io_error(cause.rc) && !(is_dir && errno == EACCES))
        *walk.unread = cause;
    return *walk.result == SL_OK ? SL_OK : sl_fail_from(err, *walk.result, &cause);
}

/* The caller frees *store, even after a failure. */
static sl_rc visit_parcels(struct parcel_walk walk, const char *folder, struct sl_filestore **store,
                           struct sl_err *err)
{
    const struct sl_os *os = walk.os;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    sl_rc result = SL_OK;

    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"),
                             sl_received_path_display(folder).text);
    SL_TRY(sl_filestore_new(os, dir.fd, store, err));
    dir.fd = -1;
    walk.store = *store;
    walk.folder = "";
    walk.result = &result;
    return sl_filestore_list(*store, "", visit_folder_entry, &walk, err);
}

static sl_rc collect_keeper_ids(void *ctx, const char *, const struct sl_parcel_reader *parcel,
                                struct sl_err *)
{
    struct sl_parcel_keepers *keepers = ctx;

    for (size_t i = 0; i < parcel->whole_count; i++) {
        const struct sl_parcel_object *o = &parcel->label.objects[i];
        size_t n = 0;
        while (n < keepers->count && !sl_id_equal(&keepers->ids[n], &o->keeper))
            n++;
        if (o->object.kind == SL_OBJECT_ENTRY && n == keepers->count && n < SL_PARCEL_KEEPERS_MAX)
            keepers->ids[keepers->count++] = o->keeper;
    }
    return SL_OK;
}

sl_rc sl_parcel_entries_list_keepers(const struct sl_os *os, const char *folder,
                                     struct sl_parcel_keepers *ret, struct sl_err *unread,
                                     struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;

    ret->count = 0;
    return visit_parcels(
        (struct parcel_walk){ .os = os, .visit = collect_keeper_ids, .ctx = ret, .unread = unread },
        folder, &store, err);
}

/* ---- A read-only keeper handle that serves journal entries from parcels ---- */

struct packed_entry {
    struct sl_object name;
    char *path;        /* the path of the parcel that contains the entry */
    size_t index;      /* the entry's index among the objects in the parcel's label */
    uint64_t position; /* of the parcel, in a tar file */
};

struct parcel_keeper {
    struct sl_keeper keeper;
    const struct sl_os *os;
    struct sl_id id;
    struct sl_filestore *store;
    /* sorted by name; the same journal entry may be in several parcels */
    struct packed_entry *entries;
    size_t count, capacity;
    uint8_t content[SL_STORED_ENTRY_BYTES];
};

static void parcels_free(struct sl_keeper *keeper)
{
    struct parcel_keeper *k = (struct parcel_keeper *)keeper;

    for (size_t i = 0; i < k->count; i++)
        free(k->entries[i].path);
    free(k->entries);
    sl_filestore_free(k->store);
    free(k);
}

static sl_rc index_entries(void *ctx, const char *path, const struct sl_parcel_reader *parcel,
                           struct sl_err *err)
{
    struct parcel_keeper *k = ctx;

    for (size_t i = 0; i < parcel->whole_count; i++) {
        const struct sl_parcel_object *o = &parcel->label.objects[i];
        void *at = k->entries;
        if (o->object.kind != SL_OBJECT_ENTRY || !sl_id_equal(&o->keeper, &k->id))
            continue;
        if (k->count == ENTRIES_MAX)
            return sl_fail(err, SL_E_REFUSED,
                           _("the parcels in '%s' have too many journal entries to search\n"
                             "  name a folder with fewer parcels"),
                           k->keeper.display_name);
        SL_TRY(sl_array_grow(&at, k->count, &k->capacity, sizeof *k->entries, err));
        k->entries = at;
        k->entries[k->count] =
            (struct packed_entry){ o->object, strdup(path), i, parcel->position };
        SL_TRY(sl_check_alloc(k->entries[k->count].path, err));
        k->count++;
    }
    return SL_OK;
}

static int compare_names(const void *a, const void *b)
{
    const struct packed_entry *x = a, *y = b;

    return memcmp(x->name.name, y->name.name, sizeof x->name.name);
}

/* The parcel may have been replaced since it was listed, so its label is checked again. */
static bool read_entry(struct parcel_keeper *k, const struct packed_entry *entry,
                       bool must_match_label, struct sl_err *cause)
{
    SL_AUTO_CLEAR(parcel_reader) parcel = { 0 };

    return sl_parcel_reader_open_at(k->os, sl_filestore_dir_fd(k->store), entry->path,
                                    entry->position, &parcel, cause) == SL_OK &&
           entry->index < parcel.whole_count &&
           parcel.label.objects[entry->index].object.kind == SL_OBJECT_ENTRY &&
           sl_parcel_reader_read_object(&parcel, entry->index, k->content, cause) == SL_OK &&
           (!must_match_label ||
            sl_parcel_reader_object_hash_matches(&parcel, entry->index, k->content));
}

static bool read_any_copy(struct parcel_keeper *k, const struct sl_object *name,
                          bool must_match_label, struct sl_err *cause)
{
    const struct packed_entry wanted = { .name = *name };
    const struct packed_entry *at =
        bsearch(&wanted, k->entries, k->count, sizeof wanted, compare_names);

    if (at == NULL || name->kind != SL_OBJECT_ENTRY)
        return false;
    while (at > k->entries && compare_names(at - 1, &wanted) == 0)
        at--;
    for (; at < k->entries + k->count && compare_names(at, &wanted) == 0; at++)
        if (read_entry(k, at, must_match_label, cause))
            return true;
    return false;
}

/* If no copy matches its label, the damage may be in the label. The caller verifies the entry. */
static sl_rc parcels_get(struct sl_keeper *keeper, const struct sl_object *name, uint64_t from,
                         size_t count, uint8_t *to, struct sl_err *err)
{
    struct parcel_keeper *k = (struct parcel_keeper *)keeper;
    struct sl_err cause = { 0 };

    if (!read_any_copy(k, name, true, &cause) && !read_any_copy(k, name, false, &cause))
        return sl_is_io_error(cause.rc)
                   ? sl_fail_from(err, cause.rc, &cause)
                   : sl_fail(err, SL_E_MISSING, _("no parcel has this journal entry"));
    memcpy(to, k->content + from, count);
    return SL_OK;
}

static sl_rc parcels_list(struct sl_keeper *keeper, enum sl_object_kind kind,
                          sl_keeper_object_fn each, void *ctx, uint64_t *foreign_count,
                          struct sl_err *err)
{
    const struct parcel_keeper *k = (struct parcel_keeper *)keeper;

    *foreign_count = 0;
    for (size_t i = 0; kind == SL_OBJECT_ENTRY && i < k->count; i++)
        if (i == 0 || compare_names(&k->entries[i - 1], &k->entries[i]) != 0)
            SL_TRY(each(ctx, &k->entries[i].name, SL_STORED_ENTRY_BYTES, err));
    return SL_OK;
}

/* keeper/keeper.c never writes to, or verifies, a read-only received copy. */
static const struct sl_keeper_kind PARCELS = {
    .scheme = "parcels", .free = parcels_free, .get = parcels_get, .list = parcels_list
};

sl_rc sl_parcel_entries_open_as_keeper(const struct sl_os *os, const char *folder,
                                       const struct sl_id *keeper, struct sl_keeper **ret,
                                       struct sl_err *err)
{
    struct parcel_keeper *k = calloc(1, sizeof *k);

    SL_TRY(sl_check_alloc(k, err));
    k->keeper = (struct sl_keeper){ .kind = &PARCELS, .read_only = true, .is_received = true };
    SL_AUTO_FREE(keeper) *handle = &k->keeper;
    k->os = os;
    k->id = *keeper;
    (void)sl_message_escape(sl_view_of(folder), handle->display_name, sizeof handle->display_name);
    SL_TRY(visit_parcels(
        (struct parcel_walk){
            .os = os, .visit = index_entries, .ctx = k, .unread = &handle->list_error },
        folder, &k->store, err));
    if (k->count == 0)
        return SL_OK;
    qsort(k->entries, k->count, sizeof *k->entries, compare_names);
    *ret = SL_TAKE(handle);
    return SL_OK;
}
