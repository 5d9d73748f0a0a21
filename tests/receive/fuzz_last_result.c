/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: the result of the last `receive`, to which the right MAC is appended. Only whole
 * rows are accepted, each roll has a known state, and each series has a name in hex digits.
 */
#include "fuzz/fuzz.h"

/* NOLINTNEXTLINE(bugprone-suspicious-include): the decoder is static. */
#include "receive/last_result.c"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct sl_vault vault;
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_BYTES_MAX);
    SL_AUTO_CLEAR(last_result) last = { .rolls = sl_buf_upto(FILE_BYTES_MAX) };
    struct result_reader reader = { &vault, &last };
    const struct sl_view in = { data, size };
    uint8_t mac[SL_SHA256_BYTES];

    mac_under_production(&vault, in, mac);
    if (sl_buf_put(&file, in, NULL) != SL_OK ||
        sl_buf_put(&file, (struct sl_view){ mac, sizeof mac }, NULL) != SL_OK)
        return 0;
    if ((add_result_file(&reader, sl_buf_view(&file), NULL) == SL_OK) != (size % ROW_BYTES == 0))
        abort();
    for (size_t at = 0; at < last.rolls.len; at += ROW_BYTES)
        if (last.rolls.at[at] > SL_ARRIVAL_ARRIVED && last.rolls.at[at] != RECENT_ROLL)
            abort();
    for (size_t i = 0; i < last.late_count; i++)
        if (strspn(last.late[i].series, "0123456789abcdef") != strlen(last.late[i].series))
            abort();
    return 0;
}
