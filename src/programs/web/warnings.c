/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes every warning of the command on to the windows (page/ui/core/warnings.ts). A shared run
 * keeps its warnings, because a window that opens later shows that run too.
 */
#include <string.h>

#include "web/internal.h"

#define WARNING_PREFIX "{\"say\":\"warning\""
/* With this limit in bytes, the warnings of all runs fit into one reply. */
#define WARNINGS_MAX   32768u

void web_warnings_store_if_warning(struct web_run *run, struct sl_view line)
{
    const bool shared = (run->job->flags & WEB_SHARED) != 0;

    if (line.len < strlen(WARNING_PREFIX) ||
        memcmp(line.at, WARNING_PREFIX, strlen(WARNING_PREFIX)) != 0 ||
        (!shared && run->window == NULL))
        return;
    struct web_warnings *warnings = shared ? &run->warnings : &run->window->warnings;
    const size_t old_len = warnings->lines.len;
    if (warnings->lines.limit == 0)
        warnings->lines = sl_buf_upto(WARNINGS_MAX);
    if (sl_buf_put(&warnings->lines, line, NULL) != SL_OK ||
        sl_buf_put(&warnings->lines, sl_view_of("\n"), NULL) != SL_OK) {
        warnings->lines.len = old_len;
        warnings->omitted++;
    }
}

void web_warnings_write_json(struct sl_json_writer *writer, const struct web_warnings *warnings)
{
    sl_json_begin_array(writer, "warnings");
    for (struct sl_view rest = sl_buf_view(&warnings->lines); rest.len > 0;)
        sl_json_put_view(writer, NULL, sl_view_until(&rest, '\n'));
    sl_json_end(writer);
    sl_json_put_u64(writer, "warnings_omitted", warnings->omitted);
}

void web_warnings_clear(struct web_warnings *warnings)
{
    sl_buf_clear(&warnings->lines);
    *warnings = (struct web_warnings){ 0 };
}
