/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the header inside a pack, and computes how much a pack holds. See
 * docs/format/pack.md.
 */
#include "format/pack_header.h"

#include <assert.h>

#include "base/limits.h"
#include "base/message.h"
#include "crypto/age.h"
#include "format/internal.h"

#define MAGIC          "SLPACK\n\0"
#define RESERVED_BYTES 24u /* The header ends with this many zero bytes. */

void sl_pack_header_write(const struct sl_pack_header *h, uint8_t ret[SL_PACK_HEADER_BYTES])
{
    struct sl_buf out = sl_buf_fixed(ret, SL_PACK_HEADER_BYTES);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, h->epoch);
    sl_writer_bytes(&writer, h->production, sizeof h->production);
    sl_writer_bytes(&writer, h->session, sizeof h->session);
    sl_writer_bytes(&writer, h->locker.bytes, sizeof h->locker.bytes);
    sl_writer_u64(&writer, h->number);
    sl_writer_zeros(&writer, RESERVED_BYTES);
    assert(writer.rc == SL_OK && out.len == SL_PACK_HEADER_BYTES);
}

sl_rc sl_pack_header_read(struct sl_view in, struct sl_pack_header *ret, struct sl_err *err)
{
    const char *what = _("the header inside a pack");
    struct sl_cur c = sl_cur_over(in);
    struct sl_pack_header h = { 0 };

    /* The header must begin with its magic and a known version (PACK-5). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    h.epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, h.production, sizeof h.production);
    sl_cur_copy(&c, h.session, sizeof h.session);
    sl_cur_copy(&c, h.locker.bytes, sizeof h.locker.bytes);
    h.number = sl_cur_u64(&c);
    /* The reserved bytes must be zero (PACK-4). */
    SL_TRY(sl_field_read_zeros(&c, RESERVED_BYTES, what, err));
    SL_TRY(sl_cur_end(&c, what, err)); /* The header has exactly 128 bytes (PACK-4). */
    *ret = h;
    return SL_OK;
}

/* Returns the plaintext length that encrypts to exactly k slices (PACK-2). Such a length exists for
 * every k from 1 to 16, because the last age chunk is never empty. */
uint64_t sl_pack_plain_bytes(unsigned need)
{
    uint64_t plain = 0;

    assert(need >= 1 && need <= SL_NEED_MAX);
    bool fits = sl_age_plaintext_size((uint64_t)need * SL_SLICE_BYTES, &plain);
    assert(fits);
    return plain;
}

uint64_t sl_pack_content_bytes(unsigned need)
{
    return sl_pack_plain_bytes(need) - SL_PACK_HEADER_BYTES;
}
