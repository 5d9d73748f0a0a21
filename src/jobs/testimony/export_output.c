/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes exported files to a folder, to an age-encrypted tar archive, or to an open file.
 */
#include "testimony/export_output.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "format/tar.h"
#include "lockers/recipients.h"
#include "user_files/files.h"
#include "user_files/private_path.h"

#define CHUNK_BYTES    ((size_t)1 << 20)
#define TAR_HEADER_MAX (4u * SL_TAR_BLOCK)

void sl_export_output_clear(struct sl_export_output *output)
{
    sl_age_writer_free(output->writer);
    sl_buf_clear(&output->ciphertext);
    if (output->sl != NULL)
        sl_stream_out_clear(&output->out);
    *output = (struct sl_export_output){ .out.fd = -1 };
}

static sl_rc make_folder(struct sl *sl, const char *path, bool must_be_new, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);

    if (os->mkdirat(os->self, SL_OS_CWD, path, 0700) == 0 || (errno == EEXIST && !must_be_new))
        return SL_OK;
    if (errno == EEXIST)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-exists", .file = sl_printable(path).text),
                          _("'%s' already exists and will not be overwritten\n"
                            "  choose a new folder"),
                          sl_printable(path).text);
    return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_printable(path).text);
}

sl_rc sl_export_output_open_folder(struct sl *sl, const char *dir, bool must_be_new,
                                   struct sl_export_output *ret, struct sl_err *err)
{
    *ret = (struct sl_export_output){ .sl = sl, .dir = dir, .out.fd = -1 };
    SL_TRY(sl_private_path_check(sl, dir, err));
    return make_folder(sl, dir, must_be_new, err);
}

sl_rc sl_export_output_open_encrypted_tar(struct sl *sl, const struct sl_production_state *state,
                                          const char *contact_path, const char *path,
                                          struct sl_export_output *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };
    struct sl_contact_file contact;

    *ret = (struct sl_export_output){
        .sl = sl, .out.fd = -1, .ciphertext = sl_buf_upto(CHUNK_BYTES + SL_AGE_STREAM_SLACK)
    };
    SL_TRY(sl_file_read_contact(sl, contact_path, &contact, err));
    SL_TRY(sl_recipient_check_not_revoked(sl, state, contact.contact.sign_key, err));
    SL_TRY(sl_file_must_be_new(sl, path, err));
    SL_TRY(sl_stream_out_prepare(sl, path, false, &ret->out, err));
    SL_TRY(sl_stream_out_open(sl, &ret->out, err));
    SL_TRY(sl_age_header_create_with_new_key(&contact.contact.recipient, 1, &header, &key, err));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, false, &ret->writer, err);
    sl_secret_free(key.bytes);
    return rc;
}

struct sl_export_output sl_export_output_from_fd(struct sl *sl, int fd)
{
    return (struct sl_export_output){ .sl = sl, .out.fd = -1, .uses_fd = true, .fd = fd };
}

/* ---- Writing to each kind of output ---- */

static sl_rc write_to_fd(struct sl_export_output *output, struct sl_view in, struct sl_err *err)
{
    if (sl_os_pwrite_all(sl_context_os(output->sl), output->fd, in.at, in.len,
                         (off_t)output->bytes) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    output->bytes += in.len;
    return SL_OK;
}

static sl_rc write_encrypted(struct sl_export_output *output, struct sl_view in, struct sl_err *err)
{
    while (in.len > 0) {
        struct sl_view chunk = { in.at, in.len < CHUNK_BYTES ? in.len : CHUNK_BYTES };
        SL_TRY(sl_age_writer_push(output->writer, chunk, &output->ciphertext, err));
        SL_TRY(
            sl_stream_out_write(output->sl, &output->out, sl_buf_view(&output->ciphertext), err));
        output->ciphertext.len = 0;
        in = (struct sl_view){ in.at + chunk.len, in.len - chunk.len };
    }
    return SL_OK;
}

static sl_rc create_file_in_folder(struct sl_export_output *output, const char *name,
                                   struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    for (const char *slash = strchr(name, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
        (void)snprintf(path, sizeof path, "%s/%.*s", output->dir, (int)(slash - name), name);
        SL_TRY(make_folder(output->sl, path, false, err));
    }
    if ((size_t)snprintf(path, sizeof path, "%s/%s", output->dir, name) >= sizeof path)
        return sl_fail(err, SL_E_USAGE, _("the path of the folder is too long"));
    SL_TRY(sl_file_must_be_new(output->sl, path, err));
    SL_TRY(sl_stream_out_prepare(output->sl, path, false, &output->out, err));
    output->out.private = true;
    return sl_stream_out_open(output->sl, &output->out, err);
}

sl_rc sl_export_output_begin_file(struct sl_export_output *output, const char *name, uint64_t bytes,
                                  struct sl_err *err)
{
    const struct sl_tar_entry entry = { .path = sl_view_of(name), .mode = 0600, .bytes = bytes };
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(TAR_HEADER_MAX);

    if (output->uses_fd)
        return SL_OK;
    output->bytes = bytes;
    if (output->writer == NULL)
        return create_file_in_folder(output, name, err);
    SL_TRY(sl_tar_write_headers(&entry, &header, err));
    return write_encrypted(output, sl_buf_view(&header), err);
}

sl_rc sl_export_output_write(struct sl_export_output *output, struct sl_view bytes,
                             struct sl_err *err)
{
    if (output->uses_fd)
        return write_to_fd(output, bytes, err);
    return output->writer != NULL ? write_encrypted(output, bytes, err)
                                  : sl_stream_out_write(output->sl, &output->out, bytes, err);
}

sl_rc sl_export_output_end_file(struct sl_export_output *output, struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_BLOCK];

    if (output->uses_fd)
        return SL_OK;
    if (output->writer != NULL)
        return write_encrypted(output, (struct sl_view){ zeros, sl_tar_padding(output->bytes) },
                               err);
    SL_TRY(sl_stream_out_commit(&output->out, err));
    sl_stream_out_clear(&output->out);
    output->out = (struct sl_stream_out){ .fd = -1 };
    return SL_OK;
}

sl_rc sl_export_output_add_file(struct sl_export_output *output, const char *name,
                                struct sl_view bytes, struct sl_err *err)
{
    SL_TRY(sl_export_output_begin_file(output, name, bytes.len, err));
    SL_TRY(sl_export_output_write(output, bytes, err));
    return sl_export_output_end_file(output, err);
}

sl_rc sl_export_output_finish(struct sl_export_output *output, struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_END_BYTES];

    if (output->writer == NULL)
        return SL_OK;
    SL_TRY(write_encrypted(output, (struct sl_view){ zeros, sizeof zeros }, err));
    SL_TRY(sl_age_writer_finish(output->writer, &output->ciphertext, err));
    SL_TRY(sl_stream_out_write(output->sl, &output->out, sl_buf_view(&output->ciphertext), err));
    return sl_stream_out_commit(&output->out, err);
}
