/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives a fragmented MP4 from ffmpeg in the sandbox, and passes it on while mp4.c parses it. The
 * result is either an ordinary MP4 or a failure.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "crypto/secret.h"
#include "media/internal.h"
#include "media/mp4.h"

#define PIECE_BYTES (64u << 10)
#define LOOK_MS     200u
#define QUIET_MS    600000u /* without a byte: a group of pictures takes no laptop that long */

struct making {
    const struct media_making *how;
    struct sl_child ffmpeg;
    struct sl_mp4 *mp4;
    struct sl_buf front; /* until all of it is there: it is written anew in the end */
    bool begun;
    uint64_t bytes;
};

static const char *const END[] = { "-movflags", "+empty_moov+default_base_moof", "-f", "mp4",
                                   "pipe:1" };

static sl_rc begin(struct making *c, struct sl_err *err)
{
    const char *args[SL_CAGE_ARGS] = { NULL };
    size_t count = 0;

    while (c->how->args[count] != NULL)
        count++;
    assert(count + sizeof END / sizeof *END < SL_CAGE_ARGS);
    memcpy(args, c->how->args, count * sizeof *args);
    memcpy(args + count, END, sizeof END);
    return sl_cage_start(c->how->os, "ffmpeg", args, c->how->clip, &c->ffmpeg, err);
}

/* Whoever takes it can change only what came first. */
static sl_rc hand_on(struct making *c, struct sl_view piece, struct sl_err *err)
{
    if (c->begun)
        return c->how->to->put(c->how->to->who, piece, err);
    SL_TRY(sl_buf_put(&c->front, piece, err));
    c->begun = sl_mp4_front(c->mp4) > 0 && sl_mp4_front(c->mp4) <= c->front.len;
    return c->begun ? c->how->to->put(c->how->to->who, sl_buf_view(&c->front), err) : SL_OK;
}

/* The next piece; *over at its end. */
static sl_rc move(struct making *c, bool *over, struct sl_err *err)
{
    uint8_t piece[PIECE_BYTES];
    const struct sl_os *os = c->how->os;
    unsigned quiet = 0;
    int ready = 0;

    while (ready == 0) {
        SL_TRY(sl_reporter_go_on(c->how->voice, err));
        ready = os->ready(os->self, c->ffmpeg.is.out, false, LOOK_MS);
        quiet += LOOK_MS;
        if (ready < 0 || quiet > QUIET_MS)
            return sl_fail(err, SL_E_BROKEN,
                           _("ffmpeg has stopped making progress with this file"));
    }
    ssize_t got = os->read(os->self, c->ffmpeg.is.out, piece, sizeof piece);
    if (got < 0)
        return sl_fail_errno(err, _("ffmpeg's output cannot be read"));
    *over = got == 0;
    c->bytes += (uint64_t)got;
    if (c->bytes > c->how->most)
        return sl_fail(err, SL_E_BROKEN,
                       _("the converted copy of this file is larger than the size limit"));
    const struct sl_view here = { piece, (size_t)got };
    sl_rc rc = sl_mp4_put(c->mp4, here, err);
    if (rc == SL_OK && got > 0)
        rc = hand_on(c, here, err);
    sl_wipe(piece, sizeof piece);
    return rc;
}

static bool has_all(const struct sl_media_look *look, uint64_t frames)
{
    return look->frames == 0 || frames == look->frames ||
           (look->fields && frames == (look->frames + 1) / 2);
}

static sl_rc end(struct making *c, struct sl_err *err)
{
    const struct media_making *how = c->how;
    struct sl_media_look look = *how->look;
    SL_AUTO_CLEAR(buf) index = sl_buf_upto(SIZE_MAX / 2);
    uint8_t patch[SL_MP4_PATCH];

    if (sl_child_wait(&c->ffmpeg, QUIET_MS) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("ffmpeg could not convert this file, and may not support its format"));
    /* Counting reads the clip again, so it is done only now. If it fails, the first count holds. */
    if (how->may_be_trimmed && !has_all(&look, sl_mp4_frames(c->mp4))) {
        (void)media_count_shown_frames(how->os, how->voice, how->clip, "v:0", &look, NULL);
        SL_TRY(sl_reporter_go_on(how->voice, err));
    }
    if (!has_all(&look, sl_mp4_frames(c->mp4)))
        return sl_fail(err, SL_E_BROKEN,
                       _("the converted video is incomplete or wrong: the original has %llu "
                         "frames, but the copy has %llu"),
                       (unsigned long long)look.frames, (unsigned long long)sl_mp4_frames(c->mp4));
    SL_TRY(sl_mp4_end(c->mp4, patch, &index, err));
    size_t front = (size_t)sl_mp4_front(c->mp4);
    memcpy(c->front.at + front - sizeof patch, patch, sizeof patch);
    SL_TRY(c->how->to->put(c->how->to->who, sl_buf_view(&index), err));
    c->how->to->patch(c->how->to->who, (struct sl_view){ c->front.at, front });
    return SL_OK;
}

static void clear(struct making *c)
{
    sl_child_clear(&c->ffmpeg);
    sl_mp4_free(c->mp4);
    if (c->front.len > 0)
        sl_wipe(c->front.at, c->front.len);
    sl_buf_clear(&c->front);
}

sl_rc media_make(const struct media_making *how, struct sl_err *err)
{
    __attribute__((cleanup(clear))) struct making c = {
        .how = how, .front = sl_buf_upto(SL_MP4_FRONT_MAX + PIECE_BYTES)
    };
    bool over = false;

    SL_TRY(sl_mp4_new(&c.mp4, err));
    sl_mp4_set_reel(c.mp4, how->reel);
    SL_TRY(begin(&c, err));
    while (!over) {
        SL_TRY(move(&c, &over, err));
        if (how->watch != NULL)
            how->watch->frame(how->watch->who, sl_mp4_frames(c.mp4));
    }
    return end(&c, err);
}
