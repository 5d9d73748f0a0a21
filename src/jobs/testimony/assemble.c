/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Groups each testimony with its attachments and later reviews. Anyone who seizes a kit can submit
 * testimony too, so an attachment counts only if it comes from the testimony's own session, and a
 * kit cannot review. If two testimonies have the same id, only a review can say which is meant.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "testimony/consent.h"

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

static void put_together(const struct sl_told_all *all, struct sl_account *a)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct sl_told *t = &all->at[i];
        if (t != a->told && is(t, "told") && t->entry->trust == SL_TRUST_YES &&
            same(t->id, a->told->id))
            a->twice = true;
        if (is(t, "file") && sl_told_is_about(t, a->told) &&
            t->entry->session == a->told->entry->session && a->file_count < SL_STORY_FILES)
            a->files[a->file_count++] = t;
    }
}

sl_rc sl_accounts_of(const struct sl_told_all *all, struct sl_accounts *ret, struct sl_err *err)
{
    *ret = (struct sl_accounts){ .at = calloc(all->count + 1, sizeof *ret->at) };
    SL_TRY(sl_have(ret->at, err));
    for (size_t i = 0; i < all->count; i++) {
        if (is(&all->at[i], "file") || is(&all->at[i], "sorted")) /* TELL-6: others are shown */
            continue;
        struct sl_account *one = &ret->at[ret->count++];
        one->told = &all->at[i];
        put_together(all, one);
        SL_TRY(sl_consent_fill(all, one, err));
    }
    return SL_OK;
}

/* Of several by one name ("told-...~2") it is one whose file has the right hash: who fetches it
 * looks. */
bool sl_account_roll(const struct sl_journal *j, const struct sl_told *file, size_t nth,
                     struct sl_roll *ret)
{
    struct sl_view name = sl_telling_word(&file->says, "roll");
    /* Its text was told to others than read the locker in which it lies. */
    const bool sealed = sl_telling_word(&file->says, "sealed").len > 0;

    for (int locker = 0; name.len > 0 && locker < (int)j->vault->locker_count; locker++) {
        const size_t end =
            locker == file->locker || sealed ? sl_journal_seek_roll(j, locker, name, true) : 0;
        for (size_t i = sl_journal_seek_roll(j, locker, name, false); i < end; i++) {
            *ret = sl_roll_at(j, i);
            if (ret->whole && strcspn(ret->name, "~") == name.len && nth-- == 0)
                return true;
        }
    }
    return false;
}
