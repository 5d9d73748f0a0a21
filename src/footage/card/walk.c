/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Walks a card depth first. Each folder's names are read, sorted and visited in turn, and a
 * folder's content follows it directly. Only the deepest folder is open; its ancestors are reopened
 * by path when the walk returns to them.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/internal.h"

#define LISTINGS 3u /* of a folder whose list breaks off */

bool sl_card_skipped(enum sl_card_type type)
{
    return type != SL_CARD_FILE && type != SL_CARD_FOLDER;
}

const char *sl_card_type_words(enum sl_card_type type)
{
    switch (type) {
    case SL_CARD_FILE: return _("a file");
    case SL_CARD_FOLDER: return _("a folder");
    case SL_CARD_LINK: return _("a symbolic link");
    case SL_CARD_FIFO: return _("a named pipe");
    case SL_CARD_SOCKET: return _("a socket");
    case SL_CARD_DEVICE: return _("a device");
    case SL_CARD_MOUNT: return _("another file system mounted there");
    case SL_CARD_CLOSED: return _("a folder that you have no permission to read");
    case SL_CARD_LEFT: return _("you excluded this file or folder");
    case SL_CARD_SYSTEM:
        return _("kept by an operating system for its own use: you have no permission to read this "
                 "file or folder");
    case SL_CARD_UNREAD: return _("this file or folder cannot be read from the card");
    case SL_CARD_FILLER:
        return _("a file of zeros, left from an interrupted attempt to overwrite this card");
    }
    return "?";
}

struct sl_view sl_card_path(const struct sl_card_item *item)
{
    return (struct sl_view){ (const uint8_t *)item->path, item->path_bytes };
}

struct sl_view sl_card_here(const struct sl_card_walk *w)
{
    return w->path_bytes > 0 ? (struct sl_view){ (const uint8_t *)w->path, w->path_bytes }
                             : (struct sl_view){ (const uint8_t *)".", 1 };
}

sl_rc sl_card_walk_new(struct sl_card *card, struct sl_card_walk **ret, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *w = calloc(1, sizeof *w);

    if (w == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for listing the card"));
    w->card = card;
    w->here = (struct sl_fd){ .os = card->os, .fd = -1 };
    SL_TRY(sl_sha256_new(&w->hash, err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_card_walk_pass_closed(struct sl_card_walk *w)
{
    w->passes_closed = true;
}

static void leave_folder(struct sl_card_walk *w)
{
    sl_card_names_drop(w, &w->folders[--w->depth]);
    sl_fd_clear(&w->here);
}

void sl_card_walk_free(struct sl_card_walk *w)
{
    if (w == NULL)
        return;
    while (w->depth > 0)
        leave_folder(w);
    free(w->folders);
    sl_fd_clear(&w->here);
    sl_sha256_free(w->hash);
    sl_wipe(w, sizeof *w); /* paths */
    free(w);
}

/* The folder that w->path names, or -1 with errno. */
static int reach_folder(struct sl_card_walk *w)
{
    struct sl_card_patience p = sl_card_patience(w->card);
    int fd = sl_card_reach(w->card, sl_card_here(w), O_DIRECTORY);

    while (fd < 0 && sl_card_gives_again(w->card, &p))
        fd = sl_card_reach(w->card, sl_card_here(w), O_DIRECTORY);
    return fd;
}

/* Go into the folder that w->here is open on and w->path names. */
static sl_rc enter_folder(struct sl_card_walk *w, struct sl_err *err)
{
    void *at = w->folders;
    unsigned tries = 0;

    SL_TRY(sl_grow(&at, w->depth, &w->room, sizeof *w->folders, err));
    w->folders = at;
    struct sl_card_folder *f = &w->folders[w->depth++]; /* freed with the walk from here on */
    *f = (struct sl_card_folder){ .path_bytes = w->path_bytes, .names.aside = w->card->aside };
    SL_TRY(sl_card_names_read(w, f, err));
    while (f->cut_short && ++tries < LISTINGS) { /* from its beginning */
        int again = reach_folder(w);
        if (again < 0)
            break;
        sl_fd_clear(&w->here);
        w->here.fd = again;
        sl_card_names_drop(w, f);
        *f = (struct sl_card_folder){ .path_bytes = w->path_bytes, .names.aside = w->card->aside };
        SL_TRY(sl_card_names_read(w, f, err));
    }
    return SL_OK;
}

/* ---- one item ---- */

static bool ends_like(const char *name, const char *tail)
{
    size_t len = strlen(name), tail_len = strlen(tail);

    return len >= tail_len && strcasecmp(name + len - tail_len, tail) == 0;
}

static enum sl_card_type type_of(mode_t mode)
{
    switch (mode & S_IFMT) {
    case S_IFREG: return SL_CARD_FILE;
    case S_IFDIR: return SL_CARD_FOLDER;
    case S_IFLNK: return SL_CARD_LINK;
    case S_IFIFO: return SL_CARD_FIFO;
    case S_IFSOCK: return SL_CARD_SOCKET;
    default: return SL_CARD_DEVICE;
    }
}

static void fill_item(const struct sl_card_walk *w, const char *name, const struct stat *st,
                      struct sl_card_item *ret)
{
    struct sl_view path = sl_card_here(w);

    ret->type = type_of(st->st_mode);
    ret->stamp = sl_card_stamp_of(w->card, st);
    if (w->path_bytes == 0 && st->st_mtim.tv_sec == 0) /* FAT has no time for its top folder */
        ret->stamp.mtime_s = 0;
    ret->mode = st->st_mode & 07777u;
    ret->held = (uint64_t)st->st_blocks * 512u;
    ret->cut_short = false;
    ret->mhl = (ret->type == SL_CARD_FILE && ends_like(name, ".mhl")) ||
               (ret->type == SL_CARD_FOLDER && strcasecmp(name, "ascmhl") == 0);
    ret->of_system = w->within == SL_CARD_KEEPS_ITS_OWN ||
                     (ret->type == SL_CARD_FILE && sl_card_is_scrap(name, ret->stamp.size));
    ret->path_bytes = path.len;
    memcpy(ret->path, path.at, path.len);
    ret->path[path.len] = '\0';
}

static void put_le(uint8_t *to, uint64_t value, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        to[i] = (uint8_t)(value >> (8 * i));
}

size_t sl_card_told(const struct sl_card_item *item, int64_t later_s, struct sl_card_told *ret)
{
    static const char letters[] = "fdlpsbmcoyuz"; /* in the order of enum sl_card_type */
    bool timeless = strcmp(item->path, ".") == 0 || item->type == SL_CARD_MOUNT;
    uint8_t *back = ret->bytes + 5 + item->path_bytes;

    ret->bytes[0] = (uint8_t)letters[item->type];
    put_le(ret->bytes + 1, item->path_bytes, 4);
    memcpy(ret->bytes + 5, item->path, item->path_bytes);
    put_le(back, item->stamp.size, 8);
    put_le(back + 8, timeless ? 0 : (uint64_t)item->stamp.mtime_s + (uint64_t)later_s, 8);
    put_le(back + 16, timeless ? 0 : item->stamp.mtime_ns, 4);
    return 5 + item->path_bytes + 20;
}

static void hash_item(struct sl_card_walk *w, const struct sl_card_item *item)
{
    struct sl_card_told told;

    sl_sha256_put(w->hash, (struct sl_view){ told.bytes, sl_card_told(item, 0, &told) });
}

/* Came with a system after the roll was begun: sl_card_see_as(). */
static bool is_passed(const struct sl_card_walk *w, const struct sl_card_item *item)
{
    return w->card->passes_systems && item->of_system;
}

static sl_rc count_item(struct sl_card_walk *w, const struct sl_card_item *item, struct sl_err *err)
{
    struct sl_card_totals *t = &w->totals;
    char shown[SL_CARD_SHOWN_BYTES];

    if (++w->items > SL_ROLL_FILES_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the card has more than %ju files and folders\n"
                         "  offload its folders as separate cards"),
                       (uintmax_t)SL_ROLL_FILES_MAX);
    if (item->stamp.size > SL_FILE_BYTES_MAX ||
        __builtin_add_overflow(t->bytes, is_passed(w, item) ? 0 : item->stamp.size, &t->bytes))
        return sl_fail(err, SL_E_USAGE, _("'%s' is too large: more than %ju bytes"),
                       sl_card_shown(sl_card_path(item), shown), (uintmax_t)SL_FILE_BYTES_MAX);
    t->held += item->held;
    t->names++;
    t->fillers += item->type == SL_CARD_FILLER;
    if (is_passed(w, item))
        return SL_OK;
    t->files += item->type == SL_CARD_FILE;
    t->folders += item->type == SL_CARD_FOLDER;
    t->skipped += sl_card_skipped(item->type);
    t->mhl_files += item->mhl && item->type == SL_CARD_FILE;
    t->mhl_folders += item->mhl && item->type == SL_CARD_FOLDER;
    hash_item(w, item);
    return SL_OK;
}

/* What we may not read: false where that ends the walk. errno tells whether it is so. */
static bool pass_closed(const struct sl_card_walk *w, struct sl_card_item *ret)
{
    bool system = (w->within != SL_CARD_KEEPS_NOTHING || ret->of_system) && !w->passes_closed;

    if ((errno != EACCES && errno != EPERM) || !(system || w->passes_closed || w->gathers_closed))
        return false;
    ret->type = system ? SL_CARD_SYSTEM : SL_CARD_CLOSED;
    ret->of_system |= system;
    ret->stamp.size = 0;
    ret->mhl = false;
    return true;
}

/* What the medium does not give, though it was asked more than once; errno tells. */
static sl_rc pass_unread(struct sl_card_walk *w, struct sl_card_item *ret, struct sl_err *err)
{
    if (w->path_bytes == 0 || !sl_card_passes(w->card)) /* without its top folder it has nothing */
        return sl_card_trouble(sl_card_here(w), err);
    ret->type = SL_CARD_UNREAD;
    ret->stamp = (struct sl_card_stamp){ 0 };
    ret->mhl = false;
    return count_item(w, ret, err);
}

/* Files are opened when they are read. Only where it matters before, and the mode leaves a doubt,
 * is one opened to see whether it can be. */
static bool is_closed_file(struct sl_card_walk *w, struct sl_card_item *item)
{
    if (item->type != SL_CARD_FILE || (item->mode & 0444u) == 0444u ||
        (w->within == SL_CARD_KEEPS_NOTHING && !item->of_system && !w->gathers_closed))
        return false;
    SL_AUTO_FD fd = { .os = w->card->os,
                      .fd = sl_card_reach(w->card, sl_card_path(item), O_NONBLOCK) };
    return fd.fd < 0 && pass_closed(w, item);
}

/* A folder's item tells of the folder as opened, so that what was listed is what was told of. */
static sl_rc meet_folder(struct sl_card_walk *w, const char *name, struct sl_card_item *ret,
                         struct sl_err *err)
{
    const struct sl_os *os = w->card->os;
    SL_AUTO_FD inside = { .os = os, .fd = reach_folder(w) };
    struct sl_card_patience p = sl_card_patience(w->card);
    struct stat st;

    if (inside.fd < 0 && errno == EXDEV) {
        ret->type = SL_CARD_MOUNT;
        ret->mhl = false;
        return count_item(w, ret, err);
    }
    if (inside.fd < 0 && pass_closed(w, ret))
        return count_item(w, ret, err);
    while (inside.fd < 0 || os->fstat(os->self, inside.fd, &st) != 0)
        if (inside.fd < 0 || !sl_card_gives_again(w->card, &p))
            return pass_unread(w, ret, err);
    fill_item(w, name, &st, ret);
    SL_TRY(count_item(w, ret, err));
    sl_fd_clear(&w->here);
    w->here.fd = inside.fd;
    inside.fd = -1;
    SL_TRY(enter_folder(w, err));
    ret->cut_short = w->folders[w->depth - 1].cut_short;
    return SL_OK;
}

static sl_rc path_too_long(const char *name, size_t bytes, struct sl_err *err)
{
    char shown[SL_CARD_SHOWN_BYTES];

    return sl_fail(err, SL_E_USAGE,
                   _("the path of '%s' is %zu bytes long, more than %u\n"
                     "  offload the folder that contains it as a separate card"),
                   sl_card_shown(sl_view_of(name), shown), bytes, SL_PATH_MAX);
}

/* Put `name` behind the path of the deepest folder. */
static sl_rc extend_path(struct sl_card_walk *w, const char *name, struct sl_err *err)
{
    size_t at = w->folders[w->depth - 1].path_bytes, len = strlen(name);
    size_t bytes = at + (at > 0) + len;

    if (bytes > SL_PATH_MAX)
        return path_too_long(name, bytes, err);
    if (at > 0)
        w->path[at++] = '/';
    memcpy(w->path + at, name, len + 1);
    w->path_bytes = bytes;
    return SL_OK;
}

/* The folder that has the next name, when one inside it is done with. Where the medium does not
 * give it any more, all names that are left in it are unread: *lost. */
static sl_rc open_here_again(struct sl_card_walk *w, bool *lost, struct sl_err *err)
{
    struct sl_card_folder *f = &w->folders[w->depth - 1];

    *lost = f->lost;
    if (w->here.fd >= 0 || f->lost)
        return SL_OK;
    w->path_bytes = f->path_bytes;
    w->here.fd = reach_folder(w);
    if (w->here.fd >= 0)
        return SL_OK;
    *lost = f->lost = sl_card_passes(w->card);
    return f->lost ? SL_OK : sl_card_trouble(sl_card_here(w), err);
}

static sl_rc meet_name(struct sl_card_walk *w, const char *name, struct sl_card_item *ret,
                       struct sl_err *err)
{
    struct sl_card_patience p = sl_card_patience(w->card);
    struct stat st = { 0 };
    bool lost = false;

    SL_TRY(open_here_again(w, &lost, err));
    SL_TRY(extend_path(w, name, err));
    if (w->depth == 1)
        w->within = SL_CARD_KEEPS_NOTHING;
    if (sl_card_is_left(w->card, w->path)) { /* not even looked at: that may be what fails */
        fill_item(w, name, &st, ret);
        ret->type = SL_CARD_LEFT;
        return count_item(w, ret, err);
    }
    errno = EIO;
    int looked = lost ? -1 : sl_card_stat(w->card, w->here.fd, name, &st);
    while (looked != 0 && !lost && sl_card_gives_again(w->card, &p))
        looked = sl_card_stat(w->card, w->here.fd, name, &st);
    if (looked != 0) {
        int why = errno;
        fill_item(w, name, &st, ret);
        errno = why;
        return pass_closed(w, ret) ? count_item(w, ret, err) : pass_unread(w, ret, err);
    }
    if (w->depth == 1 && S_ISDIR(st.st_mode))
        w->within = sl_card_keeps(w->card, name);
    fill_item(w, name, &st, ret);
    if (ret->type == SL_CARD_FOLDER)
        return meet_folder(w, name, ret, err);
    (void)is_closed_file(w, ret);
    if (sl_card_is_filler(w->card, ret)) {
        ret->type = SL_CARD_FILLER;
        ret->of_system = true; /* it is no part of what tells the card */
        ret->stamp.size = 0;
    }
    return count_item(w, ret, err);
}

static sl_rc next_item(struct sl_card_walk *w, struct sl_card_item *ret, bool *more,
                       struct sl_err *err)
{
    *more = true;
    if (!w->started) {
        w->started = true;
        fill_item(w, ".", &(struct stat){ .st_mode = S_IFDIR }, ret); /* it may be closed */
        return meet_folder(w, ".", ret, err);
    }
    while (w->depth > 0 && w->folders[w->depth - 1].next == w->folders[w->depth - 1].count)
        leave_folder(w);
    if (w->depth == 0) {
        *more = false;
        return SL_OK;
    }
    struct sl_card_folder *top = &w->folders[w->depth - 1];
    char name[sizeof top->name]; /* the folders may move */
    SL_TRY(sl_card_names_next(w, top, err));
    memcpy(name, top->name, sizeof name);
    sl_rc rc = meet_name(w, name, ret, err);
    sl_wipe(name, sizeof name);
    return rc;
}

sl_rc sl_card_next(struct sl_card_walk *w, struct sl_card_item *ret, bool *more, struct sl_err *err)
{
    do
        SL_TRY(next_item(w, ret, more, err));
    while (*more && is_passed(w, ret));
    return SL_OK;
}

void sl_card_walk_now(const struct sl_card_walk *w, uint8_t hash[SL_SHA256_BYTES],
                      struct sl_card_totals *totals)
{
    if (hash != NULL)
        sl_sha256_now(w->hash, hash);
    if (totals != NULL)
        *totals = w->totals;
}
