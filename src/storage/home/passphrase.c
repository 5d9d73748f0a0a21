/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a passphrase from the source that the user chose; passphrase.h has the rules. The bytes
 * never touch ordinary memory, because every read goes directly into a guarded buffer.
 */
#include "home/passphrase.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/os_shell.h"
#include "crypto/age.h"
#include "format/field_writer.h"
#include "text/text.h"

#define ROOM (SL_AGE_PASSPHRASE_MAX + 2u) /* the line and its CR LF */

bool sl_passphrase_named(const struct sl_passphrase_from *from)
{
    return from->file != NULL || from->fd >= 0 || from->command != NULL;
}

/* Without its line end, and without lines of blanks behind it. */
static void drop_end(struct sl_view *line)
{
    for (size_t i = line->len; i > 0; i--) {
        uint8_t c = line->at[i - 1];
        if (c == '\n')
            line->len = i - 1 - (i > 1 && line->at[i - 2] == '\r' ? 1 : 0);
        else if (c != ' ' && c != '\t' && c != '\r')
            return;
    }
}

/* A file that says of itself that it is UTF-16; *line is then a piece of *text. */
static sl_rc from_utf16(struct sl_view *line, struct sl_secret **text, struct sl_err *err)
{
    if (line->len < 2 ||
        (memcmp(line->at, "\xff\xfe", 2) != 0 && memcmp(line->at, "\xfe\xff", 2) != 0))
        return SL_OK;
    SL_TRY(sl_secret_blank(SL_TEXT_ROOM(line->len), text, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(*text), SL_TEXT_ROOM(line->len));
    SL_TRY(sl_text_saved(*line, &plain, err));
    *line = sl_buf_view(&plain);
    return SL_OK;
}

/* Judge `len` bytes in `raw` as one line of `whence` and copy the passphrase out of it. */
static sl_rc take_line(const struct sl_secret *raw, size_t len, const char *whence,
                       struct sl_secret **ret, struct sl_err *err)
{
    struct sl_view line = { .at = sl_secret_expose(raw).at, .len = len };
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(from_utf16(&line, &text, err));
    drop_end(&line);
    if (line.len > 0 && memchr(line.at, '\n', line.len) != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("%s has more than one line\n"
                         "  a passphrase is a single line: remove the others"),
                       whence);
    if (line.len == 0)
        return sl_fail(err, SL_E_USAGE, _("the passphrase is empty: %s"), whence);
    if (line.len > SL_AGE_PASSPHRASE_MAX)
        return sl_fail(err, SL_E_USAGE, _("the passphrase is over %u bytes long: %s"),
                       SL_AGE_PASSPHRASE_MAX, whence);
    if (text != NULL && memchr(sl_secret_expose(raw).at, '\n', len) == NULL)
        line =
            (struct sl_view){ sl_secret_expose(raw).at, len }; /* release 0.1 sealed with these */
    return sl_secret_copy(line, ret, err);
}

/* Of up to ROOM bytes; with `one_line` byte by byte and no further than the first newline. */
static sl_rc from_fd(const struct sl_os *os, int fd, bool one_line, const char *whence,
                     struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *raw = NULL;
    size_t len = 0;

    SL_TRY(sl_secret_blank(ROOM, &raw, err));
    uint8_t *to = sl_secret_fill(raw);
    while (len < ROOM) {
        ssize_t got = os->read(os->self, fd, to + len, one_line ? 1 : ROOM - len);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read the passphrase from %s"), whence);
        if (got == 0)
            break;
        len += (size_t)got;
        if (one_line && to[len - 1] == '\n')
            break;
    }
    return take_line(raw, len, whence, ret, err);
}

static sl_rc from_file(const struct sl_os *os, const char *path, struct sl_secret **ret,
                       struct sl_err *err)
{
    char plain[256], whence[300];

    (void)sl_plain(sl_view_of(path), plain, sizeof plain);
    (void)snprintf(whence, sizeof whence, "'%s'", plain);
    SL_AUTO_FD file = { .os = os, .fd = os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
    if (file.fd < 0)
        return sl_fail_errno(err, _("cannot open passphrase file %s"), whence);
    return from_fd(os, file.fd, false, whence, ret, err);
}

static sl_rc from_command(const struct sl_os *os, const char *command, struct sl_secret **ret,
                          struct sl_err *err)
{
    SL_AUTO_FREE(secret) *raw = NULL;

    SL_TRY(sl_secret_blank(ROOM, &raw, err));
    /* A buffer that is already as large as it may become is never moved: it stays in `raw`. */
    struct sl_buf out = { .at = sl_secret_fill(raw), .cap = ROOM, .limit = ROOM };
    int status = sl_os_run_shell(os, command, &out);
    if (status < 0 && out.len == 0)
        return sl_fail_errno(err, _("cannot run the passphrase command"));
    if (status < 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("the passphrase command printed too much: the limit is one line of %u bytes"),
            SL_AGE_PASSPHRASE_MAX);
    if (status > 0)
        return sl_fail(err, SL_E_SYSTEM, _("the passphrase command failed: exit status %d"),
                       status);
    return take_line(raw, out.len, _("the output of the passphrase command"), ret, err);
}

static sl_rc ask_once(const struct sl_os *os, const char *prompt, struct sl_secret **ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(secret) *raw = NULL;
    char shown[SL_PASSPHRASE_PROMPT];
    const char *line = strrchr(prompt, '\n');
    ssize_t len = 0;

    SL_TRY(sl_secret_blank(ROOM, &raw, err));
    /* One Enter too early loses nothing: it is asked again. */
    for (unsigned i = 0; i < SL_PASSPHRASE_TRIES && len == 0; i++) {
        (void)snprintf(shown, sizeof shown, "%s: ", i > 0 && line != NULL ? line + 1 : prompt);
        len = os->ask(os->self, shown, sl_secret_fill(raw), SL_AGE_PASSPHRASE_MAX);
    }
    sl_wipe(shown, sizeof shown); /* it may offer the passphrase that was then typed */
    if (len < 0 && errno == EINTR)
        return sl_fail(err, SL_E_CANCELLED, _("interrupted"));
    if (len < 0 && errno == EMSGSIZE)
        return sl_fail(err, SL_E_USAGE, _("the passphrase is over %u bytes long"),
                       SL_AGE_PASSPHRASE_MAX);
    if (len < 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a passphrase is needed, but there is no terminal to type it at\n"
                         "  use one of: --passphrase-file, --passphrase-fd, --passphrase-command"));
    return take_line(raw, (size_t)len, _("nothing was typed"), ret, err);
}

static sl_rc ask_twice(const struct sl_os *os, const char *prompt, struct sl_secret **ret,
                       struct sl_err *err)
{
    const char *line = strrchr(prompt, '\n');
    const char *last = line != NULL ? line + 1 : prompt; /* what stands before it is said once */
    char again[300];

    (void)snprintf(again, sizeof again, _("%s, once more"), last);
    for (unsigned i = 0; i < SL_PASSPHRASE_TRIES; i++) {
        SL_AUTO_FREE(secret) *first = NULL;
        SL_AUTO_FREE(secret) *second = NULL;
        char retry[300];

        (void)snprintf(retry, sizeof retry, _("the passphrases do not match; %s"), last);
        SL_TRY(ask_once(os, i == 0 ? prompt : retry, &first, err));
        SL_TRY(ask_once(os, again, &second, err));
        if (sl_secret_same(first, second)) {
            *ret = SL_TAKE(first);
            return SL_OK;
        }
    }
    return sl_fail(err, SL_E_USAGE, _("the passphrases did not match in %u attempts"),
                   SL_PASSPHRASE_TRIES);
}

sl_rc sl_passphrase_read(const struct sl_os *os, const struct sl_passphrase_from *from,
                         const char *prompt, bool twice, struct sl_secret **ret, struct sl_err *err)
{
    char whence[64];

    if (from->file != NULL)
        return from_file(os, from->file, ret, err);
    if (from->fd >= 0) {
        (void)snprintf(whence, sizeof whence, _("file descriptor %d"), from->fd);
        return from_fd(os, from->fd, true, whence, ret, err);
    }
    if (from->command != NULL)
        return from_command(os, from->command, ret, err);
    return twice ? ask_twice(os, prompt, ret, err) : ask_once(os, prompt, ret, err);
}

const char *sl_passphrase_yours(void)
{
    return _("your passphrase");
}

sl_rc sl_passphrase_open(const struct sl_os *os, const struct sl_passphrase_from *from,
                         const char *prompt, sl_passphrase_opens *opens, void *who,
                         struct sl_secret **ret, struct sl_err *err)
{
    unsigned tries = sl_passphrase_named(from) ? 1 : SL_PASSPHRASE_TRIES;
    char again[SL_PASSPHRASE_PROMPT];
    sl_rc rc = SL_E_REFUSED;

    (void)snprintf(again, sizeof again, _("wrong passphrase; %s"), prompt);
    for (unsigned i = 0; i < tries && rc == SL_E_REFUSED; i++) {
        SL_AUTO_FREE(secret) *typed = NULL;
        SL_TRY(sl_passphrase_read(os, from, i == 0 ? prompt : again, false, &typed, err));
        rc = opens(who, typed, err);
        if (rc == SL_OK)
            *ret = SL_TAKE(typed);
    }
    return rc;
}
