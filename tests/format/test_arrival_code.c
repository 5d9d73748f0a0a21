/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Arrival codes: the vector (ARRIVAL-1), and what people type or paste (ARRIVAL-3, ARRIVAL-4).
 */
#include <stdio.h>

#include "fixed_keys.h"
#include "format/whole_message.h"

/* `wanted` has each code that is found, followed by '!' if it is mistyped, or else by ';'. */
static bool finds(const char *text, const char *wanted)
{
    struct sl_typed_arrival_code code;
    char found[200] = "";

    for (size_t offset = 0; sl_arrival_code_find_next(text, &offset, &code);)
        (void)snprintf(found + strlen(found), sizeof found - strlen(found), "%s%c", code.text,
                       code.is_mistyped ? '!' : ';');
    return strcmp(found, wanted) == 0;
}

static void arrival_code__matches_the_vector(void)
{
    uint8_t production[SL_PRODUCTION_BYTES];
    char code[SL_ARRIVAL_CODE_TEXT];
    struct sl_id roll;

    memset(production, 1, sizeof production);
    memset(roll.bytes, 2, sizeof roll.bytes);
    sl_arrival_code_compute(production, &roll, code);
    CHECK(strcmp(code, "85508-68144") == 0);
}

static void arrival_code__is_read_however_it_was_typed(void)
{
    static const char *const typed[] = {
        "8550868144",
        " 85508 – 68144\r\n",
        "85 50 86 81 44",
        "855 086 814 4",
        "۸۵۵۰۸-۶۸۱۴۴",
        "\xe2\x80\x8f٨٥٥٠٨\xe2\x80\x8e-٦٨١٤٤",
        "947-825-276 85508-68144",
        "947-825-276 کد ۸۵۵۰۸ ۶۸۱۴۴",
        "[02.01.2027 00:09] +98 912 123 4567: 947-825-276 CODE 85508-68144.",
        "85508-68144\nsend again: 3,10001-10020,500001 (series 12345678)",
    };

    for (size_t i = 0; i < sizeof typed / sizeof *typed; i++)
        CHECK(finds(typed[i], "85508-68144;"));
    CHECK(finds("85508 68144 48210 93758", "85508-68144;48210-93758;"));
    CHECK(finds("947-825-276 111-222-333", ""));
}

static void arrival_code__reveals_each_small_mistake(void)
{
    for (size_t i = 0; i < 100; i++) {
        struct sl_typed_arrival_code code = { 0 };
        char text[] = "8550868144";
        size_t offset = 0;
        text[i / 10] = (char)('0' + i % 10);
        CHECK(sl_arrival_code_find_next(text, &offset, &code));
        CHECK_EQ(code.is_mistyped, strcmp(text, "8550868144") != 0);
    }
    CHECK(finds("85580-68144", "85580-68144!"));
    CHECK(finds("codes: 8508-68144 48210-93758", "8508-68144!48210-93758;"));
    CHECK(finds("code 85508-681444", "85508-681444!"));
    CHECK(finds("48210-93758, 85508", "48210-93758;85508!"));
}

static const char WHOLE[] =
    "85508-68144\nthat is all [AB:abaancejglpkaaabaaaaaaabacdpoilcamlnnhoi]\n";

static bool is_whole(const char *text, int64_t time_ms)
{
    SL_AUTO_CLEAR(whole_messages) m = { 0 };
    uint8_t production[SL_PRODUCTION_BYTES];

    memset(production, 1, sizeof production);
    return sl_whole_messages_find(production, text, &m, NULL) == SL_OK && m.count > 0 &&
           m.at[m.count - 1].closing.time_ms == time_ms;
}

static void close_message(int64_t time_ms, char ret[SL_CLOSING_TEXT])
{
    SL_AUTO_CLEAR(buf) codes = sl_buf_upto(SL_ARRIVAL_CODE_TEXT);
    struct sl_closing closing = { .time_ms = time_ms, .spare = 1, .unplugged = true };
    uint8_t production[SL_PRODUCTION_BYTES];
    struct sl_id keeper;

    memset(production, 1, sizeof production);
    memset(keeper.bytes, 3, sizeof keeper.bytes);
    CHECK(sl_closing_add_tag(&closing, sl_closing_tag_keeper(production, &keeper)));
    CHECK(sl_buf_put(&codes, (struct sl_view){ (const uint8_t *)"85508-68144", 12 }, NULL) ==
          SL_OK);
    CHECK(sl_closing_format(production, &closing, &codes, ret, NULL) == SL_OK);
}

/* WRAP-1 */
static void whole_message__matches_the_vector_and_reveals_each_change(void)
{
    char line[SL_CLOSING_TEXT], text[sizeof WHOLE];

    close_message(1800000000250, line);
    CHECK(strstr(WHOLE, line) != NULL && is_whole(WHOLE, 1800000000250));
    for (size_t i = 0; i + 2 < sizeof WHOLE; i++) {
        memcpy(text, WHOLE, sizeof text);
        text[i] = '\0';
        CHECK(!is_whole(text, 1800000000250));
        text[i] = (char)(WHOLE[i] ^ 1);
        CHECK(i == 5 || (i > 10 && i < 24) || !is_whole(text, 1800000000250));
    }
}

/* WRAP-2 */
static void whole_message__is_the_newest_in_a_quoted_mail(void)
{
    char older[SL_CLOSING_TEXT], newer[SL_CLOSING_TEXT], text[4 * SL_CLOSING_TEXT];

    close_message(1000, older);
    close_message(1001, newer);
    (void)snprintf(text, sizeof text,
                   "[04.01.27 18:22] +33 6 12 34 56 78\n00000-00013\n\u200f85508-68144\r\n"
                   "tout %.20s\r\n> \u200e%s\n> 85508-68144\n> that is all %s",
                   newer, newer + 20, older);
    CHECK(is_whole(text, 1001));
    (void)snprintf(text, sizeof text, "85508-68144 a %s 85508-68144 b %s", older, newer);
    CHECK(is_whole(text, 1001));
    (void)snprintf(text, sizeof text, "85508-68144 a %s b %s", older, newer);
    CHECK(is_whole(text, 1000));
    (void)snprintf(text, sizeof text, "85508-68144<tel:85508-68144>\nall \\%.*s\\]",
                   (int)strlen(newer) - 1, newer);
    CHECK(is_whole(text, 1001));
    (void)snprintf(text, sizeof text, "<a href=\"tel:8550868144\">85508-68144</a> %s", newer);
    CHECK(is_whole(text, 1001));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(arrival_code__matches_the_vector),
        CASE(arrival_code__is_read_however_it_was_typed),
        CASE(arrival_code__reveals_each_small_mistake),
        CASE(whole_message__matches_the_vector_and_reveals_each_change),
        CASE(whole_message__is_the_newest_in_a_quoted_mail),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
