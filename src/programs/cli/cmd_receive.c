/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight receive: verifies parcels, and prints which rolls have arrived. The message for the
 * sender comes last. It has only codes and numbers, so any messenger may carry it.
 */
#include <safelight.h>

#include <stdarg.h>
#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/print_abroad.h"
#include "cli/unplug_prompt.h"

#define RANGE_TEXT       24u
#define RANGES_PER_LINE  50u
#define LINE_TEXT        2048u
#define ROLLS_LISTED_MAX 3u /* of each state; more are only counted */

static const char *const STATE_NAMES[] = {
    [SL_ARRIVAL_ABSENT] = "absent",         [SL_ARRIVAL_PARTIAL] = "partial",
    [SL_ARRIVAL_UNFINISHED] = "unfinished", [SL_ARRIVAL_UNTRUSTED] = "untrusted",
    [SL_ARRIVAL_MISREAD] = "misread",       [SL_ARRIVAL_ARRIVED] = "arrived",
};

static const char *const OPENER_NAMES[] = {
    [SL_DECRYPTED_BY_UNKNOWN] = "unknown",   [SL_DECRYPTED_BY_THIS_KEY] = "this-key",
    [SL_DECRYPTED_BY_TRUSTEES] = "trustees", [SL_DECRYPTED_BY_MEMBER] = "member",
    [SL_DECRYPTED_BY_NOBODY] = "nobody",
};

const char *sl_cmd_receive_help(void)
{
    return _("verify parcels, and store their footage for restoring\n"
             "\n"
             "Download the parcels into one folder, and name another folder to store them in,\n"
             "still encrypted. 'safelight restore' then reads from there.\n"
             "\n"
             "example: safelight receive parcels received\n"
             "\n"
             "usage: safelight receive FROM TO [--all] [--out FILE] [--read-all] [--dry-run]\n"
             "       safelight receive --report TO [--all] [--out FILE]\n"
             "       safelight receive --report [--unplug] [--all] [--out FILE]\n"
             "\n"
             "Use the same TO for every batch, and keep it outside any shared folder. FROM is\n"
             "never changed, and the names and the order of its files do not matter.\n"
             "\n"
             "  --all       list every roll; FROM may be gone\n"
             "  --report    read no parcels: only report on TO, and give the message again.\n"
             "              Without TO, read the connected keepers, such as the\n"
             "              carried disks of one set\n"
             "  --unplug    first guide you through unplugging each of these disks, so that\n"
             "              no cache can answer for it; always so on Windows\n"
             "  --out FILE  write the message for the sender into a new file\n"
             "  --read-all  also verify again everything that TO already holds\n"
             "  --dry-run   check the parcels, and store nothing\n"
             "\n"
             "The last lines are a message for the sender, with a code for each roll that has\n"
             "arrived. Send all of it. After a restore of a cut, the message also asks for\n"
             "the originals that the cut lacks. Exit 0: every announced parcel has come, and\n"
             "no roll is only partly here; 6: more must come; 3: there are no parcels of this\n"
             "production.\n");
}

/* Writes "3,4,6-9" and a NUL, as `send --again` accepts it. */
static sl_rc format_ranges(const struct sl_parcel_range *ranges, size_t count, struct sl_buf *out,
                           struct sl_err *err)
{
    out->len = 0;
    for (size_t i = 0; i < count; i++) {
        const unsigned first = ranges[i].first, last = ranges[i].last;
        char text[RANGE_TEXT];
        if (first == last)
            (void)snprintf(text, sizeof text, ",%u", first);
        else
            (void)snprintf(text, sizeof text, ",%u%c%u", first, last == first + 1 ? ',' : '-',
                           last);
        SL_TRY(sl_buf_put(out, sl_view_of(i == 0 ? text + 1 : text), err));
    }
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

static void print_roll(struct sl_cli_out *o, const struct sl_received_roll *roll, const char *code)
{
    if (roll->state == SL_ARRIVAL_ARRIVED && code == NULL)
        sl_cli_print(o, _("arrived: %s\n"), roll->number);
    else if (roll->state == SL_ARRIVAL_ARRIVED)
        sl_cli_print(o, _("arrived: %s, code %s\n"), roll->number, code);
    else if (roll->state == SL_ARRIVAL_UNTRUSTED)
        sl_cli_print_wrapped(
            o, _("roll %s is complete, but unconfirmed or blocked; see: safelight ls\n"),
            roll->number);
    else if (roll->state == SL_ARRIVAL_MISREAD)
        sl_cli_print_wrapped(o, _("roll %s is here, but its card was misread\n"), roll->number);
    else if (roll->state == SL_ARRIVAL_UNFINISHED)
        sl_cli_print_wrapped(o, _("roll %s is unfinished: the end of its offload has not come\n"),
                             roll->number);
    else if (roll->state == SL_ARRIVAL_ABSENT)
        sl_cli_print_wrapped(o, _("roll %s has not come\n"), roll->number);
    else if (roll->arrived_packs < roll->packs)
        sl_cli_print_wrapped(o, _("roll %s is incomplete: %ju of %ju packs are here\n"),
                             roll->number, (uintmax_t)roll->arrived_packs, (uintmax_t)roll->packs);
    else
        sl_cli_print_wrapped(o, _("roll %s is incomplete: journal entries are missing\n"),
                             roll->number);
}

__attribute__((format(printf, 3, 4))) static sl_rc
add_line(struct sl_buf *message, struct sl_err *err, const char *format, ...)
{
    char line[LINE_TEXT];
    va_list values;

    va_start(values, format);
    (void)vsnprintf(line, sizeof line, format, values);
    va_end(values);
    return sl_buf_put(message, sl_view_of(line), err);
}

static sl_rc add_series_to_message(const struct sl_received_series *s, struct sl_buf *message,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto((size_t)RANGES_PER_LINE * RANGE_TEXT);

    for (size_t i = 0; i < s->again_count; i += RANGES_PER_LINE) {
        const size_t left = s->again_count - i;
        SL_TRY(format_ranges(s->again + i, left < RANGES_PER_LINE ? left : RANGES_PER_LINE, &text,
                             err));
        SL_TRY(add_line(message, err, _("send again: %s (series %s)\n"), (const char *)text.at,
                        s->name));
    }
    return SL_OK;
}

/* Parcels that are still to be downloaded or extracted may have higher numbers. */
static bool knows_last_parcel(const struct sl_parcels_received *r, size_t series)
{
    return !r->has_unread_files && r->series[series].again_count == 0;
}

/* Writes the lines of the whole message, and a NUL. Without `all`, it writes the short message of
 * the JSON key "message", which has only recent rolls, with their numbers. */
static sl_rc compose_message(const struct sl_parcels_received *r, bool all, struct sl_buf *message,
                             struct sl_err *err)
{
    bool lacks_key = false;

    message->len = 0;
    for (size_t i = 0; i < r->roll_count; i++) {
        const struct sl_arrival_report *report = &r->reports[i];
        if (all ? report->code[0] == '\0' : !report->in_message)
            continue;
        lacks_key |= report->decrypted_by == SL_DECRYPTED_BY_NOBODY;
        SL_TRY(all ? add_line(message, err, "%s\n", report->code)
                   : add_line(message, err, _("%s code %s\n"), r->rolls[i].number, report->code));
    }
    if (lacks_key)
        SL_TRY(add_line(message, err, "%s",
                        _("no key known here opens some rolls: tell the administrator\n")));
    for (size_t i = 0; i < r->series_count; i++) {
        SL_TRY(add_series_to_message(&r->series[i], message, err));
        /* This number shows the sender that a whole batch was lost. */
        if (knows_last_parcel(r, i))
            SL_TRY(add_line(message, err, _("last parcel: %u (series %s)\n"),
                            (unsigned)r->series[i].count, r->series[i].name));
    }
    if (all && r->closing[0] != '\0')
        SL_TRY(add_line(message, err, _("that is all %s\n"), r->closing));
    if (r->cut.request != NULL) {
        SL_TRY(add_line(message, err, "%s ", _("the cut needs these originals:")));
        SL_TRY(sl_buf_put(message, sl_view_of(r->cut.request), err));
    }
    return sl_buf_put(message, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

/* `file` is NULL for the screen, which also gets the message if the file cannot be written. */
static sl_rc deliver_message(struct sl_cli *c, const struct sl_parcels_received *r,
                             const char *file, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) message = sl_buf_upto(SIZE_MAX);
    struct sl_cli_out *o = &c->out;

    SL_TRY(compose_message(r, true, &message, err));
    struct sl_view rest = sl_view_of((const char *)message.at);
    const sl_rc rc =
        file != NULL ? sl_parcels_write_message(c->sl, file, (const char *)message.at, err) : SL_OK;
    if (file != NULL && rc == SL_OK) {
        sl_cli_print(o, _("\nsend this file to the sender: %s\n"), sl_cli_escape(file).text);
        return SL_OK;
    }
    if (rest.len > 0)
        sl_cli_print(o, "\n%s", _("send this message to the sender:\n"));
    while (rest.len > 0) {
        const struct sl_view line = sl_view_until(&rest, '\n');
        sl_cli_print(o, "%.*s\n", (int)line.len, (const char *)line.at);
        SL_TRY(sl_cli_flush_if_full(o, err));
    }
    return rc;
}

static size_t count_rolls(const struct sl_parcels_received *r, enum sl_arrival state)
{
    size_t count = 0;

    for (size_t i = 0; i < r->roll_count; i++)
        count += r->rolls[i].state == state;
    return count;
}

/* Originals wait for weeks, and arrived rolls add up. The other states are rare. */
static sl_rc print_rolls(struct sl_cli_out *o, const struct sl_parcels_received *r, bool all,
                         struct sl_err *err)
{
    bool is_shortened = false, needs_other_key = false;

    for (enum sl_arrival state = SL_ARRIVAL_ABSENT; state <= SL_ARRIVAL_ARRIVED; state++) {
        const bool is_listed =
            state > SL_ARRIVAL_PARTIAL || count_rolls(r, state) <= ROLLS_LISTED_MAX;
        for (size_t i = 0; i < r->roll_count; i++) {
            /* A roll of another set is not late. The keepers' lines name any other gap. */
            if (r->rolls[i].state != state ||
                (state == SL_ARRIVAL_ABSENT && r->keepers.other_sets != 0))
                continue;
            if (!all && !(state == SL_ARRIVAL_ARRIVED ? r->reports[i].in_message : is_listed)) {
                is_shortened = true;
                continue;
            }
            /* The code of a new roll may be read aloud. */
            print_roll(o, &r->rolls[i], r->reports[i].in_message ? r->reports[i].code : NULL);
            needs_other_key |= r->reports[i].decrypted_by == SL_DECRYPTED_BY_MEMBER;
            SL_TRY(sl_cli_flush_if_full(o, err));
        }
    }
    if (count_rolls(r, SL_ARRIVAL_PARTIAL) > 0 && r->keepers.incomplete == 0)
        sl_cli_print_wrapped(o, "%s", _("each clip can be restored as soon as it has come\n"));
    if (needs_other_key)
        sl_cli_print_wrapped(o, "%s",
                             _("some of these rolls are in a locker that you do not have: a member "
                               "who has it must be abroad\n"));
    if (is_shortened && r->keepers.other_sets == 0)
        sl_cli_print_wrapped(
            o, _("rolls here: %zu; partly here: %zu; still to come: %zu; to list them: --all\n"),
            count_rolls(r, SL_ARRIVAL_ARRIVED), count_rolls(r, SL_ARRIVAL_PARTIAL),
            count_rolls(r, SL_ARRIVAL_ABSENT));
    return SL_OK;
}

static void print_advice_for_lost_batch(struct sl_cli_out *o, const struct sl_parcels_received *r)
{
    bool is_introduced = false;

    if (count_rolls(r, SL_ARRIVAL_ABSENT) + count_rolls(r, SL_ARRIVAL_PARTIAL) +
            count_rolls(r, SL_ARRIVAL_UNFINISHED) ==
        0)
        return;
    for (size_t i = 0; i < r->series_count; i++) {
        if (!knows_last_parcel(r, i))
            continue;
        if (!is_introduced)
            sl_cli_print_wrapped(
                o, "%s",
                _("only if later parcels were uploaded and never came, the sender runs:\n"));
        is_introduced = true;
        sl_cli_print(o, _("  for series %s: safelight send --parcels FOLDER --again %u-\n"),
                     r->series[i].name, (unsigned)r->series[i].count + 1);
    }
}

/* An ordinary run does not repeat an entry whose only copy was damaged on the sender's disk. */
static void print_advice_for_missing_entries(struct sl_cli_out *o,
                                             const struct sl_parcels_received *r)
{
    bool is_stuck = r->waiting > 0;

    for (size_t i = 0; i < r->roll_count; i++)
        is_stuck |= r->rolls[i].state == SL_ARRIVAL_PARTIAL &&
                    r->rolls[i].arrived_packs == r->rolls[i].packs;
    for (size_t i = 0; i < r->series_count; i++)
        is_stuck &= knows_last_parcel(r, i);
    if (is_stuck)
        sl_cli_print(
            o, "%s",
            _("if the next parcels lack the entries too, the sender plugs in another disk, "
              "and runs:\n"
              "  safelight send --parcels FOLDER --again ROLL\n"));
}

/* No other key can make a seized kit's parcels, so they are asked for in every run. */
static void print_advice_for_lost_kit(struct sl_cli_out *o, const struct sl_parcels_received *r)
{
    for (size_t i = 0; i < r->series_count; i++)
        if (r->series[i].again_count > 0)
            sl_cli_print_wrapped(o,
                                 _("if the key that packed series %s is gone, ignore its numbers: "
                                   "a member can send its rolls\n"),
                                 r->series[i].name);
}

static void print_awaited_cut(struct sl_cli_out *o, const struct sl_awaited_originals *cut)
{
    if (cut->missing_bytes > 0)
        sl_cli_print_wrapped(o, _("the cut's originals: %s of %s have come\n"),
                             sl_amount_format_bytes(cut->bytes - cut->missing_bytes).text,
                             sl_amount_format_bytes(cut->bytes).text);
    if (cut->has_unknown_clips)
        sl_cli_print_wrapped(o, "%s",
                             _("some clips of the cut are not located yet: restore the cut again "
                               "after each batch\n"));
    else if (cut->bytes > 0 && cut->missing_bytes == 0)
        sl_cli_print_wrapped(o, "%s",
                             _("all originals that the cut asked for have come: restore it\n"));
}

static sl_rc print_result(struct sl_cli_out *o, const struct sl_parcels_receive *job,
                          const struct sl_parcels_received *r, bool all, struct sl_err *err)
{
    if (job->from != NULL)
        sl_cli_print_wrapped(o,
                             job->dry_run ? _("parcels found: %ju; would be stored: %s\n")
                                          : _("parcels found: %ju; verified and stored: %s\n"),
                             (uintmax_t)r->parcels, sl_amount_format_bytes(r->stored_bytes).text);
    if (r->waiting > 0)
        sl_cli_print_wrapped(
            o, _("parcels that wait for their journal entries: %ju; do not delete any yet\n"),
            (uintmax_t)r->waiting);
    if (r->stored_objects > 0 && !job->dry_run)
        sl_cli_print_wrapped(o, _("keep a copy of '%s' on a second disk\n"),
                             sl_cli_escape(job->to).text);
    SL_TRY(print_rolls(o, r, all, err));
    if (job->to == NULL)
        sl_cli_print_keepers_read(o, &r->keepers);
    print_advice_for_lost_batch(o, r);
    if (job->to != NULL)
        print_advice_for_missing_entries(o, r);
    print_advice_for_lost_kit(o, r);
    print_awaited_cut(o, &r->cut);
    return SL_OK;
}

static sl_rc write_rolls_json(struct sl_cli_out *o, struct sl_json_writer *writer,
                              const struct sl_parcels_received *r, struct sl_err *err)
{
    sl_json_begin_array(writer, "rolls");
    for (size_t i = 0; i < r->roll_count; i++) {
        const struct sl_received_roll *roll = &r->rolls[i];
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "number", roll->number);
        sl_json_put_string(writer, "state", STATE_NAMES[roll->state]);
        sl_json_put_u64(writer, "packs", roll->packs);
        sl_json_put_u64(writer, "arrived_packs", roll->arrived_packs);
        sl_json_put_bool(writer, "lacks_entries", roll->lacks_entries);
        if (r->reports[i].code[0] != '\0') {
            sl_json_put_string(writer, "code", r->reports[i].code);
            sl_json_put_bool(writer, "new", r->reports[i].is_new);
            sl_json_put_bool(writer, "in_message", r->reports[i].in_message);
            sl_json_put_string(writer, "opened_by", OPENER_NAMES[r->reports[i].decrypted_by]);
        }
        sl_json_end(writer);
        SL_TRY(sl_cli_flush_if_full(o, err));
    }
    sl_json_end(writer);
    sl_json_begin_array(writer, "arrived");
    for (size_t i = 0; i < r->roll_count; i++)
        if (r->rolls[i].state == SL_ARRIVAL_ARRIVED)
            sl_json_put_string(writer, NULL, r->rolls[i].number);
    sl_json_end(writer);
    return SL_OK;
}

static sl_rc write_result_json(struct sl_cli_out *o, const struct sl_parcels_receive *job,
                               const struct sl_parcels_received *r, bool all, struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin(o, "receive");
    SL_AUTO_CLEAR(buf) message = sl_buf_upto(SIZE_MAX);

    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_u64(writer, "parcels", r->parcels);
    sl_json_put_u64(writer, "damaged", r->damaged);
    sl_json_put_u64(writer, "waiting", r->waiting);
    sl_json_put_u64(writer, "foreign", r->foreign);
    sl_json_put_u64(writer, "newer", r->newer);
    sl_json_put_u64(writer, "archives", r->archives);
    sl_json_put_u64(writer, "unreadable", r->unreadable);
    sl_json_put_u64(writer, "ignored", r->ignored);
    sl_json_put_u64(writer, "stored_objects", r->stored_objects);
    sl_json_put_u64(writer, "stored_bytes", r->stored_bytes);
    sl_json_put_u64(writer, "lost_objects", r->lost_objects);
    sl_json_put_u64(writer, "not_downloaded", r->not_downloaded);
    SL_TRY(compose_message(r, all || job->to == NULL, &message, err));
    sl_json_put_string(writer, "message", (const char *)message.at);
    SL_TRY(compose_message(r, true, &message, err));
    sl_json_put_string(writer, "message_all", (const char *)message.at);
    sl_json_put_string(writer, "closing", r->closing);
    if (job->to == NULL)
        sl_cli_json_keepers_read(writer, &r->keepers);
    sl_json_begin_object(writer, "cut");
    sl_json_put_u64(writer, "bytes", r->cut.bytes);
    sl_json_put_u64(writer, "missing_bytes", r->cut.missing_bytes);
    sl_json_put_bool(writer, "unknown_clips", r->cut.has_unknown_clips);
    sl_json_put_string(writer, "request", r->cut.request != NULL ? r->cut.request : "");
    sl_json_end(writer);
    SL_TRY(write_rolls_json(o, writer, r, err));
    sl_json_begin_array(writer, "series");
    for (size_t i = 0; i < r->series_count; i++) {
        const struct sl_received_series *s = &r->series[i];
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(s->again_count * RANGE_TEXT + 1);
        SL_TRY(format_ranges(s->again, s->again_count, &text, err));
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "series", s->name);
        sl_json_put_u64(writer, "count", s->count);
        sl_json_put_bool(writer, "count_is_last", knows_last_parcel(r, i));
        sl_json_put_string(writer, "again", (const char *)text.at);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return SL_OK;
}

sl_rc sl_cmd_receive(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcels_received) result = { 0 };
    struct sl_parcels_receive job = { 0 };
    const char *folders[2] = { NULL }, *file = NULL;
    bool all = false, report = false, unplug = false;
    const struct sl_cli_option options[] = {
        { "all", .flag = &all },
        { "report", .flag = &report },
        { "unplug", .flag = &unplug },
        { "out", .text = &file, .is_path = true },
        { "read-all", .flag = &job.read_all },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(report ? sl_cli_get_args(c, 0, 1, "[TO]", folders + 1, err)
                  : sl_cli_get_args(c, 2, 2, "FROM TO", folders, err));
    job.at = c->at;
    job.from = folders[0];
    job.to = folders[1];
    job.from_may_be_gone = all;
    if (unplug && job.to != NULL)
        return sl_fail(err, SL_E_USAGE, _("--unplug works only with --report, and no folder"));
    if (unplug || c->out.os->cannot_bypass_cache)
        job.unplug = sl_cli_unplug_ask_step;
    job.unplug_ctx = c;
    const sl_rc rc = sl_parcels_receive(c->sl, &job, &result, err);
    if (!result.ran)
        return rc;
    sl_cli_erase_progress(&c->out);
    if (rc != SL_E_MISSING) {
        SL_TRY(print_result(&c->out, &job, &result, all, err));
        SL_TRY(deliver_message(c, &result, job.dry_run ? NULL : file, err));
    }
    SL_TRY(write_result_json(&c->out, &job, &result, all, err));
    return rc;
}
