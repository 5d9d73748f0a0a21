/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Renders the owner's status page: stored data, creation date, free space and disk health. It shows
 * no name, address or folder, and uses no scripts or external resources.
 */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/amount.h"
#include "base/message.h"
#include "keepd/internal.h"

static const char STYLE[] =
    "body{font:18px/1.5 sans-serif;max-width:34em;margin:3em auto;padding:0 1em;color:#222;"
    "background:#fff}dt{color:#666}dd{margin:0 0 .8em;font-size:1.2em}"
    "@media(prefers-color-scheme:dark){body{color:#ddd;background:#181818}dt{color:#999}}";

static void format_utc_time(int64_t seconds, char *ret, size_t capacity)
{
    struct tm tm;
    time_t t = (time_t)seconds;

    ret[0] = '\0';
    if (seconds > 0 && gmtime_r(&t, &tm) != NULL)
        (void)strftime(ret, capacity, "%Y-%m-%d %H:%M UTC", &tm);
}

static sl_rc append_formatted(struct sl_buf *to, struct sl_err *err, const char *fmt, ...)
    SL_PRINTF(3, 4);
static sl_rc append_formatted(struct sl_buf *to, struct sl_err *err, const char *fmt, ...)
{
    char text[1024];
    va_list ap;

    va_start(ap, fmt);
    int len = vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    if (len < 0 || (size_t)len >= sizeof text)
        return sl_fail_memory(err);
    return sl_buf_put(to, (struct sl_view){ (const uint8_t *)text, (size_t)len }, err);
}

static sl_rc append_html_row(struct sl_buf *to, const char *label, const char *value,
                             struct sl_err *err)
{
    return append_formatted(to, err, "<dt>%s</dt><dd>%s</dd>\n", label, value);
}

sl_rc sl_keepd_render_status_page(struct sl_keepd *k, struct sl_buf *ret, struct sl_err *err)
{
    struct sl_keepd_state s;
    char text[128];

    sl_keepd_get_status(k, &s);
    SL_TRY(append_formatted(
        ret, err,
        "<!doctype html><html lang=\"%s\"><head><meta charset=\"utf-8\"><meta "
        "name=\"viewport\" content=\"width=device-width\"><title>%s</title><style>%s"
        "</style></head><body><h1>%s</h1>\n<p>%s</p>\n<dl>\n",
        /* TRANSLATORS: the code of the language that this page is in */
        _("en"), _("keeper"), STYLE, s.healthy ? _("All is well.") : _("Something is wrong."),
        s.healthy ? _("The disk is writing and reading without errors.")
                  : _("The disk failed to write or read. Check whether it is full or "
                      "disconnected, and look for errors in the system log.")));
    (void)snprintf(text, sizeof text, _("%s in %" PRIu64 " encrypted objects"),
                   sl_amount_format_bytes(s.used).text, s.objects);
    SL_TRY(append_html_row(ret, _("stored"), text, err));
    format_utc_time(s.created_s, text, sizeof text);
    SL_TRY(append_html_row(ret, _("keeper created"), text, err));
    SL_TRY(append_html_row(ret, _("free on this disk"), sl_amount_format_bytes(s.free_bytes).text,
                           err));
    format_utc_time(s.last_test_s, text, sizeof text);
    SL_TRY(append_html_row(ret, _("last successful write test"),
                           text[0] != '\0' ? text : _("never"), err));
    (void)snprintf(text, sizeof text, "%" PRIu64, s.disk_errors);
    SL_TRY(append_html_row(ret, _("disk errors since the keeper started"), text, err));
    if (s.in_memory)
        SL_TRY(append_html_row(ret, _("warning"),
                               _("the data is stored in memory and will be lost in a power cut"),
                               err));
    return append_formatted(ret, err, "</dl>\n</body></html>\n");
}
