/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Escapes sentences and file names for the HTML report, so that untrusted text cannot act as markup
 * and every character is visible.
 */
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "report/internal.h"

static const char *escape_of(uint8_t c)
{
    switch (c) {
    case '&': return "&amp;";
    case '<': return "&lt;";
    case '>': return "&gt;";
    case '"': return "&quot;";
    default: return NULL;
    }
}

/* The length of a code that sl_plain() wrote, "\x0a" or "\u{202e}", at the start of `text`; 0 where
 * there is none. */
static size_t code_length(struct sl_view text)
{
    static const char digits[] = "0123456789abcdef";
    const bool wide = text.len > 2 && memcmp(text.at, "\\u{", 3) == 0;
    size_t len = wide ? 3 : 2;

    if (!wide && (text.len < 4 || memcmp(text.at, "\\x", 2) != 0))
        return 0;
    while (len < text.len && len < (wide ? 9 : 4) &&
           memchr(digits, text.at[len], sizeof digits - 1) != NULL)
        len++;
    if (wide)
        return len < text.len && text.at[len] == '}' ? len + 1 : 0;
    return len == 4 ? 4 : 0;
}

/* Text that is plain already. Returns whether there were codes in it. */
static bool put_plain(struct report_pen *p, struct sl_view text)
{
    bool coded = false;

    while (text.len > 0) {
        size_t len = 0, code = code_length(text);
        const char *escape = escape_of(text.at[0]);
        if (code > 0) {
            report_put(p, "<i>");
            report_bytes(p, (struct sl_view){ text.at, code });
            report_put(p, "</i>");
        } else if (escape != NULL) {
            report_put(p, escape);
        } else {
            do
                len++;
            while (len < text.len && text.at[len] != '\\' && escape_of(text.at[len]) == NULL);
            report_bytes(p, (struct sl_view){ text.at, len });
        }
        len += code > 0 ? code : escape != NULL ? 1 : 0;
        coded = coded || code > 0;
        text.at += len;
        text.len -= len;
    }
    return coded;
}

void report_html_sentence(struct report_pen *p, const char *sentence)
{
    (void)put_plain(p, report_sentence(p, sentence));
}

/* One component of a path, of any bytes. */
void report_html_name(struct report_pen *p, struct report_place *at, struct sl_view name)
{
    char plain[SL_PLAIN_BYTES(SL_PATH_MAX)];

    report_put(p, "<bdi>");
    if (put_plain(p, sl_view_of(sl_plain(name, plain, sizeof plain))))
        at->coded = true;
    report_put(p, "</bdi>");
}

void report_html_between(struct report_pen *p, const char *before, const char *sentence,
                         const char *after)
{
    report_put(p, before);
    report_html_sentence(p, sentence);
    report_put(p, after);
}
