/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a parcel under a temporary name, and renames it when it is durable. The durable file store
 * cannot do this: it needs the whole file in memory, and a subfolder, which upload links refuse.
 */
#include "parcel/writer.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

/* OneDrive does not upload files with this extension. */
#define TEMP_EXTENSION   "tmp"
#define ENTRIES_PER_READ 16u

struct sl_parcel_writer {
    struct sl_fd file;
    int dir;
    char name[SL_PARCEL_NAME_TEXT], temp_name[SL_PARCEL_NAME_TEXT];
    bool temp_exists, is_complete;
    bool needs_truncation; /* the file may have bytes beyond `end` */
    uint64_t end;          /* the offset after the last object */
    struct sl_parcel_label label;
};

static sl_rc fail_to_write(const struct sl_parcel_writer *writer, struct sl_err *err)
{
    const bool full = errno == ENOSPC || errno == EDQUOT;
    const sl_rc rc = sl_fail_errno(err, _("cannot write '%s'"), writer->name);

    return full ? sl_set_error_kind(err, rc, SL_PARCEL_DISK_FULL) : rc;
}

static sl_rc write_at(const struct sl_parcel_writer *writer, uint64_t offset, struct sl_view bytes,
                      struct sl_err *err)
{
    if (sl_os_pwrite_all(writer->file.os, writer->file.fd, bytes.at, bytes.len, (off_t)offset) != 0)
        return fail_to_write(writer, err);
    return SL_OK;
}

static sl_rc create_temp_file(struct sl_parcel_writer *writer, struct sl_err *err)
{
    const struct sl_os *os = writer->file.os;

    /* A leftover is removed rather than truncated, because it could be a link to another file. */
    (void)os->unlinkat(os->self, writer->dir, writer->temp_name, 0);
    /* The receiver reads a courier's disk as another user, and a parcel holds only ciphertext. */
    writer->file.fd = os->open(os->self, writer->dir, writer->temp_name,
                               O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW, 0644, 0);
    writer->temp_exists = writer->file.fd >= 0;
    return writer->temp_exists ? SL_OK : fail_to_write(writer, err);
}

sl_rc sl_parcel_writer_new(const struct sl_os *os, int dir, const struct sl_parcel_head *head,
                           size_t capacity, struct sl_parcel_writer **ret, struct sl_err *err)
{
    if (!sl_parcel_head_is_valid(head) || capacity > SL_PARCEL_OBJECTS_MAX)
        return sl_fail(err, SL_E_USAGE, _("a parcel has an invalid number or size"));
    SL_AUTO_FREE(parcel_writer) *writer = calloc(1, sizeof *writer);
    if (writer == NULL)
        return sl_fail_memory(err);
    writer->file = (struct sl_fd){ os, -1 };
    writer->dir = dir;
    writer->end = sl_parcel_label_bytes(capacity);
    writer->label = (struct sl_parcel_label){ .head = *head, .capacity = capacity };
    writer->label.objects = calloc(capacity + 1, sizeof *writer->label.objects);
    SL_TRY(sl_check_alloc(writer->label.objects, err));
    sl_parcel_file_name(&head->series, head->number, writer->name);
    sl_parcel_name_with_extension(&head->series, head->number, TEMP_EXTENSION, writer->temp_name);
    SL_TRY(create_temp_file(writer, err));
    *ret = SL_TAKE(writer);
    return SL_OK;
}

void sl_parcel_writer_set_name(struct sl_parcel_writer *writer, const char *name)
{
    (void)snprintf(writer->name, sizeof writer->name, "%s", name);
}

void sl_parcel_writer_free(struct sl_parcel_writer *writer)
{
    if (writer == NULL)
        return;
    const struct sl_os *os = writer->file.os;
    sl_fd_clear(&writer->file);
    if (writer->temp_exists)
        (void)os->unlinkat(os->self, writer->dir, writer->temp_name, 0);
    sl_parcel_label_clear(&writer->label);
    free(writer);
}

sl_rc sl_parcel_writer_add_object(struct sl_parcel_writer *writer, const struct sl_id *keeper,
                                  const struct sl_object *object, struct sl_view content,
                                  struct sl_err *err)
{
    const struct sl_os *os = writer->file.os;
    struct sl_parcel_object row = { .keeper = *keeper, .object = *object };
    uint8_t header[SL_TAR_BLOCK];

    if (writer->label.object_count == writer->label.capacity ||
        content.len != sl_object_bytes(object->kind))
        return sl_fail(err, SL_E_USAGE, _("a parcel has an invalid number or size"));
    SL_TRY(sl_parcel_object_header_encode(&row, header, err));
    sl_rc rc = write_at(writer, writer->end, (struct sl_view){ header, sizeof header }, err);
    if (rc == SL_OK)
        rc = write_at(writer, writer->end + sizeof header, content, err);
    if (rc != SL_OK) {
        writer->needs_truncation = true;
        return rc;
    }
    /* The disk writes while the processor hashes, so that the final sync has little to wait for. */
    os->write_back(os->self, writer->file.fd, (off_t)writer->end, sizeof header + content.len);
    sl_sha256_of(content, row.sha256);
    writer->label.objects[writer->label.object_count++] = row;
    writer->end += sizeof header + content.len;
    return SL_OK;
}

void sl_parcel_writer_drop_last_objects(struct sl_parcel_writer *writer, size_t count)
{
    struct sl_parcel_label *label = &writer->label;

    assert(count <= label->object_count);
    for (; count > 0; count--) {
        const struct sl_parcel_object *last = &label->objects[--label->object_count];
        writer->end -= SL_TAR_BLOCK + sl_object_bytes(last->object.kind);
        writer->needs_truncation = true;
    }
}

sl_rc sl_parcel_writer_complete(struct sl_parcel_writer *writer, struct sl_err *err)
{
    static const uint8_t zeros[SL_TAR_END_BYTES];
    const struct sl_os *os = writer->file.os;
    SL_AUTO_CLEAR(buf) label = sl_buf_upto(sl_parcel_label_bytes(writer->label.capacity));

    SL_TRY(sl_parcel_label_encode(&writer->label, &label, err));
    if (writer->needs_truncation &&
        os->ftruncate(os->self, writer->file.fd, (off_t)writer->end) != 0)
        return fail_to_write(writer, err);
    SL_TRY(write_at(writer, writer->end, (struct sl_view){ zeros, sizeof zeros }, err));
    SL_TRY(write_at(writer, 0, sl_buf_view(&label), err));
    os->write_back(os->self, writer->file.fd, 0, 0);
    writer->is_complete = true;
    return SL_OK;
}

sl_rc sl_parcel_writer_finish(struct sl_parcel_writer *writer, uint64_t *bytes, struct sl_err *err)
{
    const struct sl_os *os = writer->file.os;

    if (!writer->is_complete)
        SL_TRY(sl_parcel_writer_complete(writer, err));
    if (os->fsync(os->self, writer->file.fd) != 0 ||
        os->renameat(os->self, writer->dir, writer->temp_name, writer->dir, writer->name, true) !=
            0)
        return fail_to_write(writer, err);
    writer->temp_exists = false;
    if (os->fsync(os->self, writer->dir) != 0)
        return fail_to_write(writer, err);
    if (bytes != NULL)
        *bytes = writer->end + SL_TAR_END_BYTES;
    return SL_OK;
}

static bool is_temp_name(const char *name, const struct sl_parcel_series *series)
{
    struct sl_parcel_series parsed;
    char expected[SL_PARCEL_NAME_TEXT];
    uint32_t number = 0;

    if (!sl_parcel_name_parse(sl_view_of(name), &parsed, &number))
        return false;
    sl_parcel_name_with_extension(series, number, TEMP_EXTENSION, expected);
    if (strncmp(name, expected, strlen(expected)) != 0)
        return false;
    /* A browser writes through NAME.crswap or NAME.1.crswap, which remains if its tab is closed. */
    return name[strlen(expected)] == '\0' || strcmp(strrchr(name, '.'), ".crswap") == 0;
}

void sl_parcel_remove_unfinished(const struct sl_os *os, int dir,
                                 const struct sl_parcel_series *series)
{
    /* Listing moves a descriptor's position, so the caller's descriptor is not used for it. */
    SL_AUTO_FD listed = { os, os->open(os->self, dir, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_entry entries[ENTRIES_PER_READ];
    ssize_t got = 0;

    while (listed.fd >= 0 && (got = os->list(os->self, listed.fd, entries, ENTRIES_PER_READ)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (is_temp_name(entries[i].name, series))
                (void)os->unlinkat(os->self, dir, entries[i].name, 0);
}
