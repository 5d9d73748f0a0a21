/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: the LOCKER text of a request. What is read is written back the same.
 */
#include "fixture.h"
#include "fuzz/fuzz.h"
#include "quorum/locker_text.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(size + 1);
    struct sl_locker_text t;
    struct sl_id id;

    fixed_start();
    if (sl_locker_text_read(view_of(data, size), &t, NULL) != SL_OK)
        return 0;
    sl_later_locker_id_from_key(&t.key, t.name, &id);
    (void)sl_locker_text_match_author(&t);
    (void)sl_locker_text_claimed_day(&t);
    if (sl_locker_text_write(&t, &back, NULL) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0)
        abort();
    return 0;
}
