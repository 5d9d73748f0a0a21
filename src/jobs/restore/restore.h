/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores files from the keepers, part by part, through a pipeline (restore.c). It reads from any
 * k keepers and names every keeper that lied or lacks data. It writes only below the destination,
 * overwrites nothing, and resumes after a kill.
 */
#pragma once

#include "base/name_index.h"
#include "base/os.h"
#include "base/reporter.h"
#include "format/manifest.h"
#include "home/home.h"
#include "journal/load.h"
#include "transfer/inventory.h"

/* Files that are listed, selected and written under another path than their stored one. */
struct sl_restore_renames {
    struct sl_name_index stored; /* of sl_restore_rename; the group is the roll's index */
    struct sl_paged paths;
    struct sl_name_index earlier; /* of sl_restore_earlier_proxy; the group is the locker */
    /* Like `earlier`, with paths in lower case: small proxy clips that the card's own replace. */
    struct sl_name_index stand_ins;
};
/* A proxy clip whose path a smaller one has taken. If it is at the destination, it stays. */
struct sl_restore_earlier_proxy {
    uint64_t bytes, hash_prefix;
    int64_t mtime_s; /* of both */
};
struct sl_restore_rename { /* where the new path is in `paths`; at most SL_PATH_MAX bytes */
    size_t at, bytes;
};

/* Writes the path as `stand_ins` has it to `text`. */
struct sl_view sl_restore_stand_in_key(struct sl_view path, char text[SL_PATH_MAX + 1]);

struct sl_restore_totals {       /* for the progress of a restore, over all its rolls */
    uint64_t all_bytes;          /* set by the caller */
    uint64_t skipped_bytes;      /* in files that were at the destination already */
    bool is_disk_full;           /* a file could not be written for lack of space */
    bool sums_up_awaited;        /* set by the caller: a file that has not come gets no warning */
    uint64_t unwritten, damaged; /* count the failures that no later parcel will mend */
};

struct sl_restore_args {
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    struct sl_home *home; /* where long lists are spilled; NULL: keep them in memory */
    const struct sl_vault *vault;
    struct sl_journal *journal; /* loaded thoroughly */
    const struct sl_roll *roll;
    /* restore only this file or folder; empty: the whole roll, unless `paths` is set */
    struct sl_view path;
    /* Restore only the `path_count` distinct files and folders in this group of the index, with
     * their contents. NULL: use `path`. */
    const struct sl_name_index *paths;
    uint32_t path_group;
    size_t path_count;
    const struct sl_restore_renames *renames; /* or NULL */
    const char *dest;                         /* folder; created if it is missing */
    const char *subfolder;                    /* folder within dest ("A001"), or NULL */
    bool dry_run, one_thread, low_memory;
    /* omit generated files, because the roll is restored beside another roll's files */
    bool card_only;
    /* The roll is still on its way, so absent shards are no damage. A dry run looks for them. */
    bool is_awaited;
    /* A verdict depends on the result, so no pack is pieced together (SHARD-12). */
    bool whole_shards_only;
    /* Optional: called for each file that was restored or found intact. One thread at a time calls
     * it, and never while another reads `paths`. */
    void (*file_done)(void *ctx, uint32_t path_group, struct sl_view path);
    /* Likewise, for each file that has not come yet. */
    void (*file_awaited)(void *ctx, uint32_t path_group, struct sl_view path);
    void *ctx;
    struct sl_restore_totals *totals; /* NULL: the total is unknown */
};

/* Adds to *ret the requested bytes that are not yet at the destination, judging by name and length.
 * Writes nothing; args->dest need not exist. */
sl_rc sl_restore_count_bytes_needed(const struct sl_restore_args *args, uint64_t *ret,
                                    struct sl_err *err);

/* Restores one roll, and adds the results to *ret.
 *   - SL_OK: every requested byte is correct.
 *   - SL_E_BROKEN: something could not be rebuilt; the rest was restored.
 *   - SL_E_SYSTEM: something could not be written; the rest was restored.
 *   - SL_E_MISSING: the roll has no such path. */
sl_rc sl_restore_roll(const struct sl_restore_args *args, struct sl_restored *ret,
                      struct sl_err *err);

/* Warns of another roll with this one's name, which may have the files that have failed. */
void sl_restore_warn_of_same_name_roll(const struct sl_restore_args *args);

/* Returns SL_E_SYSTEM, for a destination that has another roll's checksum history. */
sl_rc sl_restore_fail_mhl_conflict(const char *dest, const char *roll, struct sl_err *err);
/* Returns SL_E_BROKEN, for a restore that may lack files of this roll. */
sl_rc sl_restore_fail_incomplete_roll(const char *name, struct sl_err *err);

/* Calls `callback` for every line of a roll's manifests, in the card's order (for ls). A file split
 * between parts appears once, with the line of its last part. */
typedef sl_rc sl_restore_line_fn(void *ctx, const struct sl_manifest_line *line,
                                 struct sl_err *err);
sl_rc sl_restore_list_files(const struct sl_restore_args *args, sl_restore_line_fn *callback,
                            void *ctx, struct sl_err *err);

/* Like sl_restore_list_files(), but includes each file of which a missing part has some bytes, and
 * the folders that only a missing part lists (PART-27). */
sl_rc sl_restore_list_files_and_fragments(const struct sl_restore_args *args,
                                          sl_restore_line_fn *callback, void *ctx,
                                          struct sl_err *err);
static inline bool sl_restore_is_fragment(const struct sl_manifest_line *line)
{
    return line->until < line->size;
}

/* Like sl_restore_list_files(), but with extents. A large file appears in several lines, each with
 * a range of it, and only the last has the file's hash. Every extent is in one pack, and names the
 * entry of the part that has this pack, even if that is its own part. */
sl_rc sl_restore_list_lines_with_extents(const struct sl_restore_args *args,
                                         sl_restore_line_fn *callback, void *ctx,
                                         struct sl_err *err);

/* Receives a roll's generated files: `put` gets the data in order, and `end` is called once the
 * whole file matches the hash in the manifest. */
struct sl_restore_generated_sink {
    void *ctx;
    sl_rc (*put)(void *ctx, struct sl_view path, struct sl_view bytes, struct sl_err *err);
    sl_rc (*end)(void *ctx, struct sl_view path, struct sl_err *err);
};
/* Streams the roll's generated files of one `kind` (such as "report"), one after another. Nothing
 * is written. SL_E_MISSING: the roll has none. SL_E_BROKEN: something could not be rebuilt. */
sl_rc sl_restore_stream_generated(const struct sl_restore_args *args, const char *kind,
                                  const struct sl_restore_generated_sink *sink, struct sl_err *err);

struct sl_restore_file {
    struct sl_view path; /* relative to the card */
    uint64_t bytes;
    int64_t mtime_s;
    uint32_t mtime_ns, mode;
};
/* Receives streamed files. For a single file, `begin` gets its length before anything is fetched.
 * For several, `file` announces each. `put` then gets the bytes in order. Called by one thread at a
 * time. */
struct sl_restore_sink {
    void *ctx;
    sl_rc (*begin)(void *ctx, uint64_t bytes, struct sl_err *err); /* for one file */
    /* for several files */
    sl_rc (*file)(void *ctx, const struct sl_restore_file *f, struct sl_err *err);
    sl_rc (*put)(void *ctx, struct sl_view bytes, struct sl_err *err);
};
/* Streams the file at args->path, and writes nothing. Adds to *ret like sl_restore_roll().
 *   - SL_OK: all of it was delivered (unless args->dry_run) and matches the manifest's hash.
 *   - SL_E_MISSING: the roll has no such path.
 *   - SL_E_USAGE: the path is a folder.
 *   - SL_E_BROKEN: the file cannot be rebuilt.
 *   - SL_E_RETRY: it cannot be rebuilt at present, and a keeper is unreachable. */
sl_rc sl_restore_stream_file(const struct sl_restore_args *args, const struct sl_restore_sink *sink,
                             struct sl_restored *ret, struct sl_err *err);

/* Streams the files args->paths, which must all be files of the roll, in the order of their packs.
 * Writes nothing. Adds to *ret and fails like sl_restore_stream_file(), stopping at the first file
 * that cannot be rebuilt. */
sl_rc sl_restore_stream_files(const struct sl_restore_args *args,
                              const struct sl_restore_sink *sink, struct sl_restored *ret,
                              struct sl_err *err);

/* A pack as its part describes it, for a caller that has any k of its shards. */
struct sl_restore_pack {
    const struct sl_vault *vault;
    const struct sl_session_summary *session;
    const struct sl_part *part;
    const struct sl_part_pack *pack; /* an element of `part` */
};
struct sl_shard_slices;
struct sl_pack_decryptor;
/* Opens the pack for decryption with the vault's key for its locker, from the slices from[0..k) of
 * the shards shard_numbers[0..k). Both arrays and *slices must outlive *ret, which the caller
 * owns. */
sl_rc sl_restore_decryptor_for_shards(const struct sl_restore_pack *p, const uint8_t *shard_numbers,
                                      const uint8_t *const *from, struct sl_shard_slices *slices,
                                      struct sl_pack_decryptor **ret, struct sl_err *err);

struct sl_restore_missing { /* shards that a keeper does not report as complete */
    uint64_t missing;       /* missing, although assigned to it */
    uint64_t unfilled;      /* missing because it was added later */
    uint64_t wrong_length;  /* present with the wrong length, so altered */
};
/* Counts the shards of one roll that are missing at a keeper. If the keeper's listing is long, a
 * few shards are queried individually instead; `storage` is for that listing. Uses the journal's
 * handle, so only one thread at a time may call it for a keeper. Fails if the keeper does not
 * respond, and *ret is then undefined. */
sl_rc sl_restore_count_missing_shards_of_roll(const struct sl_journal *j, size_t keeper_index,
                                              const struct sl_inventory_args *storage,
                                              const struct sl_roll *roll,
                                              struct sl_restore_missing *ret, struct sl_err *err);

/* Like sl_restore_count_missing_shards_of_roll(), for one pack of the journal's session `session`.
 * It never reads the keeper's listing. */
sl_rc sl_restore_count_missing_shard_of_pack(const struct sl_journal *j, size_t keeper_index,
                                             size_t session, uint64_t pack,
                                             struct sl_restore_missing *ret, struct sl_err *err);

struct sl_restore_missing_all {
    struct sl_restore_missing sum;
    struct sl_table rolls;     /* ascending indices of trusted rolls with missing shards */
    struct sl_pack_runs packs; /* the packs of those shards, after sl_pack_runs_normalise() */
    uint64_t listed;           /* shards that the keeper lists, of any roll */
};
void sl_restore_missing_all_clear(struct sl_restore_missing_all *missing);
/* Like sl_restore_count_missing_shards_of_roll(), for all rolls, using the keeper's list. The
 * caller clears *ret. */
sl_rc sl_restore_find_missing_shards_of_all_rolls(const struct sl_journal *j, size_t keeper_index,
                                                  const struct sl_inventory_args *storage,
                                                  struct sl_restore_missing_all *ret,
                                                  struct sl_err *err);
