/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An index of what all generations of an MHL history record for each path: its size and digests,
 * and which manifest recorded them. Records with a failed digest contribute no values. If manifests
 * disagree, the file can match only one of them, and a comparison names one that it does not match.
 * Lookups take constant time.
 *
 * The index is in paged memory (base/paged.h), so callers get copies of entries. Call
 * sl_pager_status() before reporting anything read from it.
 */
#pragma once

#include "mhl/hash_table.h"
#include "mhl/manifest.h"

/* Memory limit for one index's paths, digests and table slots. It allows about 800,000 files. */
#define SL_MHL_INDEX_BYTES_MAX ((size_t)192 << 20)

struct sl_mhl_entry {
    uint32_t number; /* starts at 1 */
    /* offsets in the index; `newest_value` is 0 if there is none */
    uint32_t path_offset, newest_value;
    uint16_t path_bytes;
    /* seen: found on the card; obsolete: renamed, or merged into another spelling */
    bool seen, obsolete;
    bool failed; /* one of its digests was recorded as failed */
    bool has_unparsed_hash;
    bool existence_only;    /* a manifest requires only that it exists */
    bool matches;           /* for a folder: its hashes match */
    bool explained;         /* for a folder: the cause of a mismatch was already reported */
    unsigned hash_mask;     /* SL_HASH_BIT mask of its digests */
    uint32_t manifest;      /* the newest manifest that lists it */
    uint32_t hash_manifest; /* the newest manifest that has a digest of it */
    uint32_t generation;    /* the newest generation that lists it; 0 for a standalone manifest */
    /* the oldest generation that lists it; 0 for a standalone manifest */
    uint32_t first_generation;
    uint32_t next_spelling;   /* number of the next entry with another spelling of its path */
    uint32_t spelling_offset; /* the newest manifest's spelling of the path, if it differs */
    uint16_t spelling_bytes;
    /* for an entry that groups spellings (index.c): one manifest lists two of them */
    bool distinct_files;
    uint32_t listed_spelling; /* for such an entry: number of the spelling that `manifest` uses */
};

struct sl_mhl_index {
    struct sl_mhl_hash_table
        paths; /* maps paths to entry numbers; digests and names are stored in between */
    struct sl_paged entries;
    struct sl_paged renames; /* renames in the current generation */
    uint32_t count;
    size_t unnormalized_count;     /* entries whose path is not normalised (paths.h) */
    unsigned hash_mask;            /* SL_HASH_BIT mask of all its digests */
    uint32_t manifest, generation; /* the source of the records being added */
};

/* Creates an index. The caller generates `key` at random. `pager` must outlive the index. */
struct sl_mhl_index sl_mhl_index_new(struct sl_pager *pager,
                                     const uint8_t key[SL_SIPHASH_KEY_BYTES]);
void sl_mhl_index_clear(struct sl_mhl_index *idx); /* leaves it empty and usable */

/* Declares that the following records come from the manifest `name`, which must contain no NUL.
 * `generation` is 0 for a standalone manifest (one outside an ascmhl folder). Fails like
 * sl_mhl_index_add_record(). */
sl_rc sl_mhl_index_begin_manifest(struct sl_mhl_index *idx, struct sl_view name,
                                  uint32_t generation, struct sl_err *err);
/* Adds one record. Renames take effect in sl_mhl_index_apply_file_renames(), which is called at the
 * end of each manifest. Returns SL_E_USAGE beyond SL_MHL_INDEX_BYTES_MAX, and SL_E_SYSTEM if memory
 * runs out or the pager has failed. */
sl_rc sl_mhl_index_add_record(struct sl_mhl_index *idx, const struct sl_mhl_record *r,
                              struct sl_err *err);
sl_rc sl_mhl_index_apply_file_renames(struct sl_mhl_index *idx, struct sl_err *err);

/* Records that the folder `path` is renamed to `new_path` from the current generation on. Fails
 * like sl_mhl_index_add_record(). */
sl_rc sl_mhl_index_record_folder_rename(struct sl_mhl_index *idx, struct sl_view path,
                                        struct sl_view new_path, struct sl_err *err);
/* Applies `folder_renames`, filled by the function above, to the entries that no manifest has
 * listed since the rename. Fails like sl_mhl_index_add_record(). */
sl_rc sl_mhl_index_apply_folder_renames(struct sl_mhl_index *idx,
                                        struct sl_mhl_index *folder_renames, struct sl_err *err);

/* Copies the entry for a path to *ret and returns `ret`. Returns NULL if there is no such entry or
 * it was renamed. */
struct sl_mhl_entry *sl_mhl_index_find(struct sl_mhl_index *idx, struct sl_view path,
                                       struct sl_mhl_entry *ret);
bool sl_mhl_index_has_path(struct sl_mhl_index *idx, struct sl_view path);
struct sl_mhl_entry sl_mhl_index_get_entry(const struct sl_mhl_index *idx, uint32_t number);
/* Writes a modified copy of an entry back to the index. */
void sl_mhl_index_store_entry(struct sl_mhl_index *idx, const struct sl_mhl_entry *entry);
/* Returns the entry's path in a new buffer *ret, which the caller clears. Fails like
 * sl_mhl_index_add_record(). */
sl_rc sl_mhl_index_get_path(const struct sl_mhl_index *idx, const struct sl_mhl_entry *entry,
                            struct sl_buf *ret, struct sl_err *err);
/* Returns whether the path was ever listed, even if it has since been renamed or respelled. */
bool sl_mhl_index_ever_had_path(struct sl_mhl_index *idx, struct sl_view path);
/* Returns the largest size recorded for the entry, or 0 if there is none. */
uint64_t sl_mhl_index_max_file_size(const struct sl_mhl_index *idx,
                                    const struct sl_mhl_entry *entry);

/* A size and a digest, which identify a file's content under any name. */
struct sl_mhl_content_id {
    uint64_t size;
    enum sl_digest_kind kind;
    bool any_byte_order; /* the digest is an SL_MHL_XXH64_ANY_ORDER */
    uint8_t digest[SL_HASH_BYTES_MAX];
};
/* Gets the entry's content id. Returns false if the manifests record no size, no sufficiently
 * strong digest, or conflicting values. */
bool sl_mhl_index_get_content_id(const struct sl_mhl_index *idx, const struct sl_mhl_entry *entry,
                                 struct sl_mhl_content_id *ret);

/* Merges into `path` the records under its other spellings. `path` must be the only file with its
 * normalised spelling. If one manifest lists two of the spellings, they are different files and are
 * not merged. Fails like sl_mhl_index_add_record(). */
sl_rc sl_mhl_index_merge_spellings(struct sl_mhl_index *idx, struct sl_view path,
                                   struct sl_err *err);
/* Returns the last component of `path` as the newest manifest spells it, or unchanged if no
 * manifest lists it. *ret is as in sl_mhl_index_get_path(). */
sl_rc sl_mhl_index_get_listed_name(struct sl_mhl_index *idx, struct sl_view path,
                                   struct sl_buf *ret, struct sl_err *err);

struct sl_mhl_comparison {
    bool same, differs; /* a digest matches; a digest or the size differs */
    unsigned kind;      /* what differs: an enum sl_digest_kind, or SL_HASH_COUNT for the size */
    /* name of the manifest that differs, any bytes; "" if none was declared */
    char manifest[SL_NAME_MAX + 1];
};
/* Compares the actual digests and size of a file or folder with everything recorded for it. `size`
 * may be NULL. Digests that `actual` lacks are not compared. */
struct sl_mhl_comparison sl_mhl_index_compare_entry(const struct sl_mhl_index *idx,
                                                    const struct sl_mhl_entry *entry,
                                                    const struct sl_digests *actual,
                                                    const uint64_t *size);
