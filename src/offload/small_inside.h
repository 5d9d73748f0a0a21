/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What small.c (the roll) and small_make.c (copies that are made for it) share.
 */
#pragma once

#include "card/clips.h"
#include "card/picked.h"
#include "offload/small.h"

struct sl_small {
    struct sl_offload_in in; /* of the roll of small copies */
    const struct sl_voice *voice;
    struct sl_voice quiet; /* of its runs: the card's own run says what is wrong with keepers */
    struct sl_card *card;
    uint8_t identity[SL_SHA256_BYTES];
    struct sl_clips clips;
    bool *done;          /* of each clip: its small copy is in the vault */
    const char **before; /* of these, what they are called, where the chain's roll has them */
    size_t before_count;
    size_t by_camera, missing;
    bool makes,
        finishes; /* finishes: somebody said stop, and what is finished goes in all the same */
    const char *held_as; /* the card's own roll */
    char roll[SL_ALIAS_MAX + 1];
    struct sl_roll_chain chain;
    bool ended;                   /* the chain's roll has its last part */
    bool complete;                /* the card is held, and every clip has its proxy */
    struct sl_state_place *state; /* of the last run, until sl_small_note() */
};

/* Write these files into the roll; `grows`: more is to come. */
sl_rc sl_small_write(struct sl_small *s, const struct sl_picked_file *files, size_t count,
                     bool grows, struct sl_err *err);
/* After each sl_small_write(): keep what a killed run would need to know. */
sl_rc sl_small_note(struct sl_small *s, struct sl_err *err);
