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
#define VALUE_MAX      200u /* of all that there are */

bool sl_field_begins(struct sl_view text, const char *words)
{
    return text.len >= strlen(words) && memcmp(text.at, words, strlen(words)) == 0;
}

bool sl_field_past(struct sl_view *in, const char *words)
{
    if (!sl_field_begins(*in, words))
        return false;
    in->at += strlen(words);
    in->len -= strlen(words);
    return true;
}

bool sl_field_same(struct sl_view a, struct sl_view b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.at, b.at, a.len) == 0);
}

/* TEXT-7: as it stands in a terminal, and without blanks that mail takes off. */
static sl_rc judge(const char *name, const char *value, size_t most, struct sl_err *err)
{
    struct sl_view v = sl_view_of(value);
    char shown[SL_PLAIN_BYTES(VALUE_MAX)];

    assert(most <= VALUE_MAX);
    SL_TRY(sl_utf8_fits(v, most, name, err));
    if (v.len == 0)
        return sl_fail(err, SL_E_USAGE, _("'%s' is empty"), name);
    (void)sl_plain(v, shown, sizeof shown);
    if (strcmp(shown, value) == 0 && value[0] != ' ' && value[v.len - 1] != ' ')
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' must be plain text: no line breaks, no '\\', no invisible characters, "
                     "and no space at the start or end"),
                   name);
}

static sl_rc put(struct sl_buf *out, const char *text, struct sl_err *err)
{
    return sl_buf_put(out, sl_view_of(text), err);
}

sl_rc sl_field_write(const char *name, const char *value, size_t most, struct sl_buf *out,
                     struct sl_err *err)
{
    char begin[NAME_MAX_BYTES];

    SL_TRY(judge(name, value, most, err));
    (void)snprintf(begin, sizeof begin, "# %s: ", name);
    SL_TRY(put(out, begin, err));
    SL_TRY(put(out, value, err));
    return put(out, "\n", err);
}

bool sl_field_take(struct sl_view *in, const char *name, char *ret, size_t most)
{
    struct sl_view rest = *in, line = sl_view_until(&rest, '\n');
    char begin[NAME_MAX_BYTES];

    (void)snprintf(begin, sizeof begin, "# %s: ", name);
    if (!sl_field_past(&line, begin) || line.len > most || memchr(line.at, '\0', line.len) != NULL)
        return false;
    memcpy(ret, line.at, line.len);
    ret[line.len] = '\0';
    *in = rest;
    return true;
}
