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
#include "base/path_probe.h"
#include "context/library_state.h"
#include "testimony/verify.h"

#define PATH_TEXT       (SL_VERIFY_NAME_TEXT + SL_NAME_READ_MAX + 1)
#define CHUNK_BYTES     4096u
#define SAFE_NAME_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._/-"

/* ---- Reporting findings ---- */

static sl_rc report_finding(struct sl_verify_state *v, const char *path,
                            enum sl_export_result result, const char *reason, struct sl_err *err)
{
    char safe_path[PATH_TEXT];

    /* Replace every unusual character. Escaping only control characters would let a file name
     * imitate a line of the results. */
    (void)snprintf(safe_path, sizeof safe_path, "%s", path);
    for (char *at = safe_path; *at != '\0'; at++)
        if (strchr(SAFE_NAME_CHARS, *at) == NULL)
            *at = '?';
    const struct sl_export_finding finding = {
        .path = safe_path, .result = result, .reason = reason, .statement = ""
    };
    return v->callback(v->ctx, &finding, err);
}

sl_rc sl_verify_report_wrong(struct sl_verify_state *v, const char *path, const char *reason,
                             struct sl_err *err)
{
    v->result->wrong++;
    return report_finding(v, path, SL_EXPORT_WRONG, reason, err);
}

sl_rc sl_verify_report_unverified(struct sl_verify_state *v, const char *path, const char *reason,
                                  struct sl_err *err)
{
    v->result->unverified++;
    return report_finding(v, path, SL_EXPORT_UNVERIFIED, reason, err);
}

sl_rc sl_verify_check_numbering(struct sl_verify_state *v, unsigned *last, unsigned number,
                                const char *path, struct sl_err *err)
{
    const bool gap = number > *last + 1;

    *last = number;
    return gap ? sl_verify_report_wrong(v, path, _("the number before it is missing"), err) : SL_OK;
}

/* ---- Reading the export's files ---- */

sl_rc sl_verify_open_file(const struct sl_verify_state *v, const char *path, int *ret,
                          struct sl_err *err)
{
    const struct sl_os *os = v->export_dir.os;
    struct stat st;

    SL_TRY(sl_path_stat(os, v->export_dir.fd, path, &st, err));
    if (!S_ISREG(st.st_mode))
        return SL_E_MISSING;
    *ret = os->open(os->self, v->export_dir.fd, path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0);
    return *ret >= 0 ? SL_OK : sl_fail_errno(err, _("cannot read '%s'"), path);
}

sl_rc sl_verify_read_file(const struct sl_verify_state *v, const char *path, struct sl_buf *ret,
                          struct sl_err *err)
{
    SL_AUTO_FD file = { v->export_dir.os, -1 };
    uint8_t chunk[CHUNK_BYTES];

    SL_TRY(sl_verify_open_file(v, path, &file.fd, err));
    for (;;) {
        const ssize_t got = sl_os_pread_all(file.os, file.fd, chunk, sizeof chunk, (off_t)ret->len);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read '%s'"), path);
        if (got == 0)
            return SL_OK;
        if ((size_t)got > ret->limit - ret->len)
            return SL_E_BROKEN;
        SL_TRY(sl_buf_put(ret, (struct sl_view){ chunk, (size_t)got }, err));
    }
}

/* ---- Checking the export's file names ---- */

/* macOS keeps the attributes of NAME in ._NAME where the file system has no place for them. */
static bool is_file_manager_metadata(const struct sl_fd *folder, const char *name)
{
    if (strncmp(name, "._", 2) == 0 && name[strspn(name, SAFE_NAME_CHARS)] == '\0')
        return (name[2] != '.' || strcmp(name + 2, ".DS_Store") == 0) &&
               !sl_path_is_absent(folder->os, folder->fd, name + 2);
    return strcmp(name, ".DS_Store") == 0 || strcmp(name, "Thumbs.db") == 0 ||
           strcmp(name, "desktop.ini") == 0;
}

static sl_rc add_export_name(struct sl_verify_state *v, const struct sl_verify_name *name,
                             struct sl_err *err)
{
    void *array = v->names;

    if (name->kind == SL_VERIFY_PATH_OTHER)
        return SL_OK;
    SL_TRY(sl_array_grow(&array, v->name_count, &v->name_capacity, sizeof *v->names, err));
    v->names = array;
    v->names[v->name_count++] = *name;
    return SL_OK;
}

static sl_rc visit_export_file(struct sl_verify_state *v, const struct sl_fd *folder,
                               const char *path, const char *base_name, struct sl_err *err)
{
    const struct sl_verify_name name = sl_verify_classify_path(path, false);

    if (name.kind == SL_VERIFY_PATH_UNSIGNED)
        return sl_verify_report_unverified(v, path, _("nobody has signed it"), err);
    if (name.kind == SL_VERIFY_PATH_ROOT)
        return sl_verify_report_unverified(
            v, path, _("a root certificate inside an export is never trusted"), err);
    if (name.kind == SL_VERIFY_PATH_INCOMPLETE) {
        v->result->incomplete = true;
        return sl_verify_report_unverified(v, path, _("the export calls itself incomplete"), err);
    }
    if (name.kind != SL_VERIFY_PATH_UNKNOWN)
        return add_export_name(v, &name, err);
    if (is_file_manager_metadata(folder, base_name))
        return sl_verify_report_unverified(
            v, path, _("not part of the export; macOS and Windows add files of this name"), err);
    return sl_verify_report_wrong(v, path, _("no export has a file of this name"), err);
}

/* The recursion is at most three levels deep, because only folders with valid names are entered. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static sl_rc scan_export_folder(struct sl_verify_state *v, const struct sl_fd *folder,
                                const char *folder_path, struct sl_err *err)
{
    const struct sl_os *os = folder->os;
    struct sl_os_entry entry;
    char path[PATH_TEXT];
    ssize_t got = 0;

    while ((got = os->list(os->self, folder->fd, &entry, 1)) > 0) {
        SL_AUTO_FD child = { os, -1 };
        struct stat st = { 0 };

        SL_TRY(sl_check_cancelled(v->sl, err));
        (void)snprintf(path, sizeof path, "%.*s%s%s", (int)SL_VERIFY_NAME_TEXT - 1, folder_path,
                       folder_path[0] != '\0' ? "/" : "", entry.name);
        if (os->fstatat(os->self, folder->fd, entry.name, &st) == 0 &&
            (S_ISREG(st.st_mode) || S_ISDIR(st.st_mode)))
            child.fd = os->open(os->self, folder->fd, entry.name,
                                O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0);
        if (child.fd < 0) {
            SL_TRY(sl_verify_report_wrong(
                v, path, _("it is a link or a special file, or cannot be read"), err));
        } else if (S_ISREG(st.st_mode)) {
            if (v->roots_file.st_mode != 0 && st.st_dev == v->roots_file.st_dev &&
                st.st_ino == v->roots_file.st_ino)
                return sl_fail(err, SL_E_USAGE,
                               _("the file of root certificates comes from the export itself, so "
                                 "it cannot be trusted\n"
                                 "  get the certificates from the timestamp authorities"));
            SL_TRY(visit_export_file(v, folder, path, entry.name, err));
        } else {
            const struct sl_verify_name name = sl_verify_classify_path(path, true);
            if (name.kind == SL_VERIFY_PATH_UNKNOWN) {
                SL_TRY(
                    sl_verify_report_wrong(v, path, _("no export has a folder of this name"), err));
                continue;
            }
            SL_TRY(add_export_name(v, &name, err));
            SL_TRY(scan_export_folder(v, &child, path, err));
        }
    }
    return got == 0 ? SL_OK : sl_fail_errno(err, _("a folder of the export cannot be listed"));
}

static int compare_pages_first_then_number(const void *a, const void *b)
{
    const struct sl_verify_name *x = a, *y = b;

    if ((x->kind <= SL_VERIFY_PATH_REPLY) != (y->kind <= SL_VERIFY_PATH_REPLY))
        return x->kind <= SL_VERIFY_PATH_REPLY ? -1 : 1;
    if (x->number != y->number)
        return x->number < y->number ? -1 : 1;
    if (x->index != y->index)
        return x->index < y->index ? -1 : 1;
    /* A folder's `item` is empty, so it sorts before its contents. */
    return strcmp(x->item, y->item);
}

sl_rc sl_verify_scan_folder(struct sl_verify_state *v, struct sl_err *err)
{
    static const char *const REQUIRED_FILES[] = { "index.html", "table.csv" };

    SL_TRY(scan_export_folder(v, &v->export_dir, "", err));
    for (size_t i = 0; i < sizeof REQUIRED_FILES / sizeof *REQUIRED_FILES; i++)
        if (sl_path_is_absent(v->export_dir.os, v->export_dir.fd, REQUIRED_FILES[i]))
            SL_TRY(sl_verify_report_wrong(v, REQUIRED_FILES[i], _("it is missing"), err));
    if (v->name_count > 0)
        qsort(v->names, v->name_count, sizeof *v->names, compare_pages_first_then_number);
    return SL_OK;
}
