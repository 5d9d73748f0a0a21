/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and writes the small files that people exchange: armoured texts, contact files, and
 * age-encrypted invitations and keys. Also has helpers for paths.
 */
#include "context/files.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "base/windows_paths.h"
#include "context/stream.h"
#include "crypto/armor.h"
#include "crypto/verification_code.h"
#include "format/field_writer.h"
#include "text/text.h"

#define PIECE        4096u
#define SEALED_MORE  ((size_t)4096) /* header, nonce and tags of a sealed file, more than enough */
#define KEY_FILE_MAX (2u << 20)

/* ---- reading ---- */

sl_rc sl_file_read(struct sl *sl, const char *path, const char *what, struct sl_buf *ret,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    uint8_t piece[PIECE];
    size_t got = 1;
    sl_rc rc = SL_OK;

    SL_TRY(sl_in_open(sl, path, &in, err));
    while (rc == SL_OK && got > 0) {
        rc = sl_in_read(sl, &in, piece, sizeof piece, &got, err);
        if (rc == SL_OK && got > ret->limit - ret->len)
            rc =
                sl_fail(err, SL_E_BROKEN, _("'%s' is too large: %zu bytes is the limit for any %s"),
                        in.shown.text, ret->limit, what);
        else if (rc == SL_OK)
            rc = sl_buf_put(ret, (struct sl_view){ piece, got }, err);
    }
    sl_wipe(piece, sizeof piece);
    return rc;
}

sl_rc sl_file_secret(struct sl *sl, const char *path, size_t most, struct sl_secret **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;

    SL_TRY(sl_secret_blank(most, &room, err));
    struct sl_buf whole = sl_buf_fixed(sl_secret_fill(room), most);
    SL_TRY(sl_file_read(sl, path, _("file of this kind"), &whole, err));
    if (whole.len == 0)
        return sl_fail(err, SL_E_BROKEN, _("'%s' is empty"), sl_show(path).text);
    return sl_secret_copy(sl_buf_view(&whole), ret, err);
}

/* ---- writing ---- */

/* Files of people are never written over: there is no --force for them to speak of. */
static sl_rc plan_new(struct sl *sl, const char *path, struct sl_out *out, struct sl_err *err)
{
    sl_rc rc = sl_out_plan(sl, path, false, out, err);

    if (rc == SL_E_USAGE && out->exists)
        return sl_fail(err, rc,
                       _("'%s' already exists and will not be overwritten\n"
                         "  choose another file name"),
                       out->shown.text);
    return rc;
}

sl_rc sl_file_must_be_new(struct sl *sl, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(out) out = { .fd = -1 };

    SL_TRY(plan_new(sl, path, &out, err));
    if (!out.named)
        return SL_OK;
    SL_AUTO_FD folder = { out.os, sl_folder_above(out.os, path) };
    return folder.fd >= 0 ? SL_OK
                          : sl_fail_errno(err, _("cannot write '%s': its folder cannot be opened"),
                                          sl_show(path).text);
}

static sl_rc write_new(struct sl *sl, const char *path, bool private, struct sl_view bytes,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(out) out = { .fd = -1 };

    SL_TRY(plan_new(sl, path, &out, err));
    out.private = private;
    SL_TRY(sl_out_begin(sl, &out, err));
    SL_TRY(sl_out_write(sl, &out, bytes, err));
    return sl_out_finish(&out, err);
}

sl_rc sl_file_write(struct sl *sl, const char *path, struct sl_view bytes, struct sl_err *err)
{
    return write_new(sl, path, false, bytes, err);
}

sl_rc sl_file_write_private(struct sl *sl, const char *path, struct sl_view bytes,
                            struct sl_err *err)
{
    return write_new(sl, path, true, bytes, err);
}

/* ---- texts ---- */

sl_rc sl_file_post(struct sl *sl, const char *path, enum sl_post_kind kind, struct sl_buf *ret,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_POST_INPUT_MAX);

    SL_TRY(sl_file_read(sl, path, _("text of this kind"), &letter, err));
    return sl_file_post_at(path, sl_buf_view(&letter), kind, 0, ret, err);
}

sl_rc sl_file_post_at(const char *path, struct sl_view letter, enum sl_post_kind kind, size_t index,
                      struct sl_buf *ret, struct sl_err *err)
{
    sl_rc rc = sl_post_read(kind, letter, index, ret, err);

    if (rc == SL_OK || (rc == SL_E_MISSING && index > 0))
        return rc;
    /* A text that people copy about: to be had anew, and no sign of failing storage. */
    if (rc == SL_E_BROKEN || rc == SL_E_MISSING)
        rc = SL_E_USAGE;
    return sl_note(err, rc, _("reading '%s'"), sl_show(path).text);
}

sl_rc sl_file_post_write(struct sl *sl, const char *path, enum sl_post_kind kind,
                         struct sl_view bytes, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_POST_TEXT_MAX);

    SL_TRY(sl_post_write(kind, bytes, &text, err));
    return sl_file_write(sl, path, sl_buf_view(&text), err);
}

/* ---- cards ---- */

/* Returns the file's name without its extension. The result is empty if that is not a valid alias,
 * or if a browser or a mail program chose it. */
static struct sl_view alias_of_path(const char *path)
{
    static const char *const prefixes[] = { "safelight-card", "safelight-contact" };
    static const char *const mail[] = { ".eml", ".emlx", ".mbox" };
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    const size_t len = dot != NULL && dot != name ? (size_t)(dot - name) : strlen(name);
    const struct sl_view stem = { (const uint8_t *)name, len };
    bool usable = sl_alias_check(stem, "", NULL) == SL_OK;

    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        usable = usable && strncasecmp(name, prefixes[i], strlen(prefixes[i])) != 0;
    for (size_t i = 0; i < sizeof mail / sizeof *mail; i++)
        usable = usable && strcasecmp(name + len, mail[i]) != 0;
    return usable ? stem : sl_view_of("");
}

/* "Ana Maria" becomes "Ana-Maria", which is valid as an alias and as a file name on a USB stick. */
static void alias_of_name(const char *name, char ret[SL_ALIAS_MAX + 1])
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

static sl_rc check_alias(struct sl_view alias, const char *path, struct sl_err *err)
{
    return sl_note(err, sl_alias_check(alias, _("person"), err),
                   _("choosing a name for the person in '%s' (give one as ALIAS=FILE)"),
                   sl_show(path).text);
}

/* Splits "ana=cards/a.card" or "cards/ana.card". The text before the first '=' is the alias if it
 * has no '/'. The alias stays empty if it has to come from the file's content. */
static sl_rc split_spec(const char *spec, struct sl_card_file *ret, struct sl_err *err)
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
        SL_TRY(check_alias(alias, path, err));
    }
    (void)snprintf(ret->alias, sizeof ret->alias, "%.*s", (int)alias.len, (const char *)alias.at);
    (void)snprintf(ret->path, sizeof ret->path, "%s", path);
    return SL_OK;
}

sl_rc sl_card_file_read(struct sl *sl, const char *spec, struct sl_card_file *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CARD_BYTES_MAX);

    *ret = (struct sl_card_file){ 0 };
    SL_TRY(split_spec(spec, ret, err));
    SL_TRY(sl_file_post(sl, ret->path, SL_POST_CARD, &bytes, err));
    sl_rc rc = sl_card_read(sl_buf_view(&bytes), &ret->card, err);
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading the contact file '%s'"),
                       sl_show(ret->path).text);
    sl_words_of("card", sl_buf_view(&bytes), ret->words);
    if (ret->alias[0] == '\0')
        alias_of_name(ret->card.name, ret->alias);
    return check_alias(sl_view_of(ret->alias), ret->path, err);
}

sl_rc sl_card_file_beside(struct sl *sl, const struct sl_card_file *c, const char *folder,
                          const char *ending, char *ret, size_t room, struct sl_err *err)
{
    const char *slash = strrchr(c->path, '/');
    const char *base = slash != NULL ? slash + 1 : c->path;
    char alias[SL_NAME_MAX + 1];

    (void)sl_windows_escape(sl->os, c->alias, alias); /* the caller shows the path */
    const char *name = c->ignore_file_name ? alias : base;
    size_t stem = strlen(name), cut = strlen(".card");
    int len = 0;

    if (stem > cut && strcmp(name + stem - cut, ".card") == 0)
        stem -= cut;
    if (folder != NULL)
        len = snprintf(ret, room, "%s/%.*s%s", folder, (int)stem, name, ending);
    else
        len = snprintf(ret, room, "%.*s%.*s%s", (int)(base - c->path), c->path, (int)stem, name,
                       ending);
    if (len < 0 || (size_t)len >= room)
        return sl_fail(err, SL_E_USAGE, _("the path of an invitation is too long"));
    return SL_OK;
}

/* ---- sealed files ---- */

sl_rc sl_file_sealed(struct sl_view secret, const struct sl_age_recipient *to, struct sl_buf *ret,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(secret.len + secret.len / 1024 + SEALED_MORE);
    struct sl_armor_writer armor = { 0 };

    *ret = sl_buf_upto(2 * secret.len + 4 * SEALED_MORE);
    SL_TRY(sl_age_seal(to, 1, secret, &sealed, err));
    SL_TRY(sl_armor_write(&armor, sl_buf_view(&sealed), ret, err));
    return sl_armor_finish(&armor, ret, err);
}

/* Of several sealed files in one the first that opens. */
static sl_rc open_any(struct sl_view letter, struct sl_age_identity *with, struct sl_secret **ret,
                      struct sl_err *err)
{
    struct sl_age_identity *const identities[] = { with };
    sl_rc rc = SL_E_REFUSED;

    for (size_t i = 0; rc == SL_E_REFUSED; i++) {
        SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_TEXT_ROOM(letter.len));
        if (i == 0)
            SL_TRY(sl_text_armored(letter, &sealed, err));
        else if (sl_text_armored_at(letter, i, &sealed, NULL) != SL_OK)
            return rc;
        rc = sl_age_open_secret(sl_buf_view(&sealed), identities, 1, ret, err);
    }
    return rc;
}

sl_rc sl_file_sealed_read(struct sl *sl, const char *path, struct sl_age_identity *with,
                          size_t most, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_POST_INPUT_MAX); /* it may be in a saved mail */

    SL_TRY(sl_file_read(sl, path, _("file of this kind"), &file, err));
    if (file.len == 0)
        return sl_fail(err, SL_E_BROKEN, _("'%s' is empty"), sl_show(path).text);
    SL_TRY(open_any(sl_buf_view(&file), with, ret, err));
    if (sl_secret_expose(*ret).len > most)
        return sl_fail(err, SL_E_BROKEN, _("the content of '%s' is too large"), sl_show(path).text);
    return SL_OK;
}

bool sl_file_key(struct sl *sl, const char *path, struct sl_buf *ret)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(KEY_FILE_MAX);
    size_t header = 0;
    bool wants = false;

    *ret = sl_buf_upto(SL_TEXT_ROOM(KEY_FILE_MAX));
    if (strcmp(path, "-") != 0 && sl_file_read(sl, path, "", &file, NULL) == SL_OK &&
        sl_text_armored_at(sl_buf_view(&file), 0, ret, NULL) == SL_OK &&
        sl_age_header_length(sl_buf_view(ret), &header, NULL) == SL_OK &&
        sl_age_header_wants_passphrase((struct sl_view){ ret->at, header }, &wants, NULL) ==
            SL_OK &&
        wants)
        return true;
    sl_buf_clear(ret);
    return false;
}

bool sl_folder_within(const struct sl_os *os, const char *folder, const char *outer)
{
    const int flags = O_PATH | O_DIRECTORY;
    SL_AUTO_FD top = { os, os->open(os->self, SL_OS_CWD, outer, flags, 0, 0) };
    SL_AUTO_FD at = { os, os->open(os->self, SL_OS_CWD, folder, flags, 0, 0) };
    struct stat want, here, below = { 0 };

    if (top.fd < 0 || os->fstat(os->self, top.fd, &want) != 0)
        return false;
    while (at.fd >= 0 && os->fstat(os->self, at.fd, &here) == 0) {
        if (here.st_dev == want.st_dev && here.st_ino == want.st_ino)
            return true;
        if (here.st_dev == below.st_dev && here.st_ino == below.st_ino) /* above "/" is "/" */
            return false;
        below = here;
        int above = os->open(os->self, at.fd, "..", flags, 0, 0);
        (void)os->close(os->self, at.fd);
        at.fd = above;
    }
    return false;
}

sl_rc sl_file_absolute(struct sl *sl, const char *path, char *ret, size_t room, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);

    if (path[0] == '/' && strlen(path) < room) {
        (void)snprintf(ret, room, "%s", path);
        return SL_OK;
    }
    if (path[0] == '/' || !sl_path_resolve(os, path, ret, room))
        return sl_fail(err, SL_E_USAGE,
                       _("cannot determine the full path of '%s'\n"
                         "  give the folder as a path that begins with /"),
                       sl_show(path).text);
    return SL_OK;
}
