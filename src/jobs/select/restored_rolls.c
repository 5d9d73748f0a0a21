/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the versions of the restored rolls in one secret file, the newest first.
 */
#include "select/restored_rolls.h"

#include <string.h>

#include "base/message.h"
#include "home/secret_files.h"

#define LIST_FILE "roll-versions"
#define ROW_BYTES SL_RESTORED_ROLLS_VERSION_BYTES

static void warn_of_unusable_list(struct sl *sl, const struct sl_err *cause)
{
    sl_warn(sl, SL_TAG("restored-list-failed"),
            _("the key folder cannot remember which rolls were restored: %s"), cause->text);
}

struct sl_secret *sl_restored_rolls_load(struct sl *sl, const struct sl_production *prod)
{
    struct sl_secret *list = NULL;
    struct sl_err cause = { 0 };

    if (prod->vault->person == NULL)
        return NULL;
    const sl_rc rc = sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, LIST_FILE,
                                         &list, &cause);
    if (rc != SL_OK && rc != SL_E_MISSING)
        warn_of_unusable_list(sl, &cause);
    return list;
}

bool sl_restored_rolls_has(const struct sl_secret *list, const struct sl_roll *roll)
{
    const struct sl_view rows = list != NULL ? sl_secret_expose(list) : (struct sl_view){ 0 };

    for (size_t at = 0; at + ROW_BYTES <= rows.len; at += ROW_BYTES)
        if (memcmp(rows.at + at, roll->last_part_hash, ROW_BYTES) == 0)
            return true;
    return false;
}

void sl_restored_rolls_add(struct sl *sl, const struct sl_production *prod,
                           const struct sl_roll *roll)
{
    SL_AUTO_FREE(secret) *list = sl_restored_rolls_load(sl, prod);
    uint8_t rows[SL_SECRET_FILE_BYTES_MAX];
    struct sl_err cause = { 0 };
    size_t kept = 0;

    if (sl_restored_rolls_has(list, roll))
        return;
    memcpy(rows, roll->last_part_hash, ROW_BYTES);
    if (list != NULL) {
        const struct sl_view old = sl_secret_expose(list);
        kept = old.len < sizeof rows - ROW_BYTES ? old.len : sizeof rows - ROW_BYTES;
        memcpy(rows + ROW_BYTES, old.at, kept);
    }
    if (sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, LIST_FILE,
                             (struct sl_view){ rows, ROW_BYTES + kept }, &cause) != SL_OK)
        warn_of_unusable_list(sl, &cause);
}
