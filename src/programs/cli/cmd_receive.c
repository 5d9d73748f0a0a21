/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight receive: verifies parcels, and prints which rolls have arrived and which numbers the
 * sender must send again. Those lines come last, to be read out by telephone.
 */
#include <safelight/parcels_receive.h>

#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"

#define RANGE_TEXT      24u
#define RANGES_PER_LINE 50u

static const char *const STATE_NAMES[] = {
    [SL_ARRIVAL_ABSENT] = "absent",         [SL_ARRIVAL_PARTIAL] = "partial",
    [SL_ARRIVAL_UNFINISHED] = "unfinished", [SL_ARRIVAL_UNTRUSTED] = "untrusted",
    [SL_ARRIVAL_MISREAD] = "misread",       [SL_ARRIVAL_ARRIVED] = "arrived",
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
             "usage: safelight receive FROM TO [--read-all] [--dry-run]\n"
             "\n"
             "Use the same TO for every batch, and keep it outside any shared folder. FROM is\n"
             "never changed, and the names and the order of its files do not matter.\n"
             "\n"
             "  --read-all  also verify again everything that TO already holds\n"
             "  --dry-run   check the parcels, and store nothing\n"
             "\n"
             "The last lines say which rolls have arrived, and which parcels to send again:\n"
             "read them to the sender. Exit 0: every announced parcel has come, and no roll is\n"
             "only partly here; 6: more must come; 3: there are no parcels of this production.\n");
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

static void print_roll(struct sl_cli_out *o, const struct sl_received_roll *roll)
{
    if (roll->state == SL_ARRIVAL_ARRIVED)
        sl_cli_print(o, _("arrived: %s\n"), roll->number);
    else if (roll->state == SL_ARRIVAL_UNTRUSTED)
        sl_cli_print_wrapped(o,
                             _("roll %s is complete, but was written with a revoked or unknown "
                               "key; see: safelight restore --revoked\n"),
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

static sl_rc print_parcel_numbers_to_resend(struct sl_cli_out *o,
                                            const struct sl_received_series *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto((size_t)RANGES_PER_LINE * RANGE_TEXT);

    for (size_t i = 0; i < s->again_count; i += RANGES_PER_LINE) {
        const size_t left = s->again_count - i;
        SL_TRY(format_ranges(s->again + i, left < RANGES_PER_LINE ? left : RANGES_PER_LINE, &text,
                             err));
        sl_cli_print(o, _("send again: %s (series %s)\n"), (const char *)text.at, s->name);
        SL_TRY(sl_cli_flush_if_full(o, err));
    }
    return SL_OK;
}

static sl_rc print_result(struct sl_cli_out *o, const struct sl_parcels_receive *job,
                          const struct sl_parcels_received *r, struct sl_err *err)
{
    sl_cli_print_wrapped(o,
                         job->dry_run ? _("parcels found: %ju; would be stored: %s\n")
                                      : _("parcels found: %ju; verified and stored: %s\n"),
                         (uintmax_t)r->parcels, sl_amount_format_bytes(r->stored_bytes).text);
    if (r->waiting > 0)
        sl_cli_print_wrapped(
            o, _("parcels that wait for their journal entries: %ju; do not delete any yet\n"),
            (uintmax_t)r->waiting);
    if (r->stored_objects > 0 && !job->dry_run)
        sl_cli_print_wrapped(o, _("'%s' has no redundancy: copy it to a second disk\n"),
                             sl_cli_escape(job->to).text);
    for (enum sl_arrival state = SL_ARRIVAL_ABSENT; state <= SL_ARRIVAL_ARRIVED; state++) {
        for (size_t i = 0; i < r->roll_count; i++) {
            if (r->rolls[i].state == state)
                print_roll(o, &r->rolls[i]);
            SL_TRY(sl_cli_flush_if_full(o, err));
        }
    }
    for (size_t i = 0; i < r->series_count; i++)
        SL_TRY(print_parcel_numbers_to_resend(o, &r->series[i], err));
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
                               const struct sl_parcels_received *r, struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin(o, "receive");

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
    SL_TRY(write_rolls_json(o, writer, r, err));
    sl_json_begin_array(writer, "series");
    for (size_t i = 0; i < r->series_count; i++) {
        const struct sl_received_series *s = &r->series[i];
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(s->again_count * RANGE_TEXT + 1);
        SL_TRY(format_ranges(s->again, s->again_count, &text, err));
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "series", s->name);
        sl_json_put_u64(writer, "count", s->count);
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
    const char *folders[2] = { NULL };
    const struct sl_cli_option options[] = {
        { "read-all", .flag = &job.read_all },
        { "dry-run", .flag = &job.dry_run },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 2, 2, "FROM TO", folders, err));
    job.at = c->at;
    job.from = folders[0];
    job.to = folders[1];
    const sl_rc rc = sl_parcels_receive(c->sl, &job, &result, err);
    if (!result.ran)
        return rc;
    sl_cli_erase_progress(&c->out);
    if (rc != SL_E_MISSING)
        SL_TRY(print_result(&c->out, &job, &result, err));
    SL_TRY(write_result_json(&c->out, &job, &result, err));
    return rc;
}
