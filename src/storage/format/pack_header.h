/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The header inside a pack (docs/format/pack.md). It repeats the pack's identity inside the
 * ciphertext, so that the pack's meaning is authenticated as well as its bytes. The content follows
 * it, padded with zeros.
 */
#pragma once

#include "base/bytes.h"
#include "format/entry.h"
#include "format/object_name.h"

#define SL_PACK_HEADER_BYTES 128u

struct sl_pack_header {
    uint8_t production[SL_PRODUCTION_BYTES];
    uint8_t session[SL_SESSION_BYTES];
    struct sl_id locker;
    uint32_t epoch;  /* of the locker's key */
    uint64_t number; /* of the pack within its session, from 0 */
};

void sl_pack_header_write(const struct sl_pack_header *h, uint8_t ret[SL_PACK_HEADER_BYTES]);
sl_rc sl_pack_header_read(struct sl_view in, struct sl_pack_header *ret, struct sl_err *err);

/* Return the plaintext size of a pack of k slices, whose encrypted payload is exactly k *
 * SL_SLICE_BYTES, and the size of its content without the header. */
uint64_t sl_pack_plain_bytes(unsigned need);
uint64_t sl_pack_content_bytes(unsigned need);
