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

#define LISTING_TRIES 3u /* attempts to list a folder whose listing fails partway */

bool sl_card_type_is_skipped(enum sl_card_type type)
{
    return type != SL_CARD_FILE && type != SL_CARD_FOLDER;
}

const char *sl_card_type_text(enum sl_card_type type)
{
    switch (type) {
    case SL_CARD_FILE: return _("a file");
    case SL_CARD_FOLDER: return _("a folder");
    case SL_CARD_LINK: return _("a symbolic link");
    case SL_CARD_FIFO: return _("a named pipe");
    case SL_CARD_SOCKET: return _("a socket");
    case SL_CARD_DEVICE: return _("a device");
    case SL_CARD_MOUNT: return _("another file system mounted there");
    case SL_CARD_DENIED: return _("a folder that you have no permission to read");
    case SL_CARD_EXCLUDED: return _("you excluded this file or folder");
    case SL_CARD_OS_DENIED:
        return _("kept by an operating system for its own use: you have no permission to read this "
                 "file or folder");
    case SL_CARD_UNREADABLE: return _("this file or folder cannot be read from the card");
    case SL_CARD_FILLER:
        return _("a file of zeros, left from an interrupted attempt to overwrite this card");
    }
    return "?";
}

struct sl_view sl_card_item_path(const struct sl_card_item *item)
{
    return (struct sl_view){ (const uint8_t *)item->path, item->path_bytes };
}

struct sl_view sl_card_walk_path(const struct sl_card_walk *w)
{
    return w->path_bytes > 0 ? (struct sl_view){ (const uint8_t *)w->path, w->path_bytes }
                             : (struct sl_view){ (const uint8_t *)".", 1 };
}

sl_rc sl_card_walk_new(struct sl_card *card, struct sl_card_walk **ret, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *w = calloc(1, sizeof *w);

    if (w == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for listing the card"));
    w->card = card;
    w->current_dir = (struct sl_fd){ .os = card->os, .fd = -1 };
    SL_TRY(sl_sha256_new(&w->hash, err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_card_walk_skip_denied(struct sl_card_walk *w)
{
    w->skips_denied = true;
}

static void leave_folder(struct sl_card_walk *w)
{
    sl_card_listing_drop(w, &w->folders[--w->depth]);
    sl_fd_clear(&w->current_dir);
}

void sl_card_walk_free(struct sl_card_walk *w)
{
    if (w == NULL)
        return;
    while (w->depth > 0)
        leave_folder(w);
    free(w->folders);
    sl_fd_clear(&w->current_dir);
    sl_sha256_free(w->hash);
    sl_wipe(w, sizeof *w); /* The struct contains paths from the card. */
    free(w);
}

/* Returns a descriptor for the folder w->path, or -1 with errno. */
static int open_current_folder(struct sl_card_walk *w)
{
    struct sl_card_retry retry = sl_card_retry_start(w->card);
    int fd = sl_card_open_path(w->card, sl_card_walk_path(w), O_DIRECTORY);

    while (fd < 0 && sl_card_wait_to_retry(w->card, &retry))
        fd = sl_card_open_path(w->card, sl_card_walk_path(w), O_DIRECTORY);
    return fd;
}

/* Pushes the folder w->path, which is open as w->current_dir, onto the walk's stack, and lists
 * it. */
static sl_rc push_folder(struct sl_card_walk *w, struct sl_err *err)
{
    void *at = w->folders;
    unsigned tries = 0;

    SL_TRY(sl_array_grow(&at, w->depth, &w->capacity, sizeof *w->folders, err));
    w->folders = at;
    /* From here on, the folder is freed together with the walk. */
    struct sl_card_folder *f = &w->folders[w->depth++];
    *f = (struct sl_card_folder){ .path_bytes = w->path_bytes, .names.spill = w->card->spill };
    SL_TRY(sl_card_listing_read(w, f, err));
    /* Each retry lists the folder from the beginning. */
    while (f->listing_failed && ++tries < LISTING_TRIES) {
        int fd = open_current_folder(w);
        if (fd < 0)
            break;
        sl_fd_clear(&w->current_dir);
        w->current_dir.fd = fd;
        sl_card_listing_drop(w, f);
        *f = (struct sl_card_folder){ .path_bytes = w->path_bytes, .names.spill = w->card->spill };
        SL_TRY(sl_card_listing_read(w, f, err));
    }
    return SL_OK;
}

/* ---- describing, counting and hashing one file or folder of the card ---- */

static bool ends_with_ignoring_case(const char *name, const char *tail)
{
    size_t len = strlen(name), tail_len = strlen(tail);

    return len >= tail_len && strcasecmp(name + len - tail_len, tail) == 0;
}

static enum sl_card_type item_type_from_mode(mode_t mode)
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

static void init_item_from_stat(const struct sl_card_walk *w, const char *name,
                                const struct stat *st, struct sl_card_item *ret)
{
    struct sl_view path = sl_card_walk_path(w);

    ret->type = item_type_from_mode(st->st_mode);
    ret->stamp = sl_card_stamp_from_stat(w->card, st);
    if (w->path_bytes == 0 && st->st_mtim.tv_sec == 0) /* FAT stores no time for its root folder. */
        ret->stamp.mtime_s = 0;
    ret->mode = st->st_mode & 07777u;
    ret->allocated_bytes = (uint64_t)st->st_blocks * 512u;
    ret->listing_failed = false;
    ret->is_mhl = (ret->type == SL_CARD_FILE && ends_with_ignoring_case(name, ".mhl")) ||
                  (ret->type == SL_CARD_FOLDER && strcasecmp(name, "ascmhl") == 0);
    ret->is_os_file = w->top_owner == SL_CARD_OWNER_OS ||
                      (ret->type == SL_CARD_FILE && sl_card_is_os_file(name, ret->stamp.size));
    ret->path_bytes = path.len;
    memcpy(ret->path, path.at, path.len);
    ret->path[path.len] = '\0';
}

static void put_le(uint8_t *to, uint64_t value, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        to[i] = (uint8_t)(value >> (8 * i));
}

size_t sl_card_encode_item(const struct sl_card_item *item, int64_t time_shift_s,
                           struct sl_card_encoded_item *ret)
{
    /* The letters are in the order of enum sl_card_type. */
    static const char letters[] = "fdlpsbmcoyuz";
    bool ignore_time = strcmp(item->path, ".") == 0 || item->type == SL_CARD_MOUNT;
    uint8_t *tail = ret->bytes + 5 + item->path_bytes;

    ret->bytes[0] = (uint8_t)letters[item->type];
    put_le(ret->bytes + 1, item->path_bytes, 4);
    memcpy(ret->bytes + 5, item->path, item->path_bytes);
    put_le(tail, item->stamp.size, 8);
    put_le(tail + 8, ignore_time ? 0 : (uint64_t)item->stamp.mtime_s + (uint64_t)time_shift_s, 8);
    put_le(tail + 16, ignore_time ? 0 : item->stamp.mtime_ns, 4);
    return 5 + item->path_bytes + 20;
}

static void add_item_to_listing_hash(struct sl_card_walk *w, const struct sl_card_item *item)
{
    struct sl_card_encoded_item encoded;

    sl_sha256_update(w->hash,
                     (struct sl_view){ encoded.bytes, sl_card_encode_item(item, 0, &encoded) });
}

/* A resumed roll omits operating system files that appeared after it was started. See
 * sl_card_set_listing_options(). */
static bool is_omitted_os_file(const struct sl_card_walk *w, const struct sl_card_item *item)
{
    return w->card->omits_os_files && item->is_os_file;
}

static sl_rc record_item(struct sl_card_walk *w, const struct sl_card_item *item,
                         struct sl_err *err)
{
    struct sl_card_totals *t = &w->totals;
    char shown[SL_CARD_SHOWN_BYTES];

    if (++w->items > SL_ROLL_FILES_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("card-too-large"),
                          _("the card has more than %ju files and folders\n"
                            "  offload its folders as separate cards"),
                          (uintmax_t)SL_ROLL_FILES_MAX);
    if (item->stamp.size > SL_FILE_BYTES_MAX ||
        __builtin_add_overflow(t->bytes, is_omitted_os_file(w, item) ? 0 : item->stamp.size,
                               &t->bytes))
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("card-too-large"), _("'%s' is too large: more than %ju bytes"),
            sl_card_display_path(sl_card_item_path(item), shown), (uintmax_t)SL_FILE_BYTES_MAX);
    t->allocated_bytes += item->allocated_bytes;
    t->names++;
    t->fillers += item->type == SL_CARD_FILLER;
    if (is_omitted_os_file(w, item))
        return SL_OK;
    t->files += item->type == SL_CARD_FILE;
    t->folders += item->type == SL_CARD_FOLDER;
    t->skipped += sl_card_type_is_skipped(item->type);
    t->mhl_files += item->is_mhl && item->type == SL_CARD_FILE;
    t->mhl_folders += item->is_mhl && item->type == SL_CARD_FOLDER;
    add_item_to_listing_hash(w, item);
    return SL_OK;
}

/* If errno says that permission was denied, and this walk may skip the item, marks it as skipped
 * and returns true. */
static bool skip_if_denied(const struct sl_card_walk *w, struct sl_card_item *ret)
{
    bool is_os_file = (w->top_owner != SL_CARD_OWNER_USER || ret->is_os_file) && !w->skips_denied;

    if ((errno != EACCES && errno != EPERM) ||
        !(is_os_file || w->skips_denied || w->reports_denied))
        return false;
    ret->type = is_os_file ? SL_CARD_OS_DENIED : SL_CARD_DENIED;
    ret->is_os_file |= is_os_file;
    ret->stamp.size = 0;
    ret->is_mhl = false;
    return true;
}

/* Marks an item that failed despite retries as unreadable. Fails instead unless errno shows a bad
 * area that the walk may skip. */
static sl_rc skip_unreadable_item(struct sl_card_walk *w, struct sl_card_item *ret,
                                  struct sl_err *err)
{
    /* The root folder cannot be skipped, because nothing would be left. */
    if (w->path_bytes == 0 || !sl_card_errno_is_skippable_bad_area(w->card))
        return sl_card_fail_read(sl_card_walk_path(w), err);
    ret->type = SL_CARD_UNREADABLE;
    ret->stamp = (struct sl_card_stamp){ 0 };
    ret->is_mhl = false;
    return record_item(w, ret, err);
}

/* Normally a file is opened only when it is read. If the walk must report denied files, and the
 * mode does not let everyone read this one, it is opened here as a test. */
static bool skip_file_if_denied(struct sl_card_walk *w, struct sl_card_item *item)
{
    if (item->type != SL_CARD_FILE || (item->mode & 0444u) == 0444u ||
        (w->top_owner == SL_CARD_OWNER_USER && !item->is_os_file && !w->reports_denied))
        return false;
    SL_AUTO_FD fd = { .os = w->card->os,
                      .fd = sl_card_open_path(w->card, sl_card_item_path(item), O_NONBLOCK) };
    return fd.fd < 0 && skip_if_denied(w, item);
}

/* The item is filled from the opened descriptor, so that it describes the same folder that is
 * listed. */
static sl_rc enter_folder(struct sl_card_walk *w, const char *name, struct sl_card_item *ret,
                          struct sl_err *err)
{
    const struct sl_os *os = w->card->os;
    SL_AUTO_FD dir = { .os = os, .fd = open_current_folder(w) };
    struct sl_card_retry retry = sl_card_retry_start(w->card);
    struct stat st;

    if (dir.fd < 0 && errno == EXDEV) {
        ret->type = SL_CARD_MOUNT;
        ret->is_mhl = false;
        return record_item(w, ret, err);
    }
    if (dir.fd < 0 && skip_if_denied(w, ret))
        return record_item(w, ret, err);
    while (dir.fd < 0 || os->fstat(os->self, dir.fd, &st) != 0)
        if (dir.fd < 0 || !sl_card_wait_to_retry(w->card, &retry))
            return skip_unreadable_item(w, ret, err);
    init_item_from_stat(w, name, &st, ret);
    SL_TRY(record_item(w, ret, err));
    sl_fd_clear(&w->current_dir);
    w->current_dir.fd = dir.fd;
    dir.fd = -1;
    SL_TRY(push_folder(w, err));
    ret->listing_failed = w->folders[w->depth - 1].listing_failed;
    return SL_OK;
}

static sl_rc fail_path_too_long(const char *name, size_t bytes, struct sl_err *err)
{
    char shown[SL_CARD_SHOWN_BYTES];

    return sl_fail_as(err, SL_E_USAGE, SL_TAG("card-too-large"),
                      _("the path of '%s' is %zu bytes long, more than %u\n"
                        "  offload the folder that contains it as a separate card"),
                      sl_card_display_path(sl_view_of(name), shown), bytes, SL_PATH_MAX);
}

/* Appends `name` to the path of the current folder. */
static sl_rc extend_path(struct sl_card_walk *w, const char *name, struct sl_err *err)
{
    size_t at = w->folders[w->depth - 1].path_bytes, len = strlen(name);
    size_t bytes = at + (at > 0) + len;

    if (bytes > SL_PATH_MAX)
        return fail_path_too_long(name, bytes, err);
    if (at > 0)
        w->path[at++] = '/';
    memcpy(w->path + at, name, len + 1);
    w->path_bytes = bytes;
    return SL_OK;
}

/* Reopens the current folder after the walk has left one of its subfolders. If the folder has
 * become unreadable, sets *reopen_failed, and all its remaining entries are reported as
 * unreadable. */
static sl_rc reopen_current_folder(struct sl_card_walk *w, bool *reopen_failed, struct sl_err *err)
{
    struct sl_card_folder *f = &w->folders[w->depth - 1];

    *reopen_failed = f->reopen_failed;
    if (w->current_dir.fd >= 0 || f->reopen_failed)
        return SL_OK;
    w->path_bytes = f->path_bytes;
    w->current_dir.fd = open_current_folder(w);
    if (w->current_dir.fd >= 0)
        return SL_OK;
    *reopen_failed = f->reopen_failed = sl_card_errno_is_skippable_bad_area(w->card);
    return f->reopen_failed ? SL_OK : sl_card_fail_read(sl_card_walk_path(w), err);
}

static sl_rc visit_entry(struct sl_card_walk *w, const char *name, struct sl_card_item *ret,
                         struct sl_err *err)
{
    struct sl_card_retry retry = sl_card_retry_start(w->card);
    struct stat st = { 0 };
    bool reopen_failed = false;

    SL_TRY(reopen_current_folder(w, &reopen_failed, err));
    SL_TRY(extend_path(w, name, err));
    if (w->depth == 1)
        w->top_owner = SL_CARD_OWNER_USER;
    /* An excluded item is not accessed at all, because even stat() may fail on it. */
    if (sl_card_apply_exclusions(w->card, w->path)) {
        init_item_from_stat(w, name, &st, ret);
        ret->type = SL_CARD_EXCLUDED;
        return record_item(w, ret, err);
    }
    errno = EIO;
    int stat_rc = reopen_failed ? -1 : sl_card_stat(w->card, w->current_dir.fd, name, &st);
    while (stat_rc != 0 && !reopen_failed && sl_card_wait_to_retry(w->card, &retry))
        stat_rc = sl_card_stat(w->card, w->current_dir.fd, name, &st);
    if (stat_rc != 0) {
        int errnum = errno;
        init_item_from_stat(w, name, &st, ret);
        errno = errnum;
        return skip_if_denied(w, ret) ? record_item(w, ret, err)
                                      : skip_unreadable_item(w, ret, err);
    }
    if (w->depth == 1 && S_ISDIR(st.st_mode))
        w->top_owner = sl_card_classify_top_folder(w->card, name);
    init_item_from_stat(w, name, &st, ret);
    if (ret->type == SL_CARD_FOLDER)
        return enter_folder(w, name, ret, err);
    (void)skip_file_if_denied(w, ret);
    if (sl_card_is_zero_filler_file(w->card, ret)) {
        ret->type = SL_CARD_FILLER;
        ret->is_os_file = true; /* This keeps the filler out of the card's identity. */
        ret->stamp.size = 0;
    }
    return record_item(w, ret, err);
}

static sl_rc next_item(struct sl_card_walk *w, struct sl_card_item *ret, bool *more,
                       struct sl_err *err)
{
    *more = true;
    if (!w->started) {
        w->started = true;
        /* The item must be valid even if the root cannot be opened. */
        init_item_from_stat(w, ".", &(struct stat){ .st_mode = S_IFDIR }, ret);
        return enter_folder(w, ".", ret, err);
    }
    while (w->depth > 0 && w->folders[w->depth - 1].next == w->folders[w->depth - 1].count)
        leave_folder(w);
    if (w->depth == 0) {
        *more = false;
        return SL_OK;
    }
    struct sl_card_folder *folder = &w->folders[w->depth - 1];
    char name[sizeof folder->name]; /* The name is copied because w->folders may be reallocated. */
    SL_TRY(sl_card_listing_next_name(w, folder, err));
    memcpy(name, folder->name, sizeof name);
    sl_rc rc = visit_entry(w, name, ret, err);
    sl_wipe(name, sizeof name);
    return rc;
}

sl_rc sl_card_walk_next(struct sl_card_walk *w, struct sl_card_item *ret, bool *more,
                        struct sl_err *err)
{
    do
        SL_TRY(next_item(w, ret, more, err));
    while (*more && is_omitted_os_file(w, ret));
    return SL_OK;
}

void sl_card_walk_get_summary(const struct sl_card_walk *w, uint8_t hash[SL_SHA256_BYTES],
                              struct sl_card_totals *totals)
{
    if (hash != NULL)
        sl_sha256_get_digest(w->hash, hash);
    if (totals != NULL)
        *totals = w->totals;
}
