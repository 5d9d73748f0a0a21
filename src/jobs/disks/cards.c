/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight cards`: lists the connected media, and identifies each card's manufacturer from file
 * names alone. A disk with a keeper's folder belongs to a production and is not a card. On any
 * other disk, only enough names are read to decide whether a camera wrote it.
 */
#include <safelight/plugged.h>

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/file_system.h"
#include "base/mounts.h"
#include "card/camera.h"
#include "card/card.h"
#include "context/context.h"
#include "format/object_name.h"

#define SEEN_MAX            64u
#define NAMES_AT_ONCE       64u
/* A card has its first clip long before; somebody's disk may have millions of names. */
#define ITEMS_BEFORE_A_CLIP UINT64_C(20000)

struct listing {
    struct sl *sl;
    sl_plugged_each *each;
    void *who;
    struct {
        dev_t device;
        ino_t number;
    } seen[SEEN_MAX]; /* one disk may be mounted twice */
    unsigned seen_count;
    char rolls[SEEN_MAX][SL_PLUGGED_ROLL]; /* that were proposed */
    unsigned roll_count;
};

static bool is_new(struct listing *l, int fd)
{
    const struct sl_os *os = sl_os_of(l->sl);
    struct stat st;

    if (os->fstat(os->self, fd, &st) != 0)
        return true;
    for (unsigned i = 0; i < l->seen_count; i++)
        if (l->seen[i].device == st.st_dev && l->seen[i].number == st.st_ino)
            return false;
    if (l->seen_count < SEEN_MAX) {
        l->seen[l->seen_count].device = st.st_dev;
        l->seen[l->seen_count++].number = st.st_ino;
    }
    return true;
}

/* ---- whose keepers ---- */

/* Folders of keepers in this one, and, where `deeper`, in the folders that lie there. */
static unsigned count_keepers(const struct sl_os *os, struct sl_card *card, const char *path,
                              bool deeper)
{
    struct sl_os_entry names[NAMES_AT_ONCE];
    struct sl_view at = sl_view_of(path);
    SL_AUTO_FD dir = { os, sl_card_reach(card, at, O_DIRECTORY) };
    unsigned count = 0;
    ssize_t got = 0;

    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, NAMES_AT_ONCE)) > 0) {
        for (ssize_t i = 0; i < got; i++) {
            struct sl_view name = sl_view_of(names[i].name);
            struct sl_id id;
            if (sl_id_read(name, &id, NULL) == SL_OK)
                count++;
            else if (deeper && (names[i].type == DT_DIR || names[i].type == DT_UNKNOWN))
                count += count_keepers(os, card, names[i].name, false);
        }
    }
    return count;
}

/* ---- whose card ---- */

struct look {
    struct sl_maker *maker;
    struct sl_maker_report report;
    struct sl_card_totals totals;
    int64_t newest_s; /* of files, but a system's own */
};

static sl_rc walk(struct sl *sl, struct sl_card *card, struct look *l, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *names = NULL;
    struct sl_card_item item;
    uint64_t items = 0;
    bool more = false;

    SL_TRY(sl_card_walk_new(card, &names, err));
    sl_card_walk_pass_closed(names);
    SL_TRY(sl_card_next(names, &item, &more, err));
    while (more) {
        sl_maker_see(l->maker, &item);
        if (item.type == SL_CARD_FILE && !item.of_system && !item.mhl &&
            item.stamp.mtime_s > l->newest_s)
            l->newest_s = item.stamp.mtime_s;
        if (++items == ITEMS_BEFORE_A_CLIP) {
            sl_maker_tell(l->maker, &l->report);
            sl_card_walk_now(names, NULL, &l->totals);
            if (l->report.clips == 0)
                return SL_OK;
        }
        SL_TRY(sl_go_on(sl, err));
        SL_TRY(sl_card_next(names, &item, &more, err));
    }
    sl_maker_tell(l->maker, &l->report);
    sl_card_walk_now(names, NULL, &l->totals);
    return SL_OK;
}

/* The card's own time, so that the same card gets the same name tomorrow. */
static void name_roll(const struct look *l, char ret[SL_PLUGGED_ROLL])
{
    time_t t = (time_t)(l->report.clips > 0 ? l->report.newest_s : l->newest_s);
    struct tm tm;

    if (l->report.reel[0] != '\0')
        (void)snprintf(ret, SL_PLUGGED_ROLL, "%s", l->report.reel);
    else if (l->totals.files > 0 && localtime_r(&t, &tm) != NULL)
        (void)strftime(ret, SL_PLUGGED_ROLL, "%Y-%m-%d-%H%M", &tm);
}

static bool is_proposed(const struct listing *l, const char *roll)
{
    unsigned i = 0;

    while (i < l->roll_count && strcmp(l->rolls[i], roll) != 0)
        i++;
    return i < l->roll_count;
}

/* Two cameras may have begun with one reel, or ended in one minute. */
static void number_roll(struct listing *l, char roll[SL_PLUGGED_ROLL])
{
    char alike[SL_PLUGGED_ROLL];

    memcpy(alike, roll, sizeof alike);
    for (unsigned number = 2; is_proposed(l, roll); number++)
        (void)snprintf(roll, SL_PLUGGED_ROLL, "%.*s-%u", (int)sizeof alike - 12, alike, number);
    if (roll[0] != '\0' && l->roll_count < SEEN_MAX)
        memcpy(l->rolls[l->roll_count++], roll, SL_PLUGGED_ROLL);
}

static sl_rc look_at(struct sl *sl, struct sl_card *card, struct sl_plugged *ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(maker) *maker = NULL;
    struct look l = { .newest_s = 0 };

    SL_TRY(sl_maker_new(&maker, err));
    l.maker = maker;
    SL_TRY(walk(sl, card, &l, err));
    ret->card = strcmp(l.report.id, "unknown") != 0;
    ret->half_cleared = l.totals.fillers > 0;
    if (!ret->card)
        return SL_OK;
    (void)snprintf(ret->card_type, sizeof ret->card_type, "%s", l.report.id);
    (void)snprintf(ret->maker, sizeof ret->maker, "%s", l.report.words);
    ret->clips = l.report.clips;
    ret->files = l.totals.files;
    ret->bytes = l.totals.bytes;
    name_roll(&l, ret->roll);
    return SL_OK;
}

static sl_rc show_one(void *who, const char *folder, struct sl_err *err)
{
    struct listing *l = who;
    const struct sl_os *os = sl_os_of(l->sl);
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_plugged one = { .folder = folder, .warning_kind = "", .warning = "" };
    struct sl_os_space space = { 0 };
    struct sl_err why = { 0 };

    sl_rc rc = sl_card_open(os, folder, &card, &why);
    if (rc == SL_E_MISSING) /* something else is mounted over it, or it was pulled out */
        return SL_OK;
    if (rc == SL_OK) {
        int top = sl_card_fd(card);
        if (!is_new(l, top) || os->space(os->self, top, &space) != 0)
            return SL_OK;
        one.free_bytes = space.all_bytes > 0 ? space.free_bytes : 0; /* both 0: unknown */
        one.all_bytes = space.all_bytes;
        (void)os->disk(os->self, top, one.disk);
        one.keepers = count_keepers(os, card, ".", true);
        rc = one.keepers > 0 ? SL_OK : look_at(l->sl, card, &one, &why);
        SL_TRY(sl_go_on(l->sl, err));
        if (rc == SL_OK && space.in_memory && !one.card)
            return SL_OK;
    }
    if (rc != SL_OK)
        (void)snprintf(one.trouble, sizeof one.trouble, "%s", why.text);
    if (rc == SL_OK && !one.card) {
        const struct sl_disk_warning warning = sl_file_system_warning(os, &space);
        one.warning_kind = warning.kind;
        one.warning = warning.text;
    }
    number_roll(l, one.roll);
    return l->each(l->who, &one, err);
}

sl_rc sl_plugged_folders(struct sl *sl, sl_plugged_folder *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };

    SL_TRY(sl_mounts_read(sl_os_of(sl), &mounts, err));
    return sl_mounts_plugged(&mounts, each, who, err);
}

sl_rc sl_plugged_list(struct sl *sl, sl_plugged_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct listing l = { .sl = sl, .each = each, .who = who };

    SL_TRY(sl_mounts_read(sl_os_of(sl), &mounts, err));
    return sl_mounts_plugged(&mounts, show_one, &l, err);
}
