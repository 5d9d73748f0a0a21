/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reading the journal: what is known, and what is missing. Every keeper is asked for its list of
 * slips; those that nobody explained yet are fetched and opened; one slip explains its session, so
 * that everything else of it has a known name. What an entry says is believed only if its session's
 * author may write. A list never proves absence: it is compared with what others hold.
 *
 * Entries, sessions and rolls grow with a production, so they lie in tables (base/table.h) of which
 * only a part is in memory, and are asked for as copies. Asking cannot fail; but once a page could
 * not be read back from the home all copies are zero. So whoever tells or does something because of
 * them asks sl_journal_sound() first. Bodies are fetched again when they are needed.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "base/table.h"
#include "base/voice.h"
#include "crypto/keyring.h"
#include "fleet/patience.h"
#include "format/part.h"
#include "format/slip.h"
#include "home/home.h"
#include "journal/entry.h"
#include "keeper/keeper.h"

/* Sessions of one author that are kept once all was read. Thirty cards on every day of ten years
 * are some 110,000; who may write can flood the journal as far as that, until the maker takes the
 * key back. Then this many stay besides those that the maker lists, for what was still under way;
 * and this many of all keys together that nobody named. */
#define SL_AUTHOR_SESSIONS_MAX  (1u << 17)
#define SL_DOUBTED_SESSIONS_MAX 1024u

struct sl_left { /* a killed session, whose roll another takes up */
    uint8_t session[SL_SESSION_BYTES];
    uint64_t entries; /* of it that the roll goes on behind */
};

struct sl_journal_session {
    struct sl_session_brief explained;
    struct sl_wrapped_key names, tags;
    uint8_t block[SL_SHA256_BYTES]; /* hash of the block that explains it */
    /* Sessions with the same key and other blocks (claims.c): the next one, and in the first of
     * them the one that the key alone means. Index + 1, or 0. */
    uint32_t next_claim, preferred;
    const char *author;      /* alias, the journal's */
    struct sl_left left;     /* where it `goes_on` */
    size_t index;            /* its own */
    uint64_t entries;        /* numbers seen are below this */
    uint64_t believed_below; /* only numbers below; UINT64_MAX unless revoked */
    size_t newest;           /* its newest entry, if its author counts; else SIZE_MAX */
    enum sl_role role;       /* of its author; 0: nobody that maker or founding named */
    enum sl_role opened_as;  /* the role that its first entry states; 0: that was not read */
    bool goes_on;            /* it takes up the roll of another */
    bool believed;           /* its author may write, and it signed no two entries of one number */
    bool convicted;          /* it did: proof against this session */
    bool revoked;            /* its author's key was taken back */
    bool said;               /* a member's or trustee's, and nothing of a roll: see carry.c */
    bool closed;             /* its last entry is there */
    bool outranked;          /* its key alone means another session */
    bool left_out;           /* over a limit: its entries were counted, and are not here */
};

#define SL_ROLL_NAME_TEXT (SL_ALIAS_MAX + 16)

struct sl_roll {                  /* one offload, put together from its parts */
    size_t index;                 /* its own */
    struct sl_id id;              /* of one that cannot be read: as its verdict says, or zero */
    char name[SL_ROLL_NAME_TEXT]; /* "A001", "A001~2"; else the number of its first session */
    const char *author;           /* alias, the journal's */
    size_t first_part;            /* see sl_roll_part() */
    size_t part_count;            /* parts 0..part_count-1, without a gap */
    uint64_t packs;               /* of its own; see sl_journal_packs() */
    int64_t claimed;              /* of its first part */
    /* Where it has parts: what the last says of all, and the hash of its entry. */
    uint64_t files, bytes;
    uint8_t last[SL_SHA256_BYTES];
    /* Where `has_verdict`: the entry, by its index, in which the machine that offloaded it has
     * spoken of it last (BODY-21), and its flags. */
    uint32_t verdict;
    uint32_t verdict_flags;
    /* Which keepers (by place in the vault) have proved all its packs to that machine, by its own
     * word: over all that it has said of the roll. */
    uint32_t proved;
    /* What qualifies these verdicts (BODY-24): SL_QUALIFIED_..., or 0; and the keepers (by place)
     * that are apart from the card's disk only by device=. */
    uint32_t qualified, declared_apart;
    bool qualification_unknown;       /* the entry before its verdict is missing or unreadable */
    int locker;                       /* index in the vault; -1: one that this home cannot read */
    bool has_verdict;                 /* that can be believed */
    bool whole;                       /* the last of its parts says so */
    bool revoked;                     /* nobody believes it: see struct sl_journal */
    char number[SL_ROLL_NUMBER_TEXT]; /* by which people speak of it */
};

struct sl_journal_keeper {
    const struct sl_keeper_info *info;
    struct sl_keeper *handle; /* NULL: away */
    bool away;
    uint64_t lacks, lied, foreign; /* slips */
    uint64_t behind;               /* slips that were not carried on to it yet */
    char trouble[256];             /* what was seen first */
    struct listing *listing;
};

struct sl_slip_room { /* where one thread reads a slip, and opens it */
    uint8_t *slip;
    struct sl_secret *guarded; /* an opened slip explains its session */
    struct sl_buf plain;
};
/* The caller clears *ret, after a failure too. */
sl_rc sl_slip_room_make(struct sl_slip_room *ret, struct sl_err *err);
void sl_slip_room_clear(struct sl_slip_room *r);

struct sl_journal {
    const struct sl_os *os;
    const struct sl_vault *vault;
    size_t keeper_count, session_count, entry_count;
    /* Rolls stand in this order. Those that this home reads, by locker and name. Those in lockers
     * that it cannot read (roll_shut.c). Those, readable or not, that end with a key that was taken
     * back: whoever offloaded one was told that the card is safe, or is a thief. These are shown,
     * and nothing else goes by them. */
    size_t roll_count, shut_count, revoked_count;
    struct sl_journal_keeper keepers[SL_KEEPERS_MAX];
    struct sl_words words;  /* of all kinds but SL_KINDS_MANY */
    struct sl_pager *pager; /* of its tables; for whatever else grows with it, from any thread */
    uint64_t packs;         /* of all parts, believed or not */
    unsigned need_most;     /* of any session */
    uint64_t unknown_kinds, unbelieved, gaps, convicted;
    /* Entries that somebody has seen, or that a chain has to have, and that no keeper gives; and
     * entries that somebody has seen otherwise than we do, which convicts nobody. The first of
     * each in words, "" for none: names in them are fit to be printed. */
    uint64_t missing, disagreements;
    char missing_text[256], disagreement_text[256];
    uint64_t heads_over; /* heads seen that were too many to be compared */
    /* What was over a limit for one author; and who has most of it, in words. */
    uint64_t over_sessions, over_entries;
    char over_text[128];
    /* workspace */

    struct sl_slip_room room;

    bool compared; /* what keepers hold: `held` and `wrong` of entries */
    struct told *told;

    /* For journeys that go on from here, too: a thorough load reaches for some at far keepers. */
    struct sl_hands *hands;
    struct sl_memory *memory; /* what this home has read before; NULL: nothing */
    struct sl_parts *parts;   /* and what parts of open lockers say, until all is read */
    /* Only what people say was asked for (sl_journal_load_people()): there are no rolls, and most
     * entries of kits are unread. */
    bool people;
};

/* Ask every keeper, side by side: each by threads of its own, unless the vault's `connections` says
 * one at a time. What is loaded does not depend on who answers first. `thorough`: every slip of
 * every keeper is fetched and compared, not only one copy of each entry. One whose line dies
 * meanwhile is away, and accused of nothing. SL_E_RETRY when no keeper at all answers. SL_E_REFUSED
 * when this home has no care identity. `voice` (may be NULL) is asked between slips whether to go
 * on. The caller owns *ret. */
sl_rc sl_journal_load(const struct sl_os *os, const struct sl_vault *v, bool thorough,
                      const struct sl_voice *voice, struct sl_journal **ret, struct sl_err *err);

/* sl_journal_load() for whoever has a home: what it passed over before as some flood's is not read
 * again, unless something speaks for it. `thorough`: all is read. `patience` is for the keepers'
 * lists and entries; whoever goes on from there has that of work. */
sl_rc sl_journal_load_at(struct sl_home *home, const struct sl_vault *v, bool thorough,
                         enum sl_patience patience, const struct sl_voice *voice,
                         struct sl_journal **ret, struct sl_err *err);

/* The same, not thorough, for whoever asks what people say, and about no roll: requests, say. Of a
 * kit's session one entry is read, and of the others it is known that they are there. */
sl_rc sl_journal_load_people(struct sl_home *home, const struct sl_vault *v,
                             enum sl_patience patience, const struct sl_voice *voice,
                             struct sl_journal **ret, struct sl_err *err);
/* The same for whoever was invited, and has no home for it yet. */
sl_rc sl_journal_load_first(const struct sl_os *os, const struct sl_vault *v,
                            const struct sl_voice *voice, struct sl_journal **ret,
                            struct sl_err *err);
void sl_journal_free(struct sl_journal *j);
SL_OWNED(journal)

/* ---- copies, by their index; from any thread ---- */

struct sl_journal_entry sl_entry_at(const struct sl_journal *j, size_t index);
struct sl_journal_session sl_session_at(const struct sl_journal *j, size_t index);
struct sl_roll sl_roll_at(const struct sl_journal *j, size_t index);
size_t sl_journal_believed_rolls(const struct sl_journal *j); /* those before the revoked ones */
size_t sl_journal_all_rolls(const struct sl_journal *j);
/* The entry of part `number` of a roll. */
struct sl_journal_entry sl_roll_part(const struct sl_journal *j, const struct sl_roll *roll,
                                     size_t number);
/* The entries of a session, in the order of their numbers. */
struct sl_session_walk {
    const struct sl_journal *j;
    size_t next, end;
};
struct sl_session_walk sl_session_walk(const struct sl_journal *j, size_t session);
bool sl_session_next(struct sl_session_walk *w, struct sl_journal_entry *ret); /* false: no more */
/* Number `number` of the `earlier_count` runs of earlier packs that a part refers to. */
struct sl_part_earlier sl_part_refers_to(const struct sl_journal *j,
                                         const struct sl_part_says *part, size_t number);

/* SL_E_SYSTEM: some copy was not what the journal has. That is held against no keeper. */
sl_rc sl_journal_sound(const struct sl_journal *j, struct sl_err *err);
/* For the end of a journey: it fails so, whatever else was concluded; else `rc`. */
sl_rc sl_journal_unless_lost(const struct sl_journal *j, sl_rc rc, struct sl_err *err);

/* ---- its memory; in weight.c ---- */

/* Packs need it: from here on little of a long journal stays there. */
void sl_journal_make_way(const struct sl_journal *j);
void sl_journal_hold_at_most(const struct sl_journal *j, size_t bytes); /* for anything else */
/* About so many of `budget` bytes are left beside what it takes. */
size_t sl_journal_leaves(const struct sl_journal *j, size_t budget);

/* ---- one entry again; from any keeper that holds it ---- */

/* Open the body with the vault's locker identities and its person's; appends it to *body.
 * SL_E_REFUSED: it is sealed to others; SL_E_MISSING: it has none. */
sl_rc sl_journal_body(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *body,
                      struct sl_err *err);
/* The same with one identity that is not of the vault: a request's, say. */
sl_rc sl_journal_body_with(struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_age_identity *identity, struct sl_buf *body,
                           struct sl_err *err);
/* The same; *by is whose identity opened it, borrowed from the vault. What this home remembers of
 * it needs no keeper. */
sl_rc sl_journal_body_by(struct sl_journal *j, const struct sl_journal_entry *e,
                         struct sl_buf *body, const struct sl_age_identity **by,
                         struct sl_err *err);
/* The body of a part of a roll. */
sl_rc sl_journal_part(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *body,
                      struct sl_err *err);
/* Append the body for care, without its salt; nothing where there is none. */
sl_rc sl_journal_care(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *care,
                      struct sl_err *err);
/* All of it, to be shown: *slip's views point into *plain, which the caller gives empty, with a
 * limit of at least SL_SLIP_BYTES, and wipes, as it wipes *session: both hold the session's keys.
 */
sl_rc sl_journal_whole(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *plain,
                       struct sl_slip *slip, struct sl_record *record, struct sl_session *session,
                       struct sl_err *err);

/* Read the parts of a roll (NULL: of every roll of the locker), and those that they refer to, at
 * every keeper that lists them; of a short journal all entries. *same: each gave what was known of
 * them already. Where it is false a thorough load tells who lied, and what is to be believed then.
 * In fetch_parts.c. */
sl_rc sl_journal_anew(struct sl_journal *j, int locker, const struct sl_roll *roll,
                      const struct sl_voice *voice, bool *same, struct sl_err *err);
/* The same of several rolls together: a table of numbers has their indices. */
sl_rc sl_journal_anew_rolls(struct sl_journal *j, const struct sl_table *rolls,
                            const struct sl_voice *voice, bool *same, struct sl_err *err);

/* ---- the packs that parts need ---- */

/* Pack `number` of a session, for fleet/gather.h. */
struct sl_pack_at;
struct sl_pack_at sl_session_pack(const struct sl_journal_session *s, uint64_t number);

struct sl_pack_run { /* consecutive packs of one session */
    size_t session;
    uint64_t first, count;
};
struct sl_pack_runs {
    struct sl_table at; /* settled: sorted by session and number; none touches another */
    uint64_t packs;     /* in all of them */
    uint64_t lost;      /* besides: referred to, and no keeper gives the entry of their part */
};
/* What the parts of a roll need, each pack once: their own, and those of earlier parts in which
 * files of theirs lie. The caller clears *ret, after a failure too. */
sl_rc sl_journal_packs(const struct sl_journal *j, const struct sl_roll *roll,
                       struct sl_pack_runs *ret, struct sl_err *err);
/* The same of any parts: add each, then settle once. */
struct sl_pack_runs sl_pack_runs_none(const struct sl_journal *j);
sl_rc sl_pack_runs_add(struct sl_pack_runs *r, const struct sl_journal *j,
                       const struct sl_journal_entry *part, struct sl_err *err);
sl_rc sl_pack_runs_settle(struct sl_pack_runs *r, struct sl_err *err);
struct sl_pack_run sl_pack_run_at(const struct sl_pack_runs *r, size_t number);
void sl_pack_runs_clear(struct sl_pack_runs *r);
/* The part that some part refers to, by the hash of its entry. Not *found: no keeper gives it. */
sl_rc sl_journal_part_of(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                         struct sl_journal_entry *ret, bool *found, struct sl_err *err);
/* Each that this entry refers to and that some keeper gives; *lost is set where there are others.
 * `each` and `lost` may be NULL. */
typedef sl_rc sl_part_each(void *who, const struct sl_journal *j,
                           const struct sl_journal_entry *part, struct sl_err *err);
sl_rc sl_journal_each_earlier(const struct sl_journal *j, const struct sl_journal_entry *e,
                              sl_part_each *each, void *who, bool *lost, struct sl_err *err);

/* ---- one keeper ---- */

/* How many slips it lists, of whomever. */
uint64_t sl_journal_listed(const struct sl_journal *j, size_t place);

/* Fetch the slip of an entry from this keeper and no other. SL_E_MISSING: it holds none;
 * SL_E_BROKEN: it holds something else; SL_E_RETRY: it is away. *name is where it stands, *bytes
 * what the keeper gave, in `room`. For one keeper from one thread at a time. */
sl_rc sl_journal_slip_at(struct sl_journal *j, size_t place, const struct sl_journal_entry *e,
                         struct sl_slip_room *room, struct sl_object *name, struct sl_view *bytes,
                         struct sl_err *err);

/* The entry as it is, sealed afresh for one keeper more: SL_SLIP_BYTES at `to`. */
sl_rc sl_journal_reseal(struct sl_journal *j, const struct sl_journal_entry *e, uint8_t *to,
                        struct sl_err *err);
/* Carry an entry on to a keeper that answers and is behind with it. SL_E_REFUSED: this home may not
 * write there. */
sl_rc sl_journal_carry(struct sl_journal *j, size_t place, struct sl_journal_entry *e,
                       struct sl_err *err);

/* ---- what is known, as others may be told ---- */

/* The newest entry of each of the 64 sessions of known authors that wrote last, by their own
 * clocks; sorted by session, for sl_writing_saw(). */
sl_rc sl_journal_heads(const struct sl_journal *j, struct sl_head ret[SL_HEADS_MAX], size_t *count,
                       struct sl_err *err);

/* Before something is said in a journal that was asked for people's words: read the newest entries
 * of these sessions, as far as only their names are known. In people_only.c. */
sl_rc sl_journal_read_newest(struct sl_journal *j, const struct sl_voice *voice,
                             struct sl_err *err);

/* Find a roll by locker and name ("A001~2"), a revoked one too. False: there is none. */
bool sl_journal_roll(const struct sl_journal *j, int locker, struct sl_view name,
                     struct sl_roll *ret);
/* Of the rolls that this home reads and believes: where those of a locker begin whose names are not
 * before `name`; `past`: nor begin with it. "A001~2" counts as "A001". */
size_t sl_journal_seek_roll(const struct sl_journal *j, int locker, struct sl_view name, bool past);

/* Only those rolls stay for which `stays` says so, and by the name that it gives them. It is asked
 * of each while the journal still has them all; shut ones stay in any case. */
typedef bool sl_roll_stays(const struct sl_journal *j, struct sl_roll *roll, void *who);
sl_rc sl_journal_sift_rolls(struct sl_journal *j, sl_roll_stays *stays, void *who,
                            struct sl_err *err);

/* Whether people call both alike: A001 and A001~2 of one locker. */
bool sl_journal_one_name(const struct sl_roll *a, const struct sl_roll *b);

/* The roll that somebody means by its number, however they typed it, and another that shares the
 * number. A card that was offloaded again by the same name is the same. Returns how many of the two
 * there are: 0 where it is no number, or no roll's. In roll_number.c. */
unsigned sl_journal_numbered(const struct sl_journal *j, const char *typed, struct sl_roll ret[2]);

/* The sessions, and how far, that the maker has to name so that the revoked roll which ends with
 * this part is believed and nothing else of its author: for sl_believed_deed_write(). SL_E_RETRY:
 * no keeper that answers gives all of it. */
struct sl_revoked_deed;
sl_rc sl_journal_believable(const struct sl_journal *j, const struct sl_journal_entry *last,
                            struct sl_revoked_deed *ret, struct sl_err *err);
