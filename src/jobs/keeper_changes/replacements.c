/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the label replaces= from the trusted entries that add keepers. The key folder's own labels
 * will not do, because a disk loses them when it is found at another path.
 */
#include "keeper_changes/replacements.h"

#include "base/reporter.h"
#include "format/control_bodies.h"
#include "home/replaced_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/keeper_claims.h"
#include "production/keeper_notes.h"

#define UNDONE_NOTE "undone" /* the new keepers whose label this key folder ignores */

struct replacements {
    uint32_t replaced, successors;
    bool is_incomplete;
};

static struct replacements find_replacements(const struct sl_vault *v, struct sl_journal *j,
                                             uint32_t of_keepers, uint32_t undone)
{
    struct replacements found = { 0 };

    for (size_t i = 0; i < j->control.count; i++) {
        SL_AUTO_FREE(secret) *buffer = NULL;
        const struct sl_journal_entry *e = &j->control.at[i];
        struct sl_keeper_body added;
        if (e->kind != SL_ENTRY_KEEPER || e->trust != SL_TRUST_YES)
            continue;
        if (sl_keeper_claims_read_entry(j, e, &buffer, &added, NULL) != SL_OK) {
            found.is_incomplete = true;
            continue;
        }
        const size_t successor = sl_keepers_index_of(v, &added.keeper.id);
        const uint32_t old = sl_replaced_keepers_named_by(v, &added.keeper) & of_keepers;
        if (old == 0 || successor == v->keeper_count ||
            ((v->cancelled | undone) >> successor & 1) != 0)
            continue;
        found.replaced |= old;
        found.successors |= 1u << successor;
    }
    return found;
}

static sl_rc save_replaced(const struct sl_production *prod, struct sl_journal *j,
                           struct sl_err *err)
{
    const uint32_t before = sl_keeper_notes_load(prod, SL_REPLACED_NOTE);
    const struct replacements found =
        find_replacements(prod->vault, j, UINT32_MAX, sl_keeper_notes_load(prod, UNDONE_NOTE));
    const uint32_t after = found.replaced | (found.is_incomplete ? before : 0);

    return after != before ? sl_keeper_notes_save(prod, SL_REPLACED_NOTE, after, err) : SL_OK;
}

void sl_replacements_note_reading(const struct sl_production *prod, struct sl_journal *j)
{
    struct sl_err cause = { 0 };

    if (prod->vault->person != NULL && save_replaced(prod, j, &cause) != SL_OK)
        sl_reporter_warn(&prod->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

sl_rc sl_replacements_undo(const struct sl_production *prod, struct sl_journal *j,
                           size_t keeper_index, struct sl_err *err)
{
    if (prod->vault->person == NULL)
        return SL_OK;
    const uint32_t undone = sl_keeper_notes_load(prod, UNDONE_NOTE);
    const uint32_t successors =
        find_replacements(prod->vault, j, 1u << keeper_index, undone).successors;
    if (successors == 0)
        return SL_OK;
    SL_TRY(sl_keeper_notes_save(prod, UNDONE_NOTE, undone | successors, err));
    return save_replaced(prod, j, err);
}
