/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the verdict, the last line of any run that concerns cards. A user may read only that line,
 * so nothing else may end up there: main() prints it after all other output, and no command prints
 * it itself.
 */
#include <stdio.h>

#include "base/message.h"
#include "base/raid_plan.h"
#include "cli/message_json.h"
#include "cli/output.h"

void sl_cli_set_verdict_line(struct sl_cli_out *o, const struct sl_verdict_line *cards)
{
    o->ends_with_verdict = true;
    o->verdict_line = *cards;
    /* While progress is displayed, its next redraw prepares the stop messages instead. */
    if (o->display == SL_CLI_DISPLAY_NONE)
        sl_cli_set_texts_for_stop_signals(o, "");
}

/* Bold and colour are separate escape sequences, because every terminal understands that form. */
struct sl_cli_verdict_text sl_cli_format_verdict_line(const struct sl_cli_out *o, bool succeeded,
                                                      bool to_stderr)
{
    static const struct {
        const char *colour, *symbol;
    } styles[] = {
        [SL_VERDICT_LINE_UNSAFE] = { "\033[1m\033[31m", "[!!]" },
        [SL_VERDICT_LINE_SAFE_IF] = { "\033[1m\033[33m", "[OK?]" },
        [SL_VERDICT_LINE_SAFE] = { "\033[1m\033[32m", "[OK]" },
    };
    const struct sl_verdict_line_text line =
        sl_verdict_line_build_text(&o->verdict_line, succeeded);
    struct sl_cli_verdict_text ret;

    if ((to_stderr ? o->stderr_is_tty : o->stdout_is_tty) && !o->dumb_terminal)
        (void)snprintf(ret.text, sizeof ret.text, "%s%s  %s%s",
                       o->colours ? styles[line.result].colour : "", line.text,
                       styles[line.result].symbol, o->colours ? "\033[0m" : "");
    else
        (void)snprintf(ret.text, sizeof ret.text, "%s", line.text);
    return ret;
}

static void print_verdict_to_stderr(struct sl_cli_out *o, bool succeeded)
{
    if (o->verdict_is_optional && !succeeded)
        return;
    if (o->progress == SL_CLI_PROGRESS_JSON)
        sl_cli_report_message(o, SL_LEVEL_WARNING,
                              sl_verdict_line_build_text(&o->verdict_line, succeeded).text,
                              &(struct sl_meaning){ 0 });
    else
        sl_cli_print_stderr(o, "%s\n", sl_cli_format_verdict_line(o, succeeded, true).text);
}

sl_rc sl_cli_print_verdict_line(struct sl_cli_out *o, sl_rc rc)
{
    bool succeeded = rc == SL_OK || o->verdict_remains_valid;

    if (!o->ends_with_verdict || o->json || (o->verdict_is_optional && !succeeded))
        return rc;
    if (!o->stdout_reserved && o->stdout_error.rc == SL_OK) {
        sl_cli_print(o, "%s\n", sl_cli_format_verdict_line(o, succeeded, false).text);
        if (sl_cli_flush(o, NULL) == SL_OK)
            return rc;
        sl_cli_report_error(o, &o->stdout_error);
        rc = rc == SL_OK ? SL_E_SYSTEM : rc;
        succeeded = false;
    }
    print_verdict_to_stderr(o, succeeded);
    return rc;
}

/* Returns how many verified disks must be moved elsewhere, so that this roll survives a raid
 * here. */
static unsigned count_disks_to_move_off_site(const struct sl_verdict *v)
{
    const unsigned local = v->verified - v->remote;
    const struct sl_raid_facts facts = { .need = v->need,
                                         .keepers = v->verified,
                                         .seized = local,
                                         .movable = local,
                                         .surviving = v->remote };

    return v->safe || v->kept ? sl_raid_plan_keeper_changes(&facts).move : 0;
}

void sl_cli_print_safety_margin(struct sl_cli_out *o, const struct sl_verdict *v)
{
    sl_cli_print_wrapped(o, "  %s\n", v->margin);
    if (v->raid_note[0] != '\0')
        sl_cli_print_wrapped(o, "  %s\n", v->raid_note);
    sl_cli_mark_verdict_printed(o, v->sentence);
}

void sl_cli_print_verdict_details(struct sl_cli_out *o, const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->remark_count; i++)
        sl_cli_print_wrapped(o, _("  note: %s\n"), v->remarks[i]);
    for (unsigned i = 0; i < v->reason_count; i++)
        sl_cli_print_wrapped(o, _("  reason: %s\n"), v->reasons[i]);
    sl_cli_print_safety_margin(o, v);
}

static void write_string_array(struct sl_json_writer *writer, const char *key, const char *first,
                               size_t stride, unsigned count)
{
    sl_json_begin_array(writer, key);
    for (unsigned i = 0; i < count; i++)
        sl_cli_json_message(writer, NULL, first + i * stride);
    sl_json_end(writer);
}

static void write_message_array(struct sl_json_writer *writer, const char *key,
                                const char texts[SL_REASON_MAX][SL_REASON_TEXT],
                                const struct sl_meaning *meanings, unsigned count)
{
    sl_json_begin_array(writer, key);
    for (unsigned i = 0; i < count; i++)
        sl_cli_message_put(writer, NULL, texts[i], &meanings[i]);
    sl_json_end(writer);
}

void sl_cli_unplugged_json(struct sl_json_writer *writer, const struct sl_unplugged *unplugged)
{
    if (unplugged->copied)
        sl_json_put_bool(writer, "copied", true);
    if (unplugged->clips_not_needed)
        sl_json_put_bool(writer, "clips_not_needed", true);
    if (!unplugged->card)
        return;
    sl_json_put_bool(writer, "pulled_card", true);
    sl_json_put_u64(writer, "pulled_disks", unplugged->disks);
    sl_json_put_u64(writer, "labelled_disks", unplugged->labelled_disks);
}

void sl_cli_verdict_json(struct sl_json_writer *writer, const struct sl_verdict *v,
                         const struct sl_unplugged *unplugged)
{
    sl_json_put_string(writer, "number", v->number);
    sl_json_put_bool(writer, "safe", v->safe);
    sl_cli_json_message(writer, "sentence", v->sentence);
    write_string_array(writer, "reasons", v->reasons[0], sizeof v->reasons[0], v->reason_count);
    write_string_array(writer, "reason_kinds", v->reason_kinds[0], sizeof v->reason_kinds[0],
                       v->reason_count);
    write_string_array(writer, "remarks", v->remarks[0], sizeof v->remarks[0], v->remark_count);
    sl_json_put_u64(writer, "need", v->need);
    sl_json_put_u64(writer, "proved", v->verified);
    sl_json_put_u64(writer, "may_be_lost", v->may_be_lost);
    sl_json_put_u64(writer, "far", v->remote);
    sl_json_put_u64(writer, "move_disks", count_disks_to_move_off_site(v));
    sl_json_put_u64(writer, "said_disks", v->declared_disks);
    sl_cli_unplugged_json(writer, unplugged);
    write_message_array(writer, "reason_messages", v->reasons, v->reason_meanings, v->reason_count);
    write_message_array(writer, "remark_messages", v->remarks, v->remark_meanings, v->remark_count);
}
