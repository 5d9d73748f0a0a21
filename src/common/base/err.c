/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills in struct sl_err, maps errno to a result code, and appends context lines to errors.
 */
#include "base/err.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"

SL_PRINTF(3, 0)
static void vappend_text(char *text, size_t capacity, const char *fmt, va_list ap)
{
    size_t used = strlen(text), available = capacity - used;
    int len = vsnprintf(text + used, available, fmt, ap);

    if (len < 0 || (size_t)len >= available)
        text[sl_utf8_trim_partial_char(text).len] = '\0';
}

SL_PRINTF(2, 3)
static void append_to_error_text(struct sl_err *err, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    vappend_text(err->text, sizeof err->text, fmt, ap);
    va_end(ap);
}

/* The result code tells the caller what to do: look elsewhere, try again, or repair the machine. */
static sl_rc errno_to_rc(int errnum)
{
    switch (errnum) {
    case ENOENT: return SL_E_MISSING;
    case ENODEV: /* The disk or network share is disconnected, and may come back. */
    case ENOTCONN:
    case ESTALE:
    case ETIMEDOUT:
    case EHOSTDOWN:
    case EHOSTUNREACH: return SL_E_RETRY;
    default: return SL_E_SYSTEM;
    }
}

static const char *errno_to_kind(int errnum)
{
    static const struct {
        const char *kind;
        int number;
    } errors[] = {
        { "disk-full", ENOSPC },     { "disk-full", EDQUOT },    { "disk-gone", ENODEV },
        { "disk-gone", ENXIO },      { "disk-gone", ENOMEDIUM }, { "disk-gone", ESTALE },
        { "disk-gone", ENOTCONN },   { "not-found", ENOENT },    { "read-only", EROFS },
        { "no-permission", EACCES }, { "no-permission", EPERM }, { "io-error", EIO },
        { "file-too-large", EFBIG }, { "file-in-use", EBUSY },   { "out-of-memory", ENOMEM },
    };

    for (size_t i = 0; i < sizeof errors / sizeof *errors; i++)
        if (errors[i].number == errnum)
            return errors[i].kind;
    return NULL;
}

/* *err may be its own cause, so it is written last. */
SL_PRINTF(4, 0)
static void set_error(struct sl_err *err, sl_rc rc, const struct sl_tag *tag, const char *fmt,
                      va_list ap)
{
    if (err == NULL)
        return;
    const struct sl_err *cause = tag != NULL ? tag->cause : NULL;
    struct sl_err result = { .rc = rc,
                             .system_error = cause != NULL ? cause->system_error : 0,
                             .meaning = sl_meaning_of(tag) };
    if (tag != NULL && tag->code != NULL)
        (void)sl_set_error_kind(&result, rc, tag->code);
    else if (cause != NULL && tag->kind == NULL)
        (void)sl_set_error_kind(&result, rc, cause->kind);
    vappend_text(result.text, sizeof result.text, fmt, ap);
    *err = result;
}

sl_rc sl_fail(struct sl_err *err, sl_rc rc, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    set_error(err, rc, NULL, fmt, ap);
    va_end(ap);
    return rc;
}

sl_rc sl_fail_as(struct sl_err *err, sl_rc rc, const struct sl_tag *tag, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    set_error(err, rc, tag, fmt, ap);
    va_end(ap);
    return rc;
}

sl_rc sl_fail_from(struct sl_err *err, sl_rc rc, const struct sl_err *cause)
{
    return sl_fail_as(err, rc, SL_CAUSE(cause), "%s", cause->text);
}

sl_rc sl_fail_memory(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"), _("out of memory"));
}

sl_rc sl_fail_errno(struct sl_err *err, const char *fmt, ...)
{
    const int errnum = errno;
    const char *description = strerrordesc_np(errnum);
    sl_rc rc = errno_to_rc(errnum);
    va_list ap;

    if (err == NULL)
        return rc;
    va_start(ap, fmt);
    set_error(err, rc, SL_TAG(errno_to_kind(errnum)), fmt, ap);
    va_end(ap);
    err->system_error = errnum;
    append_to_error_text(err, ": %s", description != NULL ? description : "?");
    return rc;
}

sl_rc sl_note(struct sl_err *err, sl_rc rc, const char *fmt, ...)
{
    va_list ap;

    if (err == NULL || rc == SL_OK)
        return rc;
    append_to_error_text(err, "\n  %s ", _("while"));
    va_start(ap, fmt);
    vappend_text(err->text, sizeof err->text, fmt, ap);
    va_end(ap);
    return rc;
}

sl_rc sl_advise(struct sl_err *err, sl_rc rc, const struct sl_tag *tag, const char *fmt, ...)
{
    struct sl_err advice;
    va_list ap;

    if (err == NULL)
        return rc;
    va_start(ap, fmt);
    set_error(&advice, rc, tag, fmt, ap);
    va_end(ap);
    append_to_error_text(err, "\n  %s", advice.text);
    sl_meaning_append_advice(&err->meaning, &advice);
    err->rc = rc;
    return rc;
}

sl_rc sl_set_error_kind(struct sl_err *err, sl_rc rc, const char *kind)
{
    if (err != NULL && rc != SL_OK)
        (void)snprintf(err->kind, sizeof err->kind, "%s", kind);
    return rc;
}

void sl_set_message(char *text, size_t capacity, struct sl_meaning *meaning,
                    const struct sl_tag *tag, const char *fmt, ...)
{
    va_list ap;

    *meaning = sl_meaning_of(tag);
    text[0] = '\0';
    va_start(ap, fmt);
    vappend_text(text, capacity, fmt, ap);
    va_end(ap);
}

void sl_set_first_line(char *text, size_t capacity, struct sl_meaning *meaning,
                       const struct sl_err *cause)
{
    sl_set_message(text, capacity, meaning, SL_CAUSE(cause), "%.*s",
                   (int)strcspn(cause->text, "\n"), cause->text);
}

const struct sl_err *sl_message_as_error(const char *text, const struct sl_meaning *meaning,
                                         struct sl_err *ret)
{
    *ret = (struct sl_err){ .meaning = *meaning };
    append_to_error_text(ret, "%s", text);
    return ret;
}
