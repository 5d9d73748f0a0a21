/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Escapes names from a card, a keeper or a person for display on a terminal, quotes them for a
 * shell, and validates user-chosen names.
 */
#include "base/message.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

#include "base/limits.h"
#include "base/utf8.h"

uint32_t sl_utf8_decode_char(struct sl_view in, size_t *length)
{
    utf8proc_int32_t point = 0;
    const utf8proc_ssize_t len = utf8proc_iterate(in.at, (utf8proc_ssize_t)in.len, &point);

    *length = len > 0 ? (size_t)len : 0;
    return len > 0 ? (uint32_t)point : 0;
}

/* Matches the backslash, and characters that are invisible or change the display: controls, bidi
 * marks and overrides, line and paragraph separators, fillers, joiners, the byte order mark and
 * tags. ZWNJ and ZWJ (U+200C, U+200D) are allowed, because Persian cannot be written without
 * ZWNJ. */
static bool needs_escape(uint32_t point)
{
    static const struct {
        uint32_t first, last;
    } ranges[] = {
        { 0x00, 0x1f },     { '\\', '\\' },       { 0x7f, 0x9f },       { 0xad, 0xad },
        { 0x34f, 0x34f },   { 0x61c, 0x61c },     { 0x115f, 0x1160 },   { 0x17b4, 0x17b5 },
        { 0x180b, 0x180f }, { 0x200b, 0x200b },   { 0x200e, 0x200f },   { 0x2028, 0x202e },
        { 0x2060, 0x206f }, { 0x3164, 0x3164 },   { 0xfeff, 0xfeff },   { 0xffa0, 0xffa0 },
        { 0xfff9, 0xfffb }, { 0x1bca0, 0x1bca3 }, { 0x1d173, 0x1d17a }, { 0xe0000, 0xe0fff },
    };

    for (size_t i = 0; i < sizeof ranges / sizeof *ranges; i++) {
        if (point >= ranges[i].first && point <= ranges[i].last)
            return true;
    }
    return false;
}

const char *sl_message_escape(struct sl_view name, char *out, size_t capacity)
{
    size_t used = 0;

    out[0] = '\0';
    while (name.len > 0) {
        char piece[16];
        size_t len = 0;
        uint32_t point = sl_utf8_decode_char(name, &len);
        if (len == 0 || (len == 1 && needs_escape(point))) {
            (void)snprintf(piece, sizeof piece, "\\x%02x", name.at[0]);
            len = 1;
        } else if (needs_escape(point)) {
            (void)snprintf(piece, sizeof piece, "\\u{%x}", (unsigned)point);
        } else {
            memcpy(piece, name.at, len);
            piece[len] = '\0';
        }
        size_t piece_len = strlen(piece);
        if (used + piece_len + 1 > capacity)
            break;
        memcpy(out + used, piece, piece_len + 1);
        used += piece_len;
        name.at += len;
        name.len -= len;
    }
    return out;
}

struct sl_shell_quoted sl_shell_quoted(const char *name)
{
    struct sl_shell_quoted quoted;

    (void)sl_shell_quote(name, quoted.text, sizeof quoted.text);
    return quoted;
}

sl_rc sl_alias_check(struct sl_view name, const char *what, struct sl_err *err)
{
    char escaped[SL_ESCAPED_BYTES(SL_ALIAS_MAX)], subject[96];

    if (name.len > SL_ALIAS_MAX) {
        (void)snprintf(subject, sizeof subject, _("the %s name"), what);
        return sl_utf8_check_length(name, SL_ALIAS_MAX, subject, err);
    }
    (void)sl_message_escape(name, escaped, sizeof escaped);
    bool invalid = name.len == 0 || strlen(escaped) != name.len ||
                   strpbrk(escaped, "/ ~=,") != NULL || escaped[0] == '.' || escaped[0] == '-';
    if (!invalid)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("bad-name"),
        _("'%s' is not a valid %s name: use plain text without spaces, '/', '~', '=' or "
          "',', and do not start with '.' or '-'"),
        escaped, what);
}

locale_t sl_message_pause_translation(void)
{
    /* The "C" locale is static, so it need not be freed. */
    return uselocale(newlocale(LC_ALL_MASK, "C", (locale_t)0));
}

void sl_message_resume_translation(locale_t previous)
{
    (void)uselocale(previous);
}

bool sl_message_is_first_administrator(const char *alias)
{
    return strcmp(alias, _("maker")) == 0;
}

const char *sl_message_person(const char *alias)
{
    return sl_message_is_first_administrator(alias) ? _("the administrator") : alias;
}

const char *sl_message_key_owner(const char *alias, bool is_blocked)
{
    return is_blocked && sl_message_is_first_administrator(alias) ? _("the former administrator")
                                                                  : sl_message_person(alias);
}
