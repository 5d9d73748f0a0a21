/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which kits are older than the replacement of a locker, and which rolls are newer.
 */
#include "members/old_kits.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"
#include "journal/duplicate_names.h"
#include "journal/entry_order.h"
#include "journal/roles.h"
#include "members/trusted_entries.h"

/* ---- Deciding whether a kit was made before a locker was replaced ---- */

/* Returns whether an unrevoked kit was made before the locker was replaced. If the order is
 * unclear, the kit counts as old. */
static bool is_active_kit_made_before(const struct sl_journal *j,
                                      const struct sl_journal_author *author,
                                      const struct sl_entry_order *replaced_at)
{
    if (author->role != SL_ROLE_CAPTURE || author->revoked)
        return false;
    return author->added_time < replaced_at->claimed_time ||
           (author->added_time == replaced_at->claimed_time && replaced_at->head_count == 0) ||
           sl_entry_order_has_seen(j, replaced_at, author->session, 0);
}

/* A kit that was made after the replacement still has the old key, if the home that made it had not
 * seen the replacement. */
static sl_rc did_kit_miss_replacement(struct sl_journal *j, const struct sl_journal_author *author,
                                      const struct sl_journal_later_locker *replacement, bool *ret,
                                      struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    struct sl_entry_order kit_created;

    *ret = false;
    if (author->role != SL_ROLE_CAPTURE || author->revoked)
        return SL_OK;
    do
        e = sl_trusted_next_entry(j, SL_ENTRY_AUTHOR, e);
    while (e != NULL && e->session != author->session);
    if (e == NULL)
        return SL_OK;
    SL_TRY(sl_entry_order_read(j, e, &kit_created, err));
    for (e = NULL; (e = sl_trusted_next_entry(j, SL_ENTRY_LOCKER_NAME, e)) != NULL;)
        if (sl_id_equal(&e->fields->locker, &replacement->announced.id) &&
            sl_entry_order_was_written_after(j, &kit_created, e))
            return SL_OK;
    *ret = true;
    return SL_OK;
}

/* ---- Listing the kits that still encrypt to a replaced locker ---- */

static bool is_kit_listed(const struct sl_old_key_use *use, const char *alias)
{
    for (size_t i = 0; i < use->kit_count; i++)
        if (strcmp(use->kits[i].alias, alias) == 0)
            return true;
    return false;
}

static bool is_kit_name_free(const struct sl_journal *j, const struct sl_old_key_use *use,
                             const char *name)
{
    for (size_t i = 0; i < use->kit_count; i++)
        if (strcmp(use->kits[i].new_alias, name) == 0)
            return false;
    return !sl_journal_is_alias_taken(j, name, SL_ROLE_CAPTURE);
}

/* A kit's name is never used twice: "cam-a" is followed by "cam-a-2", and that by "cam-a-3". */
static void suggest_new_kit_name(const struct sl_journal *j, const struct sl_old_key_use *use,
                                 const char *alias, char ret[SL_ALIAS_MAX + 1])
{
    char stem[SL_ALIAS_MAX + 1 - sizeof "-4294967295"];

    (void)snprintf(stem, sizeof stem, "%.*s", (int)sizeof stem - 1, alias);
    stem[sl_utf8_trim_partial_char(stem).len] = '\0';
    char *dash = strrchr(stem, '-');
    if (dash != NULL && dash[1] != '\0' && dash[1 + strspn(dash + 1, "0123456789")] == '\0') {
        *dash = '\0';
        if (!sl_journal_is_alias_taken(j, stem, SL_ROLE_CAPTURE))
            *dash = '-'; /* No kit is called "cam", so the number in "cam-1" is part of the name. */
    }
    unsigned number = 2;
    do
        (void)snprintf(ret, SL_ALIAS_MAX + 1, "%s-%u", stem, number++);
    while (!is_kit_name_free(j, use, ret));
}

static sl_rc append_old_kit(const struct sl_journal *j, struct sl_old_kit kit,
                            struct sl_old_key_use *use, struct sl_err *err)
{
    void *items = use->kits;

    suggest_new_kit_name(j, use, kit.alias, kit.new_alias);
    SL_TRY(sl_array_grow(&items, use->kit_count, &use->kit_capacity, sizeof kit, err));
    use->kits = items;
    use->kits[use->kit_count++] = kit;
    return SL_OK;
}

static sl_rc collect_kits_with_replaced_key(struct sl_journal *j, const char *replaced,
                                            const struct sl_journal_later_locker *replacement,
                                            const struct sl_entry_order *replaced_at,
                                            struct sl_old_key_use *use, struct sl_err *err)
{
    struct sl_journal_author *all = NULL;
    struct sl_old_kit kit = { 0 };
    size_t count = 0;
    sl_rc rc = SL_OK;

    (void)snprintf(kit.locker, sizeof kit.locker, "%s", replaced);
    (void)snprintf(kit.replacement, sizeof kit.replacement, "%s",
                   replacement != NULL ? replacement->local_name : "");
    SL_TRY(sl_journal_list_authors(j, &all, &count, err));
    for (size_t i = 0; i < count && rc == SL_OK; i++) {
        (void)snprintf(kit.alias, sizeof kit.alias, "%s", all[i].alias);
        if (is_kit_listed(use, kit.alias))
            continue;
        bool old = is_active_kit_made_before(j, &all[i], replaced_at);
        if (!old && replacement != NULL)
            rc = did_kit_miss_replacement(j, &all[i], replacement, &old, err);
        if (old && rc == SL_OK)
            rc = append_old_kit(j, kit, use, err);
    }
    free(all);
    return sl_journal_final_status(j, rc, err);
}

sl_rc sl_old_kits_collect_for_locker(struct sl_journal *j, const char *locker_name,
                                     const struct sl_journal_later_locker *replacement,
                                     struct sl_old_key_use *use, struct sl_err *err)
{
    struct sl_entry_order replaced_at = { .claimed_time = INT64_MAX };

    if (replacement != NULL)
        SL_TRY(sl_entry_order_read(j, replacement->entry, &replaced_at, err));
    return collect_kits_with_replaced_key(j, locker_name, replacement, &replaced_at, use, err);
}

/* ---- Rolls encrypted to a replaced locker ---- */

/* Returns whether the session's author is a kit that was made before the locker was replaced. */
static bool is_by_old_kit(const struct sl_journal *j, size_t session,
                          const struct sl_entry_order *replaced_at)
{
    const size_t author_entry = sl_journal_authorising_entry(j, session);

    if (author_entry == j->entry_count)
        return false;
    const struct sl_journal_entry e = sl_journal_entry_at(j, author_entry);
    const struct sl_journal_author author = { .role = sl_journal_session_at(j, session).role,
                                              .added_time = e.claimed_time,
                                              .session = e.session };
    return is_active_kit_made_before(j, &author, replaced_at);
}

static bool is_roll_by_listed_old_kit(const struct sl_roll *r, const char *locker,
                                      const struct sl_old_key_use *use)
{
    for (size_t i = 0; i < use->kit_count; i++)
        if (strcmp(use->kits[i].alias, r->author) == 0 && strcmp(use->kits[i].locker, locker) == 0)
            return true;
    return false;
}

static bool is_roll_listed(const struct sl_old_key_use *use, size_t count, size_t roll)
{
    for (size_t i = 0; i < count; i++)
        if (use->rolls[i].index == roll)
            return true;
    return false;
}

static sl_rc collect_rolls_after_replacement(const struct sl_journal *j,
                                             const struct sl_id *replaced, const char *name,
                                             const struct sl_entry_order *replaced_at,
                                             struct sl_old_key_use *use, struct sl_err *err)
{
    const int locker = sl_vault_find_locker_by_id(j->vault, replaced, 0);
    /* If this home can read the replaced locker, an unreadable roll is in another one. */
    const bool readable = locker >= 0 && j->vault->locker_identities[locker] != NULL;
    const size_t earlier = use->roll_count;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        if (r.locker != (readable ? locker : -1))
            continue;
        const struct sl_journal_entry last = sl_journal_roll_part(j, &r, r.part_count - 1);
        if (last.claimed_time < replaced_at->claimed_time ||
            sl_entry_order_has_seen(j, replaced_at, last.session, last.number) ||
            (!readable && !is_by_old_kit(j, last.session, replaced_at) &&
             !is_roll_by_listed_old_kit(&r, name, use)) ||
            is_roll_listed(use, earlier, i))
            continue;
        struct sl_exposed_roll roll = { .index = i, .certain = readable };
        void *items = use->rolls;
        (void)snprintf(roll.locker, sizeof roll.locker, "%s", name);
        SL_TRY(sl_array_grow(&items, use->roll_count, &use->roll_capacity, sizeof roll, err));
        use->rolls = items;
        use->rolls[use->roll_count++] = roll;
    }
    return sl_journal_io_status(j, err);
}

static sl_rc collect_old_key_use(struct sl_journal *j,
                                 const struct sl_journal_later_locker *replacement,
                                 struct sl_old_key_use *use, struct sl_err *err)
{
    const char *replaced =
        replacement->depth > 0 ? sl_journal_locker_name(j, &replacement->announced.replaces) : NULL;
    struct sl_entry_order replaced_at;

    if (!replacement->trusted || replaced == NULL)
        return SL_OK;
    SL_TRY(sl_entry_order_read(j, replacement->entry, &replaced_at, err));
    SL_TRY(collect_kits_with_replaced_key(j, replaced, replacement, &replaced_at, use, err));
    return collect_rolls_after_replacement(j, &replacement->announced.replaces, replaced,
                                           &replaced_at, use, err);
}

static const struct sl_journal_later_locker *
next_locker_by_name(const struct sl_journal *j, const struct sl_journal_later_locker *after)
{
    const struct sl_journal_later_locker *next = NULL;

    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *replacement = &j->later_lockers.at[i];
        if ((after == NULL || strcmp(replacement->local_name, after->local_name) > 0) &&
            (next == NULL || strcmp(replacement->local_name, next->local_name) < 0))
            next = replacement;
    }
    return next;
}

/* A kit is listed with the first replacement that it lacks. Lockers are visited by name, because
 * the order of their ids is random. */
sl_rc sl_old_kits_list_use(struct sl_journal *j, struct sl_old_key_use *use, struct sl_err *err)
{
    for (const struct sl_journal_later_locker *replacement = NULL;
         (replacement = next_locker_by_name(j, replacement)) != NULL;)
        SL_TRY(collect_old_key_use(j, replacement, use, err));
    return SL_OK;
}

void sl_old_key_use_clear(struct sl_old_key_use *use)
{
    free(use->kits);
    free(use->rolls);
    *use = (struct sl_old_key_use){ 0 };
}
