/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder of whoever collects names for a joint letter: the letter, and sealed names as they
 * came, in files of any kind. Nothing is opened here.
 */
#pragma once

#include <safelight/joint.h>

#include "desk/sl.h"
#include "voice/joint.h"

#define SL_JOINT_LETTER_FILE "LETTER.txt"

struct sl_pile_name {
    uint8_t sealed[SL_JOINT_SEALED];
    char *path; /* where it was found first */
};
struct sl_pile {
    struct sl_pile_name *names;
    size_t count, room;
};
/* Find every sealed name, and fill in the four numbers of *ret. What is none is told of. The caller
 * clears the pile, also after a failure. */
sl_rc sl_pile_read(struct sl *sl, const char *folder, struct sl_pile *pile,
                   struct sl_joint_counted *ret, struct sl_err *err);
void sl_pile_clear(struct sl_pile *p);

struct sl_pile_letter {
    char path[SL_PATH_MAX + 1];
    struct sl_promise promise;
    uint8_t hash[SL_SHA256_BYTES];
};
/* The letter that was named, or (NULL) the folder's. Its signatures are not looked at. */
sl_rc sl_pile_letter(struct sl *sl, const char *folder, const char *named,
                     struct sl_pile_letter *ret, struct sl_err *err);
/* Read the pile of that letter, and fill in *ret. SL_E_RETRY: it may not be opened. */
sl_rc sl_pile_count(struct sl *sl, const char *folder, const struct sl_pile_letter *letter,
                    struct sl_pile *pile, struct sl_joint_counted *ret, struct sl_err *err);
