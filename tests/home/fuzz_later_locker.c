/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a home's record of a later locker. Whatever is read is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "home/later_lockers.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(1u << 20);
    struct sl_later_locker l;
    struct sl_view sealed;
    char name[SL_ALIAS_MAX + 1];

    if (sl_later_locker_parse_record((struct sl_view){ data, size }, &l, &sealed, NULL) != SL_OK)
        return 0;
    sl_later_locker_name_with_id(&l.announced, 4, name);
    if (sl_later_locker_encode_record(&l, sealed, &back, NULL) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0 || strchr(name, '~') == NULL)
        abort();
    return 0;
}
