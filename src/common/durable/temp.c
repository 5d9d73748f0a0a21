/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates temporary files in t/ and removes abandoned ones. A writer locks its file as soon as it
 * creates it. An unlocked file in t/ therefore belongs either to a dead writer, or to one that will
 * notice after locking that the file is gone, and retry.
 *
 * The cleanup comes before anything is created. FAT and exFAT have no journal: after a power cut, a
 * leftover may own clusters that are still marked as free. A new file or folder would take them,
 * and removing the leftover afterwards would free them for yet another file.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "durable/internal.h"

#define TEMP_FOLDER      "t"
#define TEMP_TRIES       16u
#define ENTRIES_PER_READ 32u
#define FOLDER_FLAGS     (O_RDONLY | O_DIRECTORY | O_NOFOLLOW)
#define LOCK_PAUSE_MS    10u
#define LOCK_WAIT_MS     30000u /* A suspended process must not block all other writers. */

static bool is_temp_name(const char *name)
{
    return strlen(name) == TEMP_NAME_BYTES - 1 &&
           strspn(name, "0123456789abcdef") == TEMP_NAME_BYTES - 1;
}

/* A browser writes NAME through a swap file, NAME.crswap or NAME.1.crswap, which remains if the tab
 * is closed. Returns whether `name` is such a file, and sets `ret` to NAME. */
static bool parse_browser_swap_name(const char *name, char ret[TEMP_NAME_BYTES])
{
    const size_t len = strlen(name), suffix = strlen(BROWSER_SUFFIX);

    (void)snprintf(ret, TEMP_NAME_BYTES, "%.*s", (int)TEMP_NAME_BYTES - 1, name);
    return is_temp_name(ret) && len > suffix && name[TEMP_NAME_BYTES - 1] == '.' &&
           strcmp(name + len - suffix, BROWSER_SUFFIX) == 0;
}

/* A file that cannot be opened or locked is left in place. It only wastes space, and never causes a
 * wrong result. */
static void remove_file_if_unlocked(const struct sl_os *os, int temp_dir, const char *name)
{
    int flags = O_RDWR | O_NOFOLLOW | O_NONBLOCK;
    SL_AUTO_FD f = { os, os->open(os->self, temp_dir, name, flags, 0, FILESTORE_RESOLVE_FLAGS) };

    if (f.fd >= 0 && os->lock(os->self, f.fd) == 0)
        (void)os->unlinkat(os->self, temp_dir, name, 0);
}

static void remove_orphaned_swap_file(const struct sl_os *os, int temp_dir, const char *name,
                                      const char *base_name)
{
    struct stat st;

    remove_file_if_unlocked(os, temp_dir, base_name);
    if (os->fstatat(os->self, temp_dir, base_name, &st) != 0 && errno == ENOENT)
        (void)os->unlinkat(os->self, temp_dir, name, 0);
}

static void remove_abandoned_temp_files(const struct sl_os *os, int temp_dir)
{
    struct sl_os_entry entries[ENTRIES_PER_READ];
    char base_name[TEMP_NAME_BYTES];
    ssize_t got = 0;

    while ((got = os->list(os->self, temp_dir, entries, ENTRIES_PER_READ)) > 0) {
        for (ssize_t i = 0; i < got; i++) {
            if (is_temp_name(entries[i].name))
                remove_file_if_unlocked(os, temp_dir, entries[i].name);
            else if (parse_browser_swap_name(entries[i].name, base_name))
                remove_orphaned_swap_file(os, temp_dir, entries[i].name, base_name);
        }
    }
}

/* On FAT, a writer must not skip a leftover that another writer is still removing, so they take
 * turns. */
static sl_rc clean_temp_folder(const struct sl_os *os, int dir, bool is_fat, struct sl_err *err)
{
    SL_AUTO_FD temp = { os, os->open(os->self, dir, TEMP_FOLDER, FOLDER_FLAGS, 0,
                                     FILESTORE_RESOLVE_FLAGS) };

    /* Nothing can be removed from such a folder later either. A write explains what is wrong. */
    if (temp.fd < 0 && (errno == ENOENT || errno == ELOOP || errno == ENOTDIR || errno == EACCES))
        return SL_OK;
    if (temp.fd < 0)
        return sl_fail_errno(err, _("cannot use folder '%s' for temporary files"), TEMP_FOLDER);
    for (unsigned ms = 0;
         is_fat && ms < LOCK_WAIT_MS && os->lock(os->self, temp.fd) != 0 && errno == EWOULDBLOCK;
         ms += LOCK_PAUSE_MS)
        os->sleep_ms(os->self, LOCK_PAUSE_MS);
    remove_abandoned_temp_files(os, temp.fd);
    return SL_OK;
}

/* NOLINTNEXTLINE(misc-no-recursion): `depth` bounds it. */
static void clean_nested_stores(const struct sl_os *os, int parent, const char *name,
                                unsigned depth)
{
    SL_AUTO_FD dir = { os,
                       os->open(os->self, parent, name, FOLDER_FLAGS, 0, FILESTORE_RESOLVE_FLAGS) };
    struct sl_os_entry entry;

    if (dir.fd < 0)
        return;
    (void)clean_temp_folder(os, dir.fd, true, NULL);
    while (depth > 0 && os->list(os->self, dir.fd, &entry, 1) == 1)
        if (entry.type == DT_DIR)
            clean_nested_stores(os, dir.fd, entry.name, depth - 1);
}

void sl_filestore_set_nested_depth(struct sl_filestore *store, unsigned depth)
{
    store->nested_depth = depth;
}

sl_rc sl_durable_remove_leftovers(struct sl_filestore *store, struct sl_err *err)
{
    const struct sl_os *os = store->os;
    struct sl_os_space space = { 0 };

    if (__atomic_load_n(&store->leftovers_removed, __ATOMIC_ACQUIRE))
        return SL_OK;
    const bool is_fat =
        os->space(os->self, store->dir, &space) == 0 && space.cluster_bytes > 0 && !space.windows;
    SL_TRY(clean_temp_folder(os, store->dir, is_fat, err));
    if (is_fat && store->nested_depth > 0)
        clean_nested_stores(os, store->dir, ".", store->nested_depth);
    __atomic_store_n(&store->leftovers_removed, true, __ATOMIC_RELEASE);
    return SL_OK;
}

/* After a failure, the next write tries again and reports it. */
void sl_filestore_remove_leftovers(struct sl_filestore *store)
{
    (void)sl_durable_remove_leftovers(store, NULL);
}

static sl_rc open_temp_folder(struct sl_filestore *store, struct sl_err *err)
{
    const struct sl_os *os = store->os;

    if (store->temp_dir >= 0)
        return SL_OK;
    SL_TRY(sl_durable_remove_leftovers(store, err));
    if (os->mkdirat(os->self, store->dir, TEMP_FOLDER, 0700) != 0 && errno != EEXIST)
        return sl_durable_explain_eacces(
            store,
            sl_fail_errno(err, _("cannot create folder '%s' for temporary files"), TEMP_FOLDER),
            err);
    store->temp_dir =
        os->open(os->self, store->dir, TEMP_FOLDER, FOLDER_FLAGS, 0, FILESTORE_RESOLVE_FLAGS);
    if (store->temp_dir < 0 && (errno == ELOOP || errno == ENOTDIR))
        return sl_fail(err, SL_E_REFUSED, _("'%s' is a link or a file, not a folder"), TEMP_FOLDER);
    if (store->temp_dir < 0)
        return sl_durable_explain_eacces(
            store, sl_fail_errno(err, _("cannot use folder '%s' for temporary files"), TEMP_FOLDER),
            err);
    return SL_OK;
}

static int generate_temp_name(const struct sl_os *os, char ret[TEMP_NAME_BYTES])
{
    uint8_t bytes[(TEMP_NAME_BYTES - 1) / 2];

    if (os->random(os->self, bytes, sizeof bytes) != 0)
        return -1;
    sl_hex_encode((struct sl_view){ bytes, sizeof bytes }, ret);
    ret[SL_HEX_LEN(sizeof bytes)] = '\0';
    return 0;
}

/* Returns false if another writer's cleanup has locked or removed the file since it was created. On
 * a file system without locks this succeeds, because the cleanup cannot lock and remove files there
 * either. */
static bool lock_new_temp_file(const struct sl_durable_temp *t)
{
    const struct sl_os *os = t->store->os;
    struct stat st;

    if (os->lock(os->self, t->fd) != 0)
        return errno != EWOULDBLOCK;
    return os->fstatat(os->self, t->store->temp_dir, t->name, &st) == 0 || errno != ENOENT;
}

/* A file system that rejects O_DIRECT does so after it has created the file, which must then be
 * removed. */
static int create_temp_file(const struct sl_filestore *store, const char *name, int flags)
{
    const struct sl_os *os = store->os;
    int fd =
        os->open(os->self, store->temp_dir, name, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | flags,
                 0600, FILESTORE_RESOLVE_FLAGS);
    int saved_errno = errno;

    if (fd < 0 && flags != 0)
        (void)os->unlinkat(os->self, store->temp_dir, name, 0);
    errno = saved_errno;
    return fd;
}

sl_rc sl_durable_temp_new(struct sl_filestore *store, int flags, struct sl_durable_temp *ret,
                          struct sl_err *err)
{
    const struct sl_os *os = store->os;

    SL_TRY(open_temp_folder(store, err));
    for (unsigned tries = 0; tries < TEMP_TRIES; tries++) {
        struct sl_durable_temp t = { .store = store, .fd = -1 };
        if (generate_temp_name(os, t.name) != 0)
            return sl_fail_errno(err, _("cannot get random bytes for a temporary file name"));
        t.fd = create_temp_file(store, t.name, flags);
        if (t.fd < 0)
            return sl_durable_explain_eacces(
                store, sl_fail_errno(err, _("cannot create a temporary file")), err);
        if (lock_new_temp_file(&t)) {
            *ret = t;
            return SL_OK;
        }
        sl_durable_temp_clear(&t);
    }
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("file-in-use"),
        _("temporary files disappear as soon as they are created: another program may "
          "be deleting them"));
}

void sl_durable_temp_clear(struct sl_durable_temp *t)
{
    int saved_errno = errno; /* Cleanup must preserve the errno of an earlier failure. */

    if (t->store == NULL)
        return;
    if (t->name[0] != '\0' && t->fd >= 0)
        (void)t->store->os->unlinkat(t->store->os->self, t->store->temp_dir, t->name, 0);
    if (t->fd >= 0)
        (void)t->store->os->close(t->store->os->self, t->fd);
    t->fd = -1;
    t->name[0] = '\0';
    errno = saved_errno;
}
