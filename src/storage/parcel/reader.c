/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Locates and reads the objects of a parcel. The label gives their offsets. If it is damaged, the
 * file is searched for tar headers instead: after a raid, nobody can make the parcel again.
 */
#include "parcel/reader.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define SEARCH_BYTES (64 * SL_TAR_BLOCK)

/* Reads `count` bytes into `to`, or fewer at the end of the file. *ret shows what was read. */
static sl_rc read_at(const struct sl_parcel_reader *reader, uint64_t offset, uint8_t *to,
                     size_t count, struct sl_view *ret, struct sl_err *err)
{
    const uint64_t left = offset < reader->file_bytes ? reader->file_bytes - offset : 0;
    const size_t wanted = reader->is_in_tar && left < count ? (size_t)left : count;
    const ssize_t got = sl_os_pread_all(reader->file.os, reader->file.fd, to, wanted,
                                        (off_t)(reader->start + offset));

    *ret = (struct sl_view){ to, got < 0 ? 0 : (size_t)got };
    return got < 0 ? sl_fail_errno(err, _("cannot read '%s'"), reader->display_name) : SL_OK;
}

/* Records where object number `index` starts, and returns where it ends. */
static uint64_t place_object(struct sl_parcel_reader *reader, size_t index, uint64_t offset)
{
    const uint64_t end =
        offset + SL_TAR_BLOCK + sl_object_bytes(reader->label.objects[index].object.kind);

    reader->offsets[index] = offset;
    if (end <= reader->file_bytes || reader->unpacked_label != NULL)
        reader->whole_count++;
    return end;
}

/* Returns SL_E_BROKEN if the label is damaged. The head then has what the first block says. */
static sl_rc read_label(struct sl_parcel_reader *reader, struct sl_view first_block,
                        struct sl_err *err)
{
    struct sl_parcel_label *label = &reader->label;
    struct sl_view got;

    SL_TRY(sl_parcel_label_header_decode(first_block, label, err));
    const size_t bytes = sl_parcel_label_bytes(label->capacity);
    uint8_t *buffer = calloc(bytes, 1);
    if (buffer == NULL)
        return sl_fail_memory(err);
    /* An unpacked label has lost its header and its padding. */
    const bool is_unpacked = reader->unpacked_label != NULL;
    const size_t lost = is_unpacked ? SL_TAR_BLOCK : 0;
    memcpy(buffer, first_block.at, lost);
    sl_rc rc = read_at(reader, 0, buffer + lost, bytes - lost, &got, err);
    if (rc == SL_OK)
        rc = sl_parcel_label_decode((struct sl_view){ buffer, is_unpacked ? bytes : got.len },
                                    label, err);
    free(buffer);
    SL_TRY(rc);

    reader->offsets = calloc(label->object_count + 1, sizeof *reader->offsets);
    if (reader->offsets == NULL)
        return sl_fail_memory(err);
    uint64_t offset = bytes;
    for (size_t i = 0; i < label->object_count; i++)
        offset = place_object(reader, i, offset);
    return SL_OK;
}

/* Advances *offset to the first object header in `blocks`, or past all of them if there is none. */
static bool find_next_object_tar_header(struct sl_view blocks, uint64_t *offset,
                                        struct sl_parcel_object *ret)
{
    for (size_t at = 0; at + SL_TAR_BLOCK <= blocks.len; at += SL_TAR_BLOCK) {
        const struct sl_view block = { blocks.at + at, SL_TAR_BLOCK };
        if (sl_parcel_object_header_decode(block, ret, NULL) == SL_OK)
            return true;
        *offset += SL_TAR_BLOCK;
    }
    return false;
}

static sl_rc list_objects_by_scanning_tar_headers(struct sl_parcel_reader *reader,
                                                  struct sl_err *err)
{
    const uint64_t largest_parcel = sl_parcel_file_bytes(SL_PARCEL_OBJECTS_MAX, 0);
    struct sl_parcel_label *label = &reader->label;
    uint8_t buffer[SEARCH_BYTES];
    uint64_t offset = SL_TAR_BLOCK;
    struct sl_view got;

    label->capacity = SL_PARCEL_OBJECTS_MAX;
    label->objects = calloc(label->capacity, sizeof *label->objects);
    reader->offsets = calloc(label->capacity, sizeof *reader->offsets);
    if (label->objects == NULL || reader->offsets == NULL)
        return sl_fail_memory(err);
    do {
        SL_TRY(read_at(reader, offset, buffer, sizeof buffer, &got, err));
        if (find_next_object_tar_header(got, &offset, &label->objects[label->object_count]))
            offset = place_object(reader, label->object_count++, offset);
    } while (got.len == sizeof buffer && offset < largest_parcel &&
             label->object_count < label->capacity);
    return SL_OK;
}

/* One bad sector destroys both blocks that identify a parcel, but not its last object's header. */
static sl_rc identify_by_last_object(struct sl_parcel_reader *reader, struct sl_err *err)
{
    static const enum sl_object_kind KINDS[] = { SL_OBJECT_ENTRY, SL_OBJECT_SHARD };
    struct sl_parcel_object object;
    uint8_t block[SL_TAR_BLOCK];
    struct sl_view got;

    for (size_t i = 0; i < sizeof KINDS / sizeof *KINDS; i++) {
        const uint64_t tail = SL_TAR_BLOCK + sl_object_bytes(KINDS[i]) + SL_TAR_END_BYTES;
        if (reader->file_bytes % SL_TAR_BLOCK != 0 || reader->file_bytes <= tail)
            break;
        SL_TRY(read_at(reader, reader->file_bytes - tail, block, sizeof block, &got, err));
        if (sl_parcel_object_header_decode(got, &object, NULL) == SL_OK)
            reader->type = SL_PARCEL_FILE_PARCEL;
    }
    return SL_OK;
}

/* Sets *is_tar for a tar file that is not itself a parcel. */
static sl_rc index_parcel(struct sl_parcel_reader *reader, const char *path, bool *is_tar,
                          struct sl_err *err)
{
    uint8_t buffer[SL_PARCEL_IDENTIFY_BYTES] = { 0 };
    struct sl_tar_header header;
    struct sl_view start;

    SL_TRY(read_at(reader, 0, buffer, sizeof buffer, &start, err));
    reader->type = sl_parcel_identify(start);
    const bool is_unknown =
        reader->type == SL_PARCEL_FILE_BLANK || reader->type == SL_PARCEL_FILE_OTHER;
    *is_tar = is_unknown && sl_tar_header_decode((struct sl_view){ buffer, SL_TAR_BLOCK }, &header);
    if (*is_tar) {
        reader->type = SL_PARCEL_FILE_ARCHIVE;
    } else if (is_unknown && sl_parcel_label_restore_header(start, reader->file_bytes, buffer)) {
        reader->type = reader->is_in_tar ? SL_PARCEL_FILE_ARCHIVE : SL_PARCEL_FILE_PARCEL;
        reader->unpacked_label = strdup(path);
        SL_TRY(sl_check_alloc(reader->unpacked_label, err));
    } else if (is_unknown) {
        SL_TRY(identify_by_last_object(reader, err));
    }
    if (reader->type != SL_PARCEL_FILE_PARCEL)
        return SL_OK;
    const sl_rc rc = read_label(reader, (struct sl_view){ buffer, SL_TAR_BLOCK }, err);
    reader->label_damaged = rc == SL_E_BROKEN;
    return reader->label_damaged ? list_objects_by_scanning_tar_headers(reader, err) : rc;
}

/* A tar file with a header that cannot be decoded counts as an archive for the user to extract. */
static sl_rc index_next_tar_member(struct sl_parcel_reader *reader, const char *path,
                                   struct sl_err *err)
{
    const uint64_t tar_bytes = reader->file_bytes;
    uint8_t block[SL_TAR_BLOCK];
    struct sl_tar_header header;
    struct sl_view got;
    bool is_nested = false;

    reader->is_in_tar = true;
    reader->next_position = reader->position;
    do {
        reader->start = reader->position = reader->next_position;
        reader->file_bytes = sizeof block;
        reader->next_position = 0;
        reader->type = SL_PARCEL_FILE_OTHER;
        SL_TRY(read_at(reader, 0, block, sizeof block, &got, err));
        reader->start += sizeof block;
        reader->is_tar_cut_short = got.len < sizeof block || reader->start > tar_bytes;
        if (reader->is_tar_cut_short || sl_view_is_all_zero(got))
            return SL_OK;
        if (!sl_tar_header_decode(got, &header)) {
            reader->type = SL_PARCEL_FILE_ARCHIVE;
            return SL_OK;
        }
        reader->is_tar_cut_short = header.bytes > tar_bytes - reader->start;
        reader->file_bytes = reader->is_tar_cut_short ? tar_bytes - reader->start : header.bytes;
        reader->next_position = reader->start + header.bytes + sl_tar_padding(header.bytes);
        if (header.type == SL_TAR_FILE)
            SL_TRY(index_parcel(reader, path, &is_nested, err));
    } while (reader->type == SL_PARCEL_FILE_OTHER || reader->type == SL_PARCEL_FILE_BLANK);
    return SL_OK;
}

sl_rc sl_parcel_reader_open(const struct sl_os *os, int dir, const char *path,
                            struct sl_parcel_reader *ret, struct sl_err *err)
{
    return sl_parcel_reader_open_at(os, dir, path, 0, ret, err);
}

sl_rc sl_parcel_reader_open_at(const struct sl_os *os, int dir, const char *path, uint64_t position,
                               struct sl_parcel_reader *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_reader) reader = { .type = SL_PARCEL_FILE_OTHER, .file = { os, -1 } };
    bool is_tar = position > 0;
    struct stat st;

    (void)sl_message_escape(sl_view_of(path), reader.display_name, sizeof reader.display_name);
    if (os->fstatat(os->self, dir, path, &st) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), reader.display_name);
    if (S_ISREG(st.st_mode)) {
        /* These flags matter if a link or a pipe has replaced the file in the meantime. */
        reader.file.fd = os->open(os->self, dir, path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0);
        if (reader.file.fd < 0 || os->fstat(os->self, reader.file.fd, &st) != 0)
            return sl_fail_errno(err, _("cannot open '%s'"), reader.display_name);
        reader.file_bytes = (uint64_t)st.st_size;
        reader.position = position;
        reader.dir = dir;
        if (!is_tar)
            SL_TRY(index_parcel(&reader, path, &is_tar, err));
        if (is_tar)
            SL_TRY(index_next_tar_member(&reader, path, err));
    }
    *ret = reader;
    reader = (struct sl_parcel_reader){ 0 };
    return SL_OK;
}

void sl_parcel_reader_clear(struct sl_parcel_reader *reader)
{
    sl_fd_clear(&reader->file);
    sl_parcel_label_clear(&reader->label);
    free(reader->offsets);
    free(reader->unpacked_label);
    *reader = (struct sl_parcel_reader){ 0 };
}

/* `name` is the object's name in the parcel. */
static sl_rc read_unpacked_object(const struct sl_parcel_reader *reader, const char *name,
                                  uint8_t *to, size_t bytes, struct sl_err *err)
{
    const struct sl_os *os = reader->file.os;
    const char *label = reader->unpacked_label, *slash = strrchr(label, '/');
    char path[SL_PATH_MAX + SL_TAR_BLOCK];
    SL_AUTO_FD file = { os, -1 };
    ssize_t got = 0;
    struct stat st;

    (void)snprintf(path, sizeof path, "%.*s%s", slash != NULL ? (int)(slash + 1 - label) : 0, label,
                   name);
    if (os->fstatat(os->self, reader->dir, path, &st) != 0) {
        got = errno == ENOENT ? 0 : -1;
    } else if (S_ISREG(st.st_mode)) {
        file.fd = os->open(os->self, reader->dir, path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0);
        got = file.fd >= 0 ? sl_os_pread_all(os, file.fd, to, bytes, 0) : -1;
    }
    if (got < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), reader->display_name);
    return (size_t)got == bytes ? SL_OK : sl_fail(err, SL_E_BROKEN, _("the parcel is damaged"));
}

sl_rc sl_parcel_reader_read_object(const struct sl_parcel_reader *reader, size_t index, uint8_t *to,
                                   struct sl_err *err)
{
    uint8_t header[SL_TAR_BLOCK], expected[SL_TAR_BLOCK];
    struct sl_view got_header, got_content;

    assert(index < reader->label.object_count);
    const struct sl_parcel_object *object = &reader->label.objects[index];
    const size_t bytes = sl_object_bytes(object->object.kind);
    const uint64_t offset = reader->offsets[index];

    SL_TRY(sl_parcel_object_header_encode(object, expected, err));
    if (reader->unpacked_label != NULL) /* A tar header begins with the name. */
        return read_unpacked_object(reader, (const char *)expected, to, bytes, err);
    SL_TRY(read_at(reader, offset, header, sizeof header, &got_header, err));
    SL_TRY(read_at(reader, offset + sizeof header, to, bytes, &got_content, err));
    if (got_header.len != sizeof header || got_content.len != bytes ||
        memcmp(header, expected, sizeof header) != 0)
        return sl_fail(err, SL_E_BROKEN, _("the parcel is damaged"));
    return SL_OK;
}

bool sl_parcel_reader_object_hash_matches(const struct sl_parcel_reader *reader, size_t index,
                                          const uint8_t *content)
{
    uint8_t hash[SL_SHA256_BYTES];

    assert(index < reader->label.object_count);
    const struct sl_parcel_object *object = &reader->label.objects[index];
    sl_sha256_of((struct sl_view){ content, sl_object_bytes(object->object.kind) }, hash);
    return memcmp(hash, object->sha256, sizeof hash) == 0;
}
