/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads this home's list of RFC 3161 timestamp authorities and their root certificates, or uses the
 * default list.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "testimony/timestamps.h"
#include "text/text.h"
#include "user_files/files.h"

#define FILE_NAME "authorities"
#define FILE_MAX  8192u
#define ROOTS_MAX 65536u

/* These are four independent operators, of which any two are enough. safelight-testimony(1) names
 * the root certificate of each, and Debian's ca-certificates has all of them. */
static const char DEFAULT_AUTHORITIES[] =
    "digicert http://timestamp.digicert.com\n"
    "sectigo http://timestamp.sectigo.com\n"
    "globalsign http://timestamp.globalsign.com/tsa/r6advanced1\n"
    "certum http://time.certum.pl\n";

void sl_timestamps_authorities_clear(struct sl_timestamps_authorities *list)
{
    sl_buf_clear(&list->roots);
    *list = (struct sl_timestamps_authorities){ 0 };
}

/* Removes the first token and the spaces after it from `line`, and returns the token. */
static struct sl_view next_token(struct sl_view *line)
{
    struct sl_view token = sl_view_until(line, ' ');

    while (line->len > 0 && line->at[0] == ' ')
        *line = (struct sl_view){ line->at + 1, line->len - 1 };
    return token;
}

static bool is_valid_authority_name(struct sl_view name)
{
    for (size_t i = 0; i < name.len; i++)
        if (!(name.at[i] >= 'a' && name.at[i] <= 'z') &&
            !(name.at[i] >= '0' && name.at[i] <= '9') && name.at[i] != '-')
            return false;
    return name.len > 0 && name.len < SL_AUTHORITY_NAME_TEXT;
}

/* An unreadable certificate file only causes a warning. A system update may remove it, and that
 * must not block the other authorities or hide testimonies. */
static sl_rc load_root_certificate(struct sl *sl, const char *name, const char *path,
                                   struct sl_buf *roots, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(ROOTS_MAX);
    SL_AUTO_CLEAR(buf) pem = sl_buf_upto(ROOTS_MAX);
    struct sl_err cause = { 0 };

    if (sl_file_read(sl, path, _("root certificate of a timestamp authority"), &file, &cause) ==
            SL_OK &&
        sl_timestamp_copy_pem_certificates(sl_buf_view(&file), &pem, &cause) == SL_OK)
        return sl_buf_put(roots, sl_buf_view(&pem), err);
    sl_warn(sl, SL_CAUSE(&cause),
            _("the root certificate of timestamp authority '%s' is not used: %s"), name,
            cause.text);
    return SL_OK;
}

static sl_rc parse_authority_line(struct sl *sl, const char *home, struct sl_view line,
                                  struct sl_timestamps_authorities *list, struct sl_err *err)
{
    struct sl_timestamps_authority *authority = &list->at[list->count];
    char path[2 * SL_PATH_MAX];

    struct sl_view name = next_token(&line), url = next_token(&line), root = next_token(&line);
    if (!is_valid_authority_name(name) || url.len >= sizeof authority->url || url.len < 8 ||
        memcmp(url.at, "http", 4) != 0 || line.len > 0 || list->count == SL_AUTHORITIES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the file '%s' in this key folder has an invalid line\n"
                         "  each line must be: NAME URL [ROOT.pem]"),
                       FILE_NAME);
    (void)snprintf(authority->name, sizeof authority->name, "%.*s", (int)name.len,
                   (const char *)name.at);
    (void)snprintf(authority->url, sizeof authority->url, "%.*s", (int)url.len,
                   (const char *)url.at);
    list->count++;
    if (root.len == 0)
        return SL_OK;
    (void)snprintf(path, sizeof path, "%s%s%.*s", root.at[0] == '/' ? "" : home,
                   root.at[0] == '/' ? "" : "/", (int)root.len, (const char *)root.at);
    return load_root_certificate(sl, authority->name, path, &list->roots, err);
}

sl_rc sl_timestamps_read_authorities(struct sl *sl, const char *home,
                                     struct sl_timestamps_authorities *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_OUTPUT_MAX(FILE_MAX) + 4);
    struct sl_text_removed_chars removed;
    char path[SL_PATH_MAX + 32];
    bool exists = false;

    *ret = (struct sl_timestamps_authorities){ .roots = sl_buf_upto((size_t)SL_AUTHORITIES_MAX *
                                                                    ROOTS_MAX) };
    (void)snprintf(path, sizeof path, "%s/%s", home, FILE_NAME);
    SL_TRY(sl_path_exists(sl_context_os(sl), SL_OS_CWD, path, &exists, err));
    if (exists)
        SL_TRY(sl_file_read(sl, path, _("list of timestamp authorities"), &file, err));
    else
        SL_TRY(sl_buf_put(&file, sl_view_of(DEFAULT_AUTHORITIES), err));
    /* Normalise the text, because editors differ in encoding and line endings. */
    sl_rc rc = sl_text_normalise_prose(sl_buf_view(&file), &text, &removed, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the file '%s' in this key folder"), FILE_NAME);
    struct sl_view rest = sl_buf_view(&text);
    while (rest.len > 0) {
        struct sl_view line = sl_view_until(&rest, '\n');
        while (line.len > 0 && line.at[0] == ' ')
            (void)next_token(&line);
        if (line.len > 0 && line.at[0] != '#')
            SL_TRY(parse_authority_line(sl, home, line, ret, err));
    }
    return SL_OK;
}
