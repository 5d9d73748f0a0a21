/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the journal, and determines which entries are known and which are missing. Every keeper is
 * asked for its listing, and unidentified stored entries are fetched and decrypted. One entry
 * reveals its session block, and so the names of the session's other entries. An entry is trusted
 * only if its session's author may write it. A listing never proves absence: it is compared with
 * what the other keepers hold.
 *
 * Entries, sessions and rolls grow with the production, so they are in paged tables (base/table.h)
 * and are returned as copies. The accessors cannot fail, but after a page could not be read back
 * from the home, all copies are zero. Call sl_journal_io_status() before reporting or acting on
 * anything read. Bodies are fetched again when needed.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "base/reporter.h"
#include "base/table.h"
#include "crypto/keyring.h"
#include "format/part.h"
#include "format/stored_entry.h"
#include "home/home.h"
#include "journal/entry.h"
#include "keeper/keeper.h"
#include "transfer/connector.h"

/* Limits on the sessions kept after loading. The first applies to each authorised author, who can
 * flood the journal that far until the administrator revokes the key; thirty cards a day for ten
 * years make about 110,000 sessions. The second applies to each revoked key, for work that was
 * still in progress, in addition to the sessions that the administrator lists. It also applies to
 * all unauthorised keys together. */
#define SL_AUTHOR_SESSIONS_MAX    (1u << 17)
#define SL_UNTRUSTED_SESSIONS_MAX 1024u

struct sl_resumed_session { /* an interrupted session whose roll another session resumes */
    uint8_t session[SL_SESSION_BYTES];
    uint64_t entries; /* number of its entries after which the roll continues */
};

struct sl_journal_session {
    struct sl_session_summary summary;
    struct sl_wrapped_key name_key, tag_key;
    uint8_t block_hash[SL_SHA256_BYTES]; /* hash of the session block */
    /* Links between sessions with the same key but different blocks (session_by_key.c): the next
     * one and, in the first of them, the one that the key alone refers to. Each is an index + 1, or
     * 0. */
    uint32_t next_same_key, preferred;
    const char *author;                /* alias; owned by the journal */
    struct sl_resumed_session resumed; /* valid if `resumes` */
    size_t index;                      /* index of this session */
    uint64_t entry_count;              /* highest entry number seen + 1 */
    /* only entries below this number are trusted; UINT64_MAX unless revoked */
    uint64_t trusted_below;
    size_t newest;     /* its newest entry if the author is trusted; otherwise SIZE_MAX */
    enum sl_role role; /* of its author; 0: not authorised by the setup or an administrator */
    enum sl_role stated_role; /* the role stated in its first entry; 0: that entry was not read */
    bool resumes;             /* it resumes the roll of another session */
    bool trusted;   /* its author may write, and it never signed two entries with one number */
    bool convicted; /* it signed two entries with one number */
    bool revoked;   /* its author's key was revoked */
    bool needs_replication; /* by a member or trustee, with no entries of a roll: see replicate.c */
    bool closed;            /* its CLOSED entry is present */
    bool outranked;         /* its key alone refers to another session */
    bool dropped;           /* over a limit: its entries were counted and dropped */
};

#define SL_ROLL_NAME_TEXT (SL_ALIAS_MAX + 16)

struct sl_roll {     /* one offload, assembled from its parts */
    size_t index;    /* index of this roll */
    struct sl_id id; /* for an unreadable roll: from its verdict, or zero */
    /* "A001", "A001~2"; if unreadable, taken from its first session's key */
    char name[SL_ROLL_NAME_TEXT];
    const char *author;    /* alias; owned by the journal */
    size_t first_part;     /* see sl_journal_roll_part() */
    size_t part_count;     /* the parts that are known, in order */
    uint64_t packs;        /* its own packs only; see sl_journal_list_roll_packs() */
    int64_t claimed_time;  /* time claimed by its first part */
    uint64_t files, bytes; /* zero unless it is complete and readable */
    /* The hash of its newest part's entry, under which verdicts and verifications are recorded. If
     * an earlier part is missing, it is a hash over all known parts instead (PART-26). */
    uint8_t last_part_hash[SL_SHA256_BYTES];
    /* If `has_verdict`: the index of the offloading machine's latest verdict on it (BODY-21), and
     * that verdict's flags. */
    uint32_t verdict;
    uint32_t verdict_flags;
    /* The keepers (by index in the vault) at which the offloading machine claims to have verified
     * all its packs, over all verdicts on the roll. */
    uint32_t verified_keepers;
    /* The qualification of these verdicts (BODY-24): SL_QUALIFIED_... flags, or 0; and the keepers
     * (by index) that are separate from the card's disk only according to their device= label. */
    uint32_t qualification_flags, declared_separate;
    /* If `unplugged`, its latest verdict is of a guided offload (BODY-30), and these are as in
     * struct sl_qualification, with keepers by index. Otherwise the last three are zero. */
    uint32_t declared_flags, read_back, on_card, unplugged_disks;
    bool unplugged;
    bool qualification_unknown; /* the entry before its verdict is missing or unreadable */
    int locker;                 /* index in the vault; -1: one that this home cannot read */
    bool has_verdict;           /* it has a valid verdict */
    bool complete;              /* it has all its parts */
    bool has_last_part;
    bool lacks_parts; /* incomplete because a part is missing, and not only unfinished */
    bool revoked;     /* untrusted: see struct sl_journal */
    char number[SL_ROLL_NUMBER_TEXT]; /* the number by which users refer to it */
    bool misread; /* its author found that it differs from the card (misread_rolls.c) */
    char successor[SL_ROLL_NUMBER_TEXT]; /* if misread: the card's next roll, or "" */
    bool withheld;                       /* this command must not deliver it (select/misread.h) */
};

struct sl_journal_keeper {
    const struct sl_keeper_info *info;
    struct sl_keeper *handle; /* NULL: unreachable */
    bool unreachable;
    bool fetch_failed; /* it did not return a file that it lists */
    bool partly_read;  /* it may have an entry that no other source provided (unread.h) */
    /* counts of stored entries: missing, altered, unrecognised */
    uint64_t missing, lied, unrecognised;
    uint64_t behind;           /* stored entries not yet copied to it */
    struct sl_err first_error; /* the first error seen */
    struct entry_listing *listing;
};

struct sl_journal_buffers { /* one thread's buffers for fetching and decrypting a stored entry */
    uint8_t *stored;
    struct sl_secret *guarded; /* guarded, because a decrypted entry contains session keys */
    struct sl_buf plain;
};
/* Allocates the buffers. The caller clears *ret, even after a failure. */
sl_rc sl_journal_buffers_init(struct sl_journal_buffers *ret, struct sl_err *err);
void sl_journal_buffers_clear(struct sl_journal_buffers *buffers);

struct sl_later_locker_list { /* lockers that were created after setup (later_lockers.h) */
    struct sl_journal_later_locker *at; /* sorted by id */
    size_t count;
    struct sl_table parsed; /* the body of each LOCKER_NAME entry */
};

struct sl_journal {
    const struct sl_os *os;
    const struct sl_vault *vault;
    size_t keeper_count, session_count, entry_count;
    /* Rolls are stored in three groups. First come those that this home can read, by locker and
     * name. Next come those in lockers that it cannot read (unreadable_rolls.c). Last come those,
     * readable or not, that end with an entry by a revoked key: their author either was told that
     * the card is safe to format, or is a thief. These are shown, but nothing else depends on
     * them. */
    size_t roll_count, locked_count, revoked_count;
    struct sl_journal_keeper keepers[SL_KEEPERS_MAX];
    struct sl_journal_entries control; /* control entries: all kinds except SL_KINDS_MANY */
    struct sl_later_locker_list later_lockers;
    /* for its tables, and anything else that grows with it; usable from any thread */
    struct sl_pager *pager;
    uint64_t packs;    /* in all parts, trusted or not */
    unsigned max_need; /* highest k of any session */
    uint64_t unknown_kinds, newer, untrusted, gaps, convicted;
    /* `missing` counts entries that an author has seen, or that a chain requires, but no keeper
     * returned. `disagreements` counts entries that an author saw with different content, which
     * proves nobody guilty. The texts describe the first case of each, or are ""; names in them are
     * safe to print. */
    uint64_t missing, disagreements;
    char missing_text[256], disagreement_text[256];
    uint64_t heads_skipped; /* heads that were not compared because there were too many */
    bool bundles_skipped;   /* there were too many invalid or large bundles to read them all */
    /* Sessions and entries over a per-author limit, and a printable name for the author of most of
     * them. */
    uint64_t dropped_sessions, dropped_entries;
    char flood_author[128];
    bool home_partly_read; /* an I/O error hid entries that the key folder has seen before */
    /* If set, it is told of an entry that cannot be fetched after the load. Many callers must go on
     * without such an entry, so that one keeper cannot block them. */
    struct sl_reporter reporter;
    /* workspace */

    struct sl_journal_buffers buffers;

    bool keepers_compared; /* `held_by` and `altered_by` of the entries are filled in */
    struct journal_tables *tables;

    /* Connections to the keepers, which the command can reuse. A thorough load opens extra ones to
     * remote keepers. */
    struct sl_handle_pool *handle_pool;
    /* damage that this home found earlier (transfer/findings.h); NULL without a home */
    struct sl_findings *findings;
    struct sl_cache *cache; /* this home's journal cache, or NULL */
    /* Only control entries were loaded (sl_journal_load_control_entries()): there are no rolls, and
     * most entries of kits are unread. */
    bool control_only;
};

/* Loads the journal from all keepers in parallel, unless the vault's `connections` allows only one
 * at a time. The result does not depend on which keeper answers first. With `thorough`, every
 * keeper's copy of each entry is fetched and compared, instead of only one copy. A keeper whose
 * connection fails counts as unreachable, not as faulty. `reporter` may be NULL; it is polled for
 * cancellation between entries. Returns SL_E_RETRY if no keeper answers, and SL_E_REFUSED if this
 * home has no journal key. The caller owns *ret. */
sl_rc sl_journal_load(const struct sl_os *os, const struct sl_vault *v, bool thorough,
                      const struct sl_reporter *reporter, struct sl_journal **ret,
                      struct sl_err *err);

/* Works like sl_journal_load(), using the home's saved state. Entries dropped earlier as a flood
 * are skipped unless there is reason to trust them, or `thorough` is set. `policy` applies to
 * fetching listings and entries; later use of the connections has SL_TIMEOUT_TRANSFER. */
sl_rc sl_journal_load_with_home(struct sl_home *home, const struct sl_vault *v, bool thorough,
                                enum sl_timeout_policy policy, const struct sl_reporter *reporter,
                                struct sl_journal **ret, struct sl_err *err);

/* Does the same, not thoroughly, for a caller that needs control entries, such as requests, but no
 * rolls. One entry of each kit session is read; the others are only known to exist. */
sl_rc sl_journal_load_control_entries(struct sl_home *home, const struct sl_vault *v,
                                      enum sl_timeout_policy policy,
                                      const struct sl_reporter *reporter, struct sl_journal **ret,
                                      struct sl_err *err);
/* Works like sl_journal_load_with_home(), but adds the entries that the home has cached and no
 * reachable keeper lists. So it also has the rolls of disks that are away, with `held_by` == 0. It
 * needs no keeper, saves nothing, and must not decide where anything is stored. */
sl_rc sl_journal_load_all_ever_seen(struct sl_home *home, const struct sl_vault *v,
                                    const struct sl_reporter *reporter, struct sl_journal **ret,
                                    struct sl_err *err);
/* Loads the control entries for an invited person who has no home for the production yet. */
sl_rc sl_journal_load_for_invitee(const struct sl_os *os, const struct sl_vault *v,
                                  const struct sl_reporter *reporter, struct sl_journal **ret,
                                  struct sl_err *err);
void sl_journal_free(struct sl_journal *j);
SL_OWNED(journal)

/* ---- copies by index; callable from any thread ---- */

struct sl_journal_entry sl_journal_entry_at(const struct sl_journal *j, size_t index);
struct sl_journal_session sl_journal_session_at(const struct sl_journal *j, size_t index);
struct sl_roll sl_journal_roll_at(const struct sl_journal *j, size_t index);
void sl_journal_flag_roll_as_withheld(struct sl_journal *j, size_t index);
/* Returns the number of rolls before the revoked ones. */
size_t sl_journal_trusted_roll_count(const struct sl_journal *j);
size_t sl_journal_total_roll_count(const struct sl_journal *j);
/* Returns the entry of a roll's part. `number` counts only the known parts. */
struct sl_journal_entry sl_journal_roll_part(const struct sl_journal *j, const struct sl_roll *roll,
                                             size_t number);
/* Iterates over the entries of a session in numerical order. */
struct sl_journal_walk {
    const struct sl_journal *j;
    size_t next, end;
};
struct sl_journal_walk sl_journal_begin_session_walk(const struct sl_journal *j, size_t session);
/* Returns false if the session has no more entries. */
bool sl_journal_walk_next(struct sl_journal_walk *w, struct sl_journal_entry *ret);
/* Returns range `number` of the `earlier_count` ranges of earlier packs that a part refers to. */
struct sl_part_pack_range sl_journal_part_reference_at(const struct sl_journal *j,
                                                       const struct sl_part_fields *part,
                                                       size_t number);

/* Returns SL_E_SYSTEM if any copy returned so far was invalid because of a local error. No keeper
 * is blamed for that. */
sl_rc sl_journal_io_status(const struct sl_journal *j, struct sl_err *err);
/* For the end of a command: returns the error of sl_journal_io_status() if there is one, and `rc`
 * otherwise. */
sl_rc sl_journal_final_status(const struct sl_journal *j, sl_rc rc, struct sl_err *err);

/* ---- memory use (memory_limit.c) ---- */

/* Frees memory for packs. Afterwards, only a small portion of a long journal stays in memory. */
void sl_journal_shrink_memory(const struct sl_journal *j);
/* Does the same with a given limit. */
void sl_journal_limit_memory(const struct sl_journal *j, size_t bytes);
/* Returns approximately how much of `budget` is left after the journal's own memory use. */
size_t sl_journal_remaining_memory(const struct sl_journal *j, size_t budget);

/* ---- fetching one entry again, from any keeper that holds it ---- */

/* Decrypts the body with the vault's locker keys and personal key, and appends it to *body. Returns
 * SL_E_REFUSED if it is encrypted to other keys, and SL_E_MISSING if the entry has no body. */
sl_rc sl_journal_fetch_body(struct sl_journal *j, const struct sl_journal_entry *e,
                            struct sl_buf *body, struct sl_err *err);
/* Does the same with one identity that is not in the vault, such as a request's. */
sl_rc sl_journal_fetch_body_with(struct sl_journal *j, const struct sl_journal_entry *e,
                                 struct sl_age_identity *identity, struct sl_buf *body,
                                 struct sl_err *err);
/* Works like sl_journal_fetch_body(), and sets *used_identity to the identity that
 * decrypted the body, borrowed from the vault. A cached body needs no keeper. */
sl_rc sl_journal_decrypt_body_get_key(struct sl_journal *j, const struct sl_journal_entry *e,
                                      struct sl_buf *body,
                                      const struct sl_age_identity **used_identity,
                                      struct sl_err *err);
/* Appends the decrypted body of a part of a roll. */
sl_rc sl_journal_decrypt_part(struct sl_journal *j, const struct sl_journal_entry *e,
                              struct sl_buf *body, struct sl_err *err);
/* Appends the journal body without its salt, or nothing if there is none. */
sl_rc sl_journal_read_journal_body(struct sl_journal *j, const struct sl_journal_entry *e,
                                   struct sl_buf *journal_body, struct sl_err *err);
/* Fetches the complete entry, for showing it to others. The views in *stored point into *plain,
 * which must be empty and have a limit of at least SL_STORED_ENTRY_BYTES. The caller wipes *plain
 * and *session, because both hold the session's keys. */
sl_rc sl_journal_fetch_full_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                  struct sl_buf *plain, struct sl_stored_entry *stored,
                                  struct sl_entry_record *record, struct sl_session *session,
                                  struct sl_err *err);

/* Reads the parts of a roll (NULL: of every roll in the locker) and the parts that they refer to,
 * at every keeper that lists them. In a short journal it reads all entries. *all_match is set if
 * every copy matched the known entry. If not, a thorough load shows which keeper lied and what to
 * trust (fetch_parts.c). */
sl_rc sl_journal_reverify_parts(struct sl_journal *j, int locker, const struct sl_roll *roll,
                                const struct sl_reporter *reporter, bool *all_match,
                                struct sl_err *err);
/* Does the same for several rolls, given as a table of their indices. */
sl_rc sl_journal_reverify_rolls(struct sl_journal *j, const struct sl_table *rolls,
                                const struct sl_reporter *reporter, bool *all_match,
                                struct sl_err *err);

/* ---- the packs that parts need ---- */

/* Describes pack `number` of a session, for transfer/fetch.h. */
struct sl_pack_ref;
struct sl_pack_ref sl_journal_make_pack_ref(const struct sl_journal_session *s, uint64_t number);

struct sl_pack_run { /* consecutive packs of one session */
    size_t session;
    uint64_t first, count;
};
struct sl_pack_runs {
    /* once merged: sorted by session and number; no runs overlap or are adjacent */
    struct sl_table at;
    uint64_t packs; /* total of all runs */
    uint64_t lost;  /* further packs that are referred to, but whose part no keeper returned */
};
/* Lists the packs that a roll needs, each once: its parts' own packs, and those of earlier parts
 * that hold some of its files. The caller clears *ret, even after a failure. */
sl_rc sl_journal_list_roll_packs(const struct sl_journal *j, const struct sl_roll *roll,
                                 struct sl_pack_runs *ret, struct sl_err *err);
/* Do the same for any set of parts: add each part, then sort and merge once. */
struct sl_pack_runs sl_pack_runs_new(const struct sl_journal *j);
sl_rc sl_pack_runs_add_part(struct sl_pack_runs *r, const struct sl_journal *j,
                            const struct sl_journal_entry *part, struct sl_err *err);
/* Adds a run as it is. If the runs are not merged afterwards, the caller counts r->packs. */
sl_rc sl_pack_runs_append(struct sl_pack_runs *r, struct sl_pack_run run, struct sl_err *err);
sl_rc sl_pack_runs_normalise(struct sl_pack_runs *r, struct sl_err *err);
struct sl_pack_run sl_pack_run_at(const struct sl_pack_runs *r, size_t number);
void sl_pack_runs_clear(struct sl_pack_runs *r);
/* Finds a referenced part by the hash of its entry. *found is false if no keeper returned it. */
sl_rc sl_journal_find_part_by_hash(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                   struct sl_journal_entry *ret, bool *found, struct sl_err *err);
/* sl_journal_each_referenced_part() calls `each` for every available part that this entry refers
 * to, and sets *lost if others are missing. `each` and `lost` may be NULL. */
typedef sl_rc sl_journal_part_fn(void *ctx, const struct sl_journal *j,
                                 const struct sl_journal_entry *part, struct sl_err *err);
sl_rc sl_journal_each_referenced_part(const struct sl_journal *j, const struct sl_journal_entry *e,
                                      sl_journal_part_fn *each, void *ctx, bool *lost,
                                      struct sl_err *err);

/* ---- one keeper ---- */

/* Returns the number of stored entries that the keeper lists, by any author. */
uint64_t sl_journal_count_listed_entries(const struct sl_journal *j, size_t keeper_index);

/* Fetches an entry from this keeper only. *name is its name there, and *bytes is the data received,
 * stored in `buffers`. Returns SL_E_MISSING if the keeper does not hold it, SL_E_BROKEN if it holds
 * something else, and SL_E_RETRY if it is unreachable. Only one thread at a time may call this for
 * each keeper. */
sl_rc sl_journal_fetch_from_keeper(struct sl_journal *j, size_t keeper_index,
                                   const struct sl_journal_entry *e,
                                   struct sl_journal_buffers *buffers, struct sl_object *name,
                                   struct sl_view *bytes, struct sl_err *err);

/* Encrypts the unchanged entry again for another keeper, writing SL_STORED_ENTRY_BYTES to `to`. */
sl_rc sl_journal_reencrypt_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                 uint8_t *to, struct sl_err *err);
/* Copies an entry to a reachable keeper that does not have it yet. Returns SL_E_REFUSED if this
 * home may not write there. */
sl_rc sl_journal_replicate_entry(struct sl_journal *j, size_t keeper_index,
                                 struct sl_journal_entry *e, struct sl_err *err);

/* ---- known entries and rolls ---- */

/* Returns the newest entry of each of the 64 sessions by known authors that wrote last, according
 * to their own clocks. The list is sorted by session, for sl_session_writer_set_heads(). */
sl_rc sl_journal_list_heads(const struct sl_journal *j, struct sl_session_head ret[SL_HEADS_MAX],
                            size_t *count, struct sl_err *err);

/* Reads the newest entries of those sessions if only their names are known. Call it before writing
 * to a journal that was loaded with only its control entries (load_control.c). */
sl_rc sl_journal_fetch_newest_entries(struct sl_journal *j, const struct sl_reporter *reporter,
                                      struct sl_err *err);

/* Returns the session by the same author whose roll this one resumes, or session_count
 * (unreadable_rolls.c). */
size_t sl_journal_find_session_resumed_by(const struct sl_journal *j, size_t session);

/* Finds a roll, even a revoked one, by locker and name ("A001~2"; "A001~1" is "A001"). Returns
 * false if there is none. */
bool sl_journal_find_roll(const struct sl_journal *j, int locker, struct sl_view name,
                          struct sl_roll *ret);
/* Among the readable, trusted rolls, returns the index of the locker's first roll whose name does
 * not sort before `name`. With `skip_matches`, names that begin with `name` are skipped too.
 * "A001~2" counts as "A001". */
size_t sl_journal_seek_roll(const struct sl_journal *j, int locker, struct sl_view name,
                            bool skip_matches);

/* Keeps only the rolls that `filter` accepts, under the names that it gives them. The callback runs
 * while the journal still has all rolls. Trusted rolls in locked lockers are always kept. */
typedef bool sl_roll_filter_fn(const struct sl_journal *j, struct sl_roll *roll, void *ctx);
sl_rc sl_journal_filter_rolls(struct sl_journal *j, sl_roll_filter_fn *filter, void *ctx,
                              struct sl_err *err);

/* Returns whether two rolls have the same name for the user, like A001 and A001~2 in one locker. */
bool sl_journal_same_roll_name(const struct sl_roll *a, const struct sl_roll *b);

/* Computes the number of the roll that is written in this session (roll_number.c). */
void sl_journal_roll_number(const struct sl_journal *j, size_t session,
                            char ret[SL_ROLL_NUMBER_TEXT]);

/* Finds the roll with a number, in any accepted spelling, and a second roll with the same number,
 * if any. A card offloaded again under the same name counts as the same roll. Returns how many were
 * found (at most 2), or 0 if `typed` is not the number of a roll (roll_number.c). */
unsigned sl_journal_find_rolls_by_number(const struct sl_journal *j, const char *typed,
                                         struct sl_roll ret[2]);

/* Lists the sessions and entry counts that the administrator must name so that the revoked roll
 * ending with this part becomes trusted, and nothing else by its author. The result is for
 * sl_trusted_body_write(). Returns SL_E_RETRY if the reachable keepers lack some of its
 * entries. */
struct sl_revocation_body;
sl_rc sl_journal_list_sessions_to_trust(const struct sl_journal *j,
                                        const struct sl_journal_entry *last,
                                        struct sl_revocation_body *ret, struct sl_err *err);
/* Adds a session's first `entries` entries to such a list, with the hash of the last of them. */
sl_rc sl_journal_add_session_to_trust(const struct sl_journal *j, size_t session, uint64_t entries,
                                      struct sl_revocation_body *ret, struct sl_err *err);
