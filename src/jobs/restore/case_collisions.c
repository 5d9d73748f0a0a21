/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds names that differ only in case, which Windows cannot store in one folder, or that would do
 * so once they are respelled for a browser. A name that needs no respelling wins, and then the
 * first in byte order; other_names.c gives the others a hash. The whole roll is examined, so a file
 * gets the same name whichever part of the roll is restored. `r->case_collisions` holds the sorted
 * hashes of the paths to change.
 */
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"
#include "text/text.h"
#include "text/upper_case.h"

#define PATH_TEXT (SL_PATH_MAX + SL_ALIAS_MAX + 32)

struct path_row {
    uint8_t key[SL_SHA256_BYTES]; /* equal for names in one folder that differ only in case */
    bool is_respelled;
    char path[PATH_TEXT];
};

static int compare_hashes(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

bool sl_restore_has_case_collision(const struct restore *r, struct sl_view path)
{
    uint8_t hash[SL_SHA256_BYTES];

    if (r->case_collisions.len == 0)
        return false;
    sl_sha256_of(path, hash);
    return bsearch(hash, r->case_collisions.at, r->case_collisions.len / sizeof hash, sizeof hash,
                   compare_hashes) != NULL;
}

static sl_rc remember_case_collision(struct restore *r, struct sl_view path, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(path, hash);
    return sl_buf_put(&r->case_collisions, (struct sl_view){ hash, sizeof hash }, err);
}

/* Only the last component of the path is converted to upper case. Folders that collide get
 * different names, so their contents cannot collide. */
static void compute_caseless_key(const struct restore *r, struct path_row *row)
{
    const char *slash = strrchr(row->path, '/'), *name = slash != NULL ? slash + 1 : row->path;
    uint32_t upper[PATH_TEXT];
    char respelled[PATH_TEXT];
    size_t count = 0;

    sl_text_file_name_for_browser(name, respelled);
    row->is_respelled = r->in_browser && strcmp(name, respelled) != 0;
    for (struct sl_view rest = sl_view_of(row->is_respelled ? respelled : name); rest.len > 0;) {
        size_t bytes = 0;
        const uint32_t point = sl_utf8_decode_char(rest, &bytes);
        upper[count++] = bytes > 0 ? sl_upper_case(point) : UINT32_MAX;
        bytes = bytes > 0 ? bytes : 1;
        rest = (struct sl_view){ rest.at + bytes, rest.len - bytes };
    }
    const struct sl_view both[] = { { (const uint8_t *)row->path, (size_t)(name - row->path) },
                                    { (const uint8_t *)upper, count * sizeof *upper } };
    sl_sha256_of_pieces(both, 2, row->key);
}

static sl_rc collect_roll_paths(struct restore *r, struct sl_external_sort *rows,
                                struct sl_err *err)
{
    struct path_row row;

    for (size_t part = 0; part < r->args->roll->part_count; part++) {
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        /* An unreadable part is reported later, when it is restored. */
        if (sl_restore_plan_load_part(r, part, NULL) != SL_OK)
            continue;
        for (size_t i = 0; i < r->plan->count; i++) {
            if (!sl_restore_dest_path_with_original_names(
                    r, sl_restore_line_path(r->plan, &r->plan->lines[i]), row.path,
                    sizeof row.path))
                continue;
            compute_caseless_key(r, &row);
            const size_t bytes = offsetof(struct path_row, path) + strlen(row.path) + 1;
            SL_TRY(
                sl_external_sort_add(rows, (struct sl_view){ (const uint8_t *)&row, bytes }, err));
        }
    }
    return SL_OK;
}

static sl_rc find_case_collisions_in_roll(struct restore *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(external_sort) rows = { .spill = r->folders.spill };
    struct path_row previous = { 0 }, row = { 0 };

    SL_TRY(collect_roll_paths(r, &rows, err));
    for (size_t left = rows.count; left > 0; left--) {
        struct sl_view next;
        SL_TRY(sl_external_sort_next(&rows, &next, err));
        memcpy(&row, next.at, next.len);
        if (compare_hashes(previous.key, row.key) == 0 && strcmp(previous.path, row.path) != 0 &&
            (r->windows || row.is_respelled))
            SL_TRY(remember_case_collision(r, sl_view_of(row.path), err));
        memcpy(&previous, next.at, next.len);
    }
    return SL_OK;
}

/* The rolls "A001" and "a001" are restored one after the other, so their collision can only be seen
 * on the disk. The first `len` bytes of args->subfolder name the folder of a locker or of the
 * roll. */
static sl_rc find_subfolder_case_collision(struct restore *r, size_t len, struct sl_err *err)
{
    char path[PATH_TEXT];
    const char *name = NULL;

    (void)snprintf(path, sizeof path, "%.*s", (int)len, r->args->subfolder);
    const int parent_fd = sl_restore_make_path_storable(r, path, sizeof path)
                              ? sl_restore_open_parent(r, path, false, &name)
                              : -1;
    if (parent_fd < 0 || !sl_restore_exists_in_other_case(r, parent_fd, name))
        return SL_OK;
    return remember_case_collision(r, (struct sl_view){ (const uint8_t *)r->args->subfolder, len },
                                   err);
}

sl_rc sl_restore_find_case_collisions(struct restore *r, struct sl_err *err)
{
    const char *subfolder = r->windows ? r->args->subfolder : NULL;

    if (!r->windows && !r->in_browser)
        return SL_OK;
    r->case_collisions = sl_buf_upto(SIZE_MAX / 2);
    if (subfolder != NULL && strchr(subfolder, '/') != NULL)
        SL_TRY(find_subfolder_case_collision(r, strcspn(subfolder, "/"), err));
    if (subfolder != NULL)
        SL_TRY(find_subfolder_case_collision(r, strlen(subfolder), err));
    SL_TRY(find_case_collisions_in_roll(r, err));
    if (r->case_collisions.len > 0)
        qsort(r->case_collisions.at, r->case_collisions.len / SL_SHA256_BYTES, SL_SHA256_BYTES,
              compare_hashes);
    return SL_OK;
}
