/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What only the journal room sees: what entries say of authors and of each other, a slip while it
 * is open.
 */
#pragma once

#include "fleet/handles.h"
#include "home/scratch.h"
#include "journal/authority.h"
#include "journal/listing.h"
#include "journal/load.h"
#include "journal/memory.h"
#include "journal/memory_parts.h"
#include "journal/once.h"
#include "journal/orders.h"
#include "journal/places.h"
#include "journal/seen.h"

struct put_off {         /* a slip that is not read again, unless something speaks for it */
    struct sl_head row;  /* see flood_passed.c */
    uint32_t keeper, at; /* its row in that list, until keepers were compared; */
    bool stays;          /* from then on: it turned out to be no entry that is known */
    bool again;
};

struct unread { /* an entry that is named, and not read */
    uint32_t session, number;
};

/* ---- what entries say of authors and of each other ---- */

struct word { /* the entry that says something, by its place */
    size_t session;
    uint64_t number;
};

struct author { /* an AUTHOR entry of a maker's key */
    struct sl_author who;
    struct word word;
    int64_t claimed;
    uint8_t hash[SL_SHA256_BYTES]; /* of the entry */
};

struct taken_back { /* a REVOKED entry of a maker's key */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct word word;
};

struct kept_back { /* a session that such an entry lists, or a BELIEVED one */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct word word;
    struct sl_head head; /* its `number` is how many entries stay believed, at least 1 */
};

struct heads_list { /* what entries of one session, of one kind, have seen */
    size_t session;
    uint64_t number; /* of the first of these entries */
    uint32_t kind;
    bool malformed;
    uint8_t hash[SL_SHA256_BYTES];
    size_t from, count; /* in seen */
    size_t older;       /* list of the same session: index + 1 */
};

struct seen_head { /* each once, however many have seen it */
    struct sl_head head;
    size_t by; /* session of who says so and counts, the first of them; or BY_NOBODY */
};

struct named {           /* of one session, the newest entry that anybody names */
    struct sl_head head; /* its `number` counts entries: the newest one's number and 1 */
    size_t by;           /* session of who says so, or BY_HOME */
};
#define BY_HOME   SIZE_MAX /* this home's memory */
#define BY_NOBODY SIZE_MAX

struct verdict {
    struct sl_journal_entry entry;
    struct sl_verdict_care said; /* `proved` has seats of the session, no others */
};

struct loading_session {           /* what is needed of one only while entries come */
    uint32_t newest_heads;         /* what it has seen: index + 1 in the journal's lists of heads */
    uint32_t named_from, named_to; /* entries whose names are explained: see people_only.c */
    bool later_attempt;            /* one of its slips is stored under such a name */
};

struct of_session { /* an entry, by its session */
    uint32_t session, entry;
    uint64_t number;
};

struct told {
    /* weight.c: where the tables lie, and whose turn it is to ask them */
    struct sl_scratch_place place;
    struct sl_pager pager;
    struct sl_pager_turns turns;
    /* entry.c: the entries, and what they say. sessions.c: the sessions, and their keys */
    struct sl_paged entries, rows, sessions;
    struct sl_keyring *keys;
    struct sl_once once; /* seats and aliases of sessions */
    struct sl_places session_places;
    struct sl_table later;         /* later_attempts.c: struct later_slip */
    uint32_t attempts_taken;       /* slips with a body are taken in up to this attempt */
    bool later_attempts;           /* some session has `later_attempt` */
    bool contested;                /* claims.c: some sessions share a key */
    struct sl_places entry_places; /* until they are `settled` */
    struct sl_table by_session;    /* of_session, in their order */
    struct sl_table firsts;        /* numbers: where each session begins there, then the end */
    struct sl_table loading;       /* loading_session; none once keepers were compared */
    bool settled;
    /* read.c: what makers say of people */
    struct author *authors;
    struct taken_back *taken;
    struct kept_back *kept;
    size_t author_count, author_room, taken_count, taken_room, kept_count, kept_room;
    struct authority authority; /* orders.c */
    /* heads.c */
    struct sl_table lists, heads; /* heads_list; seen_head */
    struct sl_table seen;         /* numbers: the lists end to end, by indices of heads */
    struct sl_places head_places;
    bool heads_forgotten;
    struct sl_table named; /* missing.c; once counted: sorted by session, each once */
    /* rolls.c: the rolls; the indices of their parts, end to end */
    struct sl_table rolls, parts;
    struct sl_table earlier;      /* sl_part_earlier: what parts refer to */
    struct sl_places part_places; /* roll_packs.c: entries of parts, by their hash */
    struct sl_table verdicts;     /* by the last part they name, until rolls are made */
    struct sl_table unread;       /* people_only.c */
    /* flood_passed.c: by session; what this load left out, for the next. As many as a home keeps */
    struct put_off *put_off;
    struct sl_head *passed;
    size_t put_off_count, put_off_room, passed_count, passed_room;
};

/* weight.c: make j->told, with empty tables; `home` may be NULL. Threads take turns at them only
 * while it is said so: reading a journal is one thread's work. */
sl_rc sl_journal_make_told(struct sl_journal *j, struct sl_home *home, struct sl_err *err);
void sl_journal_share(struct sl_journal *j, bool shared);
void sl_journal_free_told(struct told *t);

/* ---- one slip, opened ---- */

struct heads_at { /* a list of heads, in told->seen */
    size_t from, count;
    size_t over; /* it had so many, and they were too many to be kept */
};

struct opened_slip { /* views of `slip` point into the buffer it was opened to */
    struct sl_slip slip;
    struct sl_record record;
    /* Cleared by sl_opened_slip_clear(). One that is remembered has neither keys nor seats. */
    struct sl_session session;
    uint8_t hash[SL_SHA256_BYTES];
    uint8_t explains[SL_SHA256_BYTES]; /* hash of slip.session */
    const struct heads_at *heads; /* of one that is remembered; else NULL, and `slip` has them */
    struct sl_remembered remembered;
    const struct sl_part_told *told; /* where the home was asked already what its body says */
};
void sl_opened_slip_clear(struct opened_slip *s);
#define AUTO_OPENED __attribute__((cleanup(sl_opened_slip_clear))) struct opened_slip

struct entry_link { /* what one of any kind has */
    uint8_t hash[SL_SHA256_BYTES], previous[SL_SHA256_BYTES];
    struct sl_remembered remembered;
};

union entry_row {
    struct entry_link link; /* each begins so */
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
};

struct entry_read { /* all that is known of one, on its way into the journal */
    struct sl_journal_entry is;
    union entry_row row;
};

/* entry.c: one entry more, which can be found from here on. */
sl_rc sl_journal_append(struct sl_journal *j, const struct entry_read *read, struct sl_err *err);
sl_rc sl_journal_link(const struct sl_journal *j, const struct sl_journal_entry *e,
                      struct entry_link *ret, struct sl_err *err);
/* `entry` is an index; entry_count has no hash. */
sl_rc sl_journal_has_hash(const struct sl_journal *j, size_t entry,
                          const uint8_t hash[SL_SHA256_BYTES], bool *ret, struct sl_err *err);
union entry_row sl_entry_row(const struct sl_journal *j, const struct sl_journal_entry *e);
/* A copy that was changed takes the place of what it was copied from. */
void sl_entry_keep(struct sl_journal *j, const struct sl_journal_entry *e);
void sl_session_keep(struct sl_journal *j, const struct sl_journal_session *s);
/* What it says; *e knows where that is. */
sl_rc sl_entry_keep_row(struct sl_journal *j, struct sl_journal_entry *e,
                        const union entry_row *row, struct sl_err *err);

/* claims.c: the index of the session that a key means, or session_count; of the first one that was
 * read with that key; and of the one with that key and that hash of its block. */
size_t sl_journal_session(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES]);
size_t sl_journal_first_claim(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES]);
size_t sl_journal_claim(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES],
                        const uint8_t block[SL_SHA256_BYTES]);
/* Make a session that was just added findable by these. */
sl_rc sl_journal_index_claim(struct sl_journal *j, size_t session, struct sl_err *err);
/* Once sessions were judged: choose the session that each shared key means. */
void sl_journal_rank_claims(struct sl_journal *j);
/* sessions.c: what the journal keeps of a session, as long as it is there. */
struct session_kept {
    struct sl_session_brief brief;
    struct sl_wrapped_key names, tags;
    uint8_t block[SL_SHA256_BYTES];
};
sl_rc sl_journal_keep_session(struct sl_journal *j, const struct sl_session *s,
                              struct sl_view block, struct session_kept *ret, struct sl_err *err);
/* One that is not there yet: its index is session_count. */
sl_rc sl_journal_add_session(struct sl_journal *j, const struct session_kept *s,
                             struct sl_err *err);
/* load.c: an entry of that session: a new one, the same once more, or proof against the session. */
sl_rc sl_journal_take_entry(struct sl_journal *j, size_t session, const struct opened_slip *s,
                            struct sl_err *err);
/* Read what is not explained at the keepers from `first` to before `last`, one of each in turn, and
 * `most` at most. */
sl_rc sl_journal_ask(struct sl_journal *j, size_t first, size_t last, size_t most,
                     const struct sl_voice *voice, struct sl_err *err);
struct loading_session sl_session_loading(const struct sl_journal *j, size_t session);
/* Into told->by_session, those that came since; and one of them there. */
sl_rc sl_journal_sort_entries(struct sl_journal *j, struct sl_err *err);
struct of_session sl_journal_sorted(const struct sl_journal *j, size_t place);
/* Once no entry comes or goes any more: from then on they are found by that order. */
sl_rc sl_journal_settle_entries(struct sl_journal *j, struct sl_err *err);

/* The index of the entry of that session and number, or entry_count. */
size_t sl_journal_find(const struct sl_journal *j, size_t session, uint64_t number);
/* Take an entry into what sl_journal_find() looks in. */
sl_rc sl_journal_index(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_err *err);
/* Remember the first trouble with a keeper. */
void sl_journal_trouble(struct sl_journal_keeper *k, const char *text);
/* A keeper whose line died says nothing of what it holds: it is away, not a liar. */
void sl_journal_went_away(struct sl_journal *j, struct sl_journal_keeper *k,
                          const struct sl_err *why);

/* fetch_ahead.c: fetch these slips and hand them over in this order; `why` says what became of one
 * that did not come. Those of a keeper that went away are not handed over. */
struct errand { /* a slip that a keeper lists */
    struct sl_journal_keeper *k;
    struct listed at;
};
#define ERRANDS_ONCE 2048u /* of more, so many are made at a time */
typedef sl_rc slip_taken(struct sl_journal *j, const struct errand *e, const uint8_t *slip,
                         const struct sl_err *why, struct sl_err *err);
sl_rc sl_journal_ahead(struct sl_journal *j, const struct errand *errands, size_t count,
                       slip_taken *take, const struct sl_voice *voice, struct sl_err *err);
size_t sl_journal_hands(const struct sl_journal *j); /* keepers that are spoken to at a time */

/* Open a fetched slip into *plain (what it held is lost) as far as care can. */
sl_rc sl_journal_open_slip(struct sl_journal *j, const uint8_t *bytes, struct sl_buf *plain,
                           struct opened_slip *ret, struct sl_err *err);
/* Fetch one slip, and open it. SL_E_SYSTEM is a want of memory here, never the keeper's trouble. */
sl_rc sl_journal_fetch(struct sl_journal *j, struct sl_journal_keeper *k,
                       const struct sl_object *name, uint8_t *slip, struct sl_buf *plain,
                       struct opened_slip *ret, struct sl_err *err);
void sl_journal_forget_plain(struct sl_slip_room *r); /* wipes it */

/* read.c: fill *e, whose session is known, with what care and this home's lockers can read.
 * SL_E_BROKEN: its author wrote what nobody can read. */
sl_rc sl_journal_read_entry(struct sl_journal *j, const struct opened_slip *s, struct entry_read *e,
                            struct sl_err *err);

/* Once more what a maker's entry says of people: when it was read, nobody knew that it is one's. */
sl_rc sl_journal_read_again(struct sl_journal *j, const struct sl_journal_entry *e,
                            struct sl_view care, struct sl_err *err);
/* A second entry with one number: a motion or an approval in it counts all the same (AUTH-4). */
sl_rc sl_journal_read_twin(struct sl_journal *j, size_t session, const struct opened_slip *s,
                           struct sl_err *err);

/* A part that is believed; with `revoked` also one that only its author's key speaks against. */
bool sl_journal_counts_part(const struct sl_journal_entry *e, bool revoked);

/* Put the rolls together from the entries. In rolls.c; and in roll_shut.c, of either sort. */
sl_rc sl_journal_make_rolls(struct sl_journal *j, struct sl_err *err);
sl_rc sl_journal_make_shut(struct sl_journal *j, bool revoked, struct sl_err *err);

/* rolls.c: fill in what its last part says. */
sl_rc sl_journal_roll_ends(const struct sl_journal *j, struct sl_roll *r, struct sl_err *err);

/* One roll more, behind all others. */
sl_rc sl_journal_list_roll(struct sl_journal *j, const struct sl_roll *r, struct sl_err *err);

/* roll_shut.c: the session whose roll this one takes up, of the same author; or session_count. */
size_t sl_journal_session_before(const struct sl_journal *j, size_t session);

/* roll_number.c: of a roll that is written in that session. */
void sl_journal_number(const struct sl_journal *j, size_t session, char ret[SL_ROLL_NUMBER_TEXT]);

/* roll_packs.c: once everything is loaded */
sl_rc sl_journal_sort_parts(struct sl_journal *j, struct sl_err *err);

/* verdicts.c: those on the roll whose last part has that hash, believed or of a revoked key. */
sl_rc sl_journal_sort_verdicts(struct sl_journal *j, struct sl_err *err);
size_t sl_journal_first_verdict(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES]);
/* That of number `at`. False: from there on they are on other rolls. */
bool sl_journal_verdict_on(const struct sl_journal *j, const uint8_t part[SL_SHA256_BYTES],
                           size_t at, struct verdict *ret);
/* Fill in what they say of a roll. Gives what the one says that counts, or zero. */
struct sl_verdict_care sl_journal_hear_verdicts(const struct sl_journal *j, struct sl_roll *roll);

/* roll_proxies.c: for each session, 1 + the session whose roll of proxy clips it continues, or 0.
 * Only for rolls that this home cannot read. *ret is an empty table of numbers. */
sl_rc sl_journal_link_proxies(const struct sl_journal *j, bool revoked, struct sl_table *ret,
                              struct sl_err *err);

/* heads.c: keep what an entry has seen; compare, once everything is judged, what believed entries
 * have seen with what keepers give. */
#define HEADS_KEPT_MAX                                                                             \
    (1u << 22) /* different ones, some 400 MiB aside; more is counted in heads_over */
sl_rc sl_journal_note_heads(struct sl_journal *j, const struct opened_slip *s,
                            const struct sl_journal_entry *e, struct sl_err *err);
sl_rc sl_journal_add_heads(struct sl_journal *j, struct sl_view list, struct heads_at *ret,
                           struct sl_err *err);
sl_rc sl_journal_compare_heads(struct sl_journal *j, struct sl_err *err);
/* Once that is done and the flood was limited, only sl_journal_seen_since() needs them. */
void sl_journal_forget_heads(struct told *t);
/* Each session that an entry has seen whose author is believed; `by` is that entry's. */
typedef void seen_session(void *who, const struct sl_journal *j,
                          const uint8_t session[SL_SESSION_BYTES], size_t by);
void sl_journal_each_seen(const struct sl_journal *j, seen_session *each, void *who);
/* missing.c: `by` has seen so many entries (head->number, at least 1) of that session, the last of
 * them with that hash; once all was named, what no keeper gives of it is counted. */
sl_rc sl_journal_name(struct sl_journal *j, const struct sl_head *head, size_t by,
                      struct sl_err *err);
sl_rc sl_journal_count_missing(struct sl_journal *j, struct sl_err *err);

struct sl_past {              /* what a home knows before it loads */
    struct sl_seen passed;    /* left out before where nothing speaks for it: flood_passed.c */
    struct sl_seen doubted;   /* names that had wrong bytes: fetch_doubted.c */
    struct sl_memory *memory; /* or NULL. The journal takes it */
    bool recalls;             /* what parts say is read from the home, and what is new of it kept */
    struct sl_home *home;     /* where something can be put aside, or NULL */
    bool people;              /* only what people say is asked for */
};
/* seen.c: read what this home knows, with `people` set before; what cannot be read is not known.
 * Remember what that load has found; trouble costs reading it again. */
void sl_past_open(struct sl_past *past, struct sl_home *home, const struct sl_vault *v,
                  bool thorough, const struct sl_voice *voice);
void sl_past_give(struct sl_past *past, struct sl_journal *j); /* once that has its pager */
void sl_past_keep(const struct sl_past *past, struct sl_home *home, struct sl_journal *j,
                  const struct sl_voice *voice);
void sl_past_clear(struct sl_past *past);
/* sl_journal_load() for whoever has a past. */
sl_rc sl_journal_load_but(const struct sl_os *os, const struct sl_vault *v, struct sl_past *past,
                          bool thorough, enum sl_patience patience, const struct sl_voice *voice,
                          struct sl_journal **ret, struct sl_err *err);
/* flood_passed.c: put off what this home need not read again; take up what something speaks for;
 * count the rest. Remember a left out entry; all that is passed over from here on, for the caller
 * to clear. */
sl_rc sl_journal_put_off(struct sl_journal *j, const struct sl_seen *past, struct sl_err *err);
sl_rc sl_journal_take_up(struct sl_journal *j, bool *more, struct sl_err *err);
void sl_journal_count_put_off(struct sl_journal *j);
void sl_journal_settle_put_off(struct sl_journal *j, size_t keeper); /* before its list is thin */
bool sl_journal_is_put_off(const struct sl_journal *j, const uint8_t session[SL_SESSION_BYTES]);
sl_rc sl_journal_pass(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_err *err);
sl_rc sl_journal_passed(const struct sl_journal *j, struct sl_seen *ret, struct sl_err *err);

/* memory_take.c: take in what this home has read before, as far as a keeper lists it; in a thorough
 * load only note what need not be learned. */
sl_rc sl_journal_remember(struct sl_journal *j, bool thorough, struct sl_err *err);

/* people_only.c: read all that people may have said, and of every other session one entry. Once
 * nothing more is read: take in what is known by its name alone. */
sl_rc sl_journal_ask_people(struct sl_journal *j, const struct sl_voice *voice, struct sl_err *err);
sl_rc sl_journal_take_named(struct sl_journal *j, struct sl_err *err);

/* later_attempts.c: note a slip under a later attempt's name. *waits: it is not taken in yet. Once
 * all others were read: take in those that wait. */
struct later_slip {
    uint32_t keeper, row;
};
sl_rc sl_journal_note_later(struct sl_journal *j, const struct errand *e, size_t session,
                            const struct opened_slip *s, uint32_t attempt, bool *waits,
                            struct sl_err *err);
sl_rc sl_journal_ask_later(struct sl_journal *j, const struct sl_voice *voice, struct sl_err *err);

/* fetch_doubted.c: mark names that are read again whoever explains them. Once keepers were
 * compared: all that are doubted from here on, for the caller to clear. */
void sl_journal_doubt(struct sl_journal *j, const struct sl_seen *before);
sl_rc sl_journal_doubted(struct sl_journal *j, const struct sl_seen *before, struct sl_seen *ret,
                         struct sl_err *err);

/* carry.c: once keepers were compared, what people said and reached others only is held against no
 * keeper */
void sl_journal_excuse(struct sl_journal *j);

/* flood_limit.c: once all was read, judged and compared with what keepers hold */
sl_rc sl_journal_limit(struct sl_journal *j, struct sl_err *err);
void sl_journal_over_by(struct sl_journal *j, const char *alias); /* NULL: nobody named them */

/* fetch_list.c: the slip of an entry at keeper `k`, under whichever attempt's name; false: it lists
 * none. `names` has taken the key of the entry's session, or is NULL. */
bool sl_journal_where(const struct sl_journal *j, struct sl_journal_keeper *k,
                      const struct sl_journal_entry *e, struct sl_mac *names, struct errand *ret);
/* Whether that is the name which the errand has. */
bool sl_journal_is_at(const struct sl_journal *j, const struct errand *errand,
                      const struct sl_journal_entry *e);
/* Other bytes came for it. */
void sl_journal_wrong_at(const struct errand *e);

/* judge.c: who may do what. After everything is loaded, before keepers are compared: a stranger's
 * entries must accuse nobody. */
sl_rc sl_journal_judge(struct sl_journal *j, struct sl_err *err);
sl_rc sl_journal_judge_authors(struct sl_journal *j,
                               struct sl_err *err); /* sessions alone, as far as they were read */
bool sl_journal_may(enum sl_role role, uint32_t kind);
bool sl_journal_is_person(enum sl_role role); /* who may say more than a kit does */

/* who.c: whether a maker said it, in a session that did not contradict itself. */
bool sl_journal_makers_word(const struct sl_journal *j, const struct word *w);
bool sl_journal_same_key(const uint8_t a[SL_SIGN_PUBLIC_BYTES],
                         const uint8_t b[SL_SIGN_PUBLIC_BYTES]); /* no secrets */
