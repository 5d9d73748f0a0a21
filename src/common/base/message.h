/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Translation and escaping of text for users. Every message passes through _() (glibc gettext), so
 * that po/safelight.pot lists it for translation. Names from a card are escaped with
 * sl_message_escape() before they reach a terminal, because control and bidi characters could alter
 * the surrounding text.
 */
#pragma once

#include <libintl.h>
#include <locale.h>
#include <stddef.h>

#include "base/bytes.h"

#define SL_TEXT_DOMAIN "safelight"

#define _(text)              dgettext(SL_TEXT_DOMAIN, text)
#define N_(one, many, count) dngettext(SL_TEXT_DOMAIN, one, many, count)

/* Turns off translation for this thread, because stored text must not depend on the user's
 * language. _() returns the source strings until the result is passed to
 * sl_message_resume_translation(). */
locale_t sl_message_pause_translation(void);
void sl_message_resume_translation(locale_t previous);

/* Maximum output of sl_message_escape() for a name of `len` bytes. Each byte may become "\xNN", and
 * a three-byte bidi character becomes "\u{NNNN}". */
#define SL_ESCAPED_BYTES(len) ((len)*4u + 1u)

/* Escapes `name` (any bytes) into `out`, which holds `capacity` bytes. The result is always
 * NUL-terminated, and is truncated at a character boundary if necessary. Valid printable UTF-8 is
 * copied. Control characters, invalid bytes, backslashes, bidi and other invisible formatting
 * characters are escaped. Returns `out`. */
const char *sl_message_escape(struct sl_view name, char *out, size_t capacity);

/* sl_shell_quote() quotes `arg` if it contains characters that are special to a shell. It writes a
 * NUL-terminated result to `out`, which holds `capacity` bytes, and returns `out`. */
#define SL_SHELL_QUOTED_BYTES(len) ((len)*4u + 3u)
const char *sl_shell_quote(const char *arg, char *out, size_t capacity);

/* A shell-quoted name, for commands shown in messages. Users copy these commands, and an attacker
 * with a stolen kit can choose the name of a roll. */
struct sl_shell_quoted {
    char text[SL_SHELL_QUOTED_BYTES(300)];
};
struct sl_shell_quoted sl_shell_quoted(const char *name);

/* Returns the first code point of `in`, which must not be empty, and sets *length to its size in
 * bytes. *length is 0 for invalid UTF-8 (RFC 3629: shortest form, no surrogates, at most
 * U+10FFFF). */
uint32_t sl_utf8_decode_char(struct sl_view in, size_t *length);

/* Checks a user-chosen name (production, locker, keeper, roll). It must be 1..SL_ALIAS_MAX bytes of
 * UTF-8 that sl_message_escape() would not escape. It must not contain '/', a space, or the
 * reserved characters '~', '=' and ',', and must not start with '.' or '-'. Otherwise returns
 * SL_E_USAGE, with `what` ("roll", "locker") in the message. */
sl_rc sl_alias_check(struct sl_view name, const char *what, struct sl_err *err);

/* The journal calls the first administrator "maker". A message shows that name only where somebody
 * must type it. No alias can imitate the result, because an alias has no space (FORMAT-6). */
bool sl_message_is_first_administrator(const char *alias);
const char *sl_message_person(const char *alias);
/* The same for a key that may be blocked, which must not be taken for its successor's. */
const char *sl_message_key_owner(const char *alias, bool is_blocked);
