/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Escapes sentences and file names for the HTML report, so that untrusted text cannot act as markup
 * and every character is visible.
 */
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "report/internal.h"

static const char *html_escape_for(uint8_t c)
{
    switch (c) {
    case '&': return "&amp;";
    case '<': return "&lt;";
    case '>': return "&gt;";
    case '"': return "&quot;";
    default: return NULL;
    }
}

/* Returns the length of the escape code from sl_message_escape(), such as "\x0a" or "\u{202e}", at
 * the start of `text`, or 0 if there is none. */
static size_t escape_code_length(struct sl_view text)
{
    static const char digits[] = "0123456789abcdef";
    const bool is_unicode = text.len > 2 && memcmp(text.at, "\\u{", 3) == 0;
    size_t len = is_unicode ? 3 : 2;

    if (!is_unicode && (text.len < 4 || memcmp(text.at, "\\x", 2) != 0))
        return 0;
    while (len < text.len && len < (is_unicode ? 9 : 4) &&
           memchr(digits, text.at[len], sizeof digits - 1) != NULL)
        len++;
    if (is_unicode)
        return len < text.len && text.at[len] == '}' ? len + 1 : 0;
    return len == 4 ? 4 : 0;
}

/* Writes printable text as HTML, and highlights escape codes such as "\x0a". Returns whether there
 * were any. */
static bool put_html_escaped(struct report_writer *w, struct sl_view text)
{
    bool has_codes = false;

    while (text.len > 0) {
        size_t len = 0, code_len = escape_code_length(text);
        const char *escape = html_escape_for(text.at[0]);
        if (code_len > 0) {
            report_put_raw(w, "<i>");
            report_put_bytes(w, (struct sl_view){ text.at, code_len });
            report_put_raw(w, "</i>");
        } else if (escape != NULL) {
            report_put_raw(w, escape);
        } else {
            do
                len++;
            while (len < text.len && text.at[len] != '\\' && html_escape_for(text.at[len]) == NULL);
            report_put_bytes(w, (struct sl_view){ text.at, len });
        }
        len += code_len > 0 ? code_len : escape != NULL ? 1 : 0;
        has_codes = has_codes || code_len > 0;
        text.at += len;
        text.len -= len;
    }
    return has_codes;
}

void report_html_put_escaped(struct report_writer *w, const char *sentence)
{
    (void)put_html_escaped(w, report_drop_partial_char_check_utf8(w, sentence));
}

void report_html_put_file_name(struct report_writer *w, struct report_state *state,
                               struct sl_view name)
{
    char printable[SL_ESCAPED_BYTES(SL_PATH_MAX)];

    report_put_raw(w, "<bdi>");
    if (put_html_escaped(w, sl_view_of(sl_message_escape(name, printable, sizeof printable))))
        state->has_escape_codes = true;
    report_put_raw(w, "</bdi>");
}

void report_html_put_between(struct report_writer *w, const char *markup_before,
                             const char *sentence, const char *markup_after)
{
    report_put_raw(w, markup_before);
    report_html_put_escaped(w, sentence);
    report_put_raw(w, markup_after);
}
