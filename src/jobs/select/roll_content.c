/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A whole file is recognised by a short hash of its path and content. A file that an interruption
 * has cut off has no hash of its content, so its size and time stand in for that.
 */
#include "select/roll_content.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/system_files.h"
#include "card/camera_index.h"
#include "card/card.h"
#include "crypto/derive.h"
#include "select/restore_setup.h"

#define KEYS_MAX       (2u << 20)
#define QUARTER_HOUR_S 900 /* a card's times depend on the computer's time zone */

void sl_roll_content_clear(struct sl_roll_content *content)
{
    free(content->needed.at);
    free(content->offered.at);
    *content = (struct sl_roll_content){ 0 };
}

static sl_rc append_key(struct sl_roll_keys *keys, const uint8_t hash[SL_SHA256_BYTES],
                        struct sl_err *err)
{
    void *at = keys->at;

    SL_TRY(sl_array_grow(&at, keys->count, &keys->capacity, sizeof *keys->at, err));
    keys->at = at;
    memcpy(&keys->at[keys->count++], hash, sizeof *keys->at);
    return SL_OK;
}

static sl_rc add_key(struct sl_roll_content *content, struct sl_view path, struct sl_view fact,
                     bool is_needed, struct sl_err *err)
{
    const struct sl_view pieces[] = { path, { (const uint8_t *)"", 1 }, fact };
    uint8_t hash[SL_SHA256_BYTES];

    content->is_listed &= content->offered.count < KEYS_MAX;
    if (!content->is_listed)
        return SL_OK;
    sl_sha256_of_pieces(pieces, 3, hash);
    SL_TRY(append_key(&content->offered, hash, err));
    return is_needed ? append_key(&content->needed, hash, err) : SL_OK;
}

static bool is_small_system_file(const struct sl_manifest_line *line)
{
    char path[SL_PATH_MAX + 1];

    (void)snprintf(path, sizeof path, "%.*s", (int)line->path_bytes, (const char *)line->path);
    return line->size < SL_CARD_CLIP_BYTES_MIN && sl_system_files_match_path(path);
}

/* A camera rewrites its index with each new clip, and a computer changes its own files on a card
 * that is merely inserted. Neither makes it another card. */
static sl_rc add_file(void *ctx, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct sl_roll_content *content = ctx;
    const struct sl_view path = { line->path, line->path_bytes };

    content->is_whole &= strcmp(line->generated_kind, SL_MANIFEST_PARTLY_READ) != 0;
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0' ||
        is_small_system_file(line))
        return SL_OK;
    if (sl_camera_is_index_file(path, line->size))
        return add_key(content, path, sl_view_of(""), true, err);
    const bool is_cut_off = sl_restore_is_fragment(line);
    const uint64_t stamp[] = { line->size, (uint64_t)line->mtime_s % QUARTER_HOUR_S };
    SL_TRY(add_key(content, path, (struct sl_view){ (const uint8_t *)stamp, sizeof stamp },
                   is_cut_off, err));
    return is_cut_off ? SL_OK
                      : add_key(content, path, (struct sl_view){ line->sha256, SL_SHA256_BYTES },
                                true, err);
}

static int compare_keys(const void *a, const void *b)
{
    const uint64_t *x = a, *y = b;

    return (*x > *y) - (*x < *y);
}

sl_rc sl_roll_content_read(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                           const struct sl_roll *roll, struct sl_roll_content *ret,
                           struct sl_err *err)
{
    struct sl_roll listed = *roll;
    const struct sl_restore_args args = sl_restore_setup_args(sl, prod, j, &listed);
    struct sl_err cause = { 0 };

    /* Only a roll that lacks parts is listed with the file that is cut off. */
    listed.lacks_parts = !roll->complete;
    *ret = (struct sl_roll_content){ .is_listed = true, .is_whole = roll->complete };
    const sl_rc rc = sl_restore_list_files_and_fragments(&args, add_file, ret, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    ret->is_listed &= rc == SL_OK;
    ret->is_whole &= ret->is_listed;
    if (ret->offered.count > 0)
        qsort(ret->offered.at, ret->offered.count, sizeof *ret->offered.at, compare_keys);
    return SL_OK;
}

/* A roll without files gives no sign that the later one is of the same card. */
bool sl_roll_content_replaces(const struct sl_roll_content *later,
                              const struct sl_roll_content *earlier)
{
    const struct sl_roll_keys *needed = &earlier->needed, *offered = &later->offered;

    if (!later->is_whole || !earlier->is_listed || needed->count == 0 || offered->count == 0)
        return false;
    for (size_t i = 0; i < needed->count; i++)
        if (bsearch(&needed->at[i], offered->at, offered->count, sizeof *offered->at,
                    compare_keys) == NULL)
            return false;
    return true;
}
