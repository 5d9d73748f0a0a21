/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which stored files belong to the clip that one typed name means. That depends on what
 * else is stored, so every file is ranked before any is chosen.
 */
#pragma once

#include "clip_names/clip_name.h"

struct sl_clip_search {
    bool is_sequence; /* the name has a frame range or pattern */
    unsigned best;    /* rank of the best match so far; lower is better */
    struct sl_clip_keys keys;
};

/* Fails only if out of memory. */
sl_rc sl_clip_search_init(const char *name, struct sl_clip_search *ret, struct sl_err *err);
/* Takes a stored file into account. False if it will certainly not be chosen. */
bool sl_clip_search_update_best_rank(struct sl_clip_search *search,
                                     const struct sl_clip_file *file);
bool sl_clip_search_is_best_match(const struct sl_clip_search *search,
                                  const struct sl_clip_file *file);
