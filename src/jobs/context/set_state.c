/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves and loads which sets of disks are full or spare.
 */
#include "context/set_state.h"

#include "format/field_writer.h"
#include "home/secret_files.h"
#include "journal/disk_sets.h"

#define FILE_NAME "sets"

void sl_set_state_load(struct sl_production *prod)
{
    SL_AUTO_FREE(secret) *saved = NULL;
    struct sl_vault *v = prod->vault;

    if (v->person == NULL || sl_sets_newest(v->keepers, v->keeper_count) == 1 ||
        sl_secret_file_load(prod->home, v, SL_SECRET_DIR_REQUESTS, FILE_NAME, &saved, NULL) !=
            SL_OK)
        return;
    struct sl_cur c = sl_cur_over(sl_secret_expose(saved));
    v->full_sets = sl_cur_u32(&c);
    v->spare_sets = sl_cur_u32(&c);
}

void sl_set_state_update(struct sl_production *prod, const struct sl_journal *j)
{
    const struct sl_disk_sets sets = sl_disk_sets_read(j);
    struct sl_vault *v = prod->vault;
    uint8_t bytes[8];
    struct sl_buf out = sl_buf_fixed(bytes, sizeof bytes);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    if (v->full_sets == sets.full && v->spare_sets == sets.spare)
        return;
    v->full_sets = sets.full;
    v->spare_sets = sets.spare;
    sl_writer_u32(&writer, sets.full);
    sl_writer_u32(&writer, sets.spare);
    /* A read-only key folder learns the same from the journal in each command. */
    (void)sl_secret_file_store(prod->home, v, SL_SECRET_DIR_REQUESTS, FILE_NAME, sl_buf_view(&out),
                               NULL);
}

uint32_t sl_set_state_resting_disks(const struct sl_vault *v)
{
    return sl_sets_disks(v->keepers, v->keeper_count, v->full_sets | v->spare_sets);
}
