/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps misread rolls out of a selection that was made by locker, pattern, clip name or cut.
 */
#include "base/message.h"
#include "select/misread.h"
#include "select/selection.h"

/* Whether all that is selected of `bad` is also selected of the roll with the index `good`. */
static bool is_covered(const struct sl_wanted *w, const struct sl_wanted_roll *bad, size_t good)
{
    const uint32_t place = good < w->places.count ? sl_table_number(&w->places, good) : 0;
    char path[SL_ROSTER_NAME_MAX + 1];

    if (place == 0)
        return false;
    const struct sl_wanted_roll other = sl_wanted_at(w, place - 1);
    if (other.whole || bad->whole)
        return other.whole;
    const size_t end = sl_roster_seek(&w->paths, bad->group + 1, sl_view_of(""));
    for (size_t row = sl_roster_seek(&w->paths, bad->group, sl_view_of("")); row < end; row++) {
        (void)sl_roster_name(&w->paths, row, path);
        if (!sl_roster_has(&w->paths, other.group, sl_view_of(path)))
            return false;
    }
    return true;
}

sl_rc sl_wanted_drop_misread(struct sl *sl, const struct sl_vault_open *o, bool for_cut,
                             struct sl_wanted *w, struct sl_err *err)
{
    SL_TRY(sl_roster_settle(&w->paths, err));
    for (size_t i = 0; i < w->rolls.count; i++) {
        struct sl_wanted_roll r = sl_wanted_at(w, i);
        const struct sl_roll roll = sl_wanted_roll(w, i);
        struct sl_misread m;
        SL_TRY(sl_misread_assess(sl, o, w->journal, &roll, &m, err));
        if (m.is && r.numbered)
            sl_misread_warn(sl, &roll, &m);
        if (!m.is || r.numbered)
            continue;
        sl_roll_withhold(w->journal, roll.index);
        if (m.good == SIZE_MAX || !(m.same_card || for_cut))
            continue;
        const struct sl_roll good = sl_roll_at(w->journal, m.good);
        if (r.whole) /* 'A00?' does not match A001~2 */
            SL_TRY(sl_wanted_add_roll(w, &good, err));
        if (!is_covered(w, &r, m.good))
            continue;
        r.whole = false;
        r.count = 0;
        sl_table_set(&w->rolls, i, &r);
        sl_tell(sl, SL_SAY_WARNING, _("roll '%s' is misread: the good roll '%s' is used instead"),
                roll.name, m.good_path);
    }
    return sl_wanted_sound(w, err);
}
