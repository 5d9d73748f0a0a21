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

SL_PRINTF(2, 0)
static void vappend_to_error_text(struct sl_err *err, const char *fmt, va_list ap)
{
    size_t used = strlen(err->text), available = sizeof err->text - used;
    int len = vsnprintf(err->text + used, available, fmt, ap);

    if (len < 0 || (size_t)len >= available)
        err->text[sl_utf8_trim_partial_char(err->text).len] = '\0';
}

SL_PRINTF(2, 3)
static void append_to_error_text(struct sl_err *err, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    vappend_to_error_text(err, fmt, ap);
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

sl_rc sl_fail(struct sl_err *err, sl_rc rc, const char *fmt, ...)
{
    va_list ap;

    if (err == NULL)
        return rc;
    err->rc = rc;
    err->text[0] = err->kind[0] = '\0';
    va_start(ap, fmt);
    vappend_to_error_text(err, fmt, ap);
    va_end(ap);
    return rc;
}

sl_rc sl_fail_memory(struct sl_err *err)
{
    return sl_fail(err, SL_E_SYSTEM, _("out of memory"));
}

sl_rc sl_fail_errno(struct sl_err *err, const char *fmt, ...)
{
    const char *description = strerrordesc_np(errno);
    sl_rc rc = errno_to_rc(errno);
    va_list ap;

    if (err == NULL)
        return rc;
    err->rc = rc;
    err->text[0] = err->kind[0] = '\0';
    va_start(ap, fmt);
    vappend_to_error_text(err, fmt, ap);
    va_end(ap);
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
    vappend_to_error_text(err, fmt, ap);
    va_end(ap);
    return rc;
}

sl_rc sl_set_error_kind(struct sl_err *err, sl_rc rc, const char *kind)
{
    if (err != NULL && rc != SL_OK)
        (void)snprintf(err->kind, sizeof err->kind, "%s", kind);
    return rc;
}
