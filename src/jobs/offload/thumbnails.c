/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts metadata and thumbnails from a card's clips. One worker thread processes the clips in
 * turn while the card is read. Afterwards the reader thread joins in, so that a clip that hangs the
 * worker does not block the others.
 */
#include "offload/thumbnails.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/proxy_pairs.h"
#include "home/scratch.h"
#include "pipeline/threads.h"

#define CLIPS_MAX      10000u
#define PICTURES_BYTES (32u << 20) /* some 4,000: a page that a browser still opens */
#define SECOND_NS      UINT64_C(1000000000)
#define CLIP_NS        (60 * SECOND_NS) /* for one clip, on a machine that is busy */
#define WAIT_NS        (4 * SECOND_NS)  /* once the card is read; or, if that is more, ... */
#define WAIT_SHARE     50u              /* ... this part of the time that its reading took */

struct sl_glances {
    const struct sl_offload_in *in;
    struct sl_card *card;
    struct sl_clips_seen *seen; /* until it begins */
    struct sl_clips clips;
    struct sl_glance *all;         /* each belongs to the hand that took it */
    uint64_t began_ns, most_bytes; /* of all pictures */
    bool spares;                   /* the card */
    struct sl_crew *hand;
    struct sl_gate *gate;
    /* The gate's: */
    size_t next;
    uint64_t until_ns;
    enum sl_cage_trouble cage;
    bool cage_tried;
    struct sl_scratch *pictures;
    bool full;
};

struct turn { /* of one clip */
    struct sl_glances *g;
    uint64_t until_ns;
};

static uint64_t now_ns(const struct sl_glances *g)
{
    return g->in->os->monotonic_ns(g->in->os->self);
}

static void end_at(struct sl_glances *g, uint64_t ns)
{
    sl_gate_lock(g->gate);
    g->until_ns = ns < g->until_ns ? ns : g->until_ns;
    sl_gate_unlock(g->gate);
}

static bool is_over(struct sl_glances *g)
{
    sl_gate_lock(g->gate);
    uint64_t until_ns = g->until_ns;
    sl_gate_unlock(g->gate);
    return (until_ns != UINT64_MAX && now_ns(g) >= until_ns) ||
           sl_reporter_go_on(g->in->voice, NULL) != SL_OK;
}

static bool turn_is_over(void *who)
{
    const struct turn *t = who;

    return is_over(t->g) || now_ns(t->g) >= t->until_ns;
}

/* ---- one clip ---- */

/* The cage is tried only once a clip has failed: where all is well that would be two programs for
 * nothing. */
static bool has_no_cage(struct sl_glances *g, bool tries)
{
    sl_gate_lock(g->gate);
    enum sl_cage_trouble cage = g->cage;
    tries &= !g->cage_tried;
    sl_gate_unlock(g->gate);
    if (tries) {
        cage = sl_cage_try(g->in->os);
        sl_gate_lock(g->gate);
        g->cage = cage;
        g->cage_tried = true;
        sl_gate_unlock(g->gate);
    }
    return cage != SL_CAGE_WORKS;
}

/* Scratch that failed once may lack a piece: it takes no more, and what it has stays right. */
static enum sl_glance_end keep_picture(struct sl_glances *g, struct sl_glance *c,
                                       struct sl_view jpeg)
{
    sl_gate_lock(g->gate);
    c->picture_at = sl_scratch_bytes(g->pictures);
    g->full = g->full || c->picture_at + jpeg.len > g->most_bytes ||
              sl_scratch_put(g->pictures, jpeg, NULL) != SL_OK;
    c->picture_bytes = g->full ? 0 : jpeg.len;
    sl_gate_unlock(g->gate);
    return c->picture_bytes > 0 ? SL_GLANCE_PICTURE : SL_GLANCE_NO_ROOM;
}

static enum sl_glance_end look_into(struct sl_glances *g, struct sl_glance *c, int clip)
{
    struct turn turn = { g, now_ns(g) + CLIP_NS };
    const struct sl_reporter voice = { .who = &turn, .stopped = turn_is_over };
    SL_AUTO_CLEAR(buf) jpeg = sl_buf_upto(SL_STILL_BYTES_MAX);

    sl_rc rc = sl_media_glance(g->in->os, &voice, clip, &c->look, NULL);
    if (rc == SL_OK && !c->look.film)
        return c->look.sounds > 0 && !c->look.unknown_film ? SL_GLANCE_SOUND : SL_GLANCE_NO_PICTURE;
    if (rc == SL_OK)
        rc = sl_media_still(g->in->os, &voice, clip, &c->look, &jpeg, NULL);
    if (rc == SL_OK)
        return keep_picture(g, c, sl_buf_view(&jpeg));
    if (rc == SL_E_CANCELLED)
        return now_ns(g) >= turn.until_ns ? SL_GLANCE_HANGS : SL_GLANCE_LATE;
    if (has_no_cage(g, true))
        return SL_GLANCE_NO_CAGE;
    return c->look.film ? SL_GLANCE_NO_PICTURE : SL_GLANCE_BROKEN;
}

static enum sl_glance_end glance_at(struct sl_glances *g, struct sl_glance *c)
{
    const struct sl_os *os = g->in->os;
    SL_AUTO_FD clip = { os, sl_card_reach(g->card, sl_view_of(c->path), O_NONBLOCK) };
    uint8_t front[SL_MEDIA_FRONT_BYTES];

    ssize_t got = clip.fd < 0 ? -1 : sl_os_pread_all(os, clip.fd, front, sizeof front, 0);
    bool worth = got > 0 && sl_media_may_open((struct sl_view){ front, (size_t)got });
    sl_wipe(front, sizeof front);
    if (!worth)
        return got < 0 ? SL_GLANCE_UNREAD : SL_GLANCE_FOREIGN;
    if (has_no_cage(g, false))
        return SL_GLANCE_NO_CAGE;
    sl_card_guest(g->card, true);
    enum sl_glance_end end = look_into(g, c, clip.fd);
    sl_card_guest(g->card, false);
    return end;
}

/* ---- all of them ---- */

static void work(void *job, size_t)
{
    struct sl_glances *g = job;

    while (!is_over(g)) {
        sl_gate_lock(g->gate);
        struct sl_glance *c = g->next < g->clips.count ? &g->all[g->next++] : NULL;
        sl_gate_unlock(g->gate);
        if (c == NULL)
            break;
        c->end = glance_at(g, c);
    }
    sl_wipe_stack_deep(); /* of names and pictures */
}

sl_rc sl_glances_new(const struct sl_offload_in *in, struct sl_card *card, struct sl_glances **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(glances) *g = calloc(1, sizeof *g);

    SL_TRY(sl_have(g, err));
    *g = (struct sl_glances){ .in = in, .card = card, .until_ns = UINT64_MAX };
    SL_TRY(sl_gate_new(&g->gate, err));
    SL_TRY(sl_clips_seen_new(&g->seen, err));
    /* FFmpeg alone takes more than --low-memory promises. */
    sl_clips_with_sound(g->seen, in->low_memory && !in->report.all_clips ? 0 : CLIPS_MAX);
    *ret = SL_TAKE(g);
    return SL_OK;
}

void sl_glances_free(struct sl_glances *g)
{
    if (g == NULL)
        return;
    if (g->hand != NULL)
        end_at(g, 0);
    sl_crew_join(g->hand);
    sl_scratch_free(g->pictures);
    free(g->all);
    sl_clips_clear(&g->clips);
    sl_clips_seen_free(g->seen);
    sl_gate_free(g->gate);
    free(g);
}

void sl_glances_see(struct sl_glances *g, const struct sl_card_item *item)
{
    sl_clips_see(g->seen, item);
}

/* A home that is nearly full has room for no more than stays in memory, here and in the report:
 * what it has left is the roll's. */
static uint64_t room_for_pictures(const struct sl_glances *g)
{
    const struct sl_os *os = g->in->os;
    SL_AUTO_FD dir = { os, -1 };
    struct sl_os_space space = { 0 };

    if (sl_home_folder(g->in->home, g->in->vault, "state", &dir.fd, NULL) == SL_OK)
        (void)os->space(os->self, dir.fd, &space);
    return space.free_bytes >= UINT64_C(8) * PICTURES_BYTES ? PICTURES_BYTES
                                                            : SL_SCRATCH_HELD_BYTES / 2;
}

static sl_rc list_clips(struct sl_glances *g, struct sl_err *err)
{
    SL_AUTO_FREE(clips_seen) *seen = SL_TAKE(g->seen);

    SL_TRY(sl_clips_find(seen, &g->clips, err));
    g->all = calloc(g->clips.count + 1, sizeof *g->all);
    SL_TRY(sl_have(g->all, err));
    for (size_t i = 0; i < g->clips.count; i++)
        g->all[i].path = g->clips.at[i].path;
    g->most_bytes = g->clips.count > 0 ? room_for_pictures(g) : 0;
    return sl_scratch_new(g->in->home, g->in->vault, &g->pictures, err);
}

sl_rc sl_glances_begin(struct sl_glances *g, bool *any, struct sl_err *err)
{
    if (g->seen != NULL) {
        SL_TRY(list_clips(g, err));
        g->began_ns = now_ns(g);
        if (g->clips.count > 0 && !g->in->one_thread) /* without a hand all is done at the end */
            (void)sl_crew_start(1, work, NULL, g, &g->hand, NULL);
    }
    *any = g->clips.count > 0 || g->clips.beyond > 0;
    return SL_OK;
}

size_t sl_glances_memory(const struct sl_glances *g)
{
    size_t bytes = 0;

    for (size_t i = 0; g != NULL && i < g->clips.count; i++)
        bytes += sizeof *g->all + sizeof *g->clips.at + 2 * strlen(g->clips.at[i].path);
    return bytes;
}

void sl_glances_spare_card(struct sl_glances *g)
{
    g->spares = true;
    end_at(g, 0);
}

void sl_glances_end(struct sl_glances *g)
{
    const uint64_t now = now_ns(g), share = (now - g->began_ns) / WAIT_SHARE;

    if (!g->in->report.all_clips)
        end_at(g, now + (share > WAIT_NS ? share : WAIT_NS));
    work(g, 1);
    sl_crew_join(SL_TAKE(g->hand));
    end_at(g, 0);
    for (size_t i = 0; g->spares && i < g->clips.count; i++)
        if (g->all[i].end == SL_GLANCE_LATE)
            g->all[i].end = SL_GLANCE_UNREAD;
}

struct sl_glanced sl_glances_all(const struct sl_glances *g)
{
    return (struct sl_glanced){ g->all, g->clips.count, g->clips.beyond, g->cage };
}

static int by_path(const void *path, const void *glance)
{
    return strcmp(path, ((const struct sl_glance *)glance)->path);
}

const struct sl_glance *sl_glances_find(const struct sl_glances *g, const char *path)
{
    return bsearch(path, g->all, g->clips.count, sizeof *g->all, by_path);
}

sl_rc sl_glances_picture(const struct sl_glances *g, const struct sl_glance *of,
                         uint8_t ret[SL_STILL_BYTES_MAX], struct sl_err *err)
{
    return sl_scratch_read(g->pictures, of->picture_at, ret, of->picture_bytes, err);
}
