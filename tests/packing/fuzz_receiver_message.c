/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the receiver's message, with its arrival codes, its closing line, the
 * parcels that it asks for, and the request of a cut.
 */
#include "format/cut_request.h"
#include "format/whole_message.h"
#include "fuzz/fuzz.h"
/* NOLINTNEXTLINE(bugprone-suspicious-include): the parser is private to this file */
#include "packing/requests.c"

static const uint8_t PRODUCTION[SL_PRODUCTION_BYTES] = { 1 };

static void find_arrival_codes(const char *text)
{
    const size_t len = strlen(text);
    struct sl_typed_arrival_code code;

    for (size_t offset = 0; sl_arrival_code_find_next(text, &offset, &code);)
        if (offset > len || (!code.is_mistyped && strlen(code.text) != SL_ARRIVAL_CODE_TEXT - 1))
            abort();
}

static void find_whole_message(const char *text)
{
    SL_AUTO_CLEAR(whole_messages) found = { 0 };

    if (sl_whole_messages_find(PRODUCTION, text, &found, NULL) != SL_OK)
        abort();
    for (size_t i = 0; i < found.count; i++) {
        const struct sl_whole_message *m = &found.at[i];
        if (!found.has_closing || m->begin > m->end || m->end > strlen(text) ||
            m->closing.tag_count > SL_CLOSING_TAGS_MAX ||
            (i > 0 && m[-1].closing.time_ms >= m->closing.time_ms))
            abort();
    }
}

/* The numbers become part of a command that the user is told to type. */
static void find_lost_parcels(const char *message)
{
    SL_AUTO_CLEAR(buf) simple = sl_buf_upto(strlen(message) + 1);
    struct request r;

    if (simplify(message, &simple, NULL) != SL_OK)
        abort();
    const char *text = (const char *)simple.at;
    for (const char *bracket; (bracket = strchr(text, '(')) != NULL; text = bracket + 1) {
        const char *numbers = parse_line(text, bracket, &r);
        if (numbers == NULL)
            continue;
        (void)tells_last_parcel(text, numbers);
        if (r.numbers[0] == '\0' || r.numbers[strspn(r.numbers, "0123456789,-")] != '\0' ||
            strspn(r.series, "0123456789abcdef") != sizeof r.series - 1)
            abort();
    }
}

/* Whatever the production and the roll are, their code is read back as it was written. */
static void read_back_arrival_code(const uint8_t *data, size_t size)
{
    char text[SL_ARRIVAL_CODE_TEXT];
    struct sl_typed_arrival_code code;
    struct sl_id roll;
    size_t offset = 0;

    if (size < SL_PRODUCTION_BYTES)
        return;
    memcpy(roll.bytes, data + size - sizeof roll.bytes, sizeof roll.bytes);
    sl_arrival_code_compute(data, &roll, text);
    if (!sl_arrival_code_find_next(text, &offset, &code) || code.is_mistyped ||
        strcmp(code.text, text) != 0)
        abort();
}

/* Random text rarely has a valid closing line, so a whole message follows it, and must be found. */
static void append_whole_message(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) codes = sl_buf_upto(SL_ARRIVAL_CODE_TEXT);
    SL_AUTO_CLEAR(whole_messages) found = { 0 };
    const struct sl_id id = { { size > 0 ? data[0] : 0 } };
    struct sl_closing closing = { .time_ms = (int64_t)UINT32_MAX * 1000, .spare = id.bytes[0] };
    char code[SL_ARRIVAL_CODE_TEXT], line[SL_CLOSING_TEXT];
    const size_t capacity = size + sizeof code + sizeof line + 32;
    char *text = calloc(capacity, 1);

    sl_arrival_code_compute(PRODUCTION, &id, code);
    for (size_t i = 0; i < size % (SL_CLOSING_TAGS_MAX + 2); i++)
        (void)sl_closing_add_tag(&closing, sl_closing_tag_keeper(PRODUCTION, &id));
    if (text == NULL ||
        sl_buf_put(&codes, (struct sl_view){ (const uint8_t *)code, sizeof code }, NULL) != SL_OK ||
        sl_closing_format(PRODUCTION, &closing, &codes, line, NULL) != SL_OK)
        abort();
    (void)snprintf(text, capacity, "%.*s\ncodes\n%s\nthat is all %s", (int)size,
                   size > 0 ? (const char *)data : "", code, line);
    if (sl_whole_messages_find(PRODUCTION, text, &found, NULL) != SL_OK || found.count == 0)
        abort();
    const struct sl_whole_message *newest = &found.at[found.count - 1];
    if (newest->codes.len != sizeof code || newest->begin > newest->end ||
        newest->end > strlen(text))
        abort();
    free(text);
}

/* Random text rarely has a valid checksum, so the bytes also make a request that must come back. */
static void read_back_cut_request(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(cut_request) made = { 0 };
    SL_AUTO_CLEAR(cut_request) found = { 0 };
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CUT_REQUEST_BYTES_MAX);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SIZE_MAX);
    struct sl_err err;

    for (size_t i = 0; i + 3 <= size && i < 3000; i += 3) {
        struct sl_requested_packs row = { "412-093-785", data[i] % 4, data[i + 1], 1,
                                          data[i + 2] == 0 };
        row.roll[0] = (char)('0' + data[i] % 10);
        row.count = row.is_manifest ? 1 : data[i + 2];
        if (sl_cut_request_add(&made, &row, &err) != SL_OK)
            abort();
    }
    sl_cut_request_normalise(&made);
    if (sl_cut_request_encode(&made, PRODUCTION, &bytes, &err) != SL_OK ||
        sl_cut_request_write_lines(sl_buf_view(&bytes), &text, &err) != SL_OK ||
        sl_cut_request_find(sl_buf_view(&text), PRODUCTION, &found, &err) != SL_OK ||
        found.count != made.count)
        abort();
    for (size_t i = 0; i < made.count; i++) {
        const struct sl_requested_packs *a = &made.rows[i], *b = &found.rows[i];
        if (strcmp(a->roll, b->roll) != 0 || a->part != b->part || a->first != b->first ||
            a->count != b->count || a->is_manifest != b->is_manifest)
            abort();
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(cut_request) request = { 0 };
    char *text = calloc(size + 1, 1);

    if (text == NULL)
        abort();
    if (size > 0)
        memcpy(text, data, size);
    (void)sl_cut_request_find((struct sl_view){ data, size }, PRODUCTION, &request, NULL);
    sl_cut_request_hide_digits(text);
    find_arrival_codes(text);
    find_whole_message(text);
    find_lost_parcels(text);
    free(text);

    read_back_arrival_code(data, size);
    append_whole_message(data, size);
    read_back_cut_request(data, size);
    return 0;
}
