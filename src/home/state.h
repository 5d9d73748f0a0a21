/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What an offload remembers, so that a kill at any moment loses at most the part under way. One
 * file for a roll, sealed under the home's state key *and the card*: without the card at hand
 * nobody opens it, neither today nor from an old flash page. It holds the newest entry as sealed
 * slips as well: state and entry become durable in one step, before the entry is sent.
 */
#pragma once

#include "crypto/derive.h"
#include "format/slip.h"
#include "home/home.h"

#define SL_STATE_SLOTS_MAX    16u  /* offloads of one card to one roll name at the same time */
#define SL_STATE_SESSIONS_MAX 256u /* runs that wrote finished parts of one roll */

struct sl_roll_state {
    struct sl_id roll;
    uint64_t next_part;                 /* number of the part that comes next */
    uint8_t last_part[SL_SHA256_BYTES]; /* hash of the entry with the part before */
    uint64_t items;                     /* items of the walk that are in finished parts, whole */
    uint64_t offset;                    /* bytes of the item after them, where a part cut it */
    uint8_t digest[SL_SHA256_BYTES];    /* over all of that, as it was read */
    uint8_t session[SL_SESSION_BYTES];  /* the session that wrote this */
    uint64_t entries, packs;            /* of it: known durable; packs in finished parts */
    uint64_t part_entries;              /* of its entries those up to its last part */
    uint64_t all_packs, all_parts;      /* of the roll, over all its sessions */
    uint32_t kept; /* keepers (by place in the vault) that hold all of it, or it waits for them */
    uint32_t weak; /* keepers (likewise) with a proof that did not get past memory */
    uint32_t
        unproved;  /* keepers (likewise) that did not prove what it refers to of earlier rolls */
    uint32_t took; /* keepers (likewise) that took something and cannot prove it to this machine */
    uint64_t owed; /* of release 0.1: objects on its list (sl_state_load_owed) */
    uint64_t referred_files, referred_bytes; /* files of the card that lie in earlier rolls */
    bool whole;                              /* the last part is durable */
    int64_t begun_s; /* when the roll was begun, by this machine's clock: what is made of the card
                        says so, however often the run was killed */
    /* The card when the roll was begun (card/card.h). `steady`: `digest` leaves out what systems
     * keep for themselves, and all times but the seconds of files'. In states of release 0.1 it is
     * over everything, and all of these are zero. */
    bool steady;
    int64_t clock_s;
    uint8_t systems[SL_SHA256_BYTES];
    char name[SL_ALIAS_MAX + 1];   /* of the roll */
    uint32_t noted_from, noted_to; /* what it relies on in the ledger (fleet/ledger.h) */
    struct sl_secret *sessions;    /* who wrote its parts, below; NULL: nobody. Freed by whoever has
                                   the state */
    /* In which the roll was begun; zero in states of release 0.1, which did not say. */
    uint8_t first_session[SL_SESSION_BYTES];
};

/* A run begins to write. Its key for names is kept with those before it, so that keepers can be
 * asked for what they were given; `packs` and `part_entries` count for it from now on.
 * SL_E_USAGE: there are SL_STATE_SESSIONS_MAX already. */
sl_rc sl_state_add_session(struct sl_roll_state *s, const struct sl_name_key *names,
                           struct sl_err *err);
size_t sl_state_sessions(const struct sl_roll_state *s);
/* Number i of them, which exists: how many packs are in its finished parts, and how many entries it
 * wrote up to the last of these. The caller frees names->bytes. */
sl_rc sl_state_session(const struct sl_roll_state *s, size_t i, struct sl_name_key *names,
                       uint64_t *packs, uint64_t *entries, struct sl_err *err);

struct sl_waiting_slip { /* an entry's slip that may not have reached its keeper yet */
    struct sl_id keeper;
    struct sl_object name;
    const uint8_t *bytes; /* SL_SLIP_BYTES */
};

/* The place of one roll's state in a home, locked for as long as it is open (by the kernel, so that
 * a kill leaves no lock behind). */
struct sl_state_place;

enum sl_state_found {
    SL_STATE_NONE,    /* nothing was begun, or others work on it: a free place */
    SL_STATE_GOES_ON, /* an unfinished run's, with its slips */
    SL_STATE_DAMAGED, /* one that does not open: its place is written over by the next save */
};

/* Find and lock the state of this card, locker and roll name: an unfinished one if there is one
 * that nobody works on, else a free place. *found tells which; with SL_STATE_GOES_ON *state, and
 * the slips that the killed run may not have sent, are filled (slip bytes live in *slip_bytes,
 * which the caller clears). SL_E_RETRY: all SL_STATE_SLOTS_MAX places are being worked on;
 * SL_E_SYSTEM: the home cannot be written to, or a state that is there cannot be read. The caller
 * owns *ret. */
sl_rc sl_state_open(struct sl_home *h, const struct sl_vault *v,
                    const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                    const char *roll, struct sl_state_place **ret, enum sl_state_found *found,
                    struct sl_roll_state *state, struct sl_buf *slip_bytes,
                    struct sl_waiting_slip slips[SL_KEEPERS_MAX], size_t *slip_count,
                    struct sl_err *err);
/* Whether there is a state of another card by the same locker and roll name. */
bool sl_state_is_there(const struct sl_state_place *p, const uint8_t card[SL_SHA256_BYTES],
                       const struct sl_id *locker, const char *roll);
/* Write state and slips in one step. SL_E_SYSTEM as well where what was saved last does not stand
 * there any more: nothing is written then. */
sl_rc sl_state_save(struct sl_state_place *p, const struct sl_roll_state *state,
                    const struct sl_waiting_slip *slips, size_t slip_count, struct sl_err *err);
/* Release 0.1 kept a list of what a roll had put into the spool, SL_OWED_BYTES for each object: its
 * keeper's id, and its kind and name. Append it to `ret`. SL_E_BROKEN where it is not whole, or has
 * fewer than `count`. */
#define SL_OWED_BYTES (SL_ID_BYTES + 1u + SL_NAME_BYTES)
sl_rc sl_state_load_owed(struct sl_state_place *p, uint64_t count, struct sl_buf *ret,
                         struct sl_err *err);
/* Whether what was saved last still stands there. Where it does not, the home is not what it was,
 * and an empty spool means nothing. */
bool sl_state_stands(const struct sl_state_place *p);
/* The roll is safe: nothing needs to be remembered. The place stays locked until it is freed; the
 * lock's file goes with it. */
sl_rc sl_state_drop(struct sl_state_place *p, struct sl_err *err);
/* The user was told that the roll is safe. Rename its state, durably, so that it no longer counts
 * as unfinished and its file name no longer has the roll's tag. The same offload still finds it,
 * until sl_state_drop_retired(). */
sl_rc sl_state_retire(struct sl_state_place *p, struct sl_err *err);
/* Remove all retired files of this production, also those of earlier runs, and lock files that a
 * kill left behind. Not durable. */
sl_rc sl_state_drop_retired(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
/* Is there any state, unfinished or retired? */
sl_rc sl_state_any(struct sl_home *h, const struct sl_vault *v, bool *ret, struct sl_err *err);
void sl_state_place_free(struct sl_state_place *p);
SL_OWNED(state_place)

/* What is inside the seal, read: `slip_bytes` is what follows it in the file, and the slips' bytes
 * point into it. SL_E_BROKEN where they do not fit together. */
sl_rc sl_state_read(struct sl_view plain, struct sl_view slip_bytes, struct sl_roll_state *s,
                    struct sl_waiting_slip slips[SL_KEEPERS_MAX], size_t *count,
                    struct sl_err *err);

struct sl_known_rolls { /* asked for only where a state is held against them */
    size_t count;
    struct sl_id (*at)(const void *who, size_t number);
    const void *who;
};
/* How many offloads of that roll name (NULL: of any) were begun here, are not settled, and are
 * neither `one` nor among the `known` (both may be NULL): what a verdict on those says
 * nothing of. */
sl_rc sl_state_strangers(struct sl_home *h, const struct sl_vault *v, const char *roll,
                         const struct sl_id *one, const struct sl_known_rolls *known, unsigned *ret,
                         struct sl_err *err);
/* Was this card begun here by another roll name, not by this one, and is that roll not safe yet?
 * Its name, or "". */
sl_rc sl_state_other_name(struct sl_home *h, const struct sl_vault *v,
                          const uint8_t card[SL_SHA256_BYTES], const char *roll,
                          char ret[SL_ALIAS_MAX + 1], struct sl_err *err);
/* The roll was found safe: nothing needs to be remembered of it. SL_E_RETRY: an offload of it is
 * under way. */
sl_rc sl_state_settle(struct sl_home *h, const struct sl_vault *v, const struct sl_id *roll,
                      struct sl_err *err);

/* How many states lie in this home: rolls begun and not yet safe. */
sl_rc sl_state_count(struct sl_home *h, const struct sl_vault *v, unsigned *ret,
                     struct sl_err *err);

/* Forget every state of that roll name, of whatever card and locker: the roll will not be gone on
 * with. What keepers hold of it stays; the part under way when the run was killed is lost. *dropped
 * counts. SL_E_RETRY: an offload of it is under way. `dry_run` only counts. */
sl_rc sl_state_forget(struct sl_home *h, const struct sl_vault *v, const char *roll, bool dry_run,
                      unsigned *dropped, struct sl_err *err);
