/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The file names and the lock of one roll's state, shared by state.c, state_search.c and
 * state_after_verdict.c.
 */
#pragma once

#include "crypto/aead.h"
#include "durable/store.h"
#include "home/state_internal.h"

#define MAGIC_BYTES 8u
#define FRESH_BYTES 32u /* the last OWN_BYTES of these identify the roll */
#define OWN_BYTES   8u
#define MARK_BYTES  (MAGIC_BYTES + FRESH_BYTES) /* this prefix is unique to each file */
#define NAME_HEX    33u
/* bytes of a file name that identify the roll to a holder of the state key */
#define ROLL_BYTES  8u
#define ROLL_HEX    (2 * ROLL_BYTES + 1)
#define FRONT_BYTES (MARK_BYTES + STATE_PLAIN_BYTES + SL_AEAD_TAG_BYTES)
#define FILE_ROOM   (FRONT_BYTES + SL_KEEPERS_MAX * SL_SLIP_BYTES)

struct sl_state_place {
    const struct sl_os *os;
    struct sl_shelf *shelf;
    struct sl_fd lock;
    struct sl_state_key key; /* borrowed from the vault */
    uint8_t card[SL_SHA256_BYTES];
    uint8_t mark[MARK_BYTES]; /* prefix of the file last read or saved; zero: none */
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
/* Renames this slot's retired state, if there is one, back to its original name. */
sl_rc sl_state_revive(const struct sl_state_place *p, struct sl_err *err);

sl_rc sl_state_open_folder(struct sl_home *h, const struct sl_vault *v, struct sl_shelf **ret,
                           struct sl_err *err);
/* Derives the start of a state's file name from the roll's name. */
void sl_state_name_prefix(const struct sl_state_key *key, const char *roll, char ret[ROLL_HEX]);
/* Derives the bytes of a file's prefix that identify its roll. */
void sl_state_roll_tag(const struct sl_state_key *key, const struct sl_id *roll,
                       uint8_t ret[OWN_BYTES]);
/* Reads the prefix of p->file. A missing file gives zeros. */
sl_rc sl_state_read_mark(const struct sl_state_place *p, uint8_t ret[MARK_BYTES],
                         struct sl_err *err);
/* Reads and decrypts p->file. The stored entries in `slips` point into *file. */
sl_rc sl_state_load(struct sl_state_place *p, struct sl_roll_state *state, struct sl_buf *file,
                    struct sl_waiting_slip *slips, size_t *count, struct sl_err *err);
