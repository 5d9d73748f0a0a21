/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Progress reports for `send --stay`, which can run for days. It periodically reports what the
 * remote keepers hold and how long the rest will take. When the connection goes down, it reports
 * once since when.
 */
#include <stdio.h>
#include <time.h>

#include "transfer/upload_estimate.h"
#include "transfer/upload_queue.h"

#define SECOND    UINT64_C(1000000000)
#define DEAD_NS   (10 * SECOND)
#define SILENT_NS (60 * SECOND)  /* then it is said */
#define FIRST_NS  (120 * SECOND) /* before that the pace says little */
#define LOOK_NS   (600 * SECOND)
#define SAY_NS    (3600 * SECOND)
#define PACE_NS   (86400 * SECOND)

static void say(const struct sl_sending *s, const char *text)
{
    if (text[0] != '\0')
        s->in.voice->say(s->in.voice->who, SL_SAY_INFO, text);
}

/* With the gate held. */
static void measure(struct sl_sending *s, uint64_t now)
{
    struct minding *m = &s->minding;
    uint64_t through = 0;

    for (size_t i = 0; i < s->in.lane_count; i++) {
        const struct lane *l = &s->lanes[i];
        uint64_t moved = __atomic_load_n(&l->moved_ns, __ATOMIC_RELAXED);
        through += __atomic_load_n(&l->through_bytes, __ATOMIC_RELAXED);
        m->moved_ns = moved > m->moved_ns ? moved : m->moved_ns;
    }
    m->bytes += through - m->through;
    m->through = through;
    m->ns += now - m->at_ns;
    m->at_ns = now;
    if (m->ns > PACE_NS) { /* of the last day, about */
        m->ns /= 2;
        m->bytes /= 2;
    }
}

/* ---- the line ---- */

/* With the gate held. Whoever has nothing to send is not silent. */
static bool has_far_work(const struct sl_sending *s)
{
    for (size_t i = 0; i < s->in.lane_count; i++)
        if (s->lanes[i].waits != NOTHING_WAITS && sl_keeper_is_dialled(s->lanes[i].info->url))
            return true;
    return false;
}

static void clock_ago(const struct sl_sending *s, uint64_t ns, char ret[8])
{
    struct timespec now = { 0 };
    struct tm tm = { 0 };

    (void)s->in.os->clock(s->in.os->self, &now);
    time_t then = now.tv_sec - (time_t)(ns / SECOND);
    if (localtime_r(&then, &tm) == NULL || strftime(ret, 8, "%H:%M", &tm) == 0)
        (void)snprintf(ret, 8, "?");
}

bool sl_line_is_silent(const struct sl_sending *s)
{
    return s->in.stays && s->minding.at_ns > s->minding.moved_ns + DEAD_NS;
}

static void tell_silence(struct sl_sending *s, uint64_t now)
{
    struct minding *m = &s->minding;
    bool silent = now > m->moved_ns && now - m->moved_ns >= SILENT_NS;
    char since[8], text[200];

    if (silent == m->told)
        return;
    m->told = silent;
    clock_ago(s, now - m->moved_ns, since);
    (void)snprintf(text, sizeof text,
                   _("no connection since %s; sending will resume automatically"), since);
    say(s, silent ? text : _("the connection is working again"));
}

/* ---- what is abroad ---- */

static void look(struct sl_sending *s, struct sl_outlook *o)
{
    struct minding *m = &s->minding;

    *o = (struct sl_outlook){ .need = s->in.vault->need };
    o->bytes_s = m->bytes / (m->ns / SECOND + 1);
    for (size_t i = 0; i < s->in.lane_count; i++) {
        const struct lane *l = &s->lanes[i];
        if (sl_keeper_is_dialled(l->info->url) &&
            sl_spool_weigh(s->spool, &l->info->id, &o->lacks[o->count].copies,
                           &o->lacks[o->count].all, NULL) == SL_OK)
            o->count++;
    }
}

static void tell_outlook(struct sl_sending *s, uint64_t now)
{
    struct minding *m = &s->minding;
    char copies[SL_OUTLOOK_TEXT], originals[SL_OUTLOOK_TEXT];
    struct sl_outlook o;

    look(s, &o);
    m->look_ns = now + LOOK_NS;
    bool abroad = sl_outlook_copies(&o, m->had_copies, copies);
    sl_outlook_originals(&o, originals);
    m->had_copies |= copies[0] != '\0';
    if (now < m->say_ns && abroad == m->abroad)
        return;
    m->say_ns = now + SAY_NS;
    m->abroad = abroad;
    say(s, copies);
    say(s, originals);
}

void sl_sending_mind(struct sl_sending *s)
{
    struct minding *m = &s->minding;
    uint64_t now = s->in.os->monotonic_ns(s->in.os->self);

    if (m->at_ns == 0) {
        m->at_ns = m->moved_ns = now;
        m->look_ns = m->say_ns = now + FIRST_NS;
    }
    sl_gate_lock(s->in.gate);
    measure(s, now);
    if (!has_far_work(s))
        m->moved_ns = now;
    sl_gate_unlock(s->in.gate);
    tell_silence(s, now);
    if (now >= m->look_ns && !m->told)
        tell_outlook(s, now);
}
