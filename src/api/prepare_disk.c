/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates a keeper's folder without a key. See prepare_disk.h.
 */
#include "api/prepare_disk.h"

#include "context/library_state.h"
#include "keeper/keeper.h"
#include "user_files/files.h"
#include "user_files/private_path.h"

sl_rc sl_prepare_disk(struct sl *sl, const char *path, char ret[SL_PREPARE_DISK_NAME_TEXT],
                      struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    char root[SL_KEEPER_URL_MAX + 1];
    struct sl_id id;

    SL_TRY(sl_file_absolute_path(sl, path, root, sizeof root, err));
    SL_TRY(sl_private_path_check_new_keeper(sl, root, NULL, err));
    sl_id_generate(&id);
    const struct sl_keeper_config config = {
        .os = sl_context_os(sl), .url = root, .labels = "", .folder = &id, .create = true
    };
    SL_TRY(sl_keeper_open(&config, &k, err));
    SL_TRY(sl_keeper_check_accepts_shard(k, err));
    /* The app recognises a keeper by its subfolder for entries. */
    SL_TRY(k->kind->prepare_puts(k, &(struct sl_object){ .kind = SL_OBJECT_ENTRY }, 1, err));
    sl_id_text(&id, ret);
    return SL_OK;
}
