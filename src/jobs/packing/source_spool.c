/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads shards and entries from the spool, so that parcels need no disk (PLIST-11).
 */
#include <stdlib.h>
#include <string.h>

#include "packing/source.h"
#include "transfer/spool.h"

/* s->spool stays NULL in a read-only key folder that has none. */
static sl_rc open_spool_once(struct sl_source *s, struct sl_err *err)
{
    if (s->spool != NULL)
        return SL_OK;
    return sl_spool_open_for_reading(s->prod->home, s->prod->vault, &s->spool, err);
}

sl_rc sl_source_list_spooled_entries(struct sl_source *s, size_t keeper_index,
                                     sl_keeper_object_fn each, void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) names = sl_buf_upto(SIZE_MAX / 2);
    struct sl_object name;

    if (s->prod->vault->journal_identity != NULL)
        return SL_OK;
    SL_TRY(open_spool_once(s, err));
    if (s->spool != NULL)
        SL_TRY(sl_spool_list_entries(s->spool, &s->prod->vault->keepers[keeper_index].id, &names,
                                     err));
    for (size_t at = 0; at < names.len; at += sizeof name) {
        memcpy(&name, names.at + at, sizeof name);
        SL_TRY(each(ctx, &name, SL_STORED_ENTRY_BYTES, err));
    }
    return SL_OK;
}

bool sl_source_read_spooled_object(struct sl_source *s, const struct sl_id *keeper,
                                   const struct sl_object *name, uint8_t *buffer,
                                   struct sl_view *ret)
{
    struct sl_id group;

    if (open_spool_once(s, NULL) != SL_OK || s->spool == NULL)
        return false;
    return sl_spool_read_and_verify(s->spool, keeper, false, name, buffer, ret, &group, NULL) ==
               SL_OK ||
           sl_spool_read_and_verify(s->spool, keeper, true, name, buffer, ret, &group, NULL) ==
               SL_OK;
}

bool sl_source_read_spooled_entry(struct sl_source *s, const struct sl_id *keeper,
                                  const struct sl_object *name, uint8_t to[SL_STORED_ENTRY_BYTES])
{
    uint8_t *buffer = malloc(SL_SPOOL_BUFFER_BYTES);
    struct sl_view bytes = { 0 };
    const bool found =
        buffer != NULL && sl_source_read_spooled_object(s, keeper, name, buffer, &bytes);

    if (found)
        memcpy(to, bytes.at, SL_STORED_ENTRY_BYTES);
    free(buffer);
    return found;
}
