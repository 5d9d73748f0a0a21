/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a keeper's credentials from user input, including the files that it names. Values stay in
 * guarded memory throughout. No message shows any part of the input, because a user who forgets a
 * name writes a password in its place.
 */
#include <assert.h>
#include <fcntl.h>
#include <string.h>

#include "base/base64.h"
#include "base/limits.h"
#include "base/message.h"
#include "base/utf8.h"
#include "format/field_writer.h"
#include "keeper/credentials_internal.h"
#include "keeper/remote_requests.h"
#include "text/text.h"

#define FILE_READ_MAX 8192u /* The file of an 8192-bit RSA key has about 6,500 bytes. */

struct parser {
    const struct sl_os *os; /* NULL: quotes and '@FILE' in values are not interpreted */
    struct credential items[SL_CREDENTIALS_COUNT_MAX];
    size_t count, used; /* number of items; bytes used in `buffer` */
    uint8_t *buffer;    /* SL_CREDENTIALS_BYTES_MAX bytes of guarded memory */
    unsigned line;
    /* Private keys that must be compacted to fit. They are processed last, because their passphrase
     * may be in a later line. */
    struct deferred_key {
        /* The value for the item with the same index, which has only its name so far. */
        struct sl_secret *key;
        unsigned line;
    } deferred[SL_CREDENTIALS_COUNT_MAX];
};

static void parser_clear(struct parser *parser)
{
    for (size_t i = 0; i < parser->count; i++)
        sl_secret_free(parser->deferred[i].key);
}

static bool append_bytes(struct parser *parser, struct sl_view in)
{
    if (in.len > SL_CREDENTIALS_BYTES_MAX - parser->used)
        return false;
    memcpy(parser->buffer + parser->used, in.at, in.len);
    parser->used += in.len;
    return true;
}

/* The message omits the path, which may really be a password that begins with '@'. */
static sl_rc fail_unreadable_file(const struct parser *parser, struct sl_err *err)
{
    return sl_fail_errno(err,
                         _("cannot read the file named after '@' in line %u of the credentials (if "
                           "the value itself begins with '@', write '@@')"),
                         parser->line);
}

static sl_rc fail_unsuitable_file(const struct parser *parser, struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("the file named after '@' in line %u of the credentials is not a regular "
                     "file, is empty, or is larger than %u bytes\n"
                     "  if the value itself begins with '@', write '@@'"),
                   parser->line, SL_CREDENTIALS_FILE_MAX);
}

static sl_rc append_base64(struct parser *parser, struct sl_view in, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    size_t capacity = SL_BASE64_PADDED_LEN(in.len) + 1;

    SL_TRY(sl_secret_new_zeroed(capacity, &text, err));
    size_t len = sl_secret_encode_base64(in, sl_secret_fill(text), capacity);
    return append_bytes(parser, (struct sl_view){ sl_secret_expose(text).at, len })
               ? SL_OK
               : sl_credentials_fail_too_many(err);
}

/* Returns true for a private key that does not fit. Other files have no shorter form, however long
 * they are. */
static bool is_oversized_key(const struct parser *parser, struct sl_view in)
{
    static const char marker[] = "PRIVATE KEY-----";

    return (in.len > SL_CREDENTIALS_FILE_MAX ||
            SL_BASE64_PADDED_LEN(in.len) > SL_CREDENTIALS_BYTES_MAX - parser->used) &&
           memmem(in.at, in.len, marker, sizeof marker - 1) != NULL;
}

static sl_rc open_value_file(const struct parser *parser, struct sl_view path, int *ret,
                             struct sl_err *err)
{
    char text[SL_PATH_MAX];
    struct stat st = { 0 };

    if (path.len == 0 || path.len >= sizeof text)
        return fail_unsuitable_file(parser, err);
    memcpy(text, path.at, path.len);
    text[path.len] = '\0';
    /* Without O_NONBLOCK, opening a named pipe could block for ever. */
    SL_AUTO_FD file = { parser->os, parser->os->open(parser->os->self, SL_OS_CWD, text,
                                                     O_RDONLY | O_NOCTTY | O_NONBLOCK, 0, 0) };
    sl_wipe(text, sizeof text); /* sl_wipe() does not change errno. */
    if (file.fd < 0 || parser->os->fstat(parser->os->self, file.fd, &st) != 0)
        return fail_unreadable_file(parser, err);
    if (!S_ISREG(st.st_mode) || st.st_size <= 0 || st.st_size > (off_t)FILE_READ_MAX)
        return fail_unsuitable_file(parser, err);
    *ret = file.fd;
    file.fd = -1;
    return SL_OK;
}

static sl_rc add_file_value(struct parser *parser, struct sl_view in, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text_buffer = NULL;

    SL_TRY(sl_secret_new_zeroed(SL_TEXT_OUTPUT_MAX(in.len), &text_buffer, err));
    struct sl_buf normalised =
        sl_buf_fixed(sl_secret_fill(text_buffer), SL_TEXT_OUTPUT_MAX(in.len));
    /* A key or certificate in text form is normalised, whichever editor saved it. Binary content is
     * used unchanged. */
    if (sl_text_normalise(in, &normalised, NULL) == SL_OK && normalised.len > 0 &&
        normalised.len <= FILE_READ_MAX && sl_utf8_is_valid(sl_buf_view(&normalised)))
        in = sl_buf_view(&normalised);
    if (is_oversized_key(parser, in)) {
        parser->deferred[parser->count].line = parser->line;
        return sl_secret_copy(in, &parser->deferred[parser->count].key, err);
    }
    return in.len > SL_CREDENTIALS_FILE_MAX ? fail_unsuitable_file(parser, err)
                                            : append_base64(parser, in, err);
}

static sl_rc read_file_into_credential_value(struct parser *parser, struct sl_view path,
                                             struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    SL_AUTO_FD file = { parser->os, -1 };

    SL_TRY(open_value_file(parser, path, &file.fd, err));
    SL_TRY(sl_secret_new_zeroed(FILE_READ_MAX + 1, &bytes, err));
    ssize_t n = sl_os_pread_all(parser->os, file.fd, sl_secret_fill(bytes), FILE_READ_MAX + 1, 0);
    if (n < 0)
        return fail_unreadable_file(parser, err);
    if (n == 0 || n > (ssize_t)FILE_READ_MAX)
        return fail_unsuitable_file(parser, err);
    struct sl_view in = { sl_secret_expose(bytes).at, (size_t)n };
    return add_file_value(parser, in, err);
}

/* If values are literal and cannot name a file, a private key is given as the base64 of its
 * file. */
static sl_rc append_ssh_key_given_as_base64(struct parser *parser, struct sl_view base64,
                                            struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_secret_from_base64(base64, &key, err));
    return add_file_value(parser, sl_secret_expose(key), err);
}

static struct sl_view trim_spaces(struct sl_view in)
{
    while (in.len > 0 && (in.at[0] == ' ' || in.at[0] == '\t')) {
        in.at++;
        in.len--;
    }
    while (in.len > 0 && (in.at[in.len - 1] == ' ' || in.at[in.len - 1] == '\t'))
        in.len--;
    return in;
}

/* Removes one pair of surrounding quotes, which people and spreadsheets often add to a value. */
static struct sl_view strip_quotes(struct sl_view in)
{
    static const char *const pairs[][2] = {
        { "\"", "\"" }, { "'", "'" }, { "\xe2\x80\x9c", "\xe2\x80\x9d" }, { "\xc2\xab", "\xc2\xbb" }
    };

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        size_t len = strlen(pairs[i][0]);
        if (in.len > 2 * len && memcmp(in.at, pairs[i][0], len) == 0 &&
            memcmp(in.at + in.len - len, pairs[i][1], len) == 0)
            return (struct sl_view){ in.at + len, in.len - 2 * len };
    }
    return in;
}

/* Splits a typed line "name=value", and trims the spaces around both parts. */
static bool split_name_value(struct sl_view line, struct sl_view *name, struct sl_view *value)
{
    const uint8_t *equals = line.len > 0 ? memchr(line.at, '=', line.len) : NULL;

    if (equals == NULL)
        return false;
    *name = trim_spaces((struct sl_view){ line.at, (size_t)(equals - line.at) });
    *value = trim_spaces((struct sl_view){ equals + 1, line.len - (size_t)(equals - line.at) - 1 });
    return sl_credentials_is_valid_name(*name);
}

static sl_rc parse_credential(struct parser *parser, struct sl_view line, struct sl_err *err)
{
    struct sl_view name = { 0 }, value = { 0 };

    if (!split_name_value(line, &name, &value))
        return sl_fail(
            err, SL_E_USAGE,
            _("line %u of the credentials is not of the form name=value\n"
              "  a name has lower-case letters, digits and '-', for example access-key=..."),
            parser->line);
    struct credential item = { name, name.len };
    const bool literal = parser->os == NULL;
    if (!literal)
        value = strip_quotes(value);
    if (!sl_credentials_is_valid_value(value))
        return sl_fail(err, SL_E_USAGE,
                       _("the value in line %u of the credentials is empty, begins or ends with a "
                         "space, or contains control characters"),
                       parser->line);
    for (size_t i = 0; i < parser->count; i++)
        if (sl_credentials_compare_names(&parser->items[i], &item) == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("line %u of the credentials repeats a name that was already given"),
                           parser->line);
    if (parser->count == SL_CREDENTIALS_COUNT_MAX)
        return sl_credentials_fail_too_many(err);
    size_t from = parser->used;
    bool is_file = !literal && value.at[0] == '@' && !(value.len > 1 && value.at[1] == '@');
    if (!append_bytes(parser, name) ||
        !append_bytes(parser, (struct sl_view){ (const uint8_t *)"=", 1 }))
        return sl_credentials_fail_too_many(err);
    size_t prefix = 0, skip = !literal && value.at[0] == '@' ? 1 : 0;
    struct sl_view rest = { value.at + skip, value.len - skip };
    (void)sl_credentials_role_of_name(name, &prefix);
    if (is_file)
        SL_TRY(read_file_into_credential_value(parser, rest, err));
    else if (literal && sl_view_is((struct sl_view){ name.at + prefix, name.len - prefix }, "key"))
        SL_TRY(append_ssh_key_given_as_base64(parser, rest, err));
    else if (!append_bytes(parser, rest))
        return sl_credentials_fail_too_many(err);
    if (parser->deferred[parser->count].key != NULL) {
        parser->used = from;
        parser->items[parser->count++] = item;
        return SL_OK;
    }
    parser->items[parser->count++] =
        (struct credential){ { parser->buffer + from, parser->used - from }, item.name_len };
    /* The line feed also counts against the size limit. */
    return append_bytes(parser, (struct sl_view){ (const uint8_t *)"\n", 1 })
               ? SL_OK
               : sl_credentials_fail_too_many(err);
}

/* Returns the length of a URL at the start of the line, up to the first space, or 0 if there is
 * none. */
static size_t leading_url_length(struct sl_view line)
{
    size_t i = 0;

    while (i < line.len && line.at[i] >= 'a' && line.at[i] <= 'z')
        i++;
    while (i > 0 && i < line.len &&
           ((line.at[i] >= 'a' && line.at[i] <= 'z') || (line.at[i] >= '0' && line.at[i] <= '9')))
        i++;
    if (i == 0 || line.len - i < 3 || memcmp(line.at + i, "://", 3) != 0)
        return 0;
    return sl_view_until(&line, ' ').len;
}

static sl_rc set_url(const struct parser *parser, struct sl_view in, char *ret, size_t capacity,
                     struct sl_err *err)
{
    for (size_t i = 0; i < in.len; i++)
        if (in.at[i] <= ' ' || in.at[i] > '~')
            return sl_fail(
                err, SL_E_USAGE,
                _("the keeper's address in line %u of the credentials contains invalid characters"),
                parser->line);
    if (in.len >= capacity)
        return sl_fail(
            err, SL_E_USAGE,
            _("the keeper's address in line %u of the credentials is over %zu bytes long"),
            parser->line, capacity - 1);
    memcpy(ret, in.at, in.len);
    ret[in.len] = '\0';
    return SL_OK;
}

/* A keeper server's invitation is one line: a URL and then credentials, separated by spaces. */
static sl_rc parse_invitation_line(struct parser *parser, struct sl_view line, size_t url_len,
                                   char *url, size_t capacity, struct sl_err *err)
{
    SL_TRY(set_url(parser, (struct sl_view){ line.at, url_len }, url, capacity, err));
    line.at += url_len;
    line.len -= url_len;
    while (line.len > 0) {
        struct sl_view field = sl_view_until(&line, ' ');
        if (field.len > 0)
            SL_TRY(parse_credential(parser, field, err));
    }
    return SL_OK;
}

static sl_rc parse_credential_lines(struct parser *parser, struct sl_view text, char *url,
                                    size_t capacity, struct sl_err *err)
{
    bool first = true;

    while (text.len > 0) {
        struct sl_view line = trim_spaces(sl_view_until(&text, '\n'));
        while (line.len > 0 && line.at[0] == '>') /* Mail programs put '>' before quoted lines. */
            line = trim_spaces((struct sl_view){ line.at + 1, line.len - 1 });
        parser->line++;
        if (line.len == 0)
            continue;
        size_t url_len = leading_url_length(line);
        if (url_len > 0 && !first)
            return sl_fail(err, SL_E_USAGE,
                           _("line %u of the credentials begins with an address; only the first "
                             "line may contain the keeper's address"),
                           parser->line);
        if (url_len > 0)
            SL_TRY(parse_invitation_line(parser, line, url_len, url, capacity, err));
        else
            SL_TRY(parse_credential(parser, line, err));
        first = false;
    }
    return SL_OK;
}

static sl_rc fail_key_too_large(unsigned line, struct sl_err *err)
{
    return sl_fail(
        err, SL_E_USAGE,
        _("the private key named in line %u is too large to store with the other credentials\n"
          "  create a shorter key: ssh-keygen -t ed25519 -f keeper-key"),
        line);
}

/* Compacts and appends the oversized private keys, after all other credentials are parsed. */
static sl_rc append_large_ssh_keys(struct parser *parser, struct sl_err *err)
{
    for (size_t i = 0; i < parser->count; i++) {
        SL_AUTO_FREE(secret) *key = NULL;
        struct sl_view name = parser->items[i].line, passphrase = { 0 };
        size_t from = parser->used, prefix = 0;
        if (parser->deferred[i].key == NULL)
            continue;
        (void)sl_credentials_find_value((struct sl_view){ parser->buffer, from },
                                        sl_credentials_role_of_name(name, &prefix), "key-words",
                                        &passphrase);
        sl_rc rc = sl_remote_compact_ssh_key(sl_secret_expose(parser->deferred[i].key), passphrase,
                                             &key, err);
        /* The key is small already, so the other credentials take too much space. */
        if (rc == SL_E_USAGE &&
            sl_secret_expose(parser->deferred[i].key).len <= SL_CREDENTIALS_FILE_MAX)
            return sl_credentials_fail_too_many(err);
        if (rc != SL_OK)
            return sl_note(err, rc,
                           _("storing the private key named in line %u of the credentials"),
                           parser->deferred[i].line);
        size_t len = SL_BASE64_PADDED_LEN(sl_secret_expose(key).len);
        if (name.len + len + 2 > SL_CREDENTIALS_BYTES_MAX - from)
            return fail_key_too_large(parser->deferred[i].line, err);
        (void)append_bytes(parser, name);
        (void)append_bytes(parser, (struct sl_view){ (const uint8_t *)"=", 1 });
        SL_TRY(append_base64(parser, sl_secret_expose(key), err));
        parser->items[i].line = (struct sl_view){ parser->buffer + from, parser->used - from };
        (void)append_bytes(parser, (struct sl_view){ (const uint8_t *)"\n", 1 });
    }
    return SL_OK;
}

sl_rc sl_credentials_parse(const struct sl_os *os, struct sl_view text, char *url, size_t capacity,
                           struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *scratch = NULL;
    SL_AUTO_FREE(secret) *text_buffer = NULL;
    __attribute__((cleanup(parser_clear))) struct parser parser = { .os = os };
    char address[SL_PATH_MAX] = "";

    assert(capacity > 0);
    if (text.len > SL_CREDENTIALS_INPUT_MAX)
        return sl_credentials_fail_too_many(err);
    SL_TRY(sl_secret_new_zeroed(SL_CREDENTIALS_BYTES_MAX, &scratch, err));
    parser.buffer = sl_secret_fill(scratch);
    SL_TRY(sl_secret_new_zeroed(SL_TEXT_OUTPUT_MAX(text.len) + 1, &text_buffer, err));
    struct sl_buf normalised =
        sl_buf_fixed(sl_secret_fill(text_buffer), SL_TEXT_OUTPUT_MAX(text.len));
    SL_TRY(os != NULL ? sl_text_normalise(text, &normalised, err)
                      : sl_buf_put(&normalised, text, err));
    SL_TRY(parse_credential_lines(&parser, sl_buf_view(&normalised), address,
                                  capacity < sizeof address ? capacity : sizeof address, err));
    SL_TRY(append_large_ssh_keys(&parser, err));
    SL_TRY(sl_credentials_join_sorted(parser.items, parser.count, ret, err));
    memcpy(url, address, strlen(address) + 1);
    return SL_OK;
}
