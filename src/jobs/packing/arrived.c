/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight send --arrived`: records what the receiver has reported. Later runs skip these rolls,
 * and put first what the editor has asked for.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "format/arrival_code.h"
#include "packing/requests.h"
#include "packing/run.h"
#include "text/text.h"
#include "user_files/files.h"

#define REPORT_BYTES_MAX (8u << 20)

struct sl_entered_text {
    struct sl_number_list told; /* the arguments that name a roll, as indexes of the source */
    struct sl_buf text;         /* all other arguments, with a final NUL */
    struct sl_err no_roll;      /* why one of those names no roll */
    bool has_unknown_number;
    char (*expected)[SL_ARRIVAL_CODE_TEXT]; /* for each roll; never to be shown (ARRIVAL-2) */
    size_t other_capacity;
    bool is_message;
    struct sl_typed_arrival_code stray; /* the first number in a message that is nobody's code */
    struct sl_whole_messages whole;
    struct sl_compared_rolls compared; /* only if there is a whole message */
    struct sl_cut_request request;
    struct sl_err request_error; /* why the message's request cannot be used */
};

static void sl_entered_text_clear(struct sl_entered_text *report)
{
    sl_number_list_clear(&report->told);
    sl_buf_clear(&report->text);
    free(report->expected);
    sl_whole_messages_clear(&report->whole);
    sl_compared_rolls_clear(&report->compared);
    sl_cut_request_clear(&report->request);
}

static void set_roll_as_arrived(struct sl_packing *run, size_t roll, bool by_code)
{
    struct sl_recorded_roll *recorded = &run->record.rolls[run->rolls[roll].recorded];

    if (run->rolls[roll].is_named)
        return;
    run->rolls[roll].is_named = true;
    recorded->is_confirmed = by_code || sl_packing_is_confirmed(&run->record, recorded->number);
    recorded->has_arrived = true;
    sl_packing_set_roll_packed_status(run, roll);
}

static sl_rc accept_told_roll(struct sl_packing *run, size_t roll, struct sl_err *err)
{
    const struct sl_recorded_roll *recorded = &run->record.rolls[run->rolls[roll].recorded];

    if (!recorded->is_packed && !recorded->has_arrived) {
        if (!run->source->rolls[roll].is_finished && !run->source->rolls[roll].has_gaps)
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("roll-incomplete", .roll = recorded->number),
                              _("roll %s cannot have arrived: its offload is unfinished"),
                              recorded->number);
        /* This is no error, because another computer may have sent the roll. */
        sl_warn(run->sl, SL_TAG("roll-skipped", .roll = recorded->number),
                _("roll %s was not completely packed here, and will now be skipped\n"
                  "  if nobody else has sent it: safelight send --parcels DIR %s"),
                recorded->number, recorded->number);
    }
    set_roll_as_arrived(run, roll, false);
    return SL_OK;
}

/* A mistyped name of a text file is read too, so that the error is about that file. */
static bool is_file(const struct sl_packing *run, const char *path)
{
    const char *extension = strrchr(path, '.');
    struct stat st;

    if (extension != NULL && strcmp(extension, ".txt") == 0)
        return true;
    return run->os->fstatat(run->os->self, SL_OS_CWD, path, &st) == 0 && !S_ISDIR(st.st_mode);
}

static sl_rc add_file(struct sl_packing *run, struct sl_entered_text *report, const char *path,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(REPORT_BYTES_MAX / 2);

    SL_TRY(sl_file_read(run->sl, path, _("message"), &file, err));
    return sl_text_read_message(sl_buf_view(&file), &report->text, err);
}

static sl_rc add_argument(struct sl_packing *run, struct sl_entered_text *report, const char *typed,
                          struct sl_err *err)
{
    char number[SL_ROLL_NUMBER_TEXT];
    struct sl_err cause = { 0 };
    size_t roll = 0;

    if (strchr(typed, '\n') != NULL)
        return sl_text_read_message(sl_view_of(typed), &report->text, err);
    if (sl_source_find_roll(run->source, typed, &roll, &cause) == SL_OK)
        return sl_number_list_add(&report->told, (uint32_t)roll, err);
    if (is_file(run, typed))
        return add_file(run, report, typed, err);
    if (!report->has_unknown_number) {
        report->no_roll = cause;
        report->has_unknown_number = sl_session_parse_roll_number(typed, number);
    }
    SL_TRY(sl_buf_put(&report->text, sl_view_of(typed), err));
    return sl_buf_put(&report->text, sl_view_of(" "), err);
}

/* A messenger may show the two groups in reverse order, in right-to-left text. */
static bool matches_code(const char *expected, const char *typed)
{
    char reversed[SL_ARRIVAL_CODE_TEXT];

    (void)snprintf(reversed, sizeof reversed, "%.5s-%.5s", expected + 6, expected);
    return strcmp(expected, typed) == 0 || strcmp(reversed, typed) == 0;
}

static sl_rc fail_mistyped(const struct sl_typed_arrival_code *code, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("arrival-code-mistyped", .name = code->text),
                      _("the code '%s' has a mistake, so nothing was recorded\n"
                        "  ask the receiver for its ten digits again"),
                      code->text);
}

/* A message may have telephone numbers, so there a mistake must be close to a code of this key. */
static sl_rc refuse_if_meant_as_code(const struct sl_packing *run, struct sl_entered_text *report,
                                     const struct sl_typed_arrival_code *code, struct sl_err *err)
{
    bool is_meant = !report->is_message;

    for (size_t roll = 0; roll < run->source->roll_count; roll++)
        is_meant |= sl_arrival_code_is_slip_of(code, report->expected[roll]);
    if (is_meant)
        return fail_mistyped(code, err);
    if (!report->stray.is_mistyped)
        report->stray = *code;
    return SL_OK;
}

static sl_rc add_other_code(struct sl_packing *run, struct sl_entered_text *report,
                            const char *code, struct sl_err *err)
{
    struct sl_parcels_sent *result = run->result;

    SL_TRY(sl_array_grow((void **)&result->other_codes, result->other_code_count,
                         &report->other_capacity, sizeof *result->other_codes, err));
    memcpy(result->other_codes[result->other_code_count++], code, sizeof *result->other_codes);
    return SL_OK;
}

static int compare_text_then_position(const void *a, const void *b)
{
    const char *x = *(char *const *)a, *y = *(char *const *)b;
    const int order = strcmp(x, y);

    return order != 0 ? order : (x > y) - (x < y);
}

/* Keeps the first of equal codes, in the order of the text. A chat may have 100,000 of them. */
static sl_rc drop_repeated_other_codes(struct sl_parcels_sent *result, struct sl_err *err)
{
    const size_t count = result->other_code_count;
    char **sorted = calloc(count + 1, sizeof *sorted);

    SL_TRY(sl_check_alloc(sorted, err));
    for (size_t i = 0; i < count; i++)
        sorted[i] = result->other_codes[i];
    qsort(sorted, count, sizeof *sorted, compare_text_then_position);
    for (size_t i = count; i > 1; i--)
        if (strcmp(sorted[i - 1], sorted[i - 2]) == 0)
            sorted[i - 1][0] = '\0';
    free(sorted);
    result->other_code_count = 0;
    for (size_t i = 0; i < count; i++)
        if (result->other_codes[i][0] != '\0')
            memmove(result->other_codes[result->other_code_count++], result->other_codes[i],
                    sizeof *result->other_codes);
    return SL_OK;
}

static sl_rc accept_code(struct sl_packing *run, struct sl_entered_text *report,
                         const struct sl_typed_arrival_code *code, struct sl_err *err)
{
    for (size_t roll = 0; roll < run->source->roll_count; roll++) {
        if (matches_code(report->expected[roll], code->text)) {
            set_roll_as_arrived(run, roll, true);
            return SL_OK;
        }
    }
    return code->is_mistyped ? refuse_if_meant_as_code(run, report, code, err)
                             : add_other_code(run, report, code->text, err);
}

/* A request that cannot be used does not hold up the codes beside it. */
static sl_rc find_request(struct sl_packing *run, struct sl_entered_text *report,
                          struct sl_err *err)
{
    struct sl_err cause = { 0 };
    const sl_rc rc =
        sl_packing_find_request(run, sl_buf_view(&report->text), &report->request, &cause);

    if (rc == SL_E_MISSING)
        report->request_error = cause;
    return rc == SL_OK || rc == SL_E_MISSING ? SL_OK : sl_fail_from(err, rc, &cause);
}

static bool is_code_known(const struct sl_compared_rolls *rolls, const char *code)
{
    for (size_t i = 0; i < rolls->count; i++)
        if (strcmp(rolls->at[i].code, code) == 0)
            return true;
    return false;
}

static sl_rc list_rolls_of_message(struct sl_packing *run, struct sl_entered_text *report,
                                   const struct sl_buf *codes, struct sl_err *err)
{
    for (size_t roll = 0; roll < run->source->roll_count; roll++)
        if (sl_closing_count_code(sl_buf_view(codes), report->expected[roll]) > 0)
            sl_packing_set_roll_packed_status(run, roll);
    for (size_t at = 0; at < codes->len; at += SL_ARRIVAL_CODE_TEXT)
        if (!is_code_known(&report->compared, (const char *)codes->at + at))
            SL_TRY(add_other_code(run, report, (const char *)codes->at + at, err));
    return SL_OK;
}

/* A piece of another message may be newer, and may take a spare copy back. Its codes are those of
 * rolls, unlike a telephone number. */
static bool may_hide_worse_news(const struct sl_entered_text *report)
{
    const struct sl_whole_messages *whole = &report->whole;
    const struct sl_view loose = sl_buf_view(&whole->loose_codes);
    bool has_spare = false, has_piece = whole->has_spoiled_closing;

    for (const struct sl_whole_message *m = whole->at; m < whole->at + whole->count; m++) {
        has_spare |= m->closing.spare > 0;
        for (size_t at = 0; at < m->codes.len; at += SL_ARRIVAL_CODE_TEXT)
            has_piece |= sl_closing_count_code(loose, (const char *)m->codes.at + at) > 0;
    }
    for (size_t i = 0; i < report->compared.count; i++)
        has_piece |= sl_closing_count_code(loose, report->compared.at[i].code) > 0;
    return has_spare && has_piece;
}

/* A chat may have one message for each set, among older ones. Only the newest can fail the run. */
static sl_rc enter_messages(struct sl_packing *run, struct sl_entered_text *report, int64_t now_ms,
                            struct sl_err *err)
{
    struct sl_err refusal = { 0 };
    uint32_t slots = 0;
    sl_rc rc = SL_OK;

    for (size_t i = 0; i < report->whole.count && rc != SL_E_SYSTEM; i++)
        rc = sl_packing_enter_message(run, &report->whole.at[i], &report->whole, &report->compared,
                                      now_ms, &slots, &refusal);
    SL_TRY(sl_compared_rolls_update_record(&report->compared, slots, &run->record,
                                           &run->result->abroad.withdrawn, err));
    if (rc == SL_OK)
        return SL_OK;
    if (run->record.messages.is_changed)
        SL_TRY(sl_packing_save_parcel_record(run, err));
    return sl_fail_from(err, rc, &refusal);
}

static bool is_standing(const struct sl_standing *known, const struct sl_closing *closing)
{
    for (size_t i = 0; i < known->count; i++)
        if (known->at[i].closing.time_ms == closing->time_ms)
            return true;
    return false;
}

static sl_rc accept_whole_messages(struct sl_packing *run, struct sl_entered_text *report,
                                   char *text, struct sl_err *err)
{
    const struct sl_whole_message *newest = &report->whole.at[report->whole.count - 1];
    struct sl_standing *known = &run->record.messages;
    const bool is_new = !is_standing(known, &newest->closing);
    struct sl_requests requests = { .last_come = { known->last_come[0], known->last_come[1] } };
    struct timespec now = { 0 };

    if (run->os->clock(run->os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read the clock"));
    SL_TRY(enter_messages(run, report, (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000, err));
    report->told.count = 0;
    text[newest->end] = '\0';
    SL_TRY(sl_requests_explain(run, text + newest->begin, &requests, err));
    if (run->result->lost_parcels == NULL)
        memcpy(known->last_come, requests.last_come, sizeof known->last_come);
    SL_TRY(list_rolls_of_message(run, report, &newest->codes, err));
    SL_TRY(sl_packing_answer_if_abroad(run, &report->compared, !newest->closing.is_of_parcels,
                                       now.tv_sec, err));
    return sl_packing_forget_lost_parcels(run, is_new, err);
}

/* Typed codes and a cut-off message only add rolls (WRAP-2). */
static sl_rc accept_loose_codes(struct sl_packing *run, struct sl_entered_text *report,
                                const char *text, struct sl_err *err)
{
    struct sl_parcels_sent *result = run->result;
    const bool is_message = report->is_message = sl_arrival_code_is_message(text);
    const bool has_request = report->request.count > 0 || report->request_error.rc != SL_OK;
    struct sl_typed_arrival_code code;
    struct sl_requests requests = { 0 };

    for (size_t offset = 0; sl_arrival_code_find_next(text, &offset, &code);)
        SL_TRY(accept_code(run, report, &code, err));
    SL_TRY(drop_repeated_other_codes(result, err));
    if (report->whole.has_closing && result->roll_count == 0 && report->request.count == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("message-foreign"),
                          _("this message is about another film, or is cut off or changed, so "
                            "nothing was recorded"));
    SL_TRY(sl_requests_explain(run, text, &requests, err));
    if (result->lost_parcels != NULL)
        SL_TRY(sl_check_alloc(result->lost_by_hand = strdup(result->lost_parcels), err));
    if (is_message)
        result->abroad.answer = sl_verdict_decide_abroad(&(const struct sl_wrap_facts){ 0 });
    if (run->result->roll_count == 0 && run->result->other_code_count > 0 && !has_request)
        return sl_fail_as(err, SL_E_MISSING,
                          SL_TAG("arrival-code-unknown", .name = run->result->other_codes[0]),
                          _("the code '%s' belongs to no roll that this key knows, so nothing was "
                            "recorded\n"
                            "  check its digits, or use the kit or key folder that sent the roll"),
                          run->result->other_codes[0]);
    /* A message also lists the rolls that have not come (ARRIVAL-3). */
    if (is_message)
        report->told.count = 0;
    if (report->stray.is_mistyped && (has_request || run->result->roll_count > 0))
        sl_log(run->sl, SL_LEVEL_INFO, _("numbers that are no codes were skipped, such as %s"),
               report->stray.text);
    if (has_request || (run->result->roll_count > 0 && (is_message || !report->has_unknown_number)))
        return SL_OK;
    if (requests.has_any) /* No roll has arrived yet, so the receiver has no code to give. */
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("nothing-arrived"),
                          _("this message has no code, because it reports no roll as arrived"));
    if (report->stray.is_mistyped)
        return fail_mistyped(&report->stray, err);
    if (report->no_roll.rc != SL_OK && (!is_message || run->source->kind->find_roll != NULL))
        return sl_fail_as(err, report->no_roll.rc, SL_CAUSE(&report->no_roll), "%s",
                          report->no_roll.text);
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("arrival-code-missing"),
                      _("this text has no code, so nothing was recorded\n"
                        "  ask the receiver for the ten-digit code of each roll that has arrived"));
}

static sl_rc accept_text(struct sl_packing *run, struct sl_entered_text *report, struct sl_err *err)
{
    const uint8_t *production = run->prod.vault->production;

    SL_TRY(sl_buf_put(&report->text, (struct sl_view){ (const uint8_t *)"", 1 }, err));
    report->expected = calloc(run->source->roll_count + 1, sizeof *report->expected);
    if (report->expected == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < run->source->roll_count; i++)
        sl_arrival_code_compute(production, &run->source->rolls[i].id, report->expected[i]);
    char *text = (char *)report->text.at;
    sl_cut_request_hide_digits(text);
    SL_TRY(sl_whole_messages_find(production, text, &report->whole, err));
    if (report->whole.count > 0)
        SL_TRY(sl_packing_list_compared_rolls(run, true, &report->compared, err));
    const bool is_whole = report->whole.count > 0 && !may_hide_worse_news(report);
    if (!is_whole && run->no_keeper.rc != SL_OK)
        return sl_fail_from(err, run->no_keeper.rc, &run->no_keeper);
    const sl_rc rc = is_whole ? accept_whole_messages(run, report, text, err)
                              : accept_loose_codes(run, report, text, err);
    const char *lost = run->result->lost_by_hand;
    if (lost != NULL)
        sl_log(run->sl, SL_LEVEL_INFO,
               _("the receiver lacks parcels of this key\n"
                 "  upload them, or make them again with: --parcels DIR --again %.*s"),
               (int)strlen(lost), lost);
    return rc;
}

sl_rc sl_parcels_mark_arrived(struct sl *sl, const struct sl_key_location *at,
                              const char *const *rolls, size_t count, bool dry_run,
                              struct sl_parcels_sent *ret, struct sl_err *err)
{
    const struct sl_parcels_send job = { .at = *at, .dry_run = dry_run };
    SL_AUTO_CLEAR(packing) run = { 0 };
    SL_AUTO_CLEAR(entered_text) report = { .text = sl_buf_upto(REPORT_BYTES_MAX) };

    *ret = (struct sl_parcels_sent){ 0 };
    SL_TRY(sl_packing_open(sl, &job, ret, &run, err));
    SL_TRY(sl_packing_index_packs(&run, err));
    sl_packing_map_packs_to_parcels(&run);
    for (size_t i = 0; i < count; i++)
        SL_TRY(add_argument(&run, &report, rolls[i], err));
    if (report.told.count < count) {
        SL_TRY(find_request(&run, &report, err));
        SL_TRY(accept_text(&run, &report, err));
    }
    for (size_t i = 0; i < report.told.count; i++)
        SL_TRY(accept_told_roll(&run, report.told.at[i], err));
    SL_TRY(sl_packing_save_parcel_record(&run, err));
    ret->has_result = true;
    if (report.request_error.rc != SL_OK)
        return sl_fail_from(err, SL_E_MISSING, &report.request_error);
    if (report.request.count > 0 && run.no_keeper.rc != SL_OK)
        return sl_fail_from(err, run.no_keeper.rc, &run.no_keeper);
    return report.request.count > 0 ? sl_packing_adopt_request(&run, &report.request, err) : SL_OK;
}
