/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the locker for testimony if the user names none.
 */
#include "testimony/default_locker.h"

#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "home/later_lockers.h"
#include "journal/later_lockers.h"

static bool is_same_chain(const struct sl_vault *v, int a, int b)
{
    return sl_id_equal(sl_later_locker_original_locker_id(v, a),
                       sl_later_locker_original_locker_id(v, b));
}

static bool has_cards(const struct sl_production_state *s, int locker)
{
    for (size_t i = 0; s->known != NULL && i < s->known->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(s->known, i);
        if (roll.locker >= 0 && is_same_chain(s->prod->vault, roll.locker, locker) &&
            !sl_field_has_prefix(sl_view_of(roll.name), SL_DEFAULT_LOCKER_ROLL_PREFIX))
            return true;
    }
    return false;
}

bool sl_default_locker_is_for_footage(const struct sl_production_state *s, int locker)
{
    const struct sl_vault *v = s->prod->vault;

    return (is_same_chain(v, 0, locker) &&
            strcmp(v->lockers[0].alias, SL_DEFAULT_LOCKER_NAME) != 0) ||
           has_cards(s, locker);
}

sl_rc sl_default_locker_choose(const struct sl_production_state *s, const char **name,
                               struct sl_err *err)
{
    const int locker = sl_vault_find_locker(s->prod->vault, SL_DEFAULT_LOCKER_NAME);

    if (*name != NULL)
        return SL_OK;
    if (locker >= 0 && sl_default_locker_is_for_footage(s, locker))
        return sl_fail(err, SL_E_USAGE,
                       _("the locker 'notes' is used for footage, so an editor could read the "
                         "testimony\n"
                         "  the administrator makes another: safelight locker new NAME\n"
                         "  then name it: --to NAME (for testimony page: --locker NAME)"));
    if (locker < 0 && sl_journal_later_locker_by_name(s->known, SL_DEFAULT_LOCKER_NAME) == NULL)
        return sl_fail(
            err, SL_E_USAGE,
            s->prod->is_kit
                ? _("this kit has no locker for testimony, and an editor could read it in the "
                    "footage's locker\n"
                    "  if the film has none, the administrator runs: safelight locker new notes\n"
                    "  the administrator makes a kit for it: safelight kit notes --out FILE\n"
                    "  or, if this kit's locker is only for testimony, name it: --to LOCKER")
                : _("there is no locker for testimony, and an editor could read it in the "
                    "footage's locker\n"
                    "  the administrator makes one: safelight locker new notes\n"
                    "  or name a locker that is only for testimony: --to LOCKER (for testimony "
                    "page: --locker NAME)"));
    *name = SL_DEFAULT_LOCKER_NAME;
    return SL_OK;
}
