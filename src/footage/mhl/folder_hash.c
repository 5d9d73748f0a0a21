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

static void give_up(struct sl_mhl_folders *f, struct sl_mhl_folder *in, int kind)
{
    f->held -= (in->content[kind].count + in->structure[kind].count) *
               sl_hash_bytes((enum sl_trade_hash)kind);
    sl_sorted_clear(&in->content[kind]);
    sl_sorted_clear(&in->structure[kind]);
    in->lacks |= SL_HASH_BIT(kind);
}

static sl_rc keep(struct sl_mhl_folders *f, struct sl_sorted *list, struct sl_view digest,
                  struct sl_err *err)
{
    if (f->held + digest.len > SL_MHL_CHILDREN_BYTES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("too many files in these folders to write a checksum manifest (MHL): more "
                         "than %zu MiB of hashes"),
                       SL_MHL_CHILDREN_BYTES_MAX >> 20);
    SL_TRY(sl_sorted_add(list, digest, err));
    f->held += digest.len;
    return SL_OK;
}

sl_rc sl_mhl_folders_child(struct sl_mhl_folders *f, struct sl_view name,
                           const struct sl_digests *content, const struct sl_digests *structure,
                           struct sl_err *err)
{
    struct sl_mhl_folder *in = &f->open[f->count - 1];
    unsigned has = content->have & structure->have;

    in->children++;
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        unsigned bytes = sl_hash_bytes((enum sl_trade_hash)k);
        struct sl_digests named;
        if ((f->hashes & ~in->lacks & SL_HASH_BIT(k)) == 0)
            continue;
        bool full = f->may_lack && f->held + (size_t)2 * bytes > SL_MHL_CHILDREN_BYTES_MAX;
        if ((has & SL_HASH_BIT(k)) == 0 || full) {
            give_up(f, in, k);
            continue;
        }
        SL_TRY(sl_digest_set_start(f->set, SL_HASH_BIT(k), err));
        sl_digest_set_put(f->set, name);
        sl_digest_set_put(f->set, (struct sl_view){ structure->at[k], bytes });
        sl_digest_set_end(f->set, &named);
        SL_TRY(keep(f, &in->content[k], (struct sl_view){ content->at[k], bytes }, err));
        SL_TRY(keep(f, &in->structure[k], (struct sl_view){ named.at[k], bytes }, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_folders_open(struct sl_mhl_folders *f, size_t path_bytes, int64_t mtime_s,
                          struct sl_err *err)
{
    struct sl_mhl_folder one = { .path_bytes = path_bytes, .mtime_s = mtime_s };
    void *at = f->open;

    SL_TRY(sl_grow(&at, f->count, &f->room, sizeof *f->open, err));
    f->open = at;
    for (int k = 0; k < SL_HASH_COUNT; k++)
        one.content[k].aside = one.structure[k].aside = f->aside;
    f->open[f->count++] = one;
    return SL_OK;
}

static sl_rc hash_of_list(struct sl_mhl_folders *f, enum sl_trade_hash kind, struct sl_sorted *list,
                          struct sl_digests *ret, struct sl_err *err)
{
    unsigned bytes = sl_hash_bytes(kind);
    struct sl_digests out;

    SL_TRY(sl_digest_set_start(f->set, SL_HASH_BIT(kind), err));
    for (size_t i = 0; i < list->count; i++) {
        struct sl_view digest;
        SL_TRY(sl_sorted_next(list, &digest, err));
        sl_digest_set_put(f->set, digest);
    }
    sl_digest_set_end(f->set, &out);
    memcpy(ret->at[kind], out.at[kind], bytes);
    ret->have |= SL_HASH_BIT(kind);
    return SL_OK;
}

static void drop(struct sl_mhl_folders *f, struct sl_mhl_folder *one)
{
    for (int k = 0; k < SL_HASH_COUNT; k++)
        give_up(f, one, k);
}

sl_rc sl_mhl_folders_close(struct sl_mhl_folders *f, struct sl_mhl_roots *ret, struct sl_err *err)
{
    struct sl_mhl_folder *in = &f->open[f->count - 1];

    *ret = (struct sl_mhl_roots){ 0 };
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        if ((f->hashes & ~in->lacks & SL_HASH_BIT(k)) == 0)
            continue;
        SL_TRY(hash_of_list(f, (enum sl_trade_hash)k, &in->content[k], &ret->content, err));
        SL_TRY(hash_of_list(f, (enum sl_trade_hash)k, &in->structure[k], &ret->structure, err));
    }
    drop(f, in);
    f->count--;
    return SL_OK;
}

void sl_mhl_folders_clear(struct sl_mhl_folders *f)
{
    while (f->count > 0)
        drop(f, &f->open[--f->count]);
    free(f->open);
    f->open = NULL;
    sl_digest_set_free(f->set);
    f->set = NULL;
}
