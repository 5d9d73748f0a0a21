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

#define RESOLVE_FLAGS (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)
#define CHAIN_NAME    "ascmhl_chain.xml"
#define MANIFEST_TEMP ".safelight.part"
#define CHAIN_TEMP    ".safelight-chain.part"
#define PIECE_BYTES   (64u << 10)

struct sl_mhl_saver {
    const struct sl_os *os;
    struct sl_fd folder, file;
    uint64_t written;
    bool has_manifest_temp, has_chain_temp;
    char name[SL_NAME_MAX + 1];
};

static sl_rc fail_cannot_write(const struct sl_mhl_saver *s, struct sl_err *err)
{
    char shown[SL_ESCAPED_BYTES(SL_NAME_MAX)];
    struct sl_view name = sl_view_of(s->name);

    return sl_fail_errno(err, _("the new checksum manifest '%s' cannot be written"),
                         sl_message_escape(name, shown, sizeof shown));
}

static sl_rc ensure_ascmhl_folder(struct sl_mhl_saver *s, int root, struct sl_err *err)
{
    const struct sl_os *os = s->os;

    if (os->mkdirat(os->self, root, "ascmhl", 0777) != 0 && errno != EEXIST)
        return fail_cannot_write(s, err);
    if (os->fsync(os->self, root) != 0)
        return fail_cannot_write(s, err);
    s->folder.fd =
        os->open(os->self, root, "ascmhl", O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, RESOLVE_FLAGS);
    if (s->folder.fd < 0 && (errno == ELOOP || errno == ENOTDIR))
        return sl_fail(
            err, SL_E_REFUSED,
            _("cannot save the checksum manifest: 'ascmhl' is a link or a file, not a folder"));
    return s->folder.fd < 0 ? fail_cannot_write(s, err) : SL_OK;
}

/* An existing file of this name was left by a killed run, so it is safe to delete. */
static sl_rc create_temp_file(struct sl_mhl_saver *s, const char *name, struct sl_fd *ret,
                              struct sl_err *err)
{
    const struct sl_os *os = s->os;

    (void)os->unlinkat(os->self, s->folder.fd, name, 0);
    ret->fd = os->open(os->self, s->folder.fd, name, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0666,
                       RESOLVE_FLAGS);
    return ret->fd < 0 ? fail_cannot_write(s, err) : SL_OK;
}

sl_rc sl_mhl_saver_new(const struct sl_os *os, int root, const char *name,
                       struct sl_mhl_saver **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_saver) *s = calloc(1, sizeof *s);
    struct stat st;

    SL_TRY(sl_check_alloc(s, err));
    s->os = os;
    s->folder = s->file = (struct sl_fd){ .os = os, .fd = -1 };
    (void)snprintf(s->name, sizeof s->name, "%s", name);
    SL_TRY(ensure_ascmhl_folder(s, root, err));
    if (os->fstatat(os->self, s->folder.fd, s->name, &st) == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot save the new checksum manifest (MHL): one with the same date and "
                         "time already exists"));
    SL_TRY(create_temp_file(s, MANIFEST_TEMP, &s->file, err));
    s->has_manifest_temp = true;
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_mhl_saver_free(struct sl_mhl_saver *s)
{
    if (s == NULL)
        return;
    if (s->has_manifest_temp)
        (void)s->os->unlinkat(s->os->self, s->folder.fd, MANIFEST_TEMP, 0);
    if (s->has_chain_temp)
        (void)s->os->unlinkat(s->os->self, s->folder.fd, CHAIN_TEMP, 0);
    sl_fd_clear(&s->file);
    sl_fd_clear(&s->folder);
    free(s);
}

static sl_rc append_to_manifest(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct sl_mhl_saver *s = ctx;

    if (sl_os_pwrite_all(s->os, s->file.fd, bytes.at, bytes.len, (off_t)s->written) != 0)
        return fail_cannot_write(s, err);
    s->written += bytes.len;
    return SL_OK;
}

static sl_rc patch_manifest_header(void *ctx, struct sl_view first_bytes, struct sl_err *err)
{
    struct sl_mhl_saver *s = ctx;

    if (sl_os_pwrite_all(s->os, s->file.fd, first_bytes.at, first_bytes.len, 0) != 0)
        return fail_cannot_write(s, err);
    return SL_OK;
}

struct sl_mhl_sink sl_mhl_saver_get_sink(struct sl_mhl_saver *s)
{
    return (struct sl_mhl_sink){ s, append_to_manifest, patch_manifest_header };
}

static sl_rc compute_manifest_c4(struct sl_mhl_saver *s, uint8_t ret[SL_DIGEST_BYTES_MAX],
                                 struct sl_err *err)
{
    SL_AUTO_FREE(digest) *hash = NULL;
    uint8_t piece[PIECE_BYTES];
    uint64_t at = 0;
    ssize_t got = 0;

    SL_TRY(sl_digest_new(SL_DIGEST_SHA512, &hash, err));
    while ((got = sl_os_pread_all(s->os, s->file.fd, piece, sizeof piece, (off_t)at)) > 0) {
        sl_digest_update(hash, (struct sl_view){ piece, (size_t)got });
        at += (uint64_t)got;
    }
    if (got < 0 || at != s->written) {
        errno = got < 0 ? errno : EIO;
        return fail_cannot_write(s, err);
    }
    sl_digest_finish(hash, ret);
    return SL_OK;
}

/* Gives the manifest its final name, unless that name exists. Some cards' file systems support
 * neither a rename without replacing nor hard links; on those, the name is checked just before the
 * rename. */
static int rename_temp_manifest(struct sl_mhl_saver *s)
{
    const struct sl_os *os = s->os;
    int dir = s->folder.fd;
    struct stat st;

    if (os->renameat(os->self, dir, MANIFEST_TEMP, dir, s->name, false) == 0)
        return 0;
    if (errno != EINVAL && errno != ENOSYS)
        return -1;
    if (os->fstatat(os->self, dir, s->name, &st) == 0) {
        errno = EEXIST;
        return -1;
    }
    return errno == ENOENT ? os->renameat(os->self, dir, MANIFEST_TEMP, dir, s->name, true) : -1;
}

static sl_rc write_temp_chain_file(struct sl_mhl_saver *s, const struct sl_mhl_chain *chain,
                                   struct sl_err *err)
{
    const struct sl_os *os = s->os;
    SL_AUTO_FD file = { .os = os, .fd = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MHL_CHAIN_BYTES_MAX);

    SL_TRY(sl_mhl_chain_write(chain, &text, err));
    SL_TRY(create_temp_file(s, CHAIN_TEMP, &file, err));
    s->has_chain_temp = true;
    if (sl_os_pwrite_all(os, file.fd, text.at, text.len, 0) != 0 ||
        os->fsync(os->self, file.fd) != 0)
        return fail_cannot_write(s, err);
    return SL_OK;
}

sl_rc sl_mhl_saver_commit(struct sl_mhl_saver *s, struct sl_mhl_chain *chain, struct sl_err *err)
{
    const struct sl_os *os = s->os;
    int dir = s->folder.fd;
    uint32_t last = chain->count > 0 ? chain->links[chain->count - 1].number : 0;
    struct sl_mhl_chain_link link = { .number = last + 1 };

    (void)snprintf(link.path, sizeof link.path, "%s", s->name);
    SL_TRY(compute_manifest_c4(s, link.c4, err));
    if (os->fsync(os->self, s->file.fd) != 0)
        return fail_cannot_write(s, err);
    SL_TRY(sl_mhl_chain_add(chain, &link, err));
    SL_TRY(write_temp_chain_file(s, chain, err));

    /* Both temporary files are complete. If the chain file cannot be replaced, the new manifest is
     * deleted again, because no chain would list it. */
    if (rename_temp_manifest(s) != 0)
        return fail_cannot_write(s, err);
    s->has_manifest_temp = false;
    if (os->fsync(os->self, dir) != 0 ||
        os->renameat(os->self, dir, CHAIN_TEMP, dir, CHAIN_NAME, true) != 0) {
        int saved_errno = errno;
        (void)os->unlinkat(os->self, dir, s->name, 0);
        errno = saved_errno;
        return fail_cannot_write(s, err);
    }
    s->has_chain_temp = false;
    return os->fsync(os->self, dir) != 0 ? fail_cannot_write(s, err) : SL_OK;
}
