/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Small copies of a card: made ones and the camera's become a roll beside the card's own. No byte
 * of them meets a disk in the clear, and whoever asks about that roll is never told to format a
 * card.
 */
#include <stdatomic.h>

#include "fake/world.h"
#include "media/sandbox.h"

#define CAMERA "SLCANARY-of-the-camera"
#define MADE   "x264 - core" /* what the maker of every copy writes into it */

struct seeing { /* all that is written, file by file or to a pipe */
    struct world_os disk;
    ssize_t (*pwritev)(void *self, int fd, const struct iovec *from, int count, off_t at);
    ssize_t (*write)(void *self, int fd, const void *from, size_t count);
    atomic_uint_fast64_t bytes, seen;
};

static struct seeing seeing;

static void look_into(const void *at, size_t len)
{
    (void)atomic_fetch_add(&seeing.bytes, len);
    if (memmem(at, len, CAMERA, strlen(CAMERA)) != NULL ||
        memmem(at, len, MADE, strlen(MADE)) != NULL)
        (void)atomic_fetch_add(&seeing.seen, 1);
}

static ssize_t see_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    for (int i = 0; i < count; i++)
        look_into(from[i].iov_base, from[i].iov_len);
    return seeing.pwritev(self, fd, from, count, at);
}

static ssize_t see_write(void *self, int fd, const void *from, size_t count)
{
    look_into(from, count);
    return seeing.write(self, fd, from, count);
}

static const struct sl_os *see_all(void)
{
    struct sl_os *os = NULL;

    (void)world_os_start(&seeing.disk);
    os = &seeing.disk.fault.os;
    seeing.pwritev = os->pwritev;
    seeing.write = os->write;
    os->pwritev = see_pwritev;
    os->write = see_write;
    return os;
}

static bool can(void)
{
    const char *why =
        sl_media_sandbox_problem_text(sl_media_sandbox_check_ffmpeg_runs(sl_os_real()));

    if (why != NULL)
        check_skip(why);
    return why == NULL;
}

static void make_clip(const struct world *w, const char *name)
{
    char command[FOLDER_TEXT * 4 + 200];
    const char *const argv[] = { "sh", "-c", command, NULL };

    world_folders_to(w, name);
    (void)snprintf(command, sizeof command,
                   "ffmpeg -v error -f lavfi -i testsrc=s=320x240:r=25:d=1 -c:v mpeg4 '%s'",
                   world_path(w, name));
    CHECK_EQ(sl_os_real()->run(NULL, argv, NULL), 0);
}

/* Two clips, of which the camera wrote a small copy of one. */
static void begin(struct world *w)
{
    world_new(w, 3, 2);
    w->threads = true;
    make_clip(w, "card/M4ROOT/CLIP/C0001.MP4");
    make_clip(w, "card/M4ROOT/CLIP/C0002.MP4");
    world_folder(w, "card/M4ROOT/SUB");
    CHECK_EQ(folder_write(world_path(w, "card/M4ROOT/SUB/C0001S03.MP4"), CAMERA, strlen(CAMERA)),
             0);
}

struct hearing {
    struct sl *stops;    /* once the verdict is there; NULL: nobody stops it */
    struct world *pulls; /* likewise its card; NULL: it stays in */
    bool safe;
};

static sl_rc hear(void *who, const struct sl_queued *card, const struct sl_verdict *v,
                  const struct sl_err *outcome, struct sl_err *err)
{
    struct hearing *h = who;

    (void)card;
    (void)err;
    h->safe = v->safe && outcome->rc == SL_OK;
    if (h->stops != NULL)
        sl_stop(h->stops);
    if (h->pulls != NULL)
        folder_remove(world_path(h->pulls, "card"));
    return SL_OK;
}

enum befalls { NOTHING, STOPPED, PULLED };

static sl_rc offload(struct world *w, const struct sl_os *os, enum befalls what, bool *safe)
{
    struct sl_offload job = world_offload_job(w);
    const struct sl_queued card = world_card(w, "A001");
    struct sl *sl = world_start(w, os);
    struct hearing h = { .stops = what == STOPPED ? sl : NULL, .pulls = what == PULLED ? w : NULL };

    job.remember = job.proxies = true;
    if (sl == NULL)
        return w->rc;
    sl_rc rc = sl_offload_cards(sl, &job, &card, 1, hear, &h, &w->err);
    sl_offload_done(sl);
    *safe = h.safe;
    return world_finish(w, sl, rc);
}

static void small__lie_nowhere_in_the_clear(void)
{
    struct world w;
    bool safe = false;

    if (!can())
        return;
    begin(&w);
    CHECK_EQ(offload(&w, see_all(), NOTHING, &safe), SL_OK);
    CHECK(safe && world_said(&w, "proxy clips generated: 1"));
    CHECK(atomic_load(&seeing.bytes) > 1u << 20);
    CHECK_EQ(atomic_load(&seeing.seen), 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001-proxies", "back", NULL), SL_OK);
    CHECK(world_is_there(&w, "back/M4ROOT/CLIP/Proxy/C0002.MP4"));
    CHECK(world_same_bytes(world_path(&w, "card/M4ROOT/SUB/C0001S03.MP4"),
                           world_path(&w, "back/M4ROOT/CLIP/Proxy/C0001.MP4")));
    CHECK(!world_is_there(&w, "back/ascmhl"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "card-back", NULL), SL_OK);
    CHECK(world_same(&w, "card/M4ROOT", "card-back/M4ROOT"));
    world_end(&w);
}

/* Somebody needs the card: its verdict is what it was, and the same once more makes the rest. */
static void small__that_were_stopped_are_made_later(void)
{
    struct world w;
    bool safe = false;

    if (!can())
        return;
    begin(&w);
    CHECK_EQ(offload(&w, NULL, STOPPED, &safe), SL_OK);
    CHECK(safe);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001-proxies", "first", NULL), SL_OK);
    CHECK(world_is_there(&w, "first/M4ROOT/CLIP/Proxy/C0001.MP4"));
    CHECK(!world_is_there(&w, "first/M4ROOT/CLIP/Proxy/C0002.MP4"));
    CHECK_EQ(offload(&w, NULL, NOTHING, &safe), SL_OK);
    CHECK(safe && world_said(&w, "proxy clips generated: 1"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001-proxies~2", "second", NULL), SL_OK);
    CHECK(!world_is_there(&w, "second/M4ROOT/CLIP/Proxy/C0001.MP4"));
    CHECK(world_is_there(&w, "second/M4ROOT/CLIP/Proxy/C0002.MP4"));
    world_end(&w);
}

/* Its verdict was spoken: whoever pulls the card then has lost only copies that were to come. */
static void small__end_their_roll_without_the_card(void)
{
    struct world w;
    struct sl_restored back;
    bool safe = false;

    if (!can())
        return;
    begin(&w);
    CHECK_EQ(offload(&w, NULL, PULLED, &safe), SL_OK);
    CHECK(safe && world_said(&w, "the card was removed"));
    CHECK_EQ(world_restore(&w, NULL, "camera/A001-proxies", "back", &back), SL_OK);
    CHECK(world_is_there(&w, "back/M4ROOT/CLIP/Proxy/C0001.MP4"));
    world_end(&w);
}

struct rolls {
    unsigned safe, kept;
};

static sl_rc note_roll(void *who, const struct sl_checked *roll, struct sl_err *err)
{
    struct rolls *r = who;

    (void)err;
    r->safe += roll->verdict.safe ? 1 : 0;
    r->kept += roll->verdict.kept ? 1 : 0;
    CHECK(!roll->verdict.safe || strcmp(roll->roll, "A001") == 0);
    return SL_OK;
}

static void small__are_kept_and_never_safe_to_format(void)
{
    struct world w;
    struct rolls r = { 0 };
    bool safe = false;

    if (!can())
        return;
    begin(&w);
    CHECK_EQ(offload(&w, NULL, NOTHING, &safe), SL_OK);
    struct sl *sl = world_start(&w, NULL);
    const struct sl_check job = { .at = world_at(&w, "abroad") };
    CHECK_EQ(world_finish(&w, sl, sl_check_rolls(sl, &job, note_roll, &r, &w.err)), SL_OK);
    CHECK_EQ(r.safe, 1);
    CHECK_EQ(r.kept, 1);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(small__lie_nowhere_in_the_clear),
        CASE(small__that_were_stopped_are_made_later),
        CASE(small__end_their_roll_without_the_card),
        CASE(small__are_kept_and_never_safe_to_format),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
