/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks at the names in the folders of other kits (docs/format/home.md).
 */
#include "home/other_kits.h"

#include <stdio.h>
#include <string.h>

#include "home/internal.h"

struct search {
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_other_kits found;
};

/* The name of a roll's folder is an id, and that of a list of version 1 begins with one. */
static sl_rc note_if_roll(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    *(bool *)ctx |= strspn(entry->name, "0123456789abcdef") == SL_ID_TEXT - 1;
    return SL_OK;
}

static sl_rc note_if_own_keeper(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct search *search = ctx;
    struct sl_id id;

    if (sl_id_parse(sl_view_of(entry->name), &id, NULL) != SL_OK)
        return SL_OK;
    for (size_t i = 0; i < search->vault->keeper_count; i++)
        search->found.share_keepers |= sl_id_equal(&search->vault->keepers[i].id, &id);
    return SL_OK;
}

static sl_rc examine_kit_folder(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct search *search = ctx;
    char path[SL_HOME_SUBPATH_MAX];
    struct sl_id id;
    bool has_rolls = false;

    if (sl_id_parse(sl_view_of(entry->name), &id, NULL) != SL_OK ||
        strstr(search->vault->folder, entry->name) != NULL)
        return SL_OK;
    (void)snprintf(path, sizeof path, "kits/%.32s/packing", entry->name);
    SL_TRY(sl_filestore_list(search->home->store, path, note_if_roll, &has_rolls, err));
    if (!has_rolls)
        return SL_OK;
    search->found.have_rolls = true;
    (void)snprintf(path, sizeof path, "kits/%.32s/spool", entry->name);
    return sl_filestore_list(search->home->store, path, note_if_own_keeper, search, err);
}

sl_rc sl_other_kits_find(struct sl_home *h, const struct sl_vault *v, struct sl_other_kits *ret,
                         struct sl_err *err)
{
    struct search search = { .home = h, .vault = v };

    SL_TRY(sl_filestore_list(h->store, "kits", examine_kit_folder, &search, err));
    *ret = search.found;
    return SL_OK;
}
