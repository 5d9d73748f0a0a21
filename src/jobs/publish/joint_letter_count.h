/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The folder in which names for a joint letter are collected: the letter, and the encrypted names
 * as received, in files of any kind. Nothing is decrypted here.
 */
#pragma once

#include <safelight/joint.h>

#include "context/library_state.h"
#include "signing/joint_letter.h"

#define SL_JOINT_LETTER_FILE "LETTER.txt"

struct sl_pile_name {
    uint8_t sealed[SL_JOINT_SEALED];
    char *path; /* the first file in which it was found */
};
struct sl_pile {
    struct sl_pile_name *names;
    size_t count, room;
};
/* Finds every encrypted name, and sets the four counts in *ret. Warns about anything that is not a
 * name. The caller clears the pile, also after a failure. */
sl_rc sl_pile_read(struct sl *sl, const char *folder, struct sl_pile *pile,
                   struct sl_joint_counted *ret, struct sl_err *err);
void sl_pile_clear(struct sl_pile *p);

struct sl_pile_letter {
    char path[SL_PATH_MAX + 1];
    struct sl_promise promise;
    uint8_t hash[SL_SHA256_BYTES];
};
/* Reads the letter `named` or, if that is NULL, the one in the folder. Its signatures are not
 * checked. */
sl_rc sl_pile_letter(struct sl *sl, const char *folder, const char *named,
                     struct sl_pile_letter *ret, struct sl_err *err);
/* Reads the encrypted names for that letter, and fills in *ret. Returns SL_E_RETRY if there are too
 * few to decrypt them. */
sl_rc sl_pile_count(struct sl *sl, const char *folder, const struct sl_pile_letter *letter,
                    struct sl_pile *pile, struct sl_joint_counted *ret, struct sl_err *err);
