/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out what else would be destroyed with the stick that holds a key folder.
 */
#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "entrust/internal.h"
#include "user_files/ancestors.h"

#define NAMES_PER_CALL 16u
#define LEVELS_MAX     4u /* as deep as the app looks for keys */

struct stick {
    struct stat key_folder, top;
    struct sl_fd dir; /* of the top */
};

static sl_rc note_top(void *ctx, const struct sl_ancestor *at, struct sl_err *)
{
    struct stick *stick = ctx;
    const struct sl_os *os = stick->dir.os;

    if (at->depth == 0)
        stick->key_folder = at->st;
    if (at->depth == 0 || at->is_portable) {
        sl_fd_clear(&stick->dir);
        stick->dir =
            (struct sl_fd){ os, os->open(os->self, at->fd, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
        stick->top = at->st;
    }
    return SL_OK;
}

static void stick_clear(struct stick *stick)
{
    sl_fd_clear(&stick->dir);
}
#define AUTO_STICK __attribute__((cleanup(stick_clear))) struct stick

static sl_rc open_stick(const struct sl_os *os, const char *key_folder, struct stick *ret,
                        struct sl_err *err)
{
    SL_TRY(sl_ancestors_each(os, key_folder, note_top, ret, err));
    return ret->dir.fd >= 0
               ? SL_OK
               : sl_fail_errno(err, _("cannot examine '%s'"), sl_printable(key_folder).text);
}

struct containment {
    const struct stat *top;
    bool *found;
};

static sl_rc note_if_top(void *ctx, const struct sl_ancestor *at, struct sl_err *)
{
    const struct containment *search = ctx;

    *search->found |= sl_ancestors_is_same_file(&at->st, search->top);
    return SL_OK;
}

sl_rc sl_stick_contains(const struct sl_os *os, const char *key_folder, const char *path, bool *ret,
                        struct sl_err *err)
{
    AUTO_STICK stick = { .dir = { os, -1 } };

    *ret = false;
    SL_TRY(open_stick(os, key_folder, &stick, err));
    return sl_ancestors_each(os, path, note_if_top, &(struct containment){ &stick.top, ret }, err);
}

static bool is_key_name(const char *name, bool is_own_folder)
{
    const char *extension = strrchr(name, '.');

    return (extension != NULL && strcasecmp(extension, ".kit") == 0) ||
           (!is_own_folder && strcmp(name, "productions") == 0);
}

/* `path` names the open folder, and is extended while the search goes down. */
/* NOLINTNEXTLINE(misc-no-recursion): LEVELS_MAX limits the depth */
static sl_rc search_folder(const struct stick *stick, int dir, unsigned level,
                           char path[SL_PATH_MAX + 1], bool *found, struct sl_err *err)
{
    const struct sl_os *os = stick->dir.os;
    const size_t len = strlen(path);
    struct sl_os_entry names[NAMES_PER_CALL];
    struct stat st;
    ssize_t count = os->fstat(os->self, dir, &st);

    while (count >= 0 && (count = os->list(os->self, dir, names, NAMES_PER_CALL)) > 0)
        for (ssize_t i = 0; i < count; i++) {
            const char *name = names[i].name;
            if (strchr(".$", name[0]) != NULL)
                continue;
            (void)snprintf(path + len, SL_PATH_MAX + 1 - len, "%s%s", len > 0 ? "/" : "", name);
            *found = is_key_name(name, sl_ancestors_is_same_file(&st, &stick->key_folder));
            if (!*found && level + 1 < LEVELS_MAX && strcmp(name, "productions") != 0 &&
                (names[i].type == DT_DIR || names[i].type == DT_UNKNOWN)) {
                SL_AUTO_FD below = { os, os->open(os->self, dir, name,
                                                  O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0) };
                if (below.fd >= 0)
                    SL_TRY(search_folder(stick, below.fd, level + 1, path, found, err));
            }
            if (*found)
                return SL_OK;
        }
    path[len] = '\0';
    /* Systems and browsers refuse their own folders on a disk with various errors. */
    return count == 0 || level > 0 ? SL_OK : sl_fail_errno(err, _("cannot examine '%s'"), ".");
}

sl_rc sl_stick_find_other_key(const struct sl_os *os, const char *key_folder,
                              char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    AUTO_STICK stick = { .dir = { os, -1 } };
    bool found = false;

    ret[0] = '\0';
    SL_TRY(open_stick(os, key_folder, &stick, err));
    return search_folder(&stick, stick.dir.fd, 0, ret, &found, err);
}
