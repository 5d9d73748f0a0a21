/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects the limits of FAT and exFAT destinations, as formatted by Windows and cameras: no names
 * with ':' or a final dot, no names that differ only by case, and on FAT no file over 4 GiB.
 * other_names.c replaces the first kind of name. The other files are reported before anything is
 * written, so that the user can choose another disk. dest_case.c handles existing files.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/amount.h"
#include "base/message.h"
#include "restore/internal.h"

/* ---- detecting the destination's file system ---- */

/* FAT can be recognised because it rounds modification times to two seconds. */
static bool has_two_second_mtimes(const struct restore *r, int fd)
{
    const struct timespec odd[2] = { { 1000000001, 0 }, { 1000000001, 0 } };
    struct stat st;

    return r->os->futimens(r->os->self, fd, odd) == 0 && r->os->fstat(r->os->self, fd, &st) == 0 &&
           st.st_mtim.tv_sec == 1000000000;
}

/* Finds the limits by creating test files, because no system call reports them for a FUSE file
 * system. */
static void detect_fat_limits_by_test_files(struct restore *r)
{
    static const char name_with_colon[] = "a:b", plain[] = "a";
    const struct sl_os *os = r->os;
    SL_AUTO_FD fd = { os, sl_restore_open_beneath(r, r->temp_dir.fd, name_with_colon,
                                                  O_RDWR | O_CREAT | O_EXCL) };

    r->restricts_names = fd.fd < 0 && (errno == EINVAL || errno == ENOENT);
    (void)os->unlinkat(os->self, r->temp_dir.fd, name_with_colon, 0);
    if (!r->restricts_names)
        return;
    fd.fd = sl_restore_open_beneath(r, r->temp_dir.fd, plain, O_RDWR | O_CREAT | O_EXCL);
    r->is_fat = fd.fd >= 0 && has_two_second_mtimes(r, fd.fd);
    (void)os->unlinkat(os->self, r->temp_dir.fd, plain, 0);
}

sl_rc sl_restore_probe_dest_limits(struct restore *r, struct sl_err *err)
{
    struct sl_os_space space = { 0 };

    r->in_browser =
        r->os->space(r->os->self, r->dest.fd, &space) == 0 && space.in_browser && !space.in_memory;
    r->windows = space.windows;
    if (r->windows) {
        r->is_fat = space.cluster_bytes > 0 && !space.has_upcase_table;
        return SL_OK;
    }
    if (!r->in_browser) {
        detect_fat_limits_by_test_files(r);
        return SL_OK;
    }
    r->allowed_names = calloc(ALLOWED_NAME_SLOTS, sizeof *r->allowed_names);
    return sl_check_alloc(r->allowed_names, err);
}

/* ---- checking one file against the size limit of FAT ---- */

sl_rc sl_restore_check_fat_size_limit(const struct restore *r, const struct plan_line *l,
                                      struct sl_err *err)
{
    if (r->is_fat && l->type == SL_MANIFEST_FILE && l->size > UINT32_MAX)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("file-too-large"),
                          _("the file is %s, but FAT allows at most 4 GiB per file"),
                          sl_amount_format_bytes(l->size).text);
    return SL_OK;
}

/* ---- finding, in advance, the roll's files that the destination cannot store ---- */

/* When these rows are sorted, paths that differ only in case become neighbours. */
struct path_row {
    uint8_t caseless_hash[SL_SHA256_BYTES]; /* hash of the path in lower case */
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
};

struct unstorable_files {
    uint64_t count;
    char first_path[DISPLAY_PATH_TEXT];
    /* Filled only if the disk ignores case. Each item is a struct path_row, up to the end of its
     * path. */
    struct sl_external_sort names;
};

static void count_unstorable_file(struct unstorable_files *f, const char *path)
{
    if (f->count++ == 0)
        (void)sl_restore_display_path(path, f->first_path);
}

static sl_rc remember_for_case_check(struct unstorable_files *f, const char *path,
                                     struct sl_err *err)
{
    const size_t len = strlen(path);
    struct path_row row;

    for (size_t i = 0; i < len; i++)
        row.path[i] = (char)(path[i] >= 'A' && path[i] <= 'Z' ? path[i] - 'A' + 'a' : path[i]);
    sl_sha256_of((struct sl_view){ (const uint8_t *)row.path, len }, row.caseless_hash);
    memcpy(row.path, path, len + 1);
    return sl_external_sort_add(
        &f->names, (struct sl_view){ (const uint8_t *)&row, sizeof row.caseless_hash + len + 1 },
        err);
}

static sl_rc find_unstorable_in_plan(const struct restore *r, struct unstorable_files *f,
                                     struct sl_err *err)
{
    for (size_t i = 0; i < r->plan->count; i++) {
        const struct plan_line *l = &r->plan->lines[i];
        struct sl_view name = sl_restore_line_path(r->plan, l);
        char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
        if (l->until < l->size || !sl_restore_wants_path(r, name) ||
            sl_restore_skips_generated(r, l) || sl_restore_is_replaced_by_generated(r, l) ||
            sl_restore_dest_path(r, name, path, sizeof path, NULL) != SL_OK)
            continue;
        if (sl_restore_check_fat_size_limit(r, l, NULL) != SL_OK)
            count_unstorable_file(f, path);
        else if (r->ignores_case)
            SL_TRY(remember_for_case_check(f, path, err));
    }
    return SL_OK;
}

static sl_rc count_case_collisions(struct unstorable_files *f, struct sl_err *err)
{
    struct path_row previous = { 0 };

    for (size_t left = f->names.count; left > 0; left--) {
        struct sl_view next;
        SL_TRY(sl_external_sort_next(&f->names, &next, err));
        const char *path = (const char *)next.at + sizeof previous.caseless_hash;
        if (memcmp(previous.caseless_hash, next.at, sizeof previous.caseless_hash) == 0 &&
            strcmp(previous.path, path) != 0)
            count_unstorable_file(f, path);
        memcpy(&previous, next.at, next.len);
    }
    return SL_OK;
}

static void warn_of_unstorable_files(const struct restore *r, const struct unstorable_files *f)
{
    sl_reporter_warn(
        r->args->reporter,
        SL_TAG(r->windows ? "file-too-large" : "name-not-storable", .file = f->first_path),
        r->windows ? _("%ju files of roll '%s', such as '%s', are too large for this disk: they "
                       "are skipped, and the rest is restored\n"
                       "  a disk formatted as exFAT or NTFS can store all of them")
                   : _("this disk cannot store %ju names or files of roll '%s', such as '%s': they "
                       "are skipped, and the rest is restored\n"
                       "  a disk formatted as ext4 can store all of them"),
        (uintmax_t)f->count, r->args->roll->name, f->first_path);
}

sl_rc sl_restore_warn_of_unstorable(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;
    struct unstorable_files f = { .names.spill = r->folders.spill };
    sl_rc rc = SL_OK;

    if (!r->is_fat && (!r->ignores_case || r->windows))
        return SL_OK;
    for (size_t i = 0; rc == SL_OK && i < roll->part_count; i++) {
        rc = sl_reporter_check_cancelled(r->args->reporter, err);
        if (rc == SL_OK && /* An unreadable part is reported later. */
            sl_restore_plan_load_part(r, i, NULL) == SL_OK)
            rc = find_unstorable_in_plan(r, &f, err);
    }
    if (rc == SL_OK)
        rc = count_case_collisions(&f, err);
    if (rc == SL_OK && f.count > 0)
        warn_of_unstorable_files(r, &f);
    sl_external_sort_clear(&f.names);
    return rc;
}
