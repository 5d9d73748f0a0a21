/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What belongs together: a text, its files, and what was said of it since. Whoever seized a kit can
 * write texts, too. So a file counts only from the session that told the text, no kit sorts
 * anything, and where two texts have one id nobody can tell which was meant.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "record/inside.h"

#define ID_LEAST 6u

void sl_accounts_clear(struct sl_accounts *a)
{
    free(a->at);
    *a = (struct sl_accounts){ 0 };
}

static bool same(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && a.len > 0 && memcmp(a.at, b.at, a.len) == 0;
}

static bool is(const struct sl_told *t, const char *what)
{
    return sl_view_is(t->what, what);
}

static bool is_about(const struct sl_told *t, const struct sl_told *what)
{
    return t->locker == what->locker && t->entry->belief == SL_BELIEF_YES &&
           same(t->about, what->id);
}

static bool says(const struct sl_told *t, const char *name, const char *word)
{
    struct sl_view rest = sl_telling_word(&t->says, name);

    while (rest.len > 0)
        if (sl_view_is(sl_view_until(&rest, ','), word))
            return true;
    return false;
}

/* Whoever has seized a kit can write texts: nothing is allowed of one that nobody has spoken about
 * with its author. */
static unsigned allows(const struct sl_told *sorted)
{
    if (!says(sorted, "heard", "self") && !says(sorted, "heard", "colleague") &&
        !says(sorted, "heard", "public"))
        return 0;
    return (says(sorted, "may", "court") ? SL_MAY_COURT : 0u) |
           (says(sorted, "may", "fund") ? SL_MAY_FUND : 0u) |
           (says(sorted, "may", "files") ? SL_MAY_FILES : 0u);
}

/* All claim whole days, by any clock; so the order is said: how often it had been sorted before. */
static uint64_t turn_of(const struct sl_told *sorted)
{
    uint64_t turn = sl_view_number(sl_telling_word(&sorted->says, "turn"));

    return turn == UINT64_MAX ? 0 : turn;
}

/* TELL-7: two of one turn knew nothing of each other, and one may have heard the author say no. */
static void take_sorted(struct sl_account *a, const struct sl_told *t)
{
    if (a->sorted != NULL && turn_of(t) < turn_of(a->sorted))
        return;
    bool at_once = a->sorted != NULL && turn_of(t) == turn_of(a->sorted);
    a->may = at_once ? a->may & allows(t) : allows(t);
    a->parted = a->may != allows(t);
    a->sorted = t;
}

static void put_together(const struct sl_told_all *all, struct sl_account *a)
{
    for (size_t i = 0; i < all->count; i++) { /* oldest first: of equal ones the last counts */
        const struct sl_told *t = &all->at[i];
        enum sl_role by = t->entry->says->by.role;
        if (t != a->told && is(t, "told") && t->entry->belief == SL_BELIEF_YES &&
            same(t->id, a->told->id))
            a->twice = true;
        if (!is_about(t, a->told))
            continue;
        if (is(t, "sorted") && by != SL_ROLE_CAPTURE)
            take_sorted(a, t);
        if (is(t, "file") && t->entry->session == a->told->entry->session &&
            a->file_count < SL_STORY_FILES)
            a->files[a->file_count++] = t;
    }
}

sl_rc sl_accounts_of(const struct sl_told_all *all, struct sl_accounts *ret, struct sl_err *err)
{
    struct sl_accounts a = { .at = calloc(all->count + 1, sizeof *a.at) };

    SL_TRY(sl_have(a.at, err));
    for (size_t i = 0; i < all->count; i++) {
        if (is(&all->at[i], "file") || is(&all->at[i], "sorted")) /* TELL-6: others are shown */
            continue;
        a.at[a.count].told = &all->at[i];
        put_together(all, &a.at[a.count++]);
    }
    *ret = a;
    return SL_OK;
}

sl_rc sl_accounts_find(const struct sl_accounts *a, const char *id, const struct sl_account **ret,
                       struct sl_err *err)
{
    const struct sl_account *found = NULL;
    size_t len = strlen(id), count = 0;

    if (len < ID_LEAST || strspn(id, "0123456789abcdef") != len)
        return sl_fail(err, SL_E_USAGE,
                       _("a text is named by the first %u or more digits of its id, as `safelight "
                         "record list` shows it"),
                       ID_LEAST);
    for (size_t i = 0; i < a->count; i++) {
        struct sl_view whole = a->at[i].told->id;
        if (len > whole.len || memcmp(whole.at, id, len) != 0)
            continue;
        found = &a->at[i];
        count++;
    }
    if (count == 0)
        return sl_fail(err, SL_E_MISSING, _("no text of the record begins with '%s'"), id);
    if (count > 1)
        return sl_fail(err, SL_E_USAGE, _("%zu texts begin with '%s': give more digits"), count,
                       id);
    *ret = found;
    return SL_OK;
}

/* Of several by one name ("told-...~2") it is one whose file has the right hash: who fetches it
 * looks. */
bool sl_account_roll(const struct sl_journal *j, const struct sl_told *file, struct sl_roll *ret)
{
    struct sl_view name = sl_telling_word(&file->says, "roll");
    /* Its text was told to others than read the locker in which it lies. */
    const bool sealed = sl_telling_word(&file->says, "sealed").len > 0;

    for (int locker = 0; name.len > 0 && locker < (int)j->vault->locker_count; locker++) {
        const size_t end =
            locker == file->locker || sealed ? sl_journal_seek_roll(j, locker, name, true) : 0;
        for (size_t i = sl_journal_seek_roll(j, locker, name, false); i < end; i++) {
            *ret = sl_roll_at(j, i);
            if (ret->whole && strcspn(ret->name, "~") == name.len)
                return true;
        }
    }
    return false;
}
