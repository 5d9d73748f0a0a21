/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises which of several cards an existing folder holds, by the content of its files.
 */
#pragma once

#include "restore/restore.h"

/* What a folder has of one card. */
struct sl_folder_share {
    bool has_generated; /* a checksum manifest or report, which no other offload has */
    bool has_proxy;
    uint64_t bytes;
};

struct sl_folder_content {
    struct sl_folder_share *shares; /* the caller's array, by card, all zero at first */
    bool has_files, has_checksums;
    bool has_unknown_manifest; /* its ascmhl folder has a file that is in none of the cards */
};

/* Returns an empty index of the cards' files. Build it after the last roll. */
struct sl_name_index sl_folder_owner_new_index(struct sl_pager *pager);
/* Adds the files of args->roll as those of `card`. Clears *is_listed if some cannot be listed. */
sl_rc sl_folder_owner_add_roll(struct sl_name_index *files, const struct sl_restore_args *args,
                               size_t card, bool *is_listed, struct sl_err *err);
/* Fills in *ret for the folder `path` in the open folder `dest`. It writes nothing. */
sl_rc sl_folder_owner_examine(const struct sl_os *os, int dest, const char *path,
                              const struct sl_name_index *files, struct sl_folder_content *ret,
                              struct sl_err *err);
