/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony sort`: records a review of a testimony, with what the reviewer knows about
 * it and whom its author allows to see it. The review is stored next to the testimony and does not
 * change it.
 */
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/roles.h"
#include "testimony/consent.h"
#include "testimony/review_write.h"
#include "testimony/withdrawal_majority.h"

#define WORD_MAX 256u /* of an earlier sorting, in bytes: more may leave a withdrawal no room */

static sl_rc is_one_of(const char *text, const char *const *words, const char *what,
                       struct sl_err *err)
{
    for (size_t i = 0; words[i] != NULL; i++)
        if (strcmp(text, words[i]) == 0)
            return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%.40s' is not a valid answer to the question of %s\n"
                     "  for the valid answers, see: safelight testimony sort --help"),
                   text, what);
}

static sl_rc judge_day(const char *day, struct sl_err *err)
{
    char first[SL_RECORD_DAY], last[SL_RECORD_DAY];

    if (day[0] == '\0')
        return SL_OK;
    SL_TRY(sl_record_days(day, first, last, err));
    return strcmp(day, first) == 0 && strcmp(day, last) == 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("'%.40s' is not a date in the form 2026-05-14"), day);
}

static sl_rc judge_act(const char *word, struct sl_err *err)
{
    struct sl_record_act act;

    for (size_t i = 0; sl_record_act_at(i, &act); i++)
        if (strcmp(word, act.word) == 0)
            return SL_OK;
    return word[0] == '\0' ? SL_OK
                           : sl_fail(err, SL_E_USAGE,
                                     _("'%.40s' is not a known kind of act\n"
                                       "  to list them: safelight testimony sort --help"),
                                     word);
}

static sl_rc judge_days(const struct sl_record_sorted *as, struct sl_err *err)
{
    SL_TRY(judge_day(as->date, err));
    SL_TRY(judge_day(as->until, err));
    if (as->until[0] != '\0' && (as->date[0] == '\0' || strcmp(as->until, as->date) < 0))
        return sl_fail(err, SL_E_USAGE,
                       _("the end date is before the start date, or there is no start date"));
    return SL_OK;
}

static sl_rc judge_may(const char *may, struct sl_err *err)
{
    static const char *const words[] = { "",           "court",      "fund",
                                         "court,fund", "fund,files", "court,fund,files",
                                         NULL };

    return is_one_of(may, words, _("who may see the testimony"), err);
}

/* Only what has changed is judged: a forged or newer word must not prevent a withdrawal. Nobody may
 * see what nobody has spoken about with its author: else police could plant a text, and have it
 * published. */
static sl_rc judge(const struct sl_record_sorted *before, const struct sl_record_sorted *as,
                   struct sl_err *err)
{
    static const char *const heard[] = { "", "self", "colleague", "public", "unheard", NULL };

    if (strcmp(as->date, before->date) != 0 || strcmp(as->until, before->until) != 0)
        SL_TRY(judge_days(as, err));
    if (strcmp(as->act, before->act) != 0)
        SL_TRY(judge_act(as->act, err));
    if (strcmp(as->heard, before->heard) != 0 || as->may[0] != '\0')
        SL_TRY(is_one_of(as->heard, heard, _("whom you have spoken with"), err));
    SL_TRY(judge_may(as->may, err));
    if (as->may[0] != '\0' && (as->heard[0] == '\0' || strcmp(as->heard, "unheard") == 0))
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot record consent: nobody has spoken with the witness\n"
                         "  ask the witness first; until then, the testimony cannot be exported"));
    return SL_OK;
}

/* ---- a withdrawal ---- */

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

/* Whoever sorted before may have filled the entry, so that its successor would not fit. */
static void drop_long_words(struct sl *sl, const struct sl_record_sorted *before,
                            struct sl_record_sorted *as)
{
    const char *const old[] = { before->date, before->until, before->act, before->who,
                                before->heard };
    const char **const words[] = { &as->date, &as->until, &as->act, &as->who, &as->heard };

    for (size_t i = 0; i < sizeof old / sizeof *old; i++) {
        if (strlen(old[i]) <= WORD_MAX || strcmp(*words[i], old[i]) != 0)
            continue;
        sl_tell(sl, SL_SAY_WARNING,
                _("'%.40s...', from the testimony's earlier review, is too long, and is not copied "
                  "into the record that withdraws its author's consent"),
                sl_show(old[i]).text);
        *words[i] = "";
    }
}

/* TELL-11: where several texts have this id, in each locker that has one. TELL-13. */
static sl_rc withdraw(struct sl *sl, struct sl_archive *a, const struct sl_told *one, bool several,
                      const struct sl_record_sorted *as, struct sl_err *err)
{
    const struct sl_record_sorted bare = { "", "", "", "", "", "", "" };
    bool done[SL_LOCKERS_MAX + 1] = { false }; /* the first: this home's person */
    struct sl_withdrawn written = { 0 };

    for (size_t i = 0; i < a->accounts.count; i++) {
        const struct sl_told *t = a->accounts.at[i].told;
        struct sl_err why = { 0 };
        if ((several ? !has_same_id(t, one) : t != one) || done[t->locker + 1])
            continue;
        done[t->locker + 1] = true;
        sl_rc rc = sl_sorting_write(sl, a, t, several ? SL_SORTED_EVERY_TEXT : t->fingerprint,
                                    t->locker == one->locker ? as : &bare,
                                    written.ids[written.count++], &why);
        if (rc != SL_OK && rc != SL_E_RETRY)
            return sl_fail(err, rc, "%s", why.text);
    }
    return sl_withdrawn_confirm(sl, &a->open, &written, err);
}

/* Whether the same withdrawal is the only current sorting. Then it is not written again: a home
 * that writes to few keepers waits for others to copy it to the rest. */
static bool is_written(const struct sl_account *a, const struct sl_record_sorted *before,
                       const struct sl_record_sorted *as)
{
    return a->withdrawn && a->sortings == 1 && a->sorted != NULL &&
           strcmp(as->date, before->date) == 0 && strcmp(as->until, before->until) == 0 &&
           strcmp(as->act, before->act) == 0 && strcmp(as->who, before->who) == 0 &&
           strcmp(as->heard, before->heard) == 0 && strcmp(as->may, before->may) == 0 &&
           strcmp(as->summary, before->summary) == 0;
}

static sl_rc confirm_written(struct sl *sl, struct sl_archive *a, const struct sl_told *sorted,
                             struct sl_err *err)
{
    struct sl_withdrawn written = { .count = 1 };

    memcpy(written.ids[0], sorted->id.at, SL_RECORD_ID_TEXT - 1);
    return sl_withdrawn_confirm(sl, &a->open, &written, err);
}

static bool may_have_missed_a_text(const struct sl_archive *a)
{
    for (size_t i = 0; i < a->journal->keeper_count; i++)
        if (a->journal->keepers[i].away && !sl_vault_lost(a->open.vault, i))
            return true;
    return a->journal->missing > 0;
}

/* TELL-15: the text cannot be looked up. */
static sl_rc withdraw_unseen(struct sl *sl, struct sl_vault_open *o,
                             const struct sl_record_sorting *job, const struct sl_err *why,
                             struct sl_err *err)
{
    struct sl_view prefix;

    SL_TRY(sl_accounts_prefix(job->id, &prefix, err));
    SL_TRY(sl_sorting_write_limit(sl, o, prefix, job->may, err));
    return sl_fail(err, SL_E_RETRY,
                   _("%.*s\n"
                     "  the id could not be checked; all consent for it is withdrawn, except what "
                     "--may names\n"
                     "  tell your colleagues not to export this testimony; run the same command "
                     "again when more keepers answer"),
                   (int)strcspn(why->text, "\n"), why->text);
}

/* ---- the command ---- */

/* DEED-11: an administrator's word revokes neither a trustee nor an administrator. */
static bool is_revoked(const struct sl_vault *v, const struct sl_journal *j)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];

    sl_sign_key_public(&v->sign, mine);
    return sl_journal_role_of(j, mine, alias) == SL_ROLE_MEMBER ? sl_journal_revoked(j, mine)
                                                                : sl_journal_has_ended(j, mine);
}

/* SL_E_RETRY: keepers that do not answer may have the text. */
static sl_rc find_text(struct sl *sl, const struct sl_record_sorting *job, struct sl_archive *a,
                       const struct sl_account **ret, size_t *count, struct sl_err *err)
{
    SL_TRY(sl_archive_open(sl, &job->at, a, err));
    if (is_revoked(a->open.vault, a->journal))
        return sl_fail(err, SL_E_REFUSED,
                       _("the key of this key folder is revoked, so its reviews would not count\n"
                         "  ask a colleague to review the testimony"));
    sl_rc rc = sl_accounts_find_id(sl, &a->accounts, job->id, ret, count, err);
    if (rc == SL_E_MISSING && job->may != NULL && may_have_missed_a_text(a))
        return sl_fail(err, SL_E_RETRY,
                       _("no reachable keeper has a testimony whose id begins with '%s'"), job->id);
    return rc;
}

sl_rc sl_record_sort_as(struct sl *sl, const struct sl_record_sorting *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(archive) a = { 0 };
    SL_AUTO_CLEAR(shown_account) shown = { 0 };
    const struct sl_record_sorted *before = &shown.line.as;
    const struct sl_account *one = NULL;
    char written[SL_RECORD_ID_TEXT];
    struct sl_err why = { 0 };
    size_t count = 0;

    if (job->may != NULL)
        SL_TRY(judge_may(job->may, err));
    sl_rc rc = find_text(sl, job, &a, &one, &count, &why);
    if (rc == SL_E_RETRY && job->may != NULL && a.open.vault != NULL &&
        sl_may_of(job->may) != SL_MAY_ALL)
        return withdraw_unseen(sl, &a.open, job, &why, err);
    if (rc != SL_OK && err != NULL)
        *err = why;
    SL_TRY(rc);

    SL_TRY(sl_account_show(&a, one, &shown, err));
    struct sl_record_sorted as = *before;
    as.may = job->may != NULL ? job->may : as.may;
    SL_TRY(job->ask(job->who, &shown.line, &as, err));
    SL_TRY(judge(before, &as, err));
    if (count > 1 && !fits_all(&a.accounts, one->told, before, &as))
        return sl_accounts_ambiguous(job->id, count, err);

    /* A "no" counts also where no consent is seen: a silent keeper may have some. */
    const bool answered = as.may != before->may;
    if (count == 1 && (!answered || !sl_consent_withdraws(one, sl_may_of(as.may))))
        return sl_sorting_write(sl, &a, one->told, one->told->fingerprint, &as, written, err);
    if (count == 1 && is_written(one, before, &as))
        return confirm_written(sl, &a, one->sorted, err);
    drop_long_words(sl, before, &as);
    return withdraw(sl, &a, one->told, count > 1, &as, err);
}

sl_rc sl_record_sort(struct sl *sl, const struct sl_home_at *at, const char *id, sl_record_ask *ask,
                     void *who, struct sl_err *err)
{
    const struct sl_record_sorting job = { .at = *at, .id = id, .ask = ask, .who = who };

    return sl_record_sort_as(sl, &job, err);
}
