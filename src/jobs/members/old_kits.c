/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which kits are older than the replacement of a locker, and which rolls are newer.
 */
#include "members/old_kits.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"
#include "context/entry_order.h"
#include "journal/duplicate_names.h"
#include "journal/roles.h"
#include "members/trusted_entries.h"

/* ---- before or after the replacement ---- */

/* In doubt, a kit is old. */
static bool is_old_kit(const struct sl_journal *j, const struct sl_namesake *n,
                       const struct sl_moment *m)
{
    if (n->role != SL_ROLE_CAPTURE || n->revoked)
        return false;
    return n->named < m->claimed || (n->named == m->claimed && m->head_count == 0) ||
           sl_moment_saw(j, m, n->session, 0);
}

/* A later kit is old too, if the key folder that made it had not seen the replacement. */
static sl_rc missed_replacement(struct sl_journal *j, const struct sl_namesake *n,
                                const struct sl_journal_later *l, bool *ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    struct sl_moment made;

    *ret = false;
    if (n->role != SL_ROLE_CAPTURE || n->revoked)
        return SL_OK;
    do
        e = sl_believed(j, SL_ENTRY_AUTHOR, e);
    while (e != NULL && e->session != n->session);
    if (e == NULL)
        return SL_OK;
    SL_TRY(sl_moment_read(j, e, &made, err));
    for (e = NULL; (e = sl_believed(j, SL_ENTRY_LOCKER_NAME, e)) != NULL;)
        if (sl_id_same(&e->says->locker, &l->said.id) && sl_moment_knew(j, &made, e))
            return SL_OK;
    *ret = true;
    return SL_OK;
}

/* ---- kits ---- */

static bool has_kit(const struct sl_old_key_use *use, const char *alias)
{
    for (size_t i = 0; i < use->kit_count; i++)
        if (strcmp(use->kits[i].alias, alias) == 0)
            return true;
    return false;
}

static bool is_name_free(const struct sl_journal *j, const struct sl_old_key_use *use,
                         const char *name)
{
    for (size_t i = 0; i < use->kit_count; i++)
        if (strcmp(use->kits[i].new_alias, name) == 0)
            return false;
    return !sl_journal_alias_taken(j, name, SL_ROLE_CAPTURE);
}

/* A kit's name is never used twice: "cam-a" is followed by "cam-a-2", and that by "cam-a-3". */
static void suggest_name(const struct sl_journal *j, const struct sl_old_key_use *use,
                         const char *alias, char ret[SL_ALIAS_MAX + 1])
{
    char stem[SL_ALIAS_MAX + 1 - sizeof "-4294967295"];

    (void)snprintf(stem, sizeof stem, "%.*s", (int)sizeof stem - 1, alias);
    stem[sl_utf8_sentence(stem).len] = '\0';
    char *dash = strrchr(stem, '-');
    if (dash != NULL && dash[1] != '\0' && dash[1 + strspn(dash + 1, "0123456789")] == '\0') {
        *dash = '\0';
        if (!sl_journal_alias_taken(j, stem, SL_ROLE_CAPTURE))
            *dash = '-'; /* "cam-1" is a camera's number */
    }
    unsigned number = 2;
    do
        (void)snprintf(ret, SL_ALIAS_MAX + 1, "%s-%u", stem, number++);
    while (!is_name_free(j, use, ret));
}

static sl_rc add_kit(const struct sl_journal *j, struct sl_old_kit kit, struct sl_old_key_use *use,
                     struct sl_err *err)
{
    void *at = use->kits;

    suggest_name(j, use, kit.alias, kit.new_alias);
    SL_TRY(sl_grow(&at, use->kit_count, &use->kit_room, sizeof kit, err));
    use->kits = at;
    use->kits[use->kit_count++] = kit;
    return SL_OK;
}

static sl_rc add_kits(struct sl_journal *j, const char *replaced,
                      const struct sl_journal_later *replacement, const struct sl_moment *m,
                      struct sl_old_key_use *use, struct sl_err *err)
{
    struct sl_namesake *all = NULL;
    struct sl_old_kit kit = { 0 };
    size_t count = 0;
    sl_rc rc = SL_OK;

    (void)snprintf(kit.locker, sizeof kit.locker, "%s", replaced);
    (void)snprintf(kit.replacement, sizeof kit.replacement, "%s",
                   replacement != NULL ? replacement->shown : "");
    SL_TRY(sl_journal_everybody(j, &all, &count, err));
    for (size_t i = 0; i < count && rc == SL_OK; i++) {
        (void)snprintf(kit.alias, sizeof kit.alias, "%s", all[i].alias);
        if (has_kit(use, kit.alias))
            continue;
        bool old = is_old_kit(j, &all[i], m);
        if (!old && replacement != NULL)
            rc = missed_replacement(j, &all[i], replacement, &old, err);
        if (old && rc == SL_OK)
            rc = add_kit(j, kit, use, err);
    }
    free(all);
    return sl_journal_unless_lost(j, rc, err);
}

sl_rc sl_old_kits_add(struct sl_journal *j, const char *replaced,
                      const struct sl_journal_later *replacement, struct sl_old_key_use *use,
                      struct sl_err *err)
{
    struct sl_moment m = { .claimed = INT64_MAX };

    if (replacement != NULL)
        SL_TRY(sl_moment_read(j, replacement->entry, &m, err));
    return add_kits(j, replaced, replacement, &m, use, err);
}

/* ---- rolls ---- */

/* Returns whether the roll's author is a kit that was made before that moment. */
static bool is_by_old_kit(const struct sl_journal *j, size_t session, const struct sl_moment *m)
{
    const size_t naming = sl_journal_named_by(j, session);

    if (naming == j->entry_count)
        return false;
    const struct sl_journal_entry e = sl_entry_at(j, naming);
    const struct sl_namesake author = { .role = sl_session_at(j, session).role,
                                        .named = e.claimed,
                                        .session = e.session };
    return is_old_kit(j, &author, m);
}

static bool is_by_listed_kit(const struct sl_roll *r, const char *locker,
                             const struct sl_old_key_use *use)
{
    for (size_t i = 0; i < use->kit_count; i++)
        if (strcmp(use->kits[i].alias, r->author) == 0 && strcmp(use->kits[i].locker, locker) == 0)
            return true;
    return false;
}

static bool is_listed(const struct sl_old_key_use *use, size_t count, size_t roll)
{
    for (size_t i = 0; i < count; i++)
        if (use->rolls[i].index == roll)
            return true;
    return false;
}

static sl_rc add_rolls(const struct sl_journal *j, const struct sl_id *replaced, const char *name,
                       const struct sl_moment *m, struct sl_old_key_use *use, struct sl_err *err)
{
    const int locker = sl_vault_locker_of(j->vault, replaced, 0);
    /* If this home can read the replaced locker, an unreadable roll is in another one. */
    const bool readable = locker >= 0 && j->vault->locker_identities[locker] != NULL;
    const size_t earlier = use->roll_count;

    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        if (r.part_count == 0 || r.locker != (readable ? locker : -1))
            continue;
        const struct sl_journal_entry last = sl_roll_part(j, &r, r.part_count - 1);
        if (last.claimed < m->claimed || sl_moment_saw(j, m, last.session, last.number) ||
            (!readable && !is_by_old_kit(j, last.session, m) && !is_by_listed_kit(&r, name, use)) ||
            is_listed(use, earlier, i))
            continue;
        struct sl_exposed_roll roll = { .index = i, .certain = readable };
        void *at = use->rolls;
        (void)snprintf(roll.locker, sizeof roll.locker, "%s", name);
        SL_TRY(sl_grow(&at, use->roll_count, &use->roll_room, sizeof roll, err));
        use->rolls = at;
        use->rolls[use->roll_count++] = roll;
    }
    return sl_journal_sound(j, err);
}

static sl_rc add_uses(struct sl_journal *j, const struct sl_journal_later *l,
                      struct sl_old_key_use *use, struct sl_err *err)
{
    const char *replaced = l->depth > 0 ? sl_journal_locker_name(j, &l->said.replaces) : NULL;
    struct sl_moment m;

    if (!l->trusted || replaced == NULL)
        return SL_OK;
    SL_TRY(sl_moment_read(j, l->entry, &m, err));
    SL_TRY(add_kits(j, replaced, l, &m, use, err));
    return add_rolls(j, &l->said.replaces, replaced, &m, use, err);
}

static const struct sl_journal_later *next_by_name(const struct sl_journal *j,
                                                   const struct sl_journal_later *after)
{
    const struct sl_journal_later *next = NULL;

    for (size_t i = 0; i < j->later.count; i++) {
        const struct sl_journal_later *l = &j->later.at[i];
        if ((after == NULL || strcmp(l->shown, after->shown) > 0) &&
            (next == NULL || strcmp(l->shown, next->shown) < 0))
            next = l;
    }
    return next;
}

/* A kit is listed with the first replacement that it lacks. The order of the ids is random. */
sl_rc sl_old_key_use_find(struct sl_journal *j, struct sl_old_key_use *use, struct sl_err *err)
{
    for (const struct sl_journal_later *l = NULL; (l = next_by_name(j, l)) != NULL;)
        SL_TRY(add_uses(j, l, use, err));
    return SL_OK;
}

void sl_old_key_use_clear(struct sl_old_key_use *use)
{
    free(use->kits);
    free(use->rolls);
    *use = (struct sl_old_key_use){ 0 };
}
