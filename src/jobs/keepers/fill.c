/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper fill`: fills a keeper from the others. A lost keeper then counts again.
 */
#include "keepers/fill.h"

#include <safelight/fill.h>

#include "audit/audit.h"
#include "base/message.h"
#include "context/follow_keepers.h"
#include "home/lost_keepers.h"
#include "journal/decisions.h"

struct fill_options {
    bool dry_run, quick;
};

static sl_rc fill(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, size_t place,
                  struct fill_options how, struct sl_filled *ret, struct sl_err *err)
{
    struct sl_care_in in = {
        .os = sl_os_of(sl),
        .voice = &o->voice,
        .home = o->home,
        .vault = o->vault,
        .journal = j,
        .low_memory = o->low_memory,
        .quick = how.quick,
    };
    uint64_t undecided = 0;
    size_t first = 0;

    SL_TRY(sl_undecided_rolls(j, &undecided, &first, err));
    if (sl_vault_lost(o->vault, place) && j->keepers[place].away)
        sl_tell(sl, SL_SAY_WARNING,
                _("a replacement for the lost keeper '%s' needs another name\n"
                  "  the administrator adds it with: safelight keeper add NAME=PLACE"),
                o->vault->keepers[place].alias);
    if (undecided > 0) /* whoever took a key could have any amount copied */
        sl_tell(sl, SL_SAY_WARNING,
                N_("%zu roll was written with a revoked key and is not copied\n"
                   "  to copy it, mark it as trusted (see: safelight status), then copy them with: "
                   "safelight keeper fill NAME",
                   "%zu rolls were written with a revoked key and are not copied\n"
                   "  mark your own crew's rolls as trusted (see: safelight status), then copy "
                   "them with: safelight keeper fill NAME",
                   undecided),
                (size_t)undecided);
    sl_rc rc = sl_care_fill(&in, place, how.dry_run, ret, err);
    bool found = rc == SL_OK || rc == SL_E_UNSAFE || rc == SL_E_BROKEN;
    if (how.dry_run || !found || !sl_vault_lost(o->vault, place))
        return rc;
    sl_rc marked = sl_lost_mark(o->home, o->vault, place, false, rc == SL_OK ? err : NULL);
    return rc == SL_OK ? marked : rc; /* it is counted again */
}

sl_rc sl_keepers_fill(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, size_t place,
                      bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    return fill(sl, o, j, place, (struct fill_options){ .dry_run = dry_run }, ret, err);
}

/* On its own, a keeper seems to lack nothing, however old it is. */
static sl_rc check_other_keeper_answered(const struct sl_vault *v, const struct sl_journal *j,
                                         size_t place, struct sl_err *err)
{
    bool awaited = false;

    for (size_t i = 0; i < j->keeper_count; i++) {
        if (i != place && !j->keepers[i].away)
            return SL_OK;
        awaited |= i != place && !sl_vault_lost(v, i);
    }
    if (!awaited)
        return SL_OK;
    return sl_fail(
        err, SL_E_RETRY,
        _("keeper '%s' may still be out of date: no other keeper is reachable\n"
          "  connect the keepers that hold the newest rolls, then run the command again"),
        v->keepers[place].alias);
}

static sl_rc fill_by_name(struct sl *sl, const struct sl_home_at *at, const char *alias,
                          struct fill_options how, struct sl_filled *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    size_t place = 0;

    *ret = (struct sl_filled){ 0 };
    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_keepers_find(sl, &open, alias, &place, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    SL_TRY(fill(sl, &open, j, place, how, ret, err));
    return check_other_keeper_answered(open.vault, j, place, err);
}

sl_rc sl_keeper_fill_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    return fill_by_name(sl, at, alias, (struct fill_options){ dry_run, false }, ret, err);
}

sl_rc sl_keeper_fill_quick(struct sl *sl, const struct sl_home_at *at, const char *alias,
                           bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    return fill_by_name(sl, at, alias, (struct fill_options){ dry_run, true }, ret, err);
}
