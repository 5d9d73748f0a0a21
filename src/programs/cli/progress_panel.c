/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats the multi-line progress display: one line overall, one for each stage, and one for each
 * keeper.
 */
#include "cli/progress_panel.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

#define NAME_COLUMNS        16u
/* width of the name column if the terminal is narrower than WIDE_COLUMNS_MIN */
#define NAME_COLUMNS_NARROW 10u
#define STEPS_NARROW        10u
#define WIDE_COLUMNS_MIN    60u

struct panel {
    struct sl_buf *out;
    struct sl_err *err;
    sl_rc rc;
    unsigned columns, lines;
};

static void append_text(struct panel *panel, const char *text)
{
    if (panel->rc == SL_OK)
        panel->rc = sl_buf_put(panel->out, sl_view_of(text), panel->err);
}

/* Also erases the rest of the row, which may still show text from the previous redraw. */
static void append_line(struct panel *panel, const struct sl_cli_line *line)
{
    if (panel->lines++ > 0)
        append_text(panel, "\r\n");
    append_text(panel, line->text);
    append_text(panel, "\033[K");
}

/* ---- formatting a progress line for each stage of an offload ---- */

static void append_stage_line(struct panel *panel, const char *name, uint64_t bytes,
                              const struct sl_cli_bar_rate *average)
{
    struct sl_cli_line line = { .columns = panel->columns };

    (void)sl_cli_line_append(&line, "  ");
    (void)sl_cli_line_append_fixed_width(&line, name, NAME_COLUMNS_NARROW);
    (void)sl_cli_line_append(&line, " %10s", sl_amount_format_bytes(bytes).text);
    (void)sl_cli_line_append(&line, " %10s/s",
                             sl_amount_format_bytes((uint64_t)average->rate).text);
    append_line(panel, &line);
}

static unsigned append_stage_lines(struct panel *panel, const struct sl_cli_bar *bar,
                                   const struct sl_progress *p)
{
    struct sl_cli_line line = { .columns = panel->columns };

    if (p->roll == NULL)
        return 0;
    (void)sl_cli_line_append(&line, _("  files %llu of %llu"), (unsigned long long)p->done_files,
                             (unsigned long long)p->all_files);
    append_line(panel, &line);
    append_stage_line(panel, _("read"), p->read_bytes, &bar->read);
    append_stage_line(panel, _("checked"), p->checked_bytes, &bar->checked);
    append_stage_line(panel, _("stored"), p->held_bytes, &bar->stored);
    return 4;
}

/* ---- formatting a progress line for each keeper ---- */

/* Returns the bytes that are ready for this keeper but not stored there yet. */
static uint64_t keeper_pending_bytes(const struct sl_progress *p,
                                     const struct sl_progress_keeper *k)
{
    uint64_t ready_bytes = p->roll != NULL ? p->checked_bytes : k->all_bytes;

    return ready_bytes > k->done_bytes ? ready_bytes - k->done_bytes : 0;
}

static void append_keeper_line(struct panel *panel, const struct sl_progress *p,
                               const struct sl_progress_keeper *k)
{
    struct sl_cli_line line = { .columns = panel->columns };
    bool wide = panel->columns >= WIDE_COLUMNS_MIN;
    double total = k->all_bytes > 0 ? (double)k->all_bytes : 1.0;

    (void)sl_cli_line_append(&line, "  ");
    (void)sl_cli_line_append_fixed_width(&line, k->alias,
                                         wide ? NAME_COLUMNS : NAME_COLUMNS_NARROW);
    (void)sl_cli_line_append(&line, " ");
    (void)sl_cli_line_append_bar(&line, wide ? SL_CLI_LINE_BAR_STEPS_MAX : STEPS_NARROW,
                                 k->done_bytes, keeper_pending_bytes(p, k), k->all_bytes);
    (void)sl_cli_line_append(&line, " %3u%%",
                             k->all_bytes > 0 ? (unsigned)((double)k->done_bytes / total * 100.0)
                                              : 100u);
    if (k->unreachable)
        (void)sl_cli_line_append(&line, "%s", _("  unreachable"));
    else if (k->unverified)
        (void)sl_cli_line_append(&line, "%s", _("  unverified"));
    if (k->waiting_bytes > 0)
        (void)sl_cli_line_append(&line, _("  %s waiting"),
                                 sl_amount_format_bytes(k->waiting_bytes).text);
    append_line(panel, &line);
}

/* Ranks the keepers: unreachable ones are furthest behind, then those with more waiting data. The
 * index breaks ties. */
static unsigned count_keepers_further_behind(const struct sl_progress *p, unsigned keeper_index)
{
    const struct sl_progress_keeper *k = &p->keepers[keeper_index];
    unsigned count = 0;

    for (unsigned i = 0; i < p->keeper_count; i++) {
        const struct sl_progress_keeper *other = &p->keepers[i];
        bool worse = other->unreachable != k->unreachable ? other->unreachable
                     : other->waiting_bytes != k->waiting_bytes
                         ? other->waiting_bytes > k->waiting_bytes
                         : i < keeper_index;
        count += worse ? 1 : 0;
    }
    return count;
}

static void append_keeper_lines(struct panel *panel, const struct sl_progress *p,
                                unsigned free_rows)
{
    struct sl_cli_line line = { .columns = panel->columns };
    unsigned shown = p->keeper_count <= free_rows ? p->keeper_count : free_rows - 1;

    for (unsigned i = 0; i < p->keeper_count; i++)
        if (count_keepers_further_behind(p, i) < shown)
            append_keeper_line(panel, p, &p->keepers[i]);
    if (shown == p->keeper_count)
        return;
    /* At least two keepers are hidden: a single one would have fitted on this line. */
    unsigned hidden = p->keeper_count - shown;
    (void)sl_cli_line_append(
        &line, _("  and %u more keepers, which have received more of the data"), hidden);
    append_line(panel, &line);
}

/* ---- rendering the complete progress panel ---- */

sl_rc sl_cli_panel_render(const struct sl_cli_bar *bar, const struct sl_progress *p,
                          uint64_t now_ns, unsigned columns, unsigned rows, struct sl_buf *out,
                          struct sl_err *err)
{
    struct panel panel = { .out = out, .err = err, .columns = columns > 1 ? columns - 1 : 1 };
    struct sl_cli_line first = { 0 };
    char cursor_up[32];

    panel.columns = panel.columns < SL_CLI_BAR_COLUMNS ? panel.columns : SL_CLI_BAR_COLUMNS;
    first.columns = panel.columns;
    sl_cli_bar_format(bar, p, now_ns, &first);
    /* Line wrapping is turned off, in case the terminal has just become narrower. */
    append_text(&panel, "\033[?7l\r");
    append_line(&panel, &first);
    if (rows >= SL_CLI_PANEL_ROWS_MIN && columns >= SL_CLI_PANEL_COLUMNS_MIN) {
        unsigned free_rows = rows - 2 - append_stage_lines(&panel, bar, p);
        if (p->keeper_count > 0)
            append_keeper_lines(&panel, p, free_rows);
    }
    append_text(&panel, "\033[J\033[?7h");
    (void)snprintf(cursor_up, sizeof cursor_up, "\033[%uA", panel.lines - 1);
    if (panel.lines > 1)
        append_text(&panel, cursor_up);
    append_text(&panel, "\r");
    return panel.rc;
}
