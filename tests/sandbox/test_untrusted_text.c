/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests that a sandboxed process's message stays readable, and cannot pass for a verdict.
 */
#include "check.h"
#include "sandbox/untrusted_text.h"

static char shown[100];

static bool becomes(const char *text, size_t size, const char *expected)
{
    return sl_untrusted_text_sanitise(sl_view_of(text), shown, size) &&
           strcmp(shown, expected) == 0;
}

static void ordinary_message__is_unchanged(void)
{
    static const char *const texts[] = { "", "no file 'a\\x0ab'\n  try again", "نمی\u200cشود" };

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        CHECK(becomes(texts[i], sizeof shown, texts[i]));
}

static void later_lines__are_indented(void)
{
    CHECK(becomes("a\nkept: b\n\n     c\n", sizeof shown, "a\n  kept: b\n  \n  c\n  "));
}

static void controls_and_invalid_bytes__are_escaped(void)
{
    CHECK(becomes("\r\033[K\xff\u2028\xd9", sizeof shown, "\\x0d\\x1b[K\\xff\\u{2028}\\xd9"));
    CHECK(sl_untrusted_text_sanitise((struct sl_view){ (const uint8_t *)"a\0b", 3 }, shown,
                                     sizeof shown));
    CHECK(strcmp(shown, "a\\x00b") == 0);
}

static void truncation__splits_no_character_escape_or_indent(void)
{
    CHECK(becomes("a", 1, ""));
    CHECK(becomes("aé", 3, "a"));
    CHECK(becomes("aé", 4, "aé"));
    CHECK(becomes("a\rb", 5, "a"));
    CHECK(becomes("a\nb", 4, "a"));
}

static void verdict__is_refused_on_any_line(void)
{
    CHECK(!sl_untrusted_text_sanitise(sl_view_of("safe to format: A001"), shown, sizeof shown));
    CHECK(!sl_untrusted_text_sanitise(sl_view_of("error\nit is safe to format"), shown,
                                      sizeof shown));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(ordinary_message__is_unchanged),
        CASE(later_lines__are_indented),
        CASE(controls_and_invalid_bytes__are_escaped),
        CASE(truncation__splits_no_character_escape_or_indent),
        CASE(verdict__is_refused_on_any_line),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
