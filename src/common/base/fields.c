/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses the "# name: value" lines of Safelight's text files.
 */
#include "base/fields.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"

#define NAME_MAX_BYTES 32u
#define VALUE_MAX      200u /* bytes in the longest value that any field allows */

bool sl_field_has_prefix(struct sl_view text, const char *prefix)
{
    return text.len >= strlen(prefix) && memcmp(text.at, prefix, strlen(prefix)) == 0;
}

bool sl_field_skip_prefix(struct sl_view *in, const char *prefix)
{
    if (!sl_field_has_prefix(*in, prefix))
        return false;
    in->at += strlen(prefix);
    in->len -= strlen(prefix);
    return true;
}

bool sl_field_equal(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.at, b.at, a.len) == 0);
}

/* A value must be printable on a terminal without escaping. It must not start or end with a space,
 * which email may remove (TEXT-7). */
static sl_rc check_field_is_plain_text(const char *name, const char *value, size_t max_len,
                                       struct sl_err *err)
{
    struct sl_view v = sl_view_of(value);
    char escaped[SL_ESCAPED_BYTES(VALUE_MAX)];

    assert(max_len <= VALUE_MAX);
    SL_TRY(sl_utf8_check_length(v, max_len, name, err));
    if (v.len == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("empty"), _("'%s' is empty"), name);
    (void)sl_message_escape(v, escaped, sizeof escaped);
    if (strcmp(escaped, value) == 0 && value[0] != ' ' && value[v.len - 1] != ' ')
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' must be plain text: no line breaks, no '\\', no invisible characters, "
                     "and no space at the start or end"),
                   name);
}

static sl_rc append_text(struct sl_buf *out, const char *text, struct sl_err *err)
{
    return sl_buf_put(out, sl_view_of(text), err);
}

sl_rc sl_field_write(const char *name, const char *value, size_t max_len, struct sl_buf *out,
                     struct sl_err *err)
{
    char prefix[NAME_MAX_BYTES];

    SL_TRY(check_field_is_plain_text(name, value, max_len, err));
    (void)snprintf(prefix, sizeof prefix, "# %s: ", name);
    SL_TRY(append_text(out, prefix, err));
    SL_TRY(append_text(out, value, err));
    return append_text(out, "\n", err);
}

bool sl_field_parse(struct sl_view *in, const char *name, char *ret, size_t max_len)
{
    struct sl_view rest = *in, line = sl_view_until(&rest, '\n');
    char prefix[NAME_MAX_BYTES];

    (void)snprintf(prefix, sizeof prefix, "# %s: ", name);
    if (!sl_field_skip_prefix(&line, prefix) || line.len > max_len ||
        memchr(line.at, '\0', line.len) != NULL)
        return false;
    memcpy(ret, line.at, line.len);
    ret[line.len] = '\0';
    *in = rest;
    return true;
}
