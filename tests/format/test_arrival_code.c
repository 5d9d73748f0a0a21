/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Arrival codes: the vector (ARRIVAL-1), and what people type or paste (ARRIVAL-3, ARRIVAL-4).
 */
#include <stdio.h>

#include "fixed_keys.h"
#include "format/arrival_code.h"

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

int main(void)
{
    static const struct check_case cases[] = {
        CASE(arrival_code__matches_the_vector),
        CASE(arrival_code__is_read_however_it_was_typed),
        CASE(arrival_code__reveals_each_small_mistake),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
