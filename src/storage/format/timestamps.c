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

#define MAGIC     "SLDATED\n"
#define HKDF_INFO "safelight/1 date line"

static int compare_hashes(const void *a, const void *b)
{
    return memcmp(a, b, SL_SHA256_BYTES);
}

/* The page's hashes must be in ascending order, without duplicates (DATED-1). */
static bool are_lines_sorted(const struct sl_timestamp_page *page)
{
    for (size_t i = 1; i < SL_TIMESTAMP_LINES; i++)
        if (compare_hashes(page->lines[i - 1], page->lines[i]) >= 0)
            return false;
    return true;
}

sl_rc sl_timestamp_page_write(const struct sl_timestamp_page *page, struct sl_buf *out,
                              struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    size_t bytes = 0;

    for (size_t i = 0; i < page->proof_count && i < SL_TIMESTAMP_PROOFS_MAX; i++)
        bytes += page->proofs[i].bytes.len;
    if (!are_lines_sorted(page) || page->proof_count > SL_TIMESTAMP_PROOFS_MAX ||
        bytes > SL_TIMESTAMP_PROOFS_BYTES)
        return sl_fail(
            err, SL_E_USAGE,
            _("too many checksums of testimonies, or too many timestamps, for one journal entry"));
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, (uint32_t)page->proof_count);
    for (size_t i = 0; i < SL_TIMESTAMP_LINES; i++)
        sl_writer_bytes(&writer, page->lines[i], sizeof page->lines[i]);
    for (size_t i = 0; i < page->proof_count; i++) {
        sl_writer_u16(&writer, page->proofs[i].kind);
        sl_writer_u32(&writer, (uint32_t)page->proofs[i].bytes.len);
        sl_writer_view(&writer, page->proofs[i].bytes);
    }
    return sl_writer_finish(&writer);
}

sl_rc sl_timestamp_page_read(struct sl_view in, struct sl_timestamp_page *ret, struct sl_err *err)
{
    const char *what = _("a timestamped list of testimonies' checksums");
    struct sl_cur c = sl_cur_over(in);
    struct sl_timestamp_page page = { 0 };
    size_t bytes = 0;

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    page.proof_count = sl_cur_u32(&c);
    if (page.proof_count > SL_TIMESTAMP_PROOFS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: it has %zu timestamps, which is too many"), what,
                       page.proof_count);
    for (size_t i = 0; i < SL_TIMESTAMP_LINES; i++)
        sl_cur_copy(&c, page.lines[i], sizeof page.lines[i]);
    for (size_t i = 0; i < page.proof_count; i++) {
        page.proofs[i].kind = sl_cur_u16(&c);
        page.proofs[i].bytes = sl_cur_take(&c, sl_cur_u32(&c));
        bytes += page.proofs[i].bytes.len;
    }
    SL_TRY(sl_cur_end(&c, what, err));
    if (!are_lines_sorted(&page) || bytes > SL_TIMESTAMP_PROOFS_BYTES)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s is invalid: its items are not sorted, or its timestamps take too many bytes"),
            what);
    *ret = page;
    return SL_OK;
}

sl_rc sl_timestamp_page_fill(const uint8_t (*lines)[SL_SHA256_BYTES], size_t count,
                             struct sl_timestamp_page *ret, struct sl_err *err)
{
    if (count > SL_TIMESTAMP_LINES)
        return sl_fail(
            err, SL_E_USAGE,
            _("too many checksums of testimonies, or too many timestamps, for one journal entry"));
    *ret = (struct sl_timestamp_page){ 0 };
    /* Unused lines are random, so that the page does not reveal how many are real (DATED-4). */
    sl_random_bytes(ret->lines, sizeof ret->lines);
    for (size_t i = 0; i < count; i++)
        memcpy(ret->lines[i], lines[i], sizeof ret->lines[i]);
    qsort(ret->lines, SL_TIMESTAMP_LINES, sizeof *ret->lines, compare_hashes);
    return are_lines_sorted(ret)
               ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("a timestamped list of testimonies' checksums is invalid: it "
                           "contains the same line twice"));
}

bool sl_timestamp_page_has_line(const struct sl_timestamp_page *page,
                                const uint8_t line[SL_SHA256_BYTES])
{
    return bsearch(line, page->lines, SL_TIMESTAMP_LINES, sizeof *page->lines, compare_hashes) !=
           NULL;
}

void sl_timestamp_page_text(const struct sl_timestamp_page *page,
                            uint8_t ret[SL_TIMESTAMP_PAGE_BYTES])
{
    char *at = (char *)ret;

    for (size_t i = 0; i < SL_TIMESTAMP_LINES; i++) {
        sl_hex_encode((struct sl_view){ page->lines[i], sizeof page->lines[i] }, at);
        at += (size_t)2 * SL_SHA256_BYTES;
        *at++ = '\n';
    }
}

void sl_timestamp_derive_salt(struct sl_view identity, const uint8_t entry[SL_SHA256_BYTES],
                              uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t key[SL_SHA256_BYTES];

    sl_hkdf_sha256(identity, (struct sl_view){ 0 }, sl_view_of(HKDF_INFO), key, sizeof key);
    sl_hmac_sha256((struct sl_view){ key, sizeof key }, (struct sl_view){ entry, SL_SHA256_BYTES },
                   ret);
    sl_wipe(key, sizeof key);
}

void sl_timestamp_hash_line(const uint8_t salt[SL_SHA256_BYTES], struct sl_view data,
                            uint8_t ret[SL_SHA256_BYTES])
{
    struct sl_view pieces[] = { { salt, SL_SHA256_BYTES }, data };

    sl_sha256_of_pieces(pieces, 2, ret);
}
