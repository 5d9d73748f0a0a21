/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State and functions shared by the stages of an offload:
 *
 *   read -> encrypt (seal) -> check -> send -> upload queues (lanes) -> account
 *
 * A flight is the buffer for one pack and all its shards on their way through the pipeline. Flights
 * are reused, so their number bounds the memory. A seat is a keeper's position in this run. Packs
 * belong to a part; the last pack of a part closes it, and the account stage writes the parts as
 * journal entries, in order. The upload queues are in transfer/upload.h.
 */
#pragma once

#include "card/camera.h"
#include "card/card.h"
#include "card/content_hash.h"
#include "card/links.h"
#include "card/read_first.h"
#include "card/read_second.h"
#include "clear/clear.h"
#include "crypto/aead.h"
#include "format/manifest.h"
#include "format/misread.h"
#include "home/state.h"
#include "journal/write.h"
#include "keeper/failure_domains.h"
#include "keeper/keeper.h"
#include "offload/generated_files.h"
#include "offload/hashing.h"
#include "offload/mhl_manifests.h"
#include "offload/offload.h"
#include "offload/reports.h"
#include "offload/unplug.h"
#include "offload/unreadable.h"
#include "pack/pack.h"
#include "pipeline/pipeline.h"
#include "reuse/reuse.h"
#include "shard/shard.h"
#include "transfer/ledger.h"
#include "transfer/ledger_verified.h"
#include "transfer/spool.h"
#include "transfer/timeouts.h"
#include "transfer/upload.h"
#include "verdict/verdict.h"

#define FLIGHTS_MAX   3u /* one being read, one encrypted or checked, one sent */
#define SEAL_WORKERS  2u
#define CHECK_WORKERS 2u
#define SKIPPED_SHOWN 8u
#define READ_AT_ONCE  (1u << 20)

/* A contiguous range of a file, or of the manifest (empty path), inside a pack. */
struct stretch {
    size_t path_at, path_bytes; /* position in the flight's `paths` */
    struct sl_card_stamp stamp;
    const struct made *made;             /* a generated file; NULL for a file of the card */
    uint64_t file_offset, offset, bytes; /* `offset` is within the pack's content */
};

struct stretches {
    struct stretch *at;
    size_t count, room;
    struct sl_buf paths;
};

struct part_plan { /* one part of the roll, from its first pack until its entry is written */
    struct part_plan *next;
    uint64_t number;
    bool closed; /* the closing flight was posted, so pack_count is final */
    bool last;
    size_t pack_count, posted;
    unsigned receipts_left; /* queued shards whose result is not known yet */
    uint64_t first_pack;
    struct {
        struct sl_buf header;
        uint8_t nonce[SL_AGE_NONCE_BYTES];
    } packs[SL_PART_PACKS_MAX + 1];
    struct sl_buf manifest; /* zstd-compressed */
    bool manifest_in_pack;
    uint64_t manifest_offset, manifest_raw;
    uint8_t manifest_hash[SL_SHA256_BYTES];
    uint64_t items, offset; /* walk position after this part, for resuming */
    uint8_t digest[SL_SHA256_BYTES];
    uint64_t files, bytes;                   /* totals of the roll so far */
    uint64_t referred_files, referred_bytes; /* of these, reused from packs of earlier rolls */
    struct sl_part_care listed; /* the reused packs; other fields are filled at the end */
    size_t entries_bytes;       /* manifest bytes taken by the hashes of their parts */
    uint32_t kept;              /* seats for which the whole part is stored or spooled */
    uint32_t proved;            /* seats at which the whole part is verified */
};

struct flight {
    struct sl_pack *pack;
    uint8_t *more;  /* parity slices, SL_SLICE_BYTES each */
    uint8_t *heads; /* one shard header per seat */
    /* The slice for seat i, pointing into the payload or `more`. NULL if it is computed on demand
     * (see `lean`). */
    const uint8_t *slices[SL_KEEPERS_MAX];
    bool bare;   /* carries no pack, and only closes its part */
    bool closes; /* the last flight of its part */
    struct part_plan *plan;
    size_t in_plan;   /* index among the part's packs */
    uint64_t content; /* bytes of content in use */
    struct stretches stretches;
    uint64_t hashed; /* pieces that must be hashed before its memory is modified (hashing.h) */
};

struct known { /* one keeper's status for this roll */
    const struct sl_keeper_info *info;
    struct sl_lane lane;  /* latest snapshot of its upload queue */
    enum sl_held held;    /* worst status of the objects that it should hold, except spooled ones */
    enum sl_held earlier; /* the same for objects reused from earlier rolls (reuse.c) */
};

struct reader { /* state of the first stage: its position on the card */
    struct sl_card_walk *walk;
    struct sl_card_item *item;
    struct sl_reading *reading;
    struct sl_content_hash *hash;
    struct sl_sha256 *digest;
    struct sl_manifest_writer *manifest;
    struct sl_manifest_line *line;
    uint64_t done; /* bytes read of the current file */
    uint64_t items, files, folders, bytes;
    struct part_plan *plan;
    struct flight *flight;
    uint64_t part_began_ns, next_pack, next_part;
    /* card_read: the card is done; walked: the generated files too */
    bool in_file, card_read, walked;
    bool compares; /* the roll is already complete: only compare the card with it */
    /* digest of everything read, set after the card's last item */
    uint8_t card_digest[SL_SHA256_BYTES];
    struct made_files made;
    const struct made *at_made; /* the current item if it is generated; otherwise NULL */
    size_t manifest_room, raw_max;
    /* For reuse.c: the current file's match in earlier rolls, or NULL; the current extent and its
     * offset in the file; and the index of the next matched file. */
    const struct sl_earlier_file *earlier;
    size_t extent, next_earlier;
    uint64_t extent_from, referred_files, referred_bytes;
};

struct owed { /* an object in the spool, in the layout of home/state.h */
    struct sl_id keeper;
    uint8_t kind, name[SL_NAME_BYTES];
};
_Static_assert(sizeof(struct owed) == SL_OWED_BYTES, "nothing stands in between");

struct offload {
    const struct sl_offload_in *in;
    const struct sl_os *os;
    struct sl_card *card;
    struct sl_scratch_place scratch;
    /* spill space in `scratch` for large folders; NULL in a dry run */
    const struct sl_aside *aside;
    struct sl_disk_card lies; /* the card's location */
    struct sl_card_identity identity;
    uint64_t short_lines;         /* manifest bytes needed for the card's folders and small files */
    struct sl_maker_report maker; /* the detected camera type */
    struct sl_clear_seen first;   /* the card when it was read; only `medium` and `walk` are set */
    struct sl_earlier *earlier;   /* its files found in earlier rolls; NULL if not searched */
    struct bad_things bad;
    struct rescue rescue;
    struct lists lists;
    struct reports reports;
    struct unplug *unplug;          /* NULL unless this is a guided offload */
    struct sl_misread_mark misread; /* valid if `misread_pending`: its entry is not written yet */
    bool misread_pending;
    struct sl_writing *session;
    struct sl_state_place *place;
    struct sl_roll_state state;
    uint32_t asked; /* seats that answered about the data of earlier runs (resume_keepers.c) */
    struct sl_buf checksums; /* for read_back.c, not yet in the ledger; guarded by `gate` */
    struct sl_buf owed; /* objects that this roll spooled (SL_OWED_BYTES each); guarded by `gate` */
    size_t owed_saved;  /* bytes of `owed` that are recorded in the ledger */
    struct sl_ledger *ledger;
    struct sl_code *code;
    size_t more_count;
    bool lean; /* flights hold no parity slices; each is recomputed when it is sent (memory.c) */
    size_t seat_count;
    struct known seats[SL_KEEPERS_MAX];
    struct flight flights[FLIGHTS_MAX];
    size_t flight_count;
    struct flight *idle[FLIGHTS_MAX];
    size_t idle_count;
    struct sl_gate *gate; /* mutex for all state shared between stages and upload queues */
    struct sl_spool *spool;
    struct sl_sending *sending;
    /* thread that writes parts as entries while the card is read (delivery.c) */
    struct sl_crew *clerk;
    struct reader reader;
    struct hashing hashing;
    struct part_plan *plans; /* parts not yet written, in order; guarded by `gate` */
    /* the roll is complete: this session only records that, and holds no content */
    bool only_words;
    bool homeless; /* the home became unavailable, so its spool cannot be counted */
    /* spooled a shard, or anything for an unreachable keeper; guarded by `gate` */
    bool spool_grows;
    bool spool_examined; /* whether it is in RAM was checked (once, when it first grows) */
    bool stopped;        /* the user stopped the run after the whole card was read */
    bool was_read;       /* all parts are written as entries, so `clerk` may exit */
    struct sl_aead *seals[SEAL_WORKERS];
    struct sl_second *seconds[CHECK_WORKERS + 1]; /* the extra one is for resuming */
    uint64_t start_ns, resumed_bytes, packs, parts;
    uint64_t kept_bytes;   /* bytes of the card in parts that are written as entries */
    uint64_t parts_before; /* parts written by the earlier runs that this run continues */
    uint32_t taken;        /* keepers (by place) that accepted spooled data without verification */
    /* keepers (by place) not verified again for the packs that earlier runs reused */
    uint32_t unproved_again;
    /* Progress counters (progress.c), guarded by `gate`: */
    uint64_t read_bytes, checked_bytes, done_bytes, done_files, shown_bytes, shown_ns;
    /* the last encrypted flight, while it is in the pipeline; or NULL */
    const struct flight *newest;
    uint64_t skipped;
    char skipped_shown[SKIPPED_SHOWN][200];
    uint64_t of_system; /* operating system files that we have no permission to read */
    char of_system_shown[150];
    uint64_t links; /* symbolic links whose targets are in the roll */
    char first_link[80];
    struct sl_table link_targets; /* for sl_card_link_is_internal() */
    bool seen_as_begun;           /* sl_card_see_as() is in effect */
    bool systems_came;            /* operating system files differ from those in the roll */
    /* another roll name under which this card was started here, or "" */
    char other_name[SL_ALIAS_MAX + 1];
};

/* keeper_precheck.c: checks the keepers before the card is read. A keeper without enough free space
 * is treated as unreachable. */
sl_rc sl_looks_at_keepers(struct offload *o, bool goes_on, struct sl_err *err);
/* estimated bytes that each keeper will receive */
uint64_t sl_looks_bytes_each(const struct offload *o);

/* proxies_chain.c: a roll of proxy clips */
/* Starts the roll, or continues it after earlier runs. */
void sl_copies_begin(struct offload *o);
/* Adds the files of the earlier runs to the roll's totals. */
void sl_copies_count_earlier(struct offload *o);
bool sl_copies_grow(const struct offload *o); /* true if this run does not end its roll */
/* Returns whether an earlier run already recorded the current folder. */
bool sl_copies_know_folder(const struct offload *o);
/* Call this when everything is at the keepers or in the spool. Gives the spooled objects priority
 * over the rest of the spool, and passes the chain and the state to the caller. */
void sl_copies_end(struct offload *o);

/* clearing.c */
/* Records which card this is, in case it is cleared at the end. */
void sl_clearing_begin(struct offload *o);
/* Call this after the verdict. Clears the card if that is requested and permitted. Fails if
 * clearing started but did not finish; *v is then not safe. */
sl_rc sl_clearing_end(struct offload *o, struct sl_verdict *v, struct sl_err *err);

/* read.c */
sl_rc sl_offload_read(void *job, void *item, struct sl_line *line, struct sl_err *err);
sl_rc sl_reader_begin(struct offload *o, struct sl_err *err);
void sl_reader_clear(struct offload *o);
/* Starts the manifest line for a part that begins in the middle of a file. */
void sl_reader_go_on(struct offload *o);
/* Advances to the next item: first those of the card, then the generated files. */
sl_rc sl_reader_next(struct offload *o, bool *more, struct sl_err *err);
/* Counts the finished item. Generated files are counted only in `items`. */
void sl_reader_count(struct reader *r);
/* sl_reader_digest_item() adds the reader's finished item to the digest of everything read.
 * sl_reader_digest_now() returns that digest for a part that ends at offset `cut` of a file. */
void sl_reader_digest_item(const struct offload *o, const uint8_t sha256[SL_SHA256_BYTES]);
void sl_digest_card_item(struct sl_sha256 *digest, const struct sl_card_item *item, bool steady,
                         const uint8_t sha256[SL_SHA256_BYTES]);
void sl_reader_digest_now(const struct sl_sha256 *digest, uint64_t cut,
                          const uint8_t so_far[SL_SHA256_BYTES], uint8_t ret[SL_SHA256_BYTES]);
/* Closes everything that is open on the card, so that it can be unmounted. */
void sl_offload_close_card(struct offload *o);
/* Skips the current item: reports it, records it, and exempts it from the MHL check. */
sl_rc sl_reader_skip(struct offload *o, struct sl_err *err);

/* reuse.c */
bool sl_refer_may(const struct offload *o);
sl_rc sl_refer_find(struct offload *o, struct sl_err *err);
/* Verifies again the packs that an unfinished roll reuses. It is also called at the end, for
 * keepers that were unreachable before, and because the roll's newest entry may not have arrived
 * yet. */
sl_rc sl_refer_again(struct offload *o, struct sl_err *err);
size_t sl_refer_memory(const struct offload *o); /* memory used by the search results */
/* Looks up whether an earlier roll holds the current file. Call this when the reader starts or
 * resumes a file. */
void sl_refer_file(struct offload *o);
/* Reads the next piece of a reused file. Sets *full if the manifest line or the part cannot take
 * another reference; the caller must then end the part. */
sl_rc sl_refer_piece(struct offload *o, bool *full, struct sl_err *err);
/* Call this at the end of a file. Returns SL_E_BROKEN if a reused file differs from the match that
 * was found. Does nothing for other files. */
sl_rc sl_refer_ends(struct offload *o, const struct sl_content_digest *d, struct sl_err *err);

/* read.c: returns whether the current part should end. It should if it holds or reuses something
 * and has reached its limit, or if its manifest fills a stored entry while no pack is open that
 * could take the manifest. */
bool sl_part_is_over(const struct offload *o);

/* part.c: parts and their manifests, on the reader's side */
size_t sl_part_manifest_room(const struct reader *r); /* space in the current part's stored entry */
sl_rc sl_part_begin(struct offload *o, struct sl_err *err);
sl_rc sl_part_end(struct offload *o, struct sl_line *line, bool last, struct sl_err *err);
sl_rc sl_part_flight(struct offload *o, struct sl_line *line, struct sl_err *err);
sl_rc sl_part_pass(struct offload *o, struct sl_line *line, struct sl_err *err);
/* Records a range of the flight's pack. `what` gives its position; `path` is empty for the
 * manifest. */
sl_rc sl_flight_note(struct flight *f, struct sl_view path, const struct stretch *what,
                     struct sl_err *err);
/* Wipes the card's file names from a finished flight. */
void sl_flight_forget(struct flight *f);

/* Waits for a free flight. Returns SL_E_CANCELLED if the pipeline or the upload queues fail
 * meanwhile. */
sl_rc sl_flight_borrow(struct offload *o, struct sl_line *line, struct flight **ret,
                       struct sl_err *err);

/* encrypt.c, check.c, send.c */
sl_rc sl_offload_seal(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* Recomputes one shard for an upload queue in `lean` mode (transfer/upload.h). */
sl_rc sl_offload_make(void *who, const struct sl_load *l, size_t seat, uint8_t *to,
                      struct sl_err *err);
sl_rc sl_offload_check(void *job, void *item, struct sl_line *line, struct sl_err *err);
sl_rc sl_offload_hand(void *job, void *item, struct sl_line *line, struct sl_err *err);

/* delivery.c */
/* Callbacks of the upload queues (transfer/upload.h), called with `gate` locked. */
void sl_account_told(void *who, const struct sl_load *l, size_t seat, const struct sl_object *name,
                     enum sl_held held);
void sl_account_freed(void *who, const struct sl_load *l);
void sl_account_land(struct offload *o, struct flight *f); /* makes the flight free again */
/* Starts the thread that writes parts as entries while the pipeline runs. With one_thread,
 * sl_account_finish() writes them instead. */
sl_rc sl_account_begin(struct offload *o, struct sl_err *err);
void sl_account_end(struct offload *o);
/* Queues a part to wait for the delivery of its shards. `gate` must be locked. */
void sl_account_line_up(struct offload *o, struct part_plan *p);
/* Waits until every stored entry is at its keeper or in the spool. Fails if one could be stored in
 * neither. */
sl_rc sl_account_settle(struct offload *o, struct sl_err *err);
/* Waits until every closed part is written as an entry. */
sl_rc sl_account_finish(struct offload *o, struct sl_err *err);
/* Passes the stored copies of an entry to the upload queues, which take ownership of them. */
sl_rc sl_offload_send_entry(struct offload *o, struct sl_entry_out *entry, struct sl_err *err);
/* Frees every part that was not written as an entry. Call this after the pipeline has stopped. */
void sl_offload_drop_plans(struct offload *o);

/* spooled_objects.c */
/* Records an object that went into the spool. `gate` must be locked, unless the upload queues have
 * not started. */
sl_rc sl_account_owe(struct offload *o, const struct sl_id *keeper, const struct sl_object *name,
                     struct sl_err *err);
sl_rc sl_account_save_owed(struct offload *o, struct sl_err *err);
/* Finds in the ledger the objects that earlier runs spooled, by deriving their names again. */
sl_rc sl_account_recall(struct offload *o, struct sl_err *err);
/* Marks a keeper as not holding the whole roll if one of its spooled objects is neither in the
 * spool nor known to have been delivered. */
void sl_account_miss(struct offload *o);
/* Warns if the spool is on a RAM disk, the first time that data has to wait there. */
void sl_offload_warn_of_spool(struct offload *o);

/* progress.c */
void sl_offload_show(struct offload *o);
/* Returns whether progress should be reported, because it changed or the interval has passed.
 * `gate` must be locked. */
bool sl_show_is_due(const struct offload *o);
/* These update the progress counters when a pack has been read, when the upload queues release its
 * memory (`gate` must be locked), and when the parts of an earlier run are resumed. */
void sl_show_was_read(struct offload *o, struct flight *f);
void sl_show_has_left(struct offload *o, const struct flight *f);
void sl_show_goes_on(struct offload *o);
/* Counts bytes read from a reused file. `file` is true at the end of the file. */
void sl_show_referred(struct offload *o, uint64_t bytes, bool file);
/* Reports that the user stopped the offload: what is saved, what must be read again, and how to
 * continue. Returns SL_E_CANCELLED. */
sl_rc sl_offload_stopped(const struct offload *o, struct sl_err *err);

/* write_entries.c */
/* Writes a delivered part as an entry, and advances the resume state past it. */
sl_rc sl_offload_write_part(struct offload *o, struct part_plan *p, struct sl_err *err);
/* Writes this machine's findings about the roll as a verdict entry. Call this after confirming that
 * the card is unchanged. */
void sl_offload_say_verdict(struct offload *o);
/* Writes the pending mark of a misread roll, if there is one. */
sl_rc sl_offload_write_misread(struct offload *o, struct sl_err *err);
/* Write the entries that begin and end a session. */
sl_rc sl_offload_open_session(struct offload *o, bool goes_on, struct sl_err *err);
void sl_offload_close_session(struct offload *o);

/* resume_keepers.c: checks whether the keepers still hold what earlier runs sent. Asks every
 * reachable keeper that has not answered yet. A keeper that lacks anything is removed from
 * state.kept. */
sl_rc sl_holds_ask(struct offload *o, struct sl_err *err);
/* Returns whether it is still unknown if this keeper has the data of earlier runs. */
bool sl_holds_silent(const struct offload *o, size_t seat);

/* resume_find.c: the state that an earlier run saved for this card and roll, even if the card has
 * been in another computer since */
struct left {
    enum sl_state_found found;
    struct sl_buf *bytes; /* memory of `slips` */
    struct sl_waiting_slip slips[SL_KEEPERS_MAX];
    size_t slip_count;
    struct sl_card_former former; /* used with a state saved by release 0.1 */
};
sl_rc sl_begun_find(struct offload *o, struct left *ret, struct sl_err *err);
/* Presents the card as it was when the roll was started. Sets *fits if the roll can be resumed. */
sl_rc sl_begun_see(struct offload *o, const struct left *left, bool *fits, struct sl_err *err);
/* Presents the card as it is, for a new roll. */
sl_rc sl_begun_forget(struct offload *o, struct sl_err *err);

/* misread.c */
/* Prepares the mark for the roll in the state. */
void sl_misread_found(struct offload *o);
/* Call this when the card's digest differs from that of an earlier run. Prepares the mark, unless
 * the difference has another explanation. */
void sl_misread_found_on_resume(struct offload *o);
/* Remembers if the card had unreadable areas. Call this before the state of a part is saved. */
sl_rc sl_misread_note_gaps(struct offload *o, struct sl_err *err);

/* resume.c */
sl_rc sl_offload_resume(struct offload *o, bool *found, struct sl_err *err);

/* offload.c: updates the count of spooled objects and the status of each keeper. */
void sl_offload_count(struct offload *o);

/* facts.c */
struct sl_unplugged sl_offload_judge(const struct offload *o, struct sl_verdict *v);
/* Gives the verdict for a dry run, in which each keeper would receive `bytes_each` bytes. */
void sl_offload_judge_nothing(const struct offload *o, uint64_t bytes_each, struct sl_verdict *v);
/* Adds what is known about the card. It must still be open. */
void sl_offload_card_facts(const struct offload *o, struct sl_facts *f);
/* Returns the SL_VERDICT_... flags that hold whatever the user declared. */
uint32_t sl_offload_conditions(const struct offload *o);
/* Fills in the qualifications of the verdict that a later check must know. Returns false if there
 * are none, so that no entry is needed (BODY-28). */
bool sl_offload_qualification(const struct offload *o, struct sl_qualification *ret);
/* Returns the seats whose copies are fully verified so far, and which other machines may count as
 * safe copies once the card is formatted. */
uint32_t sl_offload_proved(const struct offload *o);
/* Returns whether too few keepers have verified copies at present for "safe to format". */
bool sl_offload_has_too_few(const struct offload *o);
struct sl_proved_roll sl_offload_proofs(const struct offload *o); /* recorded for later queries */
/* Sets the kind of the error *err to "disk-full" if the home's disk has no space for another
 * object. */
void sl_offload_see_room(const struct offload *o, struct sl_err *err);

/* memory.c: sl_offload_weigh() accounts for one item of the first walk. After earlier rolls have
 * been searched, the other functions give the number of shard buffers for the upload queues and the
 * number of flights. */
void sl_offload_weigh(struct offload *o, const struct sl_card_item *item);
bool sl_offload_is_lean(const struct offload *o); /* depends only on the keepers */
size_t sl_offload_rooms(const struct offload *o);
size_t sl_offload_flights(const struct offload *o);
/* uncompressed size at which a part ends */
size_t sl_offload_manifest_bytes(const struct offload *o);
/* warns if the --low-memory limit cannot be met */
void sl_offload_tell_memory(const struct offload *o);
