/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The file names and the lock of one roll's state, shared by state.c and state_retired.c.
 */
#pragma once

#include "home/state_inside.h"
#include "shelf/shelf.h"

#define MAGIC_BYTES 8u
#define FRESH_BYTES 32u /* of these the last are the roll's */
#define OWN_BYTES   8u
#define MARK_BYTES  (MAGIC_BYTES + FRESH_BYTES) /* no two files begin with the same */
#define NAME_HEX    33u
#define ROLL_BYTES  8u /* of a name: which roll, for who has the state key */
#define ROLL_HEX    (2 * ROLL_BYTES + 1)

struct sl_state_place {
    const struct sl_os *os;
    struct sl_shelf *shelf;
    struct sl_fd lock;
    struct sl_state_key key; /* borrowed from the vault */
    uint8_t card[SL_SHA256_BYTES];
    uint8_t mark[MARK_BYTES]; /* how the file began that was read or saved last; zero: none */
    char file[ROLL_HEX + NAME_HEX + 8], lock_file[ROLL_HEX + NAME_HEX + 8];
    char retired_file[NAME_HEX + 8];
    bool retired; /* by this handle */
};

sl_rc sl_state_place_new(struct sl_home *h, const struct sl_vault *v, const uint8_t *card,
                         struct sl_state_place **ret, struct sl_err *err);
sl_rc sl_state_place_lock(struct sl_state_place *p, bool *ret, struct sl_err *err);
void sl_state_place_leave(struct sl_state_place *p);
bool sl_state_has_file(const struct sl_state_place *p, const char *file);
sl_rc sl_state_drop_owed(struct sl_state_place *p, struct sl_err *err);
/* Give a retired state its former name again, if this place has one. */
sl_rc sl_state_revive(const struct sl_state_place *p, struct sl_err *err);
