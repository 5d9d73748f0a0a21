/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a card and the files on it without following links, crossing mounts or changing access
 * times, and composes the error messages for failed reads.
 */
#include "card/card.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/internal.h"

#define STAY_INSIDE                                                                                \
    (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS | RESOLVE_NO_XDEV)
/* Longer paths are opened in steps, because the kernel accepts at most 4095 bytes. */
#define PATH_STEP_BYTES 2048u

const char *sl_card_display_path(struct sl_view path, char out[SL_CARD_SHOWN_BYTES])
{
    char escaped[SL_ESCAPED_BYTES(SL_PATH_MAX + SL_NAME_READ_MAX)];
    size_t len = strlen(sl_message_escape(path, escaped, sizeof escaped));
    const char *from = escaped;

    /* The end of a path is more informative than its beginning. */
    if (len > SL_CARD_SHOWN_BYTES - sizeof "...") {
        from += len - (SL_CARD_SHOWN_BYTES - sizeof "...");
        while ((*from & 0xc0) == 0x80) /* Do not start in the middle of a UTF-8 character. */
            from++;
    }
    (void)snprintf(out, SL_CARD_SHOWN_BYTES, "%s%.*s", from == escaped ? "" : "...",
                   (int)(SL_CARD_SHOWN_BYTES - sizeof "..."), from);
    return out;
}

sl_rc sl_card_fail_changed(struct sl_view path, const char *reason, struct sl_err *err)
{
    char shown[SL_CARD_SHOWN_BYTES];

    (void)sl_card_display_path(path, shown);
    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG("card-file-changed", .file = shown, .code = "card-changed"),
        _("'%s' changed while the card was being read: %s\n"
          "  do not format the card; offload it again, and let nothing change it meanwhile"),
        shown, reason);
}

sl_rc sl_card_fail_read(struct sl_view path, struct sl_err *err)
{
    const int errnum = errno;
    char shown[SL_CARD_SHOWN_BYTES];

    (void)sl_card_display_path(path, shown);
    switch (errnum) {
    case EACCES:
    case EPERM:
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("card-file-forbidden", .file = shown),
            _("cannot read '%s' on the card: permission denied\n"
              "  mount the card so that you can read all of it, or run the command as "
              "the owner of its files"),
            shown);
    case EBUSY:
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("file-in-use", .code = "file-in-use"),
                          _("cannot read '%s' on the card: another program has this file open\n"
                            "  close that program, then run the offload again"),
                          shown);
    case ENOENT:
    case ENOTDIR:
    case ELOOP: return sl_card_fail_changed(path, _("the file or folder has disappeared"), err);
    case ESTALE: return sl_card_fail_changed(path, _("the file was saved again or replaced"), err);
    case EXDEV:
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("card-file-unreadable", .file = shown),
                          _("cannot read '%s' on the card: another file system is mounted over it\n"
                            "  unmount that file system, then run the offload again"),
                          shown);
    case ENXIO:
    case ENODEV:
    case ENOMEDIUM:
    case ENOTCONN: /* The program that served the file system (FUSE) has exited. */
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("card-gone", .code = "card-changed"),
            _("the card was disconnected while '%s' was being read\n"
              "  do not format the card; insert it again and run the same offload to continue"),
            shown);
    default: break;
    }
    const char *description = strerrordesc_np(errnum);
    struct sl_err cause;
    errno = errnum;
    (void)sl_fail_errno(&cause, "%s", shown);
    if (!sl_card_is_media_errno(errnum))
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("card-file-unreadable", .file = shown, .cause = &cause),
            _("cannot read '%s' on the card: %s"), shown, description != NULL ? description : "?");
    /* A card that was pulled out gives the same errors as a bad sector. */
    return sl_fail_as(
        err, SL_E_SYSTEM,
        SL_TAG("card-file-unreadable", .file = shown, .cause = &cause, .code = SL_CARD_BAD_AREA),
        _("cannot read '%s' on the card: %s\n"
          "  do not format the card; it was removed, or the card, reader or cable is "
          "faulty: insert it again, or try another reader\n"
          "  if this persists, offload with --leave-out and this name to save the rest"),
        shown, description != NULL ? description : "?");
}

/* Opens a file for reading without changing its access time. The kernel allows O_NOATIME only for
 * the file's owner. For other users, the file is opened anyway, and sl_card_atime_remark() informs
 * the user. */
static int open_without_atime(struct sl_card *card, int dir, const char *path, int flags,
                              uint64_t resolve)
{
    const struct sl_os *os = card->os;

    flags |= O_RDONLY | O_NOCTTY;
    int fd = os->open(os->self, dir, path, flags | O_NOATIME, 0, resolve);
    if (fd >= 0 || errno != EPERM)
        return fd;
    fd = os->open(os->self, dir, path, flags, 0, resolve);
    if (fd >= 0 && !card->keeps_atime)
        atomic_store(&card->atime_may_change, true);
    return fd;
}

/* Opens the leading folders of a path that is too long for one call, until the remaining *path is
 * short enough. */
static int open_long_path_prefix(struct sl_card *card, struct sl_view *path, struct sl_fd *dir)
{
    while (path->len > PATH_STEP_BYTES) {
        char prefix[PATH_STEP_BYTES + 1];
        const uint8_t *slash = memrchr(path->at, '/', PATH_STEP_BYTES);

        if (slash == NULL) {
            errno = ENAMETOOLONG;
            return -1;
        }
        size_t len = (size_t)(slash - path->at);
        memcpy(prefix, path->at, len);
        prefix[len] = '\0';
        int fd = card->os->open(card->os->self, dir->fd >= 0 ? dir->fd : card->root.fd, prefix,
                                O_PATH | O_DIRECTORY, 0, STAY_INSIDE);
        if (fd < 0)
            return -1;
        sl_fd_clear(dir);
        dir->fd = fd;
        path->at += len + 1;
        path->len -= len + 1;
    }
    return 0;
}

int sl_card_open_path(struct sl_card *card, struct sl_view path, int flags)
{
    SL_AUTO_FD dir = { .os = card->os, .fd = -1 };
    char rest[PATH_STEP_BYTES + 1];

    if (path.len > SL_PATH_MAX || memchr(path.at, '\0', path.len) != NULL) {
        errno = ENAMETOOLONG;
        return -1;
    }
    const struct sl_card_listed_file *listed = sl_card_find_listed_file(card, path);
    if (listed != NULL)
        return open_without_atime(card, SL_OS_CWD, listed->path, flags, 0);
    if (open_long_path_prefix(card, &path, &dir) != 0)
        return -1;
    memcpy(rest, path.at, path.len);
    rest[path.len] = '\0';
    return open_without_atime(card, dir.fd >= 0 ? dir.fd : card->root.fd, rest, flags, STAY_INSIDE);
}

void sl_card_adjust_other_reader_count(struct sl_card *card, bool increment)
{
    if (increment)
        card->other_readers++;
    else
        card->other_readers--;
}

struct sl_card_stamp sl_card_stamp_from_stat(const struct sl_card *card, const struct stat *st)
{
    return (struct sl_card_stamp){
        .size = S_ISREG(st->st_mode) ? (uint64_t)st->st_size : 0,
        .mtime_s = (int64_t)((uint64_t)st->st_mtim.tv_sec + (uint64_t)card->time_shift_s),
        .mtime_ns = (uint32_t)st->st_mtim.tv_nsec,
    };
}

sl_rc sl_card_check_unchanged(struct sl_card *card, int fd, struct sl_view path,
                              const struct sl_card_stamp *stamp, struct sl_err *err)
{
    struct sl_card_retry retry = sl_card_retry_start(card);
    struct stat st;

    while (card->os->fstat(card->os->self, fd, &st) != 0)
        if (!sl_card_wait_to_retry(card, &retry))
            return sl_card_fail_read(path, err);
    struct sl_card_stamp now = sl_card_stamp_from_stat(card, &st);
    if (!S_ISREG(st.st_mode))
        return sl_card_fail_changed(path, _("the path is not a file any more"), err);
    if (now.size != stamp->size)
        return sl_card_fail_changed(path, _("the file's size is different"), err);
    if (now.mtime_s != stamp->mtime_s || now.mtime_ns != stamp->mtime_ns)
        return sl_card_fail_changed(path, _("the file's modification time is different"), err);
    return SL_OK;
}

sl_rc sl_card_open_file(struct sl_card *card, struct sl_view path,
                        const struct sl_card_stamp *stamp, int flags, int *ret, struct sl_err *err)
{
    /* With O_NONBLOCK, a FIFO that has replaced the file cannot block the offload for ever. */
    SL_AUTO_FD file = { .os = card->os, .fd = sl_card_open_path(card, path, flags | O_NONBLOCK) };

    if (file.fd < 0) {
        int errnum = errno; /* The caller may inspect errno. */
        sl_rc rc = sl_card_fail_read(path, err);
        errno = errnum;
        return rc;
    }
    sl_rc rc = sl_card_check_unchanged(card, file.fd, path, stamp, err);
    errno = 0;
    if (rc != SL_OK)
        return rc;
    *ret = file.fd;
    file.fd = -1;
    return SL_OK;
}

static sl_rc open_root(struct sl_card *card, const char *path, struct sl_err *err)
{
    struct sl_view name = sl_view_of(path);
    char shown[SL_CARD_SHOWN_BYTES];
    struct sl_os_space space;

    (void)sl_card_display_path(name, shown);
    card->root.fd = open_without_atime(card, SL_OS_CWD, path, O_DIRECTORY, 0);
    if (card->root.fd < 0 && errno == ENOTDIR)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not a folder: give the folder where the card is mounted"), shown);
    if (card->root.fd < 0 && errno == ENOENT)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("card-gone"),
                          _("there is no card at '%s'\n"
                            "  check where the card is mounted, then try again"),
                          shown);
    if (card->root.fd < 0)
        return sl_fail_errno(err, _("cannot open the card '%s'"), shown);
    if (card->os->space(card->os->self, card->root.fd, &space) != 0)
        return sl_fail_errno(err, _("cannot query the file system of the card '%s'"), shown);
    if (card->os->disk_names(card->os->self, card->root.fd, card->disk) != 0)
        card->disk[0] = '\0';
    card->in_memory = space.in_memory;
    card->has_lower_cache = space.has_lower_cache;
    card->keeps_atime = space.keeps_atime;
    /* Opening the card's root may have set `atime_may_change` before the mount options were
     * known. */
    if (card->keeps_atime)
        atomic_store(&card->atime_may_change, false);
    return SL_OK;
}

sl_rc sl_card_open(const struct sl_os *os, const char *path, struct sl_card **ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = calloc(1, sizeof *card);

    if (card == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for the card"));
    card->os = os;
    card->request_bytes = SL_CARD_REQUEST_BYTES;
    card->root = (struct sl_fd){ .os = os, .fd = -1 };
    SL_TRY(open_root(card, path, err));
    *ret = SL_TAKE(card);
    return SL_OK;
}

void sl_card_use_less_memory(struct sl_card *card)
{
    card->request_bytes = SL_CARD_REQUEST_BYTES_LOW;
}

void sl_card_set_spill(struct sl_card *card, const struct sl_spill *spill)
{
    card->spill = spill;
}

void sl_card_allow_bad_areas(struct sl_card *card)
{
    card->skips_bad_areas = true;
}

void sl_card_set_listing_options(struct sl_card *card, int64_t time_shift_s, bool without_os_files)
{
    card->time_shift_s = time_shift_s;
    card->omits_os_files = without_os_files;
}

void sl_card_free(struct sl_card *card)
{
    if (card == NULL)
        return;
    sl_card_free_exclusions(card);
    free(card->readable_path);
    sl_fd_clear(&card->root);
    free(card);
}

int sl_card_fd(const struct sl_card *card)
{
    return card->root.fd;
}

const char *sl_card_atime_remark(const struct sl_card *card)
{
    if (!atomic_load(&card->atime_may_change))
        return NULL;
    return _("the last-read dates (access times) of the card's files may change, because the files "
             "belong to another user\n"
             "  to preserve them, mount the card read-only");
}
