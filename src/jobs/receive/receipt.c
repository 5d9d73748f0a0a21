/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the receipt, whose layout is in receipt.h.
 */
#include "receive/receipt.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC      "SLRECPT\n"
#define NAME_BYTES 8u

static void compute_mac(const uint8_t production[SL_PRODUCTION_BYTES], struct sl_view in,
                        uint8_t ret[SL_SHA256_BYTES])
{
    sl_hmac_sha256((struct sl_view){ production, SL_PRODUCTION_BYTES }, in, ret);
}

void sl_receipt_path(const uint8_t production[SL_PRODUCTION_BYTES], char ret[SL_RECEIPT_PATH_TEXT])
{
    char name[SL_HEX_LEN(NAME_BYTES) + 1] = "";
    uint8_t mac[SL_SHA256_BYTES];

    compute_mac(production, sl_view_of("safelight/1 receipt"), mac);
    sl_hex_encode((struct sl_view){ mac, NAME_BYTES }, name);
    (void)snprintf(ret, SL_RECEIPT_PATH_TEXT, "receipts/%s", name);
}

/* ---- Encoding the receipt ---- */

/* Anybody can write a label. One that names nothing of this production is forgotten with its file,
 * so that it cannot ask for numbers for ever. */
static bool parcel_belongs_in_receipt(const struct sl_catalogue *c,
                                      const struct sl_catalogue_parcel *p)
{
    bool known = p->path == NULL || p->was_complete;

    for (size_t i = 0; i < p->object_count && !known; i++)
        known = c->objects[p->objects[i]].identified || c->objects[p->objects[i]].stamp != 0;
    return known && p->ours && p->head.number > 0;
}

/* A parcel without objects only fills its number, which the parcels around it must confirm. */
static bool fills_known_number(const struct sl_catalogue *c, size_t index,
                               const struct sl_catalogue_parcel *previous)
{
    const struct sl_catalogue_parcel *p = &c->parcels[index];

    if (!p->ours || p->label_damaged || p->object_count > 0)
        return false;
    bool known = previous != NULL &&
                 sl_parcel_series_equal(&p->head.series, &previous->head.series) &&
                 p->head.number <= previous->head.count + 1;
    for (size_t i = sl_catalogue_end_of_series(c, index) - 1; i > index && !known; i--)
        known = parcel_belongs_in_receipt(c, &c->parcels[i]);
    return known;
}

/* Returns the next parcel to record after `previous` (NULL: the first), one for each number. */
static const struct sl_catalogue_parcel *
next_parcel_for_receipt(const struct sl_catalogue *c, const struct sl_catalogue_parcel *previous)
{
    const size_t start = previous != NULL ? (size_t)(previous - c->parcels) + 1 : 0;

    for (size_t i = start; i < c->parcel_count; i++) {
        const struct sl_catalogue_parcel *p = &c->parcels[i];
        const bool repeated = previous != NULL && p->head.number == previous->head.number &&
                              sl_parcel_series_equal(&p->head.series, &previous->head.series);
        if (!repeated && (parcel_belongs_in_receipt(c, p) || fills_known_number(c, i, previous)))
            return p;
    }
    return NULL;
}

/* Numbers the objects to record from 1, leaves 0 for the others, and returns the count. */
static uint32_t assign_object_positions_in_receipt(const struct sl_catalogue *c,
                                                   uint32_t *positions)
{
    const struct sl_catalogue_parcel *p = NULL;
    uint32_t count = 0;

    while ((p = next_parcel_for_receipt(c, p)) != NULL)
        for (size_t i = 0; i < p->object_count; i++)
            positions[p->objects[i]] = 1;
    for (size_t i = 0; i < c->object_count; i++)
        if (positions[i] != 0 || c->objects[i].stamp != 0)
            positions[i] = ++count;
    return count;
}

static void write_object(struct sl_writer *w, const struct sl_catalogue_object *o)
{
    sl_writer_bytes(w, o->keeper.bytes, sizeof o->keeper.bytes);
    sl_writer_u8(w, (uint8_t)o->name.kind);
    sl_writer_bytes(w, o->name.name, sizeof o->name.name);
    sl_writer_u64(w, o->stamp);
    sl_writer_u8(w, o->unusable);
}

static void write_parcel(struct sl_writer *w, const struct sl_catalogue_parcel *p,
                         const uint32_t *positions)
{
    sl_writer_bytes(w, p->head.series.bytes, sizeof p->head.series.bytes);
    sl_writer_u32(w, p->head.number);
    sl_writer_u32(w, p->head.first);
    sl_writer_u32(w, p->head.count);
    sl_writer_u32(w, p->head.since);
    sl_writer_u32(w, p->head.twin);
    sl_writer_u8(w, p->label_damaged);
    sl_writer_u8(w, p->was_complete);
    sl_writer_u32(w, p->object_count);
    for (size_t i = 0; i < p->object_count; i++)
        sl_writer_u32(w, positions[p->objects[i]] - 1);
}

sl_rc sl_receipt_encode(const struct sl_catalogue *c, const uint8_t production[SL_PRODUCTION_BYTES],
                        struct sl_buf *out, struct sl_err *err)
{
    uint32_t *positions = calloc(c->object_count + 1, sizeof *positions);
    struct sl_writer w = sl_writer_to(out, err);
    const struct sl_catalogue_parcel *p = NULL;
    uint8_t mac[SL_SHA256_BYTES];

    if (positions == NULL)
        return sl_fail_memory(err);
    sl_writer_magic(&w, MAGIC);
    sl_writer_u32(&w, assign_object_positions_in_receipt(c, positions));
    for (size_t i = 0; i < c->object_count; i++)
        if (positions[i] != 0)
            write_object(&w, &c->objects[i]);
    while ((p = next_parcel_for_receipt(c, p)) != NULL)
        write_parcel(&w, p, positions);
    free(positions);
    compute_mac(production, sl_buf_view(out), mac);
    sl_writer_bytes(&w, mac, sizeof mac);
    return sl_writer_finish(&w);
}

/* ---- Decoding the receipt ---- */

static sl_rc fail_damaged(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("parcels-record-damaged"),
                      _("the list of received parcels is damaged"));
}

static sl_rc read_object(struct sl_cur *in, struct sl_catalogue *c, struct sl_err *err)
{
    struct sl_object name;
    struct sl_id keeper;
    uint32_t index = 0;

    sl_cur_copy(in, keeper.bytes, sizeof keeper.bytes);
    const uint8_t kind = sl_cur_u8(in);
    sl_cur_copy(in, name.name, sizeof name.name);
    if (kind != SL_OBJECT_SHARD && kind != SL_OBJECT_ENTRY)
        return fail_damaged(err);
    name.kind = kind;
    SL_TRY(sl_catalogue_find_or_add_object(c, &keeper, &name, &index, err));
    c->objects[index].stamp = sl_cur_u64(in);
    c->objects[index].unusable = sl_cur_u8(in) != 0;
    return SL_OK;
}

static sl_rc read_parcel(struct sl_cur *in, struct sl_catalogue *c, struct sl_err *err)
{
    struct sl_parcel_head head = { 0 };

    sl_cur_copy(in, head.series.bytes, sizeof head.series.bytes);
    head.number = sl_cur_u32(in);
    head.first = sl_cur_u32(in);
    head.count = sl_cur_u32(in);
    head.since = sl_cur_u32(in);
    head.twin = sl_cur_u32(in);
    const bool label_damaged = sl_cur_u8(in) != 0;
    const bool was_complete = sl_cur_u8(in) != 0;
    const uint32_t count = sl_cur_u32(in);
    if (count > SL_PARCEL_OBJECTS_MAX || head.number > SL_PARCEL_NUMBER_MAX ||
        (!label_damaged && !sl_parcel_head_is_valid(&head)))
        return fail_damaged(err);

    SL_TRY(sl_catalogue_add_parcel(c, &head, count, err));
    struct sl_catalogue_parcel *p = &c->parcels[c->parcel_count - 1];
    p->label_damaged = label_damaged;
    p->was_complete = was_complete;
    p->ours = true;
    while (p->object_count < count) {
        const uint32_t index = sl_cur_u32(in);
        if (index >= c->object_count)
            return fail_damaged(err);
        p->objects[p->object_count++] = index;
    }
    return SL_OK;
}

sl_rc sl_receipt_decode(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                        struct sl_catalogue *ret, struct sl_err *err)
{
    uint8_t mac[SL_SHA256_BYTES];

    if (in.len < sizeof mac)
        return fail_damaged(err);
    in.len -= sizeof mac;
    struct sl_cur cur = sl_cur_over(in);
    SL_TRY(sl_field_read_magic(&cur, MAGIC, _("list of received parcels"), err));
    compute_mac(production, in, mac);
    if (memcmp(mac, in.at + in.len, sizeof mac) != 0)
        return fail_damaged(err);
    for (uint32_t left = sl_cur_u32(&cur); left > 0; left--)
        SL_TRY(read_object(&cur, ret, err));
    while (cur.left > 0 && !cur.failed)
        SL_TRY(read_parcel(&cur, ret, err));
    return sl_cur_done(&cur) ? SL_OK : fail_damaged(err);
}
