/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony sort: reviews a testimony, from options or by asking a few questions. Each
 * question suggests the current value, and accepts "?" for unknown.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "cli/question.h"
#include "cli/testimony.h"

#define NOT_KNOWN      "?"
#define SUMMARY_MAX    1000u
/* A summons or a sentence can be in the future. A lunar year that is read as solar is 42 years
 * ahead. */
#define PLAUSIBLE_DAYS (20 * 365L)

struct sorting {
    struct sl_cli *cli;
    const struct sl_cli_record *words;
    bool asks;
    char date[SL_RECORD_DAY], until[SL_RECORD_DAY], last[SL_RECORD_DAY];
    char act[SL_CLI_TYPED], who[SL_CLI_TYPED], summary[SL_CLI_TYPED];
    char *text; /* of the file that --summary names */
};

/* ---- answers ---- */

static bool is_known(const char *typed)
{
    return strcmp(typed, NOT_KNOWN) != 0 && typed[0] != '\0';
}

static sl_rc is_day(void *who, const char *typed, struct sl_err *err)
{
    char first[SL_RECORD_DAY], last[SL_RECORD_DAY];

    (void)who;
    return is_known(typed) ? sl_record_days(typed, first, last, err) : SL_OK;
}

static sl_rc is_short(void *who, const char *typed, struct sl_err *err)
{
    (void)who;
    return sl_utf8_fits(sl_view_of(typed), SUMMARY_MAX, _("the answer"), err);
}

static sl_rc is_choice(void *who, const char *typed, struct sl_err *err)
{
    const unsigned *most = who;
    unsigned number = 0;

    if (!is_known(typed) || sl_cli_numbers(typed, 0, *most, &number, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), 0u, *most);
}

static sl_rc ask(struct sorting *s, const char *question, const char *known, sl_cli_judge *judge,
                 void *who, char ret[SL_CLI_TYPED], struct sl_err *err)
{
    SL_TRY(sl_cli_question(s->cli, question, known[0] != '\0' ? known : NOT_KNOWN, judge, who, ret,
                           err));
    if (!is_known(ret))
        ret[0] = '\0';
    return SL_OK;
}

/* ---- dates in the future ---- */

/* A person at a terminal decides. A script is warned, or refused if the date is implausible.
 * *accepted is false if the person did not confirm the date. */
static sl_rc question_future(struct sorting *s, const char *typed, bool *accepted,
                             struct sl_err *err)
{
    char first[SL_RECORD_DAY], last[SL_RECORD_DAY], answer[SL_CLI_TYPED];
    long ahead = 0;

    *accepted = true;
    if (typed == NULL || typed[0] == '\0')
        return SL_OK;
    SL_TRY(sl_record_days(typed, first, last, err));
    SL_TRY(sl_record_days_ahead(s->cli->sl, first, &ahead, err));
    if (ahead <= 0)
        return SL_OK;
    sl_cli_warn(
        &s->cli->out,
        _("'%s' is read as %s, which is in the future by this machine's clock\n"
          "  years from 1300 to 1499 are read as Solar Hijri: convert a lunar date first\n"),
        typed, first);
    if (!sl_cli_can_ask(&s->cli->out)) {
        *accepted = ahead <= PLAUSIBLE_DAYS;
        return SL_OK;
    }
    SL_TRY(sl_cli_question(s->cli, _("keep this date in the future? Type yes"), NULL, NULL, NULL,
                           answer, err));
    *accepted = sl_cli_yes_of(answer) != SL_CLI_YES_NOT;
    return SL_OK;
}

static sl_rc check_day_option(struct sorting *s, const char *typed, struct sl_err *err)
{
    bool accepted = false;

    SL_TRY(question_future(s, typed, &accepted, err));
    if (accepted)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("nothing was written: '%s' is in the future\n"
                     "  correct the date, or confirm it at a terminal"),
                   typed);
}

/* ---- questions ---- */

static sl_rc ask_day(struct sorting *s, const char *question, const char *known,
                     char ret[SL_CLI_TYPED], struct sl_err *err)
{
    for (bool accepted = false; !accepted;) {
        SL_TRY(ask(s, question, known, is_day, NULL, ret, err));
        SL_TRY(question_future(s, ret, &accepted, err));
    }
    return SL_OK;
}

/* Where a month was typed its last day is known, too. */
static sl_rc take_days(struct sorting *s, const char *from, const char *to,
                       struct sl_record_sorted *as, struct sl_err *err)
{
    char first[SL_RECORD_DAY];

    s->until[0] = '\0';
    if (from[0] == '\0') {
        as->date = as->until = "";
        return SL_OK;
    }
    SL_TRY(sl_record_days(from, s->date, s->until, err));
    if (to[0] != '\0')
        SL_TRY(sl_record_days(to, first, s->until, err));
    as->date = s->date;
    as->until = strcmp(s->date, s->until) == 0 ? "" : s->until;
    return SL_OK;
}

static sl_rc ask_days(struct sorting *s, struct sl_record_sorted *as, struct sl_err *err)
{
    char from[SL_CLI_TYPED], to[SL_CLI_TYPED];

    SL_TRY(ask_day(s,
                   _("when did the incident happen, or begin (2026-05-14, 1405-02-24, 2026-05; ? "
                     "if nobody knows)"),
                   as->date, from, err));
    SL_TRY(
        ask_day(s, _("when did the incident end, if it took more than a day"), as->until, to, err));
    return take_days(s, from, to, as, err);
}

static sl_rc ask_act(struct sorting *s, struct sl_record_sorted *as, struct sl_err *err)
{
    struct sl_record_act act;
    char typed[SL_CLI_TYPED], known[12] = "";
    unsigned count = 0, number = 0;

    for (; sl_record_act_at(count, &act); count++) {
        sl_cli_tell(&s->cli->out, "%3u. %s\n", count + 1, act.says);
        if (strcmp(act.word, as->act) == 0)
            (void)snprintf(known, sizeof known, "%u", count + 1);
    }
    SL_TRY(ask(s, _("what was done in the incident (a number from the list)"), known, is_choice,
               &count, typed, err));
    if (sl_cli_numbers(typed, 1, count, &number, 1) == 1 && sl_record_act_at(number - 1, &act))
        (void)snprintf(s->act, sizeof s->act, "%s", act.word);
    as->act = s->act;
    return SL_OK;
}

/* One of several words, by its number from 1; 0 and "?" are the first. */
static sl_rc ask_word(struct sorting *s, const char *question, const char *const *words,
                      unsigned count, const char **ret, struct sl_err *err)
{
    char typed[SL_CLI_TYPED], known[12] = "0";
    unsigned number = 0, most = count - 1;

    for (unsigned i = 0; i < count; i++)
        if (strcmp(words[i], *ret) == 0)
            (void)snprintf(known, sizeof known, "%u", i);
    SL_TRY(ask(s, question, known, is_choice, &most, typed, err));
    (void)sl_cli_numbers(typed, 0, most, &number, 1);
    *ret = words[number];
    return SL_OK;
}

static sl_rc ask_author(struct sorting *s, struct sl_record_sorted *as, struct sl_err *err)
{
    static const char *const heard[] = { "unheard", "self", "colleague", "public" };
    static const char *const may[] = { "", "court", "fund", "court,fund" };

    SL_TRY(ask_word(s,
                    _("whom have you spoken with about the incident: 0 nobody yet, 1 the witness, "
                      "2 a colleague of the witness, 3 it is public knowledge"),
                    heard, 4, &as->heard, err));
    if (strcmp(as->heard, "unheard") == 0) {
        as->may = "";
        sl_cli_explain(
            &s->cli->out,
            _("Nobody may see this testimony until the witness has been asked for consent.\n"));
        return SL_OK;
    }
    return ask_word(
        s,
        _("who may see this testimony, according to the witness: 0 nobody, 1 a lawyer or a court, "
          "2 a funder, a festival or the press (only the summary), 3 all of these"),
        may, 4, &as->may, err);
}

/* `before`: what was allowed until now. */
static sl_rc ask_files(struct sorting *s, const char *before, struct sl_record_sorted *as,
                       struct sl_err *err)
{
    const char *const may[] = { as->may,
                                strcmp(as->may, "fund") == 0 ? "fund,files" : "court,fund,files" };

    as->may = may[strstr(before, "files") != NULL];
    return ask_word(s,
                    _("may a funder also have copies of this testimony's files? Faces and voices "
                      "remain in them: 0 no, 1 yes"),
                    may, 2, &as->may, err);
}

static sl_rc ask_all(struct sorting *s, const struct sl_record_line *line,
                     struct sl_record_sorted *as, struct sl_err *err)
{
    sl_cli_tell(&s->cli->out, "%s", line->text);
    sl_cli_tell(&s->cli->out, "\n\n");
    SL_TRY(ask_days(s, as, err));
    SL_TRY(ask_act(s, as, err));
    SL_TRY(ask(s, _("the person affected (an alias, never the real name)"), as->who, is_short, NULL,
               s->who, err));
    as->who = s->who;
    SL_TRY(ask(s, _("a summary that others may read, in one or two sentences, without names"),
               as->summary, is_short, NULL, s->summary, err));
    as->summary = s->summary;
    const char *before = as->may;
    if (strstr(before, "files") != NULL) /* these have a question of their own */
        as->may = strstr(before, "court") != NULL ? "court,fund" : "fund";
    SL_TRY(ask_author(s, as, err));
    return line->file_count > 0 && strstr(as->may, "fund") != NULL ? ask_files(s, before, as, err)
                                                                   : SL_OK;
}

/* ---- words ---- */

static sl_rc take_words(struct sorting *s, struct sl_record_sorted *as, struct sl_err *err)
{
    const struct sl_cli_record *w = s->words;

    if (w->date != NULL || w->until != NULL)
        SL_TRY(take_days(s, w->date != NULL ? w->date : as->date,
                         w->until != NULL  ? w->until
                         : w->date != NULL ? ""
                                           : as->until,
                         as, err));
    as->act = w->act != NULL ? w->act : as->act;
    as->who = w->who != NULL ? w->who : as->who;
    as->heard = w->heard != NULL ? w->heard : as->heard;
    if (w->summary != NULL)
        as->summary = s->text;
    return SL_OK;
}

static sl_rc fill(void *who, const struct sl_record_line *line, struct sl_record_sorted *as,
                  struct sl_err *err)
{
    struct sorting *s = who;

    return s->asks ? ask_all(s, line, as, err) : take_words(s, as, err);
}

sl_rc sl_cli_record_sort(struct sl_cli *c, const struct sl_cli_record *w, const char *id,
                         struct sl_err *err)
{
    struct sorting s = { .cli = c, .words = w };
    const bool said = w->date != NULL || w->until != NULL || w->act != NULL || w->who != NULL ||
                      w->summary != NULL || w->heard != NULL || w->may != NULL;
    struct sl_record_sorting job = { .at = c->at, .id = id, .ask = fill, .who = &s };

    job.may = w->may != NULL && strcmp(w->may, "nobody") == 0 ? "" : w->may;
    s.asks = !said;
    if (!said && !sl_cli_can_ask(&c->out))
        return sl_fail(err, SL_E_USAGE,
                       _("cannot ask questions without a terminal: give the details with --date, "
                         "--act and the other options"));
    SL_TRY(check_day_option(&s, w->date, err));
    SL_TRY(check_day_option(&s, w->until, err));
    s.text = malloc(SL_RECORD_TEXT);
    SL_TRY(sl_have(s.text, err));
    sl_rc rc = w->summary != NULL ? sl_record_text(c->sl, w->summary, s.text, err) : SL_OK;
    if (rc == SL_OK)
        rc = sl_record_sort_as(c->sl, &job, err);
    free(s.text);
    if (rc == SL_OK)
        sl_cli_print(&c->out, _("testimony %s has been reviewed\n"), id);
    sl_json_word(sl_cli_pen(&c->out, c->command), "id", id);
    return rc;
}
