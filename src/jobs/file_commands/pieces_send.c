/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight encrypt --pieces`: packs files and folders as one tar archive, and encrypts it. Each
 * piece's name has the number of all pieces, so a first walk only measures the archive.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/placeholders.h"
#include "card/read_first.h"
#include "crypto/wiped_buffer.h"
#include "file_commands/encryption.h"
#include "file_commands/piece_writer.h"
#include "format/plaintext_kind.h"
#include "format/tar_reader.h"
#include "user_files/files.h"

/* A browser needs large writes, and they cost little elsewhere. */
#define BLOCK_BYTES ((size_t)4 << 20)

struct top_name {
    char text[SL_NAME_READ_MAX + 1];
};

struct sender {
    struct sl *sl;
    const struct sl_pieces_send *job;
    struct sl_buf contact, header, plaintext, ciphertext;
    char contact_name[64];
    struct sl_age_writer *age;
    struct sl_piece_writer pieces;
    bool is_writing; /* false during the first walk */
    uint64_t tar_bytes, planned_bytes;
    struct sl_progress progress;
};

static void sender_clear(struct sender *s)
{
    sl_piece_writer_clear(&s->pieces);
    sl_age_writer_free(s->age);
    sl_buf_clear(&s->contact);
    sl_buf_clear(&s->header);
    sl_wiped_buf_clear(&s->plaintext);
    sl_buf_clear(&s->ciphertext);
}
#define AUTO_SENDER __attribute__((cleanup(sender_clear))) struct sender

/* ---- the stream of the archive ---- */

static sl_rc fail_changed(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("source-changed", .code = "source-changed"),
                      _("the files changed while they were being encrypted\n"
                        "  close the programs that use them, and try again"));
}

static sl_rc flush(struct sender *s, bool is_last, struct sl_err *err)
{
    SL_TRY(sl_age_writer_push(s->age, sl_buf_view(&s->plaintext), &s->ciphertext, err));
    if (is_last)
        SL_TRY(sl_age_writer_finish(s->age, &s->ciphertext, err));
    SL_TRY(sl_piece_writer_put(&s->pieces, sl_buf_view(&s->ciphertext), err));
    s->plaintext.len = s->ciphertext.len = 0;
    sl_log_progress(s->sl, &s->progress);
    return SL_OK;
}

/* Counts bytes before they are written, so that the planned pieces cannot overflow. */
static sl_rc count_tar_bytes(struct sender *s, uint64_t bytes, struct sl_err *err)
{
    s->tar_bytes += bytes;
    return s->is_writing && s->tar_bytes > s->planned_bytes ? fail_changed(err) : SL_OK;
}

static sl_rc put_bytes(struct sender *s, struct sl_view bytes, struct sl_err *err)
{
    SL_TRY(count_tar_bytes(s, bytes.len, err));
    if (!s->is_writing || bytes.len == 0)
        return SL_OK;
    if (bytes.len > BLOCK_BYTES - s->plaintext.len)
        SL_TRY(flush(s, false, err));
    return sl_buf_put(&s->plaintext, bytes, err);
}

static sl_rc put_zeros(struct sender *s, size_t count, struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_END_BYTES];

    return put_bytes(s, (struct sl_view){ zeros, count }, err);
}

static sl_rc put_header(struct sender *s, const struct sl_tar_entry *entry, struct sl_err *err)
{
    s->header.len = 0;
    SL_TRY(sl_tar_write_headers(entry, &s->header, err));
    return put_bytes(s, sl_buf_view(&s->header), err);
}

static sl_rc put_content(struct sender *s, struct sl_card *card, const struct sl_card_item *item,
                         struct sl_err *err)
{
    SL_AUTO_FREE(first_read) *file = NULL;

    SL_TRY(sl_first_read_open(card, sl_card_item_path(item), &item->stamp, &file, err));
    for (uint64_t left = item->stamp.size; left > 0;) {
        size_t got = 0;
        if (s->plaintext.len == BLOCK_BYTES)
            SL_TRY(flush(s, false, err));
        const struct iovec to = { s->plaintext.at + s->plaintext.len,
                                  BLOCK_BYTES - s->plaintext.len };
        SL_TRY(sl_first_read_next(file, &to, 1, &got, err));
        s->plaintext.len += got;
        s->progress.done_bytes += got;
        left -= got;
    }
    return SL_OK;
}

/* ---- walking what the user chose ---- */

static sl_rc fail_unsendable(const char *path, const char *reason, struct sl_err *err)
{
    const struct sl_printable_name name = sl_printable(path);

    return sl_fail_as(err, SL_E_USAGE,
                      SL_TAG("cannot-send", .code = "cannot-send", .file = name.text),
                      _("'%s' cannot be sent: %s\n"
                        "  put the real file in its place, or move it away"),
                      name.text, reason);
}

static sl_rc put_item(struct sender *s, struct sl_card *card, const struct sl_card_item *item,
                      const char *path, struct sl_err *err)
{
    const struct sl_tar_entry entry = { .path = sl_view_of(path),
                                        .is_folder = item->type == SL_CARD_FOLDER,
                                        .mode = item->mode,
                                        .mtime_s = item->stamp.mtime_s,
                                        .bytes = item->stamp.size };

    if (item->type == SL_CARD_OS_DENIED)
        return SL_OK;
    if (sl_card_type_is_skipped(item->type))
        return fail_unsendable(path, sl_card_type_text(item->type), err);
    if (entry.path.len >= SL_PATH_MAX)
        return fail_unsendable(path, _("a path is too long for a tar archive"), err);
    if (!entry.is_folder && sl_card_is_placeholder(card, item))
        return fail_unsendable(path, _("it is a placeholder for a file in a cloud"), err);
    SL_TRY(put_header(s, &entry, err));
    if (entry.is_folder)
        return SL_OK;
    SL_TRY(count_tar_bytes(s, entry.bytes, err));
    if (s->is_writing) {
        SL_TRY(put_content(s, card, item, err));
        s->progress.done_files++;
    } else {
        s->progress.all_bytes += entry.bytes;
        s->progress.all_files++;
    }
    /* Many small files can take long without filling a block. */
    if ((s->progress.all_files + s->progress.done_files) % 64 == 0)
        sl_log_progress(s->sl, &s->progress);
    return put_zeros(s, sl_tar_padding(entry.bytes), err);
}

/* `top` is the folder's name in the archive, or NULL for a card that only lists one file. */
static sl_rc put_card(struct sender *s, struct sl_card *card, const char *top, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    char path[SL_NAME_READ_MAX + SL_PATH_MAX + 2];
    struct sl_card_item item;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    for (;;) {
        bool more = false;
        SL_TRY(sl_check_cancelled(s->sl, err));
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
        if (!more)
            return SL_OK;
        const bool is_root = strcmp(item.path, ".") == 0;
        (void)snprintf(path, sizeof path, "%s%s%s", top != NULL ? top : "",
                       top != NULL && !is_root ? "/" : "", is_root ? "" : item.path);
        if (path[0] != '\0')
            SL_TRY(put_item(s, card, &item, path, err));
    }
}

static sl_rc put_path(struct sender *s, const char *path, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    SL_AUTO_FD fd = { os, os->open(os->self, SL_OS_CWD, path, O_PATH, 0, 0) };
    SL_AUTO_FREE(card) *card = NULL;
    struct top_name name;
    const struct sl_card_listed_file file = { name.text, path };
    char folder[SL_PATH_MAX + 1];
    struct stat st;

    if (fd.fd < 0 || os->fstat(os->self, fd.fd, &st) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_printable(path).text);
    SL_TRY(sl_file_last_name(s->sl, path, name.text, sizeof name.text, err));
    sl_file_parent_folder(path, folder);
    SL_TRY(sl_card_open(os, S_ISDIR(st.st_mode) ? path : folder, &card, err));
    if (!S_ISDIR(st.st_mode))
        sl_card_set_file_list(card, &file, 1);
    return put_card(s, card, S_ISDIR(st.st_mode) ? name.text : NULL, err);
}

static sl_rc put_archive(struct sender *s, struct sl_err *err)
{
    const struct sl_tar_entry contact = { .path = sl_view_of(s->contact_name),
                                          .mode = 0644,
                                          .bytes = s->contact.len };
    struct sl_err cause = { 0 };

    s->tar_bytes = 0;
    if (s->contact.len > 0) {
        SL_TRY(put_header(s, &contact, err));
        SL_TRY(put_bytes(s, sl_buf_view(&s->contact), err));
        SL_TRY(put_zeros(s, sl_tar_padding(s->contact.len), err));
    }
    for (size_t i = 0; i < s->job->path_count; i++) {
        const sl_rc rc = put_path(s, s->job->paths[i], &cause);
        if (rc != SL_OK) /* That advice is for a camera card. */
            return sl_meaning_has_kind(&cause.meaning, "card-file-changed")
                       ? fail_changed(err)
                       : sl_fail_from(err, rc, &cause);
    }
    return put_zeros(s, SL_TAR_END_BYTES, err);
}

/* ---- checks before anything is written ---- */

static int compare_names(const void *a, const void *b)
{
    return strcmp(a, b);
}

static sl_rc find_same_name(struct sender *s, struct top_name *names, struct sl_err *err)
{
    const size_t count = s->job->path_count;

    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_file_last_name(s->sl, s->job->paths[i], names[i].text, sizeof *names, err));
    (void)snprintf(names[count].text, sizeof *names, "%s", s->contact_name);
    qsort(names, count + 1, sizeof *names, compare_names);
    for (size_t i = 0; i < count; i++)
        if (strcmp(names[i].text, names[i + 1].text) == 0)
            return sl_fail_as(
                err, SL_E_USAGE,
                SL_TAG("same-name", .code = "same-name", .file = sl_printable(names[i].text).text),
                _("two of the files are named '%s'\n"
                  "  rename one, or send the folder that holds both"),
                sl_printable(names[i].text).text);
    return SL_OK;
}

static sl_rc refuse_same_names(struct sender *s, struct sl_err *err)
{
    struct top_name *names = calloc(s->job->path_count + 1, sizeof *names);

    SL_TRY(sl_check_alloc(names, err));
    const sl_rc rc = find_same_name(s, names, err);
    free(names);
    return rc;
}

static sl_rc refuse_output_in_input(const struct sender *s, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    const char *out = s->job->encrypt.out;
    char parent[SL_PATH_MAX + 1];

    sl_file_parent_folder(out, parent);
    for (size_t i = 0; i < s->job->path_count; i++) {
        bool is_within = false, is_new_within = false;
        SL_TRY(sl_file_is_within_folder(os, out, s->job->paths[i], &is_within, err));
        SL_TRY(sl_file_is_within_folder(os, parent, s->job->paths[i], &is_new_within, err));
        if (is_within || is_new_within)
            return sl_fail_as(err, SL_E_USAGE, SL_TAG("output-in-input"),
                              _("the pieces cannot be written into the folder that is being "
                                "encrypted: choose a place outside it"));
    }
    return SL_OK;
}

/* Only the contact file's own text is sent, and nothing of a mail that surrounds it. */
static sl_rc read_own_contact(struct sender *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);
    struct sl_contact_info contact;

    SL_TRY(sl_file_read_armored(s->sl, s->job->reply_to, SL_ARMOR_TEXT_CONTACT, &bytes, err));
    SL_TRY(sl_contact_file_parse(sl_buf_view(&bytes), &contact, err));
    /* The signature's bytes let the contact files of several senders share a folder. */
    (void)snprintf(s->contact_name, sizeof s->contact_name, SL_SENDER_CONTACT_PREFIX "%02x%02x.txt",
                   bytes.at[bytes.len - 64], bytes.at[bytes.len - 63]);
    return sl_armor_text_write(SL_ARMOR_TEXT_CONTACT, sl_buf_view(&bytes), &s->contact, err);
}

static sl_rc plan_pieces(struct sender *s, struct sl_err *err)
{
    const struct sl_pieces_send *job = s->job;
    size_t header_bytes = 0;

    SL_TRY(sl_encryption_check_recipients(&job->encrypt, err));
    if (job->reply_to != NULL)
        SL_TRY(read_own_contact(s, err));
    SL_TRY(refuse_same_names(s, err));
    SL_TRY(refuse_output_in_input(s, err));
    SL_TRY(sl_encryption_start(s->sl, &job->encrypt, &(struct sl_stream_out){ .fd = -1 }, &s->age,
                               &header_bytes, err));
    SL_TRY(put_archive(s, err));
    s->planned_bytes = s->tar_bytes;
    return sl_piece_writer_plan(s->sl, job->encrypt.out,
                                job->piece_bytes > 0 ? job->piece_bytes : SL_PIECE_BYTES_DEFAULT,
                                header_bytes, s->planned_bytes, &s->pieces, err);
}

sl_rc sl_pieces_send(struct sl *sl, const struct sl_pieces_send *job, struct sl_pieces_sent *ret,
                     struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    AUTO_SENDER s = { .sl = sl,
                      .job = job,
                      .contact = sl_buf_upto(SL_ARMOR_TEXT_MAX),
                      .header = sl_buf_upto(SL_TAR_EXTRA_HEADER_MAX),
                      .ciphertext = sl_buf_upto(2 * BLOCK_BYTES + SL_AGE_STREAM_SLACK),
                      .progress.task = "seal" };

    SL_TRY(plan_pieces(&s, err));
    *ret = (struct sl_pieces_sent){ .files = s.progress.all_files,
                                    .bytes = s.progress.all_bytes,
                                    .encrypted_bytes = s.pieces.total_bytes,
                                    .pieces = s.pieces.count };
    if (job->dry_run)
        return SL_OK;
    SL_TRY(sl_wiped_buf_new(BLOCK_BYTES, &s.plaintext, err));
    SL_TRY(sl_piece_writer_open(&s.pieces, err));
    s.is_writing = true;
    SL_TRY(put_archive(&s, err));
    if (s.tar_bytes != s.planned_bytes)
        return fail_changed(err);
    return flush(&s, true, err);
}
