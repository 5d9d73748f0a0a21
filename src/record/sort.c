/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight record sort: what somebody abroad knows of a text, and who may see it by its author's
 * word. It stands beside the text and changes nothing of it.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/say.h"
#include "journal/who.h"
#include "record/consent.h"

#define AFTER_MAX 32u /* sortings that one entry lists, besides the entry before it */

static sl_rc is_one_of(const char *text, const char *const *words, const char *what,
                       struct sl_err *err)
{
    for (size_t i = 0; words[i] != NULL; i++)
        if (strcmp(text, words[i]) == 0)
            return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("'%.40s' is no word for %s"), text, what);
}

static sl_rc judge_day(const char *day, struct sl_err *err)
{
    char first[SL_RECORD_DAY], last[SL_RECORD_DAY];

    if (day[0] == '\0')
        return SL_OK;
    SL_TRY(sl_record_days(day, first, last, err));
    return strcmp(day, first) == 0 && strcmp(day, last) == 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("'%.40s' is not written as a day: 2026-05-14"), day);
}

static sl_rc judge_act(const char *word, struct sl_err *err)
{
    struct sl_record_act act;

    for (size_t i = 0; sl_record_act_at(i, &act); i++)
        if (strcmp(word, act.word) == 0)
            return SL_OK;
    return word[0] == '\0' ? SL_OK
                           : sl_fail(err, SL_E_USAGE,
                                     _("'%.40s' is no word for what was done\n"
                                       "  safelight record sort --help lists them"),
                                     word);
}

/* Nobody may see what nobody has spoken about with its author: else police could plant a text, and
 * have it published. */
static sl_rc judge(const struct sl_record_sorted *as, struct sl_err *err)
{
    static const char *const heard[] = { "", "self", "colleague", "public", "unheard", NULL };
    static const char *const may[] = { "",           "court",      "fund",
                                       "court,fund", "fund,files", "court,fund,files",
                                       NULL };

    SL_TRY(judge_day(as->date, err));
    SL_TRY(judge_day(as->until, err));
    if (as->until[0] != '\0' && (as->date[0] == '\0' || strcmp(as->until, as->date) < 0))
        return sl_fail(err, SL_E_USAGE, _("it ends before it begins"));
    SL_TRY(judge_act(as->act, err));
    SL_TRY(is_one_of(as->heard, heard, _("whom you have spoken with"), err));
    SL_TRY(is_one_of(as->may, may, _("who may see it"), err));
    if (as->may[0] != '\0' && (as->heard[0] == '\0' || strcmp(as->heard, "unheard") == 0))
        return sl_fail(err, SL_E_REFUSED,
                       _("nobody has spoken with whoever told this, so nobody can have allowed "
                         "it to be shown\n"
                         "  ask first; it stays here meanwhile"));
    return SL_OK;
}

struct step { /* one `sorted` entry */
    char id[SL_RECORD_ID_TEXT], after[(AFTER_MAX + 1) * SL_RECORD_ID_TEXT];
    uint64_t turn;
};

static sl_rc write_step(struct sl *sl, struct sl_archive *a, const struct sl_told *told,
                        const char *text, const struct sl_record_sorted *as, struct step *step,
                        struct sl_err *err)
{
    char turn[24];
    struct sl_id drawn;

    (void)snprintf(turn, sizeof turn, "%" PRIu64, step->turn);
    sl_id_draw(&drawn);
    sl_hex_write((struct sl_view){ drawn.bytes, sizeof drawn.bytes }, step->id);
    const struct sl_telling_word words[] = {
        { "id", sl_view_of(step->id) },
        { "what", sl_view_of("sorted") },
        { "about", told->id },
        { "act", sl_view_of(as->act) },
        { "after", sl_view_of(step->after) },
        { "date", sl_view_of(as->date) },
        { "heard", sl_view_of(as->heard) },
        { "may", sl_view_of(as->may) },
        { "text", sl_view_of(text) },
        { "turn", sl_view_of(turn) },
        { "until", sl_view_of(strcmp(as->until, as->date) == 0 ? "" : as->until) },
        { "who", sl_view_of(as->who) },
    };
    return sl_telling_say(sl, &a->open, a->journal, told->locker, words,
                          sizeof words / sizeof *words, sl_view_of(as->summary), err);
}

/* TELL-8: it replaces every current sorting. More than one entry can list take several entries. */
static sl_rc write_sorted(struct sl *sl, struct sl_archive *a, const struct sl_told *told,
                          const char *text, const struct sl_record_sorted *as, struct sl_err *err)
{
    SL_AUTO_CLEAR(sortings) current = { 0 };
    struct step step = { 0 };
    size_t next = 0;

    SL_TRY(sl_sortings_current(&a->all, told, &current, err));
    do {
        size_t used = (size_t)snprintf(step.after, sizeof step.after, "%s", step.id);
        for (size_t i = 0; i < AFTER_MAX && next < current.count; i++) {
            const struct sl_sorting *old = &current.at[next++];
            used += (size_t)snprintf(step.after + used, sizeof step.after - used, "%s%.*s",
                                     used > 0 ? "," : "", (int)old->told->id.len,
                                     (const char *)old->told->id.at);
            step.turn = old->turn > step.turn ? old->turn : step.turn;
        }
        step.turn = sl_turn_after(step.turn);
        SL_TRY(write_step(sl, a, told, text, as, &step, err));
    } while (next < current.count);
    return SL_OK;
}

static bool has_same_id(const struct sl_told *a, const struct sl_told *b)
{
    return memcmp(a->id.at, b->id.at, b->id.len) == 0;
}

/* Whether `as` can be written without knowing which text is the true one. New names or a new
 * summary must not reach the locker of a forged text. */
static bool fits_all(const struct sl_accounts *all, const struct sl_told *one,
                     const struct sl_record_sorted *before, const struct sl_record_sorted *as)
{
    const bool adds =
        strcmp(as->summary, before->summary) != 0 || strcmp(as->who, before->who) != 0;

    for (size_t i = 0; i < all->count && adds; i++)
        if (has_same_id(all->at[i].told, one) && all->at[i].told->locker != one->locker)
            return false;
    return as->may[0] == '\0';
}

/* TELL-11: consent is withdrawn from every text with this id, in each locker that has one. */
static sl_rc withdraw_from_all(struct sl *sl, struct sl_archive *a, const struct sl_told *one,
                               const struct sl_record_sorted *as, struct sl_err *err)
{
    const struct sl_record_sorted bare = { "", "", "", "", "", "", "" };
    bool done[SL_LOCKERS_MAX + 1] = { false }; /* the first: this home's person */

    for (size_t i = 0; i < a->accounts.count; i++) {
        const struct sl_told *t = a->accounts.at[i].told;
        if (!has_same_id(t, one) || done[t->locker + 1])
            continue;
        done[t->locker + 1] = true;
        SL_TRY(write_sorted(sl, a, t, SL_SORTED_EVERY_TEXT, t->locker == one->locker ? as : &bare,
                            err));
    }
    return SL_OK;
}

/* DEED-11: an administrator's word revokes neither a trustee nor an administrator. */
static bool is_revoked(const struct sl_vault *v, const struct sl_journal *j)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];

    sl_sign_key_public(&v->sign, mine);
    return sl_journal_role_of(j, mine, alias) == SL_ROLE_MEMBER ? sl_journal_revoked(j, mine)
                                                                : sl_journal_has_ended(j, mine);
}

sl_rc sl_record_sort(struct sl *sl, const struct sl_home_at *at, const char *id, sl_record_ask *ask,
                     void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(archive) a = { 0 };
    SL_AUTO_CLEAR(shown_account) shown = { 0 };
    const struct sl_account *one = NULL;
    size_t count = 0;

    SL_TRY(sl_archive_open(sl, at, &a, err));
    if (is_revoked(a.open.vault, a.journal))
        return sl_fail(err, SL_E_REFUSED,
                       _("the key of this home is revoked, so nothing that it sorts would count\n"
                         "  ask a colleague to sort the text"));
    SL_TRY(sl_accounts_find_id(sl, &a.accounts, id, &one, &count, err));
    SL_TRY(sl_account_show(&a, one, &shown, err));
    struct sl_record_sorted as = shown.line.as;
    SL_TRY(ask(who, &shown.line, &as, err));
    SL_TRY(judge(&as, err));
    if (count == 1)
        return write_sorted(sl, &a, one->told, one->told->fingerprint, &as, err);
    if (!fits_all(&a.accounts, one->told, &shown.line.as, &as))
        return sl_accounts_ambiguous(id, count, err);
    return withdraw_from_all(sl, &a, one->told, &as, err);
}
