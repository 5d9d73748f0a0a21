/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds names that differ only in case ("twins"), which Windows cannot store in one folder. The
 * first in byte order keeps its name, and other_names.c changes the others. The whole roll is
 * examined, so a file gets the same name whichever part of the roll is restored. `r->twins` holds
 * the sorted hashes of the paths to change.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"
#include "text/upper_case.h"

#define PATH_TEXT (SL_PATH_MAX + SL_ALIAS_MAX + 32)

struct row {
    uint8_t key[SL_SHA256_BYTES]; /* twins have the same */
    char path[PATH_TEXT];
};

static int compare(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

bool sl_twins_has(const struct restore *r, struct sl_view path)
{
    uint8_t hash[SL_SHA256_BYTES];

    if (r->twins.len == 0)
        return false;
    sl_sha256_of(path, hash);
    return bsearch(hash, r->twins.at, r->twins.len / sizeof hash, sizeof hash, compare) != NULL;
}

static sl_rc add_twin(struct restore *r, struct sl_view path, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(path, hash);
    return sl_buf_put(&r->twins, (struct sl_view){ hash, sizeof hash }, err);
}

/* Only the last name is folded, because twin folders become separate folders. */
static void make_key(struct row *row)
{
    const char *slash = strrchr(row->path, '/'), *name = slash != NULL ? slash + 1 : row->path;
    uint32_t upper[PATH_TEXT];
    size_t count = 0;

    for (struct sl_view rest = sl_view_of(name); rest.len > 0;) {
        size_t bytes = 0;
        const uint32_t point = sl_utf8_point(rest, &bytes);
        upper[count++] = bytes > 0 ? sl_upper_case(point) : UINT32_MAX;
        bytes = bytes > 0 ? bytes : 1;
        rest = (struct sl_view){ rest.at + bytes, rest.len - bytes };
    }
    const struct sl_view both[] = { { (const uint8_t *)row->path, (size_t)(name - row->path) },
                                    { (const uint8_t *)upper, count * sizeof *upper } };
    sl_sha256_of_pieces(both, 2, row->key);
}

static sl_rc list_roll(struct restore *r, struct sl_sorted *rows, struct sl_err *err)
{
    struct row row;

    for (size_t part = 0; part < r->in->roll->part_count; part++) {
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        if (sl_plan_part(r, part, NULL) != SL_OK) /* reported when its turn comes */
            continue;
        for (size_t i = 0; i < r->plan->count; i++) {
            if (!sl_dest_own_path(r, sl_plan_path(r->plan, &r->plan->lines[i]), row.path,
                                  sizeof row.path))
                continue;
            make_key(&row);
            const size_t bytes = sizeof row.key + strlen(row.path) + 1;
            SL_TRY(sl_sorted_add(rows, (struct sl_view){ (const uint8_t *)&row, bytes }, err));
        }
    }
    return SL_OK;
}

static sl_rc find_in_roll(struct restore *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(sorted) rows = { .aside = r->folders.aside };
    struct row before = { 0 };

    SL_TRY(list_roll(r, &rows, err));
    for (size_t left = rows.count; left > 0; left--) {
        struct sl_view next;
        SL_TRY(sl_sorted_next(&rows, &next, err));
        const char *path = (const char *)next.at + sizeof before.key;
        if (compare(before.key, next.at) == 0 && strcmp(before.path, path) != 0)
            SL_TRY(add_twin(r, sl_view_of(path), err));
        memcpy(&before, next.at, next.len);
    }
    return SL_OK;
}

/* The rolls "A001" and "a001" are restored one after the other, so only the disk shows the twin.
 * `len` bytes of in->under name the folder of a locker or of the roll. */
static sl_rc find_on_disk(struct restore *r, size_t len, struct sl_err *err)
{
    char path[PATH_TEXT];
    const char *name = NULL;

    (void)snprintf(path, sizeof path, "%.*s", (int)len, r->in->under);
    const int up =
        sl_other_names(r, path, sizeof path) ? sl_dest_parent(r, path, false, &name) : -1;
    if (up < 0 || !sl_dest_is_other_case(r, up, name))
        return SL_OK;
    return add_twin(r, (struct sl_view){ (const uint8_t *)r->in->under, len }, err);
}

sl_rc sl_twins_find(struct restore *r, struct sl_err *err)
{
    const char *under = r->in->under;

    if (!r->windows)
        return SL_OK;
    r->twins = sl_buf_upto(SIZE_MAX / 2);
    if (under != NULL && strchr(under, '/') != NULL)
        SL_TRY(find_on_disk(r, strcspn(under, "/"), err));
    if (under != NULL)
        SL_TRY(find_on_disk(r, strlen(under), err));
    SL_TRY(find_in_roll(r, err));
    if (r->twins.len > 0)
        qsort(r->twins.at, r->twins.len / SL_SHA256_BYTES, SL_SHA256_BYTES, compare);
    return SL_OK;
}
