/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the complete roll for an incomplete one. A card that could be read only in part is
 * offloaded again, and then has two rolls, A001 and A001~2. A user who types A001 means the card,
 * so this looks for the roll that has all of A001 plus the rest.
 */
#include "select/complete_roll.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "select/restore_setup.h"

#define FILES_MAX (1u << 20)

struct roll_content {
    uint64_t *files; /* for each file, a hash of its path and content */
    size_t count, capacity;
    bool incomplete; /* Some data could not be read, or the roll has more than FILES_MAX files. */
};

static sl_rc add_file_hash(void *ctx, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct roll_content *content = ctx;
    void *at = content->files;
    uint8_t hash[SL_SHA256_BYTES];
    const struct sl_view both[] = { { line->sha256, sizeof line->sha256 },
                                    { line->path, line->path_bytes } };

    content->incomplete |=
        strcmp(line->generated_kind, SL_MANIFEST_PARTLY_READ) == 0 || content->count == FILES_MAX;
    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0' ||
        content->count == FILES_MAX)
        return SL_OK;
    sl_sha256_of_pieces(both, 2, hash);
    SL_TRY(sl_array_grow(&at, content->count, &content->capacity, sizeof *content->files, err));
    content->files = at;
    memcpy(&content->files[content->count++], hash, sizeof *content->files);
    return SL_OK;
}

static int compare_u64(const void *a, const void *b)
{
    const uint64_t *x = a, *y = b;

    return *x < *y ? -1 : *x > *y;
}

/* A roll whose manifests cannot all be read is marked as incomplete. */
static sl_rc collect_file_hashes(struct sl *sl, const struct sl_production *prod,
                                 struct sl_journal *j, const struct sl_roll *roll,
                                 struct roll_content *ret, struct sl_err *err)
{
    struct sl_restore_args args = sl_restore_setup_args(sl, prod, j, roll);
    struct sl_err cause = { 0 };

    sl_rc rc = sl_restore_list_files(&args, add_file_hash, ret, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    ret->incomplete |= rc != SL_OK || !roll->complete;
    if (ret->count > 0)
        qsort(ret->files, ret->count, sizeof *ret->files, compare_u64);
    return SL_OK;
}

static bool contains_all_files(const struct roll_content *superset,
                               const struct roll_content *subset)
{
    size_t at = 0;

    for (size_t i = 0; i < subset->count; i++) {
        while (at < superset->count && superset->files[at] < subset->files[i])
            at++;
        if (at == superset->count || superset->files[at] != subset->files[i])
            return false;
    }
    return true;
}

static bool is_complete_roll_of_same_name(const struct sl_roll *other, const struct sl_roll *roll)
{
    return other->index != roll->index && other->complete && !other->misread &&
           sl_journal_same_roll_name(other, roll);
}

sl_rc sl_complete_roll_find_for_partial_roll(struct sl *sl, const struct sl_production *prod,
                                             struct sl_journal *j, const struct sl_roll *roll,
                                             struct sl_roll *ret, struct sl_err *err)
{
    struct roll_content own = { 0 };
    sl_rc rc = SL_OK;
    bool own_is_read = false;

    const struct sl_view name = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };
    const size_t first = sl_journal_seek_roll(j, roll->locker, name, false);

    *ret = *roll;
    for (size_t i = sl_journal_seek_roll(j, roll->locker, name, true);
         i-- > first && ret->index == roll->index && rc == SL_OK;) {
        const struct sl_roll candidate = sl_journal_roll_at(j, i);
        struct roll_content other = { 0 };
        if (!is_complete_roll_of_same_name(&candidate, roll))
            continue;
        if (!own_is_read)
            rc = collect_file_hashes(sl, prod, j, roll, &own, err);
        own_is_read = true;
        if (!own.incomplete)
            break;
        if (rc == SL_OK)
            rc = collect_file_hashes(sl, prod, j, &candidate, &other, err);
        if (rc == SL_OK && !other.incomplete && contains_all_files(&other, &own))
            *ret = candidate;
        free(other.files);
    }
    free(own.files);
    return sl_journal_final_status(j, rc, err);
}
