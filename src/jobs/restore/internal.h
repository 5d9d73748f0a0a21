/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of the restore pipeline, whose stages are:
 *
 *   want -> fetch -> write -> finish
 *
 * A "cargo" is one pack being restored. Several workers fetch packs in any order; write and finish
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

#define CARGOES_MAX       8u /* enough to keep remote connections busy with 3 of 5 */
#define CONTENTS_FAR      2u
#define CONTENTS_STAGES   3u /* one each for decrypting, writing and hashing */
#define CONTENTS_MAX      4u /* one more than the stages, so that a core is seldom idle */
#define PACKS_NEAR        3u /* packs whose shards are requested from disks at a time */
/* out of 128 MiB: for packs, shards, journal and connections */
#define MEMORY_BYTES      (112u << 20)
#define THREADS_BYTES     (1u << 20) /* per keeper */
/* each waits for one pack; the keepers' queues do the fetching */
#define FETCH_WORKERS     CARGOES_MAX
#define LOOK_MS           50u /* between checks for a pipeline failure */
#define FAILURES_SHOWN    20u
#define EXTENSION_MAX     16u /* bytes of ".MP4" and the like */
#define TEMP_NAME_TEXT    (SL_FOLDER_TEXT + EXTENSION_MAX)
#define ALLOWED_NAMES     1024u
/* Limits the memory that a hostile roll can use: about 700,000 folders with typical names. */
#define FOLDERS_BYTES_MAX (64u << 20)

/* Prefix of the temporary folders at the top of a destination. No file of a card is restored there
 * under such a name. */
#define SL_RESTORE_TEMPS ".safelight-restore-"
#define SL_RESTORE_MODES 01777u /* no setuid, no setgid */

struct open_file;
struct names;
struct spelled;

struct plan_line {              /* one line of a manifest, in compact form */
    size_t path_at, path_bytes; /* in the plan's paths */
    enum sl_manifest_type type;
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    uint64_t size, from, until;
    uint8_t sha256[SL_SHA256_BYTES];
    size_t first_extent, extent_count;
    size_t mark; /* 1-based index in the plan's marks; 0: none */
    bool wanted; /* to be written by this run */
    bool kept;   /* the correct file already exists */
    bool failed; /* its data is unavailable, or it cannot be written */
    bool unlike; /* its hash was wrong at a boundary between parts */
    /* if it does not fit in one pack; owned by the write stage until the file ends */
    struct open_file *file;
};

struct plan_mark { /* extra fields of the few lines for generated or replaced files */
    char made[SL_MANIFEST_MADE_MAX + 1]; /* kind of generated file; "": a file of the card */
    bool replaced, replaces;
    uint8_t instead_of[SL_SHA256_BYTES];
    struct sl_manifest_head head;
};

struct plan_extent { /* like struct sl_extent */
    uint64_t pack, offset, bytes;
    size_t earlier; /* 1-based index in the plan's earlier parts; 0: the part's own pack */
    uint32_t stop;  /* index in the plan's stops, once it has a route */
    uint32_t cut;   /* the joined part in which its file continues, or 0 */
};

struct plan_earlier { /* an earlier part that this one refers to, or a later one that was joined */
    uint8_t entry[SL_SHA256_BYTES];
    /* hash of the file that continues in this part, up to the boundary */
    uint8_t before[SL_SHA256_BYTES];
    bool opened;
    struct plan *plan; /* for its packs */
    struct sl_err why; /* why it is unavailable */
};

struct span { /* a range of a pack's content */
    uint64_t from, until;
};

struct plan_stop {     /* one pack in the sequence needed for a part's files */
    struct plan *from; /* the part that names it */
    size_t in_part;
    struct span wanted; /* covers everything that these files need from the pack */
};

struct plan { /* the content of a part's manifest, and of those joined to it */
    struct plan_line *lines;
    size_t count, room;
    struct plan_extent *extents;
    size_t extent_count, extent_room;
    struct plan_earlier *earlier;
    size_t earlier_count, earlier_room;
    struct plan_stop *stops;
    size_t stop_count, stop_room;
    struct plan_mark *marks;
    size_t mark_count, mark_room;
    struct sl_buf paths;
    struct sl_buf body; /* of the entry; the part's views point into it */
    struct sl_part part;
    struct sl_journal_session session;
    unsigned need; /* shards needed to rebuild each of its packs */
};

struct place_in_plan { /* a stage's position; each ordered stage has its own */
    size_t line, extent;
    uint64_t offset; /* bytes of the line's extents before this one */
};

struct cargo {
    size_t stop;      /* index in the plan's stops */
    uint8_t *content; /* plaintext, at the same offsets as in the pack's content */
    bool failed;
    char why[200];
    struct sl_gathered got; /* the keepers' results are kept until they are reported */
    /* keepers (bit i: keeper i) whose authenticated shard does not belong to the pack */
    uint32_t misfits;
    uint32_t salvaged; /* keepers with a damaged shard, if the pack was pieced together */
    bool spooled;      /* a shard came from this key folder's spool */
};

struct lacking { /* shards missing from a keeper's list */
    uint64_t shards;
    bool away;
    char trouble[256];
};

/* a file that does not fit in one pack: one stage writes it, the next names it */
struct open_file {
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_fd fd;
    char temp[TEMP_NAME_TEXT];
    uint64_t until; /* its length at the boundary between parts */
    /* rc is SL_OK until an error; the next stage checks it at the end of the file */
    struct sl_err why;
};

struct restore {
    const struct sl_restore_in *in;
    const struct sl_os *os;
    bool looks; /* only manifests are read, and nothing else of their packs */
    bool eager; /* the content of files is fetched */

    unsigned need_max; /* the largest k of any part, which sizes the cargoes */
    struct sl_restored *ret;
    struct plan *plan;
    uint8_t *contents; /* buffers for decrypted packs */
    size_t content_count;
    /* a pack and its shards do not fit in memory together, so shards are freed during decryption */
    bool lean;
    bool opened[CONTENTS_MAX];         /* the buffer was used and must be wiped */
    struct sl_gate *gate;              /* protects `landed` */
    size_t landed;                     /* stops that are completely processed */
    struct cargo cargoes[CARGOES_MAX]; /* used in rotation */
    size_t cargo_count;
    struct sl_gather *gather;

    uint64_t missing[SL_KEEPERS_MAX]; /* shards that each keeper did not return */
    uint32_t salvaged;                /* as in a cargo, for all packs so far */
    bool spooled;                     /* likewise */
    struct lacking lacking[SL_KEEPERS_MAX];
    struct sl_crew *lookers; /* threads that fill `lacking` while packs are fetched */
    bool looked;
    size_t next_stop;
    /* write stage */
    struct place_in_plan writing;
    /* indexed by stop; packs in progress never share a slot */
    struct cargo *early_write[CARGOES_MAX];
    size_t next_write;
    struct open_file *carry; /* the file that continues in the next part */
    /* stream.c: receives the files instead of a destination */
    const struct sl_restore_taker *taker;
    /* finish stage */
    struct place_in_plan finishing;
    struct sl_sha256 *hash; /* of the current file; continues across parts */
    /* the destination */
    struct sl_fd dest, temps;
    struct names *names; /* files waiting for their final names; only with an open destination */
    char temps_name[64];
    bool folds_case;         /* the destination is case-insensitive (exFAT) */
    struct spelled *spelled; /* existing names there; see dest_case.c */
    bool strict;             /* it forbids some characters in names */
    bool fat;                /* it forbids files over 4 GiB */
    bool windows;            /* it follows the rules of Windows for names */
    struct sl_buf twins;     /* see case_twins.c */
    bool in_browser;
    uint64_t *allowed_names; /* only in a browser: ALLOWED_NAMES hashes; see other_names.c */
    struct sl_fd parent;
    char parent_path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_sha256 *existing; /* hash of an existing file; continues across parts */
    struct sl_fd existing_fd;
    uint64_t existing_done;
    char existing_path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    /* folders whose times are set at the end; `folder_bytes` is their size */
    struct sl_sorted folders;
    size_t folder_bytes;
    struct sl_scratch_place scratch; /* temporary storage for `folders` */
    uint64_t shown, all_bytes;       /* failures reported so far; size of the roll, for progress */
    /* path of a file that continues in the next part and has already failed */
    struct sl_buf lost_cut;
    bool found;         /* something matched the requested path */
    size_t found_files; /* explicitly requested files that were found, including their ends */
    unsigned renamed;   /* number of files and folders that got another name */
    bool unwritable;    /* a failure came from the destination disk */
    bool unrebuilt;     /* a failure came from the stored data */
};

/* mhl_conflict.c: returns SL_E_SYSTEM if the destination has another roll's checksum history. */
sl_rc sl_restore_apart(struct restore *r, struct sl_err *err);

/* plan.c */
/* `part` is a 0-based index in the roll */
sl_rc sl_plan_part(struct restore *r, size_t part, struct sl_err *err);
/* Parses a part's entry, without its manifest. The caller owns *ret. */
sl_rc sl_plan_open(struct restore *r, const struct sl_journal_entry *e, struct plan **ret,
                   struct sl_err *err);
/* Reads the manifest of a plan from sl_plan_open(). */
sl_rc sl_plan_read(struct restore *r, struct plan *p, struct sl_err *err);
/* *ret is a 1-based index in the plan's marks, or in its other parts, each of which is listed
 * once. */
sl_rc sl_plan_add_mark(struct plan *p, const struct plan_mark *m, size_t *ret, struct sl_err *err);
sl_rc sl_plan_add_part(struct plan *p, const uint8_t entry[SL_SHA256_BYTES], size_t *ret,
                       struct sl_err *err);
sl_rc sl_plan_add_line(struct plan *p, const struct plan_line *l, struct sl_view path,
                       struct sl_err *err);
sl_rc sl_plan_add_extent(struct plan *p, const struct plan_extent *x, struct sl_err *err);
void sl_plan_free(struct plan *p);
#define AUTO_PLAN __attribute__((cleanup(sl_plan_autofree))) struct plan
static inline void sl_plan_autofree(struct plan **p)
{
    sl_plan_free(*p);
}
struct sl_view sl_plan_path(const struct plan *p, const struct plan_line *l);
/* Whether a path was requested, and (sl_plan_is_all) whether the whole roll was. */
bool sl_plan_matches(const struct restore *r, struct sl_view path);
/* SL_E_SYSTEM: the list of paths could not be read back, so some matches were missed. */
sl_rc sl_plan_matched_soundly(const struct restore *r, struct sl_err *err);
bool sl_plan_is_all(const struct restore *r);
const struct plan_mark *sl_plan_mark(const struct plan *p, const struct plan_line *l);
/* MANIFEST-19: returns true if a generated file replaces this one and the roll contains it. */
bool sl_plan_leaves_out(const struct restore *r, const struct plan_line *l);
/* Returns true for a file that is skipped because it is not part of the card. The roll's report is
 * restored only if its own path is requested, or through stream_generated.c. */
bool sl_plan_stays(const struct restore *r, const struct plan_line *l);

/* plan_join.c: adds the parts after *part to the plan, and sets *part to the last one added. */
sl_rc sl_plan_join(struct restore *r, size_t *part, struct sl_err *err);

/* plan_wanted.c: marks the lines whose data must be fetched, and creates the requested folders. */
sl_rc sl_plan_mark_wanted(struct restore *r, struct sl_err *err);

/* plan_pack_order.c */
/* Plans the sequence of packs for all wanted lines, and may reorder the lines. Uses the journal. */
sl_rc sl_plan_route(struct restore *r, struct sl_err *err);
/* Finds the pack that holds an extent. SL_E_BROKEN: there is no such pack, or no keeper returns its
 * part. */
sl_rc sl_plan_find(struct restore *r, const struct plan_extent *x, struct plan_stop *ret,
                   struct sl_err *err);

/* setup.c: setup for every kind of restore. *out is an AUTO_RESTORE, and must be cleared even
 * after a failure. `eager`: shards will be fetched. */
sl_rc sl_restore_prepare(const struct sl_restore_in *in, bool eager, struct sl_restored *ret,
                         struct restore **out, struct sl_err *err);
void sl_restore_clear(struct restore **owner);
#define AUTO_RESTORE __attribute__((cleanup(sl_restore_clear))) struct restore
/* Frees the open files of the current plan. */
void sl_restore_drop_open_files(struct restore *r);

/* pipeline.c */
/* Waits until fewer than `count` packs before this stop are in progress. SL_E_CANCELLED: the
 * pipeline failed meanwhile. */
sl_rc sl_restore_await(struct restore *r, size_t stop, size_t count, struct sl_line *line,
                       struct sl_err *err);
/* The first stage: emits packs in the order of the plan's stops. */
sl_rc sl_restore_want(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* Runs the pipeline over all the plan's stops. */
sl_rc sl_restore_go(struct restore *r, const struct sl_stage *stages, size_t count,
                    struct sl_err *err);
/* Records that the last stage has finished the next pack. */
void sl_restore_land(struct restore *r);

/* keeper_reports.c */
/* Starts to count the roll's shards that each keeper does not list; later calls do nothing. The
 * count uses the journal's keeper handles, so wait for it before fetching an entry. */
sl_rc sl_restore_start_shard_count(struct restore *r, struct sl_err *err);
void sl_restore_await_shard_count(struct restore *r);
/* Copies the journal's findings about each keeper into the report. */
void sl_restore_report_entries(struct restore *r);
/* Adds the missing and withheld shards to the report. Call it once, after the count has ended. */
void sl_restore_report_shards(struct restore *r);

/* same_name_rolls.c: `wanted` means that files are missing here, which makes the message a
 * warning. */
void sl_restore_report_same_name(const struct restore *r, bool wanted);

/* memory.c: decides how many packs are in progress at once, for a roll of `packs` packs. *rooms is
 * the number of shard buffers. */
void sl_restore_share_memory(struct restore *r, uint64_t packs, size_t *rooms);
/* Allocates the pack buffers if they do not exist yet. Most manifests can be read without them. */
sl_rc sl_restore_contents(struct restore *r, struct sl_err *err);
void sl_restore_forget_contents(struct restore *r);

/* fetch.c */
sl_rc sl_restore_fetch(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* Fetches and decrypts the wanted range of one pack into the cargo. When a path was requested, only
 * the necessary leaves are fetched if possible. In a pipeline (`line` is not NULL) it waits for its
 * turn before decrypting. */
sl_rc sl_fetch_pack(struct restore *r, const struct plan_stop *s, struct cargo *c,
                    struct sl_line *line, struct sl_err *err);
/* Adds the keepers' results for this pack to the report. One thread at a time. */
void sl_fetch_tell(struct restore *r, const struct cargo *c);
/* Warns if packs had to be pieced together from damaged shards. */
void sl_fetch_tell_salvaged(const struct restore *r);

/* Like sl_restore_open(), over any payload source (pack/pack.h). `who` must outlive *ret. */
sl_rc sl_restore_opener(const struct sl_restore_pack *p, sl_pack_payload_fn *payload, void *who,
                        struct sl_pack_opener **ret, struct sl_err *err);

/* stream.c: streams all wanted lines of the plan to r->taker. SL_E_BROKEN: some data cannot be
 * rebuilt. SL_E_RETRY: it cannot be rebuilt at present, and a keeper is unreachable. */
sl_rc sl_hand_part(struct restore *r, struct sl_err *err);
/* Fails with `why`: SL_E_RETRY if an unreachable keeper may have the data, otherwise
 * SL_E_BROKEN. */
sl_rc sl_hand_lacks(const struct restore *r, const char *why, struct sl_err *err);

/* shard_search.c: searches for k shards that decrypt, when all tags are valid but the first choice
 * fails. */
typedef bool sl_swap_try(void *who, const struct sl_gathered *g, const unsigned *chosen);
bool sl_swap_search(const struct sl_gathered *g, unsigned need, sl_swap_try *opens, void *who,
                    unsigned *chosen);

/* write.c, verify_files.c */
/* Returns true for a file that is entirely in one pack. Such a file is written only after its hash
 * is verified. */
bool sl_line_is_small(const struct plan *p, const struct plan_line *l);
/* Returns the line's open file: a new one, or the one continued from the previous part. NULL: out
 * of memory. */
struct open_file *sl_line_file(struct restore *r, struct plan_line *l);
void sl_open_file_free(struct restore *r, struct open_file *f);
sl_rc sl_restore_write(void *job, void *item, struct sl_line *line, struct sl_err *err);
sl_rc sl_restore_finish(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* Compares the hash so far with the manifest, at the end of a line. */
sl_rc sl_line_hash_agrees(const struct restore *r, const struct plan_line *l, struct sl_err *err);
/* Finishes the remaining lines that need no pack: folders, empty files and existing files. */
void sl_finish_rest(struct restore *r);

/* dest_paths.c: paths confined to the destination */
/* SL_E_REFUSED: the name is reserved for our temporary files. */
sl_rc sl_dest_path(const struct restore *r, struct sl_view path, char *ret, size_t room,
                   struct sl_err *err);

/* Like sl_dest_path(), but with the card's own names. Returns false if `room` is too small. */
bool sl_dest_own_path(const struct restore *r, struct sl_view path, char *ret, size_t room);

/* case_twins.c */

/* On Windows, finds the paths that differ from another only in case. Call it before any writing. */
sl_rc sl_twins_find(struct restore *r, struct sl_err *err);
/* Returns whether the last name of this path, as sl_dest_own_path() gives it, must be changed. */
bool sl_twins_has(const struct restore *r, struct sl_view path);

/* other_names.c */
/* Returns the extension of a path's last name, with its dot; "" if it has none, or a long one. */
const char *sl_name_extension(const char *name);
/* Shortens `name`, which is longer than `most` bytes. `ret` must hold `most` bytes and a NUL. */
void sl_short_name(const char *name, size_t most, char *ret);
/* Replaces each name in a path that the destination cannot store. Returns false if the path then
 * exceeds `room`. */
bool sl_other_names(const struct restore *r, char *path, size_t room);
/* Report that a line is restored under another name (`path` is its destination path), and the total
 * of such names. */
void sl_other_names_say(struct restore *r, const struct plan_line *l, const char *path);
void sl_other_names_sum_up(const struct restore *r);

/* Formats a destination path for messages. */
#define PATH_SHOWN 300u
const char *sl_dest_shown(const char *path, char to[PATH_SHOWN]);
/* Opens `path`, of any length, below `dir` without following links. Returns -1 and sets errno on
 * failure. */
int sl_beneath_open(const struct restore *r, int dir, const char *path, int flags);
/* Returns the open parent folder of `path`, valid until another is requested, or -1 with errno.
 * `make` creates missing folders. *name points to the last component of `path`. */
int sl_dest_parent(struct restore *r, const char *path, bool make, const char **name);

/* dest_space.c: returns SL_E_SYSTEM if the requested files do not fit at the destination. */
sl_rc sl_dest_check_space(struct restore *r, struct sl_err *err);

/* dest_folders.c */
sl_rc sl_dest_folder(struct restore *r, const struct plan_line *l, const char *path,
                     struct sl_err *err);
int sl_open_to_owner(const struct restore *r, int fd);
sl_rc sl_dest_folder_times(struct restore *r, struct sl_err *err);

/* dest.c: files */
sl_rc sl_dest_open(struct restore *r, struct sl_err *err);
/* Call this before setting the folders' times, because the destination itself may be one of those
 * folders. */
void sl_dest_drop_temps(struct restore *r);
void sl_dest_close(struct restore *r);
sl_rc sl_dest_temp(struct restore *r, const struct plan_line *l, char name[TEMP_NAME_TEXT], int *fd,
                   struct sl_err *err);
/* Gives a synced temporary file the name from its manifest line. */
sl_rc sl_dest_name(struct restore *r, const struct plan_line *l, const char *temp,
                   struct sl_err *err);
void sl_dest_drop(struct restore *r, const char *temp);

/* dest_rename.c */
sl_rc sl_names_begin(struct restore *r, struct sl_err *err);
/* Makes everything written to the destination durable. */
sl_rc sl_names_sync(struct restore *r, struct sl_err *err);
/* Sets the mode and time of a complete, verified file, and queues it to get its name before the
 * plan is freed. On failure the caller still owns `temp`. */
sl_rc sl_names_wait(struct restore *r, struct plan_line *l, int fd, const char *temp,
                    struct sl_err *err);
/* Syncs, renames and counts the queued files, and reports failures. */
void sl_names_give(struct restore *r);
void sl_names_give_if_due(struct restore *r);
/* Adds the queued files to the progress counters. */
void sl_names_waiting(const struct restore *r, uint64_t *files, uint64_t *bytes);

/* dest_case.c: case-insensitive destinations. */
void sl_dest_learn_case(struct restore *r);
/* Returns true if `name` (one component) exists only in a different case in the folder `up`, the
 * last result of sl_dest_parent(). It searches only if the destination is case-insensitive and the
 * name resolves. */
bool sl_dest_is_other_case(struct restore *r, int up, const char *name);
void sl_dest_forget_spelling(struct restore *r);
sl_rc sl_dest_other_case(const struct restore *r, const char *path, struct sl_err *err);

/* dest_limits.c: names and sizes that FAT and exFAT cannot store. */
sl_rc sl_dest_learn_names(struct restore *r, struct sl_err *err);
/* SL_E_SYSTEM: the destination cannot store a file of this size. */
sl_rc sl_dest_carries(const struct restore *r, const struct plan_line *l, struct sl_err *err);
/* Warns, before anything is written, about files of the roll that cannot be restored here. */
sl_rc sl_dest_foresee(struct restore *r, struct sl_err *err);

/* Returns the error for an obstacle at `path`, or in the place of one of its parent folders. */
sl_rc sl_dest_in_the_way(const char *path, struct sl_err *err);
/* Returns true if a file of this length exists at `path`. */
bool sl_dest_has(struct restore *r, const char *path, uint64_t bytes);
/* Checks whether the correct file already exists, as far as this line covers it. Anything else
 * there is an error, except the card's own file that this one replaces (restored while the roll was
 * incomplete). */
sl_rc sl_dest_existing(struct restore *r, const struct plan_line *l, const char *path, bool *ret,
                       struct sl_err *err);
void sl_restore_failed(struct restore *r, struct plan_line *l, const struct sl_err *why);
/* Counts a file that was restored or already existed. */
void sl_restore_count(struct restore *r, const struct plan_line *l, bool kept);
/* Counts and reports a failure that belongs to no manifest line. */
void sl_restore_said(struct restore *r, const struct sl_err *why);
