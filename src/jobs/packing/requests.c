/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads "send again" and "last parcel" in a pasted message. Every sender has a parcel 4, so only
 * the series shows which of them must make it again.
 */
#include "packing/requests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/arrival_code.h"

#define WORD_BYTES_MAX 32u

struct request {
    char numbers[2048];
    char series[SL_PARCEL_SERIES_TEXT];
};

/* The words of "last parcel" that a receiver may have written, in this or an earlier release. Any
 * other line with numbers and a series asks for parcels. */
static const char *const LAST_PARCEL[] = { "last parcel", "dernier colis", "آخرین مرسوله",
                                           "آخر طرد" };

/* Leaves only ASCII digits, commas, dashes and spaces of their kinds, and no invisible marks. */
static sl_rc simplify(const char *message, struct sl_buf *ret, struct sl_err *err)
{
    for (size_t len = 0; *message != '\0'; message += len > 0 ? len : 1) {
        const struct sl_view rest = { (const uint8_t *)message, strnlen(message, 4) };
        const uint32_t point = sl_utf8_decode_char(rest, &len);
        const char plain = sl_arrival_code_classify(point);
        const uint8_t byte = point == 0x60c ? ',' : (uint8_t)plain;
        if (len > 0 && plain != '\0')
            SL_TRY(sl_buf_put(ret,
                              len == 1 || byte == 'a' || byte == '?'
                                  ? (struct sl_view){ rest.at, len }
                                  : (struct sl_view){ &byte, 1 },
                              err));
    }
    return sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

/* Reads "3,4,6-9 (series 3fa9c01e)" around the bracket, and returns where the numbers begin; or
 * NULL. Nothing before `text` is read. */
static const char *parse_line(const char *text, const char *bracket, struct request *ret)
{
    const size_t digits = sizeof ret->series - 1, word = strcspn(bracket, " \n)");
    const char *series = bracket + word + strspn(bracket + word, " \n"), *numbers = bracket;
    size_t used = 0;

    while (numbers > text && strchr("0123456789,- \n", numbers[-1]) != NULL)
        numbers--;
    numbers += strcspn(numbers, "0123456789(");
    if (numbers == bracket || word > WORD_BYTES_MAX || strspn(series, "0123456789abcdef") != digits)
        return NULL;
    *ret = (struct request){ 0 };
    memcpy(ret->series, series, digits);
    for (const char *at = numbers; at < bracket && used + 1 < sizeof ret->numbers; at++)
        if (*at != ' ' && *at != '\n')
            ret->numbers[used++] = *at;
    return numbers;
}

static bool tells_last_parcel(const char *text, const char *numbers)
{
    const size_t len =
        (size_t)(numbers - text) < WORD_BYTES_MAX ? (size_t)(numbers - text) : WORD_BYTES_MAX;
    bool found = false;

    for (size_t i = 0; i < sizeof LAST_PARCEL / sizeof *LAST_PARCEL; i++)
        found |= memmem(numbers - len, len, LAST_PARCEL[i], strlen(LAST_PARCEL[i])) != NULL;
    return found;
}

static bool is_own_series(const struct sl_packing *run, const struct request *r, bool courier)
{
    const struct sl_parcel_series series = sl_parcel_record_get_series(&run->record, courier);
    char text[SL_PARCEL_SERIES_TEXT];

    sl_parcel_series_text(&series, text);
    return strcmp(text, r->series) == 0;
}

/* A message may have several such lines, and a chat several messages. */
static sl_rc note_lost_parcels(struct sl_parcels_sent *result, const char *numbers,
                               struct sl_err *err)
{
    const size_t used = result->lost_parcels != NULL ? strlen(result->lost_parcels) : 0;
    const size_t size = used + strlen(numbers) + 2;
    char *all = realloc(result->lost_parcels, size);

    SL_TRY(sl_check_alloc(all, err));
    (void)snprintf(all + used, size - used, "%s%s", used > 0 ? "," : "", numbers);
    result->lost_parcels = all;
    return SL_OK;
}

static sl_rc explain_missing_parcels(const struct sl_packing *run, const struct request *r,
                                     struct sl_err *err)
{
    if (!is_own_series(run, r, false) && !is_own_series(run, r, true)) {
        sl_log(run->sl, SL_LEVEL_INFO,
               _("the receiver lacks parcels of series %s, which another key made: pass the "
                 "message on\n"
                 "  if that key is gone, a member sends its rolls; then ignore this request"),
               r->series);
        return SL_OK;
    }
    return note_lost_parcels(run->result, r->numbers, err);
}

static void explain_last_parcel(const struct sl_packing *run, const struct request *r,
                                struct sl_requests *ret)
{
    const uint64_t last = sl_view_number(sl_view_of(r->numbers));
    bool has_later = false;

    for (int courier = 0; courier <= 1; courier++)
        if (is_own_series(run, r, courier) &&
            last <= sl_parcel_record_last_label(&run->record, courier))
            ret->last_come[courier] = (uint32_t)last;
    for (size_t i = 0; i < run->record.parcel_count; i++) {
        const struct sl_recorded_parcel *parcel = &run->record.parcels[i];
        has_later |= parcel->label > last && parcel->state == SL_RECORDED_WRITTEN &&
                     !sl_parcel_record_is_for_courier(parcel) &&
                     !sl_parcel_record_is_notice(parcel);
    }
    if (has_later && is_own_series(run, r, false))
        sl_log(run->sl, SL_LEVEL_INFO,
               _("the parcels after number %u had not come when this message was written\n"
                 "  if they are lost, make them again with: --parcels DIR --again %u-"),
               (unsigned)last, (unsigned)last + 1);
}

/* A mail may have the message twice, as text and as HTML. */
static sl_rc note_line(struct sl_buf *seen, const struct request *r, bool is_last, bool *is_new,
                       struct sl_err *err)
{
    char key[sizeof *r + 8];

    (void)snprintf(key, sizeof key, "(%d %s %s)", is_last, r->series, r->numbers);
    *is_new = seen->len == 0 || memmem(seen->at, seen->len, key, strlen(key)) == NULL;
    return *is_new ? sl_buf_put(seen, sl_view_of(key), err) : SL_OK;
}

sl_rc sl_requests_explain(const struct sl_packing *run, const char *message,
                          struct sl_requests *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) simple = sl_buf_upto(strlen(message) + 1);
    SL_AUTO_CLEAR(buf) seen = sl_buf_upto(SIZE_MAX / 2);
    struct request r;

    SL_TRY(simplify(message, &simple, err));
    const char *text = (const char *)simple.at;
    for (const char *bracket; (bracket = strchr(text, '(')) != NULL; text = bracket + 1) {
        const char *numbers = parse_line(text, bracket, &r);
        if (numbers == NULL)
            continue;
        ret->has_any = true;
        const bool is_last = tells_last_parcel(text, numbers);
        bool is_new = false;
        SL_TRY(note_line(&seen, &r, is_last, &is_new, err));
        if (is_new && is_last)
            explain_last_parcel(run, &r, ret);
        else if (is_new)
            SL_TRY(explain_missing_parcels(run, &r, err));
    }
    return SL_OK;
}
