/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the keepers that a note lists. production/keeper_notes.c writes such notes.
 */
#include "home/keeper_ids.h"

#include <string.h>

#include "home/secret_files.h"

uint32_t sl_keeper_ids_load(struct sl_home *h, const struct sl_vault *v, const char *name)
{
    SL_AUTO_FREE(secret) *record = NULL;
    uint32_t keepers = 0;

    if (sl_secret_file_load(h, v, SL_SECRET_DIR_REQUESTS, name, &record, NULL) != SL_OK)
        return 0;
    const struct sl_view ids = sl_secret_expose(record);
    for (size_t at = 0; at + SL_ID_BYTES <= ids.len; at += SL_ID_BYTES)
        for (size_t i = 0; i < v->keeper_count; i++)
            if (memcmp(ids.at + at, v->keepers[i].id.bytes, SL_ID_BYTES) == 0)
                keepers |= 1u << i;
    return keepers;
}
