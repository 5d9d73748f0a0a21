/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes a home's file of findings (docs/format/findings.md).
 */
#include "transfer/findings_format.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC     "SLFOUND\n"
#define ROW_BYTES (SL_ID_BYTES + 1u + SL_SESSION_BYTES + 8u)

int sl_finding_order(const struct sl_finding_row *a, const struct sl_finding_row *b)
{
    int order = memcmp(a->keeper.bytes, b->keeper.bytes, SL_ID_BYTES);

    if (order == 0)
        order = a->what - b->what;
    if (order == 0)
        order = memcmp(a->item.session, b->item.session, SL_SESSION_BYTES);
    if (order == 0)
        order = (a->item.number > b->item.number) - (a->item.number < b->item.number);
    return order;
}

void sl_finding_list_clear(struct sl_finding_list *l)
{
    free(l->rows);
    *l = (struct sl_finding_list){ 0 };
}

static void write_item(struct sl_pen *p, const struct sl_item *item)
{
    sl_pen_bytes(p, item->session, SL_SESSION_BYTES);
    sl_pen_u64(p, item->number);
}

static void write_keeper(struct sl_pen *p, const struct sl_keeper_record *k)
{
    sl_pen_bytes(p, k->keeper.bytes, SL_ID_BYTES);
    sl_pen_u64(p, (uint64_t)k->overflowed);
    sl_pen_u64(p, (uint64_t)k->round.verified_since);
    sl_pen_u64(p, (uint64_t)k->round.reached);
    sl_pen_u64(p, (uint64_t)k->round.began);
    sl_pen_u64(p, k->round.done);
    sl_pen_u64(p, k->round.total);
    sl_pen_u8(p, k->round.phase);
    write_item(p, &k->round.start);
    write_item(p, &k->round.next);
}

sl_rc sl_finding_list_write(const struct sl_finding_list *l, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    sl_pen_stamp(&p, MAGIC);
    sl_pen_u32(&p, (uint32_t)l->keeper_count);
    sl_pen_u32(&p, (uint32_t)l->count);
    for (size_t i = 0; i < l->keeper_count; i++)
        write_keeper(&p, &l->keepers[i]);
    for (size_t i = 0; i < l->count; i++) {
        sl_pen_bytes(&p, l->rows[i].keeper.bytes, SL_ID_BYTES);
        sl_pen_u8(&p, l->rows[i].what);
        write_item(&p, &l->rows[i].item);
    }
    return sl_pen_done(&p);
}

static void read_item(struct sl_cur *c, struct sl_item *item)
{
    sl_cur_copy(c, item->session, SL_SESSION_BYTES);
    item->number = sl_cur_u64(c);
}

static void read_keeper(struct sl_cur *c, struct sl_keeper_record *k)
{
    sl_cur_copy(c, k->keeper.bytes, SL_ID_BYTES);
    k->overflowed = (int64_t)sl_cur_u64(c);
    k->round.verified_since = (int64_t)sl_cur_u64(c);
    k->round.reached = (int64_t)sl_cur_u64(c);
    k->round.began = (int64_t)sl_cur_u64(c);
    k->round.done = sl_cur_u64(c);
    k->round.total = sl_cur_u64(c);
    k->round.phase = sl_cur_u8(c);
    read_item(c, &k->round.start);
    read_item(c, &k->round.next);
}

sl_rc sl_finding_list_read(struct sl_view in, struct sl_finding_list *ret, struct sl_err *err)
{
    const char *what = _("the key folder's saved results of verifying the keepers");
    SL_AUTO_CLEAR(finding_list) l = { 0 };
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    l.keeper_count = sl_cur_u32(&c);
    l.count = l.room = sl_cur_u32(&c);
    if (l.keeper_count > SL_KEEPERS_MAX || l.count > SL_FINDINGS_ROWS_MAX ||
        l.count > c.left / ROW_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is damaged: it is incomplete, or has too many items"), what);
    for (size_t i = 0; i < l.keeper_count; i++)
        read_keeper(&c, &l.keepers[i]);
    l.rows = calloc(l.count + 1, sizeof *l.rows);
    SL_TRY(sl_have(l.rows, err));
    for (size_t i = 0; i < l.count; i++) {
        sl_cur_copy(&c, l.rows[i].keeper.bytes, SL_ID_BYTES);
        l.rows[i].what = sl_cur_u8(&c);
        read_item(&c, &l.rows[i].item);
        if (i > 0 && sl_finding_order(&l.rows[i - 1], &l.rows[i]) >= 0)
            return sl_fail(err, SL_E_BROKEN, _("%s is damaged: its items are not in order"), what);
    }
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = l;
    l.rows = NULL;
    return SL_OK;
}
