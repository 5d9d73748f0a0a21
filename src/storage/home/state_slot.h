/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The file names and the lock of one roll's state, shared by state.c, state_search.c and
 * state_after_verdict.c.
 */
#pragma once

#include "durable/store.h"
#include "home/state_cipher.h"
#include "home/state_internal.h"

#define MAGIC_BYTES       8u
/* the last ROLL_TAG_BYTES of these identify the roll; the others are random */
#define UNIQUE_BYTES      SL_STATE_CIPHER_UNIQUE_BYTES
#define ROLL_TAG_BYTES    SL_STATE_CIPHER_ROLL_TAG_BYTES
#define HEADER_BYTES      (MAGIC_BYTES + UNIQUE_BYTES) /* The header is unique to each file. */
#define NAME_HEX          33u
/* bytes of a file name that identify the roll to a holder of the state key */
#define NAME_PREFIX_BYTES 8u
#define NAME_PREFIX_HEX   (2 * NAME_PREFIX_BYTES + 1)
#define FIXED_PART_BYTES  (HEADER_BYTES + STATE_PLAIN_BYTES + SL_AEAD_TAG_BYTES)
#define FILE_BYTES_MAX    (FIXED_PART_BYTES + SL_KEEPERS_MAX * SL_STORED_ENTRY_BYTES)

struct sl_state_slot {
    const struct sl_os *os;
    struct sl_filestore *store;
    struct sl_fd lock;
    struct sl_state_key key; /* borrowed from the vault */
    uint8_t card_identity[SL_SHA256_BYTES];
    uint8_t header[HEADER_BYTES]; /* header of the file last read or saved; zero: none */
    char file[NAME_PREFIX_HEX + NAME_HEX + 8], lock_file[NAME_PREFIX_HEX + NAME_HEX + 8];
    char retired_file[NAME_HEX + 8], paused_file[NAME_HEX + 8];
    bool retired; /* by this handle */
};

sl_rc sl_state_slot_new(struct sl_home *h, const struct sl_vault *v, const uint8_t *card,
                        struct sl_state_slot **ret, struct sl_err *err);
sl_rc sl_state_slot_try_lock(struct sl_state_slot *slot, bool *ret, struct sl_err *err);
void sl_state_slot_unlock(struct sl_state_slot *slot);
bool sl_state_has_file(const struct sl_state_slot *slot, const char *file);
sl_rc sl_state_delete_legacy_spool_list(struct sl_state_slot *slot, struct sl_err *err);
/* Renames this slot's retired state, if there is one, back to its original name. */
sl_rc sl_state_restore_retired(const struct sl_state_slot *slot, struct sl_err *err);

sl_rc sl_state_open_folder(struct sl_home *h, const struct sl_vault *v, struct sl_filestore **ret,
                           struct sl_err *err);
/* Derives the start of a state's file name from the roll's name. */
void sl_state_derive_name_prefix(const struct sl_state_key *key, const char *roll,
                                 char ret[NAME_PREFIX_HEX]);
/* Derives the bytes of a file's header that identify its roll. */
void sl_state_derive_roll_tag(const struct sl_state_key *key, const struct sl_id *roll,
                              uint8_t ret[ROLL_TAG_BYTES]);
/* Reads the header of slot->file. A missing file gives zeros. */
sl_rc sl_state_read_header(const struct sl_state_slot *slot, uint8_t ret[HEADER_BYTES],
                           struct sl_err *err);
/* Reads and decrypts slot->file. The stored entries in `pending` point into *file. */
sl_rc sl_state_load(struct sl_state_slot *slot, struct sl_roll_state *state, struct sl_buf *file,
                    struct sl_state_pending_entry *pending, size_t *count, struct sl_err *err);
