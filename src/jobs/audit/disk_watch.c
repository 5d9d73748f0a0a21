/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens each keeper anew for every look, because a handle outlives its disk.
 */
#include "audit/disk_watch.h"

#include "keeper/keeper.h"

uint32_t sl_disk_watch_connected(const struct sl_os *os, const struct sl_vault *v, uint32_t among)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((among >> i & 1) != 0 && sl_vault_open_keeper(os, v, i, false, &k, NULL) == SL_OK &&
            k->duplicate_path[0] == '\0')
            keepers |= 1u << i;
    }
    return keepers;
}

uint32_t sl_disk_watch_absent(const struct sl_os *os, const struct sl_vault *v, uint32_t among)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        const sl_rc rc =
            (among >> i & 1) != 0 ? sl_vault_open_keeper(os, v, i, false, &k, NULL) : SL_OK;
        keepers |= rc == SL_E_RETRY || rc == SL_E_MISSING ? 1u << i : 0;
    }
    return keepers;
}

uint32_t sl_disk_watch_failing_write_test(const struct sl_os *os, const struct sl_vault *v,
                                          uint32_t among)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < SL_KEEPERS_MAX; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        if ((among >> i & 1) != 0 && (sl_vault_open_keeper(os, v, i, false, &k, NULL) != SL_OK ||
                                      sl_keeper_dir_test_round_trip(k, NULL) != SL_OK))
            keepers |= 1u << i;
    }
    return keepers;
}
