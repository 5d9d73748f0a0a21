/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes every warning of the command on to the windows (page/web/warnings.js). A shared run keeps
 * its warnings, because a window that opens later shows that run too.
 */
#include <string.h>

#include "web/internal.h"

#define WARNING      "{\"say\":\"warning\""
#define WARNINGS_MAX 32768u /* bytes; those of all runs together fit into one reply */

void web_warnings_note(struct web_run *r, struct sl_view line)
{
    const bool shared = (r->errand->is & WEB_SHARED) != 0;

    if (line.len < strlen(WARNING) || memcmp(line.at, WARNING, strlen(WARNING)) != 0 ||
        (!shared && r->window == NULL))
        return;
    struct web_warnings *w = shared ? &r->warnings : &r->window->warnings;
    const size_t before = w->lines.len;
    if (w->lines.limit == 0)
        w->lines = sl_buf_upto(WARNINGS_MAX);
    if (sl_buf_put(&w->lines, line, NULL) != SL_OK ||
        sl_buf_put(&w->lines, sl_view_of("\n"), NULL) != SL_OK) {
        w->lines.len = before;
        w->omitted++;
    }
}

void web_warnings_write(struct sl_json_pen *pen, const struct web_warnings *w)
{
    sl_json_array(pen, "warnings");
    for (struct sl_view rest = sl_buf_view(&w->lines); rest.len > 0;)
        sl_json_text(pen, NULL, sl_view_until(&rest, '\n'));
    sl_json_end(pen);
    sl_json_u64(pen, "warnings_omitted", w->omitted);
}

void web_warnings_clear(struct web_warnings *w)
{
    sl_buf_clear(&w->lines);
    *w = (struct web_warnings){ 0 };
}
