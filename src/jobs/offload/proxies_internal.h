/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State shared by proxies.c (the roll of proxy clips) and proxies_generate.c (generating missing
 * proxies).
 */
#pragma once

#include "card/proxy_pairs.h"
#include "card/virtual.h"
#include "offload/proxies.h"

struct sl_small {
    struct sl_offload_in in; /* offload settings for the proxy roll */
    const struct sl_reporter *voice;
    /* silent reporter for its runs; the card's own run reports keeper problems */
    struct sl_reporter quiet;
    struct sl_card *card;
    uint8_t identity[SL_SHA256_BYTES];
    struct sl_clips clips;
    bool *done;          /* per clip: its proxy is stored */
    const char **before; /* paths of the stored proxies that are in the chain's roll */
    size_t before_count;
    size_t by_camera, missing;
    bool makes, finishes; /* finishes: ignore stop requests while finished proxies are stored */
    const char *held_as;  /* name of the card's own roll */
    char roll[SL_ALIAS_MAX + 1];
    struct sl_roll_chain chain;
    bool ended;                   /* the chain's roll has its last part */
    bool complete;                /* the card's roll is safe, and every clip has its proxy */
    struct sl_state_place *state; /* state of the last run, until sl_small_note() */
};

/* Writes these files to the roll. Set `grows` if more will follow. */
sl_rc sl_small_write(struct sl_small *s, const struct sl_picked_file *files, size_t count,
                     bool grows, struct sl_err *err);
/* Saves the progress needed to resume. Call this after each sl_small_write(). */
sl_rc sl_small_note(struct sl_small *s, struct sl_err *err);
