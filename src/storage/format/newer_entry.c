/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Both signatures cover bytes as they are stored, so they can be verified without knowing what most
 * of these bytes mean. See docs/format/entry.md.
 */
#include "format/newer_entry.h"

#include "crypto/derive.h"
#include "format/internal.h"

#define START_BYTES 16u /* of the content, the record and the session block: magic, version, more */

bool sl_newer_entry_read(struct sl_view plain, struct sl_newer_entry *ret)
{
    uint8_t signature[SL_SIGNATURE_BYTES], certificate[SL_SIGNATURE_BYTES], hash[SL_SHA256_BYTES];
    struct sl_cur c = sl_cur_over(plain);
    struct sl_newer_entry e;

    (void)sl_cur_take(&c, START_BYTES);
    const struct sl_view record = sl_cur_take(&c, SL_ENTRY_RECORD_BYTES);
    sl_cur_copy(&c, signature, sizeof signature);
    const uint32_t block_bytes = sl_cur_u32(&c);
    if (block_bytes < START_BYTES + sizeof e.author + sizeof certificate)
        return false;
    const struct sl_view block = sl_cur_take(&c, block_bytes - sizeof certificate);
    sl_cur_copy(&c, certificate, sizeof certificate);
    if (c.failed)
        return false;

    c = sl_cur_over(record);
    (void)sl_cur_take(&c, START_BYTES);
    sl_cur_copy(&c, e.production, sizeof e.production);
    sl_cur_copy(&c, e.session, sizeof e.session);
    e.number = sl_cur_u64(&c);
    c = sl_cur_over(block);
    (void)sl_cur_take(&c, START_BYTES);
    sl_cur_copy(&c, e.author, sizeof e.author);
    sl_sha256_of(block, hash);
    if (!sl_sign_verify(e.session, SL_ENTRY_PURPOSE, record, signature) ||
        !sl_session_is_certified_by(e.production, e.session, e.author, hash, certificate))
        return false;
    *ret = e;
    return true;
}
