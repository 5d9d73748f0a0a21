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
#define NAMES_MAX    300u /* that are looked at in one folder: a fan, and a few beside it */
#define KNOWN_TRIES  16u

int sl_place_dir(const struct sl_place *p)
{
    return p->opened >= 0 ? p->opened : p->shelf->dir;
}

void sl_place_clear(struct sl_place *p)
{
    if (p->shelf == NULL)
        return;
    struct sl_fd fd = { p->shelf->os, p->opened };
    sl_fd_clear(&fd);
    p->opened = -1;
}

static sl_rc folder_trouble(const struct sl_shelf *s, const char *path, size_t len,
                            struct sl_err *err)
{
    if (errno == ELOOP || errno == ENOTDIR)
        return sl_fail(err, SL_E_REFUSED, _("'%.*s' is a link or a file, not a folder"), (int)len,
                       path);
    return sl_shelf_shut(s, sl_fail_errno(err, _("cannot use folder '%.*s'"), (int)len, path), err);
}

sl_rc sl_place_sync(const struct sl_place *p, const char *name, struct sl_err *err)
{
    const struct sl_os *os = p->shelf->os;

    if (os->fsync(os->self, sl_place_dir(p)) != 0)
        return sl_fail_errno(err,
                             _("cannot flush the folder that holds '%s' to disk, so a power cut "
                               "could lose that file"),
                             name);
    return SL_OK;
}

static uint32_t hash_of(const char *path, size_t len)
{
    uint32_t hash = 2166136261u; /* FNV-1a */

    for (size_t i = 0; i < len; i++)
        hash = (hash ^ (uint8_t)path[i]) * 16777619u;
    return hash;
}

static bool is_known(struct sl_shelf *s, const char *path, size_t len)
{
    uint32_t hash = hash_of(path, len);

    for (uint32_t i = 0; i < KNOWN_TRIES; i++) {
        const char *at = __atomic_load_n(&s->known[(hash + i) % SHELF_KNOWN], __ATOMIC_ACQUIRE);
        if (at != NULL && strlen(at) == len && memcmp(at, path, len) == 0)
            return true;
    }
    return false;
}

/* Where there is no room for it, or no memory, it is synced again. */
static void remember(struct sl_shelf *s, const char *path, size_t len)
{
    char *copy = is_known(s, path, len) ? NULL : strndup(path, len);
    uint32_t hash = hash_of(path, len);

    for (uint32_t i = 0; i < KNOWN_TRIES && copy != NULL; i++) {
        char *none = NULL;
        if (__atomic_compare_exchange_n(&s->known[(hash + i) % SHELF_KNOWN], &none, copy, false,
                                        __ATOMIC_RELEASE, __ATOMIC_RELAXED))
            copy = NULL;
    }
    free(copy);
}

/* `name` in the folder path[0..len), which ends with a slash where it is not the shelf's own. */
static void remember_inner(struct sl_shelf *s, const char *path, size_t len, const char *name)
{
    char inner[SL_PATH_MAX];
    int all = snprintf(inner, sizeof inner, "%.*s%s", (int)len, path, name);

    if (all > 0 && (size_t)all < sizeof inner)
        remember(s, inner, (size_t)all);
}

void sl_place_forget(struct sl_shelf *s)
{
    for (size_t i = 0; i < SHELF_KNOWN; i++)
        free(s->known[i]);
}

/* Open the folder `path[0..len)` as it stands. -1 with errno. */
static int open_folder(const struct sl_shelf *s, int from, const char *path, size_t len)
{
    char text[SL_PATH_MAX];

    assert(len < sizeof text);
    memcpy(text, path, len);
    text[len] = '\0';
    return s->os->open(s->os->self, from, text, FOLDER_FLAGS, 0, SHELF_INSIDE);
}

/* -1, with errno: the folder cannot be read. */
static ssize_t list_names(const struct sl_place *at, struct sl_os_entry *ret)
{
    const struct sl_os *os = at->shelf->os;
    SL_AUTO_FD dir = { os, os->open(os->self, sl_place_dir(at), ".", FOLDER_FLAGS, 0, 0) };
    size_t count = 0;
    ssize_t got = 0;

    if (dir.fd < 0)
        return -1;
    while (count < NAMES_MAX &&
           (got = os->list(os->self, dir.fd, ret + count, NAMES_MAX - count)) > 0)
        count += (size_t)got;
    return got < 0 ? -1 : (ssize_t)count;
}

/* The folder `name` stood there: whoever made it may not have come to sync the one above,
 * path[0..len). Every folder that stood there before this sync is durable with it. */
static sl_rc sync_standing(struct sl_shelf *s, const struct sl_place *at, const char *path,
                           size_t len, const char *name, struct sl_err *err)
{
    struct sl_os_entry *names = calloc(NAMES_MAX, sizeof *names);
    ssize_t count = names != NULL ? list_names(at, names) : 0;

    sl_rc rc =
        count < 0 ? folder_trouble(s, name, strlen(name), err) : sl_place_sync(at, name, err);
    for (ssize_t i = 0; i < count && rc == SL_OK; i++)
        if (names[i].type == DT_DIR)
            remember_inner(s, path, len, names[i].name);
    free(names);
    return rc;
}

/* Go from the folder path[0..from) to path[0..to), making it where it is missing. */
static sl_rc step_in(struct sl_shelf *s, struct sl_place *at, const char *path, size_t from,
                     size_t to, struct sl_err *err)
{
    const struct sl_os *os = s->os;
    char name[SL_NAME_MAX + 1];
    sl_rc rc = SL_OK;
    int fd = -1;

    assert(to > from && to - from <= SL_NAME_MAX);
    memcpy(name, path + from, to - from);
    name[to - from] = '\0';
    if (is_known(s, path, to)) {
        fd = open_folder(s, sl_place_dir(at), name, to - from);
        if (fd < 0 && errno != ENOENT) /* somebody took it away */
            return folder_trouble(s, name, to - from, err);
    }
    if (fd < 0) {
        bool stood = os->mkdirat(os->self, sl_place_dir(at), name, 0700) != 0;
        if (stood && errno != EEXIST)
            return folder_trouble(s, name, to - from, err);
        fd = open_folder(s, sl_place_dir(at), name, to - from);
        if (fd < 0)
            return folder_trouble(s, name, to - from, err);
        rc = stood ? sync_standing(s, at, path, from, name, err) : sl_place_sync(at, name, err);
    }
    sl_place_clear(at);
    at->opened = fd;
    if (rc == SL_OK)
        remember(s, path, to);
    return rc;
}

static sl_rc make_folder(struct sl_shelf *s, struct sl_place *at, const char *path, size_t len,
                         struct sl_err *err)
{
    for (size_t from = 0; from < len;) {
        size_t to = from + strcspn(path + from, "/");
        SL_TRY(step_in(s, at, path, from, to, err));
        from = to + 1;
    }
    return SL_OK;
}

sl_rc sl_place_find(struct sl_shelf *s, const char *path, bool make, struct sl_place *ret,
                    struct sl_err *err)
{
    const char *slash = strrchr(path, '/');
    size_t len = slash != NULL ? (size_t)(slash - path) : 0;

    *ret = (struct sl_place){ .shelf = s, .opened = -1, .leaf = slash != NULL ? slash + 1 : path };
    assert(ret->leaf[0] != '\0' && path[0] != '/');
    if (len == 0)
        return SL_OK;
    if (!make || is_known(s, path, len)) {
        ret->opened = open_folder(s, s->dir, path, len);
        if (ret->opened >= 0)
            return SL_OK;
        if (!make || errno != ENOENT)
            return folder_trouble(s, path, len, err);
    }
    return make_folder(s, ret, path, len, err);
}

sl_rc sl_shelf_make_folder(struct sl_shelf *s, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(place) at = { .shelf = s, .opened = -1 };

    return make_folder(s, &at, path, strlen(path), err);
}

sl_rc sl_shelf_make_folders(struct sl_shelf *s, const char *path, const char *const *names,
                            size_t count, struct sl_err *err)
{
    SL_AUTO_CLEAR(place) at = { .shelf = s, .opened = -1 };
    char above[SL_PATH_MAX];

    int len = snprintf(above, sizeof above, "%s/", path);
    assert(count > 0 && len > 0 && (size_t)len < sizeof above);
    SL_TRY(make_folder(s, &at, path, strlen(path), err));
    for (size_t i = 0; i < count; i++)
        if (s->os->mkdirat(s->os->self, sl_place_dir(&at), names[i], 0700) != 0 && errno != EEXIST)
            return folder_trouble(s, names[i], strlen(names[i]), err);
    SL_TRY(sl_place_sync(&at, names[0], err));
    for (size_t i = 0; i < count; i++)
        remember_inner(s, above, (size_t)len, names[i]);
    return SL_OK;
}
