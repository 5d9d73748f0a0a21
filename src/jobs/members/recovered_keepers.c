/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Leads a recovered home from the folder with its recovery record to the current keepers.
 */
#include "members/recovered_keepers.h"

#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "context/named_folder.h"

sl_rc sl_recovered_look(struct sl *sl, const struct sl_found_back *found,
                        const struct sl_invitation *in, const struct sl_founding *founding,
                        struct sl_vault *v, struct sl_vouched *ret, struct sl_err *err)
{
    const size_t place = sl_keepers_index(v, &found->keeper);
    struct sl_lent_slot slot;

    if (place < v->keeper_count && sl_keeper_answers(sl, v, place))
        return sl_vouched_look(sl, in, founding, v, ret, err);
    sl_slot_lend(sl, v, found->root, &found->keeper, &slot);
    const sl_rc rc = sl_vouched_look(sl, in, founding, v, ret, err);
    sl_slot_return(sl, v, &slot);
    return rc;
}

sl_rc sl_recovered_catch_up(struct sl *sl, struct sl_vault_open *o,
                            const struct sl_found_back *found, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_named_folder folder;

    SL_TRY(sl_named_folder_read(sl, o->vault, found->root, &folder, err));
    SL_TRY(sl_named_folder_use_all(sl, o, &folder, err));
    o->people = true;
    const sl_rc rc = sl_vault_journal_within(sl, o, false, SL_PATIENCE_ANSWER, &j, err);
    o->people = false;
    return rc == SL_E_RETRY && o->met_keepers ? SL_OK : rc; /* only new servers are left */
}
