/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The core of the MHL path index: looks up entries by path, and merges different spellings of one
 * file. Sizes and digests are in index_values.c, and renames are in index_renames.c.
 */
#include <string.h>

#include "base/message.h"
#include "mhl/index_internal.h"
#include "mhl/paths.h"

#define ENTRIES_MAX (1u << 20)
/* The limit on the bytes of paths and digests. Each path is stored with its length and its entry's
 * number. */
#define BYTES_MAX   (SL_MHL_INDEX_BYTES_MAX / 2 + 2 * sizeof(uint32_t) * ENTRIES_MAX)

struct sl_mhl_index sl_mhl_index_new(struct sl_pager *pager,
                                     const uint8_t key[SL_SIPHASH_KEY_BYTES])
{
    return (struct sl_mhl_index){ .paths = sl_mhl_hash_table_new(pager, key),
                                  .entries.pager = pager,
                                  .renames.pager = pager };
}

void sl_mhl_index_clear(struct sl_mhl_index *idx)
{
    sl_mhl_hash_table_clear(&idx->paths);
    sl_paged_clear(&idx->entries);
    sl_paged_clear(&idx->renames);
    *idx = sl_mhl_index_new(idx->entries.pager, idx->paths.key);
}

/* ---- storing paths and other bytes ---- */

sl_rc sl_mhl_index_fail_too_large(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("the checksum manifest lists too many files to compare at once\n"
                     "  the limit is %zu MiB of names and hashes: check its folders one at a time"),
                   SL_MHL_INDEX_BYTES_MAX >> 20);
}

sl_rc sl_mhl_index_append_bytes(struct sl_mhl_index *idx, struct sl_view in, uint32_t *at,
                                struct sl_err *err)
{
    if (idx->paths.bytes.len + in.len > BYTES_MAX)
        return sl_mhl_index_fail_too_large(err);
    *at = (uint32_t)idx->paths.bytes.len;
    return sl_paged_append(&idx->paths.bytes, in.at, in.len, err);
}

sl_rc sl_mhl_index_read_bytes(const struct sl_mhl_index *idx, uint32_t at, size_t bytes,
                              struct sl_buf *ret, struct sl_err *err)
{
    sl_buf_clear(ret);
    *ret = sl_buf_upto(bytes);
    return sl_paged_copy_to_buf(&idx->paths.bytes, at, bytes, ret, err);
}

sl_rc sl_mhl_index_get_path(const struct sl_mhl_index *idx, const struct sl_mhl_entry *entry,
                            struct sl_buf *ret, struct sl_err *err)
{
    return sl_mhl_index_read_bytes(idx, entry->path_offset, entry->path_bytes, ret, err);
}

/* ---- looking up and storing entries ---- */

struct sl_mhl_entry sl_mhl_index_get_entry(const struct sl_mhl_index *idx, uint32_t number)
{
    struct sl_mhl_entry entry;

    sl_paged_read(&idx->entries, (number - 1) * sizeof entry, &entry, sizeof entry);
    return entry;
}

void sl_mhl_index_store_entry(struct sl_mhl_index *idx, const struct sl_mhl_entry *entry)
{
    sl_paged_write(&idx->entries, (entry->number - 1) * sizeof *entry, entry, sizeof *entry);
}

static bool find_including_obsolete(struct sl_mhl_index *idx, struct sl_view path,
                                    struct sl_mhl_entry *ret)
{
    uint32_t number = 0;

    if (sl_mhl_hash_table_get(&idx->paths, path, &number, sizeof number) == 0)
        return false;
    *ret = sl_mhl_index_get_entry(idx, number);
    return true;
}

struct sl_mhl_entry *sl_mhl_index_find(struct sl_mhl_index *idx, struct sl_view path,
                                       struct sl_mhl_entry *ret)
{
    return find_including_obsolete(idx, path, ret) && !ret->obsolete ? ret : NULL;
}

bool sl_mhl_index_has_path(struct sl_mhl_index *idx, struct sl_view path)
{
    struct sl_mhl_entry entry;

    return sl_mhl_index_find(idx, path, &entry) != NULL;
}

bool sl_mhl_index_ever_had_path(struct sl_mhl_index *idx, struct sl_view path)
{
    return sl_mhl_hash_table_get(&idx->paths, path, NULL, 0) != 0;
}

static sl_rc find_or_append_entry(struct sl_mhl_index *idx, struct sl_view path,
                                  struct sl_mhl_entry *ret, struct sl_err *err)
{
    if (find_including_obsolete(idx, path, ret))
        return SL_OK;
    *ret = (struct sl_mhl_entry){ .number = idx->count + 1, .path_bytes = (uint16_t)path.len };
    if (idx->count == ENTRIES_MAX || idx->paths.bytes.len + path.len > BYTES_MAX)
        return sl_mhl_index_fail_too_large(err);
    SL_TRY(sl_mhl_hash_table_set(&idx->paths, path, &ret->number, sizeof ret->number,
                                 &ret->path_offset, err));
    SL_TRY(sl_paged_append(&idx->entries, ret, sizeof *ret, err));
    idx->count++;
    return SL_OK;
}

/* ---- grouping the spellings of a path ---- */

/* All unnormalised spellings of one path are linked from a group entry. Its key is a NUL followed
 * by the normalised path, and it is marked obsolete so that it is never taken for a file. This
 * function builds that key. */
static sl_rc make_spelling_group_key(struct sl_view path, struct sl_buf *key, struct sl_err *err)
{
    static const struct sl_view nul = { (const uint8_t *)"", 1 };
    SL_AUTO_CLEAR(buf) normalized = sl_buf_upto(path.len * SL_MHL_PATH_GROWTH_MAX);

    *key = sl_buf_upto(path.len * SL_MHL_PATH_GROWTH_MAX + 1);
    if (!sl_mhl_path_is_plain_ascii(path)) {
        SL_TRY(sl_mhl_path_normalize(path, &normalized, err));
        path = sl_buf_view(&normalized);
    }
    SL_TRY(sl_buf_put(key, nul, err));
    return sl_buf_put(key, path, err);
}

/* Links a new entry to the other spellings of its path, unless the path is already normalised. */
static sl_rc join_spelling_group(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                                 struct sl_view path, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) key = { 0 };
    struct sl_mhl_entry group, normalized_entry;

    SL_TRY(make_spelling_group_key(path, &key, err));
    struct sl_view normalized = { key.at + 1, key.len - 1 };
    if (sl_mhl_path_equals(normalized, path))
        return SL_OK;
    SL_TRY(find_or_append_entry(idx, sl_buf_view(&key), &group, err));
    if (!group.obsolete && sl_mhl_index_find(idx, normalized, &normalized_entry) != NULL) {
        group.manifest = normalized_entry.manifest;
        group.listed_spelling = normalized_entry.number;
    }
    group.obsolete = true;
    entry->next_spelling = group.next_spelling;
    group.next_spelling = entry->number;
    sl_mhl_index_store_entry(idx, &group);
    sl_mhl_index_store_entry(idx, entry);
    idx->unnormalized_count++;
    return SL_OK;
}

sl_rc sl_mhl_index_find_or_add(struct sl_mhl_index *idx, struct sl_view path,
                               struct sl_mhl_entry *ret, struct sl_err *err)
{
    const uint32_t old_count = idx->count;

    SL_TRY(find_or_append_entry(idx, path, ret, err));
    if (ret->obsolete)
        *ret = (struct sl_mhl_entry){ .number = ret->number,
                                      .path_offset = ret->path_offset,
                                      .path_bytes = ret->path_bytes,
                                      .next_spelling = ret->next_spelling };
    return idx->count == old_count || sl_mhl_path_is_plain_ascii(path)
               ? SL_OK
               : join_spelling_group(idx, ret, path, err);
}

sl_rc sl_mhl_index_detect_spelling_clash(struct sl_mhl_index *idx, const struct sl_mhl_entry *entry,
                                         struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = { 0 };
    SL_AUTO_CLEAR(buf) key = { 0 };
    struct sl_mhl_entry group;

    if (idx->unnormalized_count == 0)
        return SL_OK;
    SL_TRY(sl_mhl_index_get_path(idx, entry, &path, err));
    SL_TRY(make_spelling_group_key(sl_buf_view(&path), &key, err));
    if (!find_including_obsolete(idx, sl_buf_view(&key), &group))
        return SL_OK;
    group.distinct_files |= group.listed_spelling != 0 && group.listed_spelling != entry->number &&
                            group.manifest == idx->manifest;
    group.manifest = idx->manifest;
    group.listed_spelling = entry->number;
    sl_mhl_index_store_entry(idx, &group);
    return SL_OK;
}

/* ---- adding a manifest's records ---- */

sl_rc sl_mhl_index_begin_manifest(struct sl_mhl_index *idx, struct sl_view name,
                                  uint32_t generation, struct sl_err *err)
{
    static const struct sl_view nul = { (const uint8_t *)"", 1 };
    uint32_t at = 0, ignored = 0;

    /* The leading NUL keeps the name away from offset 0, which means "no manifest". */
    SL_TRY(sl_mhl_index_append_bytes(idx, nul, &ignored, err));
    SL_TRY(sl_mhl_index_append_bytes(idx, name, &at, err));
    SL_TRY(sl_mhl_index_append_bytes(idx, nul, &ignored, err));
    idx->manifest = at;
    idx->generation = generation;
    /* A previous manifest that failed to parse may have left pending renames. */
    sl_paged_clear(&idx->renames);
    return SL_OK;
}

sl_rc sl_mhl_index_add_record(struct sl_mhl_index *idx, const struct sl_mhl_record *r,
                              struct sl_err *err)
{
    struct sl_mhl_entry entry;

    if (r->previous.len > 0)
        return sl_mhl_index_queue_rename(idx, r, err);
    SL_TRY(sl_mhl_index_find_or_add(idx, r->path, &entry, err));
    sl_rc rc = sl_mhl_index_merge_record(idx, &entry, r, err);
    sl_mhl_index_store_entry(idx, &entry);
    return rc == SL_OK ? sl_mhl_index_detect_spelling_clash(idx, &entry, err) : rc;
}

/* ---- merging the entries of one file ---- */

static sl_rc merge_entry_from(struct sl_mhl_index *idx, struct sl_mhl_entry *entry,
                              const struct sl_mhl_entry *from, struct sl_err *err)
{
    const bool is_new = entry->manifest == 0 && entry->newest_value == 0 && !entry->failed &&
                        !entry->has_unparsed_hash;

    SL_TRY(sl_mhl_index_copy_values(idx, entry, from, err));
    if (is_new || from->first_generation < entry->first_generation)
        entry->first_generation = from->first_generation;
    entry->seen |= from->seen;
    if (!is_new && from->generation <= entry->generation)
        return SL_OK;
    entry->manifest = from->manifest;
    entry->hash_manifest = from->hash_manifest;
    entry->generation = from->generation;
    entry->spelling_offset = from->spelling_bytes > 0 ? from->spelling_offset : from->path_offset;
    entry->spelling_bytes = from->spelling_bytes > 0 ? from->spelling_bytes : from->path_bytes;
    return SL_OK;
}

/* The new entry is created before the old one is marked obsolete, so that a full index loses
 * nothing. If both are the same entry, it is created again afterwards: a folder may have been
 * renamed back to its old name. */
sl_rc sl_mhl_index_move_entry(struct sl_mhl_index *idx, uint32_t number, struct sl_view path,
                              struct sl_err *err)
{
    struct sl_mhl_entry from = sl_mhl_index_get_entry(idx, number), entry;

    SL_TRY(sl_mhl_index_find_or_add(idx, path, &entry, err));
    from.obsolete = true;
    sl_mhl_index_store_entry(idx, &from);
    if (entry.number == number)
        SL_TRY(sl_mhl_index_find_or_add(idx, path, &entry, err));
    sl_rc rc = merge_entry_from(idx, &entry, &from, err);
    sl_mhl_index_store_entry(idx, &entry);
    return rc;
}

sl_rc sl_mhl_index_merge_spellings(struct sl_mhl_index *idx, struct sl_view path,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) key = { 0 };
    struct sl_mhl_entry group = { 0 }, entry;

    if (idx->count == 0 || (idx->unnormalized_count == 0 && sl_mhl_path_is_plain_ascii(path)))
        return SL_OK;
    SL_TRY(make_spelling_group_key(path, &key, err));
    if (find_including_obsolete(idx, sl_buf_view(&key), &group) && group.distinct_files)
        return SL_OK;
    struct sl_view normalized = { key.at + 1, key.len - 1 };
    if (!sl_mhl_path_equals(normalized, path) && sl_mhl_index_find(idx, normalized, &entry) != NULL)
        SL_TRY(sl_mhl_index_move_entry(idx, entry.number, path, err));
    for (uint32_t next = group.next_spelling; next != 0; next = entry.next_spelling) {
        entry = sl_mhl_index_get_entry(idx, next);
        if (!entry.obsolete && (entry.path_bytes != path.len ||
                                sl_paged_compare(&idx->paths.bytes, entry.path_offset, path) != 0))
            SL_TRY(sl_mhl_index_move_entry(idx, next, path, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_index_get_listed_name(struct sl_mhl_index *idx, struct sl_view path,
                                   struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) spelling = { 0 };
    struct sl_view name = sl_mhl_path_basename(path);
    struct sl_mhl_entry entry;

    if (sl_mhl_index_find(idx, path, &entry) != NULL && entry.spelling_bytes > 0) {
        SL_TRY(sl_mhl_index_read_bytes(idx, entry.spelling_offset, entry.spelling_bytes, &spelling,
                                       err));
        name = sl_mhl_path_basename_any_slash(sl_buf_view(&spelling));
    }
    sl_buf_clear(ret);
    *ret = sl_buf_upto(name.len);
    return sl_buf_put(ret, name, err);
}
