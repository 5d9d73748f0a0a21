/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the two hashes of a folder (ASC MHL 1.0, appendix on directory hashes). The content hash
 * covers the sorted content hashes of its children. The structure hash covers one sorted hash per
 * child, of its name and its content hash (file) or structure hash (folder). Hashes are sorted by
 * their text, which for hex and C4 equals byte order.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/write_internal.h"

static void discard_child_digests(struct sl_mhl_folders *f, struct sl_mhl_folder *folder, int kind)
{
    f->digest_bytes -= (folder->content[kind].count + folder->structure[kind].count) *
                       sl_digest_kind_bytes((enum sl_digest_kind)kind);
    sl_external_sort_clear(&folder->content[kind]);
    sl_external_sort_clear(&folder->structure[kind]);
    folder->missing_hashes |= SL_HASH_BIT(kind);
}

static sl_rc store_child_digest(struct sl_mhl_folders *f, struct sl_external_sort *digests,
                                struct sl_view digest, struct sl_err *err)
{
    if (f->digest_bytes + digest.len > SL_MHL_CHILDREN_BYTES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("too many files in these folders to write a checksum manifest (MHL): more "
                         "than %zu MiB of hashes"),
                       SL_MHL_CHILDREN_BYTES_MAX >> 20);
    SL_TRY(sl_external_sort_add(digests, digest, err));
    f->digest_bytes += digest.len;
    return SL_OK;
}

sl_rc sl_mhl_folders_add_child_digests(struct sl_mhl_folders *f, struct sl_view name,
                                       const struct sl_digests *content,
                                       const struct sl_digests *structure, struct sl_err *err)
{
    struct sl_mhl_folder *folder = &f->open[f->count - 1];
    unsigned available = content->present & structure->present;

    folder->children++;
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        unsigned bytes = sl_digest_kind_bytes((enum sl_digest_kind)k);
        struct sl_digests with_name;
        if ((f->hashes & ~folder->missing_hashes & SL_HASH_BIT(k)) == 0)
            continue;
        bool full =
            f->may_omit_hashes && f->digest_bytes + (size_t)2 * bytes > SL_MHL_CHILDREN_BYTES_MAX;
        if ((available & SL_HASH_BIT(k)) == 0 || full) {
            discard_child_digests(f, folder, k);
            continue;
        }
        SL_TRY(sl_digest_set_start(f->set, SL_HASH_BIT(k), err));
        sl_digest_set_update(f->set, name);
        sl_digest_set_update(f->set, (struct sl_view){ structure->at[k], bytes });
        sl_digest_set_finish(f->set, &with_name);
        SL_TRY(store_child_digest(f, &folder->content[k], (struct sl_view){ content->at[k], bytes },
                                  err));
        SL_TRY(store_child_digest(f, &folder->structure[k],
                                  (struct sl_view){ with_name.at[k], bytes }, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_folders_push(struct sl_mhl_folders *f, size_t path_bytes, int64_t mtime_s,
                          struct sl_err *err)
{
    struct sl_mhl_folder folder = { .path_bytes = path_bytes, .mtime_s = mtime_s };
    void *at = f->open;

    SL_TRY(sl_array_grow(&at, f->count, &f->capacity, sizeof *f->open, err));
    f->open = at;
    for (int k = 0; k < SL_HASH_COUNT; k++)
        folder.content[k].spill = folder.structure[k].spill = f->spill;
    f->open[f->count++] = folder;
    return SL_OK;
}

static sl_rc hash_sorted_digests(struct sl_mhl_folders *f, enum sl_digest_kind kind,
                                 struct sl_external_sort *digests, struct sl_digests *ret,
                                 struct sl_err *err)
{
    unsigned bytes = sl_digest_kind_bytes(kind);
    struct sl_digests out;

    SL_TRY(sl_digest_set_start(f->set, SL_HASH_BIT(kind), err));
    for (size_t i = 0; i < digests->count; i++) {
        struct sl_view digest;
        SL_TRY(sl_external_sort_next(digests, &digest, err));
        sl_digest_set_update(f->set, digest);
    }
    sl_digest_set_finish(f->set, &out);
    memcpy(ret->at[kind], out.at[kind], bytes);
    ret->present |= SL_HASH_BIT(kind);
    return SL_OK;
}

static void discard_all_child_digests(struct sl_mhl_folders *f, struct sl_mhl_folder *folder)
{
    for (int k = 0; k < SL_HASH_COUNT; k++)
        discard_child_digests(f, folder, k);
}

sl_rc sl_mhl_folders_pop(struct sl_mhl_folders *f, struct sl_mhl_folder_hashes *ret,
                         struct sl_err *err)
{
    struct sl_mhl_folder *folder = &f->open[f->count - 1];

    *ret = (struct sl_mhl_folder_hashes){ 0 };
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        if ((f->hashes & ~folder->missing_hashes & SL_HASH_BIT(k)) == 0)
            continue;
        SL_TRY(hash_sorted_digests(f, (enum sl_digest_kind)k, &folder->content[k], &ret->content,
                                   err));
        SL_TRY(hash_sorted_digests(f, (enum sl_digest_kind)k, &folder->structure[k],
                                   &ret->structure, err));
    }
    discard_all_child_digests(f, folder);
    f->count--;
    return SL_OK;
}

void sl_mhl_folders_clear(struct sl_mhl_folders *f)
{
    while (f->count > 0)
        discard_all_child_digests(f, &f->open[--f->count]);
    free(f->open);
    f->open = NULL;
    sl_digest_set_free(f->set);
    f->set = NULL;
}
