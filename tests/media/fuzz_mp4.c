/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as ffmpeg's fragments, whole and in two pieces, which must come to the
 * same end; an index that is written is no wilder than what it was made of.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "media/mp4.h"

static sl_rc follow(struct sl_view in, size_t first, struct sl_buf *index)
{
    SL_AUTO_FREE(mp4) *m = NULL;
    uint8_t patch[SL_MP4_PATCH_BYTES];

    if (sl_mp4_indexer_new(&m, NULL) != SL_OK)
        abort();
    sl_rc rc = sl_mp4_index_fragments(m, (struct sl_view){ in.at, first }, NULL);
    if (rc == SL_OK)
        rc = sl_mp4_index_fragments(m, (struct sl_view){ in.at + first, in.len - first }, NULL);
    if (rc == SL_OK)
        rc = sl_mp4_write_index(m, patch, index, NULL);
    if (rc == SL_OK && (sl_mp4_patch_end_offset(m) < 8 || sl_mp4_patch_end_offset(m) > in.len))
        abort();
    return rc;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_buf whole = sl_buf_upto(64u << 20), halves = sl_buf_upto(64u << 20);
    const struct sl_view in = { data, size };

    if (size > 1u << 20)
        return 0;
    sl_rc rc = follow(in, size, &whole);
    if (follow(in, size / 2, &halves) != rc)
        abort();
    if (rc == SL_OK && (whole.len != halves.len || memcmp(whole.at, halves.at, whole.len) != 0))
        abort();
    sl_buf_clear(&whole);
    sl_buf_clear(&halves);
    return 0;
}
