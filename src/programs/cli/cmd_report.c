/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight report: fetches the report of a roll, a day or a set of rolls, as HTML, XLSX, CSV or
 * JSON.
 */
#include <getopt.h>
#include <safelight/report_set.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_report_page(void)
{
    return _("fetch the report of a roll, a day or several rolls\n"
             "\n"
             "usage: safelight report ROLL... [--out DIR] [--kind KIND] [--report-pictures]\n"
             "       safelight report --day DAY [ROLL...] [--out DIR] [--kind KIND]\n"
             "\n"
             "Shows what was on the card of ROLL (A001 or camera/A001): clips, files, sizes,\n"
             "times, hashes, the camera manufacturer, and the keepers that it was sent to. The\n"
             "report begins with the current verdict, as `safelight status ROLL` gives it. The\n"
             "HTML page goes to standard output, or all four formats go to DIR, where nothing\n"
             "is overwritten.\n"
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

static void show_files(struct sl_cli *c, const struct sl_report_got *got)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "report");

    for (unsigned i = 0; i < got->count; i++)
        sl_cli_print(&c->out, "%s\n", sl_cli_show(got->files[i]).text);
    sl_json_array(pen, "files");
    for (unsigned i = 0; i < got->count; i++) {
        sl_json_object(pen, NULL);
        sl_cli_pen_name(pen, "path", "path64", got->files[i]);
        sl_json_end(pen);
    }
    sl_json_end(pen);
}

static void show_single(struct sl_cli *c, const struct sl_report_rolls *job,
                        const struct sl_report_got *got)
{
    const struct sl_verdict *v = &got->verdict;
    struct sl_verdict_line card = { 0 };

    (v->kept ? sl_verdict_line_keep : sl_verdict_line_add)(&card, job->names[0], v->safe);
    sl_verdict_line_conditions(&card, v->said_disks, &got->unplugged);
    sl_cli_order(&c->out, &card);
    if (job->get.out == NULL) {
        if (c->out.progress != SL_CLI_PROGRESS_JSON) /* standard error is nothing but JSON then */
            sl_cli_print_margin(&c->out, v);
        return;
    }
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "report");
    show_files(c, got);
    sl_cli_print_margin(&c->out, v);
    sl_cli_pen_verdict(pen, v, &got->unplugged);
    sl_json_bool(pen, "kept", v->kept);
}

struct showing {
    struct sl_cli *c;
    struct sl_json_pen *pen; /* NULL until the first roll has opened the array */
    struct sl_verdict_line cards;
};

static void show_roll(void *who, const struct sl_report_roll *roll)
{
    struct showing *s = who;
    const struct sl_verdict *v = roll->verdict;

    if (s->pen == NULL) {
        s->pen = sl_cli_pen(&s->c->out, "report");
        sl_json_array(s->pen, "rolls");
    }
    sl_json_object(s->pen, NULL);
    sl_cli_pen_say(s->pen, "path", roll->path);
    sl_json_bool(s->pen, "proxies", roll->proxies);
    if (roll->problem != NULL) {
        sl_json_word(s->pen, "problem", roll->problem);
        sl_cli_pen_say(s->pen, "why", roll->why);
    }
    if (v != NULL) { /* without one the command fails, and prints no verdict */
        (v->kept ? sl_verdict_line_keep : sl_verdict_line_add)(&s->cards, roll->path, v->safe);
        sl_verdict_line_conditions(&s->cards, v->said_disks, &roll->unplugged);
        sl_cli_pen_verdict(s->pen, v, &roll->unplugged);
        sl_json_bool(s->pen, "kept", v->kept);
    }
    sl_json_end(s->pen);
}

static void show_set(struct showing *s, const struct sl_report_rolls_got *got)
{
    const struct sl_report_totals *t = &got->totals;
    struct sl_cli_out *out = &s->c->out;

    sl_cli_order(out, &s->cards);
    show_files(s->c, &got->got);
    if (got->got.count > 0 || out->progress != SL_CLI_PROGRESS_JSON) {
        if (got->day[0] != '\0')
            sl_cli_print(out, _("day: %s (time zone %s)\n"), got->day, got->zone);
        sl_cli_print(out, _("rolls: %ju, clips: %ju, files: %ju, size: %s\n"), (uintmax_t)t->rolls,
                     (uintmax_t)t->clips, (uintmax_t)t->files, sl_amount_of(t->bytes).text);
    }
    sl_json_word(s->pen, "day", got->day);
    sl_json_word(s->pen, "time_zone", got->zone);
    sl_json_object(s->pen, "totals");
    sl_json_u64(s->pen, "rolls", t->rolls);
    sl_json_u64(s->pen, "unread_rolls", t->unread_rolls);
    sl_json_u64(s->pen, "unsafe_rolls", t->unsafe_rolls);
    sl_json_u64(s->pen, "proxy_rolls", t->proxy_rolls);
    sl_json_u64(s->pen, "clips", t->clips);
    sl_json_u64(s->pen, "files", t->files);
    sl_json_u64(s->pen, "bytes", t->bytes);
    sl_json_u64(s->pen, "repeated_files", t->repeated_files);
    sl_json_u64(s->pen, "repeated_bytes", t->repeated_bytes);
    sl_json_end(s->pen);
}

sl_rc sl_cli_report(struct sl_cli *c, struct sl_err *err)
{
    struct showing showing = { .c = c };
    struct sl_report_rolls job = { .each = show_roll, .who = &showing };
    struct sl_report_rolls_got got = { 0 };
    const struct sl_cli_option own[] = {
        { "day", .word = &job.day },
        { "out", .word = &job.get.out },
        { "kind", .word = &job.get.kind },
        { "report-pictures", .yes = &job.get.pictures },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    if (job.day == NULL || optind < c->argc)
        SL_TRY(sl_cli_all_words(c, "ROLL", &job.names, &job.name_count, err));
    if (job.get.out == NULL)
        SL_TRY(sl_cli_take_stdout(&c->out, "-", err));
    job.get.at = c->at;
    const sl_rc rc = sl_report_fetch_rolls(c->sl, &job, &got, err);
    sl_cli_bar_off(&c->out);
    c->out.order_is_optional = true;
    if (showing.pen != NULL)
        sl_json_end(showing.pen);
    if (got.written)
        show_set(&showing, &got);
    else if (rc == SL_OK)
        show_single(c, &job, &got.got);
    return rc;
}
