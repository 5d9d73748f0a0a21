/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Follows added keepers (added_keepers.c) and moved ones (moved_keepers.c).
 */
#include "context/follow_keepers.h"

#include "base/message.h"
#include "context/added_keepers.h"
#include "context/moved_keepers.h"
#include "context/named_folder.h"
#include "journal/remembered.h"

sl_rc sl_keepers_follow(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                        enum sl_patience patience, bool *changed, struct sl_err *err)
{
    const size_t before = o->vault->keeper_count;

    SL_TRY(sl_added_keepers_take(sl, o, j, patience, err));
    *changed = o->vault->keeper_count > before;
    if (!*changed) /* otherwise the new keepers may know of a later move */
        sl_moved_take(sl, o, j, patience != SL_PATIENCE_GLANCE, changed);
    return SL_OK;
}

sl_rc sl_keepers_search(struct sl *sl, struct sl_vault_open *o, enum sl_patience patience,
                        bool *found, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *remembered = NULL;
    const size_t before = o->vault->keeper_count;
    struct sl_err why = { 0 };

    *found = false;
    if (sl_journal_load_remembered(o->home, o->vault, &remembered, &why) == SL_OK)
        sl_moved_take(sl, o, remembered, patience != SL_PATIENCE_GLANCE, found);
    else
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    if (*found || patience == SL_PATIENCE_GLANCE)
        return SL_OK;
    SL_TRY(sl_named_folder_search(sl, o, err));
    *found = o->vault->keeper_count > before;
    return SL_OK;
}

sl_rc sl_keepers_update(struct sl *sl, struct sl_vault_open *o, enum sl_patience patience,
                        struct sl_err *err)
{
    for (bool changed = o->vault->care_identity != NULL; changed;) {
        SL_AUTO_FREE(journal) *j = NULL;
        struct sl_err why = { 0 };
        const sl_rc rc = sl_journal_load_people(o->home, o->vault, patience, &o->voice, &j, &why);
        if (rc != SL_OK)
            return rc == SL_E_RETRY ? SL_OK : sl_fail(err, rc, "%s", why.text);
        SL_TRY(sl_keepers_follow(sl, o, j, patience, &changed, err));
    }
    return SL_OK;
}

sl_rc sl_keepers_find(struct sl *sl, struct sl_vault_open *o, const char *name, size_t *ret,
                      struct sl_err *err)
{
    if (sl_vault_find_keeper(o->vault, name, ret, NULL) == SL_OK)
        return SL_OK;
    SL_TRY(sl_keepers_update(sl, o, SL_PATIENCE_ANSWER, err));
    SL_TRY(sl_keepers_must_be_complete(o, err));
    return sl_vault_find_keeper(o->vault, name, ret, err);
}

sl_rc sl_keepers_must_be_complete(const struct sl_vault_open *o, struct sl_err *err)
{
    if (!o->met_keepers && !o->met_move)
        return SL_OK;
    return sl_fail(
        err, SL_E_RETRY,
        _("keepers were added or moved from another key folder, and this one has just learnt of "
          "them\n"
          "  check their addresses above; if you expected them, run this command again"));
}

size_t sl_keepers_index(const struct sl_vault *v, const struct sl_id *id)
{
    size_t i = 0;

    while (i < v->keeper_count && !sl_id_same(&v->keepers[i].id, id))
        i++;
    return i;
}

void sl_keepers_try_again(struct sl *sl, const struct sl_vault *v, size_t place)
{
    struct sl_way way;

    sl_way_begin(&way, sl_os_of(sl), v, SL_PATIENCE_ANSWER);
    sl_way_heard(&way, place, SL_OK, NULL);
    sl_way_clear(&way);
}
