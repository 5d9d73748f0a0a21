/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the replaced keepers without reading the journal.
 */
#include "home/replaced_keepers.h"

#include "home/keeper_ids.h"
#include "keeper/keeper.h"

uint32_t sl_replaced_keepers_named_by(const struct sl_vault *v,
                                      const struct sl_keeper_info *successor)
{
    char text[SL_KEEPER_LABELS_MAX + 1];
    struct sl_id id;

    sl_keeper_get_label(successor->labels, "replaces", text, sizeof text);
    if (sl_id_parse(sl_view_of(text), &id, NULL) != SL_OK)
        return 0;
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_equal(&v->keepers[i].id, &id))
            return 1u << i;
    return 0;
}

uint32_t sl_replaced_keepers_load(struct sl_home *h, const struct sl_vault *v)
{
    uint32_t replaced = 0;

    if (v->person != NULL)
        return sl_keeper_ids_load(h, v, SL_REPLACED_NOTE);
    for (size_t i = 0; i < v->keeper_count; i++)
        replaced |= sl_replaced_keepers_named_by(v, &v->keepers[i]);
    return replaced;
}
