/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State shared by proxies.c (the roll of proxy clips) and proxies_generate.c (generating missing
 * proxies).
 */
#pragma once

#include "card/proxy_pairs.h"
#include "card/virtual.h"
#include "offload/proxies.h"

struct sl_proxy_roll {
    struct sl_offload_args args; /* offload settings for the proxy roll */
    const struct sl_reporter *reporter;
    /* silent reporter for its runs; the card's own run reports keeper problems */
    struct sl_reporter quiet;
    struct sl_card *card;
    uint8_t identity[SL_SHA256_BYTES];
    uint64_t card_bytes;
    struct sl_proxy_pairs clips;
    bool *is_stored;           /* per clip: its proxy is stored */
    const char **stored_paths; /* paths of the stored proxies that are in the chain's roll */
    size_t stored_count;
    size_t camera_proxies, missing;
    bool generate, ignore_stop; /* `ignore_stop` is set while finished proxies are stored */
    bool guided;                /* the card has a guided offload */
    const char *card_roll;      /* name of the card's own roll */
    char roll[SL_ALIAS_MAX + 1];
    struct sl_offload_roll_chain chain;
    bool ended;                  /* the chain's roll has its last part */
    bool complete;               /* the card's roll is safe, and every clip has its proxy */
    struct sl_state_slot *state; /* state of the last run, until sl_proxy_roll_save_progress() */
};

/* Writes these files to the roll. Without `more_follow`, this ends the roll. */
sl_rc sl_proxy_roll_offload_files(struct sl_proxy_roll *proxies,
                                  const struct sl_virtual_file *files, size_t count,
                                  bool more_follow, struct sl_err *err);
/* Saves the progress needed to resume. Call this after each sl_proxy_roll_offload_files(). */
sl_rc sl_proxy_roll_save_progress(struct sl_proxy_roll *proxies, struct sl_err *err);
