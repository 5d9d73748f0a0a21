/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and writes the small files that people exchange: armoured texts, contact files, and
 * age-encrypted invitations and keys. Also has helpers for paths.
 */
#include "user_files/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/amount.h"
#include "base/fields.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "base/user_paths.h"
#include "base/windows_paths.h"
#include "crypto/armor.h"
#include "crypto/verification_code.h"
#include "format/field_writer.h"
#include "text/age_scan.h"
#include "user_files/stream.h"

#define READ_CHUNK_BYTES 4096u
/* generous bound on the size of an age file's header, nonce and tags */
#define AGE_OVERHEAD_MAX ((size_t)4096)

/* ---- Reading files ---- */

sl_rc sl_file_read(struct sl *sl, const char *path, const char *file_description,
                   struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    uint8_t chunk[READ_CHUNK_BYTES];
    size_t got = 1;
    sl_rc rc = SL_OK;

    SL_TRY(sl_stream_in_open(sl, path, &in, err));
    while (rc == SL_OK && got > 0) {
        rc = sl_stream_in_read(sl, &in, chunk, sizeof chunk, &got, err);
        if (rc == SL_OK && got > ret->limit - ret->len)
            rc = sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"),
                            _("'%s' is too large: %zu bytes is the limit for any %s"),
                            in.display_name.text, ret->limit, file_description);
        else if (rc == SL_OK)
            rc = sl_buf_put(ret, (struct sl_view){ chunk, got }, err);
    }
    sl_wipe(chunk, sizeof chunk);
    return rc;
}

sl_rc sl_file_read_secret(struct sl *sl, const char *path, size_t max, struct sl_secret **ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;

    SL_TRY(sl_secret_new_zeroed(max, &buffer, err));
    struct sl_buf content = sl_buf_fixed(sl_secret_fill(buffer), max);
    SL_TRY(sl_file_read(sl, path, _("file of this kind"), &content, err));
    if (content.len == 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("empty"), _("'%s' is empty"),
                          sl_printable(path).text);
    return sl_secret_copy(sl_buf_view(&content), ret, err);
}

/* ---- Writing files ---- */

/* Files that people exchange are never overwritten. Their commands have no --force option, so the
 * message suggests only another name. */
static sl_rc init_new_output(struct sl *sl, const char *path, struct sl_stream_out *out,
                             struct sl_err *err)
{
    sl_rc rc = sl_stream_out_prepare(sl, path, false, out, err);

    if (rc == SL_E_USAGE && out->exists)
        return sl_fail_as(err, rc, SL_TAG("file-exists", .file = out->display_name.text),
                          _("'%s' already exists and will not be overwritten\n"
                            "  choose another file name"),
                          out->display_name.text);
    return rc;
}

sl_rc sl_file_must_be_new(struct sl *sl, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_out) out = { .fd = -1 };

    SL_TRY(init_new_output(sl, path, &out, err));
    if (!out.uses_part_file)
        return SL_OK;
    SL_AUTO_FD folder = { out.os, sl_stream_open_parent_dir(out.os, path) };
    return folder.fd >= 0 ? SL_OK
                          : sl_fail_errno(err, _("cannot write '%s': its folder cannot be opened"),
                                          sl_printable(path).text);
}

static sl_rc write_new_file(struct sl *sl, const char *path, bool private, struct sl_view bytes,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_out) out = { .fd = -1 };

    SL_TRY(init_new_output(sl, path, &out, err));
    out.private = private;
    SL_TRY(sl_stream_out_open(sl, &out, err));
    SL_TRY(sl_stream_out_write(sl, &out, bytes, err));
    return sl_stream_out_commit(&out, err);
}

sl_rc sl_file_write_new(struct sl *sl, const char *path, struct sl_view bytes, struct sl_err *err)
{
    return write_new_file(sl, path, false, bytes, err);
}

sl_rc sl_file_write_private(struct sl *sl, const char *path, struct sl_view bytes,
                            struct sl_err *err)
{
    return write_new_file(sl, path, true, bytes, err);
}

/* ---- Reading and writing ASCII-armoured text files ---- */

/* A reply may quote somebody else's contact file, so the first one could be the wrong person's.
 * A damaged one counts too, because it may be the one that the user means. */
static sl_rc check_only_contact(const char *path, struct sl_view message, struct sl_view first,
                                struct sl_err *err)
{
    for (size_t i = 1;; i++) {
        SL_AUTO_CLEAR(buf) other = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_file_decode_nth_armored_text(path, message, SL_ARMOR_TEXT_CONTACT, i,
                                                         &other, &cause);
        if (rc == SL_E_MISSING)
            return SL_OK;
        if (rc != SL_OK)
            return sl_fail_from(err, rc, &cause);
        if (!sl_field_equal(first, sl_buf_view(&other)))
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-has-several"),
                              _("'%s' has several different contact files in it\n"
                                "  save the one that you mean as a file of its own"),
                              sl_printable(path).text);
    }
}

sl_rc sl_file_read_armored(struct sl *sl, const char *path, enum sl_armor_text_kind kind,
                           struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) message = { 0 };

    const enum sl_incoming_item wanted =
        kind == SL_ARMOR_TEXT_CONTACT ? SL_INCOMING_CONTACT : SL_INCOMING_ANY;
    SL_TRY(sl_incoming_read(sl, path, wanted, 0, &message, err));
    SL_TRY(sl_file_decode_nth_armored_text(path, message.bytes, kind, 0, ret, err));
    return kind == SL_ARMOR_TEXT_CONTACT
               ? check_only_contact(path, message.bytes, sl_buf_view(ret), err)
               : SL_OK;
}

sl_rc sl_file_decode_nth_armored_text(const char *path, struct sl_view message,
                                      enum sl_armor_text_kind kind, size_t index,
                                      struct sl_buf *ret, struct sl_err *err)
{
    sl_rc rc = sl_armor_text_extract(kind, message, index, ret, err);

    if (rc == SL_OK || (rc == SL_E_MISSING && index > 0))
        return rc;
    /* People copy these texts by hand, so damage does not indicate failing storage. The user must
     * obtain the text again. */
    if (rc == SL_E_BROKEN || rc == SL_E_MISSING)
        rc = SL_E_USAGE;
    return sl_note(err, rc, _("reading '%s'"), sl_printable(path).text);
}

sl_rc sl_file_write_armored(struct sl *sl, const char *path, enum sl_armor_text_kind kind,
                            struct sl_view bytes, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    SL_TRY(sl_armor_text_write(kind, bytes, &text, err));
    return sl_file_write_new(sl, path, sl_buf_view(&text), err);
}

/* ---- Reading contact files, and deriving aliases and paths from them ---- */

/* Returns the file's name without its extension. The result is empty if that is not a valid alias,
 * or if a browser or a mail program chose it. */
static struct sl_view alias_of_path(const char *path)
{
    static const char *const prefixes[] = { "safelight-card", "safelight-contact" };
    static const char *const mail_extensions[] = { ".eml", ".emlx", ".mbox" };
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    const size_t len = dot != NULL && dot != name ? (size_t)(dot - name) : strlen(name);
    const struct sl_view stem = { (const uint8_t *)name, len };
    bool usable = sl_alias_check(stem, "", NULL) == SL_OK;

    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        usable = usable && strncasecmp(name, prefixes[i], strlen(prefixes[i])) != 0;
    for (size_t i = 0; i < sizeof mail_extensions / sizeof *mail_extensions; i++)
        usable = usable && strcasecmp(name + len, mail_extensions[i]) != 0;
    return usable ? stem : sl_view_of("");
}

/* "Ana Maria" becomes "Ana-Maria", which is valid as an alias and as a file name on a USB stick. */
static void hyphenate_name_as_alias(const char *name, char ret[SL_ALIAS_MAX + 1])
{
    size_t len = 0;

    for (; *name != '\0' && len < SL_ALIAS_MAX; name++) {
        if (strchr("/ ~=,.-<>:\"|?*", *name) == NULL)
            ret[len++] = *name;
        else if (len > 0 && ret[len - 1] != '-')
            ret[len++] = '-';
    }
    ret[len > 0 && ret[len - 1] == '-' ? len - 1 : len] = '\0';
}

static sl_rc validate_contact_alias(struct sl_view alias, const char *path, struct sl_err *err)
{
    return sl_note(err, sl_alias_check(alias, _("person"), err),
                   _("choosing a name for the person in '%s' (give one as ALIAS=FILE)"),
                   sl_printable(path).text);
}

/* Splits "ana=cards/a.card" or "cards/ana.card". The text before the first '=' is the alias if it
 * has no '/'. The alias stays empty if it has to come from the file's content. */
static sl_rc parse_contact_argument(const char *spec, struct sl_contact_file *ret,
                                    struct sl_err *err)
{
    const char *equals = strchr(spec, '='), *slash = strchr(spec, '/');
    const bool given = equals != NULL && equals != spec && (slash == NULL || equals < slash);
    const char *path = given ? equals + 1 : spec;
    struct sl_view alias = alias_of_path(path);

    if (path[0] == '\0' || strlen(path) > SL_PATH_MAX)
        return sl_fail(
            err, SL_E_USAGE,
            _("give a contact file as FILE, or as ALIAS=FILE to choose the person's name"));
    ret->ignore_file_name = alias.len == 0 && !given;
    if (given) {
        alias = (struct sl_view){ (const uint8_t *)spec, (size_t)(equals - spec) };
        SL_TRY(validate_contact_alias(alias, path, err));
    }
    (void)snprintf(ret->alias, sizeof ret->alias, "%.*s", (int)alias.len, (const char *)alias.at);
    (void)snprintf(ret->path, sizeof ret->path, "%s", path);
    return SL_OK;
}

sl_rc sl_file_read_contact(struct sl *sl, const char *spec, struct sl_contact_file *ret,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    *ret = (struct sl_contact_file){ 0 };
    SL_TRY(parse_contact_argument(spec, ret, err));
    SL_TRY(sl_file_read_armored(sl, ret->path, SL_ARMOR_TEXT_CONTACT, &bytes, err));
    sl_rc rc = sl_contact_file_parse(sl_buf_view(&bytes), &ret->contact, err);
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading the contact file '%s'"),
                       sl_printable(ret->path).text);
    sl_verification_code_compute("card", sl_buf_view(&bytes), ret->code);
    if (ret->alias[0] == '\0')
        hyphenate_name_as_alias(ret->contact.name, ret->alias);
    return validate_contact_alias(sl_view_of(ret->alias), ret->path, err);
}

sl_rc sl_file_path_from_contact(struct sl *sl, const struct sl_contact_file *c, const char *folder,
                                const char *extension, char *ret, size_t capacity,
                                struct sl_err *err)
{
    const char *slash = strrchr(c->path, '/');
    const char *base = slash != NULL ? slash + 1 : c->path;
    char alias[SL_NAME_MAX + 1];

    /* If the alias must be escaped for Windows, no message is needed, because the caller shows the
     * resulting path. */
    (void)sl_windows_escape_name(sl->os, c->alias, alias);
    const char *name = c->ignore_file_name ? alias : base;
    size_t stem = strlen(name), suffix_len = strlen(".card");
    int len = 0;

    if (stem > suffix_len && strcmp(name + stem - suffix_len, ".card") == 0)
        stem -= suffix_len;
    if (folder != NULL)
        len = snprintf(ret, capacity, "%s/%.*s%s", folder, (int)stem, name, extension);
    else
        len = snprintf(ret, capacity, "%.*s%.*s%s", (int)(base - c->path), c->path, (int)stem, name,
                       extension);
    if (len < 0 || (size_t)len >= capacity)
        return sl_fail(err, SL_E_USAGE, _("the path of an invitation is too long"));
    return SL_OK;
}

/* ---- Encrypting and decrypting small age files; path helpers ---- */

sl_rc sl_file_encrypt_armored(struct sl_view secret, const struct sl_age_recipient *to,
                              struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(secret.len + secret.len / 1024 + AGE_OVERHEAD_MAX);
    struct sl_armor_writer armor = { 0 };

    *ret = sl_buf_upto(2 * secret.len + 4 * AGE_OVERHEAD_MAX);
    SL_TRY(sl_age_encrypt(to, 1, secret, &encrypted, err));
    SL_TRY(sl_armor_write(&armor, sl_buf_view(&encrypted), ret, err));
    return sl_armor_write_finish(&armor, ret, err);
}

/* A message may contain several age files. Decrypts the first one that is encrypted to this
 * identity. */
static sl_rc decrypt_first_matching_age_file(struct sl_view message,
                                             struct sl_age_identity *identity,
                                             struct sl_secret **ret, struct sl_err *err)
{
    struct sl_age_identity *const identities[] = { identity };
    SL_AUTO_CLEAR(age_scan) scan = { 0 };
    sl_rc rc = SL_E_REFUSED;

    SL_TRY(sl_age_scan_list(message, &scan, err));
    if (scan.count == 0) /* The age reader says what is wrong with it. */
        return sl_age_decrypt_to_secret(message, identities, 1, ret, err);
    /* A clip that is attached beside an invitation is encrypted to the same person. */
    const bool armored = sl_age_scan_first_armored(&scan) != NULL;
    for (size_t i = 0; i < scan.count && rc == SL_E_REFUSED; i++) {
        if (scan.files[i].armored != armored)
            continue;
        SL_TRY(sl_age_scan_check(&scan.files[i], err));
        rc = sl_age_decrypt_to_secret(scan.files[i].bytes, identities, 1, ret, err);
    }
    return rc;
}

sl_rc sl_file_read_encrypted(struct sl *sl, const char *path, struct sl_incoming *file,
                             struct sl_age_identity *identity, size_t max, struct sl_secret **ret,
                             struct sl_err *err)
{
    if (file->bytes.len == 0)
        SL_TRY(sl_incoming_read(sl, path, SL_INCOMING_ARMORED_AGE, 0, file, err));
    if (file->bytes.len == 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("empty"), _("'%s' is empty"),
                          sl_printable(path).text);
    SL_TRY(decrypt_first_matching_age_file(file->bytes, identity, ret, err));
    if (sl_secret_expose(*ret).len > max)
        return sl_fail(err, SL_E_BROKEN, _("the content of '%s' is too large"),
                       sl_printable(path).text);
    return SL_OK;
}

sl_rc sl_file_extract_encrypted_identity(struct sl_view file, struct sl_buf *ret,
                                         struct sl_err *err)
{
    SL_AUTO_CLEAR(age_scan) scan = { 0 };

    SL_TRY(sl_age_scan_list(file, &scan, err));
    const struct sl_age_scan_file *first = sl_age_scan_first_armored(&scan);
    if (first == NULL || !first->needs_passphrase)
        return SL_OK;
    SL_TRY(sl_age_scan_check(first, err));
    *ret = sl_buf_upto(first->bytes.len);
    return sl_buf_put(ret, first->bytes, err);
}

/* Replaces *at with the folder at `path`. It is closed if this user can reach no such folder. */
static sl_rc enter_folder(struct sl_fd *at, int dir, const char *path, struct stat *st,
                          struct sl_err *err)
{
    const struct sl_os *os = at->os;
    const int fd = os->open(os->self, dir, path, O_PATH | O_DIRECTORY, 0, 0);
    sl_rc rc = SL_OK;

    if (fd >= 0 ? os->fstat(os->self, fd, st) != 0
                : errno != EACCES && !sl_errno_means_absent(errno))
        rc = sl_fail_errno(err, _("cannot examine '%s'"), sl_printable(path).text);
    sl_fd_clear(at);
    *at = (struct sl_fd){ os, fd };
    return rc;
}

sl_rc sl_file_is_within_folder(const struct sl_os *os, const char *folder, const char *outer,
                               bool *ret, struct sl_err *err)
{
    SL_AUTO_FD top = { os, -1 };
    SL_AUTO_FD at = { os, -1 };
    struct stat outer_stat = { 0 }, current = { 0 }, child = { 0 };

    *ret = false;
    SL_TRY(enter_folder(&top, SL_OS_CWD, outer, &outer_stat, err));
    SL_TRY(enter_folder(&at, SL_OS_CWD, folder, &current, err));
    while (top.fd >= 0 && at.fd >= 0) {
        *ret = current.st_dev == outer_stat.st_dev && current.st_ino == outer_stat.st_ino;
        /* The parent of "/" is "/". */
        if (*ret || (current.st_dev == child.st_dev && current.st_ino == child.st_ino))
            break;
        child = current;
        SL_TRY(enter_folder(&at, at.fd, "..", &current, err));
    }
    return SL_OK;
}

sl_rc sl_file_absolute_path(struct sl *sl, const char *path, char *ret, size_t capacity,
                            struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);

    if (path[0] == '/' && strlen(path) < capacity) {
        (void)snprintf(ret, capacity, "%s", path);
        return SL_OK;
    }
    if (path[0] == '/' || !sl_user_path_resolve(os, path, ret, capacity))
        return sl_fail(err, SL_E_USAGE,
                       _("cannot determine the full path of '%s'\n"
                         "  give the folder as a path that begins with /"),
                       sl_printable(path).text);
    return SL_OK;
}

/* Returns the last name of a path, which may end with slashes. */
static struct sl_view last_name_of(const char *path)
{
    size_t end = strlen(path), start = 0;

    while (end > 0 && path[end - 1] == '/')
        end--;
    for (start = end; start > 0 && path[start - 1] != '/';)
        start--;
    return (struct sl_view){ (const uint8_t *)path + start, end - start };
}

sl_rc sl_file_last_name(struct sl *sl, const char *path, char *ret, size_t capacity,
                        struct sl_err *err)
{
    char full[SL_PATH_MAX + 1];
    struct sl_view name = last_name_of(path);

    if ((sl_view_is(name, ".") || sl_view_is(name, "..")) &&
        sl_user_path_resolve(sl_context_os(sl), path, full, sizeof full))
        name = last_name_of(full);
    if (name.len == 0 || name.len >= capacity || sl_view_is(name, ".") || sl_view_is(name, ".."))
        return sl_fail(err, SL_E_USAGE, _("'%s' does not end with the name of a file or folder"),
                       sl_printable(path).text);
    (void)snprintf(ret, capacity, "%.*s", (int)name.len, (const char *)name.at);
    return SL_OK;
}

void sl_file_parent_folder(const char *path, char ret[SL_PATH_MAX + 1])
{
    const struct sl_view name = last_name_of(path);
    const int len = (int)((const char *)name.at - path);

    if (sl_view_is(name, ".") || sl_view_is(name, ".."))
        (void)snprintf(ret, SL_PATH_MAX + 1, "%s/..", path);
    else
        (void)snprintf(ret, SL_PATH_MAX + 1, "%.*s", len > 0 ? len : 1, len > 0 ? path : ".");
}

sl_rc sl_file_require_free_space(const struct sl *sl, const char *folder, uint64_t bytes,
                                 struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_space space;

    if (dir.fd < 0 || os->space(os->self, dir.fd, &space) != 0 || bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disk-full"),
                      _("only %s is free at '%s', but the files need %s\n"
                        "  free some space, or choose another disk"),
                      sl_amount_format_bytes(space.free_bytes).text, sl_printable(folder).text,
                      sl_amount_format_bytes(bytes).text);
}
