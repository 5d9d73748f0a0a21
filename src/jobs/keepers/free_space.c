/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares a size with a new keeper's free space. Like an update, a fill may use half of the
 * reserve, so that a full disk can be replaced by one of the same size (SHOOT-10).
 */
#include "keepers/free_space.h"

#include "base/amount.h"
#include "base/message.h"
#include "keeper/room.h"
#include "keepers/new_keeper.h"

static sl_rc require_room(const char *alias, uint64_t bytes, uint64_t room, struct sl_err *err)
{
    if (bytes <= room)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_SYSTEM, SL_TAG("new-keeper-too-small", .keeper = alias),
        _("keeper '%s' was not added: the earlier rolls need %s, and it has room for %s\n"
          "  use a larger one; or, if your disks are full, begin a new set, which stays empty: "
          "safelight keeper add --new-set NAME=PLACE NAME=PLACE ... --out NEW.kit"),
        alias, sl_amount_format_bytes(bytes).text, sl_amount_format_bytes(room).text);
}

sl_rc sl_free_space_require_at_keeper(struct sl *sl, const char *alias, struct sl_keeper *k,
                                      uint64_t bytes, struct sl_err *err)
{
    return bytes == 0 ? SL_OK
                      : require_room(alias, bytes,
                                     sl_room_for_accepted_footage(sl_context_os(sl), k), err);
}

sl_rc sl_free_space_require_at_place(struct sl *sl, const struct sl_keeper_info *info,
                                     uint64_t bytes, struct sl_err *err)
{
    struct sl_os_space space;

    if (!sl_new_keeper_measure_disk(sl_context_os(sl), info, &space) || space.total_bytes == 0)
        return SL_OK;
    const uint64_t reserve = sl_room_reserve_bytes(space.total_bytes) / 2;
    return require_room(info->alias, bytes,
                        space.free_bytes > reserve ? space.free_bytes - reserve : 0, err);
}
