/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses lists of age recipients and identities. Identity files are read into guarded memory and
 * never leave it, and no error message quotes a line of one.
 */
#include "file_commands/age_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "format/field_writer.h"
#include "home/passphrase.h"
#include "text/age_scan.h"
#include "text/text.h"
#include "user_files/incoming.h"

#define READ_BUFFER_BYTES 4096u
#define PLUGIN_NAME_BYTES 64u

void sl_age_keys_recipients_clear(struct sl_age_keys_recipients *recipients)
{
    free(recipients->list);
    *recipients = (struct sl_age_keys_recipients){ 0 };
}

void sl_age_keys_identities_clear(struct sl_age_keys_identities *ids)
{
    for (size_t n = 0; n < ids->count; n++)
        sl_age_identity_free(ids->list[n]);
    free(ids->list);
    *ids = (struct sl_age_keys_identities){ 0 };
}

/* ---- Parsing the lines of a key file ---- */

static bool starts_with(struct sl_view text, const char *prefix)
{
    size_t len = strlen(prefix);

    return text.len >= len && memcmp(text.at, prefix, len) == 0;
}

/* Removes the next line from `rest`, and returns it without leading white space. Returns false at
 * the end of the text. */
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

static bool is_empty_or_comment(struct sl_view line)
{
    return line.len == 0 || line.at[0] == '#';
}

static bool is_ssh_key(struct sl_view text)
{
    return starts_with(text, "ssh-") || starts_with(text, "ecdsa-sha2-") ||
           starts_with(text, "sk-");
}

/* A plugin's recipient has the Bech32 form "age1NAME1...", while a native recipient contains only
 * one '1'. Returns the length of NAME, or 0. */
static size_t parse_plugin_name(struct sl_view text, char ret[PLUGIN_NAME_BYTES])
{
    if (!starts_with(text, "age1"))
        return 0;
    const uint8_t *name = text.at + 4;
    const uint8_t *separator = text.len > 4 ? memchr(name, '1', text.len - 4) : NULL;
    size_t len = separator == NULL ? 0 : (size_t)(separator - name);
    (void)sl_message_escape((struct sl_view){ name, len }, ret, PLUGIN_NAME_BYTES);
    return len;
}

/* ---- Reading recipients (age public keys) ---- */

sl_rc sl_age_keys_add_recipient(struct sl_age_keys_recipients *recipients, struct sl_view text,
                                struct sl_err *err)
{
    char plugin[PLUGIN_NAME_BYTES];

    if (is_ssh_key(text))
        return sl_fail(err, SL_E_USAGE,
                       _("SSH keys are not supported as recipients\n"
                         "  ask the recipient for an age key (age1...), made with age-keygen"));
    if (parse_plugin_name(text, plugin) > 0 && strcmp(plugin, "pq") == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("post-quantum keys (age1pq1...) are not supported\n"
                         "  ask the recipient for a key made with age-keygen without -pq"));
    if (parse_plugin_name(text, plugin) > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a recipient needs the plugin '%s', and plugins are not supported\n"
                         "  ask the recipient for an age key (age1...), made with age-keygen"),
                       plugin);
    if (recipients->count == SL_AGE_STANZAS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("too many recipients: a file can be encrypted for at most %u public keys"),
                       SL_AGE_STANZAS_MAX);
    SL_TRY(sl_age_recipient_parse(text, &recipients->list[recipients->count], err));
    recipients->count++;
    return SL_OK;
}

/* Recipients are public keys, so the file is read into ordinary memory. */
static sl_rc read_recipients_file(const struct sl *sl, struct sl_stream_in *in, struct sl_buf *text,
                                  struct sl_err *err)
{
    uint8_t chunk[READ_BUFFER_BYTES];

    for (;;) {
        size_t got = 0;
        SL_TRY(sl_stream_in_read(sl, in, chunk, sizeof chunk, &got, err));
        if (got == 0)
            return SL_OK;
        if (sl_buf_put(text, (struct sl_view){ chunk, got }, err) != SL_OK)
            return sl_fail(
                err, SL_E_USAGE,
                _("'%s' is over %u bytes: too large for a list of the public keys to encrypt for"),
                in->display_name.text, SL_KEY_FILE_BYTES_MAX);
    }
}

static sl_rc add_recipients_from_file(const struct sl *sl, const char *path,
                                      const struct sl_stream_out *out,
                                      struct sl_age_keys_recipients *recipients, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_KEY_FILE_BYTES_MAX);
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    struct sl_view line = { 0 };
    size_t old_count = recipients->count, line_number = 0;

    SL_TRY(sl_stream_in_open(sl, path, &in, err));
    SL_TRY(sl_stream_out_check_not_input(out, &in, err));
    SL_TRY(read_recipients_file(sl, &in, &text, err));
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_TEXT_OUTPUT_MAX(SL_KEY_FILE_BYTES_MAX));
    SL_TRY(sl_note(err, sl_text_normalise(sl_buf_view(&text), &plain, err), _("reading '%s'"),
                   in.display_name.text));
    struct sl_view rest = sl_buf_view(&plain);
    while (next_line(&rest, &line)) {
        line_number++;
        sl_rc rc =
            is_empty_or_comment(line) ? SL_OK : sl_age_keys_add_recipient(recipients, line, err);
        SL_TRY(sl_note(err, rc, _("reading line %zu of '%s'"), line_number, in.display_name.text));
    }
    if (recipients->count == old_count)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' contains no recipient (a public key that begins with age1)"),
                       in.display_name.text);
    return SL_OK;
}

sl_rc sl_age_keys_read_recipients(const struct sl *sl, const struct sl_encrypt *job,
                                  const struct sl_stream_out *out,
                                  struct sl_age_keys_recipients *ret, struct sl_err *err)
{
    *ret = (struct sl_age_keys_recipients){ .list = calloc(SL_AGE_STANZAS_MAX, sizeof *ret->list) };
    SL_TRY(sl_check_alloc(ret->list, err));
    for (size_t i = 0; i < job->recipient_count; i++) {
        const char *text = job->recipients[i];
        SL_TRY(sl_age_keys_add_recipient(ret, sl_view_of(text), err));
    }
    for (size_t i = 0; i < job->recipient_file_count; i++)
        SL_TRY(add_recipients_from_file(sl, job->recipient_files[i], out, ret, err));
    return SL_OK;
}

/* ---- Reading identities (age private keys) ---- */

static sl_rc add_identity(struct sl_age_keys_identities *ids, struct sl_view line,
                          struct sl_err *err)
{
    if (starts_with(line, "AGE-PLUGIN-"))
        return sl_fail(err, SL_E_USAGE,
                       _("this private key needs a plugin of the program age, and Safelight "
                         "supports no plugins\n"
                         "  decrypt the file with the program age and that plugin"));
    if (starts_with(line, "AGE-SECRET-KEY-PQ-"))
        return sl_fail(err, SL_E_USAGE,
                       _("post-quantum private keys (for age1pq1...) are not supported\n"
                         "  decrypt the file with the program age"));
    if (starts_with(line, "age1"))
        return sl_fail(err, SL_E_USAGE,
                       _("this is a public key, which cannot decrypt: give the private key "
                         "(AGE-SECRET-KEY-1...)"));
    if (starts_with(line, "-----BEGIN") || is_ssh_key(line))
        return sl_fail(err, SL_E_USAGE,
                       _("Safelight cannot decrypt with an SSH key\n"
                         "  use an age private key (AGE-SECRET-KEY-1...)"));
    if (ids->count == SL_AGE_STANZAS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("more than %u private keys were given\n"
                         "  give only those that you need"),
                       SL_AGE_STANZAS_MAX);
    SL_TRY(sl_age_identity_parse(line, &ids->list[ids->count], err));
    ids->count++;
    return SL_OK;
}

/* Normalises the encoding of an identity file, such as UTF-16, in guarded memory. *ret points into
 * *buffer. */
static sl_rc normalize_secret_text(struct sl_view file, const char *file_name,
                                   struct sl_secret **buffer, struct sl_view *ret,
                                   struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(SL_TEXT_OUTPUT_MAX(file.len) + 1, buffer, err));
    struct sl_buf text = sl_buf_fixed(sl_secret_fill(*buffer), SL_TEXT_OUTPUT_MAX(file.len));
    SL_TRY(sl_note(err, sl_text_normalise(file, &text, err), _("reading '%s'"), file_name));
    *ret = sl_buf_view(&text);
    return SL_OK;
}

static sl_rc add_identities_from_text(struct sl_age_keys_identities *ids, struct sl_view text,
                                      const char *file_name, struct sl_err *err)
{
    struct sl_view line = { 0 };
    size_t old_count = ids->count, line_number = 0;

    while (next_line(&text, &line)) {
        line_number++;
        sl_rc rc = is_empty_or_comment(line) ? SL_OK : add_identity(ids, line, err);
        SL_TRY(sl_note(err, rc, _("reading line %zu of '%s'"), line_number, file_name));
    }
    if (ids->count == old_count)
        return sl_fail(err, SL_E_USAGE, _("there is no private key (AGE-SECRET-KEY-1...) in '%s'"),
                       file_name);
    return SL_OK;
}

/* An encrypted identity file, and the destination of its plaintext. */
struct decrypt_context {
    struct sl_view file;
    struct sl_secret **text;
};

static sl_rc decrypt_key_file_with_passphrase(void *ctx, const struct sl_secret *passphrase,
                                              struct sl_err *err)
{
    const struct decrypt_context *decrypt = ctx;

    return sl_age_decrypt_with_passphrase(decrypt->file, sl_secret_expose(passphrase),
                                          SL_AGE_WORK_MAX, decrypt->text, err);
}

static sl_rc add_encrypted_identities(const struct sl *sl, const struct sl_decrypt *job,
                                      struct sl_view file, const char *file_name,
                                      struct sl_age_keys_identities *ids, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *passphrase = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *plain = NULL;
    char prompt[400];
    size_t header_len = 0;
    bool has_passphrase = false;

    sl_rc rc = sl_age_header_length(file, &header_len, err);
    if (rc == SL_E_RETRY)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is incomplete: it ends within its header\n"
                            "  use another copy of it"));
    SL_TRY(rc);
    SL_TRY(sl_age_header_needs_passphrase((struct sl_view){ file.at, header_len }, &has_passphrase,
                                          err));
    if (!has_passphrase)
        return sl_fail(err, SL_E_USAGE,
                       _("this file of private keys is itself encrypted to a public key, not with "
                         "a passphrase\n"
                         "  decrypt it first: safelight decrypt"));
    (void)snprintf(prompt, sizeof prompt, _("passphrase of the private key file '%s'"), file_name);
    struct decrypt_context decrypt = { file, &text };
    SL_TRY(sl_passphrase_read_verified(sl_context_os(sl), &job->from, prompt,
                                       decrypt_key_file_with_passphrase, &decrypt, &passphrase,
                                       err));
    SL_TRY(normalize_secret_text(sl_secret_expose(text), file_name, &plain, &file, err));
    return add_identities_from_text(ids, file, file_name, err);
}

/* In UTF-8 or UTF-16. */
static bool has_plain_private_key(struct sl_view file)
{
    return memmem(file.at, file.len, "SECRET-KEY-", 11) != NULL ||
           memmem(file.at, file.len, "T\0-\0K\0E\0Y\0-", 11) != NULL;
}

static sl_rc add_identities_from_file(const struct sl *sl, const struct sl_decrypt *job,
                                      const char *path, const struct sl_stream_out *out,
                                      struct sl_age_keys_identities *ids, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    SL_AUTO_CLEAR(incoming) input = { 0 };
    SL_AUTO_CLEAR(age_scan) scan = { 0 };
    SL_AUTO_FREE(secret) *plain = NULL;

    SL_TRY(sl_incoming_open(sl, path, &in, err));
    SL_TRY(sl_stream_out_check_not_input(out, &in, err));
    sl_rc rc = sl_incoming_read_stream(sl, &in, SL_INCOMING_ARMORED_AGE, SL_KEY_FILE_BYTES_MAX,
                                       &input, err);
    SL_TRY(rc == SL_E_BROKEN ? SL_E_USAGE : rc);
    struct sl_view file = input.bytes;
    /* The scanner copies the text out of guarded memory. */
    if (!has_plain_private_key(file))
        SL_TRY(sl_age_scan_list(file, &scan, err));
    const struct sl_age_scan_file *armored = sl_age_scan_first_armored(&scan);
    if (scan.count > 0) {
        const struct sl_age_scan_file *key_file = armored != NULL ? armored : &scan.files[0];
        if ((rc = sl_age_scan_check(key_file, err)) != SL_OK)
            return sl_note(err, rc, _("reading '%s'"), in.display_name.text);
        file = key_file->bytes;
    }
    if (file.len >= SL_KEY_FILE_BYTES_MAX)
        return sl_fail(err, SL_E_USAGE, _("'%s' is too large to be a file of private keys"),
                       in.display_name.text);
    if (scan.count == 0) {
        SL_TRY(normalize_secret_text(file, in.display_name.text, &plain, &file, err));
        return add_identities_from_text(ids, file, in.display_name.text, err);
    }
    rc = add_encrypted_identities(sl, job, file, in.display_name.text, ids, err);
    return rc == SL_OK
               ? rc
               : sl_note(err, rc, _("decrypting the private key file '%s'"), in.display_name.text);
}

sl_rc sl_age_keys_read_identities(const struct sl *sl, const struct sl_decrypt *job,
                                  const struct sl_stream_out *out,
                                  struct sl_age_keys_identities *ret, struct sl_err *err)
{
    *ret = (struct sl_age_keys_identities){ .list = calloc(SL_AGE_STANZAS_MAX, sizeof(void *)) };
    SL_TRY(sl_check_alloc(ret->list, err));
    for (size_t i = 0; i < job->identity_file_count; i++)
        SL_TRY(add_identities_from_file(sl, job, job->identity_files[i], out, ret, err));
    return SL_OK;
}
