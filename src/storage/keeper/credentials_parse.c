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

#define FILE_READ_MAX 8192u /* bytes: an RSA key of 8192 bits has 6,500 */

struct reading {
    const struct sl_os *os; /* NULL: the values are literal */
    struct word words[SL_ACCESS_WORDS_MAX];
    size_t count, used; /* bytes of `at` */
    uint8_t *at;        /* SL_ACCESS_MAX bytes of a secret */
    unsigned line;
    /* Keys that have no room as they are: their passphrase may stand in a later line. */
    struct late {
        struct sl_secret *key; /* of the word of the same number, which has a name only */
        unsigned line;
    } late[SL_ACCESS_WORDS_MAX];
};

static void free_reading(struct reading *r)
{
    for (size_t i = 0; i < r->count; i++)
        sl_secret_free(r->late[i].key);
}

static bool put(struct reading *r, struct sl_view in)
{
    if (in.len > SL_ACCESS_MAX - r->used)
        return false;
    memcpy(r->at + r->used, in.at, in.len);
    r->used += in.len;
    return true;
}

/* The path is not shown: a password may begin with '@'. */
static sl_rc no_file(const struct reading *r, struct sl_err *err)
{
    return sl_fail_errno(err,
                         _("cannot read the file named after '@' in line %u of the credentials (if "
                           "the value itself begins with '@', write '@@')"),
                         r->line);
}

static sl_rc odd_file(const struct reading *r, struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("the file named after '@' in line %u of the credentials is not a regular "
                     "file, is empty, or is larger than %u bytes\n"
                     "  if the value itself begins with '@', write '@@'"),
                   r->line, SL_ACCESS_FILE_MAX);
}

static sl_rc put_base64(struct reading *r, struct sl_view in, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    size_t room = SL_BASE64_PADDED(in.len) + 1;

    SL_TRY(sl_secret_blank(room, &text, err));
    size_t len = sl_secret_base64(in, sl_secret_fill(text), room);
    return put(r, (struct sl_view){ sl_secret_expose(text).at, len })
               ? SL_OK
               : sl_access_fail_too_many(err);
}

/* Others that are too long are no keys, and have no short form. */
static bool is_long_key(const struct reading *r, struct sl_view in)
{
    static const char sign[] = "PRIVATE KEY-----";

    return (in.len > SL_ACCESS_FILE_MAX || SL_BASE64_PADDED(in.len) > SL_ACCESS_MAX - r->used) &&
           memmem(in.at, in.len, sign, sizeof sign - 1) != NULL;
}

static sl_rc open_value(const struct reading *r, struct sl_view path, int *ret, struct sl_err *err)
{
    char text[SL_PATH_MAX];
    struct stat st = { 0 };

    if (path.len == 0 || path.len >= sizeof text)
        return odd_file(r, err);
    memcpy(text, path.at, path.len);
    text[path.len] = '\0';
    /* A pipe could keep us waiting for ever. */
    SL_AUTO_FD file = { r->os, r->os->open(r->os->self, SL_OS_CWD, text,
                                           O_RDONLY | O_NOCTTY | O_NONBLOCK, 0, 0) };
    sl_wipe(text, sizeof text); /* which leaves errno alone */
    if (file.fd < 0 || r->os->fstat(r->os->self, file.fd, &st) != 0)
        return no_file(r, err);
    if (!S_ISREG(st.st_mode) || st.st_size <= 0 || st.st_size > (off_t)FILE_READ_MAX)
        return odd_file(r, err);
    *ret = file.fd;
    file.fd = -1;
    return SL_OK;
}

static sl_rc put_content(struct reading *r, struct sl_view in, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain_room = NULL;

    SL_TRY(sl_secret_blank(SL_TEXT_ROOM(in.len), &plain_room, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(plain_room), SL_TEXT_ROOM(in.len));
    /* A key or certificate in letters, whatever saved it; else bytes that are no text. */
    if (sl_text_saved(in, &plain, NULL) == SL_OK && plain.len > 0 && plain.len <= FILE_READ_MAX &&
        sl_utf8_valid(sl_buf_view(&plain)))
        in = sl_buf_view(&plain);
    if (is_long_key(r, in)) {
        r->late[r->count].line = r->line;
        return sl_secret_copy(in, &r->late[r->count].key, err);
    }
    return in.len > SL_ACCESS_FILE_MAX ? odd_file(r, err) : put_base64(r, in, err);
}

static sl_rc put_file(struct reading *r, struct sl_view path, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    SL_AUTO_FD file = { r->os, -1 };

    SL_TRY(open_value(r, path, &file.fd, err));
    SL_TRY(sl_secret_blank(FILE_READ_MAX + 1, &bytes, err));
    ssize_t n = sl_os_pread_all(r->os, file.fd, sl_secret_fill(bytes), FILE_READ_MAX + 1, 0);
    if (n < 0)
        return no_file(r, err);
    if (n == 0 || n > (ssize_t)FILE_READ_MAX)
        return odd_file(r, err);
    struct sl_view in = { sl_secret_expose(bytes).at, (size_t)n };
    return put_content(r, in, err);
}

/* In literal credentials, a private key is the base64 of its file. */
static sl_rc put_literal_key(struct reading *r, struct sl_view base64, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_secret_from_base64(base64, &key, err));
    return put_content(r, sl_secret_expose(key), err);
}

static struct sl_view trim(struct sl_view in)
{
    while (in.len > 0 && (in.at[0] == ' ' || in.at[0] == '\t')) {
        in.at++;
        in.len--;
    }
    while (in.len > 0 && (in.at[in.len - 1] == ' ' || in.at[in.len - 1] == '\t'))
        in.len--;
    return in;
}

/* People and spreadsheets put a value in quotes; what lies between one pair is the value. */
static struct sl_view unquote(struct sl_view in)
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

/* "name=value" as people type it: *name and *value without what stands around them. */
static bool split_given(struct sl_view line, struct sl_view *name, struct sl_view *value)
{
    const uint8_t *sign = line.len > 0 ? memchr(line.at, '=', line.len) : NULL;

    if (sign == NULL)
        return false;
    *name = trim((struct sl_view){ line.at, (size_t)(sign - line.at) });
    *value = trim((struct sl_view){ sign + 1, line.len - (size_t)(sign - line.at) - 1 });
    return sl_access_is_name(*name);
}

static sl_rc read_word(struct reading *r, struct sl_view line, struct sl_err *err)
{
    struct sl_view name = { 0 }, value = { 0 };

    if (!split_given(line, &name, &value))
        return sl_fail(
            err, SL_E_USAGE,
            _("line %u of the credentials is not of the form name=value\n"
              "  a name has lower-case letters, digits and '-', for example access-key=..."),
            r->line);
    struct word w = { name, name.len };
    const bool literal = r->os == NULL;
    if (!literal)
        value = unquote(value);
    if (!sl_access_is_value(value))
        return sl_fail(err, SL_E_USAGE,
                       _("the value in line %u of the credentials is empty, begins or ends with a "
                         "space, or contains control characters"),
                       r->line);
    for (size_t i = 0; i < r->count; i++)
        if (sl_access_compare_names(&r->words[i], &w) == 0)
            return sl_fail(err, SL_E_USAGE,
                           _("line %u of the credentials repeats a name that was already given"),
                           r->line);
    if (r->count == SL_ACCESS_WORDS_MAX)
        return sl_access_fail_too_many(err);
    size_t from = r->used;
    bool file = !literal && value.at[0] == '@' && !(value.len > 1 && value.at[1] == '@');
    if (!put(r, name) || !put(r, (struct sl_view){ (const uint8_t *)"=", 1 }))
        return sl_access_fail_too_many(err);
    size_t prefix = 0, marks = !literal && value.at[0] == '@' ? 1 : 0;
    struct sl_view rest = { value.at + marks, value.len - marks };
    (void)sl_access_part_of(name, &prefix);
    if (file)
        SL_TRY(put_file(r, rest, err));
    else if (literal && sl_view_is((struct sl_view){ name.at + prefix, name.len - prefix }, "key"))
        SL_TRY(put_literal_key(r, rest, err));
    else if (!put(r, rest))
        return sl_access_fail_too_many(err);
    if (r->late[r->count].key != NULL) {
        r->used = from;
        r->words[r->count++] = w;
        return SL_OK;
    }
    r->words[r->count++] = (struct word){ { r->at + from, r->used - from }, w.name };
    /* The line's end counts too. */
    return put(r, (struct sl_view){ (const uint8_t *)"\n", 1 }) ? SL_OK
                                                                : sl_access_fail_too_many(err);
}

/* "scheme://..." at the beginning of a line, up to the first blank. */
static size_t address_in(struct sl_view line)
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

static sl_rc read_address(const struct reading *r, struct sl_view in, char *ret, size_t room,
                          struct sl_err *err)
{
    for (size_t i = 0; i < in.len; i++)
        if (in.at[i] <= ' ' || in.at[i] > '~')
            return sl_fail(
                err, SL_E_USAGE,
                _("the keeper's address in line %u of the credentials contains invalid characters"),
                r->line);
    if (in.len >= room)
        return sl_fail(
            err, SL_E_USAGE,
            _("the keeper's address in line %u of the credentials is over %zu bytes long"), r->line,
            room - 1);
    memcpy(ret, in.at, in.len);
    ret[in.len] = '\0';
    return SL_OK;
}

/* The line of an invitation: an address, then words. */
static sl_rc read_invitation(struct reading *r, struct sl_view line, size_t address, char *url,
                             size_t room, struct sl_err *err)
{
    SL_TRY(read_address(r, (struct sl_view){ line.at, address }, url, room, err));
    line.at += address;
    line.len -= address;
    while (line.len > 0) {
        struct sl_view word = sl_view_until(&line, ' ');
        if (word.len > 0)
            SL_TRY(read_word(r, word, err));
    }
    return SL_OK;
}

static sl_rc read_all(struct reading *r, struct sl_view text, char *url, size_t room,
                      struct sl_err *err)
{
    bool first = true;

    while (text.len > 0) {
        struct sl_view line = trim(sl_view_until(&text, '\n'));
        while (line.len > 0 && line.at[0] == '>') /* quoted by a mail program */
            line = trim((struct sl_view){ line.at + 1, line.len - 1 });
        r->line++;
        if (line.len == 0)
            continue;
        size_t address = address_in(line);
        if (address > 0 && !first)
            return sl_fail(err, SL_E_USAGE,
                           _("line %u of the credentials begins with an address; only the first "
                             "line may contain the keeper's address"),
                           r->line);
        if (address > 0)
            SL_TRY(read_invitation(r, line, address, url, room, err));
        else
            SL_TRY(read_word(r, line, err));
        first = false;
    }
    return SL_OK;
}

static sl_rc no_room(unsigned line, struct sl_err *err)
{
    return sl_fail(
        err, SL_E_USAGE,
        _("the private key named in line %u is too large to store with the other credentials\n"
          "  create a shorter key: ssh-keygen -t ed25519 -f keeper-key"),
        line);
}

/* Long keys, when all other words are there. */
static sl_rc put_late(struct reading *r, struct sl_err *err)
{
    for (size_t i = 0; i < r->count; i++) {
        SL_AUTO_FREE(secret) *key = NULL;
        struct sl_view name = r->words[i].line, words = { 0 };
        size_t from = r->used, prefix = 0;
        if (r->late[i].key == NULL)
            continue;
        (void)sl_access_find_value((struct sl_view){ r->at, from },
                                   sl_access_part_of(name, &prefix), "key-words", &words);
        sl_rc rc = sl_remote_shorten_key(sl_secret_expose(r->late[i].key), words, &key, err);
        if (rc == SL_E_USAGE && sl_secret_expose(r->late[i].key).len <= SL_ACCESS_FILE_MAX)
            return sl_access_fail_too_many(err); /* a short key, among too many words */
        if (rc != SL_OK)
            return sl_note(err, rc,
                           _("storing the private key named in line %u of the credentials"),
                           r->late[i].line);
        size_t len = SL_BASE64_PADDED(sl_secret_expose(key).len);
        if (name.len + len + 2 > SL_ACCESS_MAX - from)
            return no_room(r->late[i].line, err);
        (void)put(r, name);
        (void)put(r, (struct sl_view){ (const uint8_t *)"=", 1 });
        SL_TRY(put_base64(r, sl_secret_expose(key), err));
        r->words[i].line = (struct sl_view){ r->at + from, r->used - from };
        (void)put(r, (struct sl_view){ (const uint8_t *)"\n", 1 });
    }
    return SL_OK;
}

sl_rc sl_access_read(const struct sl_os *os, struct sl_view text, char *url, size_t room,
                     struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *scratch = NULL;
    SL_AUTO_FREE(secret) *room_of_text = NULL;
    __attribute__((cleanup(free_reading))) struct reading r = { .os = os };
    char address[SL_PATH_MAX] = "";

    assert(room > 0);
    if (text.len > SL_ACCESS_GIVEN_MAX)
        return sl_access_fail_too_many(err);
    SL_TRY(sl_secret_blank(SL_ACCESS_MAX, &scratch, err));
    r.at = sl_secret_fill(scratch);
    SL_TRY(sl_secret_blank(SL_TEXT_ROOM(text.len) + 1, &room_of_text, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room_of_text), SL_TEXT_ROOM(text.len));
    SL_TRY(os != NULL ? sl_text_saved(text, &plain, err) : sl_buf_put(&plain, text, err));
    SL_TRY(read_all(&r, sl_buf_view(&plain), address, room < sizeof address ? room : sizeof address,
                    err));
    SL_TRY(put_late(&r, err));
    SL_TRY(sl_access_join_sorted(r.words, r.count, ret, err));
    memcpy(url, address, strlen(address) + 1);
    return SL_OK;
}
