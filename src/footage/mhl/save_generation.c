/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a new MHL generation to disk: first the manifest, then the chain, each atomically.
 */
#include "mhl/save_generation.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"

#define INSIDE      (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)
#define CHAIN       "ascmhl_chain.xml"
#define PART        ".safelight.part"
#define CHAIN_PART  ".safelight-chain.part"
#define PIECE_BYTES (64u << 10)

struct sl_mhl_store {
    const struct sl_os *os;
    struct sl_fd folder, file;
    uint64_t at;
    bool made, chain_made; /* the temporary files are there */
    char name[SL_NAME_MAX + 1];
};

static sl_rc trouble(const struct sl_mhl_store *s, struct sl_err *err)
{
    char shown[SL_PLAIN_BYTES(SL_NAME_MAX)];
    struct sl_view name = sl_view_of(s->name);

    return sl_fail_errno(err, _("the new checksum manifest '%s' cannot be written"),
                         sl_plain(name, shown, sizeof shown));
}

static sl_rc open_folder(struct sl_mhl_store *s, int root, struct sl_err *err)
{
    const struct sl_os *os = s->os;

    if (os->mkdirat(os->self, root, "ascmhl", 0777) != 0 && errno != EEXIST)
        return trouble(s, err);
    if (os->fsync(os->self, root) != 0)
        return trouble(s, err);
    s->folder.fd =
        os->open(os->self, root, "ascmhl", O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, INSIDE);
    if (s->folder.fd < 0 && (errno == ELOOP || errno == ENOTDIR))
        return sl_fail(
            err, SL_E_REFUSED,
            _("cannot save the checksum manifest: 'ascmhl' is a link or a file, not a folder"));
    return s->folder.fd < 0 ? trouble(s, err) : SL_OK;
}

/* A leftover of a run that was killed is in the way, and nobody's. */
static sl_rc make_part(struct sl_mhl_store *s, const char *name, struct sl_fd *ret,
                       struct sl_err *err)
{
    const struct sl_os *os = s->os;

    (void)os->unlinkat(os->self, s->folder.fd, name, 0);
    ret->fd = os->open(os->self, s->folder.fd, name, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0666,
                       INSIDE);
    return ret->fd < 0 ? trouble(s, err) : SL_OK;
}

sl_rc sl_mhl_store_new(const struct sl_os *os, int root, const char *name,
                       struct sl_mhl_store **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_store) *s = calloc(1, sizeof *s);
    struct stat st;

    SL_TRY(sl_have(s, err));
    s->os = os;
    s->folder = s->file = (struct sl_fd){ .os = os, .fd = -1 };
    (void)snprintf(s->name, sizeof s->name, "%s", name);
    SL_TRY(open_folder(s, root, err));
    if (os->fstatat(os->self, s->folder.fd, s->name, &st) == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot save the new checksum manifest (MHL): one with the same date and "
                         "time already exists"));
    SL_TRY(make_part(s, PART, &s->file, err));
    s->made = true;
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_mhl_store_free(struct sl_mhl_store *s)
{
    if (s == NULL)
        return;
    if (s->made)
        (void)s->os->unlinkat(s->os->self, s->folder.fd, PART, 0);
    if (s->chain_made)
        (void)s->os->unlinkat(s->os->self, s->folder.fd, CHAIN_PART, 0);
    sl_fd_clear(&s->file);
    sl_fd_clear(&s->folder);
    free(s);
}

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct sl_mhl_store *s = who;

    if (sl_os_pwrite_all(s->os, s->file.fd, bytes.at, bytes.len, (off_t)s->at) != 0)
        return trouble(s, err);
    s->at += bytes.len;
    return SL_OK;
}

static sl_rc patch(void *who, struct sl_view first_bytes, struct sl_err *err)
{
    struct sl_mhl_store *s = who;

    if (sl_os_pwrite_all(s->os, s->file.fd, first_bytes.at, first_bytes.len, 0) != 0)
        return trouble(s, err);
    return SL_OK;
}

struct sl_mhl_sink sl_mhl_store_sink(struct sl_mhl_store *s)
{
    return (struct sl_mhl_sink){ s, put, patch };
}

static sl_rc c4_of(struct sl_mhl_store *s, uint8_t ret[SL_DIGEST_BYTES_MAX], struct sl_err *err)
{
    SL_AUTO_FREE(digest) *hash = NULL;
    uint8_t piece[PIECE_BYTES];
    uint64_t at = 0;
    ssize_t got = 0;

    SL_TRY(sl_digest_new(SL_DIGEST_SHA512, &hash, err));
    while ((got = sl_os_pread_all(s->os, s->file.fd, piece, sizeof piece, (off_t)at)) > 0) {
        sl_digest_put(hash, (struct sl_view){ piece, (size_t)got });
        at += (uint64_t)got;
    }
    if (got < 0 || at != s->at) {
        errno = got < 0 ? errno : EIO;
        return trouble(s, err);
    }
    sl_digest_end(hash, ret);
    return SL_OK;
}

/* Give the part its name, if that is free. Not every file system of a card can be asked not to
 * replace, and none of those that cannot has links: there the name was looked for just before. */
static int name_it(struct sl_mhl_store *s)
{
    const struct sl_os *os = s->os;
    int dir = s->folder.fd;
    struct stat st;

    if (os->renameat(os->self, dir, PART, dir, s->name, false) == 0)
        return 0;
    if (errno != EINVAL && errno != ENOSYS)
        return -1;
    if (os->fstatat(os->self, dir, s->name, &st) == 0) {
        errno = EEXIST;
        return -1;
    }
    return os->renameat(os->self, dir, PART, dir, s->name, true);
}

static sl_rc write_chain(struct sl_mhl_store *s, const struct sl_mhl_chain *chain,
                         struct sl_err *err)
{
    const struct sl_os *os = s->os;
    SL_AUTO_FD file = { .os = os, .fd = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MHL_CHAIN_BYTES_MAX);

    SL_TRY(sl_mhl_chain_write(chain, &text, err));
    SL_TRY(make_part(s, CHAIN_PART, &file, err));
    s->chain_made = true;
    if (sl_os_pwrite_all(os, file.fd, text.at, text.len, 0) != 0 ||
        os->fsync(os->self, file.fd) != 0)
        return trouble(s, err);
    return SL_OK;
}

sl_rc sl_mhl_store_commit(struct sl_mhl_store *s, struct sl_mhl_chain *chain, struct sl_err *err)
{
    const struct sl_os *os = s->os;
    int dir = s->folder.fd;
    uint32_t last = chain->count > 0 ? chain->links[chain->count - 1].number : 0;
    struct sl_mhl_link link = { .number = last + 1 };

    (void)snprintf(link.path, sizeof link.path, "%s", s->name);
    SL_TRY(c4_of(s, link.c4, err));
    if (os->fsync(os->self, s->file.fd) != 0)
        return trouble(s, err);
    SL_TRY(sl_mhl_chain_add(chain, &link, err));
    SL_TRY(write_chain(s, chain, err));

    /* Both parts are whole. A manifest whose chain cannot take its place goes away again: nobody
     * would name it. */
    if (name_it(s) != 0)
        return trouble(s, err);
    s->made = false;
    if (os->fsync(os->self, dir) != 0 ||
        os->renameat(os->self, dir, CHAIN_PART, dir, CHAIN, true) != 0) {
        int why = errno;
        (void)os->unlinkat(os->self, dir, s->name, 0);
        errno = why;
        return trouble(s, err);
    }
    s->chain_made = false;
    return os->fsync(os->self, dir) != 0 ? trouble(s, err) : SL_OK;
}
