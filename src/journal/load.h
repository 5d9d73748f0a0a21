/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reading the journal: what is known, and what is missing. Every keeper is asked for its list of
 * slips; those that nobody explained yet are fetched and opened; one slip explains its session, so
 * that everything else of it has a known name. What an entry says is believed only if its session's
 * author may write. A list never proves absence: it is compared with what others hold.
 *
 * Kept in memory: some 70 bytes an entry, what it says (entry.h), 220 a session and 280 a
 * roll; bodies are fetched again when they are needed, and so are the sessions' tag keys.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "base/voice.h"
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
    struct sl_session_brief explained; /* for its keys see `names`, sl_journal_part() */
    struct sl_name_key names;
    const char *author;              /* alias, the journal's */
    struct sl_left *left;            /* NULL: it takes up no roll */
    uint64_t entries;                /* numbers seen are below this */
    uint64_t believed_below;         /* only numbers below; UINT64_MAX unless revoked */
    size_t newest;                   /* its newest entry, if its author counts; else SIZE_MAX */
    struct sl_remembered remembered; /* what explains it, with its keys */
    enum sl_role role;               /* of its author; 0: nobody that maker or founding named */
    bool believed;  /* its author may write, and it signed no two entries of one number */
    bool convicted; /* it did: proof against this session */
    bool revoked;   /* its author's key was taken back */
    bool said;      /* a member's or trustee's, and nothing of a roll: see carry.c */
    bool closed;    /* its last entry is there */
    bool left_out;  /* over a limit: its entries were counted, and are not here */
};

#define SL_ROLL_NAME_TEXT (SL_ALIAS_MAX + 16)

struct sl_roll {        /* one offload, put together from its parts; its texts are the journal's */
    struct sl_id id;    /* of one that cannot be read: as its verdict says, or zero */
    const char *name;   /* "A001", "A001~2"; else the number of its first session */
    const char *author; /* alias */
    uint32_t *parts;    /* indices of entries */
    size_t part_count;  /* parts 0..part_count-1, without a gap */
    uint64_t packs;     /* of its own; see sl_journal_packs() */
    int64_t claimed;    /* of its first part */
    /* Where it has parts: the name that the first gives it, without "~2"; what the last says of
     * all, and the hash of its entry. */
    const char *given_name;
    uint64_t files, bytes;
    uint8_t last[SL_SHA256_BYTES];
    /* What the machine that offloaded it has said of it last (BODY-21), with these flags; NULL
     * where there is nothing to be believed. */
    const struct sl_journal_entry *verdict;
    uint32_t verdict_flags;
    /* Which keepers (by place in the vault) have proved all its packs to that machine, by its own
     * word: over all that it has said of the roll. */
    uint32_t proved;
    int locker;                       /* index in the vault; -1: one that this home cannot read */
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
    size_t keeper_count, session_count, entry_count, roll_count, shut_count, revoked_count;
    struct sl_journal_keeper keepers[SL_KEEPERS_MAX];
    struct sl_journal_session *sessions;
    struct sl_journal_entry *entries;
    struct sl_roll *rolls;
    struct sl_roll *shut; /* in lockers that this home cannot read; see roll_shut.c */
    /* Rolls, readable or not, that end with a key that was taken back: whoever offloaded one was
     * told that the card is safe, or is a thief. They are shown, and nothing else goes by them. */
    struct sl_roll *revoked;
    uint64_t packs; /* of all parts, believed or not */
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
    struct sl_part_earlier *earlier; /* packs of earlier parts that parts refer to */
    size_t earlier_count, earlier_room;
    /* workspace */
    size_t bytes; /* about so much memory it takes */
    struct sl_slip_room room;
    size_t session_room, entry_room, roll_room, shut_room, revoked_room;
    bool compared; /* what keepers hold: `held` and `wrong` of entries */
    struct told *told;
    uint32_t *places; /* while it is loaded, by (session, number): index of entry + 1 */
    size_t place_room;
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
/* About so many of `budget` bytes are left beside what it takes, which grows with a production. */
size_t sl_journal_leaves(const struct sl_journal *j, size_t budget);
bool sl_journal_is_long(const struct sl_journal *j); /* beyond SL_THRIFTY_ROLLS_MAX, or entries */
void sl_journal_free(struct sl_journal *j);
SL_OWNED(journal)

/* ---- while packs need the memory; in rest.c ---- */

/* Whether its entries take more than the home holds of what grows with a production. */
bool sl_journal_would_rest(const struct sl_journal *j, const struct sl_home *home);
/* Put its entries aside in the home; where that has no room they stay. Until it is woken `entries`
 * is NULL, and nothing may be asked but of keepers, sessions and rolls. */
void sl_journal_rest(struct sl_journal *j, struct sl_home *home);
/* Nothing, unless it rests. SL_E_SYSTEM: it cannot be read back, and goes on resting. */
sl_rc sl_journal_wake(struct sl_journal *j, struct sl_err *err);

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
/* The body of a part of a roll, and the key of its session's tags, which the caller frees. */
sl_rc sl_journal_part(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *body,
                      struct sl_tag_key *tags, struct sl_err *err);
/* Append the body for care, without its salt; nothing where there is none. */
sl_rc sl_journal_care(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *care,
                      struct sl_err *err);
/* All of it, to be shown: *slip's views point into *plain, which the caller gives empty, with a
 * limit of at least SL_SLIP_BYTES, and wipes, as it wipes *session: both hold the session's keys.
 */
sl_rc sl_journal_whole(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_buf *plain,
                       struct sl_slip *slip, struct sl_record *record, struct sl_session *session,
                       struct sl_err *err);

/* The key of a session's tags, from any entry of it; the caller frees it. Needs no locker. */
sl_rc sl_journal_tags(struct sl_journal *j, size_t session, struct sl_tag_key *ret,
                      struct sl_err *err);

/* The entries of a session, by their numbers; borrowed. */
const uint32_t *sl_journal_entries_of(const struct sl_journal *j, size_t session, size_t *count);

/* Read the parts of a roll (NULL: of every roll of the locker), and those that they refer to, at
 * every keeper that lists them; of a short journal all entries. *same: each gave what was known of
 * them already. Where it is false a thorough load tells who lied, and what is to be believed then.
 * In fetch_parts.c. */
sl_rc sl_journal_anew(struct sl_journal *j, int locker, const struct sl_roll *roll,
                      const struct sl_voice *voice, bool *same, struct sl_err *err);
/* The same of several rolls together. */
sl_rc sl_journal_anew_rolls(struct sl_journal *j, const struct sl_roll *const *rolls, size_t count,
                            const struct sl_voice *voice, bool *same, struct sl_err *err);

/* ---- the packs that parts need ---- */

struct sl_pack_run { /* consecutive packs of one session */
    size_t session;
    uint64_t first, count;
};
struct sl_pack_runs {
    struct sl_pack_run *at; /* sorted by session and number; none touches another */
    size_t count;
    uint64_t packs; /* in all of them */
    uint64_t lost;  /* besides: referred to, and no keeper gives the entry of their part */
};
/* What these parts (indices of entries) need, each pack once: their own, and those of earlier parts
 * in which files of theirs lie. The caller clears *ret. */
sl_rc sl_journal_packs(const struct sl_journal *j, const uint32_t *parts, size_t count,
                       struct sl_pack_runs *ret, struct sl_err *err);
void sl_pack_runs_clear(struct sl_pack_runs *r);
/* The part that some part refers to, by the hash of its entry; NULL: no keeper gives it. */
sl_rc sl_journal_part_of(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                         const struct sl_journal_entry **ret, struct sl_err *err);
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

/* All that are believed, by one count: `rolls`, then `shut`. */
size_t sl_journal_believed_rolls(const struct sl_journal *j);
const struct sl_roll *sl_journal_believed_roll(const struct sl_journal *j, size_t number);

/* Find a roll by locker and name ("A001~2"), a revoked one too; NULL if there is none. */
const struct sl_roll *sl_journal_roll(const struct sl_journal *j, int locker, struct sl_view name);

/* Call it otherwise from here on; `name` is copied. */
sl_rc sl_journal_call_roll(struct sl_journal *j, struct sl_roll *roll, const char *name,
                           struct sl_err *err);

/* Whether people call both alike: A001 and A001~2 of one locker. */
bool sl_journal_one_name(const struct sl_roll *a, const struct sl_roll *b);

/* The roll that somebody means by its number, however they typed it; NULL where it is no number, or
 * no roll's. A card that was offloaded again by the same name is the same. *other: a roll that
 * shares the number, or NULL. In roll_number.c. */
const struct sl_roll *sl_journal_numbered(const struct sl_journal *j, const char *typed,
                                          const struct sl_roll **other);

/* The sessions, and how far, that the maker has to name so that the revoked roll which ends with
 * this part is believed and nothing else of its author: for sl_believed_deed_write(). SL_E_RETRY:
 * no keeper that answers gives all of it. */
struct sl_revoked_deed;
sl_rc sl_journal_believable(const struct sl_journal *j, const struct sl_journal_entry *last,
                            struct sl_revoked_deed *ret, struct sl_err *err);

/* Put the rolls together from the entries; done by sl_journal_load. In rolls.c and roll_shut.c. */
sl_rc sl_journal_make_rolls(struct sl_journal *j, struct sl_err *err);
sl_rc sl_journal_make_shut(struct sl_journal *j, struct sl_err *err);
