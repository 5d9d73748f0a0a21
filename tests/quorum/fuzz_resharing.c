/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a dealing, read and then added up by a new trustee, as it came and as one for the
 * order at hand.
 */
#include "fuzz/fuzz.h"
#include "new_trustees.h"

enum { DEALER = 14, ORDER = 24 };

static void one(struct heirs *h, const struct sl_quorum *q, struct sl_view in)
{
    SL_AUTO_CLEAR(reshare) d = { 0 };
    struct sl_reshare_dealing read;
    struct sl_quorum block;
    struct sl_err err;

    if (sl_reshare_dealing_read(in, &read, &err) != SL_OK)
        return;
    if (sl_reshare_init(&h->order, q, h->persons[0], &d, &err) != SL_OK)
        abort();
    sl_rc rc = sl_reshare_add_dealing(&d, read.number, in, &err);
    if ((rc == SL_OK) != (d.received != 0) || sl_reshare_compute_quorum(&d, &block, &err) == SL_OK)
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct scene s;
    static struct heirs h;

    if (s.quorum.count == 0) {
        fixed_start();
        scene_new(&s, 2, 3);
        heirs_new(&h, &s.quorum, 2, 3, 2 | 4);
    }
    one(&h, &s.quorum, view_of(data, size));
    if (size < ORDER + SL_SHA256_BYTES || size > SL_RESHARE_DEALING_BYTES_MAX)
        return 0;
    uint8_t *mine = malloc(size);
    if (mine == NULL)
        abort();
    memcpy(mine, data, size);
    memcpy(mine + ORDER, h.order.hash, SL_SHA256_BYTES);
    one(&h, &s.quorum, view_of(mine, size));
    free(mine);
    return 0;
}
