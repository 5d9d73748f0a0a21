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
#include "base/io_error.h"
#include "base/limits.h"
#include "base/message.h"
#include "base/system_files.h"
#include "signing/letter.h"

#define FIRST_LINE        "# SAFELIGHT RELEASE 1\n"
/* Only the signatures of VOICE.txt are left out of the list. VOICE.txt itself is a listed file. */
#define SIGNERS_FILE_STEM "VOICE."

sl_rc sl_release_new(struct sl_release **ret, struct sl_err *err)
{
    struct sl_release *r = calloc(1, sizeof *r);

    SL_TRY(sl_check_alloc(r, err));
    *ret = r;
    return SL_OK;
}

void sl_release_free(struct sl_release *r)
{
    free(r);
}

bool sl_release_has_header(struct sl_view text)
{
    return sl_field_has_prefix(text, FIRST_LINE);
}

/* ---- Validating the file paths in a release ---- */

/* Returns whether `suffix` is a trustee's number followed by ".sig", such as "3.sig". */
static bool is_trustee_signature_suffix(const char *suffix)
{
    char expected[8];

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        (void)snprintf(expected, sizeof expected, "%u.sig", i);
        if (strcmp(suffix, expected) == 0)
            return true;
    }
    return false;
}

bool sl_release_is_metadata_path(const char *path)
{
    static const char *const texts[] = { "RELEASE.", "WITHDRAWAL.", "OBJECTION." };

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        size_t len = strlen(texts[i]);
        if (strncmp(path, texts[i], len) == 0)
            return strcmp(path + len, "txt") == 0 || is_trustee_signature_suffix(path + len);
    }
    return strncmp(path, SIGNERS_FILE_STEM, strlen(SIGNERS_FILE_STEM)) == 0 &&
           is_trustee_signature_suffix(path + strlen(SIGNERS_FILE_STEM));
}

bool sl_release_is_ignored_path(const char *path)
{
    return sl_release_is_metadata_path(path) || sl_system_files_match_path(path);
}

/* In a release, the extension ".sig" is reserved for signatures (RELEASE-1). */
static bool has_sig_extension(const char *path)
{
    size_t len = strlen(path);

    return len > 4 && strcmp(path + len - 4, ".sig") == 0;
}

static bool is_portable_name_char(uint8_t c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
           c == '_' || c == '-';
}

/* Allows only names that every file system, every operating system and `sha256sum -c` accept
 * unchanged (RELEASE-1). */
sl_rc sl_release_check_portable_path(struct sl_view path, struct sl_err *err)
{
    char printable[SL_ESCAPED_BYTES(SL_RELEASE_PATH_MAX)];
    struct sl_view rest = path;

    (void)sl_message_escape(path, printable, sizeof printable);
    if (path.len == 0 || path.len > SL_RELEASE_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("a file's path must have 1 to %u bytes: '%s'"),
                       SL_RELEASE_PATH_MAX, printable);
    if (path.at[path.len - 1] == '/')
        return sl_fail(err, SL_E_USAGE, _("'%s' is not the path of a file"), printable);
    while (rest.len > 0) {
        struct sl_view name = sl_view_until(&rest, '/');
        bool portable = name.len > 0 && name.at[0] != '.' && name.at[0] != '-';
        for (size_t i = 0; i < name.len; i++)
            portable = portable && is_portable_name_char(name.at[i]);
        if (!portable)
            return sl_fail_as(
                err, SL_E_USAGE, SL_TAG("release-file-name", .file = printable),
                _("'%s' cannot be released under this name\n"
                  "  use only letters from a to z, digits, '.', '_' and '-', and do not "
                  "begin with '.' or '-'"),
                printable);
    }
    return SL_OK;
}

static int ascii_to_lower(char c)
{
    return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c;
}

/* Returns whether both paths can exist on any file system: their first different component differs
 * by more than case, and neither path is a parent folder of the other. */
static bool paths_can_coexist(const char *a, const char *b)
{
    size_t i = 0;

    while (a[i] != '\0' && a[i] == b[i])
        i++;
    while (a[i] != '\0' && a[i] != '/' && ascii_to_lower(a[i]) == ascii_to_lower(b[i]))
        i++;
    return !((a[i] == '\0' || a[i] == '/') && (b[i] == '\0' || b[i] == '/'));
}

static sl_rc validate_file_list(const struct sl_release *r, struct sl_err *err)
{
    if (r->file_count < 1 || r->file_count > SL_RELEASE_FILES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("a release must have 1 to %u files, but this one has %zu"),
                       SL_RELEASE_FILES_MAX, r->file_count);
    for (size_t i = 0; i < r->file_count; i++) {
        const char *path = r->files[i].path;
        SL_TRY(sl_release_check_portable_path(sl_view_of(path), err));
        if (has_sig_extension(path) && !sl_release_is_metadata_path(path))
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("release-file-name", .file = path),
                              _("'%s' ends in .sig, which is reserved for signatures in a release: "
                                "rename it or remove it"),
                              path);
        if (sl_release_is_metadata_path(path) || !paths_can_coexist("RELEASE.txt", path))
            return sl_fail(err, SL_E_USAGE,
                           _("the name '%s' is reserved in a release of a film: rename that file"),
                           path);
        if (i > 0 && strcmp(r->files[i - 1].path, path) >= 0)
            return sl_fail(err, SL_E_USAGE,
                           _("'%s' is out of order in the release's sorted list of files"), path);
        for (size_t k = 0; k < i; k++)
            if (!paths_can_coexist(r->files[k].path, path))
                return sl_fail(
                    err, SL_E_USAGE,
                    _("'%s' and '%s' count as the same name on some disks: rename one of them"),
                    r->files[k].path, path);
    }
    return SL_OK;
}

const struct sl_release_file *sl_release_find_file(const struct sl_release *r, const char *path)
{
    for (size_t i = 0; i < r->file_count; i++)
        if (strcmp(r->files[i].path, path) == 0)
            return &r->files[i];
    return NULL;
}

/* ---- Writing RELEASE.txt ---- */

static bool is_iso_date(const char *text)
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

static sl_rc write_header_fields(const struct sl_release *r, struct sl_buf *out, struct sl_err *err)
{
    char count[24];

    SL_TRY(sl_buf_put(out, sl_view_of(FIRST_LINE), err));
    SL_TRY(sl_field_write("film", r->film, SL_RELEASE_VALUE_MAX, out, err));
    SL_TRY(sl_field_write("cut", r->cut, SL_RELEASE_VALUE_MAX, out, err));
    if (r->not_before[0] != '\0') {
        if (!is_iso_date(r->not_before))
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
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    char line[2 * SL_SHA256_BYTES + SL_RELEASE_PATH_MAX + 8];

    SL_TRY(validate_file_list(r, err));
    SL_TRY(write_header_fields(r, &text, err));
    for (size_t i = 0; i < r->file_count && text.len <= SL_LETTER_MAX; i++) {
        const struct sl_release_file *f = &r->files[i];
        sl_hex_encode((struct sl_view){ f->sha256, sizeof f->sha256 }, line);
        int len = snprintf(line + 64, sizeof line - 64, "  %s\n", f->path);
        SL_TRY(sl_buf_put(&text, (struct sl_view){ (const uint8_t *)line, 64 + (size_t)len }, err));
    }
    if (text.len > SL_LETTER_MAX) /* A signed text may have at most 49152 bytes (TEXT-1). */
        return sl_fail(err, SL_E_USAGE,
                       _("the list of these files is longer than %u bytes: use shorter names, or "
                         "pack many files into one archive"),
                       SL_LETTER_MAX);
    return sl_buf_put(out, sl_buf_view(&text), err);
}

/* ---- Parsing RELEASE.txt ---- */

static bool parse_file_lines(struct sl_view in, struct sl_release *r)
{
    while (in.len > 0) {
        struct sl_view line = sl_view_until(&in, '\n');
        struct sl_release_file *f = &r->files[r->file_count];
        if (r->file_count == SL_RELEASE_FILES_MAX || line.len < 66 ||
            line.len - 66 > SL_RELEASE_PATH_MAX || memchr(line.at, '\0', line.len) != NULL ||
            !sl_hex_decode((struct sl_view){ line.at, 64 }, f->sha256, sizeof f->sha256))
            return false;
        memcpy(f->path, line.at + 66, line.len - 66);
        f->path[line.len - 66] = '\0';
        r->file_count++;
    }
    return true;
}

static bool parse_release_text(struct sl_view in, struct sl_release *r)
{
    char count[24];

    (void)sl_view_until(&in, '\n');
    if (!sl_field_parse(&in, "film", r->film, SL_RELEASE_VALUE_MAX) ||
        !sl_field_parse(&in, "cut", r->cut, SL_RELEASE_VALUE_MAX))
        return false;
    (void)sl_field_parse(&in, "not before", r->not_before, sizeof r->not_before - 1);
    while (r->contact_count < SL_RELEASE_CONTACTS_MAX &&
           sl_field_parse(&in, "contact", r->contacts[r->contact_count], SL_RELEASE_VALUE_MAX))
        r->contact_count++;
    return sl_field_parse(&in, "files", count, sizeof count - 1) && parse_file_lines(in, r);
}

sl_rc sl_release_read(struct sl_view in, struct sl_release *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) reencoded = sl_buf_upto(SL_LETTER_MAX);
    SL_AUTO_FREE(release) *r = NULL;

    if (!sl_release_has_header(in))
        return sl_fail(
            err, SL_E_USAGE,
            _("this is not the release of a film: its first line is not that of a RELEASE.txt"));
    SL_TRY(sl_release_new(&r, err));
    const sl_rc rc = parse_release_text(in, r) ? sl_release_write(r, &reencoded, err) : SL_E_USAGE;
    SL_TRY(sl_only_io_error(rc));
    /* The text must be byte for byte what the writer produces from its values (RELEASE-4). */
    if (rc != SL_OK || !sl_field_equal(sl_buf_view(&reencoded), in))
        return sl_fail(
            err, SL_E_USAGE,
            _("this film's RELEASE.txt is not valid: it is not exactly as Safelight writes it"));
    *ret = *r;
    return SL_OK;
}
