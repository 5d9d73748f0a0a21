/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the stages of an offload hand to each other.
 *
 *   read -> seal -> check -> send -> lanes -> account
 *
 * A flight is one pack under way with all its shards; it is lent, so the number of flights bounds
 * the memory. Packs belong to a part; the last pack of a part closes it, and account writes parts
 * as entries in their order. Lanes: fleet/sending.h.
 */
#pragma once

#include "card/card.h"
#include "card/content_hash.h"
#include "card/maker.h"
#include "card/reading.h"
#include "card/second.h"
#include "clear/clear.h"
#include "crypto/aead.h"
#include "earlier/earlier.h"
#include "fleet/ledger.h"
#include "fleet/ledger_proved.h"
#include "fleet/patience.h"
#include "fleet/sending.h"
#include "fleet/spool.h"
#include "flow/line.h"
#include "format/manifest.h"
#include "home/state.h"
#include "journal/write.h"
#include "keeper/disks.h"
#include "keeper/keeper.h"
#include "offload/bad.h"
#include "offload/hashing.h"
#include "offload/lists.h"
#include "offload/made.h"
#include "offload/offload.h"
#include "offload/reports.h"
#include "pack/pack.h"
#include "shard/shard.h"
#include "verdict/verdict.h"

#define FLIGHTS_MAX   3u /* one is read, one sealed or checked, one sent */
#define SEAL_WORKERS  2u
#define CHECK_WORKERS 2u
#define SKIPPED_SHOWN 8u
#define READ_AT_ONCE  (1u << 20)

/* One stretch of a file, or of the manifest (path empty), inside a pack. */
struct stretch {
    size_t path_at, path_bytes; /* in the flight's paths */
    struct sl_card_stamp stamp;
    const struct made *made;             /* a file of ours; NULL: the card's */
    uint64_t file_offset, offset, bytes; /* offset: within the pack's content */
};

struct stretches {
    struct stretch *at;
    size_t count, room;
    struct sl_buf paths;
};

struct part_plan { /* one part of the roll, from its first pack to its entry */
    struct part_plan *next;
    uint64_t number;
    bool closed; /* the closing flight was posted: pack_count is final */
    bool last;
    size_t pack_count, posted;
    unsigned receipts_left; /* of the shards that lanes were given */
    uint64_t first_pack;
    struct {
        struct sl_buf header;
        uint8_t nonce[SL_AGE_NONCE_BYTES];
    } packs[SL_PART_PACKS_MAX + 1];
    struct sl_buf manifest; /* zstd */
    bool manifest_in_pack;
    uint64_t manifest_offset, manifest_raw;
    uint8_t manifest_hash[SL_SHA256_BYTES];
    uint64_t items, offset; /* where the walk stands after it, for going on */
    uint8_t digest[SL_SHA256_BYTES];
    uint64_t files, bytes;                   /* of the roll so far */
    uint64_t referred_files, referred_bytes; /* of these, in packs of earlier rolls */
    struct sl_part_care listed;              /* such packs; the rest of it is filled at the end */
    size_t entries_bytes;                    /* of their parts' hashes, in the manifest */
    uint32_t kept;   /* seats that hold, or have waiting, everything of it */
    uint32_t proved; /* seats that proved everything of it */
};

struct flight {
    struct sl_pack *pack;
    uint8_t *more;  /* slices beyond the payload's, SL_SLICE_BYTES each */
    uint8_t *heads; /* a head for every seat */
    /* Of seat i: into the payload or `more`; NULL: see `lean`. */
    const uint8_t *slices[SL_KEEPERS_MAX];
    bool bare;   /* carries no pack: it only closes its part */
    bool closes; /* the last of its part */
    struct part_plan *plan;
    size_t in_plan;   /* its place among the part's packs */
    uint64_t content; /* bytes of content in use */
    struct stretches stretches;
    uint64_t hashed; /* pieces that must be hashed before its memory changes (hashing.h) */
};

struct known { /* of one keeper and this roll */
    const struct sl_keeper_info *info;
    struct sl_lane lane;  /* as it was seen last */
    enum sl_held held;    /* the worst of all that it should hold, and that does not wait here */
    enum sl_held earlier; /* the same of what the roll refers to in earlier ones (refer.c) */
};

struct reader { /* the first stage's state: where it stands on the card */
    struct sl_card_walk *walk;
    struct sl_card_item *item;
    struct sl_reading *reading;
    struct sl_content_hash *hash;
    struct sl_sha256 *digest;
    struct sl_manifest_writer *manifest;
    struct sl_manifest_line *line;
    uint64_t done; /* bytes of the file at hand */
    uint64_t items, files, folders, bytes;
    struct part_plan *plan;
    struct flight *flight;
    uint64_t part_began_ns, next_pack, next_part;
    bool in_file, card_read, walked;      /* of the card, and of what we made of it */
    bool compares;                        /* the roll was whole: this only looks whether it is so */
    uint8_t card_digest[SL_SHA256_BYTES]; /* of what was read, once the card's items are over */
    struct made_files made;
    const struct made *at_made; /* the item at hand is this; NULL: the card's */
    size_t manifest_room, raw_max;
    /* refer.c: the file at hand in earlier rolls, or NULL; which of its extents, and where in the
     * file that begins; the next such file */
    const struct sl_earlier_file *earlier;
    size_t extent, next_earlier;
    uint64_t extent_from, referred_files, referred_bytes;
};

struct owed { /* an object in the spool, as home/state.h has it */
    struct sl_id keeper;
    uint8_t kind, name[SL_NAME_BYTES];
};
_Static_assert(sizeof(struct owed) == SL_OWED_BYTES, "nothing stands in between");

struct offload {
    const struct sl_offload_in *in;
    const struct sl_os *os;
    struct sl_card *card;
    struct sl_scratch_place scratch;
    const struct sl_aside *aside; /* of that: for what a large folder has. NULL in a dry run */
    struct sl_disk_card lies;     /* where the card does */
    struct sl_card_identity identity;
    uint64_t short_lines;         /* bytes of manifest that its folders and small files make */
    struct sl_maker_report maker; /* whose card it is */
    struct sl_clear_seen first;   /* which card it was when it was read: medium and walk alone */
    struct sl_earlier *earlier;   /* what earlier rolls hold of it; NULL: nothing was looked for */
    struct bad_things bad;
    struct rescue rescue;
    struct lists lists;
    struct reports reports;
    struct sl_writing *session;
    struct sl_state_place *place;
    struct sl_roll_state state;
    uint32_t asked;     /* seats that said what they have of earlier runs (holds.c) */
    struct sl_buf owed; /* what this roll has put into the spool (SL_OWED_BYTES each); the gate's */
    size_t owed_saved;  /* so much of it is in the ledger */
    struct sl_ledger *ledger;
    struct sl_code *code;
    size_t more_count;
    bool lean; /* flights have no further slices: each is made again when it leaves (memory.c) */
    size_t seat_count;
    struct known seats[SL_KEEPERS_MAX];
    struct flight flights[FLIGHTS_MAX];
    size_t flight_count;
    struct flight *idle[FLIGHTS_MAX];
    size_t idle_count;
    struct sl_gate *gate; /* for whatever more than one stage, or a lane, has to do with */
    struct sl_spool *spool;
    struct sl_sending *sending;
    struct sl_crew *clerk; /* makes entries of parts while the card is read (account.c) */
    struct reader reader;
    struct hashing hashing;
    struct part_plan *plans; /* not yet written, in order; the gate's */
    bool only_words;         /* the roll is whole: this session says so, and holds nothing of it */
    bool homeless;           /* the home went away: what waits in it cannot be counted */
    bool spool_grows;        /* by a shard, or for a keeper that is away; the gate's */
    bool spool_examined;     /* for whether it is in memory: once, when it first grows */
    bool stopped;            /* by somebody, when all of the card was read */
    bool was_read;           /* every part is an entry: the clerk may go */
    struct sl_aead *seals[SEAL_WORKERS];
    struct sl_second *seconds[CHECK_WORKERS + 1]; /* one more for going on */
    uint64_t start_ns, resumed_bytes, packs, parts;
    uint64_t kept_bytes;   /* of the card: in parts that are entries */
    uint64_t parts_before; /* entries of earlier runs that this one goes on with */
    uint32_t
        taken; /* keepers (by place) that took what waited for them, and proved nothing of it */
    uint32_t unproved_again; /* likewise that do not prove now what earlier runs refer to */
    /* For whoever watches (show.c); the gate's: */
    uint64_t read_bytes, checked_bytes, done_bytes, done_files, shown_bytes, shown_ns;
    const struct flight *newest; /* sealed last, and still under way; NULL: none */
    uint64_t skipped;
    char skipped_shown[SKIPPED_SHOWN][200];
    uint64_t of_system; /* things that a system keeps for itself, and that we may not read */
    char of_system_shown[150];
    bool seen_as_begun;                /* the card: sl_card_see_as() */
    bool systems_came;                 /* what systems keep there is not as it is in the roll */
    char other_name[SL_ALIAS_MAX + 1]; /* by which this card was begun here as well, or "" */
};

/* looks.c: before the card is read. Who has no room for it is treated like who is away. */
sl_rc sl_looks_at_keepers(struct offload *o, bool goes_on, struct sl_err *err);
uint64_t sl_looks_bytes_each(const struct offload *o); /* that each keeper will be given */

/* copies.c: a roll of small copies */
/* It is begun, or gone on with after other runs. */
void sl_copies_begin(struct offload *o);
/* The roll's totals include the files of the runs before this one. */
void sl_copies_count_earlier(struct offload *o);
bool sl_copies_grow(const struct offload *o); /* this run does not end its roll */
/* An earlier run has told of the folder at hand. */
bool sl_copies_know_folder(const struct offload *o);
/* All of it is at keepers or in the spool: it goes before what else waits there. The caller
 * gets the chain and the state. */
void sl_copies_end(struct offload *o);

/* clearing.c */
/* Note which card it is, for whoever may clear it at the end. */
void sl_clearing_begin(struct offload *o);
/* The verdict is spoken: clear the card, if that is wanted and may be. Fails where it broke off,
 * and then *v is not safe any more. */
sl_rc sl_clearing_end(struct offload *o, struct sl_verdict *v, struct sl_err *err);

/* read.c */
sl_rc sl_offload_read(void *job, void *item, struct sl_line *line, struct sl_err *err);
sl_rc sl_reader_begin(struct offload *o, struct sl_err *err);
void sl_reader_clear(struct offload *o);
/* The first part of this run begins in the middle of a file. */
void sl_reader_go_on(struct offload *o);
/* The next item: of the card, then of what we made of it. */
sl_rc sl_reader_next(struct offload *o, bool *more, struct sl_err *err);
/* Its item is done with. Of those that we made only `items` takes note. */
void sl_reader_count(struct reader *r);
/* Mix the reader's finished item into the digest of what was read; the digest where a file is
 * cut. */
void sl_reader_digest_item(const struct offload *o, const uint8_t sha256[SL_SHA256_BYTES]);
void sl_reader_digest_now(const struct sl_sha256 *digest, uint64_t cut,
                          const uint8_t so_far[SL_SHA256_BYTES], uint8_t ret[SL_SHA256_BYTES]);
/* Its item is left out: told, remembered, and no word of it is wanted from lists of hashes. */
sl_rc sl_reader_skip(struct offload *o, struct sl_err *err);

/* refer.c */
bool sl_refer_may(const struct offload *o);
sl_rc sl_refer_find(struct offload *o, struct sl_err *err);
/* What an unfinished roll refers to is proved once more; at the end again, for who was not there
 * before, and because its newest entry may have been on its way. */
sl_rc sl_refer_again(struct offload *o, struct sl_err *err);
size_t sl_refer_memory(const struct offload *o); /* that what was found takes */
/* The reader has come to a file, or goes on in one: does an earlier roll hold it? */
void sl_refer_file(struct offload *o);
/* Read on in such a file. *full: its line or part cannot say where that lies; end the part. */
sl_rc sl_refer_piece(struct offload *o, bool *full, struct sl_err *err);
/* It is read: what was found, or SL_E_BROKEN. Nothing for other files. */
sl_rc sl_refer_ends(struct offload *o, const struct sl_content_digest *d, struct sl_err *err);

/* read.c: a part that holds or refers to something has lasted long enough, or its manifest fills a
 * slip while no pack is at hand that could take it. */
bool sl_part_is_over(const struct offload *o);

/* part.c: parts and their manifests, on the reader's side */
size_t sl_part_manifest_room(const struct reader *r); /* in the slip of the part at hand */
sl_rc sl_part_begin(struct offload *o, struct sl_err *err);
sl_rc sl_part_end(struct offload *o, struct sl_line *line, bool last, struct sl_err *err);
sl_rc sl_part_flight(struct offload *o, struct sl_line *line, struct sl_err *err);
sl_rc sl_part_pass(struct offload *o, struct sl_line *line, struct sl_err *err);
/* `what` has the place of these bytes; `path` is empty for the manifest. */
sl_rc sl_flight_note(struct flight *f, struct sl_view path, const struct stretch *what,
                     struct sl_err *err);
/* No name of the card stays with a flight that is done. */
void sl_flight_forget(struct flight *f);

/* Borrow a flight; SL_E_CANCELLED when line or lanes fail meanwhile. */
sl_rc sl_flight_borrow(struct offload *o, struct sl_line *line, struct flight **ret,
                       struct sl_err *err);

/* seal.c, check.c, send.c */
sl_rc sl_offload_seal(void *job, void *item, struct sl_line *line, struct sl_err *err);
/* For lanes, where it is `lean` (fleet/sending.h). */
sl_rc sl_offload_make(void *who, const struct sl_load *l, size_t seat, uint8_t *to,
                      struct sl_err *err);
sl_rc sl_offload_check(void *job, void *item, struct sl_line *line, struct sl_err *err);
sl_rc sl_offload_hand(void *job, void *item, struct sl_line *line, struct sl_err *err);

/* account.c */
/* What lanes tell, with the gate held (fleet/sending.h). */
void sl_account_told(void *who, const struct sl_load *l, size_t seat, const struct sl_object *name,
                     enum sl_held held);
void sl_account_freed(void *who, const struct sl_load *l);
void sl_account_land(struct offload *o, struct flight *f); /* it can be borrowed again */
/* While the line runs, a clerk makes entries of parts; with one_thread sl_account_finish() does. */
sl_rc sl_account_begin(struct offload *o, struct sl_err *err);
void sl_account_end(struct offload *o);
/* A part begins to wait for its receipts; with the gate held. */
void sl_account_line_up(struct offload *o, struct part_plan *p);
/* Note an object that went into the spool; with the gate held, or before lanes start. */
sl_rc sl_account_owe(struct offload *o, const struct sl_id *keeper, const struct sl_object *name,
                     struct sl_err *err);
sl_rc sl_account_save_owed(struct offload *o, struct sl_err *err);
/* What earlier runs put into the spool, by the ledger: their objects' names are made again. */
sl_rc sl_account_recall(struct offload *o, struct sl_err *err);
/* Who lacks something that neither waits nor left as it should, does not hold all of the roll. */
void sl_account_miss(struct offload *o);
/* Wait until every slip is at its keeper or in the spool; fails where one is not. */
sl_rc sl_account_settle(struct offload *o, struct sl_err *err);
/* Wait until every part that was closed is an entry. */
sl_rc sl_account_finish(struct offload *o, struct sl_err *err);

/* show.c */
void sl_offload_show(struct offload *o);
/* Something moved, or it is time again; with the gate held. */
bool sl_show_is_due(const struct offload *o);
/* A pack is read; lanes need its memory no more (with the gate held); an earlier run's parts
 * count. */
void sl_show_was_read(struct offload *o, struct flight *f);
void sl_show_has_left(struct offload *o, const struct flight *f);
void sl_show_goes_on(struct offload *o);
/* Bytes that earlier rolls hold were read; a file of them is at its end. */
void sl_show_referred(struct offload *o, uint64_t bytes, bool file);
/* Somebody asked to stop: what is kept, what is lost, how to go on. SL_E_CANCELLED. */
sl_rc sl_offload_stopped(const struct offload *o, struct sl_err *err);

/* Hand an entry's slips to the lanes, which own them from then on. */
sl_rc sl_offload_send_entry(struct offload *o, struct sl_entry_out *entry, struct sl_err *err);
/* After the line has stopped: free every part that did not become an entry. */
void sl_offload_drop_plans(struct offload *o);
/* Once the card was seen to be the same: what this machine knows of the roll, as an entry. */
void sl_offload_say_verdict(struct offload *o);
/* The entries that begin and end a session. */
sl_rc sl_offload_open_session(struct offload *o, bool goes_on, struct sl_err *err);
void sl_offload_close_session(struct offload *o);

/* holds.c: does a keeper still hold what earlier runs gave it? Every one that can be reached and
 * was not asked yet is; who lacks something does not hold the roll (state.kept). */
sl_rc sl_holds_ask(struct offload *o, struct sl_err *err);
/* Of earlier runs nobody knows what it still has. */
bool sl_holds_silent(const struct offload *o, size_t seat);

/* begun.c: what an earlier run left of this card and roll, wherever the card was since */
struct left {
    enum sl_state_found found;
    struct sl_buf *bytes; /* of the slips */
    struct sl_waiting_slip slips[SL_KEEPERS_MAX];
    size_t slip_count;
    struct sl_card_former former; /* with a state of release 0.1 */
};
sl_rc sl_begun_find(struct offload *o, struct left *ret, struct sl_err *err);
/* See the card as it was then. *fits: the roll can be gone on with. */
sl_rc sl_begun_see(struct offload *o, const struct left *left, bool *fits, struct sl_err *err);
/* A new roll: see the card as it is. */
sl_rc sl_begun_forget(struct offload *o, struct sl_err *err);

/* resume.c */
sl_rc sl_offload_resume(struct offload *o, bool *found, struct sl_err *err);

/* offload.c: what waits, and what each keeper holds, as it is known now. */
void sl_offload_count(struct offload *o);

/* facts.c */
void sl_offload_judge(const struct offload *o, struct sl_verdict *v);
/* The same where nothing was sent: each keeper would be given so much. */
void sl_offload_judge_nothing(const struct offload *o, uint64_t bytes_each, struct sl_verdict *v);
uint32_t sl_offload_conditions(const struct offload *o); /* SL_VERDICT_... */
/* What a later check must know besides. False: nothing, and no entry is needed (BODY-28). */
bool sl_offload_qualification(const struct offload *o, struct sl_qualification *ret);
/* Seats that have proved everything so far, and whose proofs others may take for a margin when the
 * card is formatted. */
uint32_t sl_offload_proved(const struct offload *o);
/* Would the verdict be withheld now because too few keepers have proved the roll? */
bool sl_offload_has_too_few(const struct offload *o);
struct sl_proved_roll sl_offload_proofs(const struct offload *o); /* for whoever asks later */
/* A run ended with *err: where the home's disk has no room for an object more, that is its kind. */
void sl_offload_see_room(const struct offload *o, struct sl_err *err);

/* memory.c: see an item of the first walk. Once earlier rolls were looked into: how many rooms the
 * lanes have, and how many flights there are. */
void sl_offload_weigh(struct offload *o, const struct sl_card_item *item);
bool sl_offload_is_lean(const struct offload *o); /* by its keepers alone */
size_t sl_offload_rooms(const struct offload *o);
size_t sl_offload_flights(const struct offload *o);
size_t sl_offload_manifest_bytes(const struct offload *o); /* unpacked; there a part ends */
void sl_offload_tell_memory(const struct offload *o); /* where --low-memory cannot be kept to */
