/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports keepers that were unreachable, lied or lacked data, as warnings and as JSON, for commands
 * such as `status` and `restore`.
 */
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/message_json.h"

bool sl_cli_keeper_has_problem(const struct sl_keeper_report *report)
{
    return !report->lost &&
           (report->unreachable || report->lied_shards + report->lied_entries +
                                           report->missing_shards + report->missing_entries >
                                       0);
}

void sl_cli_warn_about_keeper(struct sl_cli_out *o, const struct sl_keeper_report *report)
{
    struct sl_cli_safe_text name = sl_cli_escape(report->alias);
    const struct sl_err *cause = SL_MESSAGE_AS_ERROR(report->first_trouble);
    const bool lied = report->lied_shards + report->lied_entries > 0;
    const char *separator = cause->text[0] == '\0' ? "" : "\n  ";

    if (report->lost) /* The user marked this keeper as lost, and needs no warning about it. */
        return;
    if (report->unreachable)
        sl_cli_warn(o, SL_TAG("keeper-unreachable", .keeper = name.text, .cause = cause),
                    _("keeper '%s' is unreachable%s%s"), name.text, separator, cause->text);
    if (lied)
        sl_cli_warn(o, SL_TAG("keeper-damaged", .keeper = name.text, .cause = cause),
                    _("keeper '%s' lied: it returned altered data for %s%s%s\n"
                      "  to rebuild the data, run: safelight repair"),
                    name.text,
                    sl_amount_format_objects(report->lied_shards, report->lied_entries).text,
                    separator, cause->text);
    if (report->missing_shards + report->missing_entries > 0)
        sl_cli_warn(o, SL_TAG("keeper-missing", .keeper = name.text, .cause = lied ? NULL : cause),
                    _("keeper '%s' is missing %s%s%s\n"
                      "  to rebuild the data, run: safelight repair"),
                    name.text,
                    sl_amount_format_objects(report->missing_shards, report->missing_entries).text,
                    lied ? "" : separator, lied ? "" : cause->text);
}

void sl_cli_keeper_report_json(struct sl_json_writer *writer, const struct sl_keeper_report *report)
{
    sl_cli_json_name(writer, "name", "name64", report->alias);
    sl_json_put_bool(writer, "away", report->unreachable);
    sl_json_put_bool(writer, "lost", report->lost);
    sl_json_put_u64(writer, "lied_shards", report->lied_shards);
    sl_json_put_u64(writer, "lied_slips", report->lied_entries);
    sl_json_put_u64(writer, "lacks_shards", report->missing_shards);
    sl_json_put_u64(writer, "lacks_slips", report->missing_entries);
    sl_json_put_u64(writer, "gave_shards", report->gave_shards);
    sl_cli_json_message(writer, "first_trouble", report->first_trouble);
    sl_cli_message_put(writer, "first_trouble_message", report->first_trouble,
                       &report->first_trouble_meaning);
}

void sl_cli_keeper_report_array_json(struct sl_json_writer *writer,
                                     const struct sl_keeper_report *report, unsigned count)
{
    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < count; i++, report++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_keeper_report_json(writer, report);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}
