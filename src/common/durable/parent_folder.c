/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves a path to its open parent folder. Folders that may need creating are walked one at a
 * time, because mkdirat(2) follows symlinks in the middle of a path, which we must never do.
 */
#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "durable/internal.h"

#define FOLDER_FLAGS (O_RDONLY | O_DIRECTORY | O_NOFOLLOW)
/* entries listed per folder: enough for the 256 subfolders "00" to "ff", and a few more */
#define NAMES_MAX    300u
#define PROBES_MAX   16u

int sl_durable_parent_fd(const struct sl_durable_parent *parent)
{
    return parent->fd >= 0 ? parent->fd : parent->store->dir;
}

void sl_durable_parent_clear(struct sl_durable_parent *parent)
{
    if (parent->store == NULL)
        return;
    struct sl_fd fd = { parent->store->os, parent->fd };
    sl_fd_clear(&fd);
    parent->fd = -1;
}

static sl_rc fail_unusable_folder(const struct sl_filestore *store, const char *path, size_t len,
                                  struct sl_err *err)
{
    if (errno == ELOOP || errno == ENOTDIR)
        return sl_fail(err, SL_E_REFUSED, _("'%.*s' is a link or a file, not a folder"), (int)len,
                       path);
    return sl_durable_explain_eacces(
        store, sl_fail_errno(err, _("cannot use folder '%.*s'"), (int)len, path), err);
}

sl_rc sl_durable_parent_sync(const struct sl_durable_parent *parent, const char *name,
                             struct sl_err *err)
{
    const struct sl_os *os = parent->store->os;

    if (os->fsync(os->self, sl_durable_parent_fd(parent)) != 0)
        return sl_fail_errno(err,
                             _("cannot flush the folder that holds '%s' to disk, so a power cut "
                               "could lose that file"),
                             name);
    return SL_OK;
}

static uint32_t hash_path(const char *path, size_t len)
{
    uint32_t hash = 2166136261u; /* This is the FNV-1a hash function. */

    for (size_t i = 0; i < len; i++)
        hash = (hash ^ (uint8_t)path[i]) * 16777619u;
    return hash;
}

static bool is_folder_synced(struct sl_filestore *store, const char *path, size_t len)
{
    uint32_t hash = hash_path(path, len);

    for (uint32_t i = 0; i < PROBES_MAX; i++) {
        const char *cached = __atomic_load_n(
            &store->synced_folders[(hash + i) % FILESTORE_SYNCED_MAX], __ATOMIC_ACQUIRE);
        if (cached != NULL && strlen(cached) == len && memcmp(cached, path, len) == 0)
            return true;
    }
    return false;
}

/* If the cache is full or memory runs out, the folder is simply synced again next time. */
static void mark_folder_synced(struct sl_filestore *store, const char *path, size_t len)
{
    char *copy = is_folder_synced(store, path, len) ? NULL : strndup(path, len);
    uint32_t hash = hash_path(path, len);

    for (uint32_t i = 0; i < PROBES_MAX && copy != NULL; i++) {
        char *expected = NULL;
        if (__atomic_compare_exchange_n(&store->synced_folders[(hash + i) % FILESTORE_SYNCED_MAX],
                                        &expected, copy, false, __ATOMIC_RELEASE, __ATOMIC_RELAXED))
            copy = NULL;
    }
    free(copy);
}

/* Marks the subfolder `name` of path[0..len). That path is empty for the store's root, and
 * otherwise ends with a slash. */
static void mark_subfolder_synced(struct sl_filestore *store, const char *path, size_t len,
                                  const char *name)
{
    char subfolder[SL_PATH_MAX];
    int total_len = snprintf(subfolder, sizeof subfolder, "%.*s%s", (int)len, path, name);

    if (total_len > 0 && (size_t)total_len < sizeof subfolder)
        mark_folder_synced(store, subfolder, (size_t)total_len);
}

void sl_durable_free_folder_cache(struct sl_filestore *store)
{
    for (size_t i = 0; i < FILESTORE_SYNCED_MAX; i++)
        free(store->synced_folders[i]);
}

/* Opens the existing folder path[0..len). Returns -1 with errno on failure. */
static int open_folder(const struct sl_filestore *store, int dir, const char *path, size_t len)
{
    char text[SL_PATH_MAX];

    assert(len < sizeof text);
    memcpy(text, path, len);
    text[len] = '\0';
    return store->os->open(store->os->self, dir, text, FOLDER_FLAGS, 0, FILESTORE_RESOLVE_FLAGS);
}

/* Returns the number of entries, or -1 with errno if the folder cannot be read. */
static ssize_t list_folder_entries(const struct sl_durable_parent *parent, struct sl_os_entry *ret)
{
    const struct sl_os *os = parent->store->os;
    SL_AUTO_FD dir = { os,
                       os->open(os->self, sl_durable_parent_fd(parent), ".", FOLDER_FLAGS, 0, 0) };
    size_t count = 0;
    ssize_t got = 0;

    if (dir.fd < 0)
        return -1;
    while (count < NAMES_MAX &&
           (got = os->list(os->self, dir.fd, ret + count, NAMES_MAX - count)) > 0)
        count += (size_t)got;
    return got < 0 ? -1 : (ssize_t)count;
}

/* The folder `name` already existed, but its creator may have stopped before it synced the parent,
 * path[0..len). One sync of the parent makes all its existing subfolders durable, so all are marked
 * as synced. */
static sl_rc make_subfolders_durable(struct sl_filestore *store,
                                     const struct sl_durable_parent *parent, const char *path,
                                     size_t len, const char *name, struct sl_err *err)
{
    struct sl_os_entry *names = calloc(NAMES_MAX, sizeof *names);
    ssize_t count = names != NULL ? list_folder_entries(parent, names) : 0;

    sl_rc rc = count < 0 ? fail_unusable_folder(store, name, strlen(name), err)
                         : sl_durable_parent_sync(parent, name, err);
    for (ssize_t i = 0; i < count && rc == SL_OK; i++)
        if (names[i].type == DT_DIR)
            mark_subfolder_synced(store, path, len, names[i].name);
    free(names);
    return rc;
}

/* Moves *parent from the folder path[0..from) down to path[0..to), which is created if it is
 * missing. */
static sl_rc ensure_subfolder(struct sl_filestore *store, struct sl_durable_parent *parent,
                              const char *path, size_t from, size_t to, struct sl_err *err)
{
    const struct sl_os *os = store->os;
    char name[SL_NAME_MAX + 1];
    sl_rc rc = SL_OK;
    int fd = -1;

    assert(to > from && to - from <= SL_NAME_MAX);
    memcpy(name, path + from, to - from);
    name[to - from] = '\0';
    if (is_folder_synced(store, path, to)) {
        fd = open_folder(store, sl_durable_parent_fd(parent), name, to - from);
        /* ENOENT means that the folder was deleted, and it is then created again. */
        if (fd < 0 && errno != ENOENT)
            return fail_unusable_folder(store, name, to - from, err);
    }
    if (fd < 0) {
        bool existed = os->mkdirat(os->self, sl_durable_parent_fd(parent), name, 0700) != 0;
        if (existed && errno != EEXIST)
            return fail_unusable_folder(store, name, to - from, err);
        fd = open_folder(store, sl_durable_parent_fd(parent), name, to - from);
        if (fd < 0)
            return fail_unusable_folder(store, name, to - from, err);
        rc = existed ? make_subfolders_durable(store, parent, path, from, name, err)
                     : sl_durable_parent_sync(parent, name, err);
    }
    sl_durable_parent_clear(parent);
    parent->fd = fd;
    if (rc == SL_OK)
        mark_folder_synced(store, path, to);
    return rc;
}

static sl_rc create_folder_path(struct sl_filestore *store, struct sl_durable_parent *parent,
                                const char *path, size_t len, struct sl_err *err)
{
    SL_TRY(sl_durable_remove_leftovers(store, err));
    for (size_t from = 0; from < len;) {
        size_t to = from + strcspn(path + from, "/");
        SL_TRY(ensure_subfolder(store, parent, path, from, to, err));
        from = to + 1;
    }
    return SL_OK;
}

sl_rc sl_durable_parent_open(struct sl_filestore *store, const char *path, bool create,
                             struct sl_durable_parent *ret, struct sl_err *err)
{
    const char *slash = strrchr(path, '/');
    size_t len = slash != NULL ? (size_t)(slash - path) : 0;

    *ret = (struct sl_durable_parent){ .store = store,
                                       .fd = -1,
                                       .name = slash != NULL ? slash + 1 : path };
    assert(ret->name[0] != '\0' && path[0] != '/');
    if (len == 0)
        return SL_OK;
    if (!create || is_folder_synced(store, path, len)) {
        ret->fd = open_folder(store, store->dir, path, len);
        if (ret->fd >= 0)
            return SL_OK;
        if (!create || errno != ENOENT)
            return fail_unusable_folder(store, path, len, err);
    }
    return create_folder_path(store, ret, path, len, err);
}

sl_rc sl_filestore_make_folder(struct sl_filestore *store, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_parent) parent = { .store = store, .fd = -1 };

    return create_folder_path(store, &parent, path, strlen(path), err);
}

sl_rc sl_filestore_make_subfolders(struct sl_filestore *store, const char *path,
                                   const char *const *names, size_t count, struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_parent) parent = { .store = store, .fd = -1 };
    char prefix[SL_PATH_MAX];

    int len = snprintf(prefix, sizeof prefix, "%s/", path);
    assert(count > 0 && len > 0 && (size_t)len < sizeof prefix);
    SL_TRY(create_folder_path(store, &parent, path, strlen(path), err));
    for (size_t i = 0; i < count; i++)
        if (store->os->mkdirat(store->os->self, sl_durable_parent_fd(&parent), names[i], 0700) !=
                0 &&
            errno != EEXIST)
            return fail_unusable_folder(store, names[i], strlen(names[i]), err);
    SL_TRY(sl_durable_parent_sync(&parent, names[0], err));
    for (size_t i = 0; i < count; i++)
        mark_subfolder_synced(store, prefix, (size_t)len, names[i]);
    return SL_OK;
}
