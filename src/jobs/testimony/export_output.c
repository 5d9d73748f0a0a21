/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes exported files to a folder, to an age-encrypted tar archive, or to an open file.
 */
#include "testimony/export_output.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/windows_paths.h"
#include "context/files.h"
#include "context/recipients.h"
#include "format/tar.h"

#define PIECE_BYTES ((size_t)1 << 20)
#define HEAD_MAX    (4u * SL_TAR_BLOCK)

void sl_bundle_clear(struct sl_bundle *b)
{
    sl_age_writer_free(b->writer);
    sl_buf_clear(&b->sealed);
    if (b->sl != NULL)
        sl_out_clear(&b->out);
    *b = (struct sl_bundle){ .out.fd = -1 };
}

static sl_rc make_folder(struct sl *sl, const char *path, bool fresh, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);

    if (os->mkdirat(os->self, SL_OS_CWD, path, 0700) == 0 || (errno == EEXIST && !fresh))
        return SL_OK;
    if (errno == EEXIST)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' already exists and will not be overwritten\n"
                         "  choose a new folder"),
                       sl_show(path).text);
    return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_show(path).text);
}

sl_rc sl_bundle_in(struct sl *sl, const char *dir, bool fresh, struct sl_bundle *ret,
                   struct sl_err *err)
{
    *ret = (struct sl_bundle){ .sl = sl, .dir = dir, .out.fd = -1 };
    SL_TRY(sl_windows_check_private(sl_os_of(sl), dir, err));
    return make_folder(sl, dir, fresh, err);
}

sl_rc sl_bundle_for(struct sl *sl, const struct sl_production_state *state, const char *card,
                    const char *path, struct sl_bundle *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };
    struct sl_card_file to;

    *ret = (struct sl_bundle){ .sl = sl,
                               .out.fd = -1,
                               .sealed = sl_buf_upto(PIECE_BYTES + SL_AGE_STREAM_SLACK) };
    SL_TRY(sl_card_file_read(sl, card, &to, err));
    SL_TRY(sl_recipient_check(sl, state, to.card.sign, err));
    SL_TRY(sl_file_must_be_new(sl, path, err));
    SL_TRY(sl_out_plan(sl, path, false, &ret->out, err));
    SL_TRY(sl_out_begin(sl, &ret->out, err));
    SL_TRY(sl_age_header_seal(&to.card.recipient, 1, &header, &key, err));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, false, &ret->writer, err);
    sl_secret_free(key.bytes);
    return rc;
}

struct sl_bundle sl_bundle_over(struct sl *sl, int fd)
{
    return (struct sl_bundle){ .sl = sl, .out.fd = -1, .borrows = true, .fd = fd };
}

/* ---- the ways ---- */

static sl_rc put_over(struct sl_bundle *b, struct sl_view in, struct sl_err *err)
{
    if (sl_os_pwrite_all(sl_os_of(b->sl), b->fd, in.at, in.len, (off_t)b->bytes) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    b->bytes += in.len;
    return SL_OK;
}

static sl_rc seal(struct sl_bundle *b, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0) {
        struct sl_view some = { in.at, in.len < PIECE_BYTES ? in.len : PIECE_BYTES };
        SL_TRY(sl_age_writer_put(b->writer, some, &b->sealed, err));
        SL_TRY(sl_out_write(b->sl, &b->out, sl_buf_view(&b->sealed), err));
        b->sealed.len = 0;
        in = (struct sl_view){ in.at + some.len, in.len - some.len };
    }
    return SL_OK;
}

static sl_rc begin_here(struct sl_bundle *b, const char *name, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    for (const char *at = strchr(name, '/'); at != NULL; at = strchr(at + 1, '/')) {
        (void)snprintf(path, sizeof path, "%s/%.*s", b->dir, (int)(at - name), name);
        SL_TRY(make_folder(b->sl, path, false, err));
    }
    if ((size_t)snprintf(path, sizeof path, "%s/%s", b->dir, name) >= sizeof path)
        return sl_fail(err, SL_E_USAGE, _("the path of the folder is too long"));
    SL_TRY(sl_file_must_be_new(b->sl, path, err));
    SL_TRY(sl_out_plan(b->sl, path, false, &b->out, err));
    b->out.private = true;
    return sl_out_begin(b->sl, &b->out, err);
}

sl_rc sl_bundle_begin(struct sl_bundle *b, const char *name, uint64_t bytes, struct sl_err *err)
{
    const struct sl_tar_entry e = { .path = sl_view_of(name), .mode = 0600, .bytes = bytes };
    SL_AUTO_CLEAR(buf) head = sl_buf_upto(HEAD_MAX);

    if (b->borrows)
        return SL_OK;
    b->bytes = bytes;
    if (b->writer == NULL)
        return begin_here(b, name, err);
    SL_TRY(sl_tar_head(&e, &head, err));
    return seal(b, sl_buf_view(&head), err);
}

sl_rc sl_bundle_put(struct sl_bundle *b, struct sl_view bytes, struct sl_err *err)
{
    if (b->borrows)
        return put_over(b, bytes, err);
    return b->writer != NULL ? seal(b, bytes, err) : sl_out_write(b->sl, &b->out, bytes, err);
}

sl_rc sl_bundle_end(struct sl_bundle *b, struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_BLOCK];

    if (b->borrows)
        return SL_OK;
    if (b->writer != NULL)
        return seal(b, (struct sl_view){ zeros, sl_tar_padding(b->bytes) }, err);
    SL_TRY(sl_out_finish(&b->out, err));
    sl_out_clear(&b->out);
    b->out = (struct sl_out){ .fd = -1 };
    return SL_OK;
}

sl_rc sl_bundle_file(struct sl_bundle *b, const char *name, struct sl_view bytes,
                     struct sl_err *err)
{
    SL_TRY(sl_bundle_begin(b, name, bytes.len, err));
    SL_TRY(sl_bundle_put(b, bytes, err));
    return sl_bundle_end(b, err);
}

sl_rc sl_bundle_finish(struct sl_bundle *b, struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_END_BYTES];

    if (b->writer == NULL)
        return SL_OK;
    SL_TRY(seal(b, (struct sl_view){ zeros, sizeof zeros }, err));
    SL_TRY(sl_age_writer_finish(b->writer, &b->sealed, err));
    SL_TRY(sl_out_write(b->sl, &b->out, sl_buf_view(&b->sealed), err));
    return sl_out_finish(&b->out, err);
}
