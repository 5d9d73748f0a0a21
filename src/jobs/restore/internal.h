/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of the restore pipeline, whose stages are:
 *
 *   schedule -> fetch -> write -> finish
 *
 * A plan holds the manifest lines of one or more parts, and has one step for each pack to fetch. A
 * pack job is one pack being restored. Several workers fetch packs in any order; write and finish
 * process them in order. With remote keepers many packs are in transit but few are decrypted, so
 * plaintext buffers are assigned in pack order.
 */
#pragma once

#include "base/external_sort.h"
#include "crypto/derive.h"
#include "format/manifest.h"
#include "home/scratch.h"
#include "keeper/keeper.h"
#include "pack/pack.h"
#include "pipeline/pipeline.h"
#include "pipeline/threads.h"
#include "restore/restore.h"
#include "shard/shard.h"
#include "transfer/fetch.h"

#define PACK_JOBS_MAX         8u /* enough to keep remote connections busy with 3 of 5 */
#define PACK_BUFFERS_REMOTE   2u
#define PACK_BUFFERS_BUSY     3u /* one each for decrypting, writing and hashing */
#define PACK_BUFFERS_MAX      4u /* one more than the stages, so that a core is seldom idle */
#define LOCAL_PREFETCH_PACKS  3u /* packs whose shards are requested from disks at a time */
/* The share of the 128 MiB limit that packs, shards, the journal and connections may use. */
#define MEMORY_BYTES          (112u << 20)
#define THREADS_BYTES         (1u << 20) /* memory for one keeper's threads */
/* Each worker only waits for one pack; the keepers' queues do the fetching. */
#define FETCH_WORKERS         PACK_JOBS_MAX
#define FAILURE_POLL_MS       50u /* between checks for a pipeline failure */
#define REPORTED_FAILURES_MAX 20u
#define EXTENSION_MAX         16u /* bytes of ".MP4" and the like */
#define TEMP_NAME_TEXT        (SL_ID_TEXT + EXTENSION_MAX)
#define ALLOWED_NAME_SLOTS    (1u << 18)
/* Limits the memory that a hostile roll can use: about 700,000 folders with typical names. */
#define FOLDERS_BYTES_MAX     (64u << 20)

/* Prefix of the temporary folders at the top of a destination. No file of a card is restored there
 * under such a name. */
#define SL_RESTORE_TEMP_PREFIX ".safelight-restore-"
#define SL_RESTORE_MODE_MASK   01777u /* no setuid, no setgid */

struct open_file;
struct rename_queue;
struct folder_listing;

struct plan_line {                  /* one line of a manifest, in compact form */
    size_t path_offset, path_bytes; /* in the plan's paths */
    enum sl_manifest_type type;
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    uint64_t size, from, until;
    uint8_t sha256[SL_SHA256_BYTES];
    size_t first_extent, extent_count;
    size_t extra;        /* 1-based index in the plan's extras; 0: none */
    bool lacks_start;    /* its earlier bytes are in a missing or unreadable part */
    bool wanted;         /* to be written by this run */
    bool already_exists; /* the correct file already exists */
    bool failed;         /* its data is unavailable, or it cannot be written */
    bool hash_mismatch;  /* its hash was wrong at a boundary between parts */
    /* Set only for a file that spans several packs. The write stage owns it until the file ends. */
    struct open_file *file;
};

struct plan_extra { /* extra fields of the few lines for generated or replaced files */
    /* kind of generated file; "": a file of the card */
    char generated_kind[SL_MANIFEST_GENERATED_KIND_MAX + 1];
    bool replaced, replaces;
    uint8_t replaced_hash[SL_SHA256_BYTES];
    struct sl_manifest_chain chain_head;
};

struct plan_extent { /* like struct sl_extent */
    uint64_t pack, offset, bytes;
    size_t other_part;     /* 1-based index in the plan's other parts; 0: the part's own pack */
    uint32_t step;         /* index in the plan's steps; set by sl_restore_plan_pack_order() */
    uint32_t continues_in; /* the joined part in which its file continues, or 0 */
};

/* an earlier part that this one refers to, or a later one that was joined */
struct plan_other_part {
    uint8_t entry[SL_SHA256_BYTES];
    /* hash of the file that continues in this part, up to the boundary */
    uint8_t boundary_hash[SL_SHA256_BYTES];
    bool load_attempted;
    struct plan *plan;   /* has the headers of that part's packs */
    struct sl_err cause; /* why it is unavailable */
};

struct span { /* a range of a pack's content */
    uint64_t from, until;
};

struct plan_step {      /* one pack in the sequence needed for a part's files */
    struct plan *owner; /* the plan of the part that lists this pack */
    size_t pack_index;
    struct span wanted; /* covers everything that these files need from the pack */
};

struct plan { /* the content of a part's manifest, and of those joined to it */
    struct plan_line *lines;
    size_t count, capacity;
    struct plan_extent *extents;
    size_t extent_count, extent_capacity;
    struct plan_other_part *other_parts;
    size_t other_count, other_capacity;
    struct plan_step *steps;
    size_t step_count, step_capacity;
    struct plan_extra *extras;
    size_t extra_count, extra_capacity;
    struct sl_buf paths;
    struct sl_buf body; /* the entry's body; the views in `part` point into it */
    struct sl_part part;
    struct sl_journal_session session;
    unsigned need; /* shards needed to rebuild each of its packs */
};

struct plan_cursor { /* a stage's position; each ordered stage has its own */
    size_t line, extent;
    uint64_t offset; /* bytes of the line's extents before this one */
};

struct pack_job {
    size_t step;      /* index in the plan's steps */
    uint8_t *content; /* plaintext, at the same offsets as in the pack's content */
    bool failed;
    struct sl_err failure;
    struct sl_fetched_shards fetched; /* the keepers' results are kept until they are reported */
    /* keepers (bit i: keeper i) whose authenticated shard does not belong to the pack */
    uint32_t forged_mask;
    uint32_t salvaged_mask; /* keepers with a damaged shard, if the pack was pieced together */
    bool used_spool;        /* a shard came from this key folder's spool */
};

struct unlisted_shards { /* shards missing from a keeper's list */
    uint64_t count;
    uint64_t repeats; /* further fetches of those shards, each of which fails again */
    bool unreachable;
    struct sl_err first_error;
};

/* One fetch of a pack, in a restore of some files. */
struct needed_pack {
    uint64_t number;
    uint32_t session; /* index in the journal */
    bool counted;     /* the keepers were asked for it */
    bool lost;        /* its part is unavailable, so `session` is unknown */
};

/* A file that spans several packs. The write stage writes it, and the finish stage renames it. */
struct open_file {
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_fd fd;
    char temp[TEMP_NAME_TEXT];
    uint64_t until; /* its length at the boundary between parts */
    /* rc is SL_OK until an error; the next stage checks it at the end of the file */
    struct sl_err cause;
};

struct restore {
    const struct sl_restore_args *args;
    const struct sl_os *os;
    bool manifests_only;  /* only manifests are read, and nothing else of their packs */
    bool fetches_content; /* the content of files is fetched */

    unsigned need_max; /* the largest k of any part, which sizes the pack buffers */
    struct sl_restored *result;
    struct plan *plan;
    uint8_t *pack_buffers; /* buffers for decrypted packs */
    size_t pack_buffer_count;
    /* A pack and its shards do not fit in memory together, so shards are freed during
     * decryption. */
    bool tight_memory;
    bool buffer_used[PACK_BUFFERS_MAX]; /* the buffer was used and must be wiped */
    struct sl_mutex *mutex;             /* protects `finished_steps` */
    size_t finished_steps;
    struct pack_job pack_jobs[PACK_JOBS_MAX]; /* used in rotation */
    size_t pack_job_count;
    struct sl_fetcher *fetcher;

    uint64_t missing[SL_KEEPERS_MAX]; /* shards that each keeper did not return */
    uint32_t salvaged_mask;           /* as in struct pack_job, for all packs so far */
    bool used_spool;                  /* a shard of any pack came from the spool */
    struct unlisted_shards unlisted[SL_KEEPERS_MAX];
    struct sl_threads *count_threads; /* threads that fill `unlisted` while packs are fetched */
    bool counts_whole_roll;           /* the count of all the roll's packs has started */
    struct needed_pack *needed;       /* the count's threads read these */
    size_t needed_count, needed_capacity;
    size_t next_step;
    /* write stage */
    struct plan_cursor write_cursor;
    /* Packs that arrived before their turn, indexed by step. Packs in progress never share a
     * slot. */
    struct pack_job *reorder_slots[PACK_JOBS_MAX];
    size_t next_write;
    struct open_file *continued_file; /* the file that continues in the next part */
    /* stream.c: receives the files instead of a destination */
    const struct sl_restore_sink *sink;
    /* finish stage */
    struct plan_cursor finish_cursor;
    struct sl_sha256 *hash; /* of the current file; continues across parts */
    /* the destination */
    struct sl_fd dest, temp_dir;
    /* files waiting for their final names; only with an open destination */
    struct rename_queue *rename_queue;
    char temp_dir_name[64];
    bool ignores_case;              /* the destination is case-insensitive (exFAT) */
    struct folder_listing *listing; /* existing names there; see dest_case.c */
    bool restricts_names;           /* it forbids some characters in names */
    bool is_fat;                    /* it forbids files over 4 GiB */
    bool windows;                   /* it follows the rules of Windows for names */
    struct sl_buf case_collisions;  /* see case_collisions.c */
    struct sl_buf sound_proxies;    /* see sound_wav.c; each path ends with a NUL */
    bool in_browser;
    uint64_t *allowed_names; /* only in a browser: ALLOWED_NAME_SLOTS hashes; see other_names.c */
    /* A folder that this run has just created, or "". See sl_restore_is_in_new_folder(). */
    char new_folder[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_fd parent;
    char parent_path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_sha256 *existing_hash; /* hash of an existing file; continues across parts */
    struct sl_fd existing_fd;
    uint64_t existing_offset;
    char existing_path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    /* folders whose times are set at the end; `folder_bytes` is their size */
    struct sl_external_sort folders;
    size_t folder_bytes;
    struct sl_scratch_spill scratch; /* temporary storage for `folders` */
    uint64_t reported_failures;
    /* path of a file that continues in the next part and has already failed */
    struct sl_buf failed_split_path;
    bool has_cut_off_file; /* a file has failed whose end is in no part */
    bool found;            /* something matched the requested path */
    size_t found_files;    /* explicitly requested files that were found, including their ends */
    unsigned renamed;      /* number of files and folders that got another name */
    bool write_failed;     /* a failure came from the destination disk */
    bool rebuild_failed;   /* a failure came from the stored data */
};

/* mhl_conflict.c: returns SL_E_SYSTEM if the destination has another roll's checksum history. */
sl_rc sl_restore_check_mhl_conflict(struct restore *r, struct sl_err *err);

/* plan.c */
/* Replaces r->plan by the plan of one part. `part` is a 0-based index in the roll. The lines'
 * `lacks_start` is valid if the parts are loaded in order. */
sl_rc sl_restore_plan_load_part(struct restore *r, size_t part, struct sl_err *err);
/* Parses a part's entry, without its manifest. The caller owns *ret. */
sl_rc sl_restore_plan_from_entry(struct restore *r, const struct sl_journal_entry *e,
                                 struct plan **ret, struct sl_err *err);
/* Reads the manifest of a plan from sl_restore_plan_from_entry(). */
sl_rc sl_restore_plan_read_manifest(struct restore *r, struct plan *p, struct sl_err *err);
/* *ret is a 1-based index in the plan's extras, or in its other parts, each of which is listed
 * once. */
sl_rc sl_restore_plan_add_generated_info(struct plan *p, const struct plan_extra *extra,
                                         size_t *ret, struct sl_err *err);
sl_rc sl_restore_plan_find_or_add_part(struct plan *p, const uint8_t entry[SL_SHA256_BYTES],
                                       size_t *ret, struct sl_err *err);
sl_rc sl_restore_plan_add_line(struct plan *p, const struct plan_line *l, struct sl_view path,
                               struct sl_err *err);
sl_rc sl_restore_plan_add_extent(struct plan *p, const struct plan_extent *x, struct sl_err *err);
void sl_restore_plan_free(struct plan *p);
#define AUTO_PLAN __attribute__((cleanup(sl_restore_plan_autofree))) struct plan
static inline void sl_restore_plan_autofree(struct plan **p)
{
    sl_restore_plan_free(*p);
}
struct sl_view sl_restore_line_path(const struct plan *p, const struct plan_line *l);
/* Returns whether the path, or a folder above it, was requested. */
bool sl_restore_wants_path(const struct restore *r, struct sl_view path);
/* SL_E_SYSTEM: the list of paths could not be read back, so some matches were missed. */
sl_rc sl_restore_path_index_io_status(const struct restore *r, struct sl_err *err);
bool sl_restore_wants_whole_roll(const struct restore *r);
const struct plan_extra *sl_restore_get_generated_file_info(const struct plan *p,
                                                            const struct plan_line *l);
/* MANIFEST-19: returns true if a generated file replaces this one and the roll contains it. */
bool sl_restore_is_replaced_by_generated(const struct restore *r, const struct plan_line *l);
/* Returns true for a file that is skipped because it is not part of the card. The roll's report is
 * restored only if its own path is requested, or through stream_generated.c. */
bool sl_restore_skips_generated(const struct restore *r, const struct plan_line *l);

/* plan_join.c: adds the parts after *part to the plan, and sets *part to the last one added. */
sl_rc sl_restore_plan_join_parts(struct restore *r, size_t *part, struct sl_err *err);

/* plan_wanted.c: marks the lines whose data must be fetched, and creates the requested folders. */
sl_rc sl_restore_prepare_wanted(struct restore *r, struct sl_err *err);

/* plan_pack_order.c */
/* Plans the sequence of packs for all wanted lines, and may reorder the lines. Uses the journal. */
sl_rc sl_restore_plan_pack_order(struct restore *r, struct sl_err *err);
/* Finds the pack that holds an extent. SL_E_BROKEN: there is no such pack, or no keeper returns its
 * part. */
sl_rc sl_restore_find_extent_pack(struct restore *r, const struct plan_extent *x,
                                  struct plan_step *ret, struct sl_err *err);

/* setup.c: setup for every kind of restore. *out is an AUTO_RESTORE, and must be freed even after a
 * failure. Without `fetches_content`, only manifests will be read. */
sl_rc sl_restore_new_state(const struct sl_restore_args *args, bool fetches_content,
                           struct sl_restored *ret, struct restore **out, struct sl_err *err);
void sl_restore_finish(struct restore **owner);
#define AUTO_RESTORE __attribute__((cleanup(sl_restore_finish))) struct restore
/* Frees the open files of the current plan. */
void sl_restore_discard_open_files(struct restore *r);

/* pipeline.c */
/* Waits until fewer than `max_in_progress` packs before this step are in progress. SL_E_CANCELLED:
 * the pipeline failed meanwhile. */
sl_rc sl_restore_wait_for_earlier_packs(struct restore *r, size_t step, size_t max_in_progress,
                                        struct sl_pipeline *pipeline, struct sl_err *err);
/* The first stage: emits packs in the order of the plan's steps. */
sl_rc sl_restore_queue_next_pack_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                       struct sl_err *err);
/* Runs the pipeline over all the plan's steps. */
sl_rc sl_restore_run_pipeline(struct restore *r, const struct sl_pipeline_stage *stages,
                              size_t count, struct sl_err *err);
/* Records that the last stage has finished the next pack. */
void sl_restore_mark_pack_done(struct restore *r);

/* keeper_reports.c */
/* Starts to count the shards that each keeper does not list: once for a whole roll, and otherwise
 * for the needed packs that are not counted yet. The count uses the journal's keeper handles, so
 * wait for it before fetching an entry. */
sl_rc sl_restore_start_missing_shard_count(struct restore *r, struct sl_err *err);
void sl_restore_await_missing_shard_count(struct restore *r);
/* Counts what is left, and waits for the result. */
sl_rc sl_restore_finish_missing_shard_count(struct restore *r, struct sl_err *err);
/* Copies the journal's findings about each keeper into the report. */
void sl_restore_fill_keeper_reports_from_journal(struct restore *r);
/* Adds the missing and withheld shards to the report. Call it once, after the count has ended. */
void sl_restore_tally_absent_shards(struct restore *r);

/* needed_packs.c. Packs may be added only while no count is running. */
sl_rc sl_restore_add_manifest_pack(struct restore *r, const struct plan_step *step,
                                   struct sl_err *err);
/* Adds the packs of the current plan's wanted files. Uses the journal. */
sl_rc sl_restore_add_needed_packs_of_plan(struct restore *r, struct sl_err *err);
/* Call this before each count. */
void sl_restore_sort_needed_packs(struct restore *r);
bool sl_restore_has_too_many_packs_to_query(const struct restore *r);
/* Asks one keeper for the packs that are not counted yet, and adds to its `unlisted`. */
sl_rc sl_restore_count_unlisted_needed_packs(struct restore *r, size_t keeper_index,
                                             struct sl_err *err);

/* awaited_files.c */
/* Returns SL_E_BROKEN, for data that has not come yet. */
sl_rc sl_restore_fail_awaited(const struct restore *r, struct sl_err *err);
bool sl_restore_is_awaited_failure(const struct sl_err *cause);
/* For a dry run: fails like sl_restore_fail_awaited() if the keepers lack a pack of this line. */
sl_rc sl_restore_require_packs_of_line(struct restore *r, const struct plan_line *l,
                                       struct sl_err *err);

/* memory.c: decides how many packs are in progress at once, for a roll of `packs` packs, and
 * returns the number of shard buffers. */
void sl_restore_budget_memory(struct restore *r, uint64_t packs, size_t *shard_buffers);
/* Allocates the pack buffers if they do not exist yet. Most manifests can be read without them. */
sl_rc sl_restore_alloc_pack_buffers(struct restore *r, struct sl_err *err);
void sl_restore_wipe_pack_buffers(struct restore *r);

/* fetch.c */
sl_rc sl_restore_fetch_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                             struct sl_err *err);
/* Fetches and decrypts the wanted range of one pack into the pack job. When a path was requested,
 * only the necessary leaves are fetched if possible. If `pipeline` is not NULL, it waits for its
 * turn before decrypting. */
sl_rc sl_restore_load_pack(struct restore *r, const struct plan_step *step,
                           struct pack_job *pack_job, struct sl_pipeline *pipeline,
                           struct sl_err *err);
/* Adds the keepers' results for this pack to the report. One thread at a time. */
void sl_restore_add_pack_to_keeper_reports(struct restore *r, const struct pack_job *pack_job);
/* Warns if packs had to be pieced together from damaged shards. */
void sl_restore_warn_if_salvaged(const struct restore *r);

/* Like sl_restore_decryptor_for_shards(), over any payload source (pack/pack.h). `ctx` must outlive
 * *ret. */
sl_rc sl_restore_new_decryptor(const struct sl_restore_pack *p, sl_pack_payload_fn *payload,
                               void *ctx, struct sl_pack_decryptor **ret, struct sl_err *err);

/* stream.c: streams all wanted lines of the plan to r->sink. SL_E_BROKEN: some data cannot be
 * rebuilt. SL_E_RETRY: it cannot be rebuilt at present, and a keeper is unreachable. */
sl_rc sl_restore_stream_part(struct restore *r, struct sl_err *err);
/* Call this after describing missing data in *err. Returns SL_E_RETRY, with advice, if an
 * unreachable keeper may have the data, and otherwise `rc`. */
sl_rc sl_restore_explain_missing_data(const struct restore *r, sl_rc rc, struct sl_err *err);

/* shard_search.c: searches for k shards that decrypt, when all tags are valid but the first choice
 * fails. */
typedef bool sl_restore_try_shards_fn(void *ctx, const struct sl_fetched_shards *fetched,
                                      const unsigned *chosen);
bool sl_restore_find_valid_shards(const struct sl_fetched_shards *fetched, unsigned need,
                                  sl_restore_try_shards_fn *try_decrypt, void *ctx,
                                  unsigned *chosen);

/* write.c, verify_files.c */
/* Returns true for a file that is entirely in one pack. Such a file is written only after its hash
 * is verified. */
bool sl_restore_is_in_one_pack(const struct plan *p, const struct plan_line *l);
/* Returns the line's open file: a new one, or the one continued from the previous part. NULL: out
 * of memory. */
struct open_file *sl_restore_open_output_file(struct restore *r, struct plan_line *l);
void sl_restore_discard_open_file(struct restore *r, struct open_file *f);
sl_rc sl_restore_write_large_files_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                         struct sl_err *err);
sl_rc sl_restore_commit_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                              struct sl_err *err);
/* Compares the hash so far with the manifest, at the end of a line. */
sl_rc sl_restore_check_file_hash(const struct restore *r, const struct plan_line *l,
                                 struct sl_err *err);
/* Finishes the remaining lines that need no pack: folders, empty files and existing files. */
void sl_restore_commit_last_empty_files(struct restore *r);

/* dest_paths.c: paths confined to the destination */
/* SL_E_REFUSED: the name is reserved for our temporary files. */
sl_rc sl_restore_dest_path(const struct restore *r, struct sl_view path, char *ret, size_t capacity,
                           struct sl_err *err);

/* Like sl_restore_dest_path(), but with the card's own names. Returns false if `capacity` is too
 * small. */
bool sl_restore_dest_path_with_original_names(const struct restore *r, struct sl_view path,
                                              char *ret, size_t capacity);

/* case_collisions.c */

/* On Windows and in a browser, finds the paths that would collide. Call it before any writing. */
sl_rc sl_restore_find_case_collisions(struct restore *r, struct sl_err *err);
/* Returns whether the last name of this path, as sl_restore_dest_path_with_original_names() gives
 * it, must be changed. */
bool sl_restore_has_case_collision(const struct restore *r, struct sl_view path);

/* other_names.c */
/* Returns the extension of a path's last name, with its dot; "" if it has none, or a long one. */
const char *sl_restore_name_extension(const char *name);
/* Shortens `name`, which is longer than `max_len` bytes. `ret` must hold `max_len` bytes and a
 * NUL. */
void sl_restore_shorten_name_with_hash(const char *name, size_t max_len, char *ret);
/* Replaces each name in a path that the destination cannot store. Returns false if the path then
 * exceeds `capacity`. */
bool sl_restore_make_path_storable(const struct restore *r, char *path, size_t capacity);
/* Report that a line is restored under another name (`path` is its destination path), and the total
 * of such names. */
void sl_restore_warn_if_renamed(struct restore *r, const struct plan_line *l, const char *path);
void sl_restore_report_rename_total(const struct restore *r);

/* Formats a destination path for messages. */
#define DISPLAY_PATH_TEXT 300u
const char *sl_restore_display_path(const char *path, char to[DISPLAY_PATH_TEXT]);
/* Opens `path`, of any length, below `dir` without following links. Returns -1 and sets errno on
 * failure. */
int sl_restore_open_beneath(const struct restore *r, int dir, const char *path, int flags);
/* Returns the open parent folder of `path`, valid until another is requested, or -1 with errno.
 * With `create`, missing folders are created. *name points to the last component of `path`. */
int sl_restore_open_parent(struct restore *r, const char *path, bool create, const char **name);

/* dest_space.c: returns SL_E_SYSTEM if the requested files do not fit at the destination. */
sl_rc sl_restore_dest_check_space(struct restore *r, struct sl_err *err);

/* dest_folders.c */
/* Returns whether `path` need not be looked up, which is slow in a browser. If a file has appeared
 * there after all, the rename still refuses to replace it. */
bool sl_restore_is_in_new_folder(const struct restore *r, const char *path);
sl_rc sl_restore_create_folder(struct restore *r, const struct plan_line *l, const char *path,
                               struct sl_err *err);
/* Describes errno. */
sl_rc sl_restore_fail_create_folder(const char *path, struct sl_err *err);
int sl_restore_give_owner_access(const struct restore *r, int fd);
sl_rc sl_restore_apply_folder_metadata(struct restore *r, struct sl_err *err);

/* dest.c: files */
sl_rc sl_restore_prepare_dest(struct restore *r, struct sl_err *err);
/* Call this before setting the folders' times, because the destination itself may be one of those
 * folders. */
void sl_restore_remove_temp_dir(struct restore *r);
void sl_restore_dest_close(struct restore *r);
sl_rc sl_restore_create_temp_file(struct restore *r, const struct plan_line *l,
                                  char name[TEMP_NAME_TEXT], int *fd, struct sl_err *err);
/* Gives a synced temporary file the name from its manifest line. */
sl_rc sl_restore_rename_temp_file(struct restore *r, const struct plan_line *l, const char *temp,
                                  struct sl_err *err);
void sl_restore_remove_temp_file(struct restore *r, const char *temp);
/* Renames a temporary file on any file system. Returns -1 and sets errno on failure. */
int sl_restore_rename_with_fallbacks(struct restore *r, const char *temp, int parent_fd,
                                     const char *name, bool overwrite);

/* sound_wav.c */
/* Remembers a file that is now at the destination, if it is the proxy of a sound file. */
void sl_restore_note_sound_proxy(struct restore *r, const struct plan_line *l);
/* Writes a WAV file beside each of them, or reports why not. Fails only if it is cancelled. */
sl_rc sl_restore_write_sound_wavs(struct restore *r, struct sl_err *err);
/* Returns whether such a WAV file has the path of this stored file, which then replaces it. */
bool sl_restore_is_wav_in_place_of(const struct restore *r, const struct plan_line *l,
                                   int parent_fd, const char *name);

/* dest_rename.c */
sl_rc sl_restore_init_rename_queue(struct restore *r, struct sl_err *err);
/* Makes everything written to the destination durable. */
sl_rc sl_restore_dest_sync(struct restore *r, struct sl_err *err);
/* Sets the mode and time of a complete, verified file, and queues it to get its name before the
 * plan is freed. On failure the caller still owns `temp`. */
sl_rc sl_restore_set_attrs_queue_rename(struct restore *r, struct plan_line *l, int fd,
                                        const char *temp, struct sl_err *err);
/* Syncs, renames and counts the queued files, and reports failures. */
void sl_restore_commit_queued(struct restore *r);
void sl_restore_flush_renames_if_due(struct restore *r);
/* Adds the queued files to the progress counters. */
void sl_restore_add_rename_queue_totals(const struct restore *r, uint64_t *files, uint64_t *bytes);

/* dest_case.c: case-insensitive destinations. */
void sl_restore_probe_case_folding(struct restore *r);
/* Returns true if `name` (one component) exists only in a different case in the folder `parent_fd`,
 * the last result of sl_restore_open_parent(). It searches only if the destination is
 * case-insensitive and the name resolves. */
bool sl_restore_exists_in_other_case(struct restore *r, int parent_fd, const char *name);
void sl_restore_free_folder_listing(struct restore *r);
sl_rc sl_restore_fail_case_collision(const struct restore *r, const char *path, struct sl_err *err);

/* dest_limits.c: names and sizes that FAT and exFAT cannot store. */
sl_rc sl_restore_probe_dest_limits(struct restore *r, struct sl_err *err);
/* SL_E_SYSTEM: the destination cannot store a file of this size. */
sl_rc sl_restore_check_fat_size_limit(const struct restore *r, const struct plan_line *l,
                                      struct sl_err *err);
/* Warns, before anything is written, about files of the roll that cannot be restored here. */
sl_rc sl_restore_warn_of_unstorable(struct restore *r, struct sl_err *err);

/* Returns the error for an obstacle at `path`, or in the place of one of its parent folders. */
sl_rc sl_restore_fail_path_occupied(const char *path, struct sl_err *err);
/* Returns true if a file of this length exists at `path`. */
bool sl_restore_dest_has_file_of_size(struct restore *r, const char *path, uint64_t bytes);
/* Checks whether the correct file already exists, as far as this line covers it. Anything else
 * there is an error, except the card's own file that this one replaces (restored while the roll was
 * incomplete). */
sl_rc sl_restore_existing_file_matches(struct restore *r, const struct plan_line *l,
                                       const char *path, bool *ret, struct sl_err *err);
bool sl_restore_continues_failed_file(const struct restore *r, const struct plan_line *l);
void sl_restore_report_failed_file(struct restore *r, struct plan_line *l,
                                   const struct sl_err *cause);
/* Reports and removes a file that was split at the end of a part, and that no later part
 * continued. */
void sl_restore_discard_unfinished_file(struct restore *r);
/* Counts a file that was restored or already existed. */
void sl_restore_count_done_file(struct restore *r, const struct plan_line *l, bool already_existed);
/* Counts and reports a failure that belongs to no manifest line. */
void sl_restore_report_failure(struct restore *r, const struct sl_err *cause);
