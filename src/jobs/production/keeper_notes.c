/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves a list of keepers in the key folder by their ids, because their indices may change.
 */
#include "production/keeper_notes.h"

#include "home/keeper_ids.h"
#include "home/secret_files.h"

uint32_t sl_keeper_notes_load(const struct sl_production *prod, const char *name)
{
    return sl_keeper_ids_load(prod->home, prod->vault, name);
}

sl_rc sl_keeper_notes_save(const struct sl_production *prod, const char *name, uint32_t keepers,
                           struct sl_err *err)
{
    struct sl_id ids[SL_KEEPERS_MAX];
    size_t count = 0;

    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        if ((keepers >> i & 1) != 0)
            ids[count++] = prod->vault->keepers[i].id;
    if (count == 0)
        return sl_secret_file_delete(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, err);
    return sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name,
                                (struct sl_view){ (const uint8_t *)ids, count * sizeof *ids }, err);
}
