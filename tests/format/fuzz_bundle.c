/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a set of entries, and the pieces of a kit's bundle.
 */
#include "fixed_keys.h"
#include "format/bundle.h"
#include "format/entry_set.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(entry_set) set = { 0 }, again = { 0 };
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ENTRY_SET_BYTES_MAX);
    struct sl_bundle_piece piece;
    struct sl_err err;

    if (fixed.os.random == NULL)
        fixed_start();
    for (struct sl_view rest = view_of(data, size); sl_bundle_next_piece(&rest, &piece);)
        if (piece.body.at + piece.body.len + rest.len != data + size)
            abort();
    if (sl_entry_set_read(view_of(data, size), &set, &err) != SL_OK ||
        sl_entry_set_write(&set, &bytes, &err) != SL_OK)
        return 0;
    if (sl_entry_set_read(sl_buf_view(&bytes), &again, &err) != SL_OK || again.count != set.count ||
        sl_entry_set_merge(&again, &set, &err) != SL_OK || again.count != set.count)
        abort();
    return 0;
}
