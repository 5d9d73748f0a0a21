/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the journal module: the tables built while loading (authors, revocations, heads),
 * decrypted entries, and the functions that its files share.
 */
#pragma once

#include "crypto/hash_index.h"
#include "format/misread.h"
#include "home/scratch.h"
#include "journal/authority.h"
#include "journal/cache.h"
#include "journal/intern.h"
#include "journal/listing.h"
#include "journal/load.h"
#include "journal/quorum_chain.h"
#include "journal/rollback_check.h"
#include "journal/spare_copies.h"
#include "transfer/handle_pool.h"

struct deferred_entry { /* a deferred stored entry, read only if there is reason to trust it */
    struct sl_session_head row; /* see flood_skipped.c */
    /* its row in that keeper's listing; valid until keepers are compared */
    uint32_t keeper, listing_row;
    bool still_deferred; /* after the comparison: it did not match any known entry */
    bool must_read;
};

struct unread_entry { /* an entry known by its name but not read */
    uint32_t session, number;
};

/* ---- statements in entries about authors and other entries ---- */

struct entry_position { /* position of the entry that makes a statement */
    size_t session;
    uint64_t number;
};

struct authorisation { /* an AUTHOR entry by an administrator's key */
    struct sl_author_body author;
    struct entry_position position;
    int64_t claimed_time;
    uint8_t hash[SL_SHA256_BYTES]; /* of the entry */
};

struct revocation { /* a REVOKED entry by an administrator's key */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct entry_position position;
};

/* Entries of a revoked or unknown key that an administrator lists as trusted. */
struct trusted_range {
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct entry_position position;
    /* its `number` is the count of entries that remain trusted, at least 1 */
    struct sl_session_head head;
    bool accepted_later; /* listed in an SL_ENTRY_TRUSTED entry, not in the revocation */
};

struct heads_list { /* the heads seen by one session's entries of one kind */
    size_t session;
    uint64_t number; /* of the first of these entries */
    uint32_t kind;
    bool malformed;
    uint8_t hash[SL_SHA256_BYTES];
    size_t from, count; /* range in `seen` */
    size_t older;       /* previous list of the same session: index + 1 */
};

struct seen_head { /* stored once, however many entries have seen it */
    struct sl_session_head head;
    size_t seen_by; /* first trusted session that has seen it, or SEEN_BY_NOBODY */
};

struct expected_head {           /* the newest entry of a session that anyone refers to */
    struct sl_session_head head; /* its `number` is a count: the newest entry's number + 1 */
    size_t seen_by;              /* the session that refers to it, or SEEN_BY_HOME */
};
#define SEEN_BY_HOME   SIZE_MAX /* this home's own record (rollback_check.h) */
#define SEEN_BY_NOBODY SIZE_MAX

struct verdict {
    struct sl_journal_entry entry;
    /* its set of verified keepers has bits only for the session's keeper slots */
    struct sl_verdict_body body;
};

struct session_load_state { /* session state that is needed only while entries are being read */
    uint32_t newest_heads;  /* its newest list of heads: index + 1 in the journal's lists */
    /* range of entries whose names were matched: see load_control.c */
    uint32_t matched_from, matched_to;
    bool has_retried_entry; /* one of its entries is stored under a later attempt's name */
};

struct sorted_entry { /* index row that locates an entry by session and number */
    uint32_t session, entry;
    uint64_t number;
};

struct journal_tables {
    /* memory_limit.c: the pager of the tables, its temporary file and its lock */
    struct sl_scratch_spill scratch;
    struct sl_pager pager;
    struct sl_pager_lock lock;
    /* entry.c: the entries and their content. sessions.c: the sessions and their keys */
    struct sl_paged entries, rows, sessions;
    struct sl_keyring *keys;
    struct sl_intern_table interned; /* interned keeper slots and aliases of sessions */
    struct sl_hash_index session_index;
    struct sl_table retried;  /* retried_entries.c: struct retried_entry */
    uint32_t max_attempt;     /* stored entries with a body are accepted up to this attempt */
    bool has_retried_entries; /* some session has `has_retried_entry` */
    bool has_shared_keys;     /* session_by_key.c: some sessions share a key */
    struct sl_hash_index entry_index; /* used until `index_final` */
    struct sl_table by_session;       /* sorted_entry rows, sorted */
    /* numbers: where each session begins in by_session, then the end */
    struct sl_table session_starts;
    struct sl_table load_states; /* session_load_state rows; emptied once keepers are compared */
    bool index_final;
    /* parse.c: administrators' authorisations and revocations */
    struct authorisation *authors;
    struct revocation *revocations;
    struct trusted_range *ranges;
    size_t author_count, author_capacity, revocation_count, revocation_capacity, range_count,
        range_capacity;
    struct authority authority; /* quorum_chain.c */
    /* heads.c */
    struct sl_table heads_lists, heads; /* heads_list; seen_head */
    struct sl_table seen; /* numbers: all lists concatenated, as indices into `heads` */
    struct sl_hash_index head_index;
    bool heads_freed;
    /* missing_entries.c: after counting, sorted by session without duplicates */
    struct sl_table expected;
    /* rolls.c: the rolls, and the concatenated indices of their parts */
    struct sl_table rolls, parts;
    struct sl_table pack_references; /* sl_part_pack_range rows: references to earlier parts */
    struct sl_hash_index part_index; /* roll_packs.c: entries of parts, by their hash */
    /* sorted by the last part that they name; kept until rolls are built */
    struct sl_table verdicts;
    struct sl_table unread; /* load_control.c */
    struct sl_table newer;  /* newer_entries.c: the entries whose outer layout is unknown */
    /* flood_skipped.c: deferred entries, by session, and those that this load dropped, for the next
     * load. Both are limited to the number that a home stores. */
    struct deferred_entry *deferred;
    struct sl_session_head *dropped;
    size_t deferred_count, deferred_capacity, dropped_count, dropped_capacity;
    struct sl_mail *mail; /* mail_load.c: the entries, if they did not come from keepers */
    struct spare_copies spare;
};

/* Creates j->tables, all empty; `home` may be NULL. The tables are locked only while
 * sl_journal_set_thread_locking() has enabled it, because loading is single-threaded
 * (memory_limit.c). */
sl_rc sl_journal_create_tables(struct sl_journal *j, struct sl_home *home, struct sl_err *err);
void sl_journal_set_thread_locking(struct sl_journal *j, bool enabled);
void sl_journal_free_tables(struct journal_tables *t);

/* ---- one decrypted entry ---- */

/* A list of heads, in tables->seen. */
struct heads_range {
    size_t from, count;
    size_t overflow; /* number of heads, if there were too many to keep */
};

/* The views in `stored` point into the decryption buffer. */
struct decrypted_entry {
    struct sl_stored_entry stored;
    struct sl_entry_record record;
    /* Wiped by sl_journal_clear_decrypted(). For a cached entry it has neither keys nor keeper
     * slots. */
    struct sl_session session;
    uint8_t hash[SL_SHA256_BYTES];
    uint8_t block_hash[SL_SHA256_BYTES]; /* hash of the session block */
    /* for a cached entry; otherwise NULL, and the heads are in `stored` */
    const struct heads_range *heads;
    struct sl_cache_position cache_position;
    struct sl_cache_range cached_body;
    bool body_omitted; /* a part is treated as if its locker were locked */
};
void sl_journal_clear_decrypted(struct decrypted_entry *decrypted);
#define AUTO_DECRYPTED __attribute__((cleanup(sl_journal_clear_decrypted))) struct decrypted_entry

struct entry_link { /* fields common to all kinds of entry */
    uint8_t hash[SL_SHA256_BYTES], previous[SL_SHA256_BYTES];
    struct sl_cache_position cache_position;
};

union entry_row {
    struct entry_link link; /* every member begins with these fields */
    struct sl_entry_fields other;
    struct sl_part_fields part;
    struct {
        struct entry_link link;
        struct sl_verdict_body body;
    } verdict;
    struct {
        struct entry_link link;
        struct sl_qualification body;
    } qualification;
    struct {
        struct entry_link link;
        struct sl_misread_mark mark;
    } misread;
};

struct parsed_entry { /* a parsed entry, before it is added to the journal */
    struct sl_journal_entry entry;
    union entry_row row;
};

/* Adds an entry to the journal and its index (entry.c). */
sl_rc sl_journal_append_entry(struct sl_journal *j, const struct parsed_entry *parsed,
                              struct sl_err *err);
sl_rc sl_journal_entry_hash_chain_link(const struct sl_journal *j, const struct sl_journal_entry *e,
                                       struct entry_link *ret, struct sl_err *err);
/* Sets *ret to whether the entry at index `entry` has this hash. The index entry_count never
 * matches. */
sl_rc sl_journal_entry_has_hash(const struct sl_journal *j, size_t entry,
                                const uint8_t hash[SL_SHA256_BYTES], bool *ret, struct sl_err *err);
union entry_row sl_journal_entry_row(const struct sl_journal *j, const struct sl_journal_entry *e);
/* Write a modified copy back over the original. */
void sl_journal_update_entry(struct sl_journal *j, const struct sl_journal_entry *e);
void sl_journal_update_session(struct sl_journal *j, const struct sl_journal_session *s);
/* Stores the entry's content, and records its location in *e. */
sl_rc sl_journal_store_entry_row(struct sl_journal *j, struct sl_journal_entry *e,
                                 const union entry_row *row, struct sl_err *err);

/* Return the index of a session, or session_count: the preferred session with this key, the first
 * one read with this key, and the one with this key and block hash (session_by_key.c). */
size_t sl_journal_session_by_key(const struct sl_journal *j,
                                 const uint8_t session[SL_SESSION_BYTES]);
size_t sl_journal_first_session_by_key(const struct sl_journal *j,
                                       const uint8_t session[SL_SESSION_BYTES]);
size_t sl_journal_session_by_block(const struct sl_journal *j,
                                   const uint8_t session[SL_SESSION_BYTES],
                                   const uint8_t block_hash[SL_SHA256_BYTES]);
/* Adds a new session to the index that these functions use. */
sl_rc sl_journal_index_session(struct sl_journal *j, size_t session, struct sl_err *err);
/* Chooses the preferred session for each shared key. Call it after the sessions are evaluated. */
void sl_journal_rank_same_key_sessions(struct sl_journal *j);
/* The data of a session that the journal keeps for its whole lifetime (sessions.c). */
struct session_data {
    struct sl_session_summary summary;
    struct sl_wrapped_key name_key, tag_key;
    uint8_t block_hash[SL_SHA256_BYTES];
};
sl_rc sl_journal_copy_session_data(struct sl_journal *j, const struct sl_session *s,
                                   struct sl_view block, struct session_data *ret,
                                   struct sl_err *err);
/* Adds a session that is not in the journal yet, at index session_count. */
sl_rc sl_journal_add_session(struct sl_journal *j, const struct session_data *s,
                             struct sl_err *err);
/* Processes an entry of this session. It is new, a duplicate, or proof that the session signed two
 * entries with one number (load_entries.c). */
sl_rc sl_journal_ingest_entry(struct sl_journal *j, size_t session,
                              const struct decrypted_entry *decrypted, struct sl_err *err);
/* Reads up to `max_entries` unidentified stored entries from keepers `first_keeper` to `end_keeper`
 * - 1, taking one from each in turn. */
sl_rc sl_journal_fetch_unknown_entries(struct sl_journal *j, size_t first_keeper, size_t end_keeper,
                                       size_t max_entries, const struct sl_reporter *reporter,
                                       struct sl_err *err);
/* Reads one copy of each unknown entry, asking one keeper after another. */
sl_rc sl_journal_fetch_each_entry_once(struct sl_journal *j, const struct sl_reporter *reporter,
                                       struct sl_err *err);
struct session_load_state sl_journal_session_load_state(const struct sl_journal *j, size_t session);
/* sl_journal_index_entries_by_session() sorts newly added entries into tables->by_session, and
 * sl_journal_sorted_entry_at() returns one of its rows. */
sl_rc sl_journal_index_entries_by_session(struct sl_journal *j, struct sl_err *err);
struct sorted_entry sl_journal_sorted_entry_at(const struct sl_journal *j, size_t position);
/* Call this once no more entries are added or removed. Lookups then use the sorted order. */
sl_rc sl_journal_finish_entry_index(struct sl_journal *j, struct sl_err *err);

/* Returns the index of the entry with this session and number, or entry_count. */
size_t sl_journal_find_entry(const struct sl_journal *j, size_t session, uint64_t number);
/* Adds an entry to the index of sl_journal_find_entry(). */
sl_rc sl_journal_index_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                             struct sl_err *err);
/* Marks a keeper whose connection failed as unreachable. That is no evidence about what it holds,
 * and it is not reported as having lied. */
void sl_journal_mark_unreachable(struct sl_journal *j, struct sl_journal_keeper *k,
                                 const struct sl_err *cause);

/* sl_journal_fetch_batch() fetches these stored entries and passes them to `on_fetched` in order,
 * with `cause` set if a fetch failed. Entries of a keeper that became unreachable are not passed on
 * (fetch_ahead.c). `progress` is advanced and reported after each entry, unless it is NULL. */
struct entry_request { /* a stored entry that a keeper lists */
    struct sl_journal_keeper *keeper;
    struct listing_row listed;
};
#define REQUEST_BATCH 2048u /* batch size for longer lists */
typedef sl_rc entry_fetched_fn(struct sl_journal *j, const struct entry_request *request,
                               const uint8_t *stored, const struct sl_err *cause,
                               struct sl_err *err);
sl_rc sl_journal_fetch_batch(struct sl_journal *j, const struct entry_request *requests,
                             size_t count, entry_fetched_fn *on_fetched,
                             const struct sl_reporter *reporter, struct sl_progress *progress,
                             struct sl_err *err);
/* Returns the number of keepers that may be contacted at once. */
size_t sl_journal_max_parallel_keepers(const struct sl_journal *j);

/* Decrypts a fetched entry with the journal key, overwriting *plain (decrypt_entry.c). */
sl_rc sl_journal_decrypt_verified_entry(struct sl_journal *j, const uint8_t *bytes,
                                        struct sl_buf *plain, struct decrypted_entry *ret,
                                        struct sl_err *err);
/* Fetches and decrypts one stored entry. SL_E_SYSTEM means that local memory ran out, and is never
 * the keeper's fault. */
sl_rc sl_journal_fetch_decrypted(struct sl_journal *j, struct sl_journal_keeper *k,
                                 const struct sl_object *name, uint8_t *stored,
                                 struct sl_buf *plain, struct decrypted_entry *ret,
                                 struct sl_err *err);
void sl_journal_wipe_plaintext(struct sl_journal_buffers *buffers);

/* Fills *e, whose session is known, with what the journal key and this home's locker keys can read.
 * Returns SL_E_BROKEN if the author wrote invalid content (parse.c). */
sl_rc sl_journal_parse_entry(struct sl_journal *j, const struct decrypted_entry *decrypted,
                             struct parsed_entry *e, struct sl_err *err);

/* Parses an authorisation, a revocation or the acceptance of a roll again, after its author has
 * turned out to be an administrator. */
sl_rc sl_journal_reparse_admin_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                     struct sl_view journal_body, struct sl_err *err);
/* Parses a second entry with the same number, because a motion or vote in it still counts
 * (AUTH-4). */
sl_rc sl_journal_store_if_ballot(struct sl_journal *j, size_t session,
                                 const struct decrypted_entry *decrypted, struct sl_err *err);

/* Returns whether `e` is a trusted part. With `include_untrusted`, it also accepts a part that is
 * untrusted only because its author's key is revoked or unknown. */
bool sl_journal_is_usable_part(const struct sl_journal_entry *e, bool include_untrusted);

/* Assemble the rolls from the entries (rolls.c). sl_journal_assemble_locked_rolls() does so for
 * locked lockers, for either trusted or revoked rolls (unreadable_rolls.c). */
sl_rc sl_journal_assemble_rolls(struct sl_journal *j, struct sl_err *err);
sl_rc sl_journal_assemble_locked_rolls(struct sl_journal *j, bool revoked, struct sl_err *err);

/* Fills in the roll's totals and hash from its last part (rolls.c). */
sl_rc sl_journal_set_roll_totals(const struct sl_journal *j, struct sl_roll *r, struct sl_err *err);

/* Appends a roll to the journal's list. */
sl_rc sl_journal_append_roll(struct sl_journal *j, const struct sl_roll *r, struct sl_err *err);

/* Indexes the parts by hash. Call it once everything is loaded (roll_packs.c). */
sl_rc sl_journal_index_parts(struct sl_journal *j, struct sl_err *err);

/* Sort the verdicts, trusted or by a revoked key, and find the first one on the roll whose last
 * part has this hash (verdicts.c). */
sl_rc sl_journal_build_verdict_index(struct sl_journal *j, struct sl_err *err);
size_t sl_journal_seek_first_verdict_on_part(const struct sl_journal *j,
                                             const uint8_t part[SL_SHA256_BYTES]);
/* Reads verdict number `at`. Returns false if it is not on this roll; the following ones are not
 * either. */
bool sl_journal_get_verdict(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES],
                            size_t at, struct verdict *ret);
/* Fills in the roll's verdict fields. Returns the verdict that counts, or zeros. */
struct sl_verdict_body sl_journal_set_latest_verdict_on_roll(const struct sl_journal *j,
                                                             struct sl_roll *roll);
/* Sets `misread` and `successor` of all rolls, once they are listed (misread_rolls.c). */
sl_rc sl_journal_flag_misread_rolls(struct sl_journal *j, struct sl_err *err);

/* For each session, stores 1 + the session whose roll of proxy clips it continues, or 0. This
 * applies only to rolls that this home cannot read. *ret must be an empty table of numbers
 * (roll_proxies.c). */
sl_rc sl_journal_link_proxy_sessions(const struct sl_journal *j, bool revoked, struct sl_table *ret,
                                     struct sl_err *err);

/* Record the heads that each entry has seen. Once everything is evaluated, compare the heads of
 * trusted entries with what the keepers returned (heads.c). */
/* The limit on distinct heads, about 400 MiB of temporary file. The excess is counted in
 * `heads_skipped`. */
#define HEADS_KEPT_MAX (1u << 22)
sl_rc sl_journal_record_entry_heads(struct sl_journal *j, const struct decrypted_entry *decrypted,
                                    const struct sl_journal_entry *e, struct sl_err *err);
sl_rc sl_journal_add_session_heads(struct sl_journal *j, struct sl_view list,
                                   struct heads_range *ret, struct sl_err *err);
sl_rc sl_journal_count_cited_but_missing_entries(struct sl_journal *j, struct sl_err *err);
/* Frees the heads. After the comparison and the flood limit, only sl_journal_first_seen_times()
 * needs them. */
void sl_journal_free_heads(struct journal_tables *t);
/* Called for each session that a trusted author's entry has seen. `seen_by` is that entry's
 * session. */
typedef void seen_session_fn(void *ctx, const struct sl_journal *j,
                             const uint8_t session[SL_SESSION_BYTES], size_t seen_by);
void sl_journal_each_session_in_trusted_heads(const struct sl_journal *j, seen_session_fn *each,
                                              void *ctx);
/* sl_journal_expect_entries_up_to_head() records that session `seen_by` has seen head->number (at
 * least 1) entries of a session, the last with this hash. After all such calls,
 * sl_journal_recount_missing_entries() counts the entries that no keeper returned
 * (missing_entries.c). */
sl_rc sl_journal_expect_entries_up_to_head(struct sl_journal *j, const struct sl_session_head *head,
                                           size_t seen_by, struct sl_err *err);
sl_rc sl_journal_recount_missing_entries(struct sl_journal *j, struct sl_err *err);

struct sl_journal_state {              /* what a home knows from earlier loads */
    struct sl_rollback_record dropped; /* entries dropped by the flood limit: flood_skipped.c */
    struct sl_rollback_record suspect; /* names that had wrong bytes: suspect_names.c */
    struct sl_cache *cache;            /* the cache, or NULL; the journal takes ownership */
    struct sl_home *home;              /* home for temporary files, or NULL */
    bool control_only;                 /* load only control entries */
    struct sl_mail *mail; /* load these entries and contact no keeper; the journal takes them */
    struct sl_entry_set *spare; /* remembered entries, or NULL; the journal takes them */
    bool offline;               /* load only `spare` */
    bool recalls;               /* also load the cached entries that no keeper lists */
};
/* sl_journal_state_read() reads the home's saved state; set `control_only` first. Unreadable state
 * is treated as absent. sl_journal_state_save() saves what the load found; a failure only means
 * reading it again next time (rollback_check.c). */
void sl_journal_state_read(struct sl_journal_state *state, struct sl_home *home,
                           const struct sl_vault *v, bool thorough,
                           const struct sl_reporter *reporter);
/* Moves the caches and the remembered entries to the journal, which must have its pager. */
void sl_journal_state_move_caches_to(struct sl_journal_state *state, struct sl_journal *j);
void sl_journal_state_save(const struct sl_journal_state *state, struct sl_home *home,
                           struct sl_journal *j);
void sl_journal_state_clear(struct sl_journal_state *state);
/* Works like sl_journal_load(), using the state saved by earlier loads. */
sl_rc sl_journal_load_with_state(const struct sl_os *os, const struct sl_vault *v,
                                 struct sl_journal_state *state, bool thorough,
                                 enum sl_timeout_policy policy, const struct sl_reporter *reporter,
                                 struct sl_journal **ret, struct sl_err *err);
/* In order: defer the entries that an earlier load dropped; reinstate those that there is reason to
 * trust; count the rest. sl_journal_record_dropped_entry() records a dropped entry, and
 * sl_journal_list_flood_entries_to_skip() returns all entries to skip next time, which the caller
 * clears (flood_skipped.c). */
sl_rc sl_journal_defer_fetching_flood_entries(struct sl_journal *j,
                                              const struct sl_rollback_record *dropped,
                                              struct sl_err *err);
sl_rc sl_journal_requeue_needed_deferred(struct sl_journal *j, bool *more, struct sl_err *err);
void sl_journal_count_deferred_as_dropped(struct sl_journal *j);
/* Call this before the keeper's listing is compacted. */
void sl_journal_flag_entries_still_deferred(struct sl_journal *j, size_t keeper);
bool sl_journal_is_session_deferred(const struct sl_journal *j,
                                    const uint8_t session[SL_SESSION_BYTES]);
sl_rc sl_journal_record_dropped_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                      struct sl_err *err);
sl_rc sl_journal_list_flood_entries_to_skip(const struct sl_journal *j,
                                            struct sl_rollback_record *ret, struct sl_err *err);

/* Counts the entries that this home saw earlier as missing, but records nothing new
 * (rollback_check.c). */
sl_rc sl_journal_count_rolled_back(struct sl_journal *j, struct sl_home *home, struct sl_err *err);

/* Ends a load that contacts no keeper: adds the spare copies, and evaluates all entries
 * (load.c). */
sl_rc sl_journal_evaluate_without_keepers(struct sl_journal *j, struct sl_err *err);

/* Load the entries of a mail file, fetch one of them again, and free them (mail_load.c). */
sl_rc sl_journal_import_mail(struct sl_journal *j, struct sl_mail *mail, struct sl_err *err);
sl_rc sl_journal_fetch_from_mail(const struct sl_journal *j, const struct sl_journal_entry *e,
                                 struct decrypted_entry *ret, struct sl_err *err);
void sl_journal_free_mail(struct journal_tables *t);

/* Adds the cached entries that some keeper lists. In a thorough load, it only notes which entries
 * are already cached (cache_load.c). */
sl_rc sl_journal_import_cache(struct sl_journal *j, bool thorough, bool recalls,
                              struct sl_err *err);

/* sl_journal_fetch_control_entries() reads every possible control entry, and one entry of every
 * other session. When reading is finished, sl_journal_add_placeholders_for_unread() adds the
 * entries known only by name (load_control.c). */
sl_rc sl_journal_fetch_control_entries(struct sl_journal *j, const struct sl_reporter *reporter,
                                       struct sl_err *err);
sl_rc sl_journal_add_placeholders_for_unread(struct sl_journal *j, struct sl_err *err);

/* sl_journal_defer_retried() records an entry stored under a later attempt's name, and
 * sets *deferred if it must wait. After all others are read, sl_journal_fetch_retried_entries()
 * processes the deferred ones (retried_entries.c). */
struct retried_entry {
    uint32_t keeper, row;
};
sl_rc sl_journal_defer_retried(struct sl_journal *j, const struct entry_request *request,
                               size_t session, const struct decrypted_entry *decrypted,
                               uint32_t attempt, bool *deferred, struct sl_err *err);
sl_rc sl_journal_fetch_retried_entries(struct sl_journal *j, const struct sl_reporter *reporter,
                                       struct sl_err *err);

/* sl_journal_flag_bad_copies_to_recheck() marks names that must be read again even if their entry
 * is known. After keepers are compared, sl_journal_list_bad_copies_to_recheck() returns the names
 * to mark next time, which the caller clears (suspect_names.c). */
void sl_journal_flag_bad_copies_to_recheck(struct sl_journal *j,
                                           const struct sl_rollback_record *saved);
sl_rc sl_journal_list_bad_copies_to_recheck(struct sl_journal *j,
                                            const struct sl_rollback_record *saved,
                                            struct sl_rollback_record *ret, struct sl_err *err);

/* Records which keepers hold each entry, and counts each keeper's missing, altered and unrecognised
 * entries. Call it after sl_journal_evaluate_trust() (compare_keepers.c). */
sl_rc sl_journal_tally_copies_per_keeper(struct sl_journal *j, struct sl_err *err);

/* Counts a keeper as behind, not at fault, for members' and trustees' entries that reached only
 * other keepers. Call it after keepers are compared (replicate.c). */
void sl_journal_recount_unreplicated_as_behind(struct sl_journal *j);
/* Does the same for every author's entries at servers, and at the disks of a production with
 * several sets. Call it once the entries are indexed. */
void sl_journal_recount_uncopied_as_behind(struct sl_journal *j);

/* Drops sessions over the per-author limits. Call it once everything is read, evaluated and
 * compared with the keepers' listings (flood_limit.c). */
sl_rc sl_journal_drop_sessions_over_flood_limit(struct sl_journal *j, struct sl_err *err);
/* Records who wrote most of the dropped sessions. `alias` is NULL for unauthorised keys. */
void sl_journal_set_flood_author(struct sl_journal *j, const char *alias);

/* Finds an entry in the listing of keeper `k`, under the name of any attempt. Returns false if it
 * is not listed. `name_mac` is keyed with the session's name key, or is NULL (lookup.c). */
bool sl_journal_find_in_listing(const struct sl_journal *j, struct sl_journal_keeper *k,
                                const struct sl_journal_entry *e, struct sl_mac *name_mac,
                                struct entry_request *ret);
/* The same, but skips the attempts whose bits are set in *tried, and sets the chosen one's bit. */
bool sl_journal_find_untried_copy(const struct sl_journal *j, struct sl_journal_keeper *k,
                                  const struct sl_journal_entry *e, struct sl_mac *name_mac,
                                  uint32_t *tried, struct entry_request *ret);
/* Returns whether `request` has the name under which its keeper lists this entry. */
bool sl_journal_is_fetch_request_for_entry(const struct sl_journal *j,
                                           const struct entry_request *request,
                                           const struct sl_journal_entry *e);
/* Records that the keeper returned wrong bytes for this name. */
void sl_journal_mark_copy_wrong(const struct entry_request *request);

/* Decides which entries are trusted. Call it after loading and before comparing keepers, so that a
 * stranger's entries cannot accuse a keeper (permissions.c). */
sl_rc sl_journal_evaluate_trust(struct sl_journal *j, struct sl_err *err);
sl_rc sl_journal_evaluate_sessions(
    struct sl_journal *j, struct sl_err *err); /* evaluates only the sessions read so far */
bool sl_journal_role_may_write(enum sl_role role, uint32_t kind);
/* Returns whether the role may write more kinds of entry than a kit. */
bool sl_journal_role_is_person(enum sl_role role);

/* Returns whether an administrator wrote this entry, in a session that did not contradict itself
 * (roles.c). */
bool sl_journal_is_by_valid_admin(const struct sl_journal *j,
                                  const struct entry_position *position);
bool sl_journal_same_key(const uint8_t a[SL_SIGN_PUBLIC_BYTES],
                         /* not constant-time: for public keys only */
                         const uint8_t b[SL_SIGN_PUBLIC_BYTES]);

/* Calls `each` for the session of every entry that a decision accepts, and sets *lost if such an
 * entry is not loaded. Both may be NULL (flood_limit.c). */
sl_rc sl_journal_each_accepted_session(const struct sl_journal *j,
                                       void (*each)(void *ctx, size_t session), void *ctx,
                                       bool *lost, struct sl_err *err);
