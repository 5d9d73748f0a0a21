/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes plaintext through the tar reader to restore/unpack.c, picks out the sender's contact file,
 * and marks the folder as incomplete until the end.
 */
#include "file_commands/received_content.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "format/plaintext_kind.h"
#include "restore/name_mark.h"
#include "user_files/files.h"
#include "user_files/private_path.h"

void sl_received_content_clear(struct sl_received_content *c)
{
    sl_unpacker_free(SL_TAKE(c->unpacker));
}

/* ---- the folder, and its marks ---- */

/* Each age file has its own mark, so that opening another one into the folder removes none. */
static sl_rc set_marks(const struct sl_received_content *c, bool is_incomplete, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(c->sl);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, c->folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    char hash[SL_NAME_MARK_BYTES + 1], name[32];
    bool ok = dir.fd >= 0;

    for (size_t i = 0; ok && i < c->list->count; i = sl_piece_list_end_of_file(c->list, i)) {
        sl_name_mark_of(c->list->at[i].stem, hash);
        (void)snprintf(name, sizeof name, "INCOMPLETE-%.8s.txt", hash + 1);
        if (is_incomplete) {
            SL_AUTO_FD mark = { os, os->open(os->self, dir.fd, name,
                                             O_WRONLY | O_CREAT | O_NOFOLLOW, 0644, 0) };
            ok = mark.fd >= 0;
        } else if (!sl_path_is_absent(os, dir.fd, name)) {
            ok = os->unlinkat(os->self, dir.fd, name, 0) == 0;
        }
    }
    return ok ? SL_OK : sl_fail_errno(err, _("cannot write to '%s'"), sl_printable(c->folder).text);
}

static sl_rc open_folder(struct sl_received_content *c, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(c->sl);
    char parent[SL_PATH_MAX + 1];

    /* A folder that exists may hold most of the files already. */
    sl_file_parent_folder(c->folder, parent);
    if (sl_path_is_absent(os, SL_OS_CWD, c->folder))
        SL_TRY(sl_file_require_free_space(c->sl, parent, c->result->encrypted_bytes, err));
    c->has_several = sl_piece_list_end_of_file(c->list, 0) < c->list->count;
    c->reporter = sl_context_reporter(c->sl);
    SL_TRY(sl_unpacker_new(os, &c->reporter, c->folder, &c->unpacker, err));
    return set_marks(c, true, err);
}

/* ---- the members of an archive ---- */

/* One block can hold thousands of files, and a browser writes only about 100 in a second. */
static void report_member(const struct sl_received_content *c, const struct sl_tar_member *member)
{
    const uint64_t left = c->block_end - c->progress->done_bytes;
    const uint64_t blocks = 1 + (member->bytes + SL_TAR_BLOCK - 1) / SL_TAR_BLOCK;

    if (blocks < left / SL_TAR_BLOCK)
        c->progress->done_bytes += blocks * SL_TAR_BLOCK;
    sl_log_progress(c->sl, c->progress);
}

static sl_rc begin_member(void *ctx, const struct sl_tar_member *member, struct sl_err *err)
{
    struct sl_received_content *c = ctx;
    struct sl_tar_member placed = *member;
    char path[SL_NAME_READ_MAX + SL_PATH_MAX + 2];

    /* The files of one `hand-over` have no numbers, and belong together. */
    if (c->has_several && c->file.piece->is_numbered && strcmp(member->path, ".") != 0) {
        (void)snprintf(path, sizeof path, "%.*s/%s", (int)c->file.piece->stem.len,
                       c->file.piece->name, member->path);
        placed.path = path;
    }
    c->file.in_contact = c->file.members++ == 0 && member->bytes < sizeof c->file.contact &&
                         sl_field_has_prefix(sl_view_of(member->path), SL_SENDER_CONTACT_PREFIX);
    c->file.files += member->type == SL_TAR_FILE && !c->file.in_contact;
    report_member(c, member);
    SL_TRY(sl_check_cancelled(c->sl, err));
    return sl_unpacker_begin(c->unpacker, &placed, err);
}

static sl_rc put_member(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct sl_received_content *c = ctx;

    if (c->file.in_contact) {
        memcpy(c->file.contact + c->file.contact_len, bytes.at, bytes.len);
        c->file.contact_len += bytes.len;
    } else {
        c->file.bytes += bytes.len;
    }
    return sl_unpacker_put(c->unpacker, bytes, err);
}

static sl_rc end_member(void *ctx, struct sl_err *err)
{
    const struct sl_received_content *c = ctx;

    return sl_unpacker_end(c->unpacker, err);
}

/* The text is written anew from a valid contact file, so it has nothing else of the sender's. */
static void keep_reply_contact(struct sl_received_content *c)
{
    const struct sl_view sent = { (const uint8_t *)c->file.contact, c->file.contact_len };
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    struct sl_contact_info contact;

    if (sl_armor_text_extract(SL_ARMOR_TEXT_CONTACT, sent, 0, &bytes, NULL) != SL_OK ||
        sl_contact_file_parse(sl_buf_view(&bytes), &contact, NULL) != SL_OK ||
        sl_armor_text_write(SL_ARMOR_TEXT_CONTACT, sl_buf_view(&bytes), &text, NULL) != SL_OK)
        return;
    (void)snprintf(c->result->reply_contact, sizeof c->result->reply_contact, "%.*s", (int)text.len,
                   (const char *)text.at);
}

/* ---- one age file ---- */

void sl_received_content_begin(struct sl_received_content *c, size_t first)
{
    /* A file of an earlier try must have its name before it can be compared. */
    if (c->unpacker != NULL)
        sl_unpacker_commit(c->unpacker);
    memset(&c->file, 0, sizeof c->file);
    c->file.piece = &c->list->at[first];
    c->file.tar.needs_end_mark = true;
    c->file.tar.sink = (struct sl_tar_reader_sink){ c, begin_member, put_member, end_member };
}

static sl_rc begin_single_file(struct sl_received_content *c, struct sl_view start,
                               struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(c->sl);
    char name[SL_PIECE_NAME_TEXT];
    struct timespec now = { 0 };
    const size_t len = (size_t)snprintf(name, SL_NAME_READ_MAX, "%.*s",
                                        (int)c->file.piece->stem.len, c->file.piece->name);

    if (len < SL_NAME_READ_MAX)
        (void)snprintf(name + len, sizeof name - len, "%s",
                       sl_plaintext_missing_extension(name, start));
    (void)os->clock(os->self, &now);
    c->file.files = 1;
    return sl_unpacker_begin(
        c->unpacker, &(struct sl_tar_member){ .path = name, .mode = 0644, .mtime_s = now.tv_sec },
        err);
}

static sl_rc begin_content(struct sl_received_content *c, struct sl_view start, struct sl_err *err)
{
    c->file.has_begun = true;
    c->file.is_tar = sl_plaintext_is_tar(start);
    if (!c->file.is_tar && sl_plaintext_is_safelight_format(start))
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file"),
                          _("'%s' is an invitation or another secret of a film, so it is not saved "
                            "decrypted\n"
                            "  to learn what to do with it: safelight identify FILE"),
                          sl_printable(c->file.piece->name).text);
    if (c->unpacker == NULL)
        SL_TRY(open_folder(c, err));
    return c->file.is_tar ? SL_OK : begin_single_file(c, start, err);
}

sl_rc sl_received_content_put(struct sl_received_content *c, struct sl_view plaintext,
                              struct sl_err *err)
{
    if (!c->file.has_begun)
        SL_TRY(begin_content(c, plaintext, err));
    return c->file.is_tar ? sl_tar_reader_put(&c->file.tar, plaintext, err)
                          : put_member(c, plaintext, err);
}

sl_rc sl_received_content_end(struct sl_received_content *c, struct sl_err *err)
{
    if (!c->file.has_begun)
        SL_TRY(begin_content(c, sl_view_of(""), err));
    SL_TRY(c->file.is_tar ? sl_tar_reader_finish(&c->file.tar, err) : end_member(c, err));
    c->result->files += c->file.files;
    c->result->bytes += c->file.bytes;
    if (!c->has_several)
        keep_reply_contact(c);
    return SL_OK;
}

sl_rc sl_received_content_finish(struct sl_received_content *c, struct sl_err *err)
{
    SL_TRY(sl_unpacker_finish(c->unpacker, err));
    sl_private_path_mark_restored(c->sl, c->folder);
    return set_marks(c, false, err);
}
