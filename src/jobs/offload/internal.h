/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State and functions shared by the stages of an offload:
 *
 *   read -> encrypt -> check -> send -> upload queues -> part writer
 *
 * A pack buffer holds one pack and all its shards on their way through the pipeline. Pack buffers
 * are reused, so their number bounds the memory. A slot is a keeper's position in this run; a
 * keeper index is its position in the production. Packs belong to a part; the last pack of a part
 * closes it, and the part writer thread writes the parts as journal entries, in order. The upload
 * queues are in transfer/upload.h.
 */
#pragma once

#include "card/camera.h"
#include "card/card.h"
#include "card/content_hash.h"
#include "card/digests.h"
#include "card/links.h"
#include "card/notices.h"
#include "card/read_first.h"
#include "card/read_second.h"
#include "clear/clear.h"
#include "crypto/aead.h"
#include "format/manifest.h"
#include "format/misread.h"
#include "home/packing_list.h"
#include "home/state.h"
#include "journal/session_writer.h"
#include "keeper/failure_domains.h"
#include "keeper/keeper.h"
#include "offload/choose_keepers.h"
#include "offload/early_end.h"
#include "offload/generated_files.h"
#include "offload/hashing.h"
#include "offload/mhl_manifests.h"
#include "offload/offload.h"
#include "offload/pace.h"
#include "offload/reports.h"
#include "offload/unplug.h"
#include "offload/unreadable.h"
#include "pack/pack.h"
#include "pack/part_keys.h"
#include "pipeline/pipeline.h"
#include "reuse/reuse.h"
#include "shard/shard.h"
#include "transfer/connector.h"
#include "transfer/ledger.h"
#include "transfer/ledger_verified.h"
#include "transfer/spool.h"
#include "transfer/upload.h"
#include "verdict/verdict.h"

#define PACK_BUFFERS_MAX 3u /* one being read, one encrypted or checked, one sent */
#define ENCRYPT_WORKERS  2u
#define CHECK_WORKERS    2u
#define SKIPPED_SHOWN    8u
#define READ_PIECE_BYTES (1u << 20)

/* A contiguous range of a file, or of the manifest (empty path), inside a pack. */
struct pack_range {
    size_t path_at, path_bytes; /* position in the `paths` of struct pack_ranges */
    struct sl_card_stamp stamp;
    const struct generated_file *generated; /* a generated file; NULL for a file of the card */
    uint64_t file_offset, offset, bytes;    /* `offset` is within the pack's content */
};

struct pack_ranges {
    struct pack_range *at;
    size_t count, capacity;
    struct sl_buf paths;
};

struct read_position {                   /* how far the card has been read, for resuming */
    uint64_t items, offset;              /* finished items of the walk, and bytes of the next one */
    uint64_t files, bytes;               /* totals of the roll so far */
    uint64_t reused_files, reused_bytes; /* of these, reused from packs of earlier rolls */
    uint8_t items_hash[SL_SHA256_BYTES];
    uint8_t partial_hash[SL_SHA256_BYTES]; /* of those `offset` bytes; zero if there are none */
    bool mhl_write_skipped;
};

struct pending_part { /* one part of the roll, from its first pack until its entry is written */
    struct pending_part *next;
    uint64_t number;
    bool closed; /* the closing pack buffer was queued, so pack_count is final */
    bool last;
    bool ends_early; /* results of its uploads no longer count (early_end.c) */
    size_t pack_count;
    size_t max_packs;       /* it ends here, but its manifest may add a pack */
    size_t packs_delivered; /* so many of its first packs are at every keeper or in the spool */
    uint8_t shards_delivered[SL_PART_PACKS_MAX + 1]; /* for each pack */
    unsigned shards_pending; /* queued shards whose result is not known yet */
    uint64_t first_pack;
    struct sl_part_keys *keys;
    size_t reused_pack_count; /* how often its files moved on to another pack of an earlier part */
    struct sl_buf manifest;   /* zstd-compressed */
    bool manifest_in_pack;
    uint64_t manifest_offset, manifest_raw_bytes;
    uint8_t manifest_hash[SL_SHA256_BYTES];
    struct read_position end;
    struct possible_end *possible_ends; /* oldest first; guarded by the offload's `mutex` */
    /* the reused packs; other fields are filled at the end */
    struct sl_part_journal_body journal_body;
    size_t entry_hash_bytes;   /* manifest bytes taken by the entry hashes of reused parts */
    uint32_t verified_slots;   /* slots at which the whole part is verified */
    uint8_t *heads;            /* of the absent disks' shards (absent_disks.c), or NULL */
    struct sl_err heads_error; /* why they could not be computed */
    /* for each pack, one for each slot and absent disk; complete once no shard is pending */
    struct sl_listed_shard listed[];
};

static inline size_t sl_offload_max_packs(const struct pending_part *p)
{
    return p->max_packs;
}

struct pack_buffer {
    struct sl_pack *pack;
    uint8_t *parity;        /* parity slices, SL_SLICE_BYTES each */
    uint8_t *shard_headers; /* one for each slot */
    /* The slice for slot i, pointing into the payload or `parity`. NULL if it is computed on demand
     * (see `lazy_parity`). */
    const uint8_t *slices[SL_KEEPERS_MAX];
    bool is_empty;    /* carries no pack, and only closes its part */
    bool closes_part; /* the last pack buffer of its part */
    struct pending_part *part;
    size_t index_in_part;   /* index among the part's packs */
    uint64_t content_bytes; /* bytes of content in use */
    struct pack_ranges ranges;
    /* guided offload only: the XXH128 of the card's bytes in this pack, as they were read */
    struct sl_digest_set *card_hash;
    /* number of pieces that must be hashed before the pack's memory is modified (hashing.h) */
    uint64_t pieces_to_hash;
};

struct keeper_slot { /* one keeper's status for this roll */
    const struct sl_keeper_info *info;
    struct sl_upload_status queue; /* latest snapshot of its upload queue */
    /* worst status of the objects that it should hold, except spooled ones */
    enum sl_copy_state copy_state;
    enum sl_copy_state reused_state; /* the same for objects reused from earlier rolls (reuse.c) */
};

struct reader { /* state of the first stage: its position on the card */
    struct sl_card_walk *walk;
    struct sl_card_item *item;
    struct sl_first_read *first_read;
    struct sl_content_hash *hash;
    struct sl_sha256 *digest, *read_back_digest; /* see card_digest.c */
    struct sl_manifest_writer *manifest;
    struct sl_manifest_line *line;
    uint64_t file_offset; /* bytes read of the current file */
    uint64_t items, files, folders, bytes;
    struct pending_part *part;
    struct pack_buffer *buffer;
    uint64_t part_start_ns, suspended_ns; /* both clocks, before the part's keys were made */
    uint64_t next_pack, next_part;
    /* card_done: the card has been read; all_done: the generated files too */
    bool in_file, card_done, all_done;
    bool compare_only; /* the roll is already complete: only compare the card with it */
    /* digest of everything read, set after the card's last item */
    uint8_t card_digest[SL_SHA256_BYTES];
    struct generated_files generated;
    /* the current item if it is generated; otherwise NULL */
    const struct generated_file *generated_item;
    size_t manifest_capacity, manifest_raw_max;
    /* For reuse.c: the current file's match in earlier rolls, or NULL; the current extent and its
     * offset in the file; and the index of the next matched file. */
    const struct sl_reuse_file *reused_file;
    size_t extent, next_reused;
    uint64_t extent_from, reused_files, reused_bytes;
    struct sl_extent last_reused; /* the piece that was reused last */
};

struct spooled_object { /* an object in the spool, in the layout of home/state.h */
    struct sl_id keeper;
    uint8_t kind, name[SL_NAME_BYTES];
};
_Static_assert(sizeof(struct spooled_object) == SL_LEGACY_SPOOL_ITEM_BYTES, "there is no padding");

struct offload {
    struct sl_offload_args own_args;
    const struct sl_offload_args *args; /* points to `own_args` */
    const struct sl_os *os;
    struct sl_card *card;
    struct sl_scratch_spill scratch;
    /* spill space in `scratch` for large folders; NULL in a dry run */
    const struct sl_spill *spill;
    struct sl_domain_card card_location;
    struct sl_card_identity identity;
    /* manifest bytes needed for the card's folders and small files */
    uint64_t small_item_line_bytes;
    struct sl_camera_report camera; /* the detected camera type */
    /* the card when it was read; only `medium` and `listing_hash` are set */
    struct sl_clear_snapshot initial_card;
    struct sl_reuse *reuse; /* its files found in earlier rolls; NULL if not searched */
    struct unreadable_list unreadable;
    struct rescue rescue;
    struct offload_mhl mhl;
    struct reports reports;
    struct unplug *unplug;          /* NULL unless this is a guided offload */
    struct sl_misread_mark misread; /* valid if `misread_pending`: its entry is not written yet */
    bool misread_pending;
    bool has_listed_checksums; /* it continues an earlier release's roll (SAFE-35) */
    struct sl_session_writer *session;
    struct sl_state_slot *state_file;
    struct sl_roll_state state;
    /* slots that answered about the data of earlier runs (resume_keepers.c) */
    uint32_t answered_slots;
    struct sl_buf checksums; /* for read_back.c, not yet in the ledger; guarded by `mutex` */
    /* objects that this roll spooled (SL_LEGACY_SPOOL_ITEM_BYTES each); guarded by `mutex` */
    struct sl_buf spooled;
    size_t spooled_saved; /* bytes of `spooled` that are recorded in the ledger */
    struct sl_ledger *ledger;
    struct {
        struct sl_packing_lists *lists;    /* NULL if this run writes none */
        uint64_t run;                      /* orders the rolls */
        uint64_t sound_bytes, other_bytes; /* of the card's files */
        struct sl_buf failed_attempts;     /* the names of shards that were stored again */
        bool has_warned;
    } packing;
    struct keeper_choice choice;
    /* The absent disks for which lists are written. They follow the slots, both in a list and among
     * an entry's copies. */
    struct {
        const struct sl_keeper_info *disks[SL_KEEPERS_MAX];
        size_t count;
        struct sl_aead *cipher; /* this and `slice` belong to the last stage */
        uint8_t *slice;
    } absent;
    struct sl_shard_coder *erasure_code;
    size_t parity_count;
    /* pack buffers hold no parity slices; each is recomputed when it is sent (memory.c) */
    bool lazy_parity;
    size_t slot_count;
    struct keeper_slot slots[SL_KEEPERS_MAX];
    struct pack_buffer buffers[PACK_BUFFERS_MAX];
    size_t buffer_count;
    struct pack_buffer *free_buffers[PACK_BUFFERS_MAX];
    size_t free_count;
    struct sl_mutex *mutex; /* mutex for all state shared between stages and upload queues */
    struct sl_spool *spool;
    struct sl_uploader *uploader;
    /* thread that writes parts as entries while the card is read (delivery.c) */
    struct sl_threads *part_writer;
    struct reader reader;
    struct hash_worker hashing;
    struct pending_part *pending_parts; /* parts not yet written, in order; guarded by `mutex` */
    /* the roll is complete: this session only records that, and holds no content */
    bool verdict_only;
    bool home_unavailable; /* the home became unavailable, so its spool cannot be counted */
    /* spooled a shard, or anything for an unreachable keeper; guarded by `mutex` */
    bool spool_grows;
    bool spool_examined;   /* whether it is in RAM was checked (once, when it first grows) */
    bool stopped;          /* the user stopped the run after the whole card was read */
    bool part_writer_quit; /* all parts are written as entries, so `part_writer` may exit */
    struct sl_aead *tag_ciphers[ENCRYPT_WORKERS];
    struct sl_second_read *second_reads[CHECK_WORKERS + 1]; /* the extra one is for resuming */
    uint64_t start_ns, resumed_bytes, packs, parts;
    uint64_t saved_bytes;  /* bytes of the card in parts that are written as entries */
    uint64_t parts_before; /* parts written by the earlier runs that this run continues */
    /* bit per keeper index: it accepted spooled data without verification */
    uint32_t spooled_unverified;
    /* bit per keeper index: this run took data out of its spool (SHOOT-15) */
    uint32_t awaits_update;
    /* bit per keeper index: its copy of the packs that earlier runs reused is not verified again */
    uint32_t not_reverified;
    uint32_t unsampled; /* bit per keeper index: its samples could not be read again (SAFE-34) */
    /* Progress counters (progress.c), guarded by `mutex`: */
    uint64_t read_bytes, checked_bytes, done_bytes, done_files, shown_bytes, shown_ns;
    struct {
        uint64_t done_bytes, all_bytes;
        uint64_t card_done_bytes, card_all_bytes; /* the card's share; 0 once it is read */
    } read_back;
    struct pace *pace; /* the speeds of the devices; may be NULL */
    /* the last encrypted pack buffer, while it is in the pipeline; or NULL */
    const struct pack_buffer *newest_buffer;
    struct sl_notices notices;   /* from the first walk, which a resumed run repeats */
    bool lost_space_is_measured; /* SAFE-36 does not apply */
    uint64_t skipped;
    struct sl_err skipped_shown[SKIPPED_SHOWN];
    uint64_t os_files_denied; /* operating system files that we have no permission to read */
    char os_files_shown[150];
    uint64_t links; /* symbolic links whose targets are in the roll */
    char first_link[80];
    struct sl_table link_targets; /* for sl_card_link_is_internal() */
    bool listing_adjusted;        /* sl_card_set_listing_options() is in effect */
    bool os_files_changed;        /* operating system files differ from those in the roll */
    /* another roll name under which this card was started here, or "" */
    char other_name[SL_ALIAS_MAX + 1];
};

/* keeper_precheck.c: checks the keepers before the card is read. A keeper without enough free space
 * is treated as unreachable. */
sl_rc sl_offload_precheck_keepers(struct offload *o, struct sl_err *err);
/* Returns the estimated number of bytes that each keeper will receive. */
uint64_t sl_offload_bytes_per_keeper(const struct offload *o);
/* Returns the part of that which is still to come for a roll in this state. */
uint64_t sl_offload_bytes_left_per_keeper(const struct offload *o,
                                          const struct sl_roll_state *state);
/* Returns false if a keeper is known to lack the space for the card and a roll of `bytes`. */
bool sl_offload_has_space_for_extra_roll(struct offload *o, uint64_t bytes);

/* proxies_chain.c: a roll of proxy clips */
/* Starts the roll, or continues it after earlier runs. */
void sl_offload_load_proxy_roll_state(struct offload *o);
/* Adds the files of the earlier runs to the roll's totals. */
void sl_offload_load_proxy_roll_totals(struct offload *o);
/* Returns true if this run does not end its roll. */
bool sl_offload_more_proxies_follow(const struct offload *o);
/* Returns whether an earlier run already recorded the current folder. */
bool sl_offload_folder_already_in_roll(const struct offload *o);
/* Call this when everything is at the keepers or in the spool. Gives the spooled objects priority
 * over the rest of the spool, and passes the chain and the state to the caller. */
void sl_offload_end_proxy_run(struct offload *o);
/* Called by a card's offload once its keepers are chosen. Stores the camera's proxy clips and the
 * sound as a separate roll, which parcels carry early. A failure is only a warning. */
void sl_offload_store_proxies_first(struct offload *o);

/* clearing.c */
/* Records which card this is, in case it is cleared at the end. */
void sl_offload_save_card_id_for_clearing(struct offload *o);
/* Call this after the verdict. Clears the card if that is requested and permitted. Fails if
 * clearing started but did not finish; *v is then not safe. */
sl_rc sl_offload_overwrite_card_if_wanted(struct offload *o, struct sl_verdict *v,
                                          struct sl_err *err);

/* read.c */
sl_rc sl_offload_read_card_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                 struct sl_err *err);
sl_rc sl_offload_reader_init(struct offload *o, struct sl_err *err);
void sl_offload_reader_clear(struct offload *o);
/* Starts the manifest line for a part that begins in the middle of a file. */
void sl_offload_start_split_file_line(struct offload *o);
/* Advances to the next item: first those of the card, then the generated files. */
sl_rc sl_offload_next_item(struct offload *o, bool *more, struct sl_err *err);
/* Counts the finished item. Generated files are counted only in `items`. */
void sl_offload_count_item(struct reader *r);
/* Closes everything that is open on the card, so that it can be unmounted. */
void sl_offload_close_card(struct offload *o);
/* Skips the current item: reports it, records it, and exempts it from the MHL check. */
sl_rc sl_offload_record_skipped_item(struct offload *o, struct sl_err *err);

/* card_digest.c */
/* Adds the reader's finished item to both digests. `content` is NULL if none was read. */
void sl_offload_add_current_item_to_digest(const struct offload *o,
                                           const struct sl_content_digest *content);
void sl_offload_add_card_item_to_digest(struct sl_sha256 *digest, const struct sl_card_item *item,
                                        bool stable_digest, struct sl_view content_hash);
/* Returns the resume digest for a part that ends at `split_offset` in a file. */
void sl_offload_get_position_digest(const struct read_position *at, uint8_t ret[SL_SHA256_BYTES]);
/* at->partial_hash is set only once the pieces that were read so far are hashed (hashing.h). */
void sl_offload_get_read_position(struct offload *o, struct read_position *at);
void sl_offload_get_resume_digest(const struct sl_sha256 *digest, uint64_t split_offset,
                                  const uint8_t partial[SL_SHA256_BYTES],
                                  uint8_t ret[SL_SHA256_BYTES]);

/* reuse.c */
bool sl_offload_can_reuse_earlier_rolls(const struct offload *o);
sl_rc sl_offload_find_reusable_files(struct offload *o, struct sl_err *err);
/* Verifies again the packs that an unfinished roll reuses. It is also called at the end, for
 * keepers that were unreachable before, and because the roll's newest entry may not have arrived
 * yet. */
sl_rc sl_offload_reverify_reused(struct offload *o, struct sl_err *err);
/* Returns the memory that the results of the search for reusable files take. */
size_t sl_offload_reuse_memory_bytes(const struct offload *o);
/* Looks up whether an earlier roll holds the current file. Call this when the reader starts or
 * resumes a file. */
void sl_offload_look_up_reused_file(struct offload *o);
/* Reads the next piece of a reused file. Sets *must_end_part if the manifest line or the part
 * cannot take another reference; the caller must then end the part. */
sl_rc sl_offload_add_reused_piece(struct offload *o, bool *must_end_part, struct sl_err *err);
/* Call this at the end of a file. Returns SL_E_BROKEN if a reused file differs from the match that
 * was found. Does nothing for other files. */
sl_rc sl_offload_finish_reused_file(struct offload *o, const struct sl_content_digest *d,
                                    struct sl_err *err);

/* read.c: returns whether the current part should end. It should if it holds or reuses something
 * and has reached its limit, or if its manifest fills a stored entry while no pack is open that
 * could take the manifest. */
bool sl_offload_should_end_part(const struct offload *o);

/* part.c: parts and their manifests, on the reader's side */
/* Returns the space for the manifest in the part's stored entry. */
size_t sl_offload_inline_manifest_capacity(const struct reader *r, const struct pending_part *p);
/* Makes the writer's lines the part's manifest, and empties the writer. */
sl_rc sl_offload_set_part_manifest(struct pending_part *p, struct sl_manifest_writer *lines,
                                   struct sl_err *err);
sl_rc sl_offload_begin_part(struct offload *o, struct sl_err *err);
sl_rc sl_offload_end_part(struct offload *o, struct sl_pipeline *pipeline, bool last,
                          struct sl_err *err);
sl_rc sl_offload_begin_pack(struct offload *o, struct sl_pipeline *pipeline, struct sl_err *err);
sl_rc sl_offload_push_pack_to_pipeline(struct offload *o, struct sl_pipeline *pipeline,
                                       struct sl_err *err);
/* Records a range of the buffer's pack. `range` gives its position; `path` is empty for the
 * manifest. */
sl_rc sl_offload_add_pack_range(struct pack_buffer *buffer, struct sl_view path,
                                const struct pack_range *range, struct sl_err *err);
/* Wipes the card's file names from a finished pack buffer. */
void sl_offload_wipe_pack_ranges(struct pack_buffer *buffer);

/* Waits for a free pack buffer. Returns SL_E_CANCELLED if the pipeline or the upload queues fail
 * meanwhile. */
sl_rc sl_offload_acquire_buffer(struct offload *o, struct sl_pipeline *pipeline,
                                struct pack_buffer **ret, struct sl_err *err);

/* encrypt.c, check.c, send.c */
sl_rc sl_offload_encrypt_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                               struct sl_err *err);
/* Recomputes one shard for an upload queue if `lazy_parity` is set (transfer/upload.h). */
sl_rc sl_offload_recompute_shard(void *ctx, const struct sl_upload_request *upload, size_t slot,
                                 uint8_t *to, struct sl_err *err);
sl_rc sl_offload_verify_pack_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                   struct sl_err *err);
sl_rc sl_offload_queue_upload_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                    struct sl_err *err);
/* Hashes a shard once, for both the packing list and a later read-back. Call this before its
 * upload has a result, without `mutex`. */
sl_rc sl_offload_record_shard_checksum(struct offload *o, const struct sl_upload_request *upload,
                                       size_t slot, const struct sl_view *pieces, size_t count,
                                       struct sl_err *err);

/* packing_list.c */
void sl_offload_measure_sound(struct offload *o, const struct sl_card_item *item);
void sl_offload_open_packing_lists(struct offload *o);
void sl_offload_warn_packing_list_not_saved(struct offload *o, const struct sl_err *cause);
/* Returns the place of a shard in its part's list. `column` is a slot, or an absent disk. */
struct sl_listed_shard *sl_offload_shard_in_packing_list(const struct offload *o,
                                                         struct pending_part *p, uint64_t pack,
                                                         size_t column);
/* These two act on the newest part in `state`. */
void sl_offload_save_pending_packing_list(struct offload *o, const struct pending_part *p,
                                          const struct sl_encrypted_entry *entry);
void sl_offload_commit_packing_list(struct offload *o);
/* PLIST-9 says when to call this. */
void sl_offload_record_entry_names(struct offload *o, bool has_ended);
/* Records which keepers hold the finished roll (SHOOT-5). */
void sl_offload_record_holders(struct offload *o);
/* Call this when the roll in `state` starts again, so that no disk is behind for lacking it. */
void sl_offload_drop_replaced_roll(const struct offload *o);

/* planned_shards.c */
/* Returns how many packs a run may store after the last finished part, with a margin. */
uint64_t sl_offload_count_planned_packs(const struct offload *o);
/* Call this before a session's first pack, and after each list is committed. */
void sl_offload_plan_shards(const struct offload *o, bool more_follow);
/* A shard that was stored again under another name leaves its first copy at the keeper. */
void sl_offload_note_failed_attempts(struct offload *o, struct pending_part *p);

/* absent_disks.c */
size_t sl_offload_absent_memory_bytes(const struct offload *o);
/* Call this before the pack is queued. */
void sl_offload_list_shards_of_absent_disks(struct offload *o, const struct pack_buffer *buffer,
                                            struct pending_part *p);
/* Call this for every entry, before its state is saved. `p` is NULL unless it is a part. */
void sl_offload_save_supplements(struct offload *o, const struct sl_encrypted_entry *entry,
                                 const struct pending_part *p);

/* delivery.c */
/* Callbacks of the upload queues (transfer/upload.h), called with `mutex` locked. */
void sl_offload_record_upload_result(void *ctx, const struct sl_upload_request *upload, size_t slot,
                                     const struct sl_object *name, enum sl_copy_state state);
void sl_offload_free_upload_memory(void *ctx, const struct sl_upload_request *upload);
void sl_offload_recycle_sent_buffer(struct offload *o, struct pack_buffer *buffer);
/* Starts the thread that writes parts as entries while the pipeline runs. With one_thread,
 * sl_offload_wait_for_part_entries() writes them instead. */
sl_rc sl_offload_start_part_writer(struct offload *o, struct sl_err *err);
void sl_offload_stop_part_writer(struct offload *o);
/* Queues a part to wait for the delivery of its shards. `mutex` must be locked. */
void sl_offload_add_pending_part(struct offload *o, struct pending_part *p);
/* Waits until every stored entry is at its keeper or in the spool. Fails if one could be stored in
 * neither. */
sl_rc sl_offload_await_entries_stored(struct offload *o, struct sl_err *err);
/* Fails if an object could be stored neither at its keeper nor in the spool. */
sl_rc sl_offload_check_all_stored(struct offload *o, struct sl_err *err);
/* Writes the entries of the parts that are delivered. The part writer must not be running. */
sl_rc sl_offload_write_delivered_parts(struct offload *o, struct sl_err *err);
/* Waits until every closed part is written as an entry. */
sl_rc sl_offload_wait_for_part_entries(struct offload *o, struct sl_err *err);
/* Passes the stored copies of an entry to the upload queues, which take ownership of them. */
sl_rc sl_offload_queue_entry_upload(struct offload *o, struct sl_encrypted_entry *entry,
                                    struct sl_err *err);
/* Frees every part that was not written as an entry. Call this after the pipeline has stopped. */
void sl_offload_free_pending_parts(struct offload *o);

/* spooled_objects.c */
/* Records an object that went into the spool. `mutex` must be locked, unless the upload queues have
 * not started. */
sl_rc sl_offload_record_spooled(struct offload *o, const struct sl_id *keeper,
                                const struct sl_object *name, struct sl_err *err);
sl_rc sl_offload_save_spooled_list(struct offload *o, struct sl_err *err);
/* Finds in the ledger the objects that earlier runs spooled, by deriving their names again. */
sl_rc sl_offload_load_spooled_list(struct offload *o, struct sl_err *err);
/* Marks a keeper as not holding the whole roll if one of its spooled objects is neither in the
 * spool nor known to have been delivered. */
void sl_offload_detect_spool_losses(struct offload *o);
/* Warns if the spool is on a RAM disk, the first time that data has to wait there. */
void sl_offload_warn_if_spool_in_ram(struct offload *o);

/* progress.c */
void sl_offload_report_progress(struct offload *o);
/* Returns whether progress should be reported, because it changed or the interval has passed.
 * `mutex` must be locked. */
bool sl_offload_is_progress_due(const struct offload *o);
/* Progress names the last file in this pack. */
void sl_offload_set_newest_pack(struct offload *o, struct pack_buffer *buffer);
/* These update the progress counters after each read, when the upload queues release a pack's
 * memory (`mutex` must be locked), and when the parts of an earlier run are resumed. */
void sl_offload_count_piece_read(struct offload *o, size_t bytes);
void sl_offload_count_pack_sent(struct offload *o, const struct pack_buffer *buffer);
void sl_offload_set_progress_on_resume(struct offload *o);
/* Counts bytes read from a reused file. */
void sl_offload_count_reused_bytes(struct offload *o, uint64_t bytes, bool file_done);
/* Returns about how many bytes of the card a resumed run compares with the earlier runs. */
uint64_t sl_offload_bytes_to_reread(const struct offload *o);
/* The card's share of the read-back, which usually decides the time left. The first function
 * starts or ends the count. */
void sl_offload_expect_card_read_back(struct offload *o, bool expected);
void sl_offload_report_card_read_back(struct offload *o, uint64_t added_bytes);
/* Reports that the user stopped the offload: what is saved, what must be read again, and how to
 * continue. Returns SL_E_CANCELLED. */
sl_rc sl_offload_fail_cancelled(const struct offload *o, struct sl_err *err);

/* write_entries.c */
/* Writes a delivered part as an entry, and advances the resume state past it. */
sl_rc sl_offload_write_part_entry(struct offload *o, struct pending_part *p, struct sl_err *err);
/* Writes this machine's findings about the roll as a verdict entry. Call this after confirming that
 * the card is unchanged. */
void sl_offload_write_verdict_entry(struct offload *o);
/* Writes the pending mark of a misread roll, if there is one. */
sl_rc sl_offload_write_misread_entry(struct offload *o, struct sl_err *err);
/* Write the entries that begin and end a session. */
sl_rc sl_offload_write_session_start(struct offload *o, bool resuming, struct sl_err *err);
void sl_offload_write_session_end(struct offload *o);

/* resume_keepers.c: checks whether the keepers still hold what earlier runs sent. Asks every
 * reachable keeper that has not answered yet. If a keeper lacks anything, or a disk has damaged it,
 * the roll's state records that. */
sl_rc sl_offload_check_earlier_uploads(struct offload *o, struct sl_err *err);
/* Returns whether it is still unknown if this keeper has the data of earlier runs. */
bool sl_offload_is_recheck_pending(const struct offload *o, size_t slot);

/* resume_find.c: the state that an earlier run saved for this card and roll, even if the card has
 * been in another computer since */
struct saved_run {
    enum sl_state_found found;
    struct sl_buf *bytes; /* memory of `entries` */
    struct sl_state_pending_entry entries[SL_KEEPERS_MAX];
    size_t entry_count;
    struct sl_card_legacy_id legacy_id; /* used with a state saved by release 0.1 */
};
sl_rc sl_offload_acquire_resume_state(struct offload *o, struct saved_run *ret, struct sl_err *err);
/* Reads that state, without its sessions, and leaves it unlocked. False: there is none. */
bool sl_offload_peek_resume_state(const struct offload *o, struct sl_roll_state *ret);
/* Presents the card as it was when the roll was started, and reports whether the roll can be
 * resumed. */
sl_rc sl_offload_list_card_as_in_saved_run(struct offload *o, const struct saved_run *saved,
                                           bool *can_resume, struct sl_err *err);
/* Presents the card as it is, for a new roll. */
sl_rc sl_offload_reset_card_listing(struct offload *o, struct sl_err *err);

/* resume_cleanup.c: removes a killed run's half-written files, and its last shards in the spool. */
void sl_offload_remove_unfinished_shards(const struct offload *o);

/* misread.c */
/* Prepares the mark for the roll in the state. */
void sl_offload_mark_misread(struct offload *o);
/* Call this when the card's digest differs from that of an earlier run. Prepares the mark, unless
 * the difference has another explanation. */
void sl_offload_mark_misread_if_certain(struct offload *o);
/* Remembers if the card had unreadable areas. Call this before the state of a part is saved. */
sl_rc sl_offload_flag_bad_areas_in_ledger(struct offload *o, struct sl_err *err);

/* resume.c */
sl_rc sl_offload_open_roll(struct offload *o, bool *found, struct sl_err *err);

/* pack_buffers.c */
sl_rc sl_offload_alloc_pack_buffers(struct offload *o, struct sl_err *err);
void sl_offload_free_pack_buffers(struct offload *o);

/* offload.c: the phases of sl_offload_run(), in order. Other cards of an evening come between. */
/* Lists and identifies the card. The caller closes *ret, even after a failure. */
sl_rc sl_offload_open(const struct sl_offload_args *args, struct offload **ret, struct sl_err *err);
/* Copies the card to the chosen keepers, or compares it with what an earlier run copied. */
sl_rc sl_offload_store_card(struct offload *o, struct sl_err *err);
/* Writes the last entries, and gives the verdict. */
sl_rc sl_offload_conclude(struct offload *o, struct sl_verdict *v, struct sl_err *err);
/* Frees `o`, which may be NULL. Returns the run's result `rc`, with more details in *err. */
sl_rc sl_offload_close(struct offload *o, sl_rc rc, struct sl_err *err);
void sl_offload_delete_resume_state(struct offload *o);
/* Updates the count of spooled objects and the status of each keeper. */
void sl_offload_recount_copies(struct offload *o);

/* facts.c */
struct sl_unplugged sl_offload_make_verdict(const struct offload *o, struct sl_verdict *v);
/* Gives the verdict for a dry run, in which each keeper would receive `bytes_each` bytes. */
void sl_offload_make_dry_run_verdict(const struct offload *o, uint64_t bytes_each,
                                     struct sl_verdict *v);
/* Adds what is known before any unplugging. The card must still be open. */
void sl_offload_add_card_facts(const struct offload *o, struct sl_verdict_facts *f);
/* Returns the SL_VERDICT_... flags that hold whatever the user declared. */
uint32_t sl_offload_verdict_flags(const struct offload *o);
/* Returns whether an empty or missing clip of this source withholds the verdict (SAFE-36). */
bool sl_offload_do_lost_clips_matter(const struct offload *o);
/* Fills in the qualifications of the verdict that a later check must know. Returns false if there
 * are none, so that no entry is needed (BODY-28). */
bool sl_offload_get_verdict_caveats(const struct offload *o, struct sl_qualification *ret);
/* Returns the slots whose copies are fully verified so far, and which other machines may count as
 * safe copies once the card is formatted. */
uint32_t sl_offload_verified_slots(const struct offload *o);
/* Returns whether too few keepers have verified copies at present for "safe to format". */
bool sl_offload_has_too_few_copies(const struct offload *o);
/* Returns the keepers that are verified, pending or on the card, for the ledger. */
struct sl_ledger_roll_record sl_offload_make_ledger_record(const struct offload *o);
/* Sets the kind of the error *err to "disk-full" if the home's disk has no space for another
 * object. */
void sl_offload_tag_error_if_disk_full(const struct offload *o, struct sl_err *err);

/* memory.c: sl_offload_add_to_memory_estimate() accounts for one item of the first walk. After
 * earlier rolls have been searched, the other functions give the number of shard buffers for the
 * upload queues and the number of pack buffers. */
void sl_offload_add_to_memory_estimate(struct offload *o, const struct sl_card_item *item);
bool sl_offload_uses_lazy_parity(const struct offload *o); /* depends only on the keepers */
size_t sl_offload_shard_buffer_count(const struct offload *o);
size_t sl_offload_pack_buffer_count(const struct offload *o);
/* These give the `batch_max` of the upload queues, and the further shard buffers for it. */
size_t sl_offload_batch_max(const struct offload *o);
size_t sl_offload_batch_buffer_count(const struct offload *o);
/* Returns the uncompressed size of the manifest at which a part ends. */
size_t sl_offload_max_manifest_bytes(const struct offload *o);
/* Returns the number of packs at which a part after the first ends. */
size_t sl_offload_max_long_part_packs(const struct offload *o);
/* Warns if the --low-memory limit cannot be met. */
void sl_offload_warn_of_memory_use(const struct offload *o);
