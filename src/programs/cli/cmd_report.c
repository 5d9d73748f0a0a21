/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight report: fetches the report of a roll, a day or a set of rolls, as HTML, XLSX, CSV or
 * JSON.
 */
#include <getopt.h>
#include <safelight.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_report_help(void)
{
    return _("fetch the report of a roll, a day or several rolls\n"
             "\n"
             "Shows the current verdict, the card's clips, sizes and hashes, and its keepers.\n"
             "\n"
             "example: safelight report camera/A001 --out .\n"
             "\n"
             "usage: safelight report ROLL... [--out DIR] [--kind KIND] [--report-pictures]\n"
             "       safelight report --day DAY [ROLL...] [--out DIR] [--kind KIND]\n"
             "\n"
             "The HTML page goes to standard output, or all four formats go to DIR, where\n"
             "nothing is overwritten.\n"
             "\n"
             "Several rolls, a locker (camera), a pattern ('A0*') or a day give one report,\n"
             "with totals and each roll's verdict. If a roll cannot be read, the report names\n"
             "it, and the exit code is 3.\n"
             "\n"
             "      --day DAY          the rolls stored on that day, in this machine's time\n"
             "                         zone: today, yesterday, or a date such as 2027-01-31\n"
             "      --out DIR          the folder for A001.html, .csv, .json and .xlsx\n"
             "      --kind KIND        only this format: html (to read and print), xlsx (for a\n"
             "                         spreadsheet), csv or json\n"
             "      --report-pictures  include stills from the clips; they show faces\n");
}

static void show_report_paths(struct sl_cli *c, const struct sl_report_files *result)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "report");

    for (unsigned i = 0; i < result->count; i++)
        sl_cli_print(&c->out, "%s\n", sl_cli_escape(result->files[i]).text);
    sl_json_begin_array(writer, "files");
    for (unsigned i = 0; i < result->count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "path", "path64", result->files[i]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void show_single_roll_result(struct sl_cli *c, const struct sl_report_rolls *job,
                                    const struct sl_report_files *result)
{
    const struct sl_verdict *v = &result->verdict;
    struct sl_verdict_line verdict_line = { 0 };

    (v->kept ? sl_verdict_line_add_folder : sl_verdict_line_add_card)(&verdict_line, job->names[0],
                                                                      v->safe);
    sl_verdict_line_add_conditions(&verdict_line, v->declared_disks, &result->unplugged);
    sl_cli_set_verdict_line(&c->out, &verdict_line);
    if (job->get.out == NULL) {
        /* The report occupies standard output, so this text goes to standard error. With --progress
         * json, only JSON may appear there. */
        if (c->out.progress != SL_CLI_PROGRESS_JSON)
            sl_cli_print_safety_margin(&c->out, v);
        return;
    }
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "report");
    show_report_paths(c, result);
    sl_cli_print_safety_margin(&c->out, v);
    sl_cli_verdict_json(writer, v, &result->unplugged);
    sl_json_put_bool(writer, "kept", v->kept);
}

struct report_output {
    struct sl_cli *c;
    /* NULL until the first roll has opened the JSON array "rolls". */
    struct sl_json_writer *writer;
    struct sl_verdict_line cards;
};

static void record_roll(void *ctx, const struct sl_report_roll *roll)
{
    struct report_output *output = ctx;
    const struct sl_verdict *v = roll->verdict;

    if (output->writer == NULL) {
        output->writer = sl_cli_json_begin(&output->c->out, "report");
        sl_json_begin_array(output->writer, "rolls");
    }
    sl_json_begin_object(output->writer, NULL);
    sl_cli_json_message(output->writer, "path", roll->path);
    sl_json_put_bool(output->writer, "proxies", roll->proxies);
    if (roll->problem != NULL) {
        sl_json_put_string(output->writer, "problem", roll->problem);
        sl_cli_json_message(output->writer, "why", roll->why);
    }
    if (v != NULL) { /* If a roll has no verdict, the command fails and prints no verdict line. */
        (v->kept ? sl_verdict_line_add_folder
                 : sl_verdict_line_add_card)(&output->cards, roll->path, v->safe || v->kept);
        sl_verdict_line_add_conditions(&output->cards, v->declared_disks, &roll->unplugged);
        sl_cli_verdict_json(output->writer, v, &roll->unplugged);
        sl_json_put_bool(output->writer, "kept", v->kept);
    }
    sl_json_end(output->writer);
}

static void show_multi_roll_totals(struct report_output *output,
                                   const struct sl_report_result *result)
{
    const struct sl_report_totals *t = &result->totals;
    struct sl_cli_out *out = &output->c->out;

    sl_cli_set_verdict_line(out, &output->cards);
    show_report_paths(output->c, &result->got);
    if (result->got.count > 0 || out->progress != SL_CLI_PROGRESS_JSON) {
        if (result->day[0] != '\0')
            sl_cli_print(out, _("day: %s (time zone %s)\n"), result->day, result->zone);
        sl_cli_print(out, _("rolls: %ju, clips: %ju, files: %ju, size: %s\n"), (uintmax_t)t->rolls,
                     (uintmax_t)t->clips, (uintmax_t)t->files,
                     sl_amount_format_bytes(t->bytes).text);
    }
    sl_json_put_string(output->writer, "day", result->day);
    sl_json_put_string(output->writer, "time_zone", result->zone);
    sl_json_begin_object(output->writer, "totals");
    sl_json_put_u64(output->writer, "rolls", t->rolls);
    sl_json_put_u64(output->writer, "unread_rolls", t->unread_rolls);
    sl_json_put_u64(output->writer, "unsafe_rolls", t->unsafe_rolls);
    sl_json_put_u64(output->writer, "proxy_rolls", t->proxy_rolls);
    sl_json_put_u64(output->writer, "clips", t->clips);
    sl_json_put_u64(output->writer, "files", t->files);
    sl_json_put_u64(output->writer, "bytes", t->bytes);
    sl_json_put_u64(output->writer, "repeated_files", t->repeated_files);
    sl_json_put_u64(output->writer, "repeated_bytes", t->repeated_bytes);
    sl_json_end(output->writer);
}

sl_rc sl_cmd_report(struct sl_cli *c, struct sl_err *err)
{
    struct report_output output = { .c = c };
    struct sl_report_rolls job = { .each = record_roll, .ctx = &output };
    struct sl_report_result result = { 0 };
    const struct sl_cli_option options[] = {
        { "day", .text = &job.day },
        { "out", .text = &job.get.out, .is_path = true },
        { "kind", .text = &job.get.kind },
        { "report-pictures", .flag = &job.get.pictures },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (job.day == NULL || optind < c->argc)
        SL_TRY(sl_cli_get_one_or_more_args(c, "ROLL", &job.names, &job.name_count, err));
    if (job.get.out == NULL)
        SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, "-", err));
    job.get.at = c->at;
    const sl_rc rc = sl_write_report(c->sl, &job, &result, err);
    sl_cli_erase_progress(&c->out);
    c->out.verdict_is_optional = true;
    if (output.writer != NULL)
        sl_json_end(output.writer);
    if (result.written)
        show_multi_roll_totals(&output, &result);
    else if (rc == SL_OK)
        show_single_roll_result(c, &job, &result.got);
    return rc;
}
