/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the stages of a restore hand to each other.
 *
 *   want -> fetch -> write -> finish
 *
 * A cargo is one pack coming back. Packs are fetched by several workers, and in any
 * order; write and finish put them in order. Over far lines many are under way and few are open, so
 * memory for what is open is given to them in their order.
 */
#pragma once

#include "base/sorted.h"
#include "crypto/derive.h"
#include "fleet/gather.h"
#include "flow/crew.h"
#include "flow/line.h"
#include "format/manifest.h"
#include "home/scratch.h"
#include "keeper/keeper.h"
#include "pack/pack.h"
#include "restore/restore.h"
#include "shard/shard.h"

#define CARGOES_MAX       8u /* with any 3 of 5 that many keep far lines busy */
#define CONTENTS_FAR      2u
#define CONTENTS_STAGES   3u           /* one is opened, one written, one hashed */
#define CONTENTS_MAX      4u           /* with one more than stages, a core seldom runs dry */
#define PACKS_NEAR        3u           /* whose shards disks are asked for at a time */
#define MEMORY_BYTES      (112u << 20) /* of 128 MiB: packs, shards, journal and hands */
#define THREADS_BYTES     (1u << 20)   /* of one keeper */
#define FETCH_WORKERS     CARGOES_MAX  /* each waits for one pack; lanes do the fetching */
#define LOOK_MS           50u          /* whether the line has failed */
#define FAILURES_SHOWN    20u
/* Some 700,000 folders of usual names; what a hostile roll may make us remember. */
#define FOLDERS_BYTES_MAX (64u << 20)

/* Folders at the top of a destination that hold what is half written; no file of a card is given
 * such a name there. */
#define SL_RESTORE_TEMPS ".safelight-restore-"
#define SL_RESTORE_MODES 01777u /* no setuid, no setgid */

struct open_file;
struct names;
struct spelled;

struct plan_line {              /* one line of a manifest, kept small */
    size_t path_at, path_bytes; /* in the plan's paths */
    enum sl_manifest_type type;
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    uint64_t size, from, until;
    uint8_t sha256[SL_SHA256_BYTES];
    size_t first_extent, extent_count;
    size_t mark;            /* in the plan's marks, from 1; 0: nothing is to be said of it */
    bool wanted;            /* to be written by this run */
    bool kept;              /* a right file stands there already */
    bool failed;            /* something it needs could not be had, or it cannot be written */
    bool unlike;            /* its hash was wrong where a part's end had cut it */
    struct open_file *file; /* where it does not fit one pack; the writing stage's until its end */
};

struct plan_mark { /* of the few lines that say more: what was made of the card, and replaced */
    char made[SL_MANIFEST_MADE_MAX + 1]; /* "": the card's */
    bool replaced, replaces;
    uint8_t instead_of[SL_SHA256_BYTES];
    struct sl_manifest_head head;
};

struct plan_extent { /* as struct sl_extent */
    uint64_t pack, offset, bytes;
    size_t earlier; /* in the plan's earlier parts, from 1; 0: the part's own pack */
    uint32_t stop;  /* in the plan's stops, once there is a route */
    uint32_t cut;   /* its file goes on in that part, which was joined; else 0 */
};

struct plan_earlier { /* an earlier part that this one refers to, or a later one that was joined */
    uint8_t entry[SL_SHA256_BYTES];
    uint8_t before[SL_SHA256_BYTES]; /* hash of the file that goes on in it, up to there */
    bool opened;
    struct plan *plan; /* for its packs */
    struct sl_err why; /* it cannot be had */
};

struct span { /* of the content of a pack */
    uint64_t from, until;
};

struct plan_stop {     /* one pack on the way through a part's files */
    struct plan *from; /* the part that names it */
    size_t in_part;
    struct span wanted; /* all that these files have of it lies in here */
};

struct plan { /* what stands in a part's manifest, and in those that were joined to it */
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
    unsigned need; /* of its packs */
};

struct place_in_plan { /* how far a stage has come; each ordered stage has its own */
    size_t line, extent;
    uint64_t offset; /* bytes of the line's extents before this one */
};

struct cargo {
    size_t stop;      /* which of the plan's */
    uint8_t *content; /* opened, at the offsets of the pack's content */
    bool failed;
    char why[200];
    struct sl_gathered got; /* what keepers said stays until it is told */
    uint32_t misfits; /* keepers (bit i: by place) whose shard is not part of the pack after all */
};

struct lacking { /* what a keeper does not even list */
    uint64_t shards;
    bool away;
    char trouble[160];
};

struct open_file { /* a file that does not fit one pack: written by one stage, named by the next */
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_fd fd;
    char temp[40];
    uint64_t until;    /* bytes it has where a part's end cut it */
    struct sl_err why; /* rc is SL_OK while all went well; the next stage looks at the line's end */
};

struct restore {
    const struct sl_restore_in *in;
    const struct sl_os *os;
    bool looks; /* at manifests only: nothing else of their packs will be wanted */

    unsigned need_max; /* of every part: what cargoes have room for */
    struct sl_restored *ret;
    struct plan *plan;
    uint8_t *contents; /* of packs that are open */
    size_t content_count;
    bool lean; /* no room for a pack and its shards: these give way as it is opened */
    bool opened[CONTENTS_MAX];         /* something to wipe was in it */
    struct sl_gate *gate;              /* for: */
    size_t landed;                     /* stops whose content nobody needs any more */
    struct cargo cargoes[CARGOES_MAX]; /* packs have them in turn: */
    size_t cargo_count;
    struct sl_gather *gather;

    uint64_t missing[SL_KEEPERS_MAX]; /* shards not given */
    struct lacking lacking[SL_KEEPERS_MAX];
    struct sl_crew *lookers; /* who find that out, while packs come */
    bool looked;
    size_t next_stop;
    /* write */
    struct place_in_plan writing;
    struct cargo *early_write[CARGOES_MAX]; /* by stop: no two that are under way share a place */
    size_t next_write;
    struct open_file *carry;              /* the file that a part's end cut */
    const struct sl_restore_taker *taker; /* hand.c: who gets them instead of a destination */
    /* finish */
    struct place_in_plan finishing;
    struct sl_sha256 *hash; /* of the file at hand; runs on over parts */
    /* the destination */
    struct sl_fd dest, temps;
    struct names *names; /* not given yet; with an open destination only */
    char temps_name[64];
    bool folds_case;         /* the destination does not tell 'a' from 'A' (exFAT) */
    struct spelled *spelled; /* names there; see other_case.c */
    bool strict;             /* nor does it take every name */
    bool fat;                /* nor files over 4 GiB */
    struct sl_fd parent;
    char parent_path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_sha256 *existing; /* hash of a file that is there, over parts */
    struct sl_fd existing_fd;
    uint64_t existing_done;
    char existing_path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_sorted folders; /* whose time is set at the end; with so many bytes: */
    size_t folder_bytes;
    struct sl_scratch_place scratch; /* for them */
    uint64_t shown, all_bytes;       /* failures told so far; of the roll, for progress */
    struct sl_buf lost_cut; /* path of a file that goes on in the next part, and is lost already */
    bool found;             /* something matched the path asked for */
    size_t found_files;     /* that were named themselves, each with its end */
    unsigned shortened;     /* names */
    bool unwritable;        /* a failure was of this disk, not of the vault */
    bool unrebuilt;         /* a failure was of the vault */
};

/* apart.c: SL_E_SYSTEM where the destination has another roll's history. */
sl_rc sl_restore_apart(struct restore *r, struct sl_err *err);

/* plan.c */
sl_rc sl_plan_part(struct restore *r, size_t part, struct sl_err *err); /* of the roll, from 0 */
/* What the part's entry says, without its manifest. The caller owns *ret. */
sl_rc sl_plan_open(struct restore *r, const struct sl_journal_entry *e, struct plan **ret,
                   struct sl_err *err);
/* Then its manifest. */
sl_rc sl_plan_read(struct restore *r, struct plan *p, struct sl_err *err);
/* *ret counts from 1: among its marks; among its other parts, each of which is there once. */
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
/* Whether it is asked for; and whether all of the roll is. */
bool sl_plan_matches(const struct restore *r, struct sl_view path);
/* SL_E_SYSTEM: the list of paths could not be read back, so that too little has matched. */
sl_rc sl_plan_matched_soundly(const struct restore *r, struct sl_err *err);
bool sl_plan_is_all(const struct restore *r);
const struct plan_mark *sl_plan_mark(const struct plan *p, const struct plan_line *l);
/* MANIFEST-19: a made file stands in this one's place, and the roll has it. */
bool sl_plan_leaves_out(const struct restore *r, const struct plan_line *l);
/* The roll's report is no part of the card: it comes out where its own path is named, or by
 * texts.c. */
bool sl_plan_stays(const struct restore *r, const struct plan_line *l);

/* join.c: the plan takes in parts behind *part of the roll, which becomes the last of them. */
sl_rc sl_plan_join(struct restore *r, size_t *part, struct sl_err *err);

/* route.c */
/* Through the packs of all lines that are wanted; lines may change their places. Asks the journal.
 */
sl_rc sl_plan_route(struct restore *r, struct sl_err *err);
/* The pack that an extent lies in. SL_E_BROKEN: there is no such pack, or nobody gives its part. */
sl_rc sl_plan_find(struct restore *r, const struct plan_extent *x, struct plan_stop *ret,
                   struct sl_err *err);

/* restore.c: what every way out needs. *out is an AUTO_RESTORE, to be cleared after a failure too.
 * `eager`: shards will be asked for. */
sl_rc sl_restore_prepare(const struct sl_restore_in *in, bool eager, struct sl_restored *ret,
                         struct restore **out, struct sl_err *err);
void sl_restore_clear(struct restore **owner);
#define AUTO_RESTORE __attribute__((cleanup(sl_restore_clear))) struct restore
/* Wait until fewer than `count` packs before this stop are under way. SL_E_CANCELLED when the line
 * fails meanwhile. */
sl_rc sl_restore_await(struct restore *r, size_t stop, size_t count, struct sl_line *line,
                       struct sl_err *err);
/* The first stage: packs in the order of the plan's stops. */
sl_rc sl_restore_want(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* All the way through the plan's stops. */
sl_rc sl_restore_go(struct restore *r, const struct sl_stage *stages, size_t count,
                    struct sl_err *err);
/* The last stage is done with the next pack. */
void sl_restore_land(struct restore *r);

/* memory.c: how many packs are under way, of a roll that has so many; *rooms for their shards. */
void sl_restore_share_memory(struct restore *r, uint64_t packs, size_t *rooms);
/* Memory for packs under way, unless it is there: most manifests need none. */
sl_rc sl_restore_contents(struct restore *r, struct sl_err *err);
void sl_restore_forget_contents(struct restore *r);

/* fetch.c */
sl_rc sl_restore_fetch(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* Bring so much of one pack into the cargo, opened. Who asked for a path gets no more of the pack
 * than that takes, where it can be had so. In a line (NULL: outside of one) it waits for its turn
 * to be open. */
sl_rc sl_fetch_pack(struct restore *r, const struct plan_stop *s, struct cargo *c,
                    struct sl_line *line, struct sl_err *err);
/* Add what keepers did with this pack to the report. One thread at a time. */
void sl_fetch_tell(struct restore *r, const struct cargo *c);

/* The same over any payload (pack/pack.h), which `who` outlives *ret with. */
sl_rc sl_restore_opener(const struct sl_restore_pack *p, sl_pack_payload_fn *payload, void *who,
                        struct sl_pack_opener **ret, struct sl_err *err);

/* hand.c: to r->taker, all lines of the plan that are wanted. SL_E_BROKEN: something of them cannot
 * be rebuilt; SL_E_RETRY: nor can that be known, as a keeper is away. */
sl_rc sl_hand_part(struct restore *r, struct sl_err *err);
/* What cannot be had now may lie at a keeper that is away: fail as above. */
sl_rc sl_hand_lacks(const struct restore *r, const char *why, struct sl_err *err);

/* swap.c: tags are right and the pack does not open: which shard never fits? */
typedef bool sl_swap_try(void *who, const struct sl_gathered *g, const unsigned *chosen);
bool sl_swap_search(const struct sl_gathered *g, unsigned need, sl_swap_try *opens, void *who,
                    unsigned *chosen);

/* write.c, finish.c */
/* A file that lies whole in one pack: never written before its hash was right. */
bool sl_line_is_small(const struct plan *p, const struct plan_line *l);
/* The line's open file: new, or the one that the part before cut. NULL: out of memory. */
struct open_file *sl_line_file(struct restore *r, struct plan_line *l);
void sl_open_file_free(struct restore *r, struct open_file *f);
sl_rc sl_restore_write(void *job, void *item, struct sl_line *line, struct sl_err *err);
sl_rc sl_restore_finish(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* What was hashed so far, held against the manifest at the end of a line. */
sl_rc sl_line_hash_agrees(const struct restore *r, const struct plan_line *l, struct sl_err *err);
/* Lines that no pack carries any more: folders, empty files, files that are there. */
void sl_finish_rest(struct restore *r);

/* beneath.c: paths, only beneath the destination */
/* SL_E_REFUSED where the name is one of our own. */
sl_rc sl_dest_path(const struct restore *r, struct sl_view path, char *ret, size_t room,
                   struct sl_err *err);

/* short_names.c */
/* `ret` has room for `most` bytes and a NUL; `name` is longer. */
void sl_short_name(const char *name, size_t most, char *ret);
/* Shorten each name of a path for which the destination has no room. */
void sl_short_names(const struct restore *r, char *path);
/* `path` is the line's at the destination: say that it is called otherwise there; and how many. */
void sl_short_names_say(struct restore *r, const struct plan_line *l, const char *path);
void sl_short_names_sum_up(const struct restore *r);

/* A path of the destination, as messages have it. */
#define PATH_SHOWN 300u
const char *sl_dest_shown(const char *path, char to[PATH_SHOWN]);
/* Open `path`, however long, beneath `dir` and through no link; -1 with errno. */
int sl_beneath_open(const struct restore *r, int dir, const char *path, int flags);
/* The open folder that holds `path`, kept until another is asked for; `make`: with every folder
 * that leads to it. -1 with errno. *name points at the last name of `path`. */
int sl_dest_parent(struct restore *r, const char *path, bool make, const char **name);

/* folders.c */
sl_rc sl_dest_folder(struct restore *r, const struct plan_line *l, const char *path,
                     struct sl_err *err);
int sl_open_to_owner(const struct restore *r, int fd);
sl_rc sl_dest_folder_times(struct restore *r, struct sl_err *err);

/* dest.c: files */
sl_rc sl_dest_open(struct restore *r, struct sl_err *err);
/* Before the folders get their times: the destination itself may be one of them. */
void sl_dest_drop_temps(struct restore *r);
void sl_dest_close(struct restore *r);
sl_rc sl_dest_temp(struct restore *r, char name[40], int *fd, struct sl_err *err);
/* Give a file that is on the disk the name that its line says. */
sl_rc sl_dest_name(struct restore *r, const struct plan_line *l, const char *temp,
                   struct sl_err *err);
void sl_dest_drop(struct restore *r, const char *temp);

/* names.c */
sl_rc sl_names_begin(struct restore *r, struct sl_err *err);
/* All that was written beneath the destination outlives a power cut. */
sl_rc sl_names_sync(struct restore *r, struct sl_err *err);
/* A whole file with the line's content gets mode and time, and its name before the plan goes. On
 * failure `temp` is still the caller's. */
sl_rc sl_names_wait(struct restore *r, struct plan_line *l, int fd, const char *temp,
                    struct sl_err *err);
/* Sync what waits, name it and count it; what fails is told. */
void sl_names_give(struct restore *r);
void sl_names_give_if_due(struct restore *r);
/* Add what waits, for progress. */
void sl_names_waiting(const struct restore *r, uint64_t *files, uint64_t *bytes);

/* other_case.c: destinations that do not tell letters from their other case. */
void sl_dest_learn_case(struct restore *r);
/* Whether `name` (one component) stands in the folder `up`, which sl_dest_parent() gave last,
 * spelled in another case only. Looks only where the destination folds case and something answers
 * to the name. */
bool sl_dest_is_other_case(struct restore *r, int up, const char *name);
void sl_dest_forget_spelling(struct restore *r);
sl_rc sl_dest_other_case(const char *path, struct sl_err *err);

/* carries.c: names and sizes that FAT and exFAT have no room for. */
void sl_dest_learn_names(struct restore *r);
/* SL_E_SYSTEM: the destination cannot carry this line under this path. */
sl_rc sl_dest_carries(const struct restore *r, const struct plan_line *l, const char *path,
                      struct sl_err *err);
/* Say what of the roll will not come, before anything is written. */
sl_rc sl_dest_foresee(struct restore *r, struct sl_err *err);

/* Fail: something else stands at `path`, or where a folder on the way to it should. */
sl_rc sl_dest_in_the_way(const char *path, struct sl_err *err);
/* Does a file of that length stand there? */
bool sl_dest_has(struct restore *r, const char *path, uint64_t bytes);
/* Is the right file there already, as far as this line says? Anything else there is an error, but
 * the card's own file that this one replaces (from when the roll was not whole). */
sl_rc sl_dest_existing(struct restore *r, const struct plan_line *l, const char *path, bool *ret,
                       struct sl_err *err);
void sl_restore_failed(struct restore *r, struct plan_line *l, const struct sl_err *why);
/* A file that is restored, or was found. */
void sl_restore_count(struct restore *r, const struct plan_line *l, bool kept);
/* Count and say a failure that is no line's. */
void sl_restore_said(struct restore *r, const struct sl_err *why);
