/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds, encodes and decodes a request for the packs of a cut.
 */
#include "format/cut_request.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "format/field_writer.h"

#define VERSION         1u
#define HEAD_BYTES      13u
#define ROLL_BYTES      6u
#define ROW_BYTES       6u
#define CHECK_BYTES     4u
#define ROLL_NUMBER_MAX 999999999u

void sl_cut_request_clear(struct sl_cut_request *request)
{
    free(request->rows);
    *request = (struct sl_cut_request){ 0 };
}

/* ---- rows ---- */

static int compare_parts(const struct sl_requested_packs *a, const struct sl_requested_packs *b)
{
    const int order = strcmp(a->roll, b->roll);

    if (order != 0)
        return order;
    return a->part != b->part ? a->part - b->part : b->is_manifest - a->is_manifest;
}

static int compare_rows(const void *left, const void *right)
{
    const struct sl_requested_packs *a = left, *b = right;
    const int order = compare_parts(a, b);

    return order != 0 ? order : a->first - b->first;
}

static bool merge_into(struct sl_requested_packs *last, const struct sl_requested_packs *next)
{
    const int end = last->first + last->count, next_end = next->first + next->count;

    if (compare_parts(last, next) != 0 || next->first < last->first || next->first > end ||
        (last->is_manifest && next->first != last->first))
        return false;
    if (next_end > end)
        last->count = (uint16_t)(next_end - last->first);
    return true;
}

sl_rc sl_cut_request_add(struct sl_cut_request *request, const struct sl_requested_packs *packs,
                         struct sl_err *err)
{
    if (request->count > 0 && merge_into(&request->rows[request->count - 1], packs))
        return SL_OK;
    if (request->count == SL_CUT_REQUEST_ROWS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the cut needs too many separate pieces: ask for one reel at a time"));
    SL_TRY(sl_array_grow((void **)&request->rows, request->count, &request->capacity, sizeof *packs,
                         err));
    request->rows[request->count++] = *packs;
    return SL_OK;
}

void sl_cut_request_normalise(struct sl_cut_request *request)
{
    size_t kept = 0;

    if (request->count > 0)
        qsort(request->rows, request->count, sizeof *request->rows, compare_rows);
    for (size_t i = 0; i < request->count; i++)
        if (kept == 0 || !merge_into(&request->rows[kept - 1], &request->rows[i]))
            request->rows[kept++] = request->rows[i];
    request->count = kept;
}

size_t sl_cut_request_end_of_roll(const struct sl_cut_request *request, size_t first)
{
    size_t end = first;

    while (end < request->count && strcmp(request->rows[end].roll, request->rows[first].roll) == 0)
        end++;
    return end;
}

bool sl_cut_request_is_older(const struct sl_cut_request *request,
                             const struct sl_cut_request *than)
{
    return request->asker == than->asker && request->serial < than->serial;
}

/* ---- encoding ---- */

static uint32_t value_of_roll_number(const char *number)
{
    uint32_t value = 0;

    for (; *number != '\0'; number++)
        if (*number != '-')
            value = value * 10 + (uint32_t)(*number - '0');
    return value;
}

/* A roll's count of rows has two bytes, so a roll may take several groups. */
static size_t end_of_group(const struct sl_cut_request *request, size_t first)
{
    const size_t end = sl_cut_request_end_of_roll(request, first);

    return end - first > UINT16_MAX ? first + UINT16_MAX : end;
}

static void compute_film_tag(const uint8_t production[SL_PRODUCTION_BYTES], struct sl_view content,
                             uint8_t ret[SL_SHA256_BYTES])
{
    sl_hmac_sha256_of_pieces((struct sl_view){ production, SL_PRODUCTION_BYTES },
                             sl_view_of("safelight/1 cut request"), &content, 1, ret);
}

sl_rc sl_cut_request_encode(const struct sl_cut_request *request,
                            const uint8_t production[SL_PRODUCTION_BYTES], struct sl_buf *out,
                            struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);
    size_t bytes = HEAD_BYTES + request->count * ROW_BYTES + (size_t)2 * CHECK_BYTES;
    uint8_t check[SL_SHA256_BYTES];

    for (size_t i = 0; i < request->count; i = end_of_group(request, i))
        bytes += ROLL_BYTES;
    sl_writer_u8(&w, VERSION);
    sl_writer_u32(&w, (uint32_t)bytes);
    sl_writer_u32(&w, request->asker);
    sl_writer_u32(&w, request->serial);
    for (size_t i = 0; i < request->count;) {
        const size_t end = end_of_group(request, i);
        sl_writer_u32(&w, value_of_roll_number(request->rows[i].roll));
        sl_writer_u16(&w, (uint16_t)(end - i));
        for (; i < end; i++) {
            sl_writer_u16(&w, request->rows[i].part);
            sl_writer_u16(&w, request->rows[i].first);
            sl_writer_u16(&w, request->rows[i].is_manifest ? 0 : request->rows[i].count);
        }
    }
    if (w.rc != SL_OK)
        return sl_writer_finish(&w);
    compute_film_tag(production, (struct sl_view){ out->at + w.begin, out->len - w.begin }, check);
    sl_writer_bytes(&w, check, CHECK_BYTES);
    sl_sha256_of((struct sl_view){ out->at + w.begin, out->len - w.begin }, check);
    sl_writer_bytes(&w, check, CHECK_BYTES);
    return sl_writer_finish(&w);
}

/* ---- decoding ---- */

static sl_rc fail_mistyped(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-request-mistyped"),
                      _("the editor's request has a mistake: ask for the message as a file"));
}

static sl_rc check_whole(struct sl_view bytes, const uint8_t production[SL_PRODUCTION_BYTES],
                         struct sl_err *err)
{
    struct sl_cur head = sl_cur_over(bytes);
    uint8_t check[SL_SHA256_BYTES];
    const uint8_t version = sl_cur_u8(&head);
    const uint32_t announced = sl_cur_u32(&head);

    if (bytes.len < HEAD_BYTES + 2 * CHECK_BYTES ||
        (bytes.len < announced && announced <= SL_CUT_REQUEST_BYTES_MAX))
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-request-cut-off"),
                          _("the editor's request is cut off: ask for the message as a file"));
    bytes.len -= CHECK_BYTES;
    sl_sha256_of(bytes, check);
    if (memcmp(check, bytes.at + bytes.len, CHECK_BYTES) != 0)
        return fail_mistyped(err);
    if (version != VERSION)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-request-newer"),
                          _("the editor's request needs a newer version of Safelight"));
    bytes.len -= CHECK_BYTES;
    compute_film_tag(production, bytes, check);
    if (memcmp(check, bytes.at + bytes.len, CHECK_BYTES) != 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-request-other-film"),
                          _("the editor's request is for another film"));
    return SL_OK;
}

static sl_rc decode_roll(struct sl_cur *c, struct sl_cut_request *ret, struct sl_err *err)
{
    struct sl_requested_packs row = { 0 };
    const uint32_t roll = sl_cur_u32(c);
    const size_t count = sl_cur_u16(c);

    if (roll > ROLL_NUMBER_MAX || count == 0 || count * ROW_BYTES > c->left)
        return fail_mistyped(err);
    (void)snprintf(row.roll, sizeof row.roll, "%03u-%03u-%03u", (unsigned)(roll / 1000000 % 1000),
                   (unsigned)(roll / 1000 % 1000), (unsigned)(roll % 1000));
    for (size_t i = 0; i < count; i++) {
        row.part = sl_cur_u16(c);
        row.first = sl_cur_u16(c);
        row.count = sl_cur_u16(c);
        row.is_manifest = row.count == 0;
        row.count += row.is_manifest;
        if (row.first + row.count > (int)SL_PART_PACKS_MAX + 1)
            return fail_mistyped(err);
        SL_TRY(sl_cut_request_add(ret, &row, err));
    }
    return SL_OK;
}

sl_rc sl_cut_request_decode(struct sl_view bytes, const uint8_t production[SL_PRODUCTION_BYTES],
                            struct sl_cut_request *ret, struct sl_err *err)
{
    *ret = (struct sl_cut_request){ 0 };
    SL_TRY(check_whole(bytes, production, err));
    struct sl_cur c =
        sl_cur_over((struct sl_view){ bytes.at, bytes.len - (size_t)2 * CHECK_BYTES });
    (void)sl_cur_take(&c, 5);
    ret->asker = sl_cur_u32(&c);
    ret->serial = sl_cur_u32(&c);
    while (c.left > 0)
        SL_TRY(decode_roll(&c, ret, err));
    sl_cut_request_normalise(ret);
    return SL_OK;
}
