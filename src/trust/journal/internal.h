/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the journal module: the tables built while loading (authors, revocations, heads),
 * decrypted entries, and the functions that its files share.
 */
#pragma once

#include "format/misread.h"
#include "home/scratch.h"
#include "journal/authority.h"
#include "journal/cache.h"
#include "journal/cache_parts.h"
#include "journal/hash_index.h"
#include "journal/intern.h"
#include "journal/listing.h"
#include "journal/load.h"
#include "journal/quorum_chain.h"
#include "journal/rollback_check.h"
#include "journal/spare_copies.h"
#include "transfer/handle_pool.h"

struct put_off {         /* a deferred stored entry, read only if there is reason to trust it */
    struct sl_head row;  /* see flood_skipped.c */
    uint32_t keeper, at; /* its row in that keeper's listing; valid until keepers are compared */
    bool stays;          /* after the comparison: it did not match any known entry */
    bool again;
};

struct unread { /* an entry known by its name but not read */
    uint32_t session, number;
};

/* ---- statements in entries about authors and other entries ---- */

struct word { /* position of the entry that makes a statement */
    size_t session;
    uint64_t number;
};

struct author { /* an AUTHOR entry by an administrator's key */
    struct sl_author who;
    struct word word;
    int64_t claimed;
    uint8_t hash[SL_SHA256_BYTES]; /* of the entry */
};

struct taken_back { /* a REVOKED entry by an administrator's key */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct word word;
};

struct kept_back { /* a session listed in a REVOKED or BELIEVED entry */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct word word;
    struct sl_head head; /* its `number` is the count of entries that remain trusted, at least 1 */
    bool chosen;         /* listed in a BELIEVED entry */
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
    struct sl_head head;
    size_t by; /* first trusted session that has seen it, or BY_NOBODY */
};

struct named {           /* the newest entry of a session that anyone refers to */
    struct sl_head head; /* its `number` is a count: the newest entry's number + 1 */
    size_t by;           /* the session that refers to it, or BY_HOME */
};
#define BY_HOME   SIZE_MAX /* this home's own record (rollback_check.h) */
#define BY_NOBODY SIZE_MAX

struct verdict {
    struct sl_journal_entry entry;
    struct sl_verdict_care said; /* `proved` has bits only for the session's seats */
};

struct loading_session {   /* session state that is needed only while entries are being read */
    uint32_t newest_heads; /* its newest list of heads: index + 1 in the journal's lists */
    /* range of entries whose names were matched: see load_control.c */
    uint32_t named_from, named_to;
    bool later_attempt; /* one of its entries is stored under a later attempt's name */
};

struct of_session { /* index row that locates an entry by session and number */
    uint32_t session, entry;
    uint64_t number;
};

struct journal_tables {
    /* memory_limit.c: the pager of the tables, its temporary file and its lock */
    struct sl_scratch_place place;
    struct sl_pager pager;
    struct sl_pager_turns turns;
    /* entry.c: the entries and their content. sessions.c: the sessions and their keys */
    struct sl_paged entries, rows, sessions;
    struct sl_keyring *keys;
    struct sl_once once; /* interned seats and aliases of sessions */
    struct sl_places session_places;
    struct sl_table later;         /* retried_entries.c: struct later_slip */
    uint32_t attempts_taken;       /* stored entries with a body are accepted up to this attempt */
    bool later_attempts;           /* some session has `later_attempt` */
    bool contested;                /* session_by_key.c: some sessions share a key */
    struct sl_places entry_places; /* used until `settled` */
    struct sl_table by_session;    /* of_session rows, sorted */
    struct sl_table firsts;  /* numbers: where each session begins in by_session, then the end */
    struct sl_table loading; /* loading_session rows; emptied once keepers are compared */
    bool settled;
    /* parse.c: administrators' authorisations and revocations */
    struct author *authors;
    struct taken_back *taken;
    struct kept_back *kept;
    size_t author_count, author_room, taken_count, taken_room, kept_count, kept_room;
    struct authority authority; /* quorum_chain.c */
    /* heads.c */
    struct sl_table lists, heads; /* heads_list; seen_head */
    struct sl_table seen;         /* numbers: all lists concatenated, as indices into `heads` */
    struct sl_places head_places;
    bool heads_forgotten;
    /* missing_entries.c: after counting, sorted by session without duplicates */
    struct sl_table named;
    /* rolls.c: the rolls, and the concatenated indices of their parts */
    struct sl_table rolls, parts;
    struct sl_table earlier;      /* sl_part_earlier rows: references to earlier parts */
    struct sl_places part_places; /* roll_packs.c: entries of parts, by their hash */
    /* sorted by the last part that they name; kept until rolls are built */
    struct sl_table verdicts;
    struct sl_table unread; /* load_control.c */
    /* flood_skipped.c: deferred entries, by session, and those that this load dropped, for the next
     * load. Both are limited to the number that a home stores. */
    struct put_off *put_off;
    struct sl_head *passed;
    size_t put_off_count, put_off_room, passed_count, passed_room;
    struct sl_mail *mail; /* mail_load.c: the entries, if they did not come from keepers */
    struct spare_copies spare;
};

/* Creates j->told with empty tables; `home` may be NULL. The tables are locked only while
 * sl_journal_share() has enabled it, because loading is single-threaded (memory_limit.c). */
sl_rc sl_journal_make_told(struct sl_journal *j, struct sl_home *home, struct sl_err *err);
void sl_journal_share(struct sl_journal *j, bool shared);
void sl_journal_free_told(struct journal_tables *t);

/* ---- one decrypted entry ---- */

struct heads_at { /* a list of heads, in told->seen */
    size_t from, count;
    size_t over; /* number of heads, if there were too many to keep */
};

struct opened_slip { /* the views in `slip` point into the decryption buffer */
    struct sl_slip slip;
    struct sl_entry_record record;
    /* Wiped by sl_opened_slip_clear(). For a cached entry it has neither keys nor seats. */
    struct sl_session session;
    uint8_t hash[SL_SHA256_BYTES];
    uint8_t explains[SL_SHA256_BYTES]; /* hash of slip.session */
    /* for a cached entry; otherwise NULL, and the heads are in `slip` */
    const struct heads_at *heads;
    struct sl_remembered remembered;
    /* set if the body's fields were already looked up in the cache */
    const struct sl_part_told *told;
};
void sl_opened_slip_clear(struct opened_slip *s);
#define AUTO_OPENED __attribute__((cleanup(sl_opened_slip_clear))) struct opened_slip

struct entry_link { /* fields common to all kinds of entry */
    uint8_t hash[SL_SHA256_BYTES], previous[SL_SHA256_BYTES];
    struct sl_remembered remembered;
};

union entry_row {
    struct entry_link link; /* every member begins with these fields */
    struct sl_entry_says other;
    struct sl_part_says part;
    struct {
        struct entry_link link;
        struct sl_verdict_care said;
    } verdict;
    struct {
        struct entry_link link;
        struct sl_qualification said;
    } qualification;
    struct {
        struct entry_link link;
        struct sl_misread_mark mark;
    } misread;
};

struct entry_read { /* a parsed entry, before it is added to the journal */
    struct sl_journal_entry is;
    union entry_row row;
};

/* Adds an entry to the journal and its index (entry.c). */
sl_rc sl_journal_append(struct sl_journal *j, const struct entry_read *read, struct sl_err *err);
sl_rc sl_journal_link(const struct sl_journal *j, const struct sl_journal_entry *e,
                      struct entry_link *ret, struct sl_err *err);
/* Sets *ret to whether the entry at index `entry` has this hash. The index entry_count never
 * matches. */
sl_rc sl_journal_has_hash(const struct sl_journal *j, size_t entry,
                          const uint8_t hash[SL_SHA256_BYTES], bool *ret, struct sl_err *err);
union entry_row sl_entry_row(const struct sl_journal *j, const struct sl_journal_entry *e);
/* Write a modified copy back over the original. */
void sl_entry_keep(struct sl_journal *j, const struct sl_journal_entry *e);
void sl_session_keep(struct sl_journal *j, const struct sl_journal_session *s);
/* Stores the entry's content, and records its location in *e. */
sl_rc sl_entry_keep_row(struct sl_journal *j, struct sl_journal_entry *e,
                        const union entry_row *row, struct sl_err *err);

/* Return the index of a session, or session_count: the preferred session with this key, the first
 * one read with this key, and the one with this key and block hash (session_by_key.c). */
size_t sl_journal_session(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES]);
size_t sl_journal_first_claim(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES]);
size_t sl_journal_claim(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES],
                        const uint8_t block[SL_SHA256_BYTES]);
/* Adds a new session to the index that these functions use. */
sl_rc sl_journal_index_claim(struct sl_journal *j, size_t session, struct sl_err *err);
/* Chooses the preferred session for each shared key. Call it after the sessions are evaluated. */
void sl_journal_rank_claims(struct sl_journal *j);
/* The data of a session that the journal keeps for its whole lifetime (sessions.c). */
struct session_kept {
    struct sl_session_brief brief;
    struct sl_wrapped_key names, tags;
    uint8_t block[SL_SHA256_BYTES];
};
sl_rc sl_journal_keep_session(struct sl_journal *j, const struct sl_session *s,
                              struct sl_view block, struct session_kept *ret, struct sl_err *err);
/* Adds a session that is not in the journal yet, at index session_count. */
sl_rc sl_journal_add_session(struct sl_journal *j, const struct session_kept *s,
                             struct sl_err *err);
/* Processes an entry of this session. It is new, a duplicate, or proof that the session signed two
 * entries with one number (load_entries.c). */
sl_rc sl_journal_take_entry(struct sl_journal *j, size_t session, const struct opened_slip *s,
                            struct sl_err *err);
/* Reads up to `most` unidentified stored entries from keepers `first` to `last` - 1, taking one
 * from each in turn. */
sl_rc sl_journal_ask(struct sl_journal *j, size_t first, size_t last, size_t most,
                     const struct sl_reporter *voice, struct sl_err *err);
/* Reads one copy of each unknown entry, asking one keeper after another. */
sl_rc sl_journal_fetch_each_once(struct sl_journal *j, const struct sl_reporter *voice,
                                 struct sl_err *err);
struct loading_session sl_session_loading(const struct sl_journal *j, size_t session);
/* sl_journal_sort_entries() sorts newly added entries into told->by_session, and
 * sl_journal_sorted() returns one of its rows. */
sl_rc sl_journal_sort_entries(struct sl_journal *j, struct sl_err *err);
struct of_session sl_journal_sorted(const struct sl_journal *j, size_t place);
/* Call this once no more entries are added or removed. Lookups then use the sorted order. */
sl_rc sl_journal_settle_entries(struct sl_journal *j, struct sl_err *err);

/* Returns the index of the entry with this session and number, or entry_count. */
size_t sl_journal_find(const struct sl_journal *j, size_t session, uint64_t number);
/* Adds an entry to the index of sl_journal_find(). */
sl_rc sl_journal_index(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_err *err);
/* Records a keeper's error, unless one is already recorded. */
void sl_journal_trouble(struct sl_journal_keeper *k, const char *text);
/* Marks a keeper whose connection failed as unreachable. That is no evidence about what it holds,
 * and it is not reported as having lied. */
void sl_journal_went_away(struct sl_journal *j, struct sl_journal_keeper *k,
                          const struct sl_err *why);

/* sl_journal_ahead() fetches these stored entries and passes them to `take` in order, with `why`
 * set if a fetch failed. Entries of a keeper that became unreachable are not passed on
 * (fetch_ahead.c). */
struct entry_request { /* a stored entry that a keeper lists */
    struct sl_journal_keeper *k;
    struct listed at;
};
#define ERRANDS_ONCE 2048u /* batch size for longer lists */
typedef sl_rc slip_taken(struct sl_journal *j, const struct entry_request *e, const uint8_t *slip,
                         const struct sl_err *why, struct sl_err *err);
sl_rc sl_journal_ahead(struct sl_journal *j, const struct entry_request *errands, size_t count,
                       slip_taken *take, const struct sl_reporter *voice, struct sl_err *err);
size_t sl_journal_hands(const struct sl_journal *j); /* number of keepers contacted at once */

/* Decrypts a fetched entry with the journal key, overwriting *plain (decrypt_entry.c). */
sl_rc sl_journal_open_slip(struct sl_journal *j, const uint8_t *bytes, struct sl_buf *plain,
                           struct opened_slip *ret, struct sl_err *err);
/* Fetches and decrypts one stored entry. SL_E_SYSTEM means that local memory ran out, and is never
 * the keeper's fault. */
sl_rc sl_journal_fetch(struct sl_journal *j, struct sl_journal_keeper *k,
                       const struct sl_object *name, uint8_t *slip, struct sl_buf *plain,
                       struct opened_slip *ret, struct sl_err *err);
void sl_journal_forget_plain(struct sl_slip_room *r); /* wipes the plaintext */

/* Fills *e, whose session is known, with what the journal key and this home's locker keys can read.
 * Returns SL_E_BROKEN if the author wrote invalid content (parse.c). */
sl_rc sl_journal_read_entry(struct sl_journal *j, const struct opened_slip *s, struct entry_read *e,
                            struct sl_err *err);

/* Parses an AUTHOR, REVOKED or BELIEVED entry again, after its author has turned out to be an
 * administrator. */
sl_rc sl_journal_read_again(struct sl_journal *j, const struct sl_journal_entry *e,
                            struct sl_view care, struct sl_err *err);
/* Parses a second entry with the same number, because a motion or vote in it still counts
 * (AUTH-4). */
sl_rc sl_journal_read_twin(struct sl_journal *j, size_t session, const struct opened_slip *s,
                           struct sl_err *err);

/* Returns whether `e` is a trusted part. With `revoked`, it also accepts a part that is untrusted
 * only because its author's key is revoked or unknown. */
bool sl_journal_counts_part(const struct sl_journal_entry *e, bool revoked);

/* Assemble the rolls from the entries (rolls.c). sl_journal_make_shut() does so for locked lockers,
 * for either trusted or revoked rolls (unreadable_rolls.c). */
sl_rc sl_journal_make_rolls(struct sl_journal *j, struct sl_err *err);
sl_rc sl_journal_make_shut(struct sl_journal *j, bool revoked, struct sl_err *err);

/* Fills in the roll's totals and hash from its last part (rolls.c). */
sl_rc sl_journal_roll_ends(const struct sl_journal *j, struct sl_roll *r, struct sl_err *err);

/* Appends a roll to the journal's list. */
sl_rc sl_journal_list_roll(struct sl_journal *j, const struct sl_roll *r, struct sl_err *err);

/* Returns the session by the same author whose roll this one resumes, or session_count
 * (unreadable_rolls.c). */
size_t sl_journal_session_before(const struct sl_journal *j, size_t session);

/* Computes the number of the roll that is written in this session (roll_number.c). */
void sl_journal_number(const struct sl_journal *j, size_t session, char ret[SL_ROLL_NUMBER_TEXT]);

/* Indexes the parts by hash. Call it once everything is loaded (roll_packs.c). */
sl_rc sl_journal_sort_parts(struct sl_journal *j, struct sl_err *err);

/* Sort the verdicts, trusted or by a revoked key, and find the first one on the roll whose last
 * part has this hash (verdicts.c). */
sl_rc sl_journal_sort_verdicts(struct sl_journal *j, struct sl_err *err);
size_t sl_journal_first_verdict(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES]);
/* Reads verdict number `at`. Returns false if it is not on this roll; the following ones are not
 * either. */
bool sl_journal_verdict_on(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES],
                           size_t at, struct verdict *ret);
/* Fills in the roll's verdict fields. Returns the verdict that counts, or zeros. */
struct sl_verdict_care sl_journal_hear_verdicts(const struct sl_journal *j, struct sl_roll *roll);
/* Sets `misread` and `successor` of all rolls, once they are listed (misread_rolls.c). */
sl_rc sl_journal_mark_misread(struct sl_journal *j, struct sl_err *err);

/* For each session, stores 1 + the session whose roll of proxy clips it continues, or 0. This
 * applies only to rolls that this home cannot read. *ret must be an empty table of numbers
 * (roll_proxies.c). */
sl_rc sl_journal_link_proxies(const struct sl_journal *j, bool revoked, struct sl_table *ret,
                              struct sl_err *err);

/* Record the heads that each entry has seen. Once everything is evaluated, compare the heads of
 * trusted entries with what the keepers returned (heads.c). */
/* distinct heads, about 400 MiB of temporary file; the excess is counted in heads_over */
#define HEADS_KEPT_MAX (1u << 22)
sl_rc sl_journal_note_heads(struct sl_journal *j, const struct opened_slip *s,
                            const struct sl_journal_entry *e, struct sl_err *err);
sl_rc sl_journal_add_heads(struct sl_journal *j, struct sl_view list, struct heads_at *ret,
                           struct sl_err *err);
sl_rc sl_journal_compare_heads(struct sl_journal *j, struct sl_err *err);
/* Frees the heads. After the comparison and the flood limit, only sl_journal_seen_since() needs
 * them. */
void sl_journal_forget_heads(struct journal_tables *t);
/* Called for each session that a trusted author's entry has seen. `by` is that entry's session. */
typedef void seen_session(void *who, const struct sl_journal *j,
                          const uint8_t session[SL_SESSION_BYTES], size_t by);
void sl_journal_each_seen(const struct sl_journal *j, seen_session *each, void *who);
/* sl_journal_name() records that `by` has seen head->number (at least 1) entries of a session, the
 * last with this hash. After all such calls, sl_journal_count_missing() counts the entries that no
 * keeper returned (missing_entries.c). */
sl_rc sl_journal_name(struct sl_journal *j, const struct sl_head *head, size_t by,
                      struct sl_err *err);
sl_rc sl_journal_count_missing(struct sl_journal *j, struct sl_err *err);

struct sl_past {              /* what a home knows from earlier loads */
    struct sl_seen passed;    /* entries dropped by the flood limit: flood_skipped.c */
    struct sl_seen doubted;   /* names that had wrong bytes: suspect_names.c */
    struct sl_memory *memory; /* the cache, or NULL; the journal takes ownership */
    bool recalls;             /* read the fields of parts from the cache, and add new ones to it */
    struct sl_home *home;     /* home for temporary files, or NULL */
    bool people;              /* load only control entries */
    struct sl_mail *mail;     /* load these entries and contact no keeper; the journal takes them */
    struct sl_entry_set *spare; /* remembered entries, or NULL; the journal takes them */
    bool offline;               /* load only `spare` */
};
/* sl_past_open() reads the home's saved state; set `people` first. Unreadable state is treated as
 * absent. sl_past_keep() saves what the load found; a failure only means reading it again next time
 * (rollback_check.c). */
void sl_past_open(struct sl_past *past, struct sl_home *home, const struct sl_vault *v,
                  bool thorough, const struct sl_reporter *voice);
/* call once the journal has its pager */
void sl_past_give(struct sl_past *past, struct sl_journal *j);
void sl_past_keep(const struct sl_past *past, struct sl_home *home, struct sl_journal *j,
                  const struct sl_reporter *voice);
void sl_past_clear(struct sl_past *past);
/* Works like sl_journal_load(), using the state saved by earlier loads. */
sl_rc sl_journal_load_but(const struct sl_os *os, const struct sl_vault *v, struct sl_past *past,
                          bool thorough, enum sl_patience patience, const struct sl_reporter *voice,
                          struct sl_journal **ret, struct sl_err *err);
/* In order: defer the entries that an earlier load dropped; reinstate those that there is reason to
 * trust; count the rest. sl_journal_pass() records a dropped entry, and sl_journal_passed() returns
 * all entries to skip next time, which the caller clears (flood_skipped.c). */
sl_rc sl_journal_put_off(struct sl_journal *j, const struct sl_seen *past, struct sl_err *err);
sl_rc sl_journal_take_up(struct sl_journal *j, bool *more, struct sl_err *err);
void sl_journal_count_put_off(struct sl_journal *j);
/* call before its listing is thinned */
void sl_journal_settle_put_off(struct sl_journal *j, size_t keeper);
bool sl_journal_is_put_off(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES]);
sl_rc sl_journal_pass(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_err *err);
sl_rc sl_journal_passed(const struct sl_journal *j, struct sl_seen *ret, struct sl_err *err);

/* Counts the entries that this home saw earlier as missing, but records nothing new
 * (rollback_check.c). */
sl_rc sl_journal_compare_seen(struct sl_journal *j, struct sl_home *home, struct sl_err *err);

/* Ends a load that contacts no keeper: adds the spare copies, and judges all entries (load.c). */
sl_rc sl_journal_judge_offline(struct sl_journal *j, struct sl_err *err);

/* Load the entries of a mail file, fetch one of them again, and free them (mail_load.c). */
sl_rc sl_journal_read_mail(struct sl_journal *j, struct sl_mail *mail, struct sl_err *err);
sl_rc sl_journal_fetch_mail(const struct sl_journal *j, const struct sl_journal_entry *e,
                            struct opened_slip *ret, struct sl_err *err);
void sl_journal_free_mail(struct journal_tables *t);

/* Adds the cached entries that some keeper lists. In a thorough load, it only notes which entries
 * are already cached (cache_load.c). */
sl_rc sl_journal_remember(struct sl_journal *j, bool thorough, struct sl_err *err);

/* sl_journal_ask_people() reads every possible control entry, and one entry of every other session.
 * When reading is finished, sl_journal_take_named() adds the entries known only by name
 * (load_control.c). */
sl_rc sl_journal_ask_people(struct sl_journal *j, const struct sl_reporter *voice,
                            struct sl_err *err);
sl_rc sl_journal_take_named(struct sl_journal *j, struct sl_err *err);

/* sl_journal_note_later() records an entry stored under a later attempt's name, and sets *waits if
 * it is deferred. After all others are read, sl_journal_ask_later() processes the deferred ones
 * (retried_entries.c). */
struct later_slip {
    uint32_t keeper, row;
};
sl_rc sl_journal_note_later(struct sl_journal *j, const struct entry_request *e, size_t session,
                            const struct opened_slip *s, uint32_t attempt, bool *waits,
                            struct sl_err *err);
sl_rc sl_journal_ask_later(struct sl_journal *j, const struct sl_reporter *voice,
                           struct sl_err *err);

/* sl_journal_doubt() marks names that must be read again even if their entry is known. After
 * keepers are compared, sl_journal_doubted() returns the names to mark next time, which the caller
 * clears (suspect_names.c). */
void sl_journal_doubt(struct sl_journal *j, const struct sl_seen *before);
sl_rc sl_journal_doubted(struct sl_journal *j, const struct sl_seen *before, struct sl_seen *ret,
                         struct sl_err *err);

/* Records which keepers hold each entry, and counts each keeper's missing, altered and unrecognised
 * entries. Call it after sl_journal_judge() (compare_keepers.c). */
sl_rc sl_journal_compare_keepers(struct sl_journal *j, struct sl_err *err);

/* Counts a keeper as behind, not at fault, for members' and trustees' entries that reached only
 * other keepers. Call it after keepers are compared (replicate.c). */
void sl_journal_excuse(struct sl_journal *j);

/* Drops sessions over the per-author limits. Call it once everything is read, evaluated and
 * compared with the keepers' listings (flood_limit.c). */
sl_rc sl_journal_limit(struct sl_journal *j, struct sl_err *err);
void sl_journal_over_by(struct sl_journal *j, const char *alias); /* NULL: unauthorised keys */

/* Finds an entry in the listing of keeper `k`, under the name of any attempt. Returns false if it
 * is not listed. `names` is keyed with the session's name key, or is NULL (lookup.c). */
bool sl_journal_where(const struct sl_journal *j, struct sl_journal_keeper *k,
                      const struct sl_journal_entry *e, struct sl_mac *names,
                      struct entry_request *ret);
/* Returns whether `errand` has the name under which its keeper lists this entry. */
bool sl_journal_is_at(const struct sl_journal *j, const struct entry_request *errand,
                      const struct sl_journal_entry *e);
/* Records that the keeper returned wrong bytes for this name. */
void sl_journal_wrong_at(const struct entry_request *e);

/* Decides which entries are trusted. Call it after loading and before comparing keepers, so that a
 * stranger's entries cannot accuse a keeper (permissions.c). */
sl_rc sl_journal_judge(struct sl_journal *j, struct sl_err *err);
sl_rc sl_journal_judge_authors(struct sl_journal *j,
                               struct sl_err *err); /* evaluates only the sessions read so far */
bool sl_journal_may(enum sl_role role, uint32_t kind);
bool sl_journal_is_person(enum sl_role role); /* whether the role may write more kinds than a kit */

/* Returns whether an administrator wrote this entry, in a session that did not contradict itself
 * (roles.c). */
bool sl_journal_makers_word(const struct sl_journal *j, const struct word *w);
bool sl_journal_same_key(const uint8_t a[SL_SIGN_PUBLIC_BYTES],
                         /* not constant-time: for public keys only */
                         const uint8_t b[SL_SIGN_PUBLIC_BYTES]);
