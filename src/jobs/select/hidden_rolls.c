/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A safe card is on k + 1 keepers of one set, so it can be hidden only if that many are silent.
 */
#include "select/hidden_rolls.h"

#include "base/message.h"
#include "journal/answered.h"
#include "journal/decisions.h"
#include "journal/disk_sets.h"
#include "journal/news_count.h"
#include "production/lost_news.h"
#include "production/production_state.h"

/* Returns a mask in which bit n stands for set n. The rolls of a closed set are listed at the
 * current set, unless that is lost. */
static uint32_t choose_sets(const struct sl_journal *j, enum sl_hiding_sets which)
{
    const struct sl_vault *v = j->vault;
    const struct sl_disk_sets sets = sl_disk_sets_read(j);
    const bool is_current_lost =
        (sl_sets_members(v->keepers, j->keeper_count, sets.current) & ~v->lost) == 0;

    return sets.in_use | (which == SL_HIDING_SETS_OPEN ? sets.spare : 0) |
           (is_current_lost ? sets.closed : 0);
}

/* The crew may have used them. This key folder need not have them, so their entries are counted. */
static int count_unread_undecided_keepers(const struct sl_journal *j)
{
    const int count = (int)sl_decision_count_undecided_keepers(j) -
                      __builtin_popcount(sl_disk_sets_answering_keepers(j) & j->vault->cancelled);

    return count > 0 ? count : 0;
}

bool sl_hidden_rolls_are_possible(struct sl_hidden_rolls hidden)
{
    return hidden.keepers != 0 || hidden.unconfirmed;
}

struct sl_hidden_rolls sl_hidden_rolls_find(const struct sl_production *prod,
                                            const struct sl_journal *j, enum sl_hiding_sets which)
{
    const struct sl_vault *v = j->vault;
    const uint32_t sets = choose_sets(j, which);
    const uint32_t answering = sl_disk_sets_answering_keepers(j) & ~v->cancelled;
    /* The other copies of a card may have been on keepers that are now lost. */
    const uint32_t unread = v->lost != 0 ? sl_lost_news_find_unread_groups(prod, j) : 0;
    const uint32_t emptied = sl_news_count_emptied_keepers(j) & ~v->lost;
    const int undecided = count_unread_undecided_keepers(j);
    struct sl_hidden_rolls hidden = { .whole_set = undecided > v->need,
                                      .unconfirmed = undecided > v->need };

    for (unsigned set = 1; set <= SL_SETS_MAX; set++) {
        const uint32_t members = sl_sets_members(v->keepers, j->keeper_count, set);
        const uint32_t silent = members & ~(answering | v->lost | v->cancelled);
        const bool none_answers = (members & answering) == 0;
        if ((sets >> set & 1) == 0 || silent == 0)
            continue;
        const bool are_enough = __builtin_popcount(silent | (members & emptied)) > v->need;
        hidden.keepers |= none_answers || are_enough ? silent : silent & unread;
        hidden.unconfirmed |= undecided > 0 && __builtin_popcount(silent) + undecided > v->need;
        hidden.whole_set |= none_answers;
    }
    return hidden;
}

struct sl_hidden_rolls sl_hidden_rolls_find_at_keepers(const struct sl_production *prod,
                                                       const struct sl_journal *j,
                                                       enum sl_hiding_sets which)
{
    return sl_journal_is_only_from_parcels(j) ? (struct sl_hidden_rolls){ 0 }
                                              : sl_hidden_rolls_find(prod, j, which);
}

sl_rc sl_hidden_rolls_fail(const struct sl_vault *v, struct sl_hidden_rolls hidden,
                           struct sl_err *err)
{
    if (hidden.keepers == 0 && hidden.unconfirmed)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("keepers-unconfirmed"),
                          _("unconfirmed keepers were not read, and may hold more rolls\n"
                            "  the administrator answers with: safelight confirm"));
    if (hidden.keepers == 0)
        return SL_OK;
    const struct sl_keeper_names names = sl_production_list_keeper_names(v, hidden.keepers);
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("later-rolls-unlisted", .keepers = names.text),
                      _("these keepers were not read, and may hold more rolls: %s\n"
                        "  connect them, and repeat the command; if one is gone for ever, run: "
                        "safelight keeper lost NAME"),
                      names.text);
}

void sl_hidden_rolls_warn(struct sl *sl, const struct sl_vault *v, struct sl_hidden_rolls hidden)
{
    struct sl_err cause = { 0 };

    if (sl_hidden_rolls_fail(v, hidden, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
}

void sl_hidden_rolls_warn_of_newer_version(struct sl *sl, const struct sl_production *prod,
                                           const struct sl_journal *j)
{
    const uint32_t keepers = sl_hidden_rolls_find_at_keepers(prod, j, SL_HIDING_SETS_OPEN).keepers;
    const uint32_t current =
        sl_sets_disks(prod->vault->keepers, j->keeper_count, 1u << sl_disk_sets_read(j).current);

    /* One disk is the usual source of one card, so there must be a sign of later work. */
    if (keepers == 0 || (j->missing == 0 && (current & sl_disk_sets_answering_keepers(j)) != 0))
        return;
    const struct sl_keeper_names names = sl_production_list_keeper_names(prod->vault, keepers);
    sl_warn(sl, SL_TAG("later-rolls-unlisted", .keepers = names.text),
            _("a newer roll of the same name may be on the keepers that were not read: %s"),
            names.text);
}
