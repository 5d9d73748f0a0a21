/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the objects of a folder keeper that are not at their standard path (other_copies.h). A
 * folder is searched only when an object is missing, and once for each handle or listing. Nothing
 * is moved, and no link is followed. An unreadable extra folder sets the keeper's list_error.
 */
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "base/system_files.h"
#include "keeper/internal.h"
#include "keeper/other_copies.h"

#define MISPLACED_MAX (1u << 16)
#define DEPTH_MAX     4u
#define PATH_BYTES    512u
#define HEX_BYTES     ((size_t)2 * SL_NAME_BYTES)

struct misplaced_file {
    uint8_t name[SL_NAME_BYTES];
    unsigned copy; /* index in dir_keeper.copies */
    bool complete; /* The file has the right length, and its name does not look temporary. */
    char *path;
};

static struct misplaced_list *misplaced_list_for(struct dir_keeper *k, enum sl_object_kind kind)
{
    return &k->misplaced[kind == SL_OBJECT_SHARD ? 1 : 0];
}

void sl_keeper_dir_forget_misplaced(struct dir_keeper *k, enum sl_object_kind kind)
{
    struct misplaced_list *list = misplaced_list_for(k, kind);

    for (size_t i = 0; i < list->count; i++)
        free(list->files[i].path);
    free(list->files);
    *list = (struct misplaced_list){ 0 };
}

static void tally_path(struct sl_misplaced_count *m, const char *folder, const char *path)
{
    char full_path[SL_KEEPER_DISPLAY_TEXT + PATH_BYTES];

    if (m->count++ > 0)
        return;
    (void)snprintf(full_path, sizeof full_path, "%.*s/%s", (int)SL_KEEPER_DISPLAY_TEXT - 1, folder,
                   path);
    (void)sl_message_escape(sl_view_of(full_path), m->example, sizeof m->example);
}

/* ---- recognising the file names that sync clients create ---- */

/* Recognises the names that sync clients give to duplicates, such as "f (1)", "f 2" or
 * "f_conflict-20270131" for "f". */
static bool is_sync_conflict_name_of(const char *name, const char *original)
{
    const size_t len = strlen(original);

    return strncmp(name, original, len) == 0 &&
           (name[len] == ' ' || name[len] == '(' || strstr(name + len, "onflict") != NULL);
}

static bool contains_object_name(const char *name, uint8_t ret[SL_NAME_BYTES])
{
    for (const char *at = name; *at != '\0';) {
        const size_t len = strspn(at, "0123456789abcdef");
        if (len == HEX_BYTES)
            return sl_hex_decode((struct sl_view){ (const uint8_t *)at, len }, ret, SL_NAME_BYTES);
        at += len > 0 ? len : 1;
    }
    return false;
}

/* A sync client's temporary file, such as "NAME.part" or ".NAME.icloud", may have the full length
 * without the data, and may vanish. */
static bool looks_like_temp_file_name(const char *name)
{
    return strchr(name, '.') != NULL && strpbrk(name, " (") == NULL &&
           strstr(name, "onflict") == NULL;
}

/* ---- searching for misplaced objects ---- */

/* The kind of folder that is being searched. Examples, in this order: ".", "f", "f/ac", "f/ac
 * (1)". */
enum level { IN_KEEPER, IN_KIND, IN_PREFIX, IN_DUPLICATE };

struct search {
    struct dir_keeper *keeper;
    enum sl_object_kind kind;
    unsigned copy, depth;
    enum level level;
    uint8_t prefix; /* number of the subfolder, if `level` is IN_PREFIX */
    int dir;
    char path[PATH_BYTES];
};

static bool add_misplaced_file(const struct search *file, struct misplaced_file misplaced)
{
    struct misplaced_list *list = misplaced_list_for(file->keeper, file->kind);
    void *at = list->files;

    if (list->count == MISPLACED_MAX ||
        sl_array_grow(&at, list->count, &list->capacity, sizeof misplaced, NULL) != SL_OK)
        return false;
    list->files = at;
    misplaced.path = strdup(file->path);
    if (misplaced.path == NULL)
        return false;
    list->files[list->count++] = misplaced;
    list->sorted = false;
    return true;
}

static bool may_hold_misplaced_objects(const struct search *s, const char *name, enum level *level)
{
    const char kind[] = { (char)s->kind, '\0' };
    struct sl_object object;
    uint8_t prefix = 0;

    *level = s->level == IN_KEEPER && strcmp(name, kind) == 0 ? IN_KIND : IN_DUPLICATE;
    switch (s->level) {
    case IN_KEEPER: return *level == IN_KIND || is_sync_conflict_name_of(name, kind);
    case IN_KIND: return !sl_hex_decode(sl_view_of(name), &prefix, 1);
    case IN_PREFIX: return !sl_keeper_parse_object_name(s->kind, s->prefix, name, &object);
    default: return true;
    }
}

static void find_misplaced_in_folder(struct search *s);

static sl_rc visit_folder_entry(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct search *s = ctx;
    const struct sl_os *os = s->keeper->os;
    struct misplaced_file misplaced = { .copy = s->copy };
    enum level level = IN_DUPLICATE;
    struct stat st;

    if (sl_system_files_match_name(entry->name) ||
        !may_hold_misplaced_objects(s, entry->name, &level) ||
        os->fstatat(os->self, s->dir, entry->name, &st) != 0)
        return SL_OK;
    struct search child = *s;
    child.level = level;
    const int len = snprintf(child.path, sizeof child.path, "%s%s%s", s->path,
                             s->path[0] != '\0' ? "/" : "", entry->name);
    bool within_limits = len > 0 && (size_t)len < sizeof child.path && ++child.depth <= DEPTH_MAX;
    misplaced.complete =
        (uint64_t)st.st_size == sl_object_bytes(s->kind) && !looks_like_temp_file_name(entry->name);
    if (within_limits && S_ISDIR(st.st_mode))
        find_misplaced_in_folder(&child);
    else if (within_limits && S_ISREG(st.st_mode) &&
             contains_object_name(entry->name, misplaced.name))
        within_limits = add_misplaced_file(&child, misplaced);
    if (!within_limits)
        tally_path(&s->keeper->unsearched, s->keeper->copies[s->copy].name, child.path);
    return SL_OK;
}

static void find_misplaced_in_folder(struct search *s)
{
    struct sl_err cause = { 0 };

    if (sl_filestore_list_with_fd(s->keeper->copies[s->copy].store, s->path, &s->dir,
                                  visit_folder_entry, s, &cause) == SL_E_SYSTEM &&
        s->level == IN_DUPLICATE)
        s->keeper->keeper.list_error = cause;
}

void sl_keeper_dir_add_folder_to_search(struct dir_keeper *k, int *folder, const char *name,
                                        bool duplicate)
{
    struct dir_open_copy *copy = k->copies + k->copy_count;

    if (k->copy_count == DIR_COPIES_MAX ||
        sl_filestore_new(k->os, *folder, &copy->store, NULL) != SL_OK) {
        tally_path(&k->unsearched, name, "");
        return;
    }
    *folder = -1;
    (void)sl_message_escape(sl_view_of(name), copy->name, sizeof copy->name);
    copy->duplicate = duplicate;
    k->copy_count++;
}

static sl_rc add_sibling_if_duplicate(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct search *s = ctx;
    const struct sl_os *os = s->keeper->os;

    if (!is_sync_conflict_name_of(entry->name, s->keeper->copies[0].name))
        return SL_OK;
    SL_AUTO_FD folder = { os, os->open(os->self, s->dir, entry->name, DIR_FLAGS | O_NOFOLLOW, 0,
                                       DIR_RESOLVE_FLAGS | RESOLVE_NO_XDEV) };
    if (folder.fd >= 0 &&
        (s->keeper->keeper.is_received ||
         sl_keeper_dir_check_not_received(os, s->dir, folder.fd, entry->name, "", NULL) == SL_OK))
        sl_keeper_dir_add_folder_to_search(s->keeper, &folder.fd, entry->name, true);
    return SL_OK;
}

/* Searches the parent folder for duplicates of the keeper's whole folder. */
static void find_duplicate_keeper_folders(struct dir_keeper *k)
{
    SL_AUTO_FREE(filestore) *parent = NULL;
    struct search s = { .keeper = k };

    if (k->siblings_searched)
        return;
    k->siblings_searched = true;
    SL_AUTO_FD parent_dir = { k->os, k->os->open(k->os->self, sl_filestore_dir_fd(k->store), "..",
                                                 DIR_FLAGS, 0, 0) };
    if (parent_dir.fd < 0 || sl_filestore_new(k->os, parent_dir.fd, &parent, NULL) != SL_OK)
        return;
    parent_dir.fd = -1;
    (void)sl_filestore_list_with_fd(parent, "", &s.dir, add_sibling_if_duplicate, &s, NULL);
}

void sl_keeper_dir_scan_sync_conflict_folders(struct dir_keeper *k, enum sl_object_kind kind)
{
    if (misplaced_list_for(k, kind)->searched)
        return;
    misplaced_list_for(k, kind)->searched = true;
    find_duplicate_keeper_folders(k);
    for (unsigned i = 0; i < k->copy_count; i++)
        find_misplaced_in_folder(&(struct search){ .keeper = k, .kind = kind, .copy = i });
}

void sl_keeper_dir_find_misplaced_in_prefix(struct dir_keeper *k, enum sl_object_kind kind,
                                            uint8_t prefix)
{
    struct search s = { .keeper = k, .kind = kind, .level = IN_PREFIX, .prefix = prefix };

    if (misplaced_list_for(k, kind)->prefix_searched[prefix])
        return;
    misplaced_list_for(k, kind)->prefix_searched[prefix] = true;
    sl_keeper_dir_scan_sync_conflict_folders(k, kind);
    (void)snprintf(s.path, sizeof s.path, "%c/%02x", (char)kind, prefix);
    for (; s.copy < k->copy_count; s.copy++)
        find_misplaced_in_folder(&s);
}

/* ---- looking up and listing the misplaced objects that were found ---- */

/* Sorts by object name. Among the files of one object, complete ones come first. */
static int compare_by_name_then_complete_first(const void *a, const void *b)
{
    const struct misplaced_file *x = a, *y = b;
    const int cmp = memcmp(x->name, y->name, sizeof x->name);

    if (cmp != 0)
        return cmp;
    return x->complete != y->complete ? y->complete - x->complete : strcmp(x->path, y->path);
}

static const struct misplaced_list *sorted_misplaced_list(struct dir_keeper *k,
                                                          enum sl_object_kind kind)
{
    struct misplaced_list *list = misplaced_list_for(k, kind);

    if (!list->sorted && list->count > 0)
        qsort(list->files, list->count, sizeof *list->files, compare_by_name_then_complete_first);
    list->sorted = true;
    return list;
}

static size_t lower_bound(const struct misplaced_list *list, const uint8_t name[SL_NAME_BYTES])
{
    size_t low = 0, high = list->count;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (memcmp(list->files[middle].name, name, SL_NAME_BYTES) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_complete_at_standard_path(const struct sl_filestore *store,
                                         const struct sl_object *name)
{
    char path[SL_OBJECT_TEXT];
    uint64_t bytes = 0;

    sl_object_name_text(name, path);
    return sl_filestore_file_size(store, path, &bytes, NULL) == SL_OK &&
           bytes == sl_object_bytes(name->kind);
}

static bool get_nth_known_copy(struct dir_keeper *k, const struct sl_object *name, unsigned number,
                               struct dir_file *ret)
{
    sl_object_name_text(name, ret->standard_path);
    ret->path = ret->standard_path;
    for (unsigned i = 1; i < k->copy_count; i++) {
        ret->store = k->copies[i].store;
        if (is_complete_at_standard_path(ret->store, name) && number-- == 0)
            return true;
    }
    const struct misplaced_list *list = sorted_misplaced_list(k, name->kind);
    const size_t i = lower_bound(list, name->name) + number;
    if (i >= list->count || !list->files[i].complete ||
        memcmp(list->files[i].name, name->name, SL_NAME_BYTES) != 0)
        return false;
    ret->store = k->copies[list->files[i].copy].store;
    ret->path = list->files[i].path;
    return true;
}

bool sl_keeper_dir_find_nth_other_object_copy(struct dir_keeper *k, const struct sl_object *name,
                                              unsigned number, struct dir_file *ret)
{
    sl_keeper_dir_find_misplaced_in_prefix(k, name->kind, name->name[0]);
    return get_nth_known_copy(k, name, number, ret);
}

bool sl_keeper_has_other_copy(struct sl_keeper *k, const struct sl_object *name)
{
    struct dir_file file;

    return k->kind == &sl_keeper_dir &&
           sl_keeper_dir_find_nth_other_object_copy((struct dir_keeper *)k, name, 0, &file);
}

bool sl_keeper_has_seen_other_copies(struct sl_keeper *keeper, enum sl_object_kind kind)
{
    struct dir_keeper *k = (struct dir_keeper *)keeper;

    return keeper->kind == &sl_keeper_dir && !keeper->is_received &&
           keeper->duplicate_path[0] == '\0' &&
           (k->copy_count > 1 || misplaced_list_for(k, kind)->count > 0);
}

bool sl_keeper_is_misplaced(struct sl_keeper *keeper, const struct sl_object *name)
{
    struct dir_keeper *k = (struct dir_keeper *)keeper;
    struct dir_file file;

    return sl_keeper_has_seen_other_copies(keeper, name->kind) &&
           get_nth_known_copy(k, name, 0, &file) && !is_complete_at_standard_path(k->store, name);
}

bool sl_keeper_dir_is_in_first_folder_copies(const struct dir_keeper *k, unsigned copy_count,
                                             const struct sl_object *name)
{
    char path[SL_OBJECT_TEXT];
    uint64_t bytes = 0;

    for (unsigned i = 0; i < copy_count; i++) {
        sl_object_name_text(name, path);
        if (sl_filestore_file_size(k->copies[i].store, path, &bytes, NULL) == SL_OK)
            return true;
    }
    return false;
}

/* Returns true if misplaced file `i` is the best file of its object. Sets *name to that object. */
static bool is_best_file_of_object(const struct misplaced_list *list, size_t i,
                                   struct sl_object *name)
{
    memcpy(name->name, list->files[i].name, sizeof name->name);
    return i == 0 || memcmp(list->files[i - 1].name, name->name, sizeof name->name) != 0;
}

sl_rc sl_keeper_dir_list_misplaced(struct dir_keeper *k, enum sl_object_kind kind,
                                   sl_keeper_object_fn each, void *ctx, struct sl_err *err)
{
    const struct misplaced_list *list = sorted_misplaced_list(k, kind);
    struct sl_object name = { .kind = kind };

    for (size_t i = 0; i < list->count; i++)
        if (list->files[i].complete && is_best_file_of_object(list, i, &name) &&
            !sl_keeper_dir_is_in_first_folder_copies(k, k->copy_count, &name))
            SL_TRY(each(ctx, &name, sl_object_bytes(kind), err));
    return SL_OK;
}

unsigned sl_keeper_dir_count_rejected_copies(const struct dir_keeper *k,
                                             const struct sl_object *name)
{
    return memcmp(k->rejected_name, name->name, SL_NAME_BYTES) == 0 ? k->rejected : 0;
}

bool sl_keeper_switch_to_next_object_copy(struct sl_keeper *keeper, const struct sl_object *name)
{
    struct dir_keeper *k = (struct dir_keeper *)keeper;
    struct dir_file file;

    if (keeper->kind != &sl_keeper_dir || sl_keeper_fallback_is_selected_for_object(keeper, name))
        return sl_keeper_fallback_toggle_for_object(keeper, name);
    const unsigned next = sl_keeper_dir_count_rejected_copies(k, name);
    memcpy(k->rejected_name, name->name, SL_NAME_BYTES);
    k->rejected =
        next < DIR_COPIES_MAX && sl_keeper_dir_find_nth_other_object_copy(k, name, next, &file)
            ? next + 1
            : 0;
    return k->rejected > 0 || sl_keeper_fallback_toggle_for_object(keeper, name);
}

/* ---- counting misplaced files, to report them to the user ---- */

static sl_rc scan_if_prefix_folder(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct search *s = ctx;
    uint8_t prefix = 0;

    if (sl_hex_decode(sl_view_of(entry->name), &prefix, 1))
        sl_keeper_dir_find_misplaced_in_prefix(s->keeper, s->kind, prefix);
    return SL_OK;
}

static void count_misplaced(struct dir_keeper *k, enum sl_object_kind kind,
                            struct sl_misplaced_files *ret)
{
    struct search all = { .keeper = k, .kind = kind, .path = { (char)kind } };
    struct sl_object name = { .kind = kind };

    sl_keeper_dir_scan_sync_conflict_folders(k, kind);
    for (unsigned i = 0; i < k->copy_count; i++)
        (void)sl_filestore_list(k->copies[i].store, all.path, scan_if_prefix_folder, &all, NULL);
    const struct misplaced_list *list = sorted_misplaced_list(k, kind);
    for (size_t i = 0; i < list->count; i++)
        if (is_best_file_of_object(list, i, &name) &&
            !is_complete_at_standard_path(k->store, &name))
            tally_path(list->files[i].complete ? &ret->readable : &ret->placeholders,
                       k->copies[list->files[i].copy].name, list->files[i].path);
}

void sl_keeper_count_misplaced_files(struct sl_keeper *keeper, struct sl_misplaced_files *ret)
{
    struct dir_keeper *k = (struct dir_keeper *)keeper;

    *ret = (struct sl_misplaced_files){ 0 };
    if (keeper->kind != &sl_keeper_dir)
        return;
    count_misplaced(k, SL_OBJECT_SHARD, ret);
    count_misplaced(k, SL_OBJECT_ENTRY, ret);
    for (unsigned i = 0; i < k->copy_count; i++)
        if (k->copies[i].duplicate)
            tally_path(&ret->readable, k->copies[i].name, "");
    ret->unsearched = k->unsearched;
}
