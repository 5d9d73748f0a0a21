/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Deduces from a cut's folders and reel which card a clip comes from. `hints` and `folders` are
 * normalised names between slashes: "/volumes/cut/a001/clip/".
 */
#pragma once

#include "base/limits.h"
#include "base/name_index.h"

/* Returns the last component of a path. */
const char *sl_card_hints_basename(const char *path);
/* Writes the normalised folders of a file's path. A proxy clip gets the folders of its original. */
sl_rc sl_card_hints_folders_of_path(const char *path, char ret[SL_PATH_MAX + 1],
                                    struct sl_err *err);
/* Removes the last folder if it is one of those that Panasonic P2 spreads a clip over. */
bool sl_card_hints_strip_p2_folder(char *folders);

/* Returns whether the hints have this roll's name, alone or as in "day1_a001". */
bool sl_card_hints_mention_roll(const char *hints, const char *roll);

/* What a stored file's roll and folders explain of the hints. Each mask has a bit for each name in
 * the hints. */
struct sl_card_agreement {
    uint64_t shared; /* the file has a folder of this name */
    uint64_t named;  /* its roll, or a folder that not every card has, is called so */
    uint64_t alike;  /* as `named`, or one name has the other as a label: "day1_a001" and "a001" */
    unsigned tail;   /* so many of its last folders, and then its roll, end the cut's folders */
    bool is_whole;   /* the tail has all of its folders */
    bool is_as_restored; /* and its roll too, as a restore writes them */
    bool names_roll;
};
/* The first `folder_bytes` of the hints are the cut's folders, and the rest is its reel. */
struct sl_card_agreement sl_card_hints_compare(const char *hints, size_t folder_bytes,
                                               const char *roll, const char *folders);

/* Returns whether the hints have another camera folder in place of one of `folders`: "101canon" for
 * "100canon", or "cam_b" for "cam_a". `roll` and `key` are the stored clip's. */
bool sl_card_hints_name_other_folder(const char *hints, const char *roll, const char *folders,
                                     const char *key);
/* Returns whether the hints lack one of `folders`, and have another in the same parent, or one of
 * those in `stored`: "2019/father" for "2019/mother". */
bool sl_card_hints_leave_stored_path(const char *hints, const char *folders,
                                     const struct sl_name_index *stored);

enum sl_other_card {
    SL_OTHER_CARD_NO,
    SL_OTHER_CARD_MAYBE,
    SL_OTHER_CARD_LOOKALIKE, /* "c300" beside "a001": a card, a camera model or an episode */
    SL_OTHER_CARD_YES,
};
/* Returns whether hints that do not name `roll` name another card for the clip with these folders
 * and key. `cards` has the names of all rolls. */
enum sl_other_card sl_card_hints_suggest_other_card(const char *hints, const char *roll,
                                                    const char *folders, const char *key,
                                                    const struct sl_name_index *cards);
