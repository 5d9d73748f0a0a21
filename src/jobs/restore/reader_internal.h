/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of the random-access reader (reader.h).
 */
#pragma once

#include "base/name_index.h"
#include "crypto/aead.h"

#include "format/manifest.h"
#include "pack/pack.h"
#include "pipeline/threads.h"
#include "restore/reader.h"
#include "shard/shard.h"
#include "transfer/fetch.h"

#define READER_PACKS            64u /* packs open at a time; READER_PACKS_LOW with low memory */
#define READER_PACKS_LOW        16u
#define READER_PARTS            16u   /* parts open at a time */
#define READER_TREES            1024u /* rolls whose names are cached; others are read again */
#define REQUEST_LEAVES_MAX      8u
#define READ_AHEAD_MAX          (2u << 20) /* in bytes */
/* a read this close to the previous one counts as sequential */
#define SEQUENTIAL_GAP_MAX      (512u << 10)
#define SPARE_BUFFERS_MAX       16u
#define READER_WORKERS          3u      /* workers per keeper */
#define CACHE_SET_SLOTS         16u     /* cache associativity: possible slots for a leaf */
#define READER_POLL_MS          50u     /* between checks for late responses */
#define LATE_RESPONSE_MS        250u    /* no response is late before this time */
#define KEEPER_BACKOFF_MS       20000u  /* until an unreachable or late keeper is preferred again */
#define LEAF_RETRY_MS           2000u   /* until an unavailable leaf is requested again */
#define LIE_WARNING_INTERVAL_MS 600000u /* until a lying keeper is reported again */

/* ---- names ---- */

struct reader_extent {    /* a contiguous range of a file within one pack */
    uint64_t file_offset; /* offset in the file */
    uint64_t offset, bytes, pack;
    uint32_t part; /* index in its tree's parts */
};

struct reader_node {
    uint32_t number; /* for a folder, its children's group in `nodes`; 0 for the roll itself */
    uint32_t mode, mtime_ns;
    bool is_folder;
    int64_t mtime_s;
    uint64_t size;
    size_t first_extent, extent_count;
};

/* a roll's files; hold `tree_mutex` to access paged members */
struct reader_files {
    struct reader_node root;    /* node 0 */
    struct sl_name_index nodes; /* row i is node i + 1; sorted by folder and name */
    struct sl_paged extents;
    uint8_t (*parts)[SL_SHA256_BYTES]; /* hashes of the parts' entries */
    size_t part_count, part_capacity;
};

struct reader_tree { /* a roll whose content has been accessed */
    struct sl_roll roll;
    struct reader_files *files;
    unsigned users;            /* atomic; incremented only with `tree_mutex` held */
    struct reader_tree *older; /* next in least-recently-used order; protected by the same mutex */
};

/* The caller owns *ret. */
sl_rc sl_reader_load_file_tree(struct sl_reader *reader, const struct sl_roll *roll,
                               struct reader_files **ret, struct sl_err *err);
void sl_reader_free_file_tree(struct sl_reader *reader, struct reader_files *files);

/* ---- packs ---- */

struct reader_part { /* a decrypted part entry */
    struct sl_buf body;
    struct sl_part part; /* points into `body` */
    uint8_t entry[SL_SHA256_BYTES];
    struct sl_journal_session session;
    uint64_t last_used; /* time of last use; 0: never */
};

/* the header of a keeper's shard, and the attempt under which it is stored */
struct reader_shard_header {
    struct sl_shard_header header;
    uint32_t attempt;
};

struct reader_pack {
    struct sl_reader *reader;
    size_t session; /* index in the journal + 1; 0: this slot is empty */
    struct sl_pack_ref ref;
    /* from the part that names it: locker, epoch, and this pack as the first */
    struct sl_part part;
    struct sl_buf header;
    uint64_t usable_bytes; /* bytes of its content that are available for files */
    unsigned users;
    uint64_t last_used;
    uint32_t excluded_mask; /* keepers whose shard has valid tags but does not belong to the pack */
    uint32_t missing_mask;  /* keepers without a shard; they are asked last */
    struct reader_shard_header *shard_headers[SL_KEEPERS_MAX]; /* immutable once set */
    struct sl_mutex *decrypt_mutex;                            /* protects the following members */
    struct sl_pack_decryptor *decryptor;
    bool header_verified; /* atomic: chunk 0 was valid */
    bool fetch_failed;    /* some payload bytes were unavailable */
    bool undecryptable;   /* no combination of its shards decrypts */
};

sl_rc sl_reader_init_pack_slots(struct sl_reader *reader, struct sl_err *err);
void sl_reader_free_pack_state(struct sl_reader *reader);
/* Returns the pack that holds an extent, reserved for the caller until sl_reader_release_pack().
 * Uses the journal if the pack's part is not cached. */
sl_rc sl_reader_acquire_pack(struct sl_reader *reader, const struct reader_tree *t,
                             const struct reader_extent *extent, struct reader_pack **ret,
                             struct sl_err *err);
void sl_reader_release_pack(struct sl_reader *reader, struct reader_pack *p);
/* Starts fetching the data for this range of the pack's content. Does not wait. */
void sl_reader_prefetch_range(struct sl_reader *reader, struct reader_pack *p, uint64_t from,
                              uint64_t until);
/* Decrypts `bytes` of the pack's content. The caller must hold the pack. */
sl_rc sl_reader_read_pack_range(struct sl_reader *reader, struct reader_pack *p, uint64_t offset,
                                size_t bytes, uint8_t *to, struct sl_err *err);

/* ---- leaves ---- */

enum leaf_state { LEAF_EMPTY, LEAF_LOADING, LEAF_CACHED, LEAF_FAILED };

struct leaf_load;
struct cache_slot { /* a slot in the cache */
    size_t session; /* as in struct reader_pack */
    uint64_t pack;
    uint64_t last_used; /* a use counter; for LEAF_FAILED, the time of failure in ns */
    uint8_t slice, leaf;
    enum leaf_state state;
    sl_rc error;            /* for LEAF_FAILED: the reason */
    struct leaf_load *load; /* for LEAF_LOADING: the fetch */
};

/* A fetch of consecutive leaves of one slice: from its keeper, or decoded from the same leaves of
 * other keepers. */
struct leaf_load {
    struct reader_pack *pack;
    unsigned slice, first, count;
    uint64_t late_ns;                      /* when it becomes late; 0: not requested yet */
    uint32_t asked_mask, failed_mask;      /* bit i: keeper i */
    uint8_t shard_numbers[SL_KEEPERS_MAX]; /* the shard requested from each keeper */
    unsigned pending, pending_others; /* pending requests; of those, requests for other shards */
    bool asked_others;                /* other keepers have been asked for their shards */
    bool finished;                    /* remaining responses are not needed */
    unsigned response_count;          /* responses from other keepers */
    struct leaf_request *responses[SL_NEED_MAX];
    sl_rc error; /* the worst error, if any */
};

sl_rc sl_reader_init_cache(struct sl_reader *reader, struct sl_err *err);
void sl_reader_free_cache(struct sl_reader *reader);
/* Starts fetching these leaves unless they are cached or in transit. Does not wait. Call it with
 * the mutex held. */
void sl_reader_prefetch_leaves(struct sl_reader *reader, struct reader_pack *p, unsigned slice,
                               unsigned first, unsigned last);
/* Completes a fetch: its leaves are at `bytes`, or are unavailable (NULL). Call it with the mutex
 * held. */
void sl_reader_complete_fetch(struct sl_reader *reader, struct leaf_load *load,
                              const uint8_t *bytes);
/* Copies bytes of the payload, waiting until they arrive. */
sl_rc sl_reader_read_pack_ciphertext(struct sl_reader *reader, struct reader_pack *p, uint64_t at,
                                     size_t len, uint8_t *to, struct sl_err *err);
/* Evicts all leaves of a pack that had valid tags but could not be decrypted. */
void sl_reader_evict_pack_leaves(struct sl_reader *reader, const struct reader_pack *p);

/* ---- fetching ---- */

struct leaf_request { /* a request to one keeper for a load's leaves from its own shard */
    struct leaf_request *next;
    struct leaf_load *load;
    unsigned keeper_index;
    uint64_t start_ns;
    uint8_t *bytes; /* a shard header followed by the leaves */
};

struct request_queue { /* one keeper's request queue */
    /* protects the queue; locked after the common mutex, which protects the rest */
    struct sl_mutex *mutex;
    struct leaf_request *head, **tail;
    uint64_t latency_ns;       /* moving average of the response time */
    uint64_t backoff_until_ns; /* until this time it is asked last */
    uint64_t last_warning_ns;  /* when it was last reported as lying */
    bool refusal_reported;
    bool was_reachable; /* reachable at the start; never changes */
};

sl_rc sl_reader_start_workers(struct sl_reader *reader, struct sl_err *err);
void sl_reader_stop_workers(struct sl_reader *reader);
/* Call these with the mutex held: */
void sl_reader_start_fetching_leaves(struct sl_reader *reader, struct leaf_load *load);
/* Call this while a thread is waiting for the load. */
void sl_reader_ask_other_keepers_if_late(struct sl_reader *reader, struct leaf_load *load);
/* Reports a shard that has valid tags but does not belong to its pack. */
void sl_reader_distrust_forging_keeper(struct sl_reader *reader, unsigned keeper_index);

/* ---- the reader ---- */

struct sl_reader {
    struct sl_reader_args args;
    bool is_only_from_parcels;
    int64_t locker_mtimes[SL_LOCKERS_MAX]; /* when the last roll of each locker was begun */
    struct sl_mutex *journal_mutex;        /* locked before `mutex` */
    struct sl_mutex *tree_mutex; /* protects the pager; no other mutex is locked while it is held */
    struct sl_pager pager;
    struct reader_tree *trees; /* most recently used first; protected by `tree_mutex` */

    struct sl_mutex *mutex; /* protects all following members */
    struct reader_part parts[READER_PARTS];
    uint64_t use_counter; /* counter for least-recently-used eviction */
    struct reader_pack packs[READER_PACKS];
    size_t pack_count;
    struct cache_slot *leaves;
    size_t leaf_count;
    uint8_t *leaf_data; /* the leaves' data */
    struct sl_handle_pool *handle_pool;
    struct request_queue queues[SL_KEEPERS_MAX];
    /* free buffers, each for a header and REQUEST_LEAVES_MAX leaves */
    uint8_t *spare[SPARE_BUFFERS_MAX];
    size_t spare_count;
    struct sl_threads *threads;
    unsigned active_workers;
    bool quit; /* atomic */
};

static inline uint64_t sl_reader_now_ns(const struct sl_reader *reader)
{
    return reader->args.os->monotonic_ns(reader->args.os->self);
}
