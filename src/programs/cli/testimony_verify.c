/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight testimony verify: verifies an export, and prints the findings in the same lines as
 * check.sh.
 */
#include <stdlib.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/testimony.h"

static void print_timestamp(struct sl_cli_out *o, const struct sl_export_timestamp *timestamp)
{
    static const char MONTHS[][4] = { "Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                      "Jul", "Aug", "Sep", "Oct", "Nov", "Dec" };
    struct sl_utc utc;

    /* The check.sh script in an export prints the same line. */
    if (sl_utc_from_unix(timestamp->time, &utc))
        sl_cli_print(o, _("  exists since %s %2u %02u:%02u:%02u %u GMT, says %s\n"),
                     MONTHS[utc.month - 1], utc.day, utc.hour, utc.minute, utc.second, utc.year,
                     timestamp->signer);
    else
        sl_cli_print(o,
                     _("  the time in this file's timestamp is out of range; the timestamp is "
                       "signed by %s\n"),
                     timestamp->signer);
}

static void print_finding(struct sl_cli_out *o, const struct sl_export_finding *finding)
{
    if (finding->result != SL_EXPORT_UNALTERED) {
        sl_cli_print(
            o, finding->result == SL_EXPORT_WRONG ? _("%s: WRONG: %s\n") : _("%s: unproved: %s\n"),
            finding->path, finding->reason);
        return;
    }
    sl_cli_print(o, _("%s: unaltered\n"), finding->path);
    for (size_t i = 0; i < finding->timestamp_count; i++)
        print_timestamp(o, &finding->timestamps[i]);
    sl_cli_print(o,
                 finding->summary ? _("  a reviewer's summary of statement %s\n")
                                  : _("  part of statement %s\n"),
                 finding->statement);
}

static sl_rc report_finding(void *ctx, const struct sl_export_finding *finding, struct sl_err *err)
{
    static const char *const RESULTS[] = { [SL_EXPORT_UNALTERED] = "unaltered",
                                           [SL_EXPORT_UNVERIFIED] = "unproved",
                                           [SL_EXPORT_WRONG] = "wrong" };
    struct sl_cli_rows *rows = ctx;

    print_finding(rows->out, finding);
    sl_json_begin_object(rows->writer, NULL);
    sl_json_put_string(rows->writer, "path", finding->path);
    sl_json_put_string(rows->writer, "result", RESULTS[finding->result]);
    sl_json_put_string(rows->writer, "reason", finding->reason);
    sl_json_put_string(rows->writer, "statement", finding->statement);
    sl_json_put_bool(rows->writer, "summary", finding->summary);
    sl_json_begin_array(rows->writer, "timestamps");
    for (size_t i = 0; i < finding->timestamp_count; i++) {
        sl_json_begin_object(rows->writer, NULL);
        sl_json_put_i64(rows->writer, "time", finding->timestamps[i].time);
        sl_json_put_string(rows->writer, "signer", finding->timestamps[i].signer);
        sl_json_end(rows->writer);
    }
    sl_json_end(rows->writer);
    sl_json_end(rows->writer);
    return sl_cli_flush_if_full(rows->out, err);
}

sl_rc sl_cli_testimony_verify(struct sl_cli *c, struct sl_json_writer *writer,
                              const struct sl_cli_testimony_args *args, struct sl_err *err)
{
    struct sl_export_verify job = { .roots = args->roots };
    struct sl_cli_rows rows = { .out = &c->out, .writer = writer };
    struct sl_export_verified result = { 0 };
    const char *from_environment = getenv("ROOTS");

    SL_TRY(sl_cli_get_args(c, 1, 1, "FOLDER", &job.folder, err));
    if (job.roots == NULL && from_environment != NULL && from_environment[0] != '\0')
        job.roots = from_environment;
    sl_json_begin_array(writer, "findings");
    const sl_rc rc = sl_export_verify(c->sl, &job, report_finding, &rows, &result, err);
    sl_json_end(writer);
    sl_json_put_bool(writer, "verified", rc == SL_OK);
    sl_json_put_bool(writer, "incomplete", result.incomplete);
    sl_json_put_u64(writer, "unaltered", result.unaltered);
    sl_json_put_u64(writer, "unproved", result.unverified);
    sl_json_put_u64(writer, "wrong", result.wrong);
    SL_TRY(rc);
    sl_cli_print(&c->out, "%s",
                 _("Nothing proves the numbers of the statements, or that no statement or file was "
                   "left out.\nverified, except for what is listed as unproved\n"));
    return SL_OK;
}
