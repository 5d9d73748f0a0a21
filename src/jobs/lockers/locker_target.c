/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which locker new footage, testimony and kits are encrypted to, from the home's own
 * records.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/later_lockers.h"
#include "home/setup_hold.h"
#include "journal/decisions.h"
#include "journal/later_lockers.h"
#include "lockers/exposure.h"
#include "lockers/later_lockers.h"
#include "lockers/member_lockers.h"
#include "lockers/recipients.h"
#include "production/lost_news.h"

bool sl_later_locker_is_writable(const struct sl_vault *v, int locker)
{
    const struct sl_later_locker *l = &v->later[locker];

    if (!l->is_later || l->created_here)
        return true;
    if (sl_vault_is_admin_without_trustees(v))
        return sl_vault_owns_locker_key(v, locker);
    return l->ready || (v->quorum_bytes == 0 && sl_vault_owns_locker_key(v, locker) &&
                        sl_member_lockers_follows_chain(v, &l->chain_root));
}

/* Ties are broken by time and id, because two homes of one administrator (in a production without
 * trustees) must choose the same locker. */
static bool is_newer_replacement(const struct sl_later_locker *a, const struct sl_later_locker *b)
{
    if (a->depth != b->depth)
        return a->depth > b->depth;
    if (a->claimed_time != b->claimed_time)
        return a->claimed_time > b->claimed_time;
    return memcmp(&a->announced.id, &b->announced.id, sizeof a->announced.id) < 0;
}

int sl_later_lockers_newest_writable(const struct sl_vault *v, const struct sl_id *chain_root,
                                     uint32_t above_depth, bool only_ready)
{
    int newest = -1;

    for (int i = 0; i < (int)v->locker_count; i++) {
        const struct sl_later_locker *l = &v->later[i];
        if (l->is_later && sl_id_equal(&l->chain_root, chain_root) && l->depth > above_depth &&
            sl_later_locker_is_writable(v, i) && (l->ready || !only_ready) &&
            (newest < 0 || is_newer_replacement(l, &v->later[newest])))
            newest = i;
    }
    return newest;
}

/* ---- Refusing a new locker whose entries no keeper has stored (LATER-6) ---- */

sl_rc sl_later_locker_fail_not_ready(const struct sl_vault *v, const struct sl_journal *j,
                                     int locker, struct sl_err *err)
{
    const char *name = v->lockers[locker].alias;

    if (j != NULL && sl_decision_is_keeper_undecided(j))
        (void)sl_fail_as(err, SL_E_RETRY, SL_TAG("keepers-unconfirmed"),
                         _("locker '%s' cannot be used yet: no trusted keeper has its key\n"
                           "  the administrator answers with: safelight confirm"),
                         name);
    else
        (void)sl_fail_as(err, SL_E_RETRY, SL_TAG("too-few-reachable"),
                         v->later[locker].created_here
                             ? _("locker '%s' cannot be used yet: no keeper has its key\n"
                                 "  connect a keeper, and repeat the command that made the locker")
                             : _("locker '%s' cannot be used yet: no keeper has its key\n"
                                 "  connect a keeper, and try again"),
                         name);
    return sl_set_error_kind(err, SL_E_RETRY, "locker-unproved");
}

/* ---- Choosing the locker to write to ---- */

static sl_rc fail_locker_not_writable(const struct sl_production_state *s, const char *name,
                                      struct sl_err *err)
{
    const struct sl_journal_later_locker *l = sl_journal_later_locker_by_name(s->known, name);
    struct sl_err advice = { 0 };

    if (l != NULL) {
        SL_TRY(sl_recipient_check_locker_not_paused(s, &l->announced.id, err));
        SL_TRY(sl_member_lockers_format_advice(s->known, &l->chain_root, &advice, err));
    }
    if (advice.rc != SL_OK) {
        (void)sl_fail_as(err, SL_E_REFUSED, SL_CAUSE(&advice),
                         _("this key folder cannot write to locker '%s'\n  %s"), name, advice.text);
        return sl_set_error_kind(err, SL_E_REFUSED, "not-writable");
    }
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-not-writable", .code = "not-writable"),
                      _("only the key folder that created locker '%s' can write to it\n"
                        "  use a kit that was made there; or the administrator replaces it:\n"
                        "  safelight locker new --instead-of %s"),
                      name, sl_shell_quoted(name).text);
}

/* A locker and its replacements form a chain. Returns whether this is the first locker of its chain
 * that this home has and can write to; sl_recipient_choose_locker() resolves it to the newest. */
static bool is_first_writable_in_chain(const struct sl_vault *v, int locker)
{
    if (!v->later[locker].is_later)
        return sl_vault_find_locker(v, v->lockers[locker].alias) == locker;
    for (int i = 0; i < locker; i++)
        if (sl_id_equal(sl_later_locker_original_locker_id(v, i),
                        sl_later_locker_original_locker_id(v, locker)) &&
            sl_later_locker_is_writable(v, i))
            return false;
    return sl_later_locker_is_writable(v, locker);
}

const char *sl_recipient_only_locker_name(const struct sl_vault *v)
{
    for (int i = 1; i < (int)v->locker_count; i++)
        if (is_first_writable_in_chain(v, i))
            return NULL;
    return v->lockers[0].alias;
}

static bool is_waiting_for_copies(const struct sl_vault *v, int locker)
{
    return v->later[locker].is_later && !v->later[locker].ready;
}

sl_rc sl_later_locker_prefer_successor(struct sl_journal *j, bool only_ready, int *locker,
                                       struct sl_err *err)
{
    const struct sl_journal_later_locker *successor = NULL;

    if (j == NULL)
        return SL_OK;
    const struct sl_vault *v = j->vault;
    SL_TRY(sl_exposure_find_replacement(j, &v->lockers[*locker].id, &successor, err));
    const int next =
        successor != NULL ? sl_vault_find_locker_by_id(v, &successor->announced.id, 0) : -1;
    if (next >= 0 && sl_later_locker_is_writable(v, next) &&
        !(only_ready && is_waiting_for_copies(v, next)) &&
        sl_id_equal(sl_later_locker_original_locker_id(v, next),
                    sl_later_locker_original_locker_id(v, *locker)))
        *locker = next;
    return SL_OK;
}

/* Finds the newest writable replacement of a locker. *ret may be a locker that no keeper has
 * yet, unless `ready` is set and there is an alternative. */
static sl_rc find_newest_replacement(const struct sl_production_state *s, int locker,
                                     bool prefer_ready, int *ret, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;
    const int newest = sl_later_lockers_newest_writable(
        v, sl_later_locker_original_locker_id(v, locker), v->later[locker].depth, prefer_ready);

    *ret = newest >= 0 ? newest : locker;
    return sl_later_locker_prefer_successor(s->known, prefer_ready, ret, err);
}

static sl_rc find_newest_locker_by_name(const struct sl_production_state *s, const char *name,
                                        bool prefer_ready, int *ret, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;
    const struct sl_journal_later_locker *l =
        name != NULL ? sl_journal_later_locker_by_name(s->known, name) : NULL;
    int named = name != NULL ? sl_vault_find_locker(v, name) : -1;

    SL_TRY(sl_setup_hold_refuse_if_set(s->prod->home, v, err));
    if (named < 0 && l != NULL) {
        *ret = sl_later_lockers_newest_writable(v, &l->chain_root, l->depth, prefer_ready);
        return *ret >= 0 ? SL_OK : fail_locker_not_writable(s, l->local_name, err);
    }
    SL_TRY(sl_production_find_locker(v, name, &named, err));
    SL_TRY(find_newest_replacement(s, named, prefer_ready, ret, err));
    return sl_later_locker_is_writable(v, *ret) ? SL_OK : fail_locker_not_writable(s, name, err);
}

static sl_rc require_locker_ready_unexposed(struct sl *sl, const struct sl_production_state *s,
                                            int locker, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;

    if (is_waiting_for_copies(v, locker) && sl_later_locker_is_writable(v, locker))
        return sl_later_locker_fail_not_ready(v, s->known, locker, err);
    return sl_recipient_check_not_exposed(sl, s, locker, err);
}

static void report_if_locker_replaced(struct sl *sl, const struct sl_vault *v, const char *name,
                                      int target)
{
    if (sl_vault_find_locker(v, name) != target)
        sl_log(sl, SL_LEVEL_INFO, _("locker '%s' was replaced: writing to '%s'"), name,
               v->lockers[target].alias);
}

sl_rc sl_recipient_choose_locker(struct sl *sl, const struct sl_production_state *s,
                                 const char *name, int *ret, struct sl_err *err)
{
    SL_TRY(find_newest_locker_by_name(s, name, false, ret, err));
    SL_TRY(require_locker_ready_unexposed(sl, s, *ret, err));
    report_if_locker_replaced(sl, s->prod->vault, name, *ret);
    return SL_OK;
}

sl_rc sl_recipient_newest_locker_for_testimony(struct sl *sl, const struct sl_production_state *s,
                                               int locker, int *ret, struct sl_err *err)
{
    SL_TRY(find_newest_replacement(s, locker, false, ret, err));
    return require_locker_ready_unexposed(sl, s, *ret, err);
}

sl_rc sl_recipient_locker_for_card(struct sl *sl, const struct sl_production_state *s,
                                   const char *name, int *ret, struct sl_err *warning,
                                   struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;
    struct sl_err cause = { 0 };
    int newest = -1;

    *warning = (struct sl_err){ 0 };
    (void)sl_lost_news_warn_of_seizure(sl, s->prod, s->known);
    SL_TRY(find_newest_locker_by_name(s, name, false, &newest, err));
    *ret = newest;
    if (!is_waiting_for_copies(v, newest)) {
        report_if_locker_replaced(sl, v, name, newest);
        SL_TRY(sl_recipient_format_exposure_warning(s, newest, warning, err));
        if (warning->rc == SL_OK)
            sl_recipient_format_paused_reader(s, newest, false, warning);
        return SL_OK;
    }
    if (find_newest_locker_by_name(s, name, true, ret, NULL) != SL_OK ||
        is_waiting_for_copies(v, *ret))
        return sl_later_locker_fail_not_ready(v, s->known, newest, err);
    (void)sl_later_locker_fail_not_ready(v, s->known, newest, &cause);
    (void)sl_fail_as(
        warning, SL_E_RETRY, SL_TAG("locker-exposed", .cause = &cause),
        _("the replacement locker is not ready, so Safelight is still writing to '%s', "
          "whose key may be stolen: %s"),
        v->lockers[*ret].alias, cause.text);
    return SL_OK;
}

static sl_rc add_kit_locker(struct sl *sl, const struct sl_production_state *s, const char *name,
                            struct sl_kit_lockers *to, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;
    int locker = -1;

    SL_TRY(find_newest_locker_by_name(s, name, false, &locker, err));
    const char *target = v->lockers[locker].alias;
    for (size_t i = 0; i < to->count; i++)
        if (to->names[i] == target)
            return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), name);
    struct sl_err cause = { 0 };
    const sl_rc rc = require_locker_ready_unexposed(sl, s, locker, &cause);
    if (rc != SL_OK) {
        if (strcmp(cause.kind, "locker-exposed") == 0)
            to->exposed = &v->lockers[locker].id;
        return sl_fail_from(err, rc, &cause);
    }
    if (v->later[locker].depth > 0)
        sl_log(sl, SL_LEVEL_INFO,
               _("locker '%s' was replaced: this kit writes to '%s', but the people who use the "
                 "kit still type the old name: --to %s"),
               v->later[locker].root_name, target,
               sl_shell_quoted(v->later[locker].root_name).text);
    to->names[to->count++] = target;
    return SL_OK;
}

sl_rc sl_recipient_lockers_for_kit(struct sl *sl, const struct sl_production_state *s,
                                   const char *const *names, size_t count,
                                   struct sl_kit_lockers *ret, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;

    *ret = (struct sl_kit_lockers){ 0 };
    for (size_t i = 0; i < count; i++)
        SL_TRY(add_kit_locker(sl, s, names[i], ret, err));
    for (int i = 0; count == 0 && i < (int)v->locker_count; i++)
        if (is_first_writable_in_chain(v, i))
            SL_TRY(add_kit_locker(sl, s, v->lockers[i].alias, ret, err));
    sl_production_warn_unreachable(sl, s);
    return SL_OK;
}
