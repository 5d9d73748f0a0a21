/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * For tests of cards that are offered again: a home that can read offloads them, and what a roll
 * then has in packs of its own can be told from what it refers to.
 */
#pragma once

#include "api/restore_fixture.h"

#define AGAIN_CLIP 9000000u

/* Two clips that fill some packs, and what is too small to be worth a look into an old pack. */
static inline void again_card(const struct world *w)
{
    world_file(w, "card/CLIP/C0001.MXF", 1, AGAIN_CLIP);
    world_file(w, "card/CLIP/C0002.MXF", 2, 13000001);
    world_file(w, "card/CLIP/C0001.XML", 3, 700);
    world_file(w, "card/CLIP/empty.smi", 4, 0);
}

/* Three keepers of which any two suffice; the home that offloads can read. */
static inline void again_new(struct world *w, unsigned keepers, unsigned need)
{
    world_new(w, keepers, need);
    w->home = "abroad";
    again_card(w);
}

/* Offload and see that it is safe to format. */
static inline void again_offload(struct world *w, const char *roll, struct sl_verdict *v)
{
    CHECK_EQ(world_offload(w, NULL, roll, v), SL_OK);
    CHECK(v->safe);
    if (w->rc != SL_OK)
        printf("# %s: %s\n# %s\n", roll, w->err.text, w->heard);
}

static inline void again_comes_back(struct world *w, const char *what, const char *card)
{
    struct sl_restored r;

    out_drop(w, "back");
    CHECK_EQ(world_restore(w, NULL, what, "back", &r), SL_OK);
    CHECK(world_same(w, card, "back"));
    if (w->rc != SL_OK)
        printf("# %s: %s\n# %s\n", what, w->err.text, w->heard);
}

/* Makes every pack end a part, also inside a file. The clock jumps only once the card is being
 * read, because the search of earlier rolls has a time limit. */
static inline void again_short_parts(struct world_os *os, int dir, const char *path, int flags)
{
    const char *end = strrchr(path, '/');

    (void)dir;
    (void)flags;
    if (end != NULL && strcmp(end, "/spool") == 0)
        os->jump_ns = WORLD_PART_NS;
}

/* ---- a FAT card of which more is in use than its names lead to, mounted for itself ---- */

static inline int again_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "/card") != NULL)
        ret->used_bytes = 100u << 20;
    return rc;
}

static inline int again_fstat(void *self, int fd, struct stat *ret)
{
    int rc = world_os_fstat(self, fd, ret);

    if (strstr(world_os_path(fd), "/card") != NULL)
        ret->st_dev++;
    return rc;
}

static inline void again_astray(struct world_os *os)
{
    os->fault.os.space = again_space;
    os->fault.os.fstat = again_fstat;
}

/* ---- what care says of it, without any locker's key ---- */

static inline sl_rc again_take(void *who, const struct sl_checked *roll, struct sl_err *err)
{
    (void)err;
    *(struct sl_checked *)who = *roll;
    return SL_OK;
}

static inline sl_rc again_check_on(struct world *w, const struct sl_os *os, const char *roll,
                                   bool recall, struct sl_checked *ret)
{
    struct sl *sl = world_start(w, os);
    struct sl_check job = {
        .at = world_at(w, "abroad"), .roll = roll, .recall = recall, .one_thread = !w->threads
    };

    return sl == NULL ? w->rc
                      : world_finish(w, sl, sl_check_rolls(sl, &job, again_take, ret, &w->err));
}

static inline sl_rc again_check(struct world *w, const char *roll, bool recall,
                                struct sl_checked *ret)
{
    return again_check_on(w, NULL, roll, recall, ret);
}

/* ---- objects of one time ---- */

/* Remember what keeper `number` holds now; "again/1" and so on. */
static inline void again_mark(const struct world *w, unsigned number)
{
    char name[32];

    (void)snprintf(name, sizeof name, "again/%u", number);
    world_folder(w, "again");
    out_drop(w, name);
    world_copy(world_keeper(w, number), world_path(w, name));
}

enum again_body { AGAIN_LOSES, AGAIN_ALTERS };

/* Keeper `number` loses or alters every shard that it held at that time. */
static inline void again_spoil(const struct world *w, unsigned number, enum again_body fields)
{
    static struct out_objects o;
    char from[FOLDER_TEXT * 4];

    o.count = 0;
    (void)snprintf(from, sizeof from, "%s/again/%u", w->dir, number);
    out_collect(from, false, "f", &o);
    world_must(o.count > 0, from);
    for (size_t i = 0; i < o.count; i++) {
        char at[FOLDER_TEXT * 4];
        (void)snprintf(at, sizeof at, "%s/keepers/%u%s", w->dir, number, o.path[i] + strlen(from));
        if (fields == AGAIN_LOSES) {
            world_must(unlink(at) == 0, at);
            continue;
        }
        FILE *f = fopen(at, "r+e");
        world_must(f != NULL && fseek(f, 100000, SEEK_SET) == 0 && fputs("altered", f) >= 0 &&
                       fclose(f) == 0,
                   at);
    }
    out_forget(&o);
}
