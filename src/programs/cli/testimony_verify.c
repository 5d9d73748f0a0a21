/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony verify: verifies an export, and prints the findings in the same lines as
 * check.sh.
 */
#include <stdlib.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/testimony.h"

static void print_timestamp(struct sl_cli_out *o, const struct sl_record_timestamp *by)
{
    static const char MONTHS[][4] = { "Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                      "Jul", "Aug", "Sep", "Oct", "Nov", "Dec" };
    struct sl_utc at;

    if (sl_utc_of(by->time, &at)) /* check.sh prints the same line */
        sl_cli_print(o, _("  exists since %s %2u %02u:%02u:%02u %u GMT, says %s\n"),
                     MONTHS[at.month - 1], at.day, at.hour, at.minute, at.second, at.year,
                     by->signer);
    else
        sl_cli_print(o,
                     _("  the time in this file's timestamp is out of range; the timestamp is "
                       "signed by %s\n"),
                     by->signer);
}

static void print_finding(struct sl_cli_out *o, const struct sl_record_finding *f)
{
    if (f->result != SL_RECORD_UNALTERED) {
        sl_cli_print(o,
                     f->result == SL_RECORD_WRONG ? _("%s: WRONG: %s\n") : _("%s: unproved: %s\n"),
                     f->path, f->reason);
        return;
    }
    sl_cli_print(o, _("%s: unaltered\n"), f->path);
    for (size_t i = 0; i < f->timestamp_count; i++)
        print_timestamp(o, &f->timestamps[i]);
    sl_cli_print(o,
                 f->summary ? _("  a reviewer's summary of statement %s\n")
                            : _("  part of statement %s\n"),
                 f->statement);
}

static sl_rc each(void *who, const struct sl_record_finding *f, struct sl_err *err)
{
    static const char *const RESULTS[] = { [SL_RECORD_UNALTERED] = "unaltered",
                                           [SL_RECORD_UNPROVED] = "unproved",
                                           [SL_RECORD_WRONG] = "wrong" };
    struct sl_cli_rows *rows = who;

    print_finding(rows->out, f);
    sl_json_object(rows->pen, NULL);
    sl_json_word(rows->pen, "path", f->path);
    sl_json_word(rows->pen, "result", RESULTS[f->result]);
    sl_json_word(rows->pen, "reason", f->reason);
    sl_json_word(rows->pen, "statement", f->statement);
    sl_json_bool(rows->pen, "summary", f->summary);
    sl_json_array(rows->pen, "timestamps");
    for (size_t i = 0; i < f->timestamp_count; i++) {
        sl_json_object(rows->pen, NULL);
        sl_json_i64(rows->pen, "time", f->timestamps[i].time);
        sl_json_word(rows->pen, "signer", f->timestamps[i].signer);
        sl_json_end(rows->pen);
    }
    sl_json_end(rows->pen);
    sl_json_end(rows->pen);
    return sl_cli_drain(rows->out, err);
}

sl_rc sl_cli_record_verify(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_cli_record *w,
                           struct sl_err *err)
{
    struct sl_record_verify job = { .roots = w->roots };
    struct sl_cli_rows rows = { .out = &c->out, .pen = pen };
    struct sl_record_verified got = { 0 };
    const char *from_environment = getenv("ROOTS");

    SL_TRY(sl_cli_words(c, 1, 1, "FOLDER", &job.folder, err));
    if (job.roots == NULL && from_environment != NULL && from_environment[0] != '\0')
        job.roots = from_environment;
    sl_json_array(pen, "findings");
    const sl_rc rc = sl_record_verify(c->sl, &job, each, &rows, &got, err);
    sl_json_end(pen);
    sl_json_bool(pen, "verified", rc == SL_OK);
    sl_json_bool(pen, "incomplete", got.incomplete);
    sl_json_u64(pen, "unaltered", got.unaltered);
    sl_json_u64(pen, "unproved", got.unproved);
    sl_json_u64(pen, "wrong", got.wrong);
    SL_TRY(rc);
    sl_cli_print(&c->out, "%s",
                 _("Nothing proves the numbers of the statements, or that no statement or file was "
                   "left out.\nverified, except for what is listed as unproved\n"));
    return SL_OK;
}
