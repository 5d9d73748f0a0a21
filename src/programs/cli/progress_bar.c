/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Estimates throughput and remaining time, and formats progress as JSON or as plain ASCII text
 * without escape codes.
 */
#include "cli/progress_bar.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/message.h"
#include "json/json.h"

#define NS_PER_S         UINT64_C(1000000000)
#define NS_PER_MS        UINT64_C(1000000)
#define BAR_COLUMNS_MIN  70u /* A narrower terminal gets only numbers, and no bar. */
#define TASK_COLUMNS_MIN 24u /* A long task name keeps at least this many columns. */
#define FIELD_BYTES      64u

/* A sample that covers this much time gets half of the weight in the average. */
#define RATE_SMOOTHING_NS      1e10
#define SAMPLE_INTERVAL_MIN_NS 1e8
#define ESTIMATE_MAX_S         1e9

struct sl_cli_time_text sl_cli_format_duration(uint64_t seconds)
{
    struct sl_cli_time_text ret;
    uint64_t hours = seconds / 3600, minutes = seconds / 60 % 60;

    if (hours > 999)
        (void)snprintf(ret.text, sizeof ret.text, "%s", _("over 999 h"));
    else if (hours > 0)
        (void)snprintf(ret.text, sizeof ret.text, "%" PRIu64 ":%02" PRIu64 ":%02" PRIu64, hours,
                       minutes, seconds % 60);
    else
        (void)snprintf(ret.text, sizeof ret.text, "%" PRIu64 ":%02" PRIu64, minutes, seconds % 60);
    return ret;
}

struct sl_cli_time_text sl_cli_format_utc_day(int64_t seconds)
{
    struct sl_cli_time_text d = { "-" };
    time_t t = (time_t)seconds;
    struct tm tm;

    if (gmtime_r(&t, &tm) == NULL || strftime(d.text, sizeof d.text, "%Y-%m-%d", &tm) == 0)
        memcpy(d.text, "?", 2);
    return d;
}

struct sl_cli_time_text sl_cli_format_local_time(int64_t seconds)
{
    struct sl_cli_time_text ret = { "-" };
    time_t t = (time_t)seconds;
    struct tm tm;

    if (localtime_r(&t, &tm) == NULL ||
        strftime(ret.text, sizeof ret.text, "%Y-%m-%d %H:%M %z", &tm) == 0)
        memcpy(ret.text, "?", 2);
    return ret;
}

/* ---- estimating the rate and the remaining time ---- */

static bool is_task_finished(const struct sl_progress *p)
{
    return p->all_bytes > 0 && p->done_bytes >= p->all_bytes;
}

static uint64_t worked_bytes(const struct sl_progress *p)
{
    return p->done_bytes > p->skipped_bytes ? p->done_bytes - p->skipped_bytes : 0;
}

static uint64_t elapsed_ns(uint64_t then_ns, uint64_t now_ns)
{
    return now_ns > then_ns ? now_ns - then_ns : 0;
}

/* Updates a moving average that favours recent throughput. At the start of a task, it is the plain
 * average of all samples. */
static void update_average_rate(struct sl_cli_bar_rate *average, uint64_t bytes, uint64_t now_ns)
{
    double elapsed = (double)elapsed_ns(average->sample_ns, now_ns),
           total_elapsed = (double)elapsed_ns(average->first_ns, now_ns);

    if (elapsed < SAMPLE_INTERVAL_MIN_NS)
        return;
    double new_bytes =
        bytes > average->sample_bytes ? (double)(bytes - average->sample_bytes) : 0.0;
    double min_weight = elapsed / (elapsed + RATE_SMOOTHING_NS), weight = elapsed / total_elapsed;
    weight = weight > min_weight ? weight : min_weight;
    average->rate += weight * (new_bytes / elapsed * (double)NS_PER_S - average->rate);
    average->sample_ns = now_ns;
    average->sample_bytes = bytes;
}

static uint64_t seconds_remaining(const struct sl_cli_bar *bar, uint64_t now_ns)
{
    uint64_t elapsed = elapsed_ns(bar->estimate_ns, now_ns) / NS_PER_S;

    return bar->remaining_s > elapsed ? bar->remaining_s - elapsed : 0;
}

/* The sum of the devices' speeds drops when the faster ones finish, so it promises too much. */
static double seconds_until_all_devices_finish(const struct sl_cli_bar *bar,
                                               const struct sl_progress *p)
{
    const double overall = (double)(p->all_bytes - p->done_bytes) / bar->overall.rate;

    if (p->last_all_bytes <= p->last_done_bytes || bar->last_device.rate < 1.0)
        return overall;
    const double last = (double)(p->last_all_bytes - p->last_done_bytes) / bar->last_device.rate;
    return last > overall ? last : overall;
}

static void estimate_remaining_time(struct sl_cli_bar *bar, const struct sl_progress *p,
                                    uint64_t now_ns)
{
    bool known = p->all_bytes > p->done_bytes && bar->overall.rate >= 1.0 &&
                 elapsed_ns(bar->start_ns, now_ns) >= NS_PER_S;
    double estimate = known ? seconds_until_all_devices_finish(bar, p) : 0.0;
    double previous = (double)seconds_remaining(bar, now_ns),
           difference = estimate > previous ? estimate - previous : previous - estimate;

    if (known && (!bar->has_estimate || difference > 2.0 + estimate / 8)) {
        bar->remaining_s =
            estimate < ESTIMATE_MAX_S ? (uint64_t)estimate : (uint64_t)ESTIMATE_MAX_S;
        bar->estimate_ns = now_ns;
    }
    bar->has_estimate = known;
}

static void reset_for_new_task(struct sl_cli_bar *bar, const char *task,
                               const struct sl_progress *p, uint64_t now_ns)
{
    struct sl_cli_bar_rate initial = { .first_ns = now_ns, .sample_ns = now_ns };

    *bar = (struct sl_cli_bar){ .started = true, .start_ns = now_ns, .next_draw_ns = now_ns };
    (void)snprintf(bar->task, sizeof bar->task, "%s", task);
    bar->overall = bar->read = bar->checked = bar->stored = bar->last_device = initial;
    /* Bytes that an earlier run completed must not count towards the rate. */
    bar->overall.sample_bytes = worked_bytes(p);
    bar->last_device.sample_bytes = p->last_done_bytes;
    bar->read.sample_bytes = p->read_bytes;
    bar->checked.sample_bytes = p->checked_bytes;
    bar->stored.sample_bytes = p->held_bytes;
}

bool sl_cli_bar_update_if_redraw_due(struct sl_cli_bar *bar, const struct sl_progress *p,
                                     uint64_t now_ns, unsigned interval_ms)
{
    char task[sizeof bar->task];

    (void)snprintf(task, sizeof task, "%s%s%s", p->task == NULL ? "" : p->task,
                   p->roll != NULL ? " " : "", p->roll != NULL ? p->roll : "");
    /* A task that goes backwards has begun again, perhaps after a pause or with another card. */
    if (!bar->started || strcmp(bar->task, task) != 0 || p->done_bytes < bar->done_bytes)
        reset_for_new_task(bar, task, p, now_ns);
    bar->done_bytes = p->done_bytes;
    if (now_ns < bar->next_draw_ns && !is_task_finished(p))
        return false;
    bar->next_draw_ns = now_ns + interval_ms * NS_PER_MS;
    update_average_rate(&bar->overall, worked_bytes(p), now_ns);
    update_average_rate(&bar->last_device, p->last_done_bytes, now_ns);
    update_average_rate(&bar->read, p->read_bytes, now_ns);
    update_average_rate(&bar->checked, p->checked_bytes, now_ns);
    update_average_rate(&bar->stored, p->held_bytes, now_ns);
    estimate_remaining_time(bar, p, now_ns);
    return true;
}

/* ---- progress as one line of text ---- */

/* The fields appear in the line in this order. */
enum field { FIELD_PERCENT, FIELD_AMOUNT, FIELD_RATE, FIELD_REMAINING, FIELD_COUNT };

struct progress_fields {
    char text[FIELD_COUNT][FIELD_BYTES]; /* "" for a field that is omitted */
};

static struct progress_fields format_progress_fields(const struct sl_cli_bar *bar,
                                                     const struct sl_progress *p, uint64_t now_ns)
{
    uint64_t done = p->all_bytes > 0 && p->done_bytes > p->all_bytes ? p->all_bytes : p->done_bytes;
    char total_text[FIELD_BYTES - sizeof(struct sl_amount) - 1] = "";
    struct progress_fields fields = { 0 };

    if (p->all_bytes > 0) {
        (void)snprintf(fields.text[FIELD_PERCENT], FIELD_BYTES, " %3u%%",
                       (unsigned)((double)done / (double)p->all_bytes * 100.0));
        (void)snprintf(total_text, sizeof total_text, _(" of %s"),
                       sl_amount_format_bytes(p->all_bytes).text);
    }
    (void)snprintf(fields.text[FIELD_AMOUNT], FIELD_BYTES, "  %s%s",
                   sl_amount_format_bytes(done).text, total_text);
    if (elapsed_ns(bar->start_ns, now_ns) > NS_PER_S / 2)
        (void)snprintf(fields.text[FIELD_RATE], FIELD_BYTES, "  %s/s",
                       sl_amount_format_bytes((uint64_t)bar->overall.rate).text);
    if (bar->has_estimate)
        (void)snprintf(fields.text[FIELD_REMAINING], FIELD_BYTES, _("  %s left"),
                       sl_cli_format_duration(seconds_remaining(bar, now_ns)).text);
    return fields;
}

/* Empties the least important fields until the rest fit next to the task's name. Returns the number
 * of unused columns. */
static unsigned drop_fields_to_fit(struct progress_fields *fields, unsigned columns,
                                   unsigned task_width)
{
    static const enum field priority[FIELD_COUNT] = { FIELD_PERCENT, FIELD_REMAINING, FIELD_AMOUNT,
                                                      FIELD_RATE };
    unsigned available = columns > task_width ? columns - task_width : 0;
    bool full = false;

    for (size_t i = 0; i < FIELD_COUNT; i++) {
        char *text = fields->text[priority[i]];
        unsigned width = sl_cli_line_text_width(text);
        full |= width > available;
        available -= full ? 0 : width;
        if (full)
            text[0] = '\0';
    }
    return available;
}

static void append_progress_fields(const struct progress_fields *fields, struct sl_cli_line *line)
{
    for (size_t i = 0; i < FIELD_COUNT; i++)
        (void)sl_cli_line_append(line, "%s", fields->text[i]);
}

void sl_cli_bar_format(const struct sl_cli_bar *bar, const struct sl_progress *p, uint64_t now_ns,
                       struct sl_cli_line *line)
{
    struct progress_fields fields = format_progress_fields(bar, p, now_ns);
    unsigned steps = SL_CLI_LINE_BAR_STEPS_MAX;
    unsigned task_width = sl_cli_line_text_width(bar->task),
             min_width = task_width < TASK_COLUMNS_MIN ? task_width : TASK_COLUMNS_MIN;

    min_width = min_width < line->columns ? min_width : line->columns;
    unsigned available = drop_fields_to_fit(&fields, line->columns, min_width) + min_width;
    (void)sl_cli_line_append_fixed_width(line, bar->task,
                                         task_width < available ? task_width : available);
    steps = available >= task_width + steps + 3 ? steps : steps / 2;
    if (p->all_bytes > 0 && line->columns >= BAR_COLUMNS_MIN &&
        available >= task_width + steps + 3 && sl_cli_line_append(line, " "))
        (void)sl_cli_line_append_bar(line, steps, p->done_bytes, 0, p->all_bytes);
    append_progress_fields(&fields, line);
}

void sl_cli_bar_format_for_log(const struct sl_cli_bar *bar, const struct sl_progress *p,
                               uint64_t now_ns, struct sl_cli_line *line)
{
    const struct progress_fields fields = format_progress_fields(bar, p, now_ns);
    unsigned unreachable = 0;

    (void)sl_cli_line_append(line, "%s", bar->task);
    append_progress_fields(&fields, line);
    if (p->all_files > 0)
        (void)sl_cli_line_append(line, _("  files %llu of %llu"), (unsigned long long)p->done_files,
                                 (unsigned long long)p->all_files);
    for (unsigned i = 0; i < p->keeper_count; i++)
        unreachable += p->keepers[i].unreachable ? 1 : 0;
    if (unreachable > 0)
        (void)sl_cli_line_append(line, _("  unreachable keepers: %u"), unreachable);
}

/* ---- progress as JSON ---- */

static void write_keeper_progress(struct sl_json_writer *writer, const struct sl_progress *p)
{
    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < p->keeper_count; i++) {
        const struct sl_progress_keeper *k = &p->keepers[i];
        sl_json_begin_object(writer, NULL);
        sl_json_put_name(writer, "name", "name64", sl_view_of(k->alias));
        sl_json_put_u64(writer, "done_bytes", k->done_bytes);
        sl_json_put_u64(writer, "all_bytes", k->all_bytes);
        sl_json_put_u64(writer, "waiting_bytes", k->waiting_bytes);
        sl_json_put_bool(writer, "away", k->unreachable);
        sl_json_put_bool(writer, "unproved", k->unverified);
        if ((p->refusing >> i & 1) != 0)
            sl_json_put_bool(writer, "refuses", true);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

sl_rc sl_cli_bar_json(const struct sl_cli_bar *bar, const struct sl_progress *p, uint64_t now_ns,
                      struct sl_buf *out, struct sl_err *err)
{
    struct sl_json_writer writer = sl_json_writer_new(out, err);

    sl_json_begin_object(&writer, NULL);
    sl_json_put_string(&writer, "task", p->task == NULL ? "" : p->task);
    sl_json_put_u64(&writer, "done_bytes", p->done_bytes);
    sl_json_put_u64(&writer, "all_bytes", p->all_bytes);
    sl_json_put_u64(&writer, "done_files", p->done_files);
    sl_json_put_u64(&writer, "all_files", p->all_files);
    if (p->name != NULL)
        sl_json_put_name(&writer, "name", "name64", sl_view_of(p->name));
    sl_json_put_u64(&writer, "bytes_s", (uint64_t)bar->overall.rate);
    if (bar->has_estimate)
        sl_json_put_u64(&writer, "left_s", seconds_remaining(bar, now_ns));
    if (p->roll != NULL) {
        sl_json_put_string(&writer, "roll", p->roll);
        sl_json_put_u64(&writer, "read_bytes", p->read_bytes);
        sl_json_put_u64(&writer, "checked_bytes", p->checked_bytes);
        sl_json_put_u64(&writer, "held_bytes", p->held_bytes);
    }
    if (p->keeper_count > 0)
        write_keeper_progress(&writer, p);
    sl_json_end(&writer);
    return sl_json_finish(&writer);
}
