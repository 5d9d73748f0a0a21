/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves a path given by the user, such as "camera/A001/CLIP", to a locker, a roll and a path
 * inside the roll.
 */
#include "open_production/production_path.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "home/later_lockers.h"
#include "journal/later_lockers.h"
#include "journal/roll_name.h"
#include "lockers/later_lockers.h"
#include "open_production/sync_journal.h"
#include "production/production.h"

static struct sl_view next_path_component(const char **text)
{
    const char *slash = strchr(*text, '/');
    size_t len = slash != NULL ? (size_t)(slash - *text) : strlen(*text);
    struct sl_view out = { (const uint8_t *)*text, len };

    *text += len;
    while (**text == '/')
        (*text)++;
    return out;
}

/* If locker "camera" has no roll A017, "camera/A017" means the roll in its oldest replacement that
 * has one of that name. */
static void find_roll_in_replacements(const struct sl_journal *j, struct sl_view name,
                                      struct sl_production_path *path)
{
    const struct sl_vault *v = j->vault;
    const int named = path->locker;

    for (int i = 0; i < (int)v->locker_count; i++) {
        struct sl_roll roll;
        if (!sl_id_equal(sl_later_locker_original_locker_id(v, i),
                         sl_later_locker_original_locker_id(v, named)) ||
            v->later[i].depth <= v->later[named].depth ||
            (path->roll != NULL && v->later[i].depth >= v->later[path->locker].depth) ||
            !sl_journal_find_roll(j, i, name, &roll))
            continue;
        path->roll_storage = roll;
        path->roll = &path->roll_storage;
        path->locker = i;
    }
}

/* A roll that was not found may be in a replacement locker that this home cannot read. The error
 * then says so. */
static sl_rc fail_if_replacement_locked(const struct sl_journal *j, int locker, struct sl_view name,
                                        struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    const struct sl_journal_later_locker *l =
        sl_journal_newest_replacement_locker(j, &v->lockers[locker].id);
    const int replacement = l != NULL ? sl_vault_find_locker_by_id(v, &l->announced.id, 0) : -1;
    char printable[SL_ESCAPED_BYTES(SL_ALIAS_MAX)];
    struct sl_err cause = { 0 };

    if (l == NULL || (replacement >= 0 && v->locker_identities[replacement] != NULL))
        return SL_OK;
    name.len = name.len > SL_ALIAS_MAX ? SL_ALIAS_MAX : name.len;
    (void)sl_message_escape(name, printable, sizeof printable);
    (void)sl_production_fail_locker_locked(v, l->local_name, &cause);
    return sl_fail_as(err, SL_E_MISSING, SL_CAUSE(&cause),
                      _("'%s' has no roll '%s', but its replacement may: %s"),
                      v->lockers[locker].alias, printable, cause.text);
}

/* Finds the roll that a mistyped name such as "a001" most likely means. A `locker` of -1 searches
 * all lockers. Returns false if there is no such roll. */
static bool find_roll_ignoring_case(const struct sl_journal *j, int locker, struct sl_view name,
                                    struct sl_roll *ret)
{
    for (size_t i = 0; i < j->roll_count; i++) {
        *ret = sl_journal_roll_at(j, i);
        if ((locker < 0 || ret->locker == locker) && strlen(ret->name) == name.len &&
            strncasecmp(ret->name, (const char *)name.at, name.len) == 0)
            return true;
    }
    return false;
}

/* Resolves a roll name without its locker, such as "A001", as the `check` and `status` commands
 * accept it. Exactly one locker must have that roll. */
static sl_rc find_roll_in_any_locker(const struct sl_journal *j, struct sl_view name,
                                     struct sl_production_path *ret, struct sl_err *err)
{
    char printable[SL_ESCAPED_BYTES(SL_ALIAS_MAX)];
    struct sl_roll suggestion;

    for (int locker = 0; locker < (int)j->vault->locker_count; locker++) {
        if (!sl_journal_find_roll(j, locker, name, &ret->roll_storage))
            continue;
        if (ret->roll != NULL)
            return sl_fail(err, SL_E_USAGE,
                           _("several lockers have a roll '%s': name the locker too, as in %s/%s"),
                           ret->roll_storage.name, j->vault->lockers[locker].alias,
                           ret->roll_storage.name);
        ret->roll = &ret->roll_storage;
        ret->locker = locker;
    }
    if (ret->roll != NULL)
        return SL_OK;
    const bool has_suggestion = find_roll_ignoring_case(j, -1, name, &suggestion);
    if (name.len > SL_ALIAS_MAX)
        name.len = SL_ALIAS_MAX;
    (void)sl_message_escape(name, printable, sizeof printable);
    return has_suggestion ? sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                                       _("there is no roll '%s': did you mean '%s'?"), printable,
                                       suggestion.name)
                          : sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                                       _("there is no locker or roll called '%s'\n"
                                         "  to list them: safelight ls"),
                                       printable);
}

static bool is_in_locker(const struct sl_journal *j, const struct sl_roll *roll, int locker)
{
    return locker < 0 || roll->locker == locker ||
           (roll->locker >= 0 && sl_later_locker_replaces(j->vault, roll->locker, locker));
}

static const char *locker_of(const struct sl_journal *j, const struct sl_roll *roll)
{
    return j->vault->lockers[roll->locker].alias;
}

/* Sets ret->roll if `typed` is the number of a roll in ret->locker, or in any locker for -1. The
 * trusted rolls come first, so a thief cannot spoil a number. */
static sl_rc find_roll_by_number(const struct sl_journal *j, struct sl_view typed,
                                 struct sl_production_path *ret, struct sl_err *err)
{
    char number[SL_ROLL_NUMBER_TEXT];
    struct sl_roll *found = &ret->roll_storage;
    bool is_found = false;

    if (!sl_roll_name_parse_number(typed, number))
        return SL_OK;
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (strcmp(roll.number, number) != 0 || !is_in_locker(j, &roll, ret->locker) ||
            (is_found && (roll.locker < 0 || found->locker < 0 || roll.revoked != found->revoked)))
            continue;
        if (is_found && !sl_journal_same_roll_name(found, &roll))
            return sl_fail(err, SL_E_USAGE,
                           _("two rolls have the number %s: '%s/%s' and '%s/%s'\n"
                             "  find out which roll is meant, and give its name"),
                           number, locker_of(j, found), found->name, locker_of(j, &roll),
                           roll.name);
        /* An interrupted offload that had to begin again has two rolls with one number. */
        if (!is_found || roll.complete)
            *found = roll;
        is_found = true;
    }
    if (!is_found)
        return SL_OK;
    if (found->locker < 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("locker-locked"),
                          _("this key folder does not have the key of the locker of roll %s"),
                          number);
    ret->roll = found;
    ret->locker = found->locker;
    return SL_OK;
}

/* Any writer could name a roll after another roll's number, so that is refused as ambiguous. */
static sl_rc find_roll_by_name_or_number(const struct sl_journal *j, struct sl_view typed,
                                         struct sl_production_path *ret, struct sl_err *err)
{
    struct sl_production_path named = { .locker = -1 };
    char text[SL_ESCAPED_BYTES(SL_ALIAS_MAX)];

    SL_TRY(find_roll_by_number(j, typed, ret, err));
    if (ret->roll == NULL)
        return find_roll_in_any_locker(j, typed, ret, err);
    if (find_roll_in_any_locker(j, typed, &named, NULL) == SL_E_MISSING ||
        (named.roll_storage.revoked && !ret->roll->revoked))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' is the name of one roll and the number of another\n"
                     "  give the roll that you mean as LOCKER/ROLL"),
                   sl_message_escape(typed, text, sizeof text));
}

static bool is_pattern_for_replacement(const struct sl_journal *j, int locker, struct sl_view roll)
{
    return strcspn((const char *)roll.at, "*?[") < roll.len &&
           sl_later_lockers_has_unlocked_replacement(j->vault, locker);
}

static void set_subpath(const char *at, struct sl_production_path *ret)
{
    ret->subpath = sl_view_of(at);
    while (ret->subpath.len > 0 && ret->subpath.at[ret->subpath.len - 1] == '/')
        ret->subpath.len--;
}

static sl_rc resolve_path_components(const struct sl_production *prod, const struct sl_journal *j,
                                     const char *path, struct sl_production_path *ret,
                                     struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];

    *ret = (struct sl_production_path){ .locker = -1 };
    if (path == NULL || path[0] == '\0')
        return SL_OK;
    const char *at = path;
    struct sl_view locker = next_path_component(&at);
    const char *after_first = at;
    struct sl_view roll = next_path_component(&at);
    (void)snprintf(alias, sizeof alias, "%.*s", (int)(locker.len > SL_ALIAS_MAX ? 0 : locker.len),
                   (const char *)locker.at);
    ret->locker = sl_vault_find_locker(prod->vault, alias);
    if (ret->locker < 0) {
        const sl_rc rc = find_roll_by_name_or_number(j, locker, ret, err);
        /* Rolls are tried first, so that nobody can hide a roll by creating a locker with its
         * name. */
        if (rc == SL_E_MISSING)
            SL_TRY(sl_later_lockers_fail_if_locked(prod->vault, j, alias, err));
        SL_TRY(rc);
        set_subpath(after_first, ret);
        return SL_OK;
    }
    if (roll.len == 0)
        return SL_OK;
    ret->roll =
        sl_journal_find_roll(j, ret->locker, roll, &ret->roll_storage) ? &ret->roll_storage : NULL;
    if (ret->roll == NULL)
        find_roll_in_replacements(j, roll, ret);
    if (ret->roll == NULL)
        SL_TRY(find_roll_by_number(j, roll, ret, err));
    /* Without the locker's key its rolls are invisible, so report that the locker is locked. */
    if (ret->roll == NULL && !is_pattern_for_replacement(j, ret->locker, roll))
        SL_TRY(sl_production_require_unlocked(prod, ret->locker, err));
    if (ret->roll == NULL) {
        struct sl_roll suggestion;
        SL_TRY(fail_if_replacement_locked(j, ret->locker, roll, err));
        return find_roll_ignoring_case(j, ret->locker, roll, &suggestion)
                   ? sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                                _("there is no roll '%s': did you mean '%s'?"),
                                sl_printable(path).text, suggestion.name)
                   : sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                                _("there is no roll '%s'\n"
                                  "  to list the rolls: safelight ls"),
                                sl_printable(path).text);
    }
    set_subpath(at, ret);
    return SL_OK;
}

sl_rc sl_production_resolve_path(const struct sl_production *prod, const struct sl_journal *j,
                                 const char *path, struct sl_production_path *ret,
                                 struct sl_err *err)
{
    return sl_journal_final_status(j, resolve_path_components(prod, j, path, ret, err), err);
}

sl_rc sl_production_sync_journal_for_path(struct sl *sl, struct sl_production *prod,
                                          const char *path, struct sl_journal **j,
                                          struct sl_production_path *ret, struct sl_err *err)
{
    bool unchanged = true;

    SL_TRY(sl_production_sync_journal(sl, prod, false, j, err));
    SL_TRY(sl_production_resolve_path(prod, *j, path, ret, err));
    if (ret->locker >= 0)
        SL_TRY(sl_journal_reverify_parts(*j, ret->locker, ret->roll, &prod->reporter, &unchanged,
                                         err));
    if (unchanged)
        return SL_OK;
    sl_journal_free(SL_TAKE(*j));
    SL_TRY(sl_production_sync_journal(sl, prod, true, j, err));
    return sl_production_resolve_path(prod, *j, path, ret, err);
}
