/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts the attachments of a testimony that is addressed to particular readers instead of a
 * locker. The encrypted files wait in the key folder, and the upload then encrypts them again to
 * the locker, like all files.
 */
#include <fcntl.h>
#include <stdio.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/age_stream.h"
#include "testimony/internal.h"
#include "user_files/stream.h"

#define CHUNK_BYTES ((size_t)1 << 20)

struct encryptor {
    struct sl_stream_in in;
    struct sl_fd out;
    struct sl_age_writer *writer;
    struct sl_buf chunk, ciphertext;
    off_t offset;
};

static void encryptor_clear(struct encryptor *enc)
{
    sl_stream_in_clear(&enc->in);
    sl_fd_clear(&enc->out);
    sl_age_writer_free(enc->writer);
    sl_wiped_buf_clear(&enc->chunk);
    sl_buf_clear(&enc->ciphertext);
}
#define AUTO_ENCRYPTOR __attribute__((cleanup(encryptor_clear))) struct encryptor

static sl_rc flush_ciphertext(struct encryptor *enc, struct sl_err *err)
{
    if (sl_os_pwrite_all(enc->out.os, enc->out.fd, enc->ciphertext.at, enc->ciphertext.len,
                         enc->offset) != 0)
        return sl_fail_errno(
            err,
            _("cannot write the encrypted copy of a testimony's attachment to the key folder"));
    enc->offset += (off_t)enc->ciphertext.len;
    enc->ciphertext.len = 0;
    return SL_OK;
}

static sl_rc start_encryption(const struct sl_age_recipient *recipient, struct encryptor *enc,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };

    SL_TRY(sl_wiped_buf_new(CHUNK_BYTES, &enc->chunk, err));
    enc->ciphertext = sl_buf_upto(CHUNK_BYTES + SL_AGE_STREAM_SLACK);
    SL_TRY(sl_age_header_create_with_new_key(recipient, 1, &header, &key, err));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, false, &enc->writer, err);
    sl_secret_free(key.bytes);
    return rc;
}

static sl_rc encrypt_attachment(struct sl_testimony_draft *draft,
                                struct sl_testimony_attachment *file,
                                const struct sl_age_recipient *recipient, const char *out_path,
                                struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(draft->sl);
    AUTO_ENCRYPTOR enc = { .in.fd = -1, .out = { os, -1 } };
    size_t got = 1;

    SL_TRY(start_encryption(recipient, &enc, err));
    SL_TRY(sl_stream_in_open(draft->sl, file->path, &enc.in, err));
    enc.out.fd = os->open(os->self, SL_OS_CWD, out_path, O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    if (enc.out.fd < 0)
        return sl_fail_errno(
            err,
            _("cannot write the encrypted copy of a testimony's attachment to the key folder"));
    while (got > 0) {
        SL_TRY(sl_stream_in_read(draft->sl, &enc.in, enc.chunk.at, CHUNK_BYTES, &got, err));
        SL_TRY(got > 0 ? sl_age_writer_push(enc.writer, (struct sl_view){ enc.chunk.at, got },
                                            &enc.ciphertext, err)
                       : sl_age_writer_finish(enc.writer, &enc.ciphertext, err));
        SL_TRY(flush_ciphertext(&enc, err));
    }
    return SL_OK;
}

sl_rc sl_testimony_encrypt_attachments(struct sl_testimony_draft *draft,
                                       const struct sl_age_recipient *recipient, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(draft->sl);

    for (size_t i = 0; i < draft->file_count; i++) {
        struct sl_testimony_attachment *file = &draft->files[i];
        char path[SL_PATH_MAX + 1], name[SL_HEX_LEN(SL_ID_BYTES) + 1] = "";
        struct sl_id id;
        sl_id_generate(&id);
        sl_hex_encode((struct sl_view){ id.bytes, sizeof id.bytes }, name);
        (void)snprintf(path, sizeof path, "%.*s/%s", (int)(SL_PATH_MAX - sizeof name),
                       draft->source_dir, name);
        sl_rc rc = encrypt_attachment(draft, file, recipient, path, err);
        if (rc != SL_OK) {
            (void)os->unlinkat(os->self, SL_OS_CWD, path, 0);
            return rc;
        }
        if (file->is_temporary)
            (void)os->unlinkat(os->self, SL_OS_CWD, file->path, 0);
        (void)snprintf(file->path, sizeof file->path, "%s", path);
        (void)snprintf(file->stored_name, sizeof file->stored_name, "%s.age", file->name);
        file->is_temporary = file->encrypted = true;
    }
    return SL_OK;
}
