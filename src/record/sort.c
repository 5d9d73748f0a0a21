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
#include "record/inside.h"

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

static sl_rc write_sorted(struct sl *sl, struct sl_archive *a, const struct sl_account *one,
                          const struct sl_record_sorted *as, struct sl_err *err)
{
    uint64_t turn =
        one->sorted == NULL ? 0 : sl_view_number(sl_telling_word(&one->sorted->says, "turn"));
    char id[SL_RECORD_ID_TEXT] = "", next[24];
    struct sl_id drawn;

    (void)snprintf(next, sizeof next, "%" PRIu64, turn < UINT32_MAX ? turn + 1 : 1);
    sl_id_draw(&drawn);
    sl_hex_write((struct sl_view){ drawn.bytes, sizeof drawn.bytes }, id);
    const struct sl_telling_word words[] = {
        { "id", sl_view_of(id) },
        { "what", sl_view_of("sorted") },
        { "about", sl_telling_word(&one->told->says, "id") },
        { "act", sl_view_of(as->act) },
        { "date", sl_view_of(as->date) },
        { "heard", sl_view_of(as->heard) },
        { "may", sl_view_of(as->may) },
        { "turn", sl_view_of(next) },
        { "until", sl_view_of(strcmp(as->until, as->date) == 0 ? "" : as->until) },
        { "who", sl_view_of(as->who) },
    };
    return sl_telling_say(sl, &a->open, a->journal, one->told->locker, words,
                          sizeof words / sizeof *words, sl_view_of(as->summary), err);
}

sl_rc sl_record_sort(struct sl *sl, const struct sl_home_at *at, const char *id, sl_record_ask *ask,
                     void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(archive) a = { 0 };
    SL_AUTO_CLEAR(shown_account) shown = { 0 };
    const struct sl_account *one = NULL;

    SL_TRY(sl_archive_open(sl, at, &a, err));
    SL_TRY(sl_accounts_find(&a.accounts, id, &one, err));
    SL_TRY(sl_account_show(&a, one, &shown, err));
    struct sl_record_sorted as = shown.line.as;
    SL_TRY(ask(who, &shown.line, &as, err));
    SL_TRY(judge(&as, err));
    return write_sorted(sl, &a, one, &as, err);
}
