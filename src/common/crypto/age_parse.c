/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses an age header into its version line, stanzas and MAC line (C2SP age.md, "ABNF definition
 * of file header"). The parser is strict: each header has exactly one encoding, and nothing is
 * skipped.
 */
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/internal.h"

#define VERSION_PREFIX "age-encryption.org/"
#define SHOWN_BYTES    32u /* An error message shows at most this much of an unsupported version. */

bool sl_age_decode_base64(struct sl_view text, uint8_t *ret, size_t count)
{
    uint8_t bytes[SL_AGE_LINE_BYTES + 2u];
    size_t decoded = 0;

    if (text.len != SL_BASE64_LEN(count) || !sl_base64_decode(text, bytes, &decoded))
        return false;
    memcpy(ret, bytes, count);
    return true;
}

static bool has_prefix(struct sl_view v, const char *text)
{
    size_t count = strlen(text);

    return v.len >= count && memcmp(v.at, text, count) == 0;
}

static bool all_bytes_in_range(struct sl_view v, uint8_t min, uint8_t max)
{
    for (size_t i = 0; i < v.len; i++) {
        if (v.at[i] < min || v.at[i] > max)
            return false;
    }
    return true;
}

/* Consumes one line, and returns it without its line feed. A header may contain only printable
 * ASCII, spaces and line feeds. Returns SL_E_RETRY if the line is valid so far but incomplete. */
static sl_rc read_age_header_line(struct sl_cur *c, struct sl_view *ret, struct sl_err *err)
{
    const uint8_t *end = c->left > 0 ? memchr(c->at, '\n', c->left) : NULL;
    size_t count = end != NULL ? (size_t)(end - c->at) : c->left;
    struct sl_view line = { .at = c->at, .len = count };

    if (!all_bytes_in_range(line, ' ', '~'))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: its header contains an invalid character"));
    if (end == NULL)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("file-damaged"),
                          _("the encrypted file is incomplete: its header ends too early"));
    (void)sl_cur_take(c, count + 1);
    *ret = line;
    return SL_OK;
}

static sl_rc check_age_version_line(struct sl_cur *c, struct sl_err *err)
{
    const char *prefix = VERSION_PREFIX;
    size_t available = c->left < strlen(prefix) ? c->left : strlen(prefix);
    struct sl_view line = { 0 };
    char escaped[SL_ESCAPED_BYTES(SHOWN_BYTES)];

    /* A file of another format is rejected at once, without waiting for a complete line. */
    if (available > 0 && memcmp(c->at, prefix, available) != 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"),
                          _("this is not an encrypted file in the age format"));
    SL_TRY(read_age_header_line(c, &line, err));
    if (sl_view_is(line, SL_AGE_VERSION_LINE))
        return SL_OK;
    line.at += strlen(prefix);
    line.len -= strlen(prefix);
    if (line.len == 0 || !all_bytes_in_range(line, '!', '~'))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: the version line of its header is malformed"));
    line.len = line.len < SHOWN_BYTES ? line.len : SHOWN_BYTES;
    return sl_fail(
        err, SL_E_BROKEN,
        _("the file is encrypted in version '%s' of the age format, but only 'v1' is supported"),
        sl_message_escape(line, escaped, sizeof escaped));
}

/* Parses "-> type arg arg". Arguments are separated by single spaces, and must not be empty. */
static sl_rc parse_stanza_args(struct sl_view line, struct sl_age_stanza *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(line);

    if (!has_prefix(line, "-> "))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is damaged: a line of its header should begin with "
                            "'->' and a type"));
    (void)sl_cur_take(&c, strlen("-> "));
    for (bool more = true; more;) {
        const uint8_t *end = c.left > 0 ? memchr(c.at, ' ', c.left) : NULL;
        size_t count = end != NULL ? (size_t)(end - c.at) : c.left;
        struct sl_view arg = sl_cur_take(&c, count);

        if (arg.len == 0)
            return sl_fail_as(
                err, SL_E_BROKEN, SL_TAG("file-damaged"),
                _("the encrypted file is damaged: a recipient's line in its header has "
                  "an empty field"));
        if (ret->arg_count < SL_AGE_STANZA_ARGS)
            ret->args[ret->arg_count] = arg;
        ret->arg_count++;
        more = end != NULL;
        (void)sl_cur_take(&c, more ? 1 : 0);
    }
    return SL_OK;
}

/* A stanza's body consists of lines of 64 columns, and ends with a shorter or empty line. */
static sl_rc parse_stanza_body(struct sl_cur *c, struct sl_age_stanza *ret, struct sl_err *err)
{
    struct sl_view line = { 0 };

    do {
        uint8_t bytes[SL_AGE_LINE_BYTES + 2u];
        size_t decoded = 0;

        SL_TRY(read_age_header_line(c, &line, err));
        if (line.len > SL_AGE_LINE_COLUMNS)
            return sl_fail_as(
                err, SL_E_BROKEN, SL_TAG("file-damaged"),
                _("the encrypted file is damaged: a line of its header is longer than %u columns"),
                SL_AGE_LINE_COLUMNS);
        if (!sl_base64_decode(line, bytes, &decoded))
            return sl_fail_as(
                err, SL_E_BROKEN, SL_TAG("file-damaged"),
                _("the encrypted file is damaged: a recipient's data in its header is not base64"));
        if (ret->body_bytes == 0 && decoded > 0)
            memcpy(ret->body, bytes, decoded);
        ret->body_bytes += decoded;
    } while (line.len == SL_AGE_LINE_COLUMNS);
    return SL_OK;
}

sl_rc sl_age_stanza_parse(struct sl_cur *c, struct sl_age_stanza *ret, struct sl_err *err)
{
    struct sl_age_stanza stanza = { 0 };
    struct sl_view line = { 0 };

    SL_TRY(read_age_header_line(c, &line, err));
    SL_TRY(parse_stanza_args(line, &stanza, err));
    SL_TRY(parse_stanza_body(c, &stanza, err));
    *ret = stanza;
    return SL_OK;
}

static sl_rc accept_stanza(struct sl_cur *c, struct sl_age_header *header, struct sl_err *err)
{
    struct sl_age_stanza stanza = { 0 };

    SL_TRY(sl_age_stanza_parse(c, &stanza, err));
    if (++header->stanza_count > SL_AGE_STANZAS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the file is encrypted for more than %u recipients, which is too many"),
                       SL_AGE_STANZAS_MAX);
    if (sl_view_is(stanza.args[0], "X25519"))
        SL_TRY(sl_age_x25519_check_stanza(&stanza, err));
    if (sl_view_is(stanza.args[0], "scrypt")) {
        SL_TRY(sl_age_scrypt_check_stanza(&stanza, err));
        header->has_scrypt = true;
    }
    if (header->has_scrypt && header->stanza_count > 1)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is invalid: it is encrypted both with a passphrase "
                            "and for another recipient, which the age format does not allow"));
    return SL_OK;
}

static sl_rc parse_mac_line(struct sl_cur *c, struct sl_age_header *header, struct sl_err *err)
{
    struct sl_view line = { 0 };

    SL_TRY(read_age_header_line(c, &line, err));
    if (header->stanza_count == 0)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is invalid: its header names no recipient who could decrypt it"));
    if (!has_prefix(line, "--- ") ||
        !sl_age_decode_base64(
            (struct sl_view){ line.at + strlen("--- "), line.len - strlen("--- ") }, header->mac,
            sizeof header->mac))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("the encrypted file is damaged: the last line of its header is malformed"));
    return SL_OK;
}

sl_rc sl_age_header_parse(struct sl_view in, struct sl_age_header *ret, struct sl_err *err)
{
    bool at_limit = in.len >= SL_AGE_HEADER_MAX;
    struct sl_cur c = sl_cur_over((struct sl_view){ in.at, at_limit ? SL_AGE_HEADER_MAX : in.len });
    struct sl_age_header header = { 0 };
    sl_rc rc = check_age_version_line(&c, err);
    const uint8_t *first = c.at;

    while (rc == SL_OK && (c.left == 0 || c.at[0] != '-' || (c.left > 1 && c.at[1] != '-')))
        rc = accept_stanza(&c, &header, err);
    if (rc == SL_OK) {
        const uint8_t *end = c.at;
        rc = parse_mac_line(&c, &header, err);
        header.stanzas = (struct sl_view){ first, (size_t)(end - first) };
        header.mac_input = (struct sl_view){ in.at, (size_t)(end - in.at) + strlen("---") };
    }
    if (rc == SL_E_RETRY && at_limit)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("file-damaged"),
                          _("the encrypted file is invalid: its header is longer than %u bytes"),
                          SL_AGE_HEADER_MAX);
    if (rc != SL_OK)
        return rc;
    header.bytes = (size_t)(c.at - in.at);
    *ret = header;
    return SL_OK;
}
