/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which locker new footage, testimony and kits are encrypted to, from the home's own
 * records.
 */
#include <string.h>

#include "base/message.h"
#include "context/later_lockers.h"
#include "home/later_lockers.h"
#include "home/lost_keepers.h"
#include "home/setup_hold.h"
#include "journal/later_lockers.h"

bool sl_later_may_write(const struct sl_vault *v, int locker)
{
    const struct sl_later_locker *l = &v->later[locker];

    return !l->is || l->own || (sl_vault_holds_lockers(v) && v->locker_identities[locker] != NULL);
}

/* Two homes of an administrator without trustees must choose alike. */
static bool is_newer(const struct sl_later_locker *a, const struct sl_later_locker *b)
{
    if (a->depth != b->depth)
        return a->depth > b->depth;
    if (a->claimed != b->claimed)
        return a->claimed > b->claimed;
    return memcmp(&a->said.id, &b->said.id, sizeof a->said.id) < 0;
}

int sl_later_newest(const struct sl_vault *v, const struct sl_id *family, uint32_t depth,
                    bool ready)
{
    int newest = -1;

    for (int i = 0; i < (int)v->locker_count; i++) {
        const struct sl_later_locker *l = &v->later[i];
        if (l->is && sl_id_same(&l->family, family) && l->depth > depth &&
            sl_later_may_write(v, i) && (l->ready || !ready) &&
            (newest < 0 || is_newer(l, &v->later[newest])))
            newest = i;
    }
    return newest;
}

/* ---- LOCKER-5 ---- */

/* Returns whether every k keepers include one that has the entries, and k + 1 have them. */
static bool count_copies(const struct sl_vault *v, uint32_t copies, struct sl_later_proof *ret)
{
    *ret = (struct sl_later_proof){ .proved = (unsigned)__builtin_popcount(copies) };
    for (size_t i = 0; i < v->keeper_count; i++)
        ret->missing += !sl_vault_lost(v, i) && (copies >> i & 1) == 0 ? 1 : 0;
    return ret->proved > v->need && ret->missing < v->need;
}

sl_rc sl_later_prove(struct sl_vault_open *o, struct sl_journal *j, int locker,
                     struct sl_later_proof *ret, struct sl_err *err)
{
    struct sl_later_locker *l = &o->vault->later[locker];
    uint32_t copies = 0;

    SL_TRY(sl_journal_later_copies(j, &l->said.id, false, &copies, err));
    if (!count_copies(o->vault, copies, ret) || l->ready)
        return SL_OK;
    SL_TRY(sl_journal_later_copies(j, &l->said.id, true, &copies, err));
    if (!count_copies(o->vault, copies, ret))
        return SL_OK;
    l->ready = true;
    const sl_rc rc = sl_later_save(o->home, o->vault, locker, err);
    l->ready = rc == SL_OK; /* the next command must make the same choice */
    return rc;
}

sl_rc sl_later_unproved(const struct sl_vault *v, int locker, struct sl_err *err)
{
    const char *name = v->lockers[locker].alias;

    (void)sl_fail(err, SL_E_RETRY,
                  _("locker '%s' cannot be used yet: too few keepers have its encrypted key\n"
                    "  connect the keepers, then run: safelight locker new %s\n"
                    "  if a keeper is gone for good, first run: safelight keeper lost NAME"),
                  name, sl_typed(name).text);
    return sl_fail_kind(err, SL_E_RETRY, "locker-unproved");
}

/* ---- choosing ---- */

static sl_rc not_writable(const char *name, struct sl_err *err)
{
    (void)sl_fail(err, SL_E_REFUSED,
                  _("only the key folder that created locker '%s' can write to it\n"
                    "  use a kit that was made there; or the administrator replaces it:\n"
                    "  safelight locker new --instead-of %s"),
                  name, sl_typed(name).text);
    return sl_fail_kind(err, SL_E_REFUSED, "not-writable");
}

/* Returns the first locker of its family that this home has and can write to, in place of which
 * sl_locker_target() takes the newest. */
static bool stands_for_family(const struct sl_vault *v, int locker)
{
    if (!v->later[locker].is)
        return sl_vault_locker(v, v->lockers[locker].alias) == locker;
    for (int i = 0; i < locker; i++)
        if (sl_id_same(sl_later_family(v, i), sl_later_family(v, locker)) &&
            sl_later_may_write(v, i))
            return false;
    return sl_later_may_write(v, locker);
}

const char *sl_locker_only(const struct sl_vault *v)
{
    for (int i = 1; i < (int)v->locker_count; i++)
        if (stands_for_family(v, i))
            return NULL;
    return v->lockers[0].alias;
}

/* *ret may be a locker that is not ready, unless `ready` is set and there is an alternative. */
static sl_rc follow(const struct sl_vault *v, const struct sl_journal *j, const char *name,
                    bool ready, int *ret, struct sl_err *err)
{
    const struct sl_journal_later *l = name != NULL ? sl_journal_later_named(j, name) : NULL;
    int named = name != NULL ? sl_vault_locker(v, name) : -1;

    if (named < 0 && l != NULL) {
        *ret = sl_later_newest(v, &l->family, l->depth, ready);
        return *ret >= 0 ? SL_OK : not_writable(l->shown, err);
    }
    SL_TRY(sl_vault_find_locker(v, name, &named, err));
    const int newest = sl_later_newest(v, sl_later_family(v, named), v->later[named].depth, ready);
    *ret = newest >= 0 ? newest : named;
    return sl_later_may_write(v, *ret) ? SL_OK : not_writable(name, err);
}

static bool is_waiting(const struct sl_vault *v, int locker)
{
    return v->later[locker].is && !v->later[locker].ready;
}

sl_rc sl_locker_target(struct sl *sl, struct sl_vault_open *o, const char *name, int *ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_vault *v = o->vault;
    int newest = -1;

    SL_TRY(sl_hold_check(o->home, v, err));
    SL_TRY(follow(v, NULL, name, false, &newest, err));
    if (is_waiting(v, newest)) /* loading the journal counts its copies again */
        (void)sl_vault_journal_within(sl, o, false, SL_PATIENCE_GLANCE, &j, NULL);
    *ret = newest;
    /* A copy under an exposed key is better than no copy (LOCKER-11). */
    if (is_waiting(v, newest) &&
        (follow(v, NULL, name, true, ret, NULL) != SL_OK || is_waiting(v, *ret)))
        return sl_later_unproved(v, newest, err);
    if (*ret != newest) {
        struct sl_err why = { 0 };
        (void)sl_later_unproved(v, newest, &why);
        sl_tell(sl, SL_SAY_WARNING,
                _("the replacement locker is not ready, so Safelight is still writing to '%s', "
                  "whose key may be stolen: %s"),
                v->lockers[*ret].alias, why.text);
    } else if (strcmp(name, v->lockers[*ret].alias) != 0) {
        sl_tell(sl, SL_SAY_INFO, _("locker '%s' was replaced: writing to '%s'"), name,
                v->lockers[*ret].alias);
    }
    return SL_OK;
}

static sl_rc add_target(struct sl *sl, const struct sl_vault_open *o, const struct sl_journal *j,
                        const char *name, struct sl_kit_lockers *to, struct sl_err *err)
{
    const struct sl_vault *v = o->vault;
    int locker = -1;

    SL_TRY(follow(v, j, name, false, &locker, err));
    const char *target = v->lockers[locker].alias;
    for (size_t i = 0; i < to->count; i++)
        if (to->names[i] == target)
            return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), name);
    if (is_waiting(v, locker))
        return sl_later_unproved(v, locker, err);
    if (v->later[locker].depth > 0)
        sl_tell(sl, SL_SAY_INFO,
                _("locker '%s' was replaced: this kit writes to '%s', but the people who use the "
                  "kit still type the old name: --to %s"),
                v->later[locker].first, target, sl_typed(v->later[locker].first).text);
    sl_journal_warn_replaced(j, locker, &o->voice);
    to->names[to->count++] = target;
    return SL_OK;
}

sl_rc sl_locker_targets(struct sl *sl, const struct sl_vault_open *o, const struct sl_journal *j,
                        const char *const *names, size_t count, struct sl_kit_lockers *ret,
                        struct sl_err *err)
{
    const struct sl_vault *v = o->vault;

    SL_TRY(sl_hold_check(o->home, v, err));
    ret->count = 0;
    for (size_t i = 0; i < count; i++)
        SL_TRY(add_target(sl, o, j, names[i], ret, err));
    for (int i = 0; count == 0 && i < (int)v->locker_count; i++)
        if (stands_for_family(v, i))
            SL_TRY(add_target(sl, o, j, v->lockers[i].alias, ret, err));
    return SL_OK;
}
