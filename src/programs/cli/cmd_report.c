/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight report: fetches a roll's report on the contents of its card, as HTML, XLSX, CSV or
 * JSON.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_report_page(void)
{
    return _("fetch the stored report of a roll\n"
             "\n"
             "usage: safelight report ROLL [--out DIR] [--kind KIND] [--report-pictures]\n"
             "\n"
             "Shows what was on the card of ROLL (A001 or camera/A001): clips, files, sizes,\n"
             "times, hashes, the camera manufacturer, and the keepers that it was sent to. The\n"
             "report begins with the current verdict, as `safelight status ROLL` gives it. The\n"
             "HTML page goes to standard output, or all four formats go to DIR, where nothing\n"
             "is overwritten.\n"
             "\n"
             "      --out DIR          the folder for A001.html, .csv, .json and .xlsx\n"
             "      --kind KIND        only this format: html (to read and print), xlsx (for a\n"
             "                         spreadsheet), csv or json\n"
             "      --report-pictures  include stills from the clips; they show faces\n");
}

static void show(struct sl_cli *c, const struct sl_report_got *got)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "report");

    for (unsigned i = 0; i < got->count; i++)
        sl_cli_print(&c->out, "%s\n", sl_cli_show(got->files[i]).text);
    sl_cli_print_margin(&c->out, &got->verdict);
    sl_json_array(pen, "files");
    for (unsigned i = 0; i < got->count; i++) {
        sl_json_object(pen, NULL);
        sl_cli_pen_name(pen, "path", "path64", got->files[i]);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    sl_cli_pen_verdict(pen, &got->verdict, &got->unplugged);
    sl_json_bool(pen, "kept", got->verdict.kept);
}

sl_rc sl_cli_report(struct sl_cli *c, struct sl_err *err)
{
    struct sl_report_get job = { 0 };
    struct sl_report_got got = { 0 };
    struct sl_verdict_line card = { 0 };
    const struct sl_cli_option own[] = {
        { "out", .word = &job.out },
        { "kind", .word = &job.kind },
        { "report-pictures", .yes = &job.pictures },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 1, 1, "ROLL", &job.roll, err));
    if (job.out == NULL)
        SL_TRY(sl_cli_take_stdout(&c->out, "-", err));
    job.at = c->at;
    SL_TRY(sl_report_fetch(c->sl, &job, &got, err));
    sl_cli_bar_off(&c->out);
    (got.verdict.kept ? sl_verdict_line_keep : sl_verdict_line_add)(&card, job.roll,
                                                                    got.verdict.safe);
    sl_verdict_line_conditions(&card, got.verdict.said_disks, &got.unplugged);
    c->out.order_is_optional = true;
    sl_cli_order(&c->out, &card);
    if (job.out != NULL)
        show(c, &got);
    else if (c->out.progress != SL_CLI_PROGRESS_JSON) /* standard error is nothing but JSON then */
        sl_cli_print_margin(&c->out, &got.verdict);
    return SL_OK;
}
