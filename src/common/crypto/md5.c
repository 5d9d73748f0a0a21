/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * MD5 using OpenSSL. It is fetched on demand, because a system may disable MD5 alone.
 */
#include "crypto/md5.h"

#include <string.h>

#include "crypto/digest.h"

bool sl_md5_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_MD5_BYTES])
{
    SL_AUTO_FREE(digest) *md5 = NULL;
    uint8_t digest[SL_DIGEST_BYTES_MAX];

    if (sl_digest_new(SL_DIGEST_MD5, &md5, NULL) != SL_OK)
        return false;
    for (size_t i = 0; i < count; i++)
        sl_digest_update(md5, in[i]);
    sl_digest_finish(md5, digest);
    memcpy(ret, digest, SL_MD5_BYTES);
    return true;
}
