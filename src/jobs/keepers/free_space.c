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

sl_rc sl_free_space_require_at_place(struct sl *sl, const struct sl_vault *v, size_t keeper_index,
                                     uint64_t bytes, bool dry_run, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    const struct sl_keeper_info *info = &v->keepers[keeper_index];
    SL_AUTO_FREE(keeper) *server = NULL;
    struct sl_os_space space;

    if (dry_run && sl_keeper_is_server_url(info->url) &&
        sl_vault_open_keeper(os, v, keeper_index, false, &server, NULL) == SL_OK)
        return sl_free_space_require_at_keeper(sl, info->alias, server, bytes, err);
    if (!sl_new_keeper_measure_disk(os, info, &space) || space.total_bytes == 0)
        return SL_OK;
    const uint64_t reserve = sl_room_reserve_bytes(space.total_bytes) / 2;
    return require_room(info->alias, bytes,
                        space.free_bytes > reserve ? space.free_bytes - reserve : 0, err);
}
