/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Imports testimony that tell.html made on a witness's phone: a tar archive in an age file,
 * encrypted to a locker. It arrives as a file, or as armored text in a message. Nothing that is
 * decrypted here is written to a disk.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "crypto/age_stream.h"
#include "crypto/armor.h"
#include "format/tar_reader.h"
#include "testimony/internal.h"
#include "text/container.h"
#include "text/text.h"
#include "user_files/incoming.h"
#include "user_files/stream.h"

#define TEXT_BYTES_MAX  (1u << 20)
#define CHUNK_BYTES     ((size_t)2 * SL_AGE_CHUNK_BYTES)
#define PLAINTEXT_BYTES (2 * CHUNK_BYTES + SL_AGE_STREAM_SLACK)
#define START_BYTES     512u /* enough to recognise an archive */
#define TEXT_NAME       "text.txt"

/* ---- Extracting the tar archive ---- */

struct extractor {
    struct sl_testimony_draft *draft;
    struct sl_tar_reader tar;
    struct sl_buf text; /* the part of text.txt that has been read so far */
    bool in_text, has_files;
    struct sl_fd file;
    off_t offset;
};

static void extractor_clear(struct extractor *extractor)
{
    sl_fd_clear(&extractor->file);
    sl_wiped_buf_clear(&extractor->text);
}

static sl_rc begin_extracting_to_ram(void *ctx, const struct sl_tar_member *member,
                                     struct sl_err *err)
{
    struct extractor *extractor = ctx;
    const char *name = member->path;
    const uint64_t bytes = member->bytes;

    if (member->type != SL_TAR_FILE)
        return SL_OK;
    extractor->has_files = true;
    extractor->in_text =
        strcmp(name, TEXT_NAME) == 0 && extractor->text.at == NULL && bytes <= TEXT_BYTES_MAX;
    if (extractor->in_text)
        return sl_wiped_buf_new((size_t)bytes + 1, &extractor->text, err);
    extractor->offset = 0;
    return sl_testimony_new_ram_attachment(extractor->draft, name, &extractor->file.fd, err);
}

static sl_rc store_extracted_bytes(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct extractor *extractor = ctx;

    if (extractor->in_text)
        return sl_buf_put(&extractor->text, bytes, err);
    if (sl_os_pwrite_all(extractor->file.os, extractor->file.fd, bytes.at, bytes.len,
                         extractor->offset) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    extractor->offset += (off_t)bytes.len;
    return SL_OK;
}

static sl_rc add_extracted_file_to_draft(void *ctx, struct sl_err *err)
{
    struct extractor *extractor = ctx;
    struct sl_testimony_draft *draft = extractor->draft;

    if (extractor->in_text)
        return sl_testimony_draft_add_text(draft, sl_buf_view(&extractor->text), TEXT_NAME, err);
    sl_fd_clear(&extractor->file);
    return sl_testimony_hash_attachment(draft, &draft->files[draft->file_count - 1], err);
}

/* ---- Decrypting a witness's testimony into the draft ---- */

static sl_rc unlock_with_any_locker(void *self, struct sl_view header, struct sl_age_key *key,
                                    struct sl_err *err)
{
    struct sl_testimony_draft *draft = self;

    for (size_t i = 0; i < draft->vault->locker_count; i++) {
        struct sl_age_identity *identity = draft->vault->locker_identities[i];
        if (identity == NULL || sl_age_header_unwrap_key(header, &identity, 1, key, NULL) != SL_OK)
            continue;
        draft->locker = (int)i;
        return SL_OK;
    }
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("testimony-locked"),
        _("this testimony is encrypted to another locker, or to one that is locked here\n"
          "  ask the witness which page they used; keep the file, and unlock the locker: safelight "
          "unlock LOCKER"));
}

struct importer {
    struct extractor extractor;
    struct sl_age_reader *reader;
    struct sl_buf plaintext;
};

static void importer_clear(struct importer *importer)
{
    sl_age_reader_free(importer->reader);
    sl_wiped_buf_clear(&importer->plaintext);
    extractor_clear(&importer->extractor);
}
#define AUTO_IMPORTER __attribute__((cleanup(importer_clear))) struct importer

static sl_rc importer_init(struct sl_testimony_draft *draft, struct importer *importer,
                           struct sl_err *err)
{
    const struct sl_age_key_provider key_provider = { draft, unlock_with_any_locker };

    importer->extractor =
        (struct extractor){ .draft = draft, .file = { sl_context_os(draft->sl), -1 } };
    importer->extractor.tar.sink =
        (struct sl_tar_reader_sink){ &importer->extractor, begin_extracting_to_ram,
                                     store_extracted_bytes, add_extracted_file_to_draft };
    SL_TRY(sl_wiped_buf_new(PLAINTEXT_BYTES, &importer->plaintext, err));
    return sl_age_reader_new(&key_provider, &importer->reader, err);
}

static sl_rc extract_encrypted_chunk(struct importer *importer, struct sl_view in,
                                     struct sl_err *err)
{
    SL_TRY(in.len > 0 ? sl_age_reader_push(importer->reader, in, &importer->plaintext, err)
                      : sl_age_reader_finish(importer->reader, &importer->plaintext, err));
    SL_TRY(sl_tar_reader_put(&importer->extractor.tar, sl_buf_view(&importer->plaintext), err));
    importer->plaintext.len = 0;
    return SL_OK;
}

static sl_rc finish_import(struct importer *importer, struct sl_err *err)
{
    SL_TRY(extract_encrypted_chunk(importer, (struct sl_view){ 0 }, err));
    SL_TRY(sl_tar_reader_finish(&importer->extractor.tar, err));
    return importer->extractor.has_files ? SL_OK
                                         : sl_fail(err, SL_E_BROKEN, _("the file is empty"));
}

static sl_rc decrypt_tar_bytes_into_draft(struct sl_testimony_draft *draft, struct sl_view rest,
                                          struct sl_err *err)
{
    AUTO_IMPORTER importer = { 0 };

    SL_TRY(importer_init(draft, &importer, err));
    while (rest.len > 0) {
        struct sl_view chunk = { rest.at, rest.len < CHUNK_BYTES ? rest.len : CHUNK_BYTES };
        SL_TRY(extract_encrypted_chunk(&importer, chunk, err));
        rest = (struct sl_view){ rest.at + chunk.len, rest.len - chunk.len };
    }
    return finish_import(&importer, err);
}

sl_rc sl_testimony_decrypt_found_file(struct sl_testimony_draft *draft,
                                      const struct sl_age_scan *mail, size_t index,
                                      struct sl_err *err)
{
    sl_rc rc = sl_age_scan_check(&mail->files[index], err);

    if (rc == SL_OK)
        rc = decrypt_tar_bytes_into_draft(draft, mail->files[index].bytes, err);
    if (rc != SL_OK && index == 0 && (mail->count > 1 || mail->copies_differ))
        return sl_note(
            err, rc,
            _("reading the first encrypted message\n"
              "  if the input has other messages or text, save and add each separately"));
    return rc;
}

static sl_rc decrypt_tar_stream_into_draft(struct sl_testimony_draft *draft,
                                           struct sl_stream_in *in, struct sl_err *err)
{
    AUTO_IMPORTER importer = { 0 };
    uint8_t chunk[4096];
    size_t got = 1;

    SL_TRY(importer_init(draft, &importer, err));
    while (got > 0) {
        SL_TRY(sl_stream_in_read(draft->sl, in, chunk, sizeof chunk, &got, err));
        if (got > 0)
            SL_TRY(extract_encrypted_chunk(&importer, (struct sl_view){ chunk, got }, err));
    }
    return finish_import(&importer, err);
}

/* ---- Reading an input file ---- */

static bool begins_with_age_file(struct sl_view start)
{
    return sl_text_is_binary_age_file(start) || sl_field_has_prefix(start, SL_ARMOR_BEGIN);
}

static sl_rc read_start(const struct sl_stream_in *in, size_t limit, struct sl_buf *ret,
                        struct sl_err *err)
{
    const size_t len = in->bytes < limit ? (size_t)in->bytes : limit;

    SL_TRY(sl_wiped_buf_new(len + 1, ret, err));
    const ssize_t got = sl_os_pread_all(in->os, in->fd, ret->at, len, 0);
    if (got < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), in->display_name.text);
    ret->len = (size_t)got;
    return SL_OK;
}

/* A large file is searched only if it begins like a text. Most recordings have zero bytes near
 * their start. So has UTF-16, after its byte order mark. A large age file is streamed instead. */
static bool may_be_message(struct sl_view start, uint64_t bytes)
{
    if (bytes <= TEXT_BYTES_MAX)
        return true;
    if (begins_with_age_file(start))
        return !sl_text_is_binary_age_file(start) && bytes <= SL_ARMOR_TEXT_INPUT_MAX;
    return memchr(start.at, '\0', start.len) == NULL || sl_text_is_utf16(start);
}

static void warn_of_unsearched_input(struct sl *sl, const char *name)
{
    sl_warn(sl, SL_TAG("testimony-unsearched"),
            _("'%s' is not fully searched for encrypted testimony: archives, documents and very "
              "long messages are not unpacked\n"
              "  if it contains one, extract it or save it as plain text, and add that file"),
            name);
}

void sl_testimony_warn_of_container(struct sl *sl, const char *name, struct sl_view input)
{
    if (sl_container_find(input) != SL_CONTAINER_NONE)
        warn_of_unsearched_input(sl, name);
}

/* A damaged text counts, so that it is refused while the witness can still send it again. A message
 * over the size limit is judged by its start, and refused when it is decrypted. */
sl_rc sl_testimony_is_encrypted_file(struct sl *sl, const char *path, bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    SL_AUTO_CLEAR(age_scan) scan = { 0 };
    SL_AUTO_WIPED text = { 0 };

    if (!sl_stream_is_stdio_path(path))
        SL_TRY(sl_stream_in_open(sl, path, &in, err));
    *ret = false;
    /* Input from a pipe or from memory is examined when the draft reads it. */
    if (in.fd < 0 || in.bytes == 0)
        return SL_OK;
    SL_TRY(read_start(&in, START_BYTES, &text, err));
    const bool is_message = may_be_message(sl_buf_view(&text), in.bytes);
    if (is_message) {
        sl_wiped_buf_clear(&text);
        SL_TRY(read_start(&in, SL_ARMOR_TEXT_INPUT_MAX, &text, err));
        SL_TRY(sl_age_scan_list(sl_buf_view(&text), &scan, err));
    }
    *ret = scan.count > 0 || begins_with_age_file(sl_buf_view(&text));
    if (is_message && text.len < in.bytes)
        warn_of_unsearched_input(sl, in.display_name.text);
    else if (scan.count == 0 || scan.files[0].state != SL_AGE_SCAN_CONTAINER)
        sl_testimony_warn_of_container(sl, in.display_name.text, sl_buf_view(&text));
    return SL_OK;
}

sl_rc sl_testimony_decrypt_file_into_draft(struct sl_testimony_draft *draft, const char *path,
                                           struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) text = { 0 };
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };
    SL_AUTO_WIPED start = { 0 };
    sl_rc rc = SL_OK;

    SL_TRY(sl_stream_in_open(draft->sl, path, &in, err));
    SL_TRY(read_start(&in, START_BYTES, &start, err));
    if (may_be_message(sl_buf_view(&start), in.bytes)) {
        rc = sl_incoming_read_stream(draft->sl, &in, SL_INCOMING_ANY, 0, &text, err);
        if (rc == SL_E_BROKEN)
            return sl_note(err, rc,
                           _("searching for testimonies\n"
                             "  save each as a separate file, with nothing before its BEGIN line"));
        SL_TRY(rc);
        SL_TRY(sl_age_scan_list(text.bytes, &draft->mail, err));
        /* Without any file, the input has only a BEGIN line. */
        rc = draft->mail.count > 0
                 ? sl_testimony_decrypt_found_file(draft, &draft->mail, 0, err)
                 : sl_age_scan_check(&(struct sl_age_scan_file){ SL_AGE_SCAN_CUT, .armored = true },
                                     err);
        /* A large damaged age file has the same exit code whether or not it is streamed. */
        if (rc == SL_E_USAGE && in.bytes > TEXT_BYTES_MAX && begins_with_age_file(text.bytes)) {
            rc = SL_E_BROKEN;
            if (err != NULL)
                err->rc = rc;
        }
    } else {
        rc = decrypt_tar_stream_into_draft(draft, &in, err);
    }
    return rc == SL_OK ? rc : sl_note(err, rc, _("decrypting '%s'"), sl_printable(path).text);
}
