/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates the proxy clips that the camera did not write, one at a time with ffmpeg, from the card
 * in the reader. No proxy reaches a disk in plaintext: each stays in the home's encrypted scratch
 * space until it is stored, together with the others finished in the same minute.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/scratch.h"
#include "media/media.h"
#include "media/sandbox.h"
#include "offload/proxies_internal.h"

#define TOGETHER_MAX   32u          /* copies that go into the vault at once, ... */
#define TOGETHER_BYTES (256u << 20) /* ... and so much of them in the home */
#define NAMED          5u

struct making {
    struct sl_small *small;
    struct { /* finished, and not in the vault yet */
        struct sl_scratch *text;
        size_t clip;
    } ready[TOGETHER_MAX];
    size_t ready_count;
    uint64_t ready_bytes, since_ns; /* since when something is */
    uint64_t done_bytes, all_bytes; /* of the clips */
    size_t made, failed;
    const struct sl_clip *at;
    uint64_t frames; /* of the clip at hand */
};

/* ---- what there is to say ---- */

static void show(const struct making *m, uint64_t of_clip)
{
    const struct sl_reporter *v = m->small->voice;
    struct sl_progress p = { .task = "proxies",
                             .done_bytes = m->done_bytes + of_clip,
                             .all_bytes = m->all_bytes,
                             .done_files = m->made + m->failed,
                             .all_files = m->small->missing,
                             .name = m->at != NULL ? m->at->path : NULL };

    if (v->progress != NULL)
        v->progress(v->who, &p);
}

static void frame(void *who, uint64_t frames)
{
    const struct making *m = who;
    double share = m->frames > frames ? (double)frames / (double)m->frames : 1.0;

    show(m, m->frames > 0 ? (uint64_t)(share * (double)m->at->bytes) : 0);
}

static void say(const struct making *m, enum sl_level level, const char *text)
{
    const struct sl_reporter *v = m->small->voice;

    v->say(v->who, level, text);
}

static void say_taken_out(const struct making *m)
{
    say(m, SL_SAY_WARNING,
        _("the card was removed while proxy clips were being generated: the finished ones are "
          "kept"));
}

/* Of many the first; how many it is in all comes at the end. */
static void name_failed(struct making *m, const struct sl_clip *c, const char *why)
{
    char shown[300], text[600];

    if (++m->failed > NAMED)
        return;
    (void)snprintf(text, sizeof text, _("no proxy clip for '%s': %s"),
                   sl_plain(sl_view_of(c->path), shown, sizeof shown), why);
    say(m, SL_SAY_WARNING, text);
}

static void warn_if_incomplete(const struct making *m, const struct sl_media_look *look)
{
    const char *why = sl_media_copy_omits(look);
    char shown[300], text[700];

    if (why == NULL)
        return;
    (void)snprintf(text, sizeof text, _("the proxy clip for '%s' is incomplete: %s"),
                   sl_plain(sl_view_of(m->at->path), shown, sizeof shown), why);
    say(m, SL_SAY_WARNING, text);
}

/* ---- into the vault ---- */

static int read_text(const void *who, uint64_t at, void *to, size_t count)
{
    if (sl_scratch_read(who, at, to, count, NULL) == SL_OK)
        return 0;
    errno = EIO;
    return -1;
}

static void drop_ready(struct making *m)
{
    for (size_t i = 0; i < m->ready_count; i++)
        sl_scratch_free(m->ready[i].text);
    m->ready_count = 0;
    m->ready_bytes = 0;
}

/* What was finished is worth more than the seconds that it takes to keep it: nobody stops this. */
static sl_rc keep_ready(struct making *m, bool more, struct sl_err *err)
{
    struct sl_small *s = m->small;
    struct sl_picked_file files[TOGETHER_MAX];

    if (m->ready_count == 0 && (more || s->ended || s->chain.next_part == 0))
        return SL_OK;
    for (size_t i = 0; i < m->ready_count; i++)
        files[i] = (struct sl_picked_file){ .as = s->clips.at[m->ready[i].clip].as,
                                            .read = read_text,
                                            .who = m->ready[i].text,
                                            .size = sl_scratch_bytes(m->ready[i].text) };
    s->finishes = true;
    sl_rc rc = sl_small_write(s, files, m->ready_count, more, err);
    s->finishes = false;
    for (size_t i = 0; rc == SL_OK && i < m->ready_count; i++)
        s->done[m->ready[i].clip] = true;
    if (rc == SL_OK)
        rc = sl_small_note(s, err);
    drop_ready(m);
    return rc;
}

static bool is_time(const struct making *m)
{
    const struct sl_os *os = m->small->in.os;

    return m->ready_count > 0 &&
           (m->ready_count == TOGETHER_MAX || m->ready_bytes >= TOGETHER_BYTES ||
            os->monotonic_ns(os->self) - m->since_ns >= SL_PART_MS_MAX * UINT64_C(1000000));
}

/* ---- one clip ---- */

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    return sl_scratch_put(who, bytes, err);
}

static void patch(void *who, struct sl_view first_bytes)
{
    sl_scratch_patch(who, first_bytes);
}

static sl_rc copy_clip(struct making *m, size_t which, struct sl_err *err)
{
    struct sl_small *s = m->small;
    const struct sl_os *os = s->in.os;
    const struct sl_clip *c = &s->clips.at[which];
    SL_AUTO_FREE(scratch) *text = NULL;
    SL_AUTO_FD clip = { os, sl_card_reach(s->card, sl_view_of(c->path), O_NONBLOCK) };
    struct sl_media_look look;

    if (clip.fd < 0)
        return sl_fail_errno(err, _("the clip cannot be opened"));
    if (c->as == NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("another clip in the same folder would get the same proxy name"));
    SL_TRY(sl_media_look(os, s->voice, clip.fd, &look, err));
    SL_TRY(sl_scratch_new(s->in.home, s->in.vault, &text, err));
    m->frames = look.frames;
    const struct sl_media_sink sink = { text, put, patch };
    const struct sl_media_copying watch = { m, frame };
    SL_TRY(sl_media_copy(os, s->voice, clip.fd, &look, &sink, &watch, err));
    warn_if_incomplete(m, &look);
    if (m->ready_count == 0)
        m->since_ns = os->monotonic_ns(os->self);
    m->ready_bytes += sl_scratch_bytes(text);
    m->ready[m->ready_count].clip = which;
    m->ready[m->ready_count++].text = SL_TAKE(text);
    m->made++;
    return SL_OK;
}

/* ---- all of them ---- */

/* Ends early where somebody says stop, or the card is pulled out. */
static sl_rc make_all(struct making *m, struct sl_err *err)
{
    struct sl_small *s = m->small;

    for (size_t i = 0; i < s->clips.count; i++) {
        struct sl_err why = { 0 };
        if (s->done[i] || s->clips.at[i].copy != NULL)
            continue;
        m->at = &s->clips.at[i];
        show(m, 0);
        sl_rc rc = copy_clip(m, i, &why);
        if (rc == SL_E_CANCELLED)
            return SL_OK;
        if (rc != SL_OK && sl_card_is_gone(s->card)) {
            say_taken_out(m);
            return SL_OK;
        }
        if (rc != SL_OK)
            name_failed(m, m->at, why.text);
        m->done_bytes += m->at->bytes;
        if (is_time(m))
            SL_TRY(keep_ready(m, true, err));
    }
    return SL_OK;
}

static void sum_up(const struct making *m)
{
    const size_t all = m->small->missing;
    char text[200];

    if (m->made == all)
        (void)snprintf(text, sizeof text, _("proxy clips generated: %zu"), m->made);
    else
        (void)snprintf(text, sizeof text,
                       _("proxy clips generated: %zu of %zu; clips without one: %zu"), m->made, all,
                       all - m->made);
    say(m, m->made == all ? SL_SAY_INFO : SL_SAY_WARNING, text);
}

void sl_small_make(struct sl_small *s)
{
    struct making m = { .small = s };
    struct sl_err why = { 0 };
    char text[600];

    if (!s->makes || s->missing == 0 || sl_reporter_go_on(s->voice, NULL) != SL_OK)
        return;
    if (sl_card_open(s->in.os, s->in.card, &s->card, NULL) != SL_OK) {
        say_taken_out(&m);
        return;
    }
    const char *trouble = sl_cage_words(sl_cage_try(s->in.os));
    for (size_t i = 0; i < s->clips.count; i++) {
        const struct sl_clip *c = &s->clips.at[i];
        if (s->done[i] || c->copy != NULL)
            continue;
        m.all_bytes += c->bytes;
        if (trouble != NULL)
            name_failed(&m, c, trouble);
    }
    if (trouble == NULL) {
        (void)snprintf(text, sizeof text,
                       _("%s has been read. Proxy clips to generate: %zu. Leave the card in the "
                         "reader, or press Ctrl-C"),
                       s->held_as, s->missing);
        say(&m, SL_SAY_INFO, text);
    }
    sl_rc rc = trouble != NULL ? SL_OK : make_all(&m, &why);
    if (rc == SL_OK)
        rc = keep_ready(&m, false, &why);
    drop_ready(&m);
    sl_card_free(SL_TAKE(s->card));
    if (rc != SL_OK) {
        (void)snprintf(text, sizeof text, _("the proxy clips could not be stored: %s"), why.text);
        say(&m, SL_SAY_WARNING, text);
    }
    sum_up(&m);
}
