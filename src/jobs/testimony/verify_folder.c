/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Step 1 of `testimony verify`: accounts for every file and folder name in an export. It also opens
 * files and reports findings for the other steps.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/library_state.h"
#include "testimony/verify.h"

#define PATH_TEXT   (SL_EXPORT_PATH_TEXT + SL_NAME_READ_MAX + 1)
#define PIECE_BYTES 4096u
#define USUAL       "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._/-"

/* ---- findings ---- */

static sl_rc report(struct sl_verifying *v, const char *path, enum sl_record_result result,
                    const char *reason, struct sl_err *err)
{
    char shown[PATH_TEXT];

    /* Escaping control characters is not enough: a name could still imitate a result. */
    (void)snprintf(shown, sizeof shown, "%s", path);
    for (char *at = shown; *at != '\0'; at++)
        if (strchr(USUAL, *at) == NULL)
            *at = '?';
    const struct sl_record_finding finding = {
        .path = shown, .result = result, .reason = reason, .statement = ""
    };
    return v->each(v->who, &finding, err);
}

sl_rc sl_verify_wrong(struct sl_verifying *v, const char *path, const char *reason,
                      struct sl_err *err)
{
    v->result->wrong++;
    return report(v, path, SL_RECORD_WRONG, reason, err);
}

sl_rc sl_verify_unproved(struct sl_verifying *v, const char *path, const char *reason,
                         struct sl_err *err)
{
    v->result->unproved++;
    return report(v, path, SL_RECORD_UNPROVED, reason, err);
}

sl_rc sl_verify_follows(struct sl_verifying *v, unsigned *last, unsigned number, const char *path,
                        struct sl_err *err)
{
    const bool gap = number > *last + 1;

    *last = number;
    return gap ? sl_verify_wrong(v, path, _("the number before it is missing"), err) : SL_OK;
}

/* ---- files ---- */

int sl_verify_open(const struct sl_verifying *v, const char *path)
{
    const struct sl_os *os = v->top.os;
    struct stat st;

    if (os->fstatat(os->self, v->top.fd, path, &st) != 0 || !S_ISREG(st.st_mode))
        return -1;
    return os->open(os->self, v->top.fd, path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0);
}

sl_rc sl_verify_read(const struct sl_verifying *v, const char *path, struct sl_buf *ret,
                     struct sl_err *err)
{
    SL_AUTO_FD file = { v->top.os, sl_verify_open(v, path) };
    uint8_t piece[PIECE_BYTES];

    if (file.fd < 0)
        return SL_E_MISSING;
    for (;;) {
        const ssize_t got = sl_os_pread_all(file.os, file.fd, piece, sizeof piece, (off_t)ret->len);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read '%s'"), path);
        if (got == 0)
            return SL_OK;
        if ((size_t)got > ret->limit - ret->len)
            return SL_E_BROKEN;
        SL_TRY(sl_buf_put(ret, (struct sl_view){ piece, (size_t)got }, err));
    }
}

/* ---- names ---- */

static bool exists(const struct sl_fd *folder, const char *name)
{
    struct stat st;

    return folder->os->fstatat(folder->os->self, folder->fd, name, &st) == 0;
}

/* macOS keeps the attributes of NAME in ._NAME where the file system has no place for them. */
static bool is_from_a_file_manager(const struct sl_fd *folder, const char *name)
{
    if (strncmp(name, "._", 2) == 0 && name[strspn(name, USUAL)] == '\0')
        return (name[2] != '.' || strcmp(name + 2, ".DS_Store") == 0) && exists(folder, name + 2);
    return strcmp(name, ".DS_Store") == 0 || strcmp(name, "Thumbs.db") == 0 ||
           strcmp(name, "desktop.ini") == 0;
}

static sl_rc keep_name(struct sl_verifying *v, const struct sl_export_name *name,
                       struct sl_err *err)
{
    void *at = v->names;

    if (name->kind == SL_EXPORT_OTHER)
        return SL_OK;
    SL_TRY(sl_grow(&at, v->name_count, &v->name_room, sizeof *v->names, err));
    v->names = at;
    v->names[v->name_count++] = *name;
    return SL_OK;
}

static sl_rc list_file(struct sl_verifying *v, const struct sl_fd *folder, const char *path,
                       const char *last_part, struct sl_err *err)
{
    const struct sl_export_name name = sl_export_name_of(path, false);

    if (name.kind == SL_EXPORT_UNSIGNED)
        return sl_verify_unproved(v, path, _("nobody has signed it"), err);
    if (name.kind == SL_EXPORT_ROOT)
        return sl_verify_unproved(v, path,
                                  _("a root certificate inside an export is never trusted"), err);
    if (name.kind == SL_EXPORT_INCOMPLETE) {
        v->result->incomplete = true;
        return sl_verify_unproved(v, path, _("the export calls itself incomplete"), err);
    }
    if (name.kind != SL_EXPORT_UNKNOWN)
        return keep_name(v, &name, err);
    if (is_from_a_file_manager(folder, last_part))
        return sl_verify_unproved(
            v, path, _("not part of the export; macOS and Windows add files of this name"), err);
    return sl_verify_wrong(v, path, _("no export has a file of this name"), err);
}

/* The pattern of names bounds the depth at three. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static sl_rc list_folder(struct sl_verifying *v, const struct sl_fd *folder, const char *above,
                         struct sl_err *err)
{
    const struct sl_os *os = folder->os;
    struct sl_os_entry entry;
    char path[PATH_TEXT];
    ssize_t got = 0;

    while ((got = os->list(os->self, folder->fd, &entry, 1)) > 0) {
        SL_AUTO_FD inner = { os, -1 };
        struct stat st = { 0 };

        SL_TRY(sl_go_on(v->sl, err));
        (void)snprintf(path, sizeof path, "%.*s%s%s", (int)SL_EXPORT_PATH_TEXT - 1, above,
                       above[0] != '\0' ? "/" : "", entry.name);
        if (os->fstatat(os->self, folder->fd, entry.name, &st) == 0 &&
            (S_ISREG(st.st_mode) || S_ISDIR(st.st_mode)))
            inner.fd = os->open(os->self, folder->fd, entry.name,
                                O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0);
        if (inner.fd < 0) {
            SL_TRY(sl_verify_wrong(v, path, _("it is a link or a special file, or cannot be read"),
                                   err));
        } else if (S_ISREG(st.st_mode)) {
            if (v->roots_file.st_mode != 0 && st.st_dev == v->roots_file.st_dev &&
                st.st_ino == v->roots_file.st_ino)
                return sl_fail(err, SL_E_USAGE,
                               _("the file of root certificates comes from the export itself, so "
                                 "it cannot be trusted\n"
                                 "  get the certificates from the timestamp authorities"));
            SL_TRY(list_file(v, folder, path, entry.name, err));
        } else {
            const struct sl_export_name name = sl_export_name_of(path, true);
            if (name.kind == SL_EXPORT_UNKNOWN) {
                SL_TRY(sl_verify_wrong(v, path, _("no export has a folder of this name"), err));
                continue;
            }
            SL_TRY(keep_name(v, &name, err));
            SL_TRY(list_folder(v, &inner, path, err));
        }
    }
    return got == 0 ? SL_OK : sl_fail_errno(err, _("a folder of the export cannot be listed"));
}

static int by_place(const void *a, const void *b)
{
    const struct sl_export_name *x = a, *y = b;

    if ((x->kind <= SL_EXPORT_REPLY) != (y->kind <= SL_EXPORT_REPLY))
        return x->kind <= SL_EXPORT_REPLY ? -1 : 1;
    if (x->number != y->number)
        return x->number < y->number ? -1 : 1;
    if (x->index != y->index)
        return x->index < y->index ? -1 : 1;
    return strcmp(x->item, y->item); /* a folder has none, and so comes first */
}

sl_rc sl_verify_names(struct sl_verifying *v, struct sl_err *err)
{
    static const char *const ALWAYS[] = { "index.html", "table.csv" };

    SL_TRY(list_folder(v, &v->top, "", err));
    for (size_t i = 0; i < sizeof ALWAYS / sizeof *ALWAYS; i++)
        if (!exists(&v->top, ALWAYS[i]))
            SL_TRY(sl_verify_wrong(v, ALWAYS[i], _("it is missing"), err));
    if (v->name_count > 0)
        qsort(v->names, v->name_count, sizeof *v->names, by_place);
    return SL_OK;
}
