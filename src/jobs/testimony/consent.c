/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out the consent that is in force for a testimony, from its reviews.
 */
#include "testimony/consent.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define TURN_MAX (UINT64_MAX - 1) /* the largest that sl_view_number() reads */

void sl_sortings_clear(struct sl_sortings *s)
{
    free(s->at);
    *s = (struct sl_sortings){ 0 };
}

uint64_t sl_turn_after(uint64_t turn)
{
    return turn < TURN_MAX ? turn + 1 : TURN_MAX;
}

/* ---- one sorting ---- */

static bool has(struct sl_view list, const char *word)
{
    while (list.len > 0)
        if (sl_view_is(sl_view_until(&list, ','), word))
            return true;
    return false;
}

static bool says(const struct sl_told *t, const char *name, const char *word)
{
    return has(sl_telling_word(&t->says, name), word);
}

static unsigned may_in(struct sl_view list)
{
    return (has(list, "court") ? SL_MAY_COURT : 0u) | (has(list, "fund") ? SL_MAY_FUND : 0u) |
           (has(list, "files") ? SL_MAY_FILES : 0u);
}

unsigned sl_may_of(const char *list)
{
    return may_in(sl_view_of(list));
}

/* TELL-15: its writer could not look up the text. */
static bool is_limit(const struct sl_told *sorted)
{
    return sl_telling_word(&sorted->says, "prefix").len > 0;
}

/* DEED-32: an accepted review by an untrusted key replaces nothing, and allows nothing new. */
static bool only_restricts(const struct sl_told *sorted)
{
    return is_limit(sorted) || sorted->outcome == SL_ACCEPTED;
}

/* Whoever has seized a kit can write texts: nothing is allowed of one that nobody has spoken about
 * with its author. */
static unsigned allows(const struct sl_told *sorted)
{
    if (!is_limit(sorted) && !says(sorted, "heard", "self") &&
        !says(sorted, "heard", "colleague") && !says(sorted, "heard", "public"))
        return 0;
    return may_in(sl_telling_word(&sorted->says, "may"));
}

/* Whether or not its author is trusted. */
static bool sorts(const struct sl_told *t, const struct sl_told *text)
{
    if (!sl_view_is(t->what, "sorted") || t->entry->says->by.role == SL_ROLE_CAPTURE)
        return false;
    if (!is_limit(t))
        return t->locker == text->locker && t->about.len == text->id.len &&
               memcmp(t->about.at, text->id.at, text->id.len) == 0;
    const struct sl_view prefix = sl_telling_word(&t->says, "prefix");
    return (t->locker == text->locker || (t->locker < 0 && text->own_key)) &&
           prefix.len >= SL_ID_DIGITS_LEAST && prefix.len <= text->id.len &&
           memcmp(prefix.at, text->id.at, prefix.len) == 0;
}

/* It names neither its text nor the sortings that it replaces. */
static bool has_only_a_turn(const struct sl_sorting *s)
{
    return sl_telling_word(&s->told->says, "text").len == 0;
}

/* ---- which are current ---- */

static int by_turn(const void *a, const void *b)
{
    const struct sl_sorting *x = a, *y = b;

    if (x->turn != y->turn)
        return x->turn < y->turn ? -1 : 1;
    return memcmp(y->told->entry->says->hash, x->told->entry->says->hash, SL_SHA256_BYTES);
}

static sl_rc collect(const struct sl_told_all *all, const struct sl_told *text,
                     struct sl_sortings *ret, struct sl_err *err)
{
    for (const struct sl_told *t = all->at; t < all->at + all->count; t++) {
        void *at = ret->at;
        if ((t->entry->trust != SL_TRUST_YES && t->outcome != SL_ACCEPTED) || !sorts(t, text))
            continue;
        SL_TRY(sl_grow(&at, ret->count, &ret->room, sizeof *ret->at, err));
        ret->at = at;
        const uint64_t turn = sl_view_number(sl_telling_word(&t->says, "turn"));
        ret->at[ret->count++] =
            (struct sl_sorting){ .told = t, .turn = turn <= TURN_MAX ? turn : 0 };
    }
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, by_turn);
    return SL_OK;
}

static bool lists(struct sl_view after, const struct sl_sorting *s)
{
    return after.len > 0 && memmem(after.at, after.len, s->told->id.at, s->told->id.len) != NULL;
}

/* TELL-8 */
static void replace_listed(struct sl_sortings *all, struct sl_sorting *s)
{
    const struct sl_view after = sl_telling_word(&s->told->says, "after");
    const unsigned may = allows(s->told);
    uint64_t highest = 0;

    s->withdraws = may == 0;
    for (const struct sl_sorting *old = all->at; old < all->at + all->count; old++) {
        if (old == s || !lists(after, old))
            continue;
        const unsigned before = allows(old->told);
        s->withdraws |= (before & ~may) != 0 || (old->withdraws && may == before);
        highest = old->turn;
    }
    s->in_turn = s->turn == sl_turn_after(highest);
    for (struct sl_sorting *old = all->at; s->in_turn && old < all->at + all->count; old++)
        old->replaced |= old != s && lists(after, old);
}

/* TELL-9. Nothing shows what its writer saw, so it does not undo a withdrawal that lists its own
 * predecessors. */
static void replace_by_turn(struct sl_sortings *all, struct sl_sorting *s)
{
    s->in_turn = s->turn == 1;
    for (const struct sl_sorting *old = all->at; old < s; old++)
        s->in_turn |= old->in_turn && old->turn + 1 == s->turn;
    for (struct sl_sorting *old = all->at; s->in_turn && old->turn < s->turn; old++)
        old->replaced |= !old->withdraws;
}

sl_rc sl_sortings_current(const struct sl_told_all *all, const struct sl_told *text,
                          struct sl_sortings *ret, struct sl_err *err)
{
    size_t current = 0;

    SL_TRY(collect(all, text, ret, err));
    for (struct sl_sorting *s = ret->at; s < ret->at + ret->count; s++) {
        if (only_restricts(s->told))
            s->withdraws = true;
        else
            (has_only_a_turn(s) ? replace_by_turn : replace_listed)(ret, s);
    }
    for (size_t i = 0; i < ret->count; i++)
        if (!ret->at[i].replaced)
            ret->at[current++] = ret->at[i];
    ret->count = current;
    return SL_OK;
}

/* ---- what they allow ---- */

/* TELL-7: the writers of current sortings knew nothing of each other, and one may have heard the
 * author say no. */
sl_rc sl_consent_fill(const struct sl_told_all *all, struct sl_account *a, struct sl_err *err)
{
    SL_AUTO_CLEAR(sortings) current = { 0 };
    const struct sl_sorting *shown = NULL;
    unsigned may = SL_MAY_ALL;
    bool all_name_it = true;

    SL_TRY(sl_sortings_current(all, a->told, &current, err));
    a->sortings = current.count;
    for (size_t i = 0; i < current.count; i++) {
        const struct sl_sorting *s = &current.at[i];
        const bool names_it = says(s->told, "text", a->told->fingerprint);
        const bool means_it =
            names_it || has_only_a_turn(s) || says(s->told, "text", SL_SORTED_EVERY_TEXT);
        all_name_it &= names_it;
        may &= means_it ? allows(s->told) : 0; /* TELL-10 */
        a->withdrawn |= s->withdraws;
        if (means_it && !only_restricts(s->told) &&
            (shown == NULL || s->in_turn || !shown->in_turn))
            shown = s;
    }
    if (shown == NULL)
        return SL_OK;
    a->sorted = shown->told;
    a->may = may;
    a->parted = may != allows(shown->told);
    a->twice &= !all_name_it;
    return SL_OK;
}

/* A repeated withdrawal is one, too: the first may not have reached enough keepers. */
bool sl_consent_withdraws(const struct sl_account *a, unsigned may)
{
    return may == 0 || (a->may & ~may) != 0 || (a->withdrawn && may == a->may);
}

/* ---- withdrawals by revoked and unknown keys (DEED-32) ---- */

/* A colleague may have reviewed the testimony again while this review was still trusted. */
static bool is_superseded(const struct sl_told_all *all, const struct sl_told *text,
                          const struct sl_told *review)
{
    for (const struct sl_told *t = all->at; t < all->at + all->count; t++)
        if (t->entry->trust == SL_TRUST_YES && sorts(t, text) &&
            lists(sl_telling_word(&t->says, "after"), &(struct sl_sorting){ .told = review }))
            return true;
    return false;
}

static const struct sl_told *find_withdrawal(const struct sl_told_all *all,
                                             const struct sl_account *a, unsigned may,
                                             enum sl_outcome outcome)
{
    for (const struct sl_told *t = all->at; t < all->at + all->count; t++)
        if (sl_decision_applies(t->entry) && t->outcome == outcome && sorts(t, a->told) &&
            (a->may & may & ~allows(t)) != 0 && !is_superseded(all, a->told, t))
            return t;
    return NULL;
}

static const char *writer_of(const struct sl_told *t)
{
    return t->entry->says->by.role != 0 ? t->entry->says->by.alias : _("unknown key");
}

sl_rc sl_consent_decided(const struct sl_told_all *all, const struct sl_account *a, unsigned may,
                         struct sl_err *err)
{
    const struct sl_told *t = find_withdrawal(all, a, may, SL_UNDECIDED);
    char id[SL_DECISION_ID_DIGITS + 1];

    if (t == NULL)
        return SL_OK;
    sl_decision_id(t->entry->says->hash, id);
    return sl_fail_kind(
        err,
        sl_fail(err, SL_E_REFUSED,
                _("testimony %.12s is held back: '%s' withdrew consent, with a key that is "
                  "no longer trusted\n"
                  "  ask the witness; if the withdrawal is true, the administrator runs: safelight "
                  "kit believe %s\n"
                  "  if a thief wrote it, add --reject, or --reject-all for all work of that key"),
                (const char *)a->told->id.at, sl_show(writer_of(t)).text, id),
        "undecided");
}

void sl_consent_warn(struct sl *sl, const struct sl_told_all *all, const struct sl_account *a)
{
    const struct sl_told *t = find_withdrawal(all, a, SL_MAY_ALL, SL_REJECTED);

    if (t != NULL)
        sl_tell(sl, SL_SAY_WARNING,
                _("'%s' withdrew consent for testimony %.12s, but this does not count because "
                  "their key is revoked\n"
                  "  ask the author before you pass this testimony on"),
                sl_show(writer_of(t)).text, (const char *)a->told->id.at);
}
