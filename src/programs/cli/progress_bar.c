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

#define NS_PER_S    UINT64_C(1000000000)
#define NS_PER_MS   UINT64_C(1000000)
#define BAR_BESIDE  70u /* a terminal narrower than this gets no drawn bar, only numbers */
#define TASK_LEAST  24u /* so much of a task is seen, however long its name */
#define PIECE_BYTES 64u

#define PACE_NS       1e10 /* so long ago is half forgotten */
#define PACE_LEAST_NS 1e8
#define LONGEST_S     1e9

struct sl_cli_time sl_cli_span(uint64_t seconds)
{
    struct sl_cli_time s;
    uint64_t hours = seconds / 3600, minutes = seconds / 60 % 60;

    if (hours > 999)
        (void)snprintf(s.text, sizeof s.text, "%s", _("over 999 h"));
    else if (hours > 0)
        (void)snprintf(s.text, sizeof s.text, "%" PRIu64 ":%02" PRIu64 ":%02" PRIu64, hours,
                       minutes, seconds % 60);
    else
        (void)snprintf(s.text, sizeof s.text, "%" PRIu64 ":%02" PRIu64, minutes, seconds % 60);
    return s;
}

struct sl_cli_time sl_cli_date(int64_t seconds)
{
    struct sl_cli_time s = { "-" };
    time_t t = (time_t)seconds;
    struct tm tm;

    if (localtime_r(&t, &tm) == NULL ||
        strftime(s.text, sizeof s.text, "%Y-%m-%d %H:%M %z", &tm) == 0)
        memcpy(s.text, "?", 2);
    return s;
}

/* ---- how fast, how long ---- */

static bool finished(const struct sl_progress *p)
{
    return p->all_bytes > 0 && p->done_bytes >= p->all_bytes;
}

static uint64_t since(uint64_t then_ns, uint64_t now_ns)
{
    return now_ns > then_ns ? now_ns - then_ns : 0;
}

/* What was lately counts, and at first all of it. */
static void learn(struct sl_cli_pace *c, uint64_t bytes, uint64_t now_ns)
{
    double passed = (double)since(c->at_ns, now_ns), all = (double)since(c->first_ns, now_ns);

    if (passed < PACE_LEAST_NS)
        return;
    double moved = bytes > c->at_bytes ? (double)(bytes - c->at_bytes) : 0.0;
    double lately = passed / (passed + PACE_NS), weight = passed / all;
    weight = weight > lately ? weight : lately;
    c->rate += weight * (moved / passed * (double)NS_PER_S - c->rate);
    c->at_ns = now_ns;
    c->at_bytes = bytes;
}

static uint64_t left(const struct sl_cli_bar *b, uint64_t now_ns)
{
    uint64_t passed = since(b->left_ns, now_ns) / NS_PER_S;

    return b->left_s > passed ? b->left_s - passed : 0;
}

static void guess(struct sl_cli_bar *b, const struct sl_progress *p, uint64_t now_ns)
{
    bool known = p->all_bytes > p->done_bytes && b->whole.rate >= 1.0 &&
                 since(b->begin_ns, now_ns) >= NS_PER_S;
    double fresh = known ? (double)(p->all_bytes - p->done_bytes) / b->whole.rate : 0.0;
    double was = (double)left(b, now_ns), off = fresh > was ? fresh - was : was - fresh;

    if (known && (!b->guessed || off > 2.0 + fresh / 8)) {
        b->left_s = fresh < LONGEST_S ? (uint64_t)fresh : (uint64_t)LONGEST_S;
        b->left_ns = now_ns;
    }
    b->guessed = known;
}

static void begin(struct sl_cli_bar *b, const char *task, const struct sl_progress *p,
                  uint64_t now_ns)
{
    struct sl_cli_pace pace = { .first_ns = now_ns, .at_ns = now_ns };

    *b = (struct sl_cli_bar){ .begun = true, .begin_ns = now_ns, .next_ns = now_ns };
    (void)snprintf(b->task, sizeof b->task, "%s", task);
    b->whole = b->read = b->checked = b->held = pace;
    b->whole.at_bytes = p->done_bytes; /* of an earlier run */
    b->read.at_bytes = p->read_bytes;
    b->checked.at_bytes = p->checked_bytes;
    b->held.at_bytes = p->held_bytes;
}

bool sl_cli_bar_due(struct sl_cli_bar *b, const struct sl_progress *p, uint64_t now_ns,
                    unsigned every_ms)
{
    char task[sizeof b->task];

    (void)snprintf(task, sizeof task, "%s%s%s", p->task == NULL ? "" : p->task,
                   p->roll != NULL ? " " : "", p->roll != NULL ? p->roll : "");
    if (!b->begun || strcmp(b->task, task) != 0)
        begin(b, task, p, now_ns);
    if (now_ns < b->next_ns && !finished(p))
        return false;
    b->next_ns = now_ns + every_ms * NS_PER_MS;
    learn(&b->whole, p->done_bytes, now_ns);
    learn(&b->read, p->read_bytes, now_ns);
    learn(&b->checked, p->checked_bytes, now_ns);
    learn(&b->held, p->held_bytes, now_ns);
    guess(b, p, now_ns);
    return true;
}

/* ---- in one line ---- */

enum piece { PERCENT, AMOUNT, RATE, LEFT, PIECES }; /* in the order in which they stand there */

struct numbers {
    char text[PIECES][PIECE_BYTES]; /* "" where there is nothing to say */
};

static struct numbers numbers_of(const struct sl_cli_bar *b, const struct sl_progress *p,
                                 uint64_t now_ns)
{
    uint64_t done = p->all_bytes > 0 && p->done_bytes > p->all_bytes ? p->all_bytes : p->done_bytes;
    char of[PIECE_BYTES] = "";
    struct numbers n = { 0 };

    if (p->all_bytes > 0) {
        (void)snprintf(n.text[PERCENT], PIECE_BYTES, " %3u%%",
                       (unsigned)((double)done / (double)p->all_bytes * 100.0));
        (void)snprintf(of, sizeof of, _(" of %s"), sl_amount_of(p->all_bytes).text);
    }
    (void)snprintf(n.text[AMOUNT], PIECE_BYTES, "  %s%s", sl_amount_of(done).text, of);
    if (since(b->begin_ns, now_ns) > NS_PER_S / 2)
        (void)snprintf(n.text[RATE], PIECE_BYTES, "  %s/s",
                       sl_amount_of((uint64_t)b->whole.rate).text);
    if (b->guessed)
        (void)snprintf(n.text[LEFT], PIECE_BYTES, _("  %s left"),
                       sl_cli_span(left(b, now_ns)).text);
    return n;
}

/* Take away what a line has no room for beside so much of its task. Returns what is left over. */
static unsigned drop_numbers(struct numbers *n, unsigned columns, unsigned task)
{
    static const enum piece first[PIECES] = { PERCENT, LEFT, AMOUNT, RATE };
    unsigned room = columns > task ? columns - task : 0;
    bool full = false;

    for (size_t i = 0; i < PIECES; i++) {
        char *text = n->text[first[i]];
        unsigned wide = sl_cli_columns(text);
        full |= wide > room;
        room -= full ? 0 : wide;
        if (full)
            text[0] = '\0';
    }
    return room;
}

static void add_numbers(const struct numbers *n, struct sl_cli_line *l)
{
    for (size_t i = 0; i < PIECES; i++)
        (void)sl_cli_line_add(l, "%s", n->text[i]);
}

void sl_cli_bar_text(const struct sl_cli_bar *b, const struct sl_progress *p, uint64_t now_ns,
                     struct sl_cli_line *line)
{
    struct numbers n = numbers_of(b, p, now_ns);
    unsigned steps = SL_CLI_STEPS_MAX;
    unsigned task = sl_cli_columns(b->task), least = task < TASK_LEAST ? task : TASK_LEAST;

    least = least < line->columns ? least : line->columns;
    unsigned room = drop_numbers(&n, line->columns, least) + least;
    (void)sl_cli_line_name(line, b->task, task < room ? task : room);
    steps = room >= task + steps + 3 ? steps : steps / 2;
    if (p->all_bytes > 0 && line->columns >= BAR_BESIDE && room >= task + steps + 3 &&
        sl_cli_line_add(line, " "))
        (void)sl_cli_line_bar(line, steps, p->done_bytes, 0, p->all_bytes);
    add_numbers(&n, line);
}

void sl_cli_bar_words(const struct sl_cli_bar *b, const struct sl_progress *p, uint64_t now_ns,
                      struct sl_cli_line *line)
{
    const struct numbers n = numbers_of(b, p, now_ns);
    unsigned away = 0;

    (void)sl_cli_line_add(line, "%s", b->task);
    add_numbers(&n, line);
    if (p->all_files > 0)
        (void)sl_cli_line_add(line, _("  files %llu of %llu"), (unsigned long long)p->done_files,
                              (unsigned long long)p->all_files);
    for (unsigned i = 0; i < p->keeper_count; i++)
        away += p->keepers[i].away ? 1 : 0;
    if (away > 0)
        (void)sl_cli_line_add(line, _("  unreachable keepers: %u"), away);
}

/* ---- for machines ---- */

static void write_keepers(struct sl_json_pen *pen, const struct sl_progress *p)
{
    sl_json_array(pen, "keepers");
    for (unsigned i = 0; i < p->keeper_count; i++) {
        const struct sl_progress_keeper *k = &p->keepers[i];
        sl_json_object(pen, NULL);
        sl_json_name(pen, "name", "name64", sl_view_of(k->alias));
        sl_json_u64(pen, "done_bytes", k->done_bytes);
        sl_json_u64(pen, "all_bytes", k->all_bytes);
        sl_json_u64(pen, "waiting_bytes", k->waiting_bytes);
        sl_json_bool(pen, "away", k->away);
        sl_json_bool(pen, "unproved", k->unproved);
        if ((p->refusing >> i & 1) != 0)
            sl_json_bool(pen, "refuses", true);
        sl_json_end(pen);
    }
    sl_json_end(pen);
}

sl_rc sl_cli_bar_json(const struct sl_cli_bar *b, const struct sl_progress *p, uint64_t now_ns,
                      struct sl_buf *out, struct sl_err *err)
{
    struct sl_json_pen pen = sl_json_to(out, err);

    sl_json_object(&pen, NULL);
    sl_json_word(&pen, "task", p->task == NULL ? "" : p->task);
    sl_json_u64(&pen, "done_bytes", p->done_bytes);
    sl_json_u64(&pen, "all_bytes", p->all_bytes);
    sl_json_u64(&pen, "done_files", p->done_files);
    sl_json_u64(&pen, "all_files", p->all_files);
    if (p->name != NULL)
        sl_json_name(&pen, "name", "name64", sl_view_of(p->name));
    sl_json_u64(&pen, "bytes_s", (uint64_t)b->whole.rate);
    if (b->guessed)
        sl_json_u64(&pen, "left_s", left(b, now_ns));
    if (p->roll != NULL) {
        sl_json_word(&pen, "roll", p->roll);
        sl_json_u64(&pen, "read_bytes", p->read_bytes);
        sl_json_u64(&pen, "checked_bytes", p->checked_bytes);
        sl_json_u64(&pen, "held_bytes", p->held_bytes);
    }
    if (p->keeper_count > 0)
        write_keepers(&pen, p);
    sl_json_end(&pen);
    return sl_json_finish(&pen);
}
