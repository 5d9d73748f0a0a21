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
#include "text/generated_passphrase.h"
#include "text/text.h"

#define LINE_BYTES_MAX (SL_AGE_PASSPHRASE_MAX + 2u) /* The two extra bytes are for CR LF. */

bool sl_passphrase_is_noninteractive(const struct sl_passphrase_from *from)
{
    return from->file != NULL || from->fd >= 0 || from->command != NULL;
}

/* Removes the line ending, and any blank lines that follow it. */
static void strip_line_ending(struct sl_view *line)
{
    for (size_t i = line->len; i > 0; i--) {
        uint8_t c = line->at[i - 1];
        if (c == '\n')
            line->len = i - 1 - (i > 1 && line->at[i - 2] == '\r' ? 1 : 0);
        else if (c != ' ' && c != '\t' && c != '\r')
            return;
    }
}

/* Converts the input to UTF-8 if it begins with a UTF-16 byte order mark. *line then points into
 * *text. */
static sl_rc convert_if_utf16(struct sl_view *line, struct sl_secret **text, struct sl_err *err)
{
    if (!sl_text_is_utf16(*line))
        return SL_OK;
    SL_TRY(sl_secret_new_zeroed(SL_TEXT_OUTPUT_MAX(line->len), text, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(*text), SL_TEXT_OUTPUT_MAX(line->len));
    SL_TRY(sl_text_normalise(*line, &plain, err));
    *line = sl_buf_view(&plain);
    return SL_OK;
}

/* Checks that the first `len` bytes of `raw` are a single line, and copies the passphrase from it.
 * `source_name` is for error messages. */
static sl_rc extract_one_line_passphrase(const struct sl_secret *raw, size_t len,
                                         const char *source_name, struct sl_secret **ret,
                                         struct sl_err *err)
{
    struct sl_view line = { .at = sl_secret_expose(raw).at, .len = len };
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(convert_if_utf16(&line, &text, err));
    strip_line_ending(&line);
    if (line.len > 0 && memchr(line.at, '\n', line.len) != NULL) {
        SL_TRY(sl_text_refuse_unmarked_utf16(line, err));
        return sl_fail(err, SL_E_USAGE,
                       _("%s has more than one line\n"
                         "  a passphrase is a single line: remove the others"),
                       source_name);
    }
    if (line.len == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-needed"),
                          _("the passphrase is empty: %s"), source_name);
    if (line.len > SL_AGE_PASSPHRASE_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-too-long"),
                          _("the passphrase is over %u bytes long: %s"), SL_AGE_PASSPHRASE_MAX,
                          source_name);
    /* A UTF-16 file without a newline is passed on unconverted, because files from release 0.1 are
     * encrypted with those raw bytes. */
    if (text != NULL && memchr(sl_secret_expose(raw).at, '\n', len) == NULL)
        line = (struct sl_view){ sl_secret_expose(raw).at, len };
    return sl_secret_copy(line, ret, err);
}

static bool ends_with_newline(struct sl_view text)
{
    if (!sl_text_is_utf16(text))
        return text.at[text.len - 1] == '\n';
    return text.len % 2 == 0 &&
           memcmp(text.at + text.len - 2, text.at[0] == 0xff ? "\n\0" : "\0\n", 2) == 0;
}

/* Reads at most LINE_BYTES_MAX bytes. With `one_line`, it reads byte by byte, so that everything
 * after the first newline stays unread. */
static sl_rc read_passphrase_from_fd(const struct sl_os *os, int fd, bool one_line,
                                     const char *source_name, struct sl_secret **ret,
                                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *raw = NULL;
    size_t len = 0;

    SL_TRY(sl_secret_new_zeroed(LINE_BYTES_MAX, &raw, err));
    uint8_t *to = sl_secret_fill(raw);
    while (len < LINE_BYTES_MAX) {
        ssize_t got = os->read(os->self, fd, to + len, one_line ? 1 : LINE_BYTES_MAX - len);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read the passphrase from %s"), source_name);
        if (got == 0)
            break;
        len += (size_t)got;
        if (one_line && ends_with_newline((struct sl_view){ to, len }))
            break;
    }
    return extract_one_line_passphrase(raw, len, source_name, ret, err);
}

static sl_rc read_passphrase_from_file(const struct sl_os *os, const char *path,
                                       struct sl_secret **ret, struct sl_err *err)
{
    char display_path[256], source_name[300];

    (void)sl_message_escape(sl_view_of(path), display_path, sizeof display_path);
    (void)snprintf(source_name, sizeof source_name, "'%s'", display_path);
    SL_AUTO_FD file = { .os = os, .fd = os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
    if (file.fd < 0)
        return sl_fail_errno(err, _("cannot open passphrase file %s"), source_name);
    return read_passphrase_from_fd(os, file.fd, false, source_name, ret, err);
}

static sl_rc run_passphrase_command(const struct sl_os *os, const char *command,
                                    struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *raw = NULL;

    SL_TRY(sl_secret_new_zeroed(LINE_BYTES_MAX, &raw, err));
    /* The capacity equals the limit, so the buffer is never reallocated and the output stays in
     * guarded memory. */
    struct sl_buf out = { .at = sl_secret_fill(raw),
                          .cap = LINE_BYTES_MAX,
                          .limit = LINE_BYTES_MAX };
    int status = sl_os_shell_run(os, command, &out);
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
    return extract_one_line_passphrase(raw, out.len, _("the output of the passphrase command"), ret,
                                       err);
}

static sl_rc prompt_for_passphrase(const struct sl_os *os, const char *prompt,
                                   struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *raw = NULL;
    char full_prompt[SL_PASSPHRASE_PROMPT_SIZE];
    const char *newline = strrchr(prompt, '\n');
    ssize_t len = 0;

    SL_TRY(sl_secret_new_zeroed(LINE_BYTES_MAX, &raw, err));
    /* An empty line repeats the prompt, so that pressing Enter too early does not end the
     * command. */
    for (unsigned i = 0; i < SL_PASSPHRASE_TRIES && len == 0; i++) {
        (void)snprintf(full_prompt, sizeof full_prompt,
                       "%s: ", i > 0 && newline != NULL ? newline + 1 : prompt);
        len = os->prompt_secret(os->self, full_prompt, sl_secret_fill(raw), SL_AGE_PASSPHRASE_MAX);
    }
    /* The prompt may contain a suggested passphrase, which the user may have chosen. */
    sl_wipe(full_prompt, sizeof full_prompt);
    if (len < 0 && errno == EINTR)
        return sl_fail(err, SL_E_CANCELLED, _("interrupted"));
    if (len < 0 && errno == EMSGSIZE)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("passphrase-too-long"),
                          _("the passphrase is over %u bytes long"), SL_AGE_PASSPHRASE_MAX);
    if (len < 0)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("passphrase-needed"),
            _("a passphrase is needed, but there is no terminal to type it at\n"
              "  use one of: --passphrase-file, --passphrase-fd, --passphrase-command"));
    return extract_one_line_passphrase(raw, (size_t)len, _("nothing was typed"), ret, err);
}

/* Typing a passphrase twice does not reveal a wrong keyboard layout, so the second prompt does. */
static void format_second_prompt(const char *prompt, const struct sl_secret *first,
                                 const char *suggestion, char ret[SL_PASSPHRASE_PROMPT_SIZE])
{
    const bool differs = suggestion != NULL && !sl_view_is(sl_secret_expose(first), suggestion);
    char last_line[300];

    (void)snprintf(last_line, sizeof last_line, _("%s, once more"), prompt);
    (void)snprintf(ret, SL_PASSPHRASE_PROMPT_SIZE, "%s%s",
                   differs ? _("You did not type the suggested words. Is that on purpose?\n"
                               "If not, check the keyboard layout and Caps Lock first.\n")
                           : "",
                   last_line);
}

sl_rc sl_passphrase_prompt_twice(const struct sl_os *os, const char *prompt, const char *suggestion,
                                 struct sl_secret **ret, struct sl_err *err)
{
    const char *newline = strrchr(prompt, '\n');
    /* Only the last line of the prompt is repeated. The earlier lines are shown once. */
    const char *last_line = newline != NULL ? newline + 1 : prompt;
    char confirm_prompt[SL_PASSPHRASE_PROMPT_SIZE];

    for (unsigned i = 0; i < SL_PASSPHRASE_TRIES; i++) {
        SL_AUTO_FREE(secret) *first = NULL;
        SL_AUTO_FREE(secret) *second = NULL;
        char retry_prompt[300];

        (void)snprintf(retry_prompt, sizeof retry_prompt, _("the passphrases do not match; %s"),
                       last_line);
        SL_TRY(prompt_for_passphrase(os, i == 0 ? prompt : retry_prompt, &first, err));
        format_second_prompt(last_line, first, suggestion, confirm_prompt);
        SL_TRY(prompt_for_passphrase(os, confirm_prompt, &second, err));
        if (sl_secret_equal(first, second)) {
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
    char source_name[64];

    if (from->file != NULL)
        return read_passphrase_from_file(os, from->file, ret, err);
    if (from->fd >= 0) {
        (void)snprintf(source_name, sizeof source_name, _("file descriptor %d"), from->fd);
        return read_passphrase_from_fd(os, from->fd, true, source_name, ret, err);
    }
    if (from->command != NULL)
        return run_passphrase_command(os, from->command, ret, err);
    return twice ? sl_passphrase_prompt_twice(os, prompt, NULL, ret, err)
                 : prompt_for_passphrase(os, prompt, ret, err);
}

const char *sl_passphrase_home_prompt(void)
{
    return _("your passphrase");
}

/* The bytes of a file are tried before its text, because stored data may be encrypted with any
 * bytes. *passphrase becomes the one that was tried last. */
static sl_rc check_bytes_then_text(sl_passphrase_check_fn *check, void *ctx,
                                   struct sl_secret **passphrase, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    struct sl_err cause = { 0 };
    const sl_rc rc = check(ctx, *passphrase, err);

    if (rc != SL_E_REFUSED)
        return rc;
    if (sl_text_decode_passphrase(*passphrase, &text, &cause) != SL_OK)
        return sl_fail_from(err, rc, &cause);
    if (sl_secret_equal(text, *passphrase))
        return rc;
    sl_secret_free(*passphrase);
    *passphrase = SL_TAKE(text);
    return check(ctx, *passphrase, err);
}

sl_rc sl_passphrase_read_verified(const struct sl_os *os, const struct sl_passphrase_from *from,
                                  const char *prompt, sl_passphrase_check_fn *check, void *ctx,
                                  struct sl_secret **ret, struct sl_err *err)
{
    unsigned tries = sl_passphrase_is_noninteractive(from) ? 1 : SL_PASSPHRASE_TRIES;
    char retry_prompt[SL_PASSPHRASE_PROMPT_SIZE];
    sl_rc rc = SL_E_REFUSED;

    (void)snprintf(retry_prompt, sizeof retry_prompt,
                   _("Check the keyboard layout and Caps Lock.\nwrong passphrase; %s"), prompt);
    for (unsigned i = 0; i < tries && rc == SL_E_REFUSED; i++) {
        SL_AUTO_FREE(secret) *typed = NULL;
        SL_TRY(sl_passphrase_read(os, from, i == 0 ? prompt : retry_prompt, false, &typed, err));
        rc = check_bytes_then_text(check, ctx, &typed, err);
        if (rc == SL_OK)
            *ret = SL_TAKE(typed);
    }
    return rc;
}

/* ---- judging a typed passphrase ---- */

sl_rc sl_passphrase_check_same(void *other, const struct sl_secret *passphrase, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *one = NULL, *two = NULL;

    if (other == NULL)
        return SL_E_REFUSED;
    SL_TRY(sl_text_normalise_passphrase(other, SL_TEXT_FORM_CANONICAL, &one, err));
    SL_TRY(sl_text_normalise_passphrase(passphrase, SL_TEXT_FORM_CANONICAL, &two, err));
    return sl_secret_equal(one, two) ? SL_OK : SL_E_REFUSED;
}

sl_rc sl_passphrase_has_generated_form(const struct sl_secret *passphrase, bool *ret,
                                       struct sl_err *err)
{
    SL_AUTO_FREE(secret) *canonical = NULL;

    SL_TRY(sl_text_normalise_passphrase(passphrase, SL_TEXT_FORM_CANONICAL, &canonical, err));
    *ret = sl_generated_passphrase_is_plausible(sl_secret_expose(canonical));
    return SL_OK;
}
