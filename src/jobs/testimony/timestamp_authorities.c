/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads this home's list of RFC 3161 timestamp authorities and their root certificates, or uses the
 * default list.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "testimony/timestamps.h"
#include "text/text.h"

#define FILE_NAME "authorities"
#define FILE_MAX  8192u
#define ROOTS_MAX 65536u

/* Four operators, of which any two suffice. safelight-testimony(1) names the root of each, and
 * Debian's ca-certificates has all of them. */
static const char USUAL[] = "digicert http://timestamp.digicert.com\n"
                            "sectigo http://timestamp.sectigo.com\n"
                            "globalsign http://timestamp.globalsign.com/tsa/r6advanced1\n"
                            "certum http://time.certum.pl\n";

void sl_authorities_clear(struct sl_authorities *a)
{
    sl_buf_clear(&a->roots);
    *a = (struct sl_authorities){ 0 };
}

/* The next word, and blanks behind it. */
static struct sl_view word(struct sl_view *line)
{
    struct sl_view w = sl_view_until(line, ' ');

    while (line->len > 0 && line->at[0] == ' ')
        *line = (struct sl_view){ line->at + 1, line->len - 1 };
    return w;
}

static bool is_name(struct sl_view name)
{
    for (size_t i = 0; i < name.len; i++)
        if (!(name.at[i] >= 'a' && name.at[i] <= 'z') &&
            !(name.at[i] >= '0' && name.at[i] <= '9') && name.at[i] != '-')
            return false;
    return name.len > 0 && name.len < SL_AUTHORITY_NAME;
}

/* A system update may remove the file. That must not block the other authorities, or hide texts. */
static sl_rc read_root(struct sl *sl, const char *name, const char *path, struct sl_buf *roots,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(ROOTS_MAX);
    SL_AUTO_CLEAR(buf) pem = sl_buf_upto(ROOTS_MAX);
    struct sl_err why = { 0 };

    if (sl_file_read(sl, path, _("root certificate of a timestamp authority"), &file, &why) ==
            SL_OK &&
        sl_stamp_roots_copy(sl_buf_view(&file), &pem, &why) == SL_OK)
        return sl_buf_put(roots, sl_buf_view(&pem), err);
    sl_tell(sl, SL_SAY_WARNING,
            _("the root certificate of timestamp authority '%s' is not used: %s"), name, why.text);
    return SL_OK;
}

static sl_rc read_line(struct sl *sl, const char *home, struct sl_view line,
                       struct sl_authorities *a, struct sl_err *err)
{
    struct sl_authority *one = &a->at[a->count];
    char path[2 * SL_PATH_MAX];

    struct sl_view name = word(&line), url = word(&line), root = word(&line);
    if (!is_name(name) || url.len >= sizeof one->url || url.len < 8 ||
        memcmp(url.at, "http", 4) != 0 || line.len > 0 || a->count == SL_AUTHORITIES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the file '%s' in this key folder has an invalid line\n"
                         "  each line must be: NAME URL [ROOT.pem]"),
                       FILE_NAME);
    (void)snprintf(one->name, sizeof one->name, "%.*s", (int)name.len, (const char *)name.at);
    (void)snprintf(one->url, sizeof one->url, "%.*s", (int)url.len, (const char *)url.at);
    a->count++;
    if (root.len == 0)
        return SL_OK;
    (void)snprintf(path, sizeof path, "%s%s%.*s", root.at[0] == '/' ? "" : home,
                   root.at[0] == '/' ? "" : "/", (int)root.len, (const char *)root.at);
    return read_root(sl, one->name, path, &a->roots, err);
}

sl_rc sl_authorities_read(struct sl *sl, const char *home, struct sl_authorities *ret,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_TEXT_ROOM(FILE_MAX) + 4);
    struct sl_text_taken taken;
    char path[SL_PATH_MAX + 32];
    struct stat st;

    *ret = (struct sl_authorities){ .roots = sl_buf_upto((size_t)SL_AUTHORITIES_MAX * ROOTS_MAX) };
    (void)snprintf(path, sizeof path, "%s/%s", home, FILE_NAME);
    if (sl_os_of(sl)->fstatat(sl_os_of(sl)->self, SL_OS_CWD, path, &st) == 0)
        SL_TRY(sl_file_read(sl, path, _("list of timestamp authorities"), &file, err));
    else
        SL_TRY(sl_buf_put(&file, sl_view_of(USUAL), err));
    sl_rc rc = sl_text_kept(sl_buf_view(&file), &text, &taken, err); /* as any editor saves it */
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading the file '%s' in this key folder"), FILE_NAME);
    struct sl_view rest = sl_buf_view(&text);
    while (rest.len > 0) {
        struct sl_view line = sl_view_until(&rest, '\n');
        while (line.len > 0 && line.at[0] == ' ')
            (void)word(&line);
        if (line.len > 0 && line.at[0] != '#')
            SL_TRY(read_line(sl, home, line, ret, err));
    }
    return SL_OK;
}
