/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves a path given by the user, such as "camera/A001/CLIP", to a locker, a roll and a path
 * inside the roll.
 */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "context/later_lockers.h"
#include "context/production.h"
#include "home/later_lockers.h"
#include "journal/later_lockers.h"

static struct sl_view piece_of(const char **text)
{
    const char *slash = strchr(*text, '/');
    size_t len = slash != NULL ? (size_t)(slash - *text) : strlen(*text);
    struct sl_view out = { (const uint8_t *)*text, len };

    *text += len;
    while (**text == '/')
        (*text)++;
    return out;
}

sl_rc sl_vault_locked(const struct sl_vault *v, const char *alias, struct sl_err *err)
{
    if (v->quorum_bytes == 0)
        return sl_fail(err, SL_E_REFUSED, _("this key folder does not have the key of locker '%s'"),
                       alias);
    return sl_fail(err, SL_E_REFUSED,
                   _("locker '%s' is locked on this machine\n"
                     "  ask the trustees to unlock it: safelight unlock %s --reason TEXT"),
                   alias, sl_typed(alias).text);
}

sl_rc sl_vault_must_read(const struct sl_vault_open *o, int locker, struct sl_err *err)
{
    const struct sl_vault *v = o->vault;

    return v->locker_identities[locker] != NULL ? SL_OK
                                                : sl_vault_locked(v, v->lockers[locker].alias, err);
}

/* LOCKER-10: "camera/A017" is the roll in the oldest replacement that has one of that name. */
static void look_in_replacements(const struct sl_journal *j, struct sl_view name,
                                 struct sl_vault_path *path)
{
    const struct sl_vault *v = j->vault;
    const int named = path->locker;

    for (int i = 0; i < (int)v->locker_count; i++) {
        struct sl_roll roll;
        if (!sl_id_same(sl_later_family(v, i), sl_later_family(v, named)) ||
            v->later[i].depth <= v->later[named].depth ||
            (path->roll != NULL && v->later[i].depth >= v->later[path->locker].depth) ||
            !sl_journal_roll(j, i, name, &roll))
            continue;
        path->is = roll;
        path->roll = &path->is;
        path->locker = i;
    }
}

/* The roll may be in a replacement that this home cannot read. */
static sl_rc must_read_replacement(const struct sl_journal *j, int locker, struct sl_view name,
                                   struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    const struct sl_journal_later *l = sl_journal_replacement(j, &v->lockers[locker].id);
    const int place = l != NULL ? sl_vault_locker_of(v, &l->said.id, 0) : -1;
    char shown[SL_PLAIN_BYTES(SL_ALIAS_MAX)];
    struct sl_err why = { 0 };

    if (l == NULL || (place >= 0 && v->locker_identities[place] != NULL))
        return SL_OK;
    name.len = name.len > SL_ALIAS_MAX ? SL_ALIAS_MAX : name.len;
    (void)sl_plain(name, shown, sizeof shown);
    (void)sl_vault_locked(v, l->shown, &why);
    return sl_fail(err, SL_E_MISSING, _("'%s' has no roll '%s', but its replacement may: %s"),
                   v->lockers[locker].alias, shown, why.text);
}

/* What "a001" most likely means. False: there is none; locker -1: in any. */
static bool alike(const struct sl_journal *j, int locker, struct sl_view name, struct sl_roll *ret)
{
    for (size_t i = 0; i < j->roll_count; i++) {
        *ret = sl_roll_at(j, i);
        if ((locker < 0 || ret->locker == locker) && strlen(ret->name) == name.len &&
            strncasecmp(ret->name, (const char *)name.at, name.len) == 0)
            return true;
    }
    return false;
}

/* "A001" without its locker, as check and status take it: a roll, if there is one of that name. */
static sl_rc find_roll(const struct sl_journal *j, struct sl_view name, struct sl_vault_path *ret,
                       struct sl_err *err)
{
    char shown[SL_PLAIN_BYTES(SL_ALIAS_MAX)];
    struct sl_roll meant;

    for (int locker = 0; locker < (int)j->vault->locker_count; locker++) {
        if (!sl_journal_roll(j, locker, name, &ret->is))
            continue;
        if (ret->roll != NULL)
            return sl_fail(err, SL_E_USAGE,
                           _("several lockers have a roll '%s': name the locker too, as in %s/%s"),
                           ret->is.name, j->vault->lockers[locker].alias, ret->is.name);
        ret->roll = &ret->is;
        ret->locker = locker;
    }
    if (ret->roll != NULL)
        return SL_OK;
    const bool near = alike(j, -1, name, &meant);
    if (name.len > SL_ALIAS_MAX)
        name.len = SL_ALIAS_MAX;
    (void)sl_plain(name, shown, sizeof shown);
    return near ? sl_fail(err, SL_E_MISSING, _("there is no roll '%s': did you mean '%s'?"), shown,
                          meant.name)
                : sl_fail(err, SL_E_MISSING,
                          _("there is no locker or roll called '%s'\n"
                            "  to list them: safelight ls"),
                          shown);
}

static void take_rest(const char *at, struct sl_vault_path *ret)
{
    ret->rest = sl_view_of(at);
    while (ret->rest.len > 0 && ret->rest.at[ret->rest.len - 1] == '/')
        ret->rest.len--;
}

static sl_rc read_path(const struct sl_vault_open *o, const struct sl_journal *j, const char *what,
                       struct sl_vault_path *ret, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];

    *ret = (struct sl_vault_path){ .locker = -1 };
    if (what == NULL || what[0] == '\0')
        return SL_OK;
    const char *at = what;
    struct sl_view locker = piece_of(&at);
    const char *beneath = at;
    struct sl_view roll = piece_of(&at);
    (void)snprintf(alias, sizeof alias, "%.*s", (int)(locker.len > SL_ALIAS_MAX ? 0 : locker.len),
                   (const char *)locker.at);
    ret->locker = sl_vault_locker(o->vault, alias);
    if (ret->locker < 0) {
        const sl_rc rc = find_roll(j, locker, ret, err);
        if (rc == SL_E_MISSING) /* a locker that anybody named like a roll must not hide it */
            SL_TRY(sl_later_refuse_locked(o->vault, j, alias, err));
        SL_TRY(rc);
        take_rest(beneath, ret);
        return SL_OK;
    }
    if (roll.len == 0)
        return SL_OK;
    ret->roll = sl_journal_roll(j, ret->locker, roll, &ret->is) ? &ret->is : NULL;
    if (ret->roll == NULL)
        look_in_replacements(j, roll, ret);
    if (ret->roll == NULL) /* who lacks the key cannot see the rolls either */
        SL_TRY(sl_vault_must_read(o, ret->locker, err));
    if (ret->roll == NULL) {
        struct sl_roll meant;
        SL_TRY(must_read_replacement(j, ret->locker, roll, err));
        return alike(j, ret->locker, roll, &meant)
                   ? sl_fail(err, SL_E_MISSING, _("there is no roll '%s': did you mean '%s'?"),
                             sl_show(what).text, meant.name)
                   : sl_fail(err, SL_E_MISSING,
                             _("there is no roll '%s'\n"
                               "  to list the rolls: safelight ls"),
                             sl_show(what).text);
    }
    take_rest(at, ret);
    return SL_OK;
}

sl_rc sl_vault_path_read(const struct sl_vault_open *o, const struct sl_journal *j,
                         const char *what, struct sl_vault_path *ret, struct sl_err *err)
{
    return sl_journal_unless_lost(j, read_path(o, j, what, ret, err), err);
}

sl_rc sl_vault_find(struct sl *sl, struct sl_vault_open *o, const char *what, struct sl_journal **j,
                    struct sl_vault_path *ret, struct sl_err *err)
{
    bool same = true;

    SL_TRY(sl_vault_journal(sl, o, false, j, err));
    SL_TRY(sl_vault_path_read(o, *j, what, ret, err));
    if (ret->locker >= 0)
        SL_TRY(sl_journal_anew(*j, ret->locker, ret->roll, &o->voice, &same, err));
    if (same)
        return SL_OK;
    sl_journal_free(SL_TAKE(*j));
    SL_TRY(sl_vault_journal(sl, o, true, j, err));
    return sl_vault_path_read(o, *j, what, ret, err);
}

uint64_t sl_vault_shut_parts(const struct sl_journal *j)
{
    uint64_t count = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        count += e.kind == SL_ENTRY_PART && e.trust == SL_TRUST_YES && !e.readable ? 1 : 0;
    }
    return count;
}
