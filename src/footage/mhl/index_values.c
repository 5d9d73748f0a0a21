/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and compares the sizes and digests that manifests record for one entry of the MHL path
 * index, as a linked list with the newest first.
 */
#include <stddef.h>
#include <string.h>

#include "mhl/index_internal.h"
#include "mhl/text.h"

/* A value's kind is an enum sl_digest_kind or one of these: a file size, or an XXH64 in unknown
 * byte order (see SL_MHL_XXH64_ANY_ORDER). */
#define KIND_SIZE            SL_HASH_COUNT
#define KIND_XXH64_ANY_ORDER (SL_HASH_COUNT + 1)

/* Two different values of one kind already guarantee a mismatch, so storing more would only cost
 * time. */
#define VALUES_PER_KIND_MAX 2

/* In the index, `value` is only as long as its kind needs. */
struct value_node {
    uint32_t next, manifest, kind;
    uint8_t value[SL_HASH_BYTES_MAX];
};
#define NODE_HEADER_BYTES offsetof(struct value_node, value)

/* Returns the hash algorithm for a kind of value, or SL_HASH_COUNT for a size. */
static enum sl_digest_kind value_kind_to_digest_kind(uint32_t kind)
{
    return kind == KIND_XXH64_ANY_ORDER ? SL_HASH_XXH64 : (enum sl_digest_kind)kind;
}

static unsigned value_kind_to_digest_bit(uint32_t kind)
{
    return kind == KIND_SIZE ? 0 : SL_HASH_BIT(value_kind_to_digest_kind(kind));
}

static size_t value_length(uint32_t kind)
{
    return kind == KIND_SIZE ? sizeof(uint64_t)
                             : sl_digest_kind_bytes(value_kind_to_digest_kind(kind));
}

static bool value_matches(uint32_t kind, const uint8_t *recorded, const void *actual_value)
{
    uint8_t reversed[8];

    if (memcmp(recorded, actual_value, value_length(kind)) == 0)
        return true;
    if (kind != KIND_XXH64_ANY_ORDER)
        return false;
    sl_mhl_reverse_xxh64(recorded, reversed);
    return memcmp(reversed, actual_value, sizeof reversed) == 0;
}

static void read_value_node(const struct sl_mhl_index *idx, uint32_t at, struct value_node *ret)
{
    sl_paged_read(&idx->paths.bytes, at, ret, NODE_HEADER_BYTES);
    sl_paged_read(&idx->paths.bytes, at + NODE_HEADER_BYTES, ret->value, value_length(ret->kind));
}

/* ---- reading and comparing a file's recorded sizes and digests ---- */

static void read_manifest_name(const struct sl_mhl_index *idx, uint32_t manifest,
                               char ret[SL_NAME_MAX + 1])
{
    const size_t left = manifest != 0 ? idx->paths.bytes.len - manifest : 0;

    memset(ret, 0, SL_NAME_MAX + 1);
    sl_paged_read(&idx->paths.bytes, manifest, ret, left < SL_NAME_MAX ? left : SL_NAME_MAX);
}

struct sl_mhl_comparison sl_mhl_index_compare_entry(const struct sl_mhl_index *idx,
                                                    const struct sl_mhl_entry *entry,
                                                    const struct sl_digests *actual,
                                                    const uint64_t *size)
{
    struct sl_mhl_comparison ret = { 0 };
    struct value_node node;

    for (uint32_t next = entry->newest_value; next != 0; next = node.next) {
        read_value_node(idx, next, &node);
        const void *actual_value = node.kind == KIND_SIZE ? (const void *)size
                                   : (actual->present & value_kind_to_digest_bit(node.kind)) != 0
                                       ? actual->at[value_kind_to_digest_kind(node.kind)]
                                       : NULL;
        if (actual_value == NULL)
            continue;
        if (value_matches(node.kind, node.value, actual_value)) {
            ret.same |= node.kind != KIND_SIZE;
            continue;
        }
        /* The loop goes from newest to oldest, so the oldest mismatch is the one reported. */
        ret.differs = true;
        ret.kind = value_kind_to_digest_kind(node.kind);
        read_manifest_name(idx, node.manifest, ret.manifest);
    }
    return ret;
}

uint64_t sl_mhl_index_max_file_size(const struct sl_mhl_index *idx,
                                    const struct sl_mhl_entry *entry)
{
    uint64_t largest = 0, size = 0;
    struct value_node node;

    for (uint32_t next = entry->newest_value; next != 0; next = node.next) {
        read_value_node(idx, next, &node);
        if (node.kind == KIND_SIZE)
            memcpy(&size, node.value, sizeof size);
        largest = size > largest ? size : largest;
    }
    return largest;
}

/* Ranks the hashes for identifying a file. Those that an offload computes anyway rank highest.
 * XXH32 gets 0, because 32 bits are too few to identify a file. */
static unsigned hash_preference(enum sl_digest_kind kind)
{
    static const unsigned rank[SL_HASH_COUNT] = {
        [SL_HASH_SHA256] = 7, [SL_HASH_XXH128] = 6, [SL_HASH_C4] = 5,    [SL_HASH_SHA1] = 4,
        [SL_HASH_MD5] = 3,    [SL_HASH_XXH3] = 2,   [SL_HASH_XXH64] = 1,
    };

    return rank[kind];
}

bool sl_mhl_index_get_content_id(const struct sl_mhl_index *idx, const struct sl_mhl_entry *entry,
                                 struct sl_mhl_content_id *ret)
{
    /* The values are counted, because manifests may give two conflicting ones of a kind. */
    unsigned best_rank = 0, sizes = 0, same_kind = 0;
    struct value_node node;

    *ret = (struct sl_mhl_content_id){ 0 };
    for (uint32_t next = entry->newest_value; next != 0; next = node.next) {
        read_value_node(idx, next, &node);
        if (node.kind == KIND_SIZE) {
            memcpy(&ret->size, node.value, sizeof ret->size);
            sizes++;
            continue;
        }
        const unsigned node_rank = hash_preference(value_kind_to_digest_kind(node.kind));
        same_kind = node_rank > best_rank ? 1 : same_kind + (node_rank == best_rank);
        if (node_rank <= best_rank)
            continue;
        best_rank = node_rank;
        ret->kind = value_kind_to_digest_kind(node.kind);
        ret->any_byte_order = node.kind == KIND_XXH64_ANY_ORDER;
        memcpy(ret->digest, node.value, value_length(node.kind));
    }
    return sizes == 1 && best_rank > 0 && same_kind == 1;
}

/* ---- adding sizes and digests to an index entry ---- */

static sl_rc add_value_to_entry(struct sl_mhl_index *idx, struct sl_mhl_entry *entry, uint32_t kind,
                                uint32_t manifest, const void *value, struct sl_err *err)
{
    const size_t bytes = value_length(kind);
    unsigned same_kind = 0;
    struct value_node node;

    for (uint32_t next = entry->newest_value; next != 0; next = node.next) {
        read_value_node(idx, next, &node);
        if (node.kind == kind &&
            (++same_kind == VALUES_PER_KIND_MAX || memcmp(node.value, value, bytes) == 0))
            return SL_OK;
    }
    node = (struct value_node){ .next = entry->newest_value, .manifest = manifest, .kind = kind };
    memcpy(node.value, value, bytes);
    /* The entry's path was stored earlier, so the node's offset is never 0, which ends the list. */
    SL_TRY(sl_mhl_index_append_bytes(
        idx, (struct sl_view){ (const uint8_t *)&node, NODE_HEADER_BYTES + bytes },
        &entry->newest_value, err));
    entry->hash_mask |= value_kind_to_digest_bit(kind);
    idx->hash_mask |= value_kind_to_digest_bit(kind);
    return SL_OK;
}

static bool has_failed_digest(const struct sl_mhl_record *r)
{
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        if ((r->digests.present & SL_HASH_BIT(k)) != 0 && r->action[k] == SL_MHL_FAILED)
            return true;
    }
    return false;
}

/* If one digest is marked as failed, the whole record describes a damaged file, so none of its
 * values is stored. */
sl_rc sl_mhl_index_merge_record(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                                const struct sl_mhl_record *r, struct sl_err *err)
{
    bool failed = has_failed_digest(r);

    for (int k = 0; k < SL_HASH_COUNT && !failed; k++) {
        if ((r->digests.present & SL_HASH_BIT(k)) != 0)
            SL_TRY(add_value_to_entry(idx, entry,
                                      k == SL_HASH_XXH64 && r->any_byte_order ? KIND_XXH64_ANY_ORDER
                                                                              : (uint32_t)k,
                                      idx->manifest, r->digests.at[k], err));
    }
    if (r->has_size && !failed)
        SL_TRY(add_value_to_entry(idx, entry, KIND_SIZE, idx->manifest, &r->size, err));
    if (entry->manifest == 0 || idx->generation < entry->first_generation)
        entry->first_generation = idx->generation;
    entry->failed |= failed;
    entry->has_unparsed_hash |= r->unparsed_hashes != 0;
    entry->existence_only |= r->existence_only;
    entry->manifest = idx->manifest;
    if (r->digests.present != 0 && !failed)
        entry->hash_manifest = idx->manifest;
    if (idx->generation > entry->generation)
        entry->generation = idx->generation;
    return SL_OK;
}

sl_rc sl_mhl_index_copy_values(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                               const struct sl_mhl_entry *from, struct sl_err *err)
{
    struct value_node node;

    for (uint32_t next = from->newest_value; next != 0; next = node.next) {
        read_value_node(idx, next, &node);
        SL_TRY(add_value_to_entry(idx, entry, node.kind, node.manifest, node.value, err));
    }
    entry->failed |= from->failed;
    entry->has_unparsed_hash |= from->has_unparsed_hash;
    entry->existence_only |= from->existence_only;
    return SL_OK;
}

/* Handles a path whose file was renamed, and which the current manifest lists again with no new
 * value. If it repeats a digest, the file there is a copy and keeps all values. If it gives only a
 * size, which two clips may share, the digests are dropped. */
static sl_rc keep_only_size_if_unhashed(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                                        struct sl_err *err)
{
    struct value_node node;

    if (entry->obsolete || entry->hash_manifest == idx->manifest)
        return SL_OK;
    uint32_t next = entry->newest_value;
    entry->newest_value = 0;
    entry->hash_mask = 0;
    entry->existence_only = false;
    for (; next != 0; next = node.next) {
        read_value_node(idx, next, &node);
        if (node.kind == KIND_SIZE)
            SL_TRY(add_value_to_entry(idx, entry, KIND_SIZE, idx->manifest, node.value, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_index_detach_old_hashes(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                                     struct sl_mhl_entry *detached, struct sl_err *err)
{
    static const uint32_t none = 0;
    unsigned hash_mask = 0;
    uint32_t last = 0;
    struct value_node node;

    *detached = *entry;
    entry->obsolete = entry->manifest != idx->manifest;
    for (; detached->newest_value != 0; detached->newest_value = node.next) {
        read_value_node(idx, detached->newest_value, &node);
        if (node.manifest != idx->manifest)
            break;
        hash_mask |= value_kind_to_digest_bit(node.kind);
        last = detached->newest_value;
    }
    if (last == 0)
        return keep_only_size_if_unhashed(idx, entry, err);
    entry->hash_mask = hash_mask;
    sl_paged_write(&idx->paths.bytes, last + offsetof(struct value_node, next), &none, sizeof none);
    return SL_OK;
}
