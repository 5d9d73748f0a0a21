/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Card to keepers: the whole journey, as one table of stages (offload.c), and the verdict on
 * whether the card may be formatted (docs/crew/safe-to-format.md).
 */
#pragma once

#include "base/os.h"
#include "base/voice.h"
#include "home/home.h"
#include "home/state.h"
#include "keeper/disks.h"
#include "report/report.h"

struct sl_card_given;
struct sl_clear_wish;
struct sl_state_place;

/* Another card of the same run, on another partition of the same disk: they are formatted together,
 * and only all of them are safe. */
struct sl_offload_mate {
    char volume[32]; /* as os->volumes() names it */
    const char *roll;
    bool done; /* it was offloaded before this one, and nothing else is in its way */
};

/* How far a roll has come that grows over several runs, each with another card: all zero before the
 * first. Home to nobody's keys. */
struct sl_roll_chain {
    struct sl_id roll;
    uint64_t next_part, packs, parts;
    uint8_t last_part[SL_SHA256_BYTES];
    uint64_t files, bytes;
    uint32_t kept, weak, unproved, took; /* as struct sl_roll_state has them */
    int64_t begun_s;
};

/* This run writes small copies, from a card that was put together (card/picked.h). They are no card
 * that anybody formats: there is no verdict on it, no list of hashes, no report, and nobody waits
 * for a keeper that is slow. */
struct sl_offload_copies {
    const struct sl_os *card_os;
    struct sl_roll_chain *chain; /* gone on with, and brought up to date */
    bool grows;                  /* more is to come: the roll does not end with this run */
    const char *const *before;   /* paths that the chain's runs wrote: their folders are known */
    size_t before_count;
    struct sl_state_place **state; /* gets the run's state, to be dropped once `chain` is saved */
};

struct sl_offload_in {
    const struct sl_os *os;
    const struct sl_voice *voice;
    struct sl_home *home;
    const struct sl_vault *vault;
    /* Read a moment ago, or NULL: who needs one first takes it. */
    struct sl_journal **journal;
    const char *card; /* path of the folder */
    /* Not what is in it, but these files: sl_card_give(). */
    const struct sl_card_given *given;
    size_t given_count;
    bool by_day; /* entries claim whole days (TELL-5) */
    bool own;    /* it lies in the person's own: a card only if a camera wrote it */
    /* All that the same order speaks for, this one among them: what lies on any of them is
     * formatted, too. None: this card alone. */
    const struct sl_disk_card *cards;
    size_t card_count;
    int locker;       /* index in the vault */
    const char *roll; /* checked by sl_alias_check() */
    struct sl_mhl_wish mhl;
    struct sl_report_wish report;        /* `dir` is the caller's: `taker` gets what goes there */
    const struct sl_report_taker *taker; /* of a copy of the report, with the verdict; or NULL */
    const char
        *doubt; /* why perhaps nobody can open what the locker gets; NULL or "": none known */
    bool key_in_memory; /* this home is the only key, and is in memory (SAFE-23) */
    uint32_t without;   /* bit i: leave keeper i of the vault out, by the person's own word */
    const char *const *leave_out; /* paths on the card, by the person's own word (card/card.h) */
    size_t leave_out_count;
    const char *const *deleted; /* what lists on the card name, and the camera deleted: as above */
    size_t deleted_count;
    const struct sl_offload_mate *mates;
    size_t mate_count;
    /* Where there are mates: the verdict for when all of them are safe. What is remembered for
     * going on is then not forgotten, but handed to the caller. */
    struct sl_verdict *together;
    struct sl_state_place **left;
    /* Somebody wants the card cleared once its film is safe; or NULL: then it may be offered. */
    const struct sl_clear_wish *clears;
    sl_clear_ask *clear_ask; /* NULL: it is not offered */
    void *clear_who;
    const struct sl_offload_copies *copies; /* NULL: a card like any other */
    bool kit;                               /* `vault` is one: what waits is sent with it */
    bool send_all;                          /* also what earlier rolls hold */
    bool dry_run, one_thread, low_memory;
    unsigned workers; /* 0: as many as suits two cores */
    /* NULL: a safe roll is forgotten here at once. Else its state goes there, for the caller to
     * drop when the verdict has reached somebody. */
    struct sl_state_place **kept;
};

/* Offload the card. SL_OK: safe to format. SL_E_UNSAFE: done here, and *verdict says what is
 * missing. Anything else: stopped by *err; what was written stays, and running it again goes on.
 * The card is written only where somebody wants it cleared; verdict->cleared says what became of
 * that. */
sl_rc sl_offload_run(const struct sl_offload_in *in, struct sl_verdict *verdict,
                     struct sl_err *err);

/* Where a card lies; false where that cannot be known, and its turn will tell why. */
bool sl_offload_place(const struct sl_os *os, const char *path, struct sl_disk_card *ret);
/* Was in->card begun here under another name than in->roll, and not under that one? Its name, or
 * "", also where the card cannot be read: its turn will tell why. */
void sl_offload_begun_as(const struct sl_offload_in *in, char ret[SL_ALIAS_MAX + 1]);
