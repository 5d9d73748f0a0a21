/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes a home's file of findings (findings_format.h).
 */
#include "transfer/findings_format.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC     "SLFOUND\n"
#define ROW_BYTES (SL_ID_BYTES + 1u + SL_SESSION_BYTES + 8u)

int sl_finding_compare_keeper_kind_item(const struct sl_finding_row *a,
                                        const struct sl_finding_row *b)
{
    int cmp = memcmp(a->keeper.bytes, b->keeper.bytes, SL_ID_BYTES);

    if (cmp == 0)
        cmp = a->kind - b->kind;
    if (cmp == 0)
        cmp = memcmp(a->item.session, b->item.session, SL_SESSION_BYTES);
    if (cmp == 0)
        cmp = (a->item.number > b->item.number) - (a->item.number < b->item.number);
    return cmp;
}

void sl_finding_list_clear(struct sl_finding_list *l)
{
    free(l->rows);
    *l = (struct sl_finding_list){ 0 };
}

static void write_item_id(struct sl_writer *writer, const struct sl_item_id *item)
{
    sl_writer_bytes(writer, item->session, SL_SESSION_BYTES);
    sl_writer_u64(writer, item->number);
}

static void write_keeper_record(struct sl_writer *writer, const struct sl_finding_keeper_record *k)
{
    sl_writer_bytes(writer, k->keeper.bytes, SL_ID_BYTES);
    sl_writer_u64(writer, (uint64_t)k->overflowed_at);
    sl_writer_u64(writer, (uint64_t)k->round.verified_since);
    sl_writer_u64(writer, (uint64_t)k->round.reached);
    sl_writer_u64(writer, (uint64_t)k->round.began);
    sl_writer_u64(writer, k->round.done);
    sl_writer_u64(writer, k->round.total);
    sl_writer_u8(writer, k->round.phase);
    write_item_id(writer, &k->round.start);
    write_item_id(writer, &k->round.next);
}

sl_rc sl_finding_list_write(const struct sl_finding_list *l, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, (uint32_t)l->keeper_count);
    sl_writer_u32(&writer, (uint32_t)l->count);
    for (size_t i = 0; i < l->keeper_count; i++)
        write_keeper_record(&writer, &l->keepers[i]);
    for (size_t i = 0; i < l->count; i++) {
        sl_writer_bytes(&writer, l->rows[i].keeper.bytes, SL_ID_BYTES);
        sl_writer_u8(&writer, l->rows[i].kind);
        write_item_id(&writer, &l->rows[i].item);
    }
    return sl_writer_finish(&writer);
}

static void read_item_id(struct sl_cur *c, struct sl_item_id *item)
{
    sl_cur_copy(c, item->session, SL_SESSION_BYTES);
    item->number = sl_cur_u64(c);
}

static void read_keeper_record(struct sl_cur *c, struct sl_finding_keeper_record *k)
{
    sl_cur_copy(c, k->keeper.bytes, SL_ID_BYTES);
    k->overflowed_at = (int64_t)sl_cur_u64(c);
    k->round.verified_since = (int64_t)sl_cur_u64(c);
    k->round.reached = (int64_t)sl_cur_u64(c);
    k->round.began = (int64_t)sl_cur_u64(c);
    k->round.done = sl_cur_u64(c);
    k->round.total = sl_cur_u64(c);
    k->round.phase = sl_cur_u8(c);
    read_item_id(c, &k->round.start);
    read_item_id(c, &k->round.next);
}

sl_rc sl_finding_list_read(struct sl_view in, struct sl_finding_list *ret, struct sl_err *err)
{
    const char *description = _("the key folder's saved results of verifying the keepers");
    SL_AUTO_CLEAR(finding_list) l = { 0 };
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_field_read_magic(&c, MAGIC, description, err));
    l.keeper_count = sl_cur_u32(&c);
    l.count = l.capacity = sl_cur_u32(&c);
    if (l.keeper_count > SL_KEEPERS_MAX || l.count > SL_FINDINGS_ROWS_MAX ||
        l.count > c.left / ROW_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is damaged: it is incomplete, or has too many items"), description);
    for (size_t i = 0; i < l.keeper_count; i++)
        read_keeper_record(&c, &l.keepers[i]);
    l.rows = calloc(l.count + 1, sizeof *l.rows);
    SL_TRY(sl_check_alloc(l.rows, err));
    for (size_t i = 0; i < l.count; i++) {
        sl_cur_copy(&c, l.rows[i].keeper.bytes, SL_ID_BYTES);
        l.rows[i].kind = sl_cur_u8(&c);
        read_item_id(&c, &l.rows[i].item);
        if (i > 0 && sl_finding_compare_keeper_kind_item(&l.rows[i - 1], &l.rows[i]) >= 0)
            return sl_fail(err, SL_E_BROKEN, _("%s is damaged: its items are not in order"),
                           description);
    }
    SL_TRY(sl_cur_end(&c, description, err));
    *ret = l;
    l.rows = NULL;
    return SL_OK;
}
