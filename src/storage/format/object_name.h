/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names of stored objects (docs/format/names.md), which keepers see instead of ids. Two keepers
 * that compare their names find none in common, and a name reveals nothing without the session's
 * name key.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/derive.h"

#define SL_ID_BYTES     16u /* keepers, lockers and rolls are identified by 16 random bytes */
#define SL_NAME_BYTES   16u
#define SL_OBJECT_TEXT  38u /* "f/ab/abcdef..." with NUL */
#define SL_ATTEMPTS_MAX 4u  /* attempts 0..3 to store one object; readers try them in order */
#define SL_ID_TEXT      33u /* an id in hex, with NUL; also the name of a keeper's folder */

struct sl_id {
    uint8_t bytes[SL_ID_BYTES];
};

enum sl_object_kind {
    SL_OBJECT_SHARD = 'f', /* SL_SHARD_BYTES: one shard of one pack */
    /* SL_STORED_ENTRY_BYTES: one entry, encrypted separately for each keeper */
    SL_OBJECT_ENTRY = 's',
};

struct sl_object {
    enum sl_object_kind kind;
    uint8_t name[SL_NAME_BYTES];
};

/* Derives the name at `keeper` of pack or entry `number`, for the given `shard` (0 for a stored
 * entry) and `attempt`. */
void sl_object_derive_name(const struct sl_name_key *key, enum sl_object_kind kind,
                           const struct sl_id *keeper, uint64_t number, uint8_t shard,
                           uint32_t attempt, struct sl_object *ret);

/* Does the same with a wrapped key (crypto/keyring.h). */
struct sl_wrapped_key;
void sl_object_derive_name_wrapped(const struct sl_wrapped_key *key, enum sl_object_kind kind,
                                   const struct sl_id *keeper, uint64_t number, uint8_t shard,
                                   uint32_t attempt, struct sl_object *ret);

/* Does the same for many names under one key. `key` must have received the name key through
 * sl_mac_set_key(). */
void sl_object_derive_name_with_mac(struct sl_mac *key, enum sl_object_kind kind,
                                    const struct sl_id *keeper, uint64_t number, uint8_t shard,
                                    uint32_t attempt, struct sl_object *ret);

/* Convert a name to and from "f/<2 hex>/<32 hex>". Reading returns SL_E_BROKEN for anything else,
 * including upper case. */
void sl_object_name_text(const struct sl_object *o, char ret[SL_OBJECT_TEXT]);
sl_rc sl_object_name_parse(struct sl_view text, struct sl_object *ret, struct sl_err *err);

/* Returns the fixed size of objects of this kind. */
size_t sl_object_bytes(enum sl_object_kind kind);

/* Generate a random 16-byte id, and convert an id to and from hex. */
void sl_id_generate(struct sl_id *ret);
void sl_id_text(const struct sl_id *id, char ret[SL_ID_TEXT]);
sl_rc sl_id_parse(struct sl_view text, struct sl_id *ret, struct sl_err *err);
bool sl_id_equal(const struct sl_id *a, const struct sl_id *b);
