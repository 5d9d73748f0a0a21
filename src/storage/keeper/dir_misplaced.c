/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the objects of a folder keeper that are outside their proper place (other_copies.h). A
 * folder is searched only when an object is missed, and once for each handle or listing. Nothing is
 * moved, and no link is followed. A folder that cannot be searched adds no objects.
 */
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keeper/internal.h"
#include "keeper/other_copies.h"

#define STRAYS_MAX (1u << 16)
#define DEPTH_MAX  4u
#define PATH_BYTES 512u
#define HEX_BYTES  ((size_t)2 * SL_NAME_BYTES)

struct dir_stray {
    uint8_t name[SL_NAME_BYTES];
    unsigned copy; /* index in dir_keeper.copies */
    bool whole;    /* it has the length of its kind, and no temporary name */
    char *path;
};

static struct dir_strays *strays_of(struct dir_keeper *k, enum sl_object_kind kind)
{
    return &k->strays[kind == SL_OBJECT_FULL ? 1 : 0];
}

void sl_dir_strays_forget(struct dir_keeper *k, enum sl_object_kind kind)
{
    struct dir_strays *s = strays_of(k, kind);

    for (size_t i = 0; i < s->count; i++)
        free(s->at[i].path);
    free(s->at);
    *s = (struct dir_strays){ 0 };
}

static void count_file(struct sl_misplaced *m, const char *folder, const char *path)
{
    char both[SL_KEEPER_PLAIN + PATH_BYTES];

    if (m->count++ > 0)
        return;
    (void)snprintf(both, sizeof both, "%.*s/%s", (int)SL_KEEPER_PLAIN - 1, folder, path);
    (void)sl_plain(sl_view_of(both), m->example, sizeof m->example);
}

/* ---- names ---- */

/* "f (1)", "f 2" or "f_conflict-20270131" for "f". */
static bool is_duplicate_of(const char *name, const char *proper)
{
    const size_t len = strlen(proper);

    return strncmp(name, proper, len) == 0 &&
           (name[len] == ' ' || name[len] == '(' || strstr(name + len, "onflict") != NULL);
}

static bool contains_object_name(const char *name, uint8_t ret[SL_NAME_BYTES])
{
    if (strncmp(name, "._", 2) == 0) /* macOS stores a file's attributes there */
        return false;
    for (const char *at = name; *at != '\0';) {
        const size_t len = strspn(at, "0123456789abcdef");
        if (len == HEX_BYTES)
            return sl_hex_read((struct sl_view){ (const uint8_t *)at, len }, ret, SL_NAME_BYTES);
        at += len > 0 ? len : 1;
    }
    return false;
}

/* "NAME.part" or ".NAME.icloud" may have the full length without the data, and may vanish. */
static bool may_be_temporary(const char *name)
{
    return strchr(name, '.') != NULL && strpbrk(name, " (") == NULL &&
           strstr(name, "onflict") == NULL;
}

/* ---- searching ---- */

enum level { IN_KEEPER, IN_KIND, IN_PREFIX, IN_DUPLICATE }; /* ".", "f", "f/ac", "f/ac (1)" */

struct search {
    struct dir_keeper *keeper;
    enum sl_object_kind kind;
    unsigned copy, depth;
    enum level level;
    uint8_t prefix; /* for IN_PREFIX */
    int dir;
    char path[PATH_BYTES];
};

static bool add_stray(const struct search *file, struct dir_stray stray)
{
    struct dir_strays *s = strays_of(file->keeper, file->kind);
    void *at = s->at;

    if (s->count == STRAYS_MAX || sl_grow(&at, s->count, &s->room, sizeof stray, NULL) != SL_OK)
        return false;
    s->at = at;
    stray.path = strdup(file->path);
    if (stray.path == NULL)
        return false;
    s->at[s->count++] = stray;
    s->sorted = false;
    return true;
}

static bool is_searched(const struct search *s, const char *name, enum level *level)
{
    const char kind[] = { (char)s->kind, '\0' };
    struct sl_object object;
    uint8_t prefix = 0;

    *level = s->level == IN_KEEPER && strcmp(name, kind) == 0 ? IN_KIND : IN_DUPLICATE;
    switch (s->level) {
    case IN_KEEPER: return *level == IN_KIND || is_duplicate_of(name, kind);
    case IN_KIND: return !sl_hex_read(sl_view_of(name), &prefix, 1);
    case IN_PREFIX: return !sl_keeper_listed(s->kind, s->prefix, name, &object);
    default: return true;
    }
}

static void search_folder(struct search *s);

static sl_rc examine(void *who, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct search *s = who;
    const struct sl_os *os = s->keeper->os;
    struct dir_stray stray = { .copy = s->copy };
    enum level level = IN_DUPLICATE;
    struct stat st;

    if (!is_searched(s, entry->name, &level) ||
        os->fstatat(os->self, s->dir, entry->name, &st) != 0)
        return SL_OK;
    struct search below = *s;
    below.level = level;
    const int len = snprintf(below.path, sizeof below.path, "%s%s%s", s->path,
                             s->path[0] != '\0' ? "/" : "", entry->name);
    bool done = len > 0 && (size_t)len < sizeof below.path && ++below.depth <= DEPTH_MAX;
    stray.whole =
        (uint64_t)st.st_size == sl_object_bytes(s->kind) && !may_be_temporary(entry->name);
    if (done && S_ISDIR(st.st_mode))
        search_folder(&below);
    else if (done && S_ISREG(st.st_mode) && contains_object_name(entry->name, stray.name))
        done = add_stray(&below, stray);
    if (!done)
        count_file(&s->keeper->unsearched, s->keeper->copies[s->copy].name, below.path);
    return SL_OK;
}

static void search_folder(struct search *s)
{
    (void)sl_shelf_list_open(s->keeper->copies[s->copy].shelf, s->path, &s->dir, examine, s, NULL);
}

void sl_dir_copy_add(struct dir_keeper *k, int *folder, const char *name, bool duplicate)
{
    struct dir_source *copy = k->copies + k->copy_count;

    if (k->copy_count == DIR_COPIES_MAX ||
        sl_shelf_new(k->os, *folder, &copy->shelf, NULL) != SL_OK) {
        count_file(&k->unsearched, name, "");
        return;
    }
    *folder = -1;
    (void)sl_plain(sl_view_of(name), copy->name, sizeof copy->name);
    copy->duplicate = duplicate;
    k->copy_count++;
}

static sl_rc examine_sibling(void *who, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct search *s = who;
    const struct sl_os *os = s->keeper->os;

    if (!is_duplicate_of(entry->name, s->keeper->copies[0].name))
        return SL_OK;
    SL_AUTO_FD folder = { os, os->open(os->self, s->dir, entry->name, DIR_FLAGS | O_NOFOLLOW, 0,
                                       DIR_INSIDE | RESOLVE_NO_XDEV) };
    if (folder.fd >= 0)
        sl_dir_copy_add(s->keeper, &folder.fd, entry->name, true);
    return SL_OK;
}

/* Duplicates of the keeper's whole folder. */
static void search_siblings(struct dir_keeper *k)
{
    SL_AUTO_FREE(shelf) *parent = NULL;
    struct search s = { .keeper = k };

    if (k->siblings_searched)
        return;
    k->siblings_searched = true;
    SL_AUTO_FD up = { k->os,
                      k->os->open(k->os->self, sl_shelf_dir(k->shelf), "..", DIR_FLAGS, 0, 0) };
    if (up.fd < 0 || sl_shelf_new(k->os, up.fd, &parent, NULL) != SL_OK)
        return;
    up.fd = -1;
    (void)sl_shelf_list_open(parent, "", &s.dir, examine_sibling, &s, NULL);
}

void sl_dir_search_duplicates(struct dir_keeper *k, enum sl_object_kind kind)
{
    if (strays_of(k, kind)->searched)
        return;
    strays_of(k, kind)->searched = true;
    search_siblings(k);
    for (unsigned i = 0; i < k->copy_count; i++)
        search_folder(&(struct search){ .keeper = k, .kind = kind, .copy = i });
}

void sl_dir_search_prefix(struct dir_keeper *k, enum sl_object_kind kind, uint8_t prefix)
{
    struct search s = { .keeper = k, .kind = kind, .level = IN_PREFIX, .prefix = prefix };

    if (strays_of(k, kind)->prefix_searched[prefix])
        return;
    strays_of(k, kind)->prefix_searched[prefix] = true;
    sl_dir_search_duplicates(k, kind);
    (void)snprintf(s.path, sizeof s.path, "%c/%02x", (char)kind, prefix);
    for (; s.copy < k->copy_count; s.copy++)
        search_folder(&s);
}

/* ---- what was found ---- */

/* Of one object's files, those with the right length come first. */
static int by_name(const void *a, const void *b)
{
    const struct dir_stray *x = a, *y = b;
    const int order = memcmp(x->name, y->name, sizeof x->name);

    if (order != 0)
        return order;
    return x->whole != y->whole ? y->whole - x->whole : strcmp(x->path, y->path);
}

static const struct dir_strays *sorted_strays(struct dir_keeper *k, enum sl_object_kind kind)
{
    struct dir_strays *s = strays_of(k, kind);

    if (!s->sorted && s->count > 0)
        qsort(s->at, s->count, sizeof *s->at, by_name);
    s->sorted = true;
    return s;
}

static size_t first_not_before(const struct dir_strays *s, const uint8_t name[SL_NAME_BYTES])
{
    size_t low = 0, high = s->count;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (memcmp(s->at[middle].name, name, SL_NAME_BYTES) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

bool sl_dir_other_file(struct dir_keeper *k, const struct sl_object *name, unsigned number,
                       struct dir_file *ret)
{
    uint64_t bytes = 0;

    sl_dir_search_prefix(k, name->kind, name->name[0]);
    sl_object_text(name, ret->proper);
    ret->path = ret->proper;
    for (unsigned i = 1; i < k->copy_count; i++) {
        ret->shelf = k->copies[i].shelf;
        if (sl_shelf_bytes(ret->shelf, ret->path, &bytes, NULL) == SL_OK &&
            bytes == sl_object_bytes(name->kind) && number-- == 0)
            return true;
    }
    const struct dir_strays *s = sorted_strays(k, name->kind);
    const size_t i = first_not_before(s, name->name) + number;
    if (i >= s->count || !s->at[i].whole || memcmp(s->at[i].name, name->name, SL_NAME_BYTES) != 0)
        return false;
    ret->shelf = k->copies[s->at[i].copy].shelf;
    ret->path = s->at[i].path;
    return true;
}

bool sl_dir_copies_have(const struct dir_keeper *k, unsigned count, const struct sl_object *name)
{
    char path[SL_OBJECT_TEXT];
    uint64_t bytes = 0;

    for (unsigned i = 0; i < count; i++) {
        sl_object_text(name, path);
        if (sl_shelf_bytes(k->copies[i].shelf, path, &bytes, NULL) == SL_OK)
            return true;
    }
    return false;
}

/* Whether stray `i` is the best file of an object that is in no proper place. */
static bool is_only_file(const struct dir_keeper *k, const struct dir_strays *s, size_t i,
                         struct sl_object *name)
{
    memcpy(name->name, s->at[i].name, sizeof name->name);
    return (i == 0 || memcmp(s->at[i - 1].name, name->name, sizeof name->name) != 0) &&
           !sl_dir_copies_have(k, k->copy_count, name);
}

sl_rc sl_dir_strays_list(struct dir_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                         void *who, struct sl_err *err)
{
    const struct dir_strays *s = sorted_strays(k, kind);
    struct sl_object name = { .kind = kind };

    for (size_t i = 0; i < s->count; i++)
        if (s->at[i].whole && is_only_file(k, s, i, &name))
            SL_TRY(each(who, &name, sl_object_bytes(kind), err));
    return SL_OK;
}

unsigned sl_dir_files_rejected(const struct dir_keeper *k, const struct sl_object *name)
{
    return memcmp(k->rejected_name, name->name, SL_NAME_BYTES) == 0 ? k->rejected : 0;
}

bool sl_keeper_try_other_copy(struct sl_keeper *keeper, const struct sl_object *name)
{
    struct dir_keeper *k = (struct dir_keeper *)keeper;
    struct dir_file file;

    if (keeper->kind != &sl_keeper_dir)
        return false;
    const unsigned next = sl_dir_files_rejected(k, name);
    memcpy(k->rejected_name, name->name, SL_NAME_BYTES);
    k->rejected = next < DIR_COPIES_MAX && sl_dir_other_file(k, name, next, &file) ? next + 1 : 0;
    return k->rejected > 0;
}

/* ---- for messages ---- */

static sl_rc search_if_prefix(void *who, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct search *s = who;
    uint8_t prefix = 0;

    if (sl_hex_read(sl_view_of(entry->name), &prefix, 1))
        sl_dir_search_prefix(s->keeper, s->kind, prefix);
    return SL_OK;
}

static void count_strays(struct dir_keeper *k, enum sl_object_kind kind,
                         struct sl_misplaced_files *ret)
{
    struct search all = { .keeper = k, .kind = kind, .path = { (char)kind } };
    struct sl_object name = { .kind = kind };

    sl_dir_search_duplicates(k, kind);
    for (unsigned i = 0; i < k->copy_count; i++)
        (void)sl_shelf_list(k->copies[i].shelf, all.path, search_if_prefix, &all, NULL);
    const struct dir_strays *s = sorted_strays(k, kind);
    for (size_t i = 0; i < s->count; i++)
        if (is_only_file(k, s, i, &name))
            count_file(s->at[i].whole ? &ret->readable : &ret->placeholders,
                       k->copies[s->at[i].copy].name, s->at[i].path);
}

void sl_keeper_find_misplaced(struct sl_keeper *keeper, struct sl_misplaced_files *ret)
{
    struct dir_keeper *k = (struct dir_keeper *)keeper;

    *ret = (struct sl_misplaced_files){ 0 };
    if (keeper->kind != &sl_keeper_dir)
        return;
    count_strays(k, SL_OBJECT_FULL, ret);
    count_strays(k, SL_OBJECT_SLIP, ret);
    for (unsigned i = 0; i < k->copy_count; i++)
        if (k->copies[i].duplicate)
            count_file(&ret->readable, k->copies[i].name, "");
    ret->unsearched = k->unsearched;
}
