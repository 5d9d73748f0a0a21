/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds, encodes and decodes timestamp pages: 256 salted hashes and their timestamp proofs. See
 * docs/format/timestamps.md.
 */
#include "format/timestamps.h"

#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/secret.h"
#include "format/internal.h"

#define MAGIC "SLDATED\n"
#define INFO  "safelight/1 date line"

static int by_bytes(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

/* DATED-1: rising, none twice. */
static bool is_sorted(const struct sl_dated *d)
{
    for (size_t i = 1; i < SL_DATED_LINES; i++)
        if (by_bytes(d->lines[i - 1], d->lines[i]) >= 0)
            return false;
    return true;
}

sl_rc sl_dated_write(const struct sl_dated *d, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);
    size_t bytes = 0;

    for (size_t i = 0; i < d->count && i < SL_DATED_PROOFS_MAX; i++)
        bytes += d->proofs[i].bytes.len;
    if (!is_sorted(d) || d->count > SL_DATED_PROOFS_MAX || bytes > SL_DATED_PROOFS_BYTES)
        return sl_fail(
            err, SL_E_USAGE,
            _("too many checksums of testimonies, or too many timestamps, for one journal entry"));
    sl_pen_stamp(&p, MAGIC);
    sl_pen_u32(&p, (uint32_t)d->count);
    for (size_t i = 0; i < SL_DATED_LINES; i++)
        sl_pen_bytes(&p, d->lines[i], sizeof d->lines[i]);
    for (size_t i = 0; i < d->count; i++) {
        sl_pen_u16(&p, d->proofs[i].kind);
        sl_pen_u32(&p, (uint32_t)d->proofs[i].bytes.len);
        sl_pen_view(&p, d->proofs[i].bytes);
    }
    return sl_pen_done(&p);
}

sl_rc sl_dated_read(struct sl_view in, struct sl_dated *ret, struct sl_err *err)
{
    const char *what = _("a timestamped list of testimonies' checksums");
    struct sl_cur c = sl_cur_over(in);
    struct sl_dated d = { 0 };
    size_t bytes = 0;

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    d.count = sl_cur_u32(&c);
    if (d.count > SL_DATED_PROOFS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: it has %zu timestamps, which is too many"), what, d.count);
    for (size_t i = 0; i < SL_DATED_LINES; i++)
        sl_cur_copy(&c, d.lines[i], sizeof d.lines[i]);
    for (size_t i = 0; i < d.count; i++) {
        d.proofs[i].kind = sl_cur_u16(&c);
        d.proofs[i].bytes = sl_cur_take(&c, sl_cur_u32(&c));
        bytes += d.proofs[i].bytes.len;
    }
    SL_TRY(sl_cur_end(&c, what, err));
    if (!is_sorted(&d) || bytes > SL_DATED_PROOFS_BYTES)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s is invalid: its items are not sorted, or its timestamps take too many bytes"),
            what);
    *ret = d;
    return SL_OK;
}

sl_rc sl_dated_fill(const uint8_t (*lines)[SL_SHA256_BYTES], size_t count, struct sl_dated *ret,
                    struct sl_err *err)
{
    if (count > SL_DATED_LINES)
        return sl_fail(
            err, SL_E_USAGE,
            _("too many checksums of testimonies, or too many timestamps, for one journal entry"));
    *ret = (struct sl_dated){ 0 };
    sl_random(ret->lines, sizeof ret->lines); /* DATED-4 */
    for (size_t i = 0; i < count; i++)
        memcpy(ret->lines[i], lines[i], sizeof ret->lines[i]);
    qsort(ret->lines, SL_DATED_LINES, sizeof *ret->lines, by_bytes);
    return is_sorted(ret) ? SL_OK
                          : sl_fail(err, SL_E_USAGE,
                                    _("a timestamped list of testimonies' checksums is invalid: it "
                                      "contains the same line twice"));
}

bool sl_dated_has(const struct sl_dated *d, const uint8_t line[SL_SHA256_BYTES])
{
    return bsearch(line, d->lines, SL_DATED_LINES, sizeof *d->lines, by_bytes) != NULL;
}

void sl_dated_page(const struct sl_dated *d, uint8_t ret[SL_DATED_PAGE_BYTES])
{
    char *at = (char *)ret;

    for (size_t i = 0; i < SL_DATED_LINES; i++) {
        sl_hex_write((struct sl_view){ d->lines[i], sizeof d->lines[i] }, at);
        at += (size_t)2 * SL_SHA256_BYTES;
        *at++ = '\n';
    }
}

void sl_dated_salt(struct sl_view identity, const uint8_t entry[SL_SHA256_BYTES],
                   uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t key[SL_SHA256_BYTES];

    sl_hkdf_sha256(identity, (struct sl_view){ 0 }, sl_view_of(INFO), key, sizeof key);
    sl_hmac_sha256((struct sl_view){ key, sizeof key }, (struct sl_view){ entry, SL_SHA256_BYTES },
                   ret);
    sl_wipe(key, sizeof key);
}

void sl_dated_line(const uint8_t salt[SL_SHA256_BYTES], struct sl_view of,
                   uint8_t ret[SL_SHA256_BYTES])
{
    struct sl_view pieces[] = { { salt, SL_SHA256_BYTES }, of };

    sl_sha256_of_pieces(pieces, 2, ret);
}
