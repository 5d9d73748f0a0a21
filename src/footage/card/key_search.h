/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether there is a key on a card or disk. Key folders and kits can have any name, so the
 * first bytes of each small file decide.
 */
#pragma once

#include "base/reporter.h"
#include "card/card.h"

/* For a card that will be overwritten. Other programs' keys count too, and so does any small file
 * that is encrypted or cannot be read. */
bool sl_key_search_may_be_key(struct sl_card *card, const struct sl_card_item *item);

struct sl_key_search {
    const struct sl_os *os;
    struct sl_reporter reporter;
    uint64_t names_left; /* the search fails after this many files and folders */
    bool skips_unreadable;
    bool has_key;
    char clip[SL_PATH_MAX + 1];        /* the path of the first clip, or "" */
    char camera_file[SL_PATH_MAX + 1]; /* the same for anything that a camera has named */
    struct sl_card_item item; /* its path is that of the key, or of what could not be read */
};
/* Searches an open folder and its subfolders for a key folder, a kit or an age identity. Unless it
 * skips them, fails if files outside an operating system's own folders cannot be read. */
sl_rc sl_key_search_run(struct sl_key_search *search, int folder, struct sl_err *err);
