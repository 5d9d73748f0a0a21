/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses lists of age recipients and identities. Identity files are read into guarded memory and
 * never leave it, and no error message quotes a line of one.
 */
#include "files/age_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/armor.h"
#include "crypto/secret.h"
#include "format/field_writer.h"
#include "home/passphrase.h"
#include "text/text.h"

#define FIRST_ROOM   4096u
#define PLUGIN_SHOWN 64u

static const char BEGIN[] = SL_ARMOR_BEGIN;

void sl_recipients_clear(struct sl_recipients *r)
{
    free(r->list);
    *r = (struct sl_recipients){ 0 };
}

void sl_identities_clear(struct sl_identities *i)
{
    for (size_t n = 0; n < i->count; n++)
        sl_age_identity_free(i->list[n]);
    free(i->list);
    *i = (struct sl_identities){ 0 };
}

/* ---- lines ---- */

static bool starts(struct sl_view text, const char *with)
{
    size_t len = strlen(with);

    return text.len >= len && memcmp(text.at, with, len) == 0;
}

/* Cut the next line off `rest`, without blanks before it. False at the end. */
static bool next_line(struct sl_view *rest, struct sl_view *line)
{
    if (rest->len == 0)
        return false;
    *line = sl_view_until(rest, '\n');
    while (line->len > 0 && (line->at[0] == ' ' || line->at[0] == '\t')) {
        line->at++;
        line->len--;
    }
    return true;
}

static bool is_comment(struct sl_view line)
{
    return line.len == 0 || line.at[0] == '#';
}

static bool is_ssh(struct sl_view text)
{
    return starts(text, "ssh-") || starts(text, "ecdsa-sha2-") || starts(text, "sk-");
}

/* "age1NAME1...": a Bech32 text of a plugin. Native recipients have one '1' only. */
static size_t plugin_name(struct sl_view text, char ret[PLUGIN_SHOWN])
{
    if (!starts(text, "age1"))
        return 0;
    const uint8_t *from = text.at + 4;
    const uint8_t *one = text.len > 4 ? memchr(from, '1', text.len - 4) : NULL;
    size_t len = one == NULL ? 0 : (size_t)(one - from);
    (void)sl_plain((struct sl_view){ from, len }, ret, PLUGIN_SHOWN);
    return len;
}

/* ---- recipients ---- */

static sl_rc add_recipient(struct sl_recipients *r, struct sl_view text, struct sl_err *err)
{
    char plugin[PLUGIN_SHOWN];

    if (is_ssh(text))
        return sl_fail(err, SL_E_USAGE,
                       _("SSH keys are not supported as recipients\n"
                         "  ask the recipient for an age key (age1...), made with age-keygen"));
    if (plugin_name(text, plugin) > 0 && strcmp(plugin, "pq") == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("post-quantum keys (age1pq1...) are not supported\n"
                         "  ask the recipient for a key made with age-keygen without -pq"));
    if (plugin_name(text, plugin) > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a recipient needs the plugin '%s', and plugins are not supported\n"
                         "  ask the recipient for an age key (age1...), made with age-keygen"),
                       plugin);
    if (r->count == SL_AGE_STANZAS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("too many recipients: a file can be encrypted for at most %u public keys"),
                       SL_AGE_STANZAS_MAX);
    SL_TRY(sl_age_recipient_read(text, &r->list[r->count], err));
    r->count++;
    return SL_OK;
}

/* A whole file of recipients; they are public. */
static sl_rc read_public(const struct sl *sl, struct sl_in *in, struct sl_buf *text,
                         struct sl_err *err)
{
    uint8_t piece[FIRST_ROOM];

    for (;;) {
        size_t got = 0;
        SL_TRY(sl_in_read(sl, in, piece, sizeof piece, &got, err));
        if (got == 0)
            return SL_OK;
        if (sl_buf_put(text, (struct sl_view){ piece, got }, err) != SL_OK)
            return sl_fail(
                err, SL_E_USAGE,
                _("'%s' is over %u bytes: too large for a list of the public keys to encrypt for"),
                in->shown.text, SL_KEY_FILE_BYTES_MAX);
    }
}

static sl_rc add_recipients_of(const struct sl *sl, const char *path, const struct sl_out *out,
                               struct sl_recipients *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEY_FILE_BYTES_MAX);
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    struct sl_view line = { 0 };
    size_t before = r->count, number = 0;

    SL_TRY(sl_in_open(sl, path, &in, err));
    SL_TRY(sl_out_apart(out, &in, err));
    SL_TRY(read_public(sl, &in, &text, err));
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_TEXT_ROOM(SL_KEY_FILE_BYTES_MAX));
    SL_TRY(sl_note(err, sl_text_saved(sl_buf_view(&text), &plain, err), _("reading '%s'"),
                   in.shown.text));
    struct sl_view rest = sl_buf_view(&plain);
    while (next_line(&rest, &line)) {
        number++;
        sl_rc rc = is_comment(line) ? SL_OK : add_recipient(r, line, err);
        SL_TRY(sl_note(err, rc, _("reading line %zu of '%s'"), number, in.shown.text));
    }
    if (r->count == before)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' contains no recipient (a public key that begins with age1)"),
                       in.shown.text);
    return SL_OK;
}

sl_rc sl_recipients_read(const struct sl *sl, const struct sl_seal *job, const struct sl_out *out,
                         struct sl_recipients *ret, struct sl_err *err)
{
    *ret = (struct sl_recipients){ .list = calloc(SL_AGE_STANZAS_MAX, sizeof *ret->list) };
    SL_TRY(sl_have(ret->list, err));
    for (size_t i = 0; i < job->recipient_count; i++) {
        const char *text = job->recipients[i];
        SL_TRY(add_recipient(ret, sl_view_of(text), err));
    }
    for (size_t i = 0; i < job->recipient_file_count; i++)
        SL_TRY(add_recipients_of(sl, job->recipient_files[i], out, ret, err));
    return SL_OK;
}

/* ---- identities ---- */

/* Read a whole file into guarded memory: *text of *len bytes, which the caller frees. */
static sl_rc read_secret(const struct sl *sl, struct sl_in *in, struct sl_secret **text,
                         size_t *len, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *now = NULL;
    size_t room = FIRST_ROOM, used = 0, got = 0;

    SL_TRY(sl_secret_blank(room, &now, err));
    do {
        if (used == room) {
            SL_AUTO_FREE(secret) *larger = NULL;
            if (room * 2 > SL_KEY_FILE_BYTES_MAX)
                return sl_fail(err, SL_E_USAGE, _("'%s' is too large to be a file of private keys"),
                               in->shown.text);
            SL_TRY(sl_secret_blank(room * 2, &larger, err));
            memcpy(sl_secret_fill(larger), sl_secret_expose(now).at, used);
            sl_secret_free(now);
            now = SL_TAKE(larger);
            room *= 2;
        }
        SL_TRY(sl_in_read(sl, in, sl_secret_fill(now) + used, room - used, &got, err));
        used += got;
    } while (got > 0);
    *text = SL_TAKE(now);
    *len = used;
    return SL_OK;
}

static sl_rc add_identity(struct sl_identities *ids, struct sl_view line, struct sl_err *err)
{
    if (starts(line, "AGE-PLUGIN-"))
        return sl_fail(err, SL_E_USAGE,
                       _("this private key needs a plugin of the program age, and Safelight "
                         "supports no plugins\n"
                         "  decrypt the file with the program age and that plugin"));
    if (starts(line, "AGE-SECRET-KEY-PQ-"))
        return sl_fail(err, SL_E_USAGE,
                       _("post-quantum private keys (for age1pq1...) are not supported\n"
                         "  decrypt the file with the program age"));
    if (starts(line, "age1"))
        return sl_fail(err, SL_E_USAGE,
                       _("this is a public key, which cannot decrypt: give the private key "
                         "(AGE-SECRET-KEY-1...)"));
    if (starts(line, "-----BEGIN") || is_ssh(line))
        return sl_fail(err, SL_E_USAGE,
                       _("Safelight cannot decrypt with an SSH key\n"
                         "  use an age private key (AGE-SECRET-KEY-1...)"));
    if (ids->count == SL_AGE_STANZAS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("more than %u private keys were given\n"
                         "  give only those that you need"),
                       SL_AGE_STANZAS_MAX);
    SL_TRY(sl_age_identity_read(line, &ids->list[ids->count], err));
    ids->count++;
    return SL_OK;
}

/* What a file of identities says, in guarded memory: *ret is a piece of *room. */
static sl_rc read_saved(struct sl_view file, const char *whence, struct sl_secret **room,
                        struct sl_view *ret, struct sl_err *err)
{
    SL_TRY(sl_secret_blank(SL_TEXT_ROOM(file.len) + 1, room, err));
    struct sl_buf text = sl_buf_fixed(sl_secret_fill(*room), SL_TEXT_ROOM(file.len));
    SL_TRY(sl_note(err, sl_text_saved(file, &text, err), _("reading '%s'"), whence));
    *ret = sl_buf_view(&text);
    return SL_OK;
}

static sl_rc add_lines(struct sl_identities *ids, struct sl_view text, const char *whence,
                       struct sl_err *err)
{
    struct sl_view line = { 0 };
    size_t before = ids->count, number = 0;

    while (next_line(&text, &line)) {
        number++;
        sl_rc rc = is_comment(line) ? SL_OK : add_identity(ids, line, err);
        SL_TRY(sl_note(err, rc, _("reading line %zu of '%s'"), number, whence));
    }
    if (ids->count == before)
        return sl_fail(err, SL_E_USAGE, _("there is no private key (AGE-SECRET-KEY-1...) in '%s'"),
                       whence);
    return SL_OK;
}

struct sealed { /* an identity file, and where its text goes */
    struct sl_view file;
    struct sl_secret **text;
};

static sl_rc opens(void *who, const struct sl_secret *words, struct sl_err *err)
{
    const struct sealed *s = who;

    return sl_age_open_passphrase(s->file, sl_secret_expose(words), SL_AGE_WORK_MAX, s->text, err);
}

static sl_rc add_sealed(const struct sl *sl, const struct sl_unseal *job, struct sl_view file,
                        const char *whence, struct sl_identities *ids, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bare = sl_buf_upto(SL_KEY_FILE_BYTES_MAX);
    SL_AUTO_FREE(secret) *passphrase = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *plain = NULL;
    char prompt[400];
    size_t header = 0;
    bool wants = false;

    SL_TRY(sl_text_armored(file, &bare, err));
    file = sl_buf_view(&bare);
    sl_rc rc = sl_age_header_length(file, &header, err);
    if (rc == SL_E_RETRY)
        return sl_fail(err, SL_E_BROKEN,
                       _("the encrypted file is incomplete: it ends within its header\n"
                         "  use another copy of it"));
    SL_TRY(rc);
    SL_TRY(sl_age_header_wants_passphrase((struct sl_view){ file.at, header }, &wants, err));
    if (!wants)
        return sl_fail(err, SL_E_USAGE,
                       _("this file of private keys is itself encrypted to a public key, not with "
                         "a passphrase\n"
                         "  decrypt it first: safelight decrypt"));
    (void)snprintf(prompt, sizeof prompt, _("passphrase of the private key file '%s'"), whence);
    struct sealed s = { file, &text };
    SL_TRY(sl_passphrase_open(sl_os_of(sl), &job->from, prompt, opens, &s, &passphrase, err));
    SL_TRY(read_saved(sl_secret_expose(text), whence, &plain, &file, err));
    return add_lines(ids, file, whence, err);
}

static sl_rc add_identities_of(const struct sl *sl, const struct sl_unseal *job, const char *path,
                               const struct sl_out *out, struct sl_identities *ids,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(in) in = { .fd = -1 };
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *plain = NULL;
    size_t len = 0;

    SL_TRY(sl_in_open(sl, path, &in, err));
    SL_TRY(sl_out_apart(out, &in, err));
    SL_TRY(read_secret(sl, &in, &text, &len, err));
    struct sl_view file = { .at = sl_secret_expose(text).at, .len = len };
    bool sealed = starts(file, "age-encryption.org/");
    if (!sealed) {
        SL_TRY(read_saved(file, in.shown.text, &plain, &file, err));
        sealed = file.len > 0 && memmem(file.at, file.len, BEGIN, sizeof BEGIN - 1) != NULL;
    }
    if (!sealed)
        return add_lines(ids, file, in.shown.text, err);
    sl_rc rc = add_sealed(sl, job, file, in.shown.text, ids, err);
    return rc == SL_OK ? rc
                       : sl_note(err, rc, _("decrypting the private key file '%s'"), in.shown.text);
}

sl_rc sl_identities_read(const struct sl *sl, const struct sl_unseal *job, const struct sl_out *out,
                         struct sl_identities *ret, struct sl_err *err)
{
    *ret = (struct sl_identities){ .list = calloc(SL_AGE_STANZAS_MAX, sizeof(void *)) };
    SL_TRY(sl_have(ret->list, err));
    for (size_t i = 0; i < job->identity_file_count; i++)
        SL_TRY(add_identities_of(sl, job, job->identity_files[i], out, ret, err));
    return SL_OK;
}
