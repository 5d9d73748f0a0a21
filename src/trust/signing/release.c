/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses RELEASE.txt, the list of a released film's files and their hashes, and
 * validates the paths in it.
 */
#include "signing/release.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/limits.h"
#include "base/message.h"
#include "base/system_files.h"
#include "signing/letter.h"

#define FIRST "# SAFELIGHT RELEASE 1\n"
#define VOICE "VOICE." /* the text itself is one of the files */

sl_rc sl_release_new(struct sl_release **ret, struct sl_err *err)
{
    struct sl_release *r = calloc(1, sizeof *r);

    SL_TRY(sl_have(r, err));
    *ret = r;
    return SL_OK;
}

void sl_release_free(struct sl_release *r)
{
    free(r);
}

bool sl_release_is(struct sl_view text)
{
    return sl_field_begins(text, FIRST);
}

/* ---- paths ---- */

/* "3.sig": that of one trustee. */
static bool is_signature(const char *end)
{
    char want[8];

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        (void)snprintf(want, sizeof want, "%u.sig", i);
        if (strcmp(end, want) == 0)
            return true;
    }
    return false;
}

bool sl_release_is_about(const char *path)
{
    static const char *const texts[] = { "RELEASE.", "WITHDRAWAL.", "OBJECTION." };

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        size_t len = strlen(texts[i]);
        if (strncmp(path, texts[i], len) == 0)
            return strcmp(path + len, "txt") == 0 || is_signature(path + len);
    }
    return strncmp(path, VOICE, strlen(VOICE)) == 0 && is_signature(path + strlen(VOICE));
}

bool sl_release_passes_over(const char *path)
{
    return sl_release_is_about(path) || sl_systems_own(path);
}

/* RELEASE-1: no list names one, so that earlier versions read it, which took each for theirs. */
static bool ends_as_signature(const char *path)
{
    size_t len = strlen(path);

    return len > 4 && strcmp(path + len - 4, ".sig") == 0;
}

static bool is_plain(uint8_t c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
           c == '_' || c == '-';
}

/* RELEASE-1: names that every disk, every system and `sha256sum -c` take as they are. */
sl_rc sl_release_path_check(struct sl_view path, struct sl_err *err)
{
    char shown[SL_PLAIN_BYTES(SL_RELEASE_PATH_MAX)];
    struct sl_view rest = path;

    (void)sl_plain(path, shown, sizeof shown);
    if (path.len == 0 || path.len > SL_RELEASE_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("a file's path must have 1 to %u bytes: '%s'"),
                       SL_RELEASE_PATH_MAX, shown);
    if (path.at[path.len - 1] == '/')
        return sl_fail(err, SL_E_USAGE, _("'%s' is not the path of a file"), shown);
    while (rest.len > 0) {
        struct sl_view name = sl_view_until(&rest, '/');
        bool plain = name.len > 0 && name.at[0] != '.' && name.at[0] != '-';
        for (size_t i = 0; i < name.len; i++)
            plain = plain && is_plain(name.at[i]);
        if (!plain)
            return sl_fail(err, SL_E_USAGE,
                           _("'%s' cannot be released under this name\n"
                             "  use only letters from a to z, digits, '.', '_' and '-', and do not "
                             "begin with '.' or '-'"),
                           shown);
    }
    return SL_OK;
}

static int small(char c)
{
    return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c;
}

/* The two lie on one disk of any kind: where their paths part, they do so by more than case, and
 * none is a folder of the other. */
static bool lie_apart(const char *a, const char *b)
{
    size_t i = 0;

    while (a[i] != '\0' && a[i] == b[i])
        i++;
    while (a[i] != '\0' && a[i] != '/' && small(a[i]) == small(b[i]))
        i++;
    return !((a[i] == '\0' || a[i] == '/') && (b[i] == '\0' || b[i] == '/'));
}

static sl_rc judge_files(const struct sl_release *r, struct sl_err *err)
{
    if (r->file_count < 1 || r->file_count > SL_RELEASE_FILES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("a release must have 1 to %u files, but this one has %zu"),
                       SL_RELEASE_FILES_MAX, r->file_count);
    for (size_t i = 0; i < r->file_count; i++) {
        const char *path = r->files[i].path;
        SL_TRY(sl_release_path_check(sl_view_of(path), err));
        if (ends_as_signature(path) && !sl_release_is_about(path))
            return sl_fail(err, SL_E_USAGE,
                           _("'%s' ends in .sig, which is reserved for signatures in a release: "
                             "rename it or remove it"),
                           path);
        if (sl_release_is_about(path) || !lie_apart("RELEASE.txt", path))
            return sl_fail(err, SL_E_USAGE,
                           _("the name '%s' is reserved in a release of a film: rename that file"),
                           path);
        if (i > 0 && strcmp(r->files[i - 1].path, path) >= 0)
            return sl_fail(err, SL_E_USAGE,
                           _("'%s' is out of order in the release's sorted list of files"), path);
        for (size_t k = 0; k < i; k++)
            if (!lie_apart(r->files[k].path, path))
                return sl_fail(
                    err, SL_E_USAGE,
                    _("'%s' and '%s' count as the same name on some disks: rename one of them"),
                    r->files[k].path, path);
    }
    return SL_OK;
}

const struct sl_release_file *sl_release_find(const struct sl_release *r, const char *path)
{
    for (size_t i = 0; i < r->file_count; i++)
        if (strcmp(r->files[i].path, path) == 0)
            return &r->files[i];
    return NULL;
}

/* ---- writing ---- */

static bool is_date(const char *text)
{
    static const char form[] = "0000-00-00";

    if (strlen(text) != sizeof form - 1)
        return false;
    for (size_t i = 0; i < sizeof form - 1; i++)
        if (form[i] == '0' ? text[i] < '0' || text[i] > '9' : text[i] != form[i])
            return false;
    int month = (text[5] - '0') * 10 + text[6] - '0', day = (text[8] - '0') * 10 + text[9] - '0';
    return month >= 1 && month <= 12 && day >= 1 && day <= 31;
}

static sl_rc write_fields(const struct sl_release *r, struct sl_buf *out, struct sl_err *err)
{
    char count[24];

    SL_TRY(sl_buf_put(out, sl_view_of(FIRST), err));
    SL_TRY(sl_field_write("film", r->film, SL_RELEASE_VALUE_MAX, out, err));
    SL_TRY(sl_field_write("cut", r->cut, SL_RELEASE_VALUE_MAX, out, err));
    if (r->not_before[0] != '\0') {
        if (!is_date(r->not_before))
            return sl_fail(err, SL_E_USAGE, _("write the date in this form: 2027-05-14"));
        SL_TRY(sl_field_write("not before", r->not_before, SL_RELEASE_VALUE_MAX, out, err));
    }
    for (size_t i = 0; i < r->contact_count && i < SL_RELEASE_CONTACTS_MAX; i++)
        SL_TRY(sl_field_write("contact", r->contacts[i], SL_RELEASE_VALUE_MAX, out, err));
    (void)snprintf(count, sizeof count, "%zu", r->file_count);
    return sl_field_write("files", count, SL_RELEASE_VALUE_MAX, out, err);
}

sl_rc sl_release_write(const struct sl_release *r, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_ROOM);
    char line[2 * SL_SHA256_BYTES + SL_RELEASE_PATH_MAX + 8];

    SL_TRY(judge_files(r, err));
    SL_TRY(write_fields(r, &text, err));
    for (size_t i = 0; i < r->file_count && text.len <= SL_LETTER_MAX; i++) {
        const struct sl_release_file *f = &r->files[i];
        sl_hex_write((struct sl_view){ f->sha256, sizeof f->sha256 }, line);
        int len = snprintf(line + 64, sizeof line - 64, "  %s\n", f->path);
        SL_TRY(sl_buf_put(&text, (struct sl_view){ (const uint8_t *)line, 64 + (size_t)len }, err));
    }
    if (text.len > SL_LETTER_MAX) /* TEXT-1 */
        return sl_fail(err, SL_E_USAGE,
                       _("the list of these files is longer than %u bytes: use shorter names, or "
                         "pack many files into one archive"),
                       SL_LETTER_MAX);
    return sl_buf_put(out, sl_buf_view(&text), err);
}

/* ---- reading ---- */

static bool read_files(struct sl_view in, struct sl_release *r)
{
    while (in.len > 0) {
        struct sl_view line = sl_view_until(&in, '\n');
        struct sl_release_file *f = &r->files[r->file_count];
        if (r->file_count == SL_RELEASE_FILES_MAX || line.len < 66 ||
            line.len - 66 > SL_RELEASE_PATH_MAX || memchr(line.at, '\0', line.len) != NULL ||
            !sl_hex_read((struct sl_view){ line.at, 64 }, f->sha256, sizeof f->sha256))
            return false;
        memcpy(f->path, line.at + 66, line.len - 66);
        f->path[line.len - 66] = '\0';
        r->file_count++;
    }
    return true;
}

static bool read_all(struct sl_view in, struct sl_release *r)
{
    char count[24];

    (void)sl_view_until(&in, '\n');
    if (!sl_field_take(&in, "film", r->film, SL_RELEASE_VALUE_MAX) ||
        !sl_field_take(&in, "cut", r->cut, SL_RELEASE_VALUE_MAX))
        return false;
    (void)sl_field_take(&in, "not before", r->not_before, sizeof r->not_before - 1);
    while (r->contact_count < SL_RELEASE_CONTACTS_MAX &&
           sl_field_take(&in, "contact", r->contacts[r->contact_count], SL_RELEASE_VALUE_MAX))
        r->contact_count++;
    return sl_field_take(&in, "files", count, sizeof count - 1) && read_files(in, r);
}

sl_rc sl_release_read(struct sl_view in, struct sl_release *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_LETTER_MAX);
    SL_AUTO_FREE(release) *r = NULL;

    if (!sl_release_is(in))
        return sl_fail(
            err, SL_E_USAGE,
            _("this is not the release of a film: its first line is not that of a RELEASE.txt"));
    SL_TRY(sl_release_new(&r, err));
    if (!read_all(in, r) || sl_release_write(r, &again, NULL) != SL_OK ||
        !sl_field_same(sl_buf_view(&again), in)) /* RELEASE-4 */
        return sl_fail(
            err, SL_E_USAGE,
            _("this film's RELEASE.txt is not valid: it is not exactly as Safelight writes it"));
    *ret = *r;
    return SL_OK;
}
