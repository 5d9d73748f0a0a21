/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Joins the pieces of a file, each of which is in one pack, into extents, and splits extents into
 * pieces again. In a long part an extent runs on through consecutive packs (MANIFEST-26), so that a
 * manifest grows with its files and not with their bytes.
 */
#include <assert.h>
#include <string.h>

#include "format/internal.h"
#include "format/manifest.h"

bool sl_extent_is_in_earlier_part(const struct sl_extent *x)
{
    return !sl_view_is_all_zero((struct sl_view){ x->entry, sizeof x->entry });
}

bool sl_manifest_line_continues_with(const struct sl_manifest_line *l,
                                     const struct sl_extent *piece)
{
    if (l->extent_count == 0)
        return false;
    const struct sl_extent *last = &l->extents[l->extent_count - 1];
    const uint64_t packs_between = piece->pack - last->pack;
    return memcmp(last->entry, piece->entry, sizeof piece->entry) == 0 &&
           packs_between <= (l->pack_bytes > 0 ? SL_PART_PACKS_MAX : 0) &&
           packs_between * l->pack_bytes + piece->offset == last->offset + last->bytes;
}

void sl_manifest_line_add_extent(struct sl_manifest_line *l, const struct sl_extent *piece)
{
    if (sl_manifest_line_continues_with(l, piece)) {
        l->extents[l->extent_count - 1].bytes += piece->bytes;
        return;
    }
    assert(l->extent_count < SL_MANIFEST_EXTENTS_MAX);
    l->extents[l->extent_count++] = *piece;
}

bool sl_manifest_next_piece(const struct sl_manifest_line *l, struct sl_manifest_cursor *cursor,
                            struct sl_extent *ret)
{
    if (cursor->extent == l->extent_count)
        return false;
    const struct sl_extent *x = &l->extents[cursor->extent];
    *ret = *x;
    /* An extent that begins outside its pack stays whole, and manifest_read.c refuses it. */
    if (x->offset < l->pack_bytes) {
        const uint64_t at = x->offset + cursor->done, left = x->bytes - cursor->done;
        ret->pack += at / l->pack_bytes;
        ret->offset = at % l->pack_bytes;
        ret->bytes = left < l->pack_bytes - ret->offset ? left : l->pack_bytes - ret->offset;
    }
    cursor->done += ret->bytes;
    if (cursor->done == x->bytes)
        *cursor = (struct sl_manifest_cursor){ .extent = cursor->extent + 1 };
    return true;
}
