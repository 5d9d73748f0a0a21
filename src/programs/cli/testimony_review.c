/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony sort: reviews a testimony, from options or by asking a few questions. Each
 * question suggests the current value, and accepts "?" for unknown.
 */
#include <safelight.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "cli/question.h"
#include "cli/testimony.h"

#define UNKNOWN_ANSWER  "?"
#define SUMMARY_MAX     1000u
/* Some future dates are real, such as that of a court summons or the end of a prison sentence. But
 * a lunar Hijri year that is mistaken for a Solar Hijri year is 42 years ahead, beyond this
 * limit. */
#define FUTURE_DAYS_MAX (20 * 365L)

struct review_form {
    struct sl_cli *cli;
    const struct sl_cli_testimony_args *args;
    bool interactive;
    bool ask_again; /* the recorded consent is in doubt, so no answer about it is suggested */
    char date[SL_DAY_TEXT], until[SL_DAY_TEXT], last[SL_DAY_TEXT];
    char act[SL_CLI_ANSWER_BYTES], affected_person[SL_CLI_ANSWER_BYTES],
        summary[SL_CLI_ANSWER_BYTES];
    char *summary_from_file; /* content of the file that --summary names */
    bool has_read_summary;
};

/* ---- validating answers ---- */

static bool is_neither_empty_nor_unknown(const char *typed)
{
    return strcmp(typed, UNKNOWN_ANSWER) != 0 && typed[0] != '\0';
}

static sl_rc validate_date(void *ctx, const char *typed, struct sl_err *err)
{
    char first[SL_DAY_TEXT], last[SL_DAY_TEXT];

    (void)ctx;
    return is_neither_empty_nor_unknown(typed) ? sl_parse_date_range(typed, first, last, err)
                                               : SL_OK;
}

static sl_rc validate_answer_length(void *ctx, const char *typed, struct sl_err *err)
{
    (void)ctx;
    return sl_utf8_check_length(sl_view_of(typed), SUMMARY_MAX, _("the answer"), err);
}

static sl_rc validate_optional_menu_number(void *ctx, const char *typed, struct sl_err *err)
{
    const unsigned *max = ctx;
    unsigned number = 0;

    if (!is_neither_empty_nor_unknown(typed) ||
        sl_cli_parse_number_list(typed, 0, *max, &number, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), 0u, *max);
}

static sl_rc ask_optional(struct review_form *form, const char *question, const char *current,
                          sl_cli_validator *validate, void *ctx, char ret[SL_CLI_ANSWER_BYTES],
                          struct sl_err *err)
{
    SL_TRY(sl_cli_ask(form->cli, question, current[0] != '\0' ? current : UNKNOWN_ANSWER, validate,
                      ctx, ret, err));
    if (!is_neither_empty_nor_unknown(ret))
        ret[0] = '\0';
    return SL_OK;
}

/* ---- confirming an incident's date that is in the future ---- */

/* At a terminal, asks the user whether to keep a future date. A script gets a warning, and the date
 * is accepted only if it is plausible. */
static sl_rc confirm_if_future_date(struct review_form *form, const char *typed, bool *accepted,
                                    struct sl_err *err)
{
    char first[SL_DAY_TEXT], last[SL_DAY_TEXT], answer[SL_CLI_ANSWER_BYTES];
    long ahead = 0;

    *accepted = true;
    if (typed == NULL || typed[0] == '\0')
        return SL_OK;
    SL_TRY(sl_parse_date_range(typed, first, last, err));
    SL_TRY(sl_days_until(form->cli->sl, first, &ahead, err));
    if (ahead <= 0)
        return SL_OK;
    sl_cli_warn(
        &form->cli->out, SL_TAG("date-in-future"),
        _("'%s' is read as %s, which is in the future by this machine's clock\n"
          "  years from 1300 to 1499 are read as Solar Hijri: convert a lunar date first\n"),
        typed, first);
    if (!sl_cli_can_ask(&form->cli->out)) {
        *accepted = ahead <= FUTURE_DAYS_MAX;
        return SL_OK;
    }
    SL_TRY(sl_cli_ask(form->cli, _("keep this date in the future? Type yes"), NULL, NULL, NULL,
                      answer, err));
    *accepted = sl_cli_parse_yes(answer) != SL_CLI_ANSWER_OTHER;
    return SL_OK;
}

static sl_rc refuse_unconfirmed_future_date(struct review_form *form, const char *typed,
                                            struct sl_err *err)
{
    bool accepted = false;

    SL_TRY(confirm_if_future_date(form, typed, &accepted, err));
    if (accepted)
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("date-in-future"),
                      _("nothing was written: '%s' is in the future\n"
                        "  correct the date, or confirm it at a terminal"),
                      typed);
}

/* ---- asking the reviewer's questions ---- */

static sl_rc ask_date(struct review_form *form, const char *question, const char *current,
                      char ret[SL_CLI_ANSWER_BYTES], struct sl_err *err)
{
    for (bool accepted = false; !accepted;) {
        SL_TRY(ask_optional(form, question, current, validate_date, NULL, ret, err));
        SL_TRY(confirm_if_future_date(form, ret, &accepted, err));
    }
    return SL_OK;
}

/* If `from` is a whole month and `to` is empty, the incident ends on the last day of that month. */
static sl_rc set_incident_dates(struct review_form *form, const char *from, const char *to,
                                struct sl_review *review, struct sl_err *err)
{
    char first[SL_DAY_TEXT];

    form->until[0] = '\0';
    if (from[0] == '\0') {
        /* The review refuses an end without a start. A question only offered the old end again. */
        if (to[0] != '\0' && !form->interactive)
            SL_TRY(sl_parse_date_range(to, first, form->until, err));
        review->date = "";
        review->until = form->until;
        return SL_OK;
    }
    SL_TRY(sl_parse_date_range(from, form->date, form->until, err));
    if (to[0] != '\0')
        SL_TRY(sl_parse_date_range(to, first, form->until, err));
    review->date = form->date;
    review->until = strcmp(form->date, form->until) == 0 ? "" : form->until;
    return SL_OK;
}

static sl_rc ask_incident_dates(struct review_form *form, struct sl_review *review,
                                struct sl_err *err)
{
    char from[SL_CLI_ANSWER_BYTES], to[SL_CLI_ANSWER_BYTES];

    SL_TRY(ask_date(form,
                    _("when did the incident happen, or begin (2026-05-14, 1405-02-24, 2026-05; ? "
                      "if nobody knows)"),
                    review->date, from, err));
    SL_TRY(ask_date(form, _("when did the incident end, if it took more than a day"), review->until,
                    to, err));
    return set_incident_dates(form, from, to, review, err);
}

static sl_rc ask_incident_type(struct review_form *form, struct sl_review *review,
                               struct sl_err *err)
{
    struct sl_abuse_type act;
    char typed[SL_CLI_ANSWER_BYTES], current[12] = "";
    unsigned count = 0, number = 0;

    for (; sl_abuse_type_at(count, &act); count++) {
        sl_cli_print_stderr(&form->cli->out, "%3u. %s\n", count + 1, act.description);
        if (strcmp(act.id, review->act) == 0)
            (void)snprintf(current, sizeof current, "%u", count + 1);
    }
    SL_TRY(ask_optional(form, _("what was done in the incident (a number from the list)"), current,
                        validate_optional_menu_number, &count, typed, err));
    if (sl_cli_parse_number_list(typed, 1, count, &number, 1) == 1 &&
        sl_abuse_type_at(number - 1, &act))
        (void)snprintf(form->act, sizeof form->act, "%s", act.id);
    review->act = form->act;
    return SL_OK;
}

/* Asks for one of `choices` by its index; "?" selects index 0. On entry, *ret is the default. If
 * the witness must be asked again, there is no default, and *ret is NULL without a typed number. */
static sl_rc ask_choice(struct review_form *form, const char *question, const char *const *choices,
                        unsigned count, const char **ret, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES], current[12] = "0";
    unsigned number = 0, max = count - 1;

    for (unsigned i = 0; i < count; i++)
        if (strcmp(choices[i], *ret) == 0)
            (void)snprintf(current, sizeof current, "%u", i);
    SL_TRY(ask_optional(form, question, form->ask_again ? "" : current,
                        validate_optional_menu_number, &max, typed, err));
    (void)sl_cli_parse_number_list(typed, 0, max, &number, 1);
    *ret = form->ask_again && typed[0] == '\0' ? NULL : choices[number];
    return SL_OK;
}

static sl_rc ask_consent(struct review_form *form, struct sl_review *review, struct sl_err *err)
{
    static const char *const sources[] = { "unheard", "self", "colleague", "public" };
    static const char *const audiences[] = { "", "court", "fund", "court,fund" };

    SL_TRY(
        ask_choice(form,
                   _("whom have you spoken with about the incident: 0 nobody yet, 1 the witness, "
                     "2 a colleague of the witness, 3 it is public knowledge"),
                   sources, 4, &review->heard, err));
    const bool unheard = review->heard == NULL || strcmp(review->heard, "unheard") == 0;
    if (unheard && form->ask_again) {
        review->may = NULL;
        return SL_OK;
    }
    if (unheard) {
        review->may = "";
        sl_cli_print_wrapped_stderr(
            &form->cli->out,
            _("Nobody may see this testimony until the witness has been asked for consent.\n"));
        return SL_OK;
    }
    return ask_choice(
        form,
        _("who may see this testimony, according to the witness: 0 nobody, 1 a lawyer or a court, "
          "2 a funder, a festival or the press (only the summary), 3 all of these"),
        audiences, 4, &review->may, err);
}

/* `old_audience` is the consent before this review, which gives the default answer. */
static sl_rc ask_consent_for_files(struct review_form *form, const char *old_audience,
                                   struct sl_review *review, struct sl_err *err)
{
    const char *const audiences[] = { review->may, strcmp(review->may, "fund") == 0
                                                       ? "fund,files"
                                                       : "court,fund,files" };

    review->may = audiences[strstr(old_audience, "files") != NULL];
    SL_TRY(ask_choice(form,
                      _("may a funder also have copies of this testimony's files? Faces and voices "
                        "remain in them: 0 no, 1 yes"),
                      audiences, 2, &review->may, err));
    if (review->may == NULL)
        review->may = audiences[0];
    return SL_OK;
}

/* An answer that is not complete leaves the recorded consent, and the doubt about it (ASK-5). */
static sl_rc ask_all_consent(struct review_form *form, const struct sl_testimony_line *testimony,
                             struct sl_review *review, struct sl_err *err)
{
    struct sl_review answer = *review;

    if (form->ask_again)
        sl_cli_print_wrapped_stderr(
            &form->cli->out,
            _("A blocked or unconfirmed key has worked on this testimony. Ask the witness again, "
              "and type the answers. Enter leaves the consent as it is.\n"));
    /* Consent for the files is removed here, because a separate question asks for it. */
    if (strstr(review->may, "files") != NULL)
        answer.may = strstr(review->may, "court") != NULL ? "court,fund" : "fund";
    SL_TRY(ask_consent(form, &answer, err));
    if (answer.may != NULL && testimony->file_count > 0 && strstr(answer.may, "fund") != NULL)
        SL_TRY(ask_consent_for_files(form, review->may, &answer, err));
    if (answer.may != NULL)
        *review = answer;
    return SL_OK;
}

static sl_rc ask_review_questions(struct review_form *form,
                                  const struct sl_testimony_line *testimony,
                                  struct sl_review *review, struct sl_err *err)
{
    sl_cli_print_stderr(&form->cli->out, "%s", testimony->text);
    sl_cli_print_stderr(&form->cli->out, "\n\n");
    SL_TRY(ask_incident_dates(form, review, err));
    SL_TRY(ask_incident_type(form, review, err));
    SL_TRY(ask_optional(form, _("the person affected (an alias, never the real name)"),
                        review->people, validate_answer_length, NULL, form->affected_person, err));
    review->people = form->affected_person;
    SL_TRY(ask_optional(form,
                        _("a summary that others may read, in one or two sentences, without names"),
                        review->summary, validate_answer_length, NULL, form->summary, err));
    review->summary = form->summary;
    return ask_all_consent(form, testimony, review, err);
}

/* ---- filling in a review from command-line options ---- */

static sl_rc apply_review_options(struct review_form *form, struct sl_review *review,
                                  struct sl_err *err)
{
    const struct sl_cli_testimony_args *args = form->args;

    if (args->date != NULL || args->until != NULL)
        SL_TRY(set_incident_dates(form, args->date != NULL ? args->date : review->date,
                                  args->until != NULL  ? args->until
                                  : args->date != NULL ? ""
                                                       : review->until,
                                  review, err));
    review->act = args->act != NULL ? args->act : review->act;
    review->people = args->affected_person != NULL ? args->affected_person : review->people;
    review->heard = args->spoken_with != NULL ? args->spoken_with : review->heard;
    if (args->summary == NULL)
        return SL_OK;
    /* Only now, because standard input may have the passphrase before the summary. */
    if (!form->has_read_summary)
        SL_TRY(sl_testimony_read_text(form->cli->sl, args->summary, form->summary_from_file, err));
    form->has_read_summary = true;
    review->summary = form->summary_from_file;
    return SL_OK;
}

static sl_rc fill_review(void *ctx, const struct sl_testimony_line *testimony,
                         struct sl_review *review, struct sl_err *err)
{
    struct review_form *form = ctx;

    return form->interactive ? ask_review_questions(form, testimony, review, err)
                             : apply_review_options(form, review, err);
}

sl_rc sl_cli_testimony_review(struct sl_cli *c, const struct sl_cli_testimony_args *args,
                              const char *id, struct sl_err *err)
{
    struct review_form form = { .cli = c, .args = args };
    const bool has_options = args->date != NULL || args->until != NULL || args->act != NULL ||
                             args->affected_person != NULL || args->summary != NULL ||
                             args->spoken_with != NULL || args->audience != NULL;
    struct sl_review_job job = { .at = c->at, .id = id, .ask = fill_review, .ctx = &form };

    job.may = args->audience != NULL && strcmp(args->audience, "nobody") == 0 ? "" : args->audience;
    form.interactive = !has_options;
    if (!has_options && !sl_cli_can_ask(&c->out))
        return sl_fail(err, SL_E_USAGE,
                       _("cannot ask questions without a terminal: give the details with --date, "
                         "--act and the other options"));
    SL_TRY(refuse_unconfirmed_future_date(&form, args->date, err));
    SL_TRY(refuse_unconfirmed_future_date(&form, args->until, err));
    form.summary_from_file = malloc(SL_TESTIMONY_TEXT);
    SL_TRY(sl_check_alloc(form.summary_from_file, err));
    const sl_rc rc = sl_review_testimony(c->sl, &job, &form.ask_again, err);
    free(form.summary_from_file);
    if (rc == SL_OK)
        sl_cli_print(&c->out, _("testimony %s has been reviewed\n"), id);
    sl_json_put_string(sl_cli_json_begin(&c->out, c->command), "id", id);
    return rc;
}
