/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Small copies: an ordinary MP4 with every picture, sound track and the timecode of its clip; or
 * none.
 */
#include "base/own.h"
#include "clip.h"

static const struct sl_os *os;
static bool stops;

static bool is_stopped(void *who)
{
    (void)who;
    return stops;
}

static const struct sl_reporter voice = { .is_cancelled = is_stopped };

struct taken {
    struct sl_buf bytes;
    size_t first;
    uint64_t frames;
};

static sl_rc take(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct taken *t = who;

    t->first = t->bytes.len == 0 ? bytes.len : t->first;
    return sl_buf_put(&t->bytes, bytes, err);
}

static void patch(void *who, struct sl_view first)
{
    struct taken *t = who;

    CHECK(first.len <= t->first);
    memcpy(t->bytes.at, first.at, first.len);
}

static void frame(void *who, uint64_t frames)
{
    struct taken *t = who;

    CHECK(frames >= t->frames);
    t->frames = frames;
}

static sl_rc copy(int fd, const struct sl_media_info *look, struct taken *ret)
{
    const struct sl_media_sink to = { ret, take, patch };
    const struct sl_media_progress watch = { ret, frame };

    *ret = (struct taken){ .bytes = sl_buf_upto(64u << 20) };
    return sl_media_make_proxy(os, &voice, fd, look, &to, &watch, NULL);
}

static int look_at(const struct taken *t, struct sl_media_info *ret)
{
    FILE *f = fopen(clip_path("copy.mp4"), "we");

    CHECK(f != NULL && fwrite(t->bytes.at, 1, t->bytes.len, f) == t->bytes.len && fclose(f) == 0);
    int fd = open(clip_path("copy.mp4"), O_PATH | O_CLOEXEC);
    CHECK_EQ(sl_media_probe(os, &voice, fd, ret, NULL), SL_OK);
    return fd;
}

/* Its boxes: no fragments to be seen, and the index behind. */
static bool is_ordinary(const struct taken *t)
{
    char kinds[64] = "";

    for (size_t at = 0; at + 8 <= t->bytes.len;) {
        const uint8_t *b = t->bytes.at + at;
        size_t size = (size_t)b[0] << 24 | (size_t)b[1] << 16 | (size_t)b[2] << 8 | b[3];
        (void)snprintf(kinds + strlen(kinds), sizeof kinds - strlen(kinds), "%.4s ",
                       (const char *)b + 4);
        if (size < 8)
            break;
        at += size;
    }
    return strcmp(kinds, "ftyp mdat moov ") == 0;
}

/* When each picture of a file is shown, as ffprobe says it. */
static void times_of(const char *name, struct sl_buf *ret)
{
    const char *const argv[] = { "ffprobe",         "-v",  "error",
                                 "-select_streams", "v:0", "-show_entries",
                                 "frame=pts_time",  "-of", "default=nw=1",
                                 clip_path(name),   NULL };

    CHECK_EQ(os->run(os->self, argv, ret), 0);
}

/* AAC begins with 21 ms that nobody hears. Editing programs want the same frame rate. */
static void copy__shows_each_picture_when_its_clip_does(void)
{
    SL_AUTO_CLEAR(buf) was = sl_buf_upto(1u << 16), is = sl_buf_upto(1u << 16);
    struct sl_media_info look;
    struct taken t;

    if (!clip_can())
        return;
    int fd = clip_make("c.mov", "");
    CHECK_EQ(sl_media_probe(os, &voice, fd, &look, NULL), SL_OK);
    CHECK_EQ(copy(fd, &look, &t), SL_OK);
    (void)close(look_at(&t, &look));
    times_of("c.mov", &was);
    times_of("copy.mp4", &is);
    CHECK(was.len > 0 && is.len == was.len && memcmp(is.at, was.at, is.len) == 0);
    (void)close(fd);
    sl_buf_clear(&t.bytes);
}

static void copy__has_all_of_the_clip(void)
{
    static const struct {
        const char *name, *how;
    } clips[] = { { "a.mov", "" }, { "b.mxf", "-c:v mpeg2video -c:a pcm_s16le -ar 48000" } };
    struct sl_media_info was, is;
    struct taken t;

    if (!clip_can())
        return;
    for (size_t i = 0; i < sizeof clips / sizeof *clips; i++) {
        int fd = clip_make(clips[i].name, clips[i].how);
        CHECK_EQ(sl_media_probe(os, &voice, fd, &was, NULL), SL_OK);
        CHECK_EQ(was.frames, 30);
        CHECK(was.has_video && strcmp(was.timecode, "01:02:03:04") == 0);
        CHECK_EQ(copy(fd, &was, &t), SL_OK);
        CHECK_EQ(t.frames, 30);
        CHECK(is_ordinary(&t));
        int made = look_at(&t, &is);
        CHECK_EQ(is.frames, 30);
        CHECK_EQ(is.audio_tracks, 2);
        CHECK_EQ(is.height, 540);
        CHECK(strcmp(is.codec, "h264") == 0 && strcmp(is.timecode, was.timecode) == 0);
        CHECK(is.duration_ms >= 1180 && is.duration_ms <= 1260);
        (void)close(made);
        (void)close(fd);
        sl_buf_clear(&t.bytes);
    }
}

static void copy__that_lacks_a_picture_is_none(void)
{
    struct sl_media_info look;
    struct taken t;

    if (!clip_can())
        return;
    int fd = clip_make("a.mov", "");
    CHECK_EQ(sl_media_probe(os, &voice, fd, &look, NULL), SL_OK);
    look.frames++;
    CHECK_EQ(copy(fd, &look, &t), SL_E_BROKEN);
    sl_buf_clear(&t.bytes);
    (void)close(fd);
}

/* Cut off in the middle: its index, or its end, is gone. */
static void copy__of_a_broken_clip_is_none(void)
{
    struct sl_media_info look;
    struct taken t = { 0 };

    if (!clip_can())
        return;
    (void)close(clip_make("a.mov", ""));
    CHECK_EQ(truncate(clip_path("a.mov"), 20000), 0);
    int fd = open(clip_path("a.mov"), O_PATH | O_CLOEXEC);
    CHECK(sl_media_probe(os, &voice, fd, &look, NULL) != SL_OK || copy(fd, &look, &t) != SL_OK);
    sl_buf_clear(&t.bytes);
    (void)close(fd);
}

static void copy__stops_when_asked(void)
{
    struct sl_media_info look;
    struct taken t;

    if (!clip_can())
        return;
    int fd = clip_make("a.mov", "");
    CHECK_EQ(sl_media_probe(os, &voice, fd, &look, NULL), SL_OK);
    stops = true;
    CHECK_EQ(copy(fd, &look, &t), SL_E_CANCELLED);
    stops = false;
    sl_buf_clear(&t.bytes);
    (void)close(fd);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(copy__has_all_of_the_clip),
        CASE(copy__shows_each_picture_when_its_clip_does),
        CASE(copy__that_lacks_a_picture_is_none),
        CASE(copy__of_a_broken_clip_is_none),
        CASE(copy__stops_when_asked),
    };

    os = sl_os_real();
    folder_new(NULL, clip_dir);
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    folder_remove(clip_dir);
    return rc;
}
