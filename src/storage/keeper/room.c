/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes a keeper's room for footage from its free space.
 */
#include "keeper/room.h"

/* This holds thousands of entries. More would only refuse cards on a large, nearly full disk. */
#define RESERVE_MAX_BYTES (512u << 20)

uint64_t sl_room_reserve_bytes(uint64_t disk_bytes)
{
    return disk_bytes / 100 < RESERVE_MAX_BYTES ? disk_bytes / 100 : RESERVE_MAX_BYTES;
}

static uint64_t measure_room(const struct sl_os *os, struct sl_keeper *k, unsigned reserve_divisor)
{
    struct sl_os_space space = { 0 };
    const int folder = sl_keeper_folder_fd(k);
    const bool answered = folder >= 0
                              ? os->space(os->self, folder, &space) == 0
                              : sl_keeper_get_free_space(k, &space.free_bytes, NULL) == SL_OK;

    if (!answered || space.free_bytes == UINT64_MAX)
        return SL_ROOM_UNKNOWN;
    const uint64_t reserve = sl_room_reserve_bytes(space.total_bytes) / reserve_divisor;
    return space.free_bytes > reserve ? space.free_bytes - reserve : 0;
}

uint64_t sl_room_for_footage(const struct sl_os *os, struct sl_keeper *k)
{
    return measure_room(os, k, 1);
}

uint64_t sl_room_for_accepted_footage(const struct sl_os *os, struct sl_keeper *k)
{
    return measure_room(os, k, 2);
}
