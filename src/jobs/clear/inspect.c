/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Inspects a card and its device, and collects the facts that decide whether it may be cleared
 * (defined in verdict/clearing.h). Anything that cannot be determined counts against clearing.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "clear/internal.h"
#include "format/object_name.h"

#define KEY_BYTES_MAX (2u << 20) /* a home's own file has half of that */
#define KEY_BEGIN     1024u

struct looking {
    const struct sl_clear_in *in;
    struct sl_card *card;
    struct sl_maker *maker;
    struct sl_clear_facts *facts;
    /* Of the folder or file at the card's top where the walk is: */
    size_t top_bytes;
    char top[SL_NAME_READ_MAX + 1];
    uint64_t held;
    bool known; /* something in it has a camera's name */
};

/* ---- its disk ---- */

/* The folder above lies on another file system. */
static bool is_top(const struct sl_os *os, int fd)
{
    SL_AUTO_FD up = { os, os->open(os->self, fd, "..", O_PATH | O_DIRECTORY, 0, 0) };
    struct stat mine, above;

    return up.fd >= 0 && os->fstat(os->self, fd, &mine) == 0 &&
           os->fstat(os->self, up.fd, &above) == 0 && mine.st_dev != above.st_dev;
}

static bool is_alone(const struct sl_os *os, int fd)
{
    struct sl_os_volume *all = calloc(SL_OS_VOLUMES_MAX, sizeof *all);
    ssize_t count = all != NULL ? os->volumes(os->self, fd, all, SL_OS_VOLUMES_MAX) : -1;

    free(all);
    return count == 0 || count == 1; /* one is its own */
}

static sl_rc look_at_disk(const struct looking *l, struct sl_clear_seen *ret, struct sl_err *err)
{
    const struct sl_os *os = l->in->os;
    int fd = sl_card_fd(l->card);
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct sl_mounts_where where;
    struct sl_os_medium medium;
    struct stat st;

    if (os->medium(os->self, fd, &medium) != 0 || os->fstat(os->self, fd, &st) != 0)
        return sl_fail_errno(err,
                             _("cannot identify the card's device (is the card still inserted?)"));
    SL_TRY(sl_mounts_read(os, &mounts, err));
    sl_mounts_where(&mounts, st.st_dev, &where);
    l->facts->comes_out = medium.card && medium.number != 0 && where.count == 1 && where.plugged;
    l->facts->fits = medium.system != SL_OS_SYSTEM_OTHER;
    l->facts->writable = where.count > 0 && !where.read_only;
    l->facts->whole = where.whole && is_top(os, fd) && is_alone(os, fd);
    ret->medium = medium.number;
    (void)snprintf(ret->device, sizeof ret->device, "%s", where.source);
    return SL_OK;
}

/* ---- what lies on it ---- */

/* Beginnings of homes, shares, kits, invitations, and of anybody's keys. */
static bool is_key(struct sl_view begin)
{
    static const char *const starts[] = { "age-encryption.org/", "safelight-", "-----BEGIN " },
                             secret[] = "AGE-SECRET-KEY-";

    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
        if (begin.len >= strlen(starts[i]) && memcmp(begin.at, starts[i], strlen(starts[i])) == 0)
            return true;
    return begin.len > 0 && memmem(begin.at, begin.len, secret, sizeof secret - 1) != NULL;
}

/* A small one that no camera's name explains; one that cannot be read may be anything. */
static bool holds_key(const struct looking *l, const struct sl_card_item *item)
{
    const struct sl_os *os = l->in->os;
    uint8_t begin[KEY_BEGIN];

    if (item->stamp.size > KEY_BYTES_MAX || sl_maker_knows(item))
        return false;
    SL_AUTO_FD fd = { os, sl_card_reach(l->card, sl_card_path(item), O_NONBLOCK) };
    ssize_t got = fd.fd >= 0 ? sl_os_pread_all(os, fd.fd, begin, sizeof begin, 0) : -1;
    bool key = got < 0 || is_key((struct sl_view){ begin, (size_t)got });
    sl_wipe(begin, sizeof begin);
    return key;
}

static bool is_keepers(const struct sl_card_item *item)
{
    const char *slash = strrchr(item->path, '/');
    struct sl_id id;

    return sl_id_read(sl_view_of(slash != NULL ? slash + 1 : item->path), &id, NULL) == SL_OK;
}

/* Cameras put small things beside their clips, and no list of these is whole. What is large, and
 * lies in no folder with a camera's names, is a person's. */
static void end_top(struct looking *l)
{
    if (!l->known && l->held >= SL_CARD_ASTRAY_LEAST)
        l->facts->of_camera = false;
    l->known = false;
    l->held = 0;
}

static void see_top(struct looking *l, const struct sl_card_item *item)
{
    size_t len = strcspn(item->path, "/");

    if (len != l->top_bytes || memcmp(item->path, l->top, len) != 0) {
        end_top(l);
        l->top_bytes = len < sizeof l->top ? len : sizeof l->top;
        memcpy(l->top, item->path, l->top_bytes);
    }
    l->known |= sl_maker_knows(item);
    l->held += item->type == SL_CARD_FILE ? item->stamp.size : 0;
}

static void see(struct looking *l, const struct sl_card_item *item)
{
    struct sl_clear_facts *f = l->facts;

    if (strcmp(item->path, ".") == 0)
        return;
    sl_maker_see(l->maker, item);
    f->whole &= !item->cut_short && (item->type == SL_CARD_FILE || item->type == SL_CARD_FOLDER ||
                                     item->type == SL_CARD_FILLER);
    if (item->type == SL_CARD_FOLDER)
        f->nobodys &= !is_keepers(item);
    if (item->type == SL_CARD_FILE) {
        f->files++;
        f->nobodys &= !holds_key(l, item);
    }
    if (item->type != SL_CARD_FILLER)
        see_top(l, item);
}

/* Where somebody cleared half of it, its last clip may be gone: it was a camera's then. */
static void judge_maker(struct looking *l, struct sl_clear_seen *ret)
{
    sl_maker_tell(l->maker, &ret->maker);
    end_top(l);
    l->facts->of_camera &= l->facts->marked || strcmp(ret->maker.id, "unknown") != 0;
}

/* While clips are there, a little more may be in use than their sizes say: a recorder that lost
 * its power leaves clips such clusters, and they go with the clip. */
#define ASTRAY       (UINT64_C(2) << 20)
#define ASTRAY_SHARE 524288u /* tables grow with the card */

static bool accounts(const struct sl_os_space *space, const struct sl_card_totals *totals)
{
    uint64_t all = space->used_bytes + space->free_bytes;

    return space->cluster_bytes > 0 &&
           space->used_bytes < totals->held + ASTRAY + all / ASTRAY_SHARE;
}

static sl_rc look_at_files(struct looking *l, struct sl_clear_seen *ret, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_totals totals;
    struct sl_os_space space;
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(l->card, &walk, err));
    l->facts->nobodys = l->facts->of_camera = true;
    while (more) {
        SL_TRY(sl_reporter_go_on(l->in->voice, err));
        SL_TRY(sl_card_next(walk, &item, &more, err));
        if (more)
            see(l, &item);
    }
    sl_card_walk_now(walk, ret->walk, &totals);
    l->facts->marked = totals.fillers > 0;
    judge_maker(l, ret);
    if (l->in->os->space(l->in->os->self, sl_card_fd(l->card), &space) != 0)
        return sl_fail_errno(err,
                             _("cannot identify the card's device (is the card still inserted?)"));
    /* What an interrupted run left is looked at when it is gone: a file of zeros that was cut off
     * holds more than its size says. */
    l->facts->accounted = l->facts->marked || accounts(&space, &totals);
    ret->bytes = space.used_bytes + space.free_bytes;
    return SL_OK;
}

/* exFAT's table of letters as its specification prints it, and written out. */
static const uint32_t LETTERS[] = { 5836, 131072 };

uint64_t sl_clear_astray(const struct sl_os_space *space, const struct sl_card_totals *totals)
{
    uint64_t of = space->cluster_bytes;
    uint64_t more = space->used_bytes > totals->held ? space->used_bytes - totals->held : 0;

    for (size_t i = 0; space->letters && i < sizeof LETTERS / sizeof *LETTERS; i++)
        if (more == (LETTERS[i] + of - 1) / of * of)
            return 0;
    return more;
}

sl_rc sl_clear_look(const struct sl_clear_in *in, struct sl_clear_seen *ret, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(maker) *maker = NULL;
    struct sl_clear_seen seen = { 0 };

    SL_TRY(sl_card_open(in->os, in->card, &card, err));
    SL_TRY(sl_maker_new(&maker, err));
    struct looking l = { .in = in, .card = card, .maker = maker, .facts = &seen.facts };
    SL_TRY(look_at_disk(&l, &seen, err));
    SL_TRY(look_at_files(&l, &seen, err));
    *ret = seen;
    return SL_OK;
}

bool sl_clear_is_same(const struct sl_clear_seen *one, const struct sl_clear_seen *other)
{
    return one->medium != 0 && one->medium == other->medium &&
           memcmp(one->walk, other->walk, sizeof one->walk) == 0;
}
