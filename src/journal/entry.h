/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An entry as the journal knows it: what it is, who holds it, and what it says. Nearly all entries
 * of a production are parts of rolls, their verdicts, or open and close a session. What they say
 * may lie aside in the home, so it has to be asked for. That can fail: with SL_E_SYSTEM, which is
 * held against no keeper. Only the few words of people are always at hand.
 */
#pragma once

#include <safelight.h>

#include "format/founding.h"
#include "format/part.h"
#include "format/slip.h"

struct sl_journal;

struct sl_remembered { /* where a row stands in what this home has read (memory.h) */
    uint32_t sheet;    /* its number, and 1; 0: it was read from a keeper */
    uint32_t chunk, at;
};

struct sl_entry_says { /* of all other kinds */
    uint8_t hash[SL_SHA256_BYTES];
    uint8_t previous[SL_SHA256_BYTES];
    struct sl_remembered remembered;
    uint8_t request[SL_SHA256_BYTES]; /* REQUEST, ANSWER: hash of the request; TEXT, SAID: of the
                                         text */
    uint8_t to[SL_SIGN_PUBLIC_BYTES]; /* GRANT: signing key of whom it was granted to; REVOKED: of
                                         who is taken back; VOICE: the key that it names */
    uint32_t epoch;                   /* VOICE: of the quorum with that trustee */
    uint8_t trustee;                  /* VOICE, SAID: number of whose it is */
    bool is_voice;                    /* TEXT: it is a VOICE.txt, which care can read */
    struct {                          /* its author, as the session has them */
        uint8_t key[SL_SIGN_PUBLIC_BYTES];
        const char *alias;
        enum sl_role role;
        bool revoked;
    } by;
};

struct sl_part_body { /* what a part says to whoever opens its locker; zero to others */
    struct sl_id roll;

    uint8_t after[SL_SHA256_BYTES]; /* hash of the entry with the part before */
    uint64_t number, files, bytes;
    bool last;
    char roll_name[SL_ALIAS_MAX + 1];
};

struct sl_part_says {
    uint8_t hash[SL_SHA256_BYTES];
    uint8_t previous[SL_SHA256_BYTES];
    struct sl_remembered remembered;
    uint64_t first_pack;
    size_t first_earlier, earlier_count; /* in the journal's list of what parts refer to */
    struct sl_part_body body;
};

struct sl_journal_entry {
    uint64_t number;
    int64_t claimed;
    const struct sl_entry_says *says;     /* NULL, unless it is one of some `struct sl_words` */
    uint64_t row_at : 48, row_bytes : 16; /* where what it says is kept */
    uint32_t index;                       /* its own */
    uint32_t pack_count;                  /* of a part */
    uint32_t session;                     /* index */
    uint32_t kind;
    uint32_t held;   /* bit i: keeper i of the vault holds this slip (listed, or opened) */
    uint32_t wrong;  /* bit i: it holds other bytes under this name */
    uint32_t behind; /* bit i: it was not carried on to it yet, and is held against nobody */
    int16_t locker;  /* index in the vault, -1 unknown; of PART, REQUEST and GRANT */
    uint8_t belief;  /* enum sl_entry_belief */
    bool has_body : 1;
    bool malformed : 1; /* its author wrote what nobody can read: changes nothing */
    bool founds : 1;    /* its care body is the one whose hash is the production */
    bool unread : 1;    /* known by its name alone: see people_only.c */
    bool readable : 1;  /* a part whose body this home opened */
    bool recalled : 1;  /* it need not: what that says was known (memory_parts.h) */
};

/* What an entry of the kind SL_ENTRY_PART says. */
sl_rc sl_journal_part_says(const struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_part_says *ret, struct sl_err *err);
/* The hash of an entry of any kind. */
sl_rc sl_journal_hash(const struct sl_journal *j, const struct sl_journal_entry *e,
                      uint8_t ret[SL_SHA256_BYTES], struct sl_err *err);

/* ---- what people say; in words.c ---- */

#define SL_KIND(kind) (1u << SL_ENTRY_##kind)
/* Of these there are more with every card, every day or every statement. All other kinds that are
 * known stand in the journal's `words`. */
#define SL_KINDS_MANY                                                                              \
    (SL_KIND(OPENED) | SL_KIND(CLOSED) | SL_KIND(PART) | SL_KIND(VERDICT) | SL_KIND(CHECKPOINT) |  \
     SL_KIND(ALIVE) | SL_KIND(TELLING) | SL_KIND(DATED) | SL_KIND(QUALIFICATION))

struct sl_words { /* entries that were read, believed or not, in memory and with their `says` */
    struct sl_journal_entry *at;
    struct sl_entry_says *says;
    size_t count;
};
/* Those of these kinds, in the journal's order. The caller clears *ret, after a failure too. */
sl_rc sl_words_read(const struct sl_journal *j, uint32_t kinds, struct sl_words *ret,
                    struct sl_err *err);
void sl_words_clear(struct sl_words *w);
/* Whether `e` has a smaller hash than `best`, or `best` is NULL. Both are of some `struct
 * sl_words`. Use it to choose among equal entries: their order in the journal is the order of
 * reading, which a writer controls. */
bool sl_entry_wins_tie(const struct sl_journal_entry *e, const struct sl_journal_entry *best);
