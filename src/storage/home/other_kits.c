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

/* The name of a roll's folder or of a shard is an id, and that of a list of version 1 begins with
 * one. */
static sl_rc note_if_id(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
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
    SL_TRY(sl_filestore_list(search->home->store, path, note_if_id, &has_rolls, err));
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

struct spool_search {
    struct sl_home *home;
    const struct sl_vault *vault;
    uint32_t keepers;
    char shards[SL_HOME_SUBPATH_MAX]; /* the folder of one kit's shards for one keeper */
    bool found;                       /* there */
};

static sl_rc examine_folder_of_shards(void *ctx, const struct sl_os_entry *entry,
                                      struct sl_err *err)
{
    struct spool_search *search = ctx;
    char path[sizeof search->shards + 4];

    if (search->found || strlen(entry->name) != 2)
        return SL_OK;
    (void)snprintf(path, sizeof path, "%s/%.2s", search->shards, entry->name);
    return sl_filestore_list(search->home->store, path, note_if_id, &search->found, err);
}

static sl_rc examine_kit_spool(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct spool_search *search = ctx;
    char keeper[SL_ID_TEXT];
    struct sl_id id;

    if (sl_id_parse(sl_view_of(entry->name), &id, NULL) != SL_OK)
        return SL_OK;
    for (size_t i = 0; i < search->vault->keeper_count; i++) {
        search->found = false;
        sl_id_text(&search->vault->keepers[i].id, keeper);
        (void)snprintf(search->shards, sizeof search->shards, "kits/%.32s/spool/%s/f", entry->name,
                       keeper);
        SL_TRY(sl_filestore_list(search->home->store, search->shards, examine_folder_of_shards,
                                 search, err));
        search->keepers |= search->found ? 1u << i : 0;
    }
    return SL_OK;
}

sl_rc sl_other_kits_find_spooled_footage(struct sl_home *h, const struct sl_vault *v, uint32_t *ret,
                                         struct sl_err *err)
{
    struct spool_search search = { .home = h, .vault = v };

    SL_TRY(sl_filestore_list(h->store, "kits", examine_kit_spool, &search, err));
    *ret = search.keepers;
    return SL_OK;
}
