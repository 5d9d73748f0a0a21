/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The index of this key's rolls: a summary of each roll's packing lists, and what each keeper held
 * when it was last seen (SHOOT-5). Everyday commands read this one file instead of the lists. A
 * roll that the index lacks is added from its lists, so a lost index costs only knowledge.
 *
 * The file is `packing/index`, and has under 1 kB for a roll on three disks. home/packing_list.h
 * has its rules and its encryption.
 *
 *   bytes          field
 *   12             magic, "SLROLLS" and a newline; version, 2
 *   4, 4, 4        the numbers of lists of version 1, of damaged ones among them, and of rolls
 *                  for each roll:
 *   16, 16, 11, 8  its id, `ROLL`, its number, and its order
 *   8, 8           its packs according to the offload, and according to the lists
 *   4, 4, 1        the numbers of its lists and of damaged ones; its set of disks
 *   7              one byte each: early; reuses packs; its offload completed it; replaced by
 *                  another roll; has lists of version 1; lacks a list; has its last list
 *   1, 11          1 if it holds proxy clips; the number of their card's roll, or zeros. Version 1
 *                  lacks both
 *   1              the number of keepers
 *                  for each of its keepers:
 *   16, 1          the keeper's id, and the state of its copy
 *   3              one byte each: an offload gave it data; the supplements cover what it lacks;
 *                  something remains to be delivered or read back
 *   8              when the copy was verified; 0 on a write-only machine
 *   4              the number of its shards whose names begin with the byte 0 or 1
 *   11 x 16        names, or zeros: eight shards from the first to the last; a needed shard that no
 *                  list has; the shard last found missing; the last part's entry
 *
 *   state       reported as
 *   0 unknown; 4 found damaged
 *               unknown, because a member may have stored the data under names that no list has
 *   1 lacking; 2 in the spool; 3 partly updated
 *               lacking
 *   5 stored, but not verified by this key
 *               copied. This includes a roll that reached a server from the spool
 *   6 verified  verified
 *
 * Each report looks up the first, the last and one other of the eight shards on each connected
 * disk. If one is missing, the disk lacks the roll. If a disk that lacked the roll has them, and
 * also the last 128 shards and their entries, its copy counts as copied. After an interrupted
 * update, every shard is looked up instead.
 */
#pragma once

#include "update/roll_parts.h"

#define SL_ROLL_INDEX_BYTES_MAX       (32u << 20)
#define SL_ROLL_INDEX_ROLLS_MAX       20000u
#define SL_ROLL_INDEX_PROBES          8u
/* The shards whose names begin with a byte below this are a sample of a disk. */
#define SL_ROLL_INDEX_SAMPLE_PREFIXES 2u

/* These numbers are stored. */
enum sl_holding {
    SL_HOLDING_UNKNOWN,
    SL_HOLDING_LACKING,
    SL_HOLDING_SPOOLED,
    SL_HOLDING_PARTIAL, /* an update began, and did not finish */
    SL_HOLDING_DAMAGED, /* reported as unknown, because a repair uses names that no list has */
    SL_HOLDING_COPIED,
    SL_HOLDING_VERIFIED,
};

/* One roll at one keeper. A name is all zeros if there is none. */
struct sl_indexed_copy {
    enum sl_holding state;
    bool was_given;    /* an offload stored or spooled some of the roll for this keeper */
    bool is_updatable; /* the supplements cover all that the keeper lacks */
    bool is_pending;   /* there are supplements to deliver, or copies to read back */
    int64_t verified_at;
    uint32_t sampled; /* the number of its shards in the sample */
    struct {
        uint8_t probes[SL_ROLL_INDEX_PROBES]
                      [SL_NAME_BYTES];   /* shards, from the first to the last */
        uint8_t unlisted[SL_NAME_BYTES]; /* see struct sl_update_note */
        uint8_t missing[SL_NAME_BYTES];  /* the shard last found missing */
        uint8_t entry[SL_NAME_BYTES];    /* of the last part */
    } names;
};

struct sl_indexed_roll {
    struct sl_id id, folder;
    char number[SL_ROLL_NUMBER_TEXT];
    uint64_t order, noted_packs;
    uint8_t set;
    bool goes_early, reuses_packs;
    bool is_noted;   /* an offload reported it as complete, whatever its lists say */
    bool is_dropped; /* another roll of the same card replaces it */
    bool has_top_lists;
    bool is_proxy;
    char card[SL_ROLL_NUMBER_TEXT]; /* of proxy clips: the number of their card's roll, or "" */
    /* As in struct sl_roll_parts: */
    uint32_t lists, damaged;
    uint64_t packs;
    bool has_gaps, is_finished;
    struct sl_indexed_copy copies[SL_KEEPERS_MAX]; /* by the keeper's index in the vault */
};

struct sl_roll_index {
    const struct sl_vault *vault;
    struct sl_packing_lists *lists; /* NULL: this key has offloaded nothing here */
    struct sl_indexed_roll *rolls;  /* oldest first */
    size_t count, capacity;
    uint32_t top_lists, top_damaged;
    struct sl_roll_parts top;      /* read when it is first needed */
    uint8_t hash[SL_SHA256_BYTES]; /* of the stored index */
    struct sl_fd lock;
};

static inline bool sl_holding_is_whole(enum sl_holding state)
{
    return state >= SL_HOLDING_COPIED;
}

static inline bool sl_holding_is_behind(enum sl_holding state)
{
    return state >= SL_HOLDING_LACKING && state <= SL_HOLDING_PARTIAL;
}

/* Returns whether reports include the roll. Any other roll is a stopped one (SHOOT-16). */
static inline bool sl_roll_index_counts(const struct sl_indexed_roll *roll)
{
    return (roll->is_noted || roll->is_finished) && !roll->is_dropped;
}

/* Reads the index, and adds what it lacks. With `lock`, no other command can change it until *ret
 * is cleared. Without, nothing is written. The caller clears *ret, even after a failure. */
sl_rc sl_roll_index_open(struct sl_home *h, const struct sl_vault *v, bool lock,
                         struct sl_roll_index *ret, struct sl_err *err);
/* Saves any changes, unless another command has saved newer knowledge meanwhile. */
sl_rc sl_roll_index_save(struct sl_roll_index *index, struct sl_err *err);
void sl_roll_index_clear(struct sl_roll_index *index);

/* *ret is valid until the next roll is added. */
sl_rc sl_roll_index_find_or_add(struct sl_roll_index *index, const struct sl_id *folder,
                                struct sl_indexed_roll **ret, struct sl_err *err);
/* Reads a roll's lists. The caller clears *ret. */
sl_rc sl_roll_index_read_parts(struct sl_roll_index *index, const struct sl_indexed_roll *roll,
                               struct sl_roll_parts *ret, struct sl_err *err);
/* Reads a roll's lists, and renews its summary. */
sl_rc sl_roll_index_summarise(struct sl_roll_index *index, struct sl_indexed_roll *roll,
                              struct sl_err *err);
/* Sets a copy's state, and in a member's key folder the date of a verification. */
void sl_roll_index_set_state(const struct sl_os *os, const struct sl_vault *v,
                             struct sl_indexed_copy *copy, enum sl_holding state);

/* roll_index_format.c. Parsing needs index->vault, and leaves no rolls after a failure. */
sl_rc sl_roll_index_encode(const struct sl_roll_index *index, struct sl_buf *out,
                           struct sl_err *err);
sl_rc sl_roll_index_parse(struct sl_view plain, struct sl_roll_index *index, struct sl_err *err);
