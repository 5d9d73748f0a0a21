/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats the multi-line progress display: one line overall, one for each stage, and one for each
 * keeper.
 */
#include "cli/progress_panel.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

#define NAME_COLUMNS 16u
#define NAME_NARROW  10u /* where less than WIDE columns are there */
#define STEPS_NARROW 10u
#define WIDE         60u

struct panel {
    struct sl_buf *out;
    struct sl_err *err;
    sl_rc rc;
    unsigned columns, lines;
};

static void put(struct panel *d, const char *text)
{
    if (d->rc == SL_OK)
        d->rc = sl_buf_put(d->out, sl_view_of(text), d->err);
}

/* What an earlier line has left behind it goes. */
static void put_line(struct panel *d, const struct sl_cli_line *l)
{
    if (d->lines++ > 0)
        put(d, "\r\n");
    put(d, l->text);
    put(d, "\033[K");
}

/* ---- stages ---- */

static void put_stage(struct panel *d, const char *name, uint64_t bytes,
                      const struct sl_cli_pace *pace)
{
    struct sl_cli_line l = { .columns = d->columns };

    (void)sl_cli_line_add(&l, "  ");
    (void)sl_cli_line_name(&l, name, NAME_NARROW);
    (void)sl_cli_line_add(&l, " %10s", sl_amount_of(bytes).text);
    (void)sl_cli_line_add(&l, " %10s/s", sl_amount_of((uint64_t)pace->rate).text);
    put_line(d, &l);
}

static unsigned put_stages(struct panel *d, const struct sl_cli_bar *b, const struct sl_progress *p)
{
    struct sl_cli_line l = { .columns = d->columns };

    if (p->roll == NULL)
        return 0;
    (void)sl_cli_line_add(&l, _("  files %llu of %llu"), (unsigned long long)p->done_files,
                          (unsigned long long)p->all_files);
    put_line(d, &l);
    put_stage(d, _("read"), p->read_bytes, &b->read);
    put_stage(d, _("checked"), p->checked_bytes, &b->checked);
    put_stage(d, _("stored"), p->held_bytes, &b->held);
    return 4;
}

/* ---- keepers ---- */

/* What waits for it, as a part of what it should hold. */
static uint64_t coming(const struct sl_progress *p, const struct sl_progress_keeper *k)
{
    uint64_t seen = p->roll != NULL ? p->checked_bytes : k->all_bytes;

    return seen > k->done_bytes ? seen - k->done_bytes : 0;
}

static void put_keeper(struct panel *d, const struct sl_progress *p,
                       const struct sl_progress_keeper *k)
{
    struct sl_cli_line l = { .columns = d->columns };
    bool wide = d->columns >= WIDE;
    double all = k->all_bytes > 0 ? (double)k->all_bytes : 1.0;

    (void)sl_cli_line_add(&l, "  ");
    (void)sl_cli_line_name(&l, k->alias, wide ? NAME_COLUMNS : NAME_NARROW);
    (void)sl_cli_line_add(&l, " ");
    (void)sl_cli_line_bar(&l, wide ? SL_CLI_STEPS_MAX : STEPS_NARROW, k->done_bytes, coming(p, k),
                          k->all_bytes);
    (void)sl_cli_line_add(
        &l, " %3u%%", k->all_bytes > 0 ? (unsigned)((double)k->done_bytes / all * 100.0) : 100u);
    if (k->away)
        (void)sl_cli_line_add(&l, "%s", _("  unreachable"));
    else if (k->unproved)
        (void)sl_cli_line_add(&l, "%s", _("  unverified"));
    if (k->waiting_bytes > 0)
        (void)sl_cli_line_add(&l, _("  %s waiting"), sl_amount_of(k->waiting_bytes).text);
    put_line(d, &l);
}

/* So many are further behind: away first, then by what waits, then by their order. */
static unsigned ahead_in_trouble(const struct sl_progress *p, unsigned which)
{
    const struct sl_progress_keeper *k = &p->keepers[which];
    unsigned count = 0;

    for (unsigned i = 0; i < p->keeper_count; i++) {
        const struct sl_progress_keeper *o = &p->keepers[i];
        bool worse = o->away != k->away                     ? o->away
                     : o->waiting_bytes != k->waiting_bytes ? o->waiting_bytes > k->waiting_bytes
                                                            : i < which;
        count += worse ? 1 : 0;
    }
    return count;
}

static void put_keepers(struct panel *d, const struct sl_progress *p, unsigned room)
{
    struct sl_cli_line l = { .columns = d->columns };
    unsigned shown = p->keeper_count <= room ? p->keeper_count : room - 1;

    for (unsigned i = 0; i < p->keeper_count; i++)
        if (ahead_in_trouble(p, i) < shown)
            put_keeper(d, p, &p->keepers[i]);
    if (shown == p->keeper_count)
        return;
    unsigned more = p->keeper_count - shown; /* two at least: one would have had this line */
    (void)sl_cli_line_add(&l, _("  and %u more keepers, which have received more of the data"),
                          more);
    put_line(d, &l);
}

/* ---- the whole ---- */

sl_rc sl_cli_panel(const struct sl_cli_bar *b, const struct sl_progress *p, uint64_t now_ns,
                   unsigned columns, unsigned rows, struct sl_buf *out, struct sl_err *err)
{
    struct panel d = { .out = out, .err = err, .columns = columns > 1 ? columns - 1 : 1 };
    struct sl_cli_line first = { 0 };
    char up[32];

    d.columns = d.columns < SL_CLI_BAR_COLUMNS ? d.columns : SL_CLI_BAR_COLUMNS;
    first.columns = d.columns;
    sl_cli_bar_text(b, p, now_ns, &first);
    put(&d, "\033[?7l\r"); /* no line wraps, should the terminal have shrunk a moment ago */
    put_line(&d, &first);
    if (rows >= SL_CLI_PANEL_ROWS && columns >= SL_CLI_PANEL_COLUMNS) {
        unsigned room = rows - 2 - put_stages(&d, b, p);
        if (p->keeper_count > 0)
            put_keepers(&d, p, room);
    }
    put(&d, "\033[J\033[?7h");
    (void)snprintf(up, sizeof up, "\033[%uA", d.lines - 1);
    if (d.lines > 1)
        put(&d, up);
    put(&d, "\r");
    return d.rc;
}
