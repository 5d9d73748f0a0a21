/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts the attachments of a testimony that is addressed to particular readers instead of a
 * locker. The encrypted files wait in the home, and the upload then encrypts them again to the
 * locker, like all files.
 */
#include <fcntl.h>
#include <stdio.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/stream.h"
#include "crypto/age_stream.h"
#include "testimony/internal.h"

#define PIECE_BYTES ((size_t)1 << 20)

struct sealing {
    struct sl_in in;
    struct sl_fd out;
    struct sl_age_writer *writer;
    struct sl_buf piece, sealed;
    off_t at;
};

static void sealing_clear(struct sealing *g)
{
    sl_in_clear(&g->in);
    sl_fd_clear(&g->out);
    sl_age_writer_free(g->writer);
    sl_wiped_clear(&g->piece);
    sl_buf_clear(&g->sealed);
}
#define AUTO_SEALING __attribute__((cleanup(sealing_clear))) struct sealing

static sl_rc write_out(struct sealing *g, struct sl_err *err)
{
    if (sl_os_pwrite_all(g->out.os, g->out.fd, g->sealed.at, g->sealed.len, g->at) != 0)
        return sl_fail_errno(
            err,
            _("cannot write the encrypted copy of a testimony's attachment to the key folder"));
    g->at += (off_t)g->sealed.len;
    g->sealed.len = 0;
    return SL_OK;
}

static sl_rc begin(const struct sl_age_recipient *to, struct sealing *g, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };

    SL_TRY(sl_wiped_new(PIECE_BYTES, &g->piece, err));
    g->sealed = sl_buf_upto(PIECE_BYTES + SL_AGE_STREAM_SLACK);
    SL_TRY(sl_age_header_seal(to, 1, &header, &key, err));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, false, &g->writer, err);
    sl_secret_free(key.bytes);
    return rc;
}

static sl_rc seal_one(struct sl_story *s, struct sl_story_file *f,
                      const struct sl_age_recipient *to, const char *path, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);
    AUTO_SEALING g = { .in.fd = -1, .out = { os, -1 } };
    size_t got = 1;

    SL_TRY(begin(to, &g, err));
    SL_TRY(sl_in_open(s->sl, f->path, &g.in, err));
    g.out.fd = os->open(os->self, SL_OS_CWD, path, O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    if (g.out.fd < 0)
        return sl_fail_errno(
            err,
            _("cannot write the encrypted copy of a testimony's attachment to the key folder"));
    while (got > 0) {
        SL_TRY(sl_in_read(s->sl, &g.in, g.piece.at, PIECE_BYTES, &got, err));
        SL_TRY(got > 0 ? sl_age_writer_put(g.writer, (struct sl_view){ g.piece.at, got }, &g.sealed,
                                           err)
                       : sl_age_writer_finish(g.writer, &g.sealed, err));
        SL_TRY(write_out(&g, err));
    }
    return SL_OK;
}

sl_rc sl_story_seal(struct sl_story *s, const struct sl_age_recipient *to, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(s->sl);

    for (size_t i = 0; i < s->count; i++) {
        struct sl_story_file *f = &s->files[i];
        char path[SL_PATH_MAX + 1], name[SL_HEX_TEXT(SL_ID_BYTES) + 1] = "";
        struct sl_id id;
        sl_id_draw(&id);
        sl_hex_write((struct sl_view){ id.bytes, sizeof id.bytes }, name);
        (void)snprintf(path, sizeof path, "%.*s/%s", (int)(SL_PATH_MAX - sizeof name), s->root,
                       name);
        sl_rc rc = seal_one(s, f, to, path, err);
        if (rc != SL_OK) {
            (void)os->unlinkat(os->self, SL_OS_CWD, path, 0);
            return rc;
        }
        if (f->ours)
            (void)os->unlinkat(os->self, SL_OS_CWD, f->path, 0);
        (void)snprintf(f->path, sizeof f->path, "%s", path);
        (void)snprintf(f->stored, sizeof f->stored, "%s.age", f->name);
        f->ours = f->sealed = true;
    }
    return SL_OK;
}
