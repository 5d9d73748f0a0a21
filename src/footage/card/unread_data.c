/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects data on the card that the walk did not cover: outside the folder that the user named, or
 * in space that belongs to no file.
 *
 * A neighbouring folder may be a mount whose server is unreachable, and accessing it would block
 * the verdict for ever. Names and inode numbers are therefore taken from the listing, and
 * everything is opened with RESOLVE_NO_XDEV, which stops at a mount without accessing it.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "card/camera_patterns.h"
#include "card/internal.h"

#define STAY_HERE     (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_XDEV)
#define NAMES_AT_ONCE 32u

/* What cameras make at the top of a card (docs/crew/cards.md), in the patterns of
 * camera_patterns.h. People name folders of their own VIDEO or PRIVATE: such a one counts only with
 * what cameras put into it. */
static const struct top {
    const char *name, *inside[5];
} TOPS[] = {
    { "DCIM", { NULL } },
    { "XDROOT", { NULL } },
    { "BPAV", { NULL } },
    { "M4ROOT", { NULL } },
    { "AVF_INFO", { NULL } },
    { "CLIPS!!!", { NULL } },
    { "*.RDM", { NULL } },
    { "AVCHD", { "BDMV" } },
    { "PRIVATE", { "M4ROOT", "AVCHD", "SONY", "PANA_GRP", "MEIGROUP" } },
    { "CONTENTS", { "CLIPS!!!", "VIDEO" } },
    { "VIDEO", { "HVR" } },
    { "XFVC", { "REEL_*" } },
    { "CRM", { "REEL_*" } },
};

static bool is_like(const char *pattern, const char *name)
{
    struct sl_maker_found found;

    return sl_maker_match(pattern, sl_view_of(name), false, &found);
}

/* ---- the names of a folder ---- */

typedef bool (*see_name)(void *who, const struct sl_os_entry *name);

/* 1 as soon as `see` has seen enough, 0 at the end, -1 with errno. */
static int each_name(const struct sl_os *os, int above, const char *path, see_name see, void *who)
{
    struct sl_os_entry names[NAMES_AT_ONCE];
    int flags = O_RDONLY | O_DIRECTORY;
    SL_AUTO_FD in = { os, os->open(os->self, above, path, flags | O_NOATIME, 0, STAY_HERE) };
    ssize_t count = 0;

    if (in.fd < 0 && errno == EPERM) /* another person's */
        in.fd = os->open(os->self, above, path, flags, 0, STAY_HERE);
    if (in.fd < 0)
        return -1;
    while ((count = os->list(os->self, in.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < count; i++)
            if (see(who, &names[i]))
                return 1;
    return (int)count;
}

static bool is_inside(void *who, const struct sl_os_entry *name)
{
    const struct top *top = who;

    for (size_t i = 0; i < sizeof top->inside / sizeof *top->inside && top->inside[i] != NULL; i++)
        if (is_like(top->inside[i], name->name))
            return true;
    return false;
}

/* A folder of that name that cannot be read for a bad sector counts: the name speaks for it. What
 * is mounted, no folder, or closed to us (FAT and exFAT close nothing) is not the card's. */
static bool is_top(const struct sl_os *os, int above, const char *name)
{
    for (size_t i = 0; i < sizeof TOPS / sizeof *TOPS; i++) {
        struct top top = TOPS[i];
        if (!is_like(top.name, name))
            continue;
        if (top.inside[0] == NULL)
            return true;
        int found = each_name(os, above, name, is_inside, &top);
        return found > 0 || (found < 0 && errno != EXDEV && errno != ENOTDIR && errno != ELOOP &&
                             errno != ENOENT && errno != EACCES && errno != EPERM);
    }
    return false;
}

/* ---- one level: a folder, and what lies beside it in the one above ---- */

struct level {
    const struct sl_os *os;
    int above;
    struct stat mine;
    char name[SL_NAME_READ_MAX + 1]; /* the folder's */
    bool each, covered;              /* is_mine(): hold every name against it; one is a mount */
    bool top, highest; /* the folder is a card's top; the one above the file system's */
    struct sl_card_rest beside, tops; /* another name, and another top */
};

/* The number in a listing is the folder's own but for two cases. FUSE may give any (exfat-fuse:
 * 0xffffffff, or another's), so a number alone is not believed, and where none holds each name is
 * opened: beside a folder of FUSE they are of the same program, which answers or the card could not
 * be read either. Where a mount stands it is that of the folder beneath; `covered` tells. FAT draws
 * numbers anew, but not for a folder that is open. */
static bool is_mine(void *who, const struct sl_os_entry *name)
{
    struct level *l = who;
    struct stat st;

    if (!l->each && name->number != l->mine.st_ino)
        return false;
    SL_AUTO_FD fd = { l->os, l->os->open(l->os->self, l->above, name->name, O_PATH | O_DIRECTORY, 0,
                                         STAY_HERE) };
    l->covered |= fd.fd < 0 && errno == EXDEV;
    if (fd.fd < 0 || l->os->fstat(l->os->self, fd.fd, &st) != 0 || st.st_ino != l->mine.st_ino)
        return false;
    (void)snprintf(l->name, sizeof l->name, "%s", name->name);
    return true;
}

static void name_it(struct sl_card_rest *rest, const char *name)
{
    rest->kind = SL_CARD_NAMED;
    (void)snprintf(rest->name, sizeof rest->name, "%s", name);
}

/* Magazines of RED lie side by side on many a disk, as copies. Together they are one card only at
 * the top of a file system. */
static bool see_beside(void *who, const struct sl_os_entry *name)
{
    struct level *l = who;

    if (strcmp(name->name, l->name) == 0)
        return false;
    if (l->beside.kind == SL_CARD_ALONE && name->name[0] != '.')
        name_it(&l->beside, name->name);
    if (!l->top || (!l->highest && is_like("*.RDM", name->name)) ||
        !is_top(l->os, l->above, name->name))
        return false;
    name_it(&l->tops, name->name);
    return true;
}

enum way { WAY_UP, WAY_ENDS, WAY_LOST, WAY_CLOSED };

/* Opens the parent folder, unless this is the top of the file system. */
static enum way try_up(const struct sl_os *os, int fd, struct sl_fd *ret)
{
    SL_AUTO_FD up = { os, -1 };
    struct stat mine, above;

    if (fd < 0) /* the card's own folder could not be opened once more */
        return WAY_LOST;
    up.fd = os->open(os->self, fd, "..", O_PATH | O_DIRECTORY, 0, 0);
    if (up.fd < 0)
        return errno == EACCES ? WAY_CLOSED : WAY_LOST;
    if (os->fstat(os->self, fd, &mine) != 0 || os->fstat(os->self, up.fd, &above) != 0)
        return WAY_LOST;
    if (mine.st_dev != above.st_dev || mine.st_ino == above.st_ino)
        return WAY_ENDS;
    *ret = up;
    up.fd = -1;
    return WAY_UP;
}

/* Treats a parent that is closed to us as the top: shared disks have such folders, cards do not. */
static enum way go_up(const struct sl_os *os, int fd, struct sl_fd *ret)
{
    enum way way = try_up(os, fd, ret);

    return way == WAY_CLOSED ? WAY_ENDS : way;
}

/* Which of the names above is the folder's, and is it a card's top? A folder that we may not list
 * (/home on many a server) is taken for somebody's disk, unless one above it is a card's top. */
static enum way know_level(struct level *l)
{
    SL_AUTO_FD beyond = { l->os, -1 };

    int found = each_name(l->os, l->above, ".", is_mine, l);
    if (found == 0) {
        l->each = true;
        found = each_name(l->os, l->above, ".", is_mine, l);
    }
    if (found < 0 && errno == EACCES) {
        l->beside.kind = SL_CARD_UNSEEN;
        return WAY_UP;
    }
    if (found <= 0) /* a part of this file system that is mounted a second time ends here */
        return found == 0 && l->covered ? WAY_ENDS : WAY_LOST;
    l->top = is_top(l->os, l->above, l->name);
    l->highest = l->top && go_up(l->os, l->above, &beyond) == WAY_ENDS;
    return each_name(l->os, l->above, ".", see_beside, l) < 0 ? WAY_LOST : WAY_UP;
}

/* From DCIM/100CANON up to DCIM something may lie beside it (`below`), and beside DCIM another top.
 * Where no level is a top the folder is no part of a card, but one on somebody's disk. What is
 * found highest is told: the folder that holds it holds the rest as well. */
static enum way look_beside(const struct sl_os *os, int at, int above, struct sl_card_rest *below,
                            struct sl_card_rest *ret)
{
    struct level l = { .os = os, .above = above };

    if (os->fstat(os->self, at, &l.mine) != 0)
        return WAY_LOST;
    enum way way = know_level(&l);
    if (l.top && below->kind != SL_CARD_ALONE)
        *ret = *below;
    if (l.tops.kind != SL_CARD_ALONE)
        *ret = l.tops;
    if (l.beside.kind != SL_CARD_ALONE)
        *below = l.beside;
    return way;
}

/* ---- the whole way up ---- */

static struct sl_fd open_root(const struct sl_card *card)
{
    const struct sl_os *os = card->os;

    return (struct sl_fd){ os, os->open(os->self, card->root.fd, ".", O_PATH | O_DIRECTORY, 0, 0) };
}

/* Of these two somebody may have one without anything of a camera's inside. */
static bool is_of_cards(const char *name)
{
    return strcmp(name, "PRIVATE") == 0 || strcmp(name, "CLIP") == 0;
}

bool sl_card_has_inner_name(const struct sl_card *card, const char *name)
{
    static const char *const deeper[] = { "*.RDC", "BDMV", "STREAM", "CLPR" };

    if (strlen(name) == 8 && strspn(name, "0123456789") == 3 && name[0] != '0') /* 100CANON */
        return true;
    for (size_t i = 0; i < sizeof deeper / sizeof *deeper; i++)
        if (is_like(deeper[i], name))
            return true;
    for (size_t i = 0; i < sizeof TOPS / sizeof *TOPS; i++) {
        struct top top = TOPS[i];
        if (is_like(top.name, name) &&
            (top.inside[0] == NULL ||
             each_name(card->os, card->root.fd, ".", is_inside, &top) != 0))
            return true;
    }
    return is_like("PRIVATE", name) || is_like("CLIP", name);
}

/* For magazines of RED see see_beside(). */
static bool is_on_top(const struct level *l)
{
    return is_of_cards(l->name) || (l->top && (l->highest || !is_like("*.RDM", l->name)));
}

int sl_card_top(const struct sl_card *card, struct stat *ret)
{
    const struct sl_os *os = card->os;
    SL_AUTO_FD at = open_root(card), up = { os, -1 };
    struct stat top;

    if (os->fstat(os->self, card->root.fd, &top) != 0)
        return -1;
    while (go_up(os, at.fd, &up) == WAY_UP) {
        struct level l = { .os = os, .above = up.fd };
        if (os->fstat(os->self, at.fd, &l.mine) != 0 || know_level(&l) != WAY_UP)
            break;
        if (is_on_top(&l) && os->fstat(os->self, up.fd, &top) != 0)
            return -1;
        sl_fd_clear(&at);
        at.fd = up.fd;
        up.fd = -1;
    }
    *ret = top;
    return 0;
}

struct within {
    const struct sl_os *os;
    int folder;
};

static bool see_top(void *who, const struct sl_os_entry *name)
{
    const struct within *in = who;

    return is_of_cards(name->name) ||
           (!is_like("*.RDM", name->name) && is_top(in->os, in->folder, name->name));
}

static bool may_hold(const struct sl_os *os, int folder, const char *name)
{
    SL_AUTO_FD fd = { os, os->open(os->self, folder, name, O_PATH | O_DIRECTORY, 0, STAY_HERE) };

    return fd.fd >= 0 || (errno != ENOENT && errno != ENOTDIR && errno != EXDEV && errno != ELOOP);
}

/* A folder that we may enter but not list (/home on many servers) can still be asked by name. */
static bool may_be_a_card(const struct sl_os *os, int folder)
{
    struct within in = { os, folder };
    int found = each_name(os, folder, ".", see_top, &in);

    if (found >= 0 || (errno != EACCES && errno != EPERM))
        return found != 0;
    for (size_t i = 0; i < sizeof TOPS / sizeof *TOPS; i++)
        if (may_hold(os, folder, TOPS[i].name) && is_top(os, folder, TOPS[i].name))
            return true;
    return may_hold(os, folder, "PRIVATE") || may_hold(os, folder, "CLIP");
}

/* Only the top of the file system ends the search. The folder was opened by its full path, so a
 * parent that refuses us now is a fault, and may be the card's. */
bool sl_card_is_around(const struct sl_os *os, int folder)
{
    SL_AUTO_FD at = { os, os->open(os->self, folder, ".", O_PATH | O_DIRECTORY, 0, 0) };
    SL_AUTO_FD up = { os, -1 };

    while (at.fd >= 0) {
        if (may_be_a_card(os, at.fd))
            return true;
        enum way way = try_up(os, at.fd, &up);
        if (way != WAY_UP)
            return way != WAY_ENDS;
        sl_fd_clear(&at);
        at.fd = up.fd;
        up.fd = -1;
    }
    return true;
}

/* What the file system says of itself against what was walked, `above` folders beneath its top. Its
 * count of files is exact or, on a card that was pulled out while it was written, wrong: then only
 * a mount that hides nothing tells. */
static void ask_file_system(const struct sl_card *card, const struct sl_card_totals *walked,
                            unsigned above, struct sl_card_rest *ret)
{
    struct sl_os_space space = { 0 };
    uint64_t names = walked->names + above;

    if (card->os->space(card->os->self, card->root.fd, &space) != 0)
        return;
    memcpy(ret->device, space.device, sizeof ret->device);
    if (space.bound) {
        ret->kind = SL_CARD_BOUND;
    } else if (above > 0 && space.names > names) {
        ret->kind = SL_CARD_OTHERS;
        ret->names = space.names - names;
    } else if (space.unhide != NULL && space.names != names) {
        ret->kind = SL_CARD_HIDES;
        ret->unhide = space.unhide;
    } else if (space.used_bytes >= walked->held + SL_CARD_ASTRAY_LEAST) {
        ret->kind = above > 0 ? SL_CARD_MORE : SL_CARD_ASTRAY;
        ret->bytes = space.used_bytes - walked->held;
    }
}

/* Recorders have no top that could be known by its name: a folder a day, a reel. On FAT and exFAT
 * the bytes in use tell of what lies beside. That may be copies of other cards on somebody's disk:
 * formatting would lose them just the same, and "safe to format" would be as wrong. */
struct sl_card_rest sl_card_rest(const struct sl_card *card, const struct sl_card_totals *walked)
{
    SL_AUTO_FD at = open_root(card), up = { card->os, -1 };
    struct sl_card_rest ret = { .kind = SL_CARD_ALONE }, below = { .kind = SL_CARD_ALONE };
    unsigned above = 0;
    enum way way = WAY_LOST;

    while ((way = go_up(card->os, at.fd, &up)) == WAY_UP) {
        above++;
        way = look_beside(card->os, at.fd, up.fd, &below, &ret);
        sl_fd_clear(&at);
        at.fd = up.fd;
        up.fd = -1;
        if (way != WAY_UP)
            break;
    }
    if (ret.kind == SL_CARD_ALONE && way == WAY_LOST)
        ret.kind = SL_CARD_UNSEEN;
    if (ret.kind == SL_CARD_ALONE)
        ask_file_system(card, walked, above, &ret);
    return ret;
}
