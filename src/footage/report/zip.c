/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a ZIP file as PKWARE's APPNOTE specifies: for each file a header, the compressed data, and
 * its CRC and sizes; then the central directory.
 */
#include "report/zip.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#define ZLIB_CONST
#include <zlib.h>

#include "base/message.h"
#include "report/internal.h"

#define ZIP_VERSION          20u     /* Version 2.0 is the first with deflate. */
#define FLAG_DATA_DESCRIPTOR 0x0008u /* The CRC and sizes follow the file's data. */
#define DOS_EPOCH_DATE       0x0021u /* 1980-01-01, the earliest date in a ZIP file */
/* The limit for one file. It leaves a margin, so that the whole archive fits ZIP's 32-bit
 * offsets. */
#define BYTES_MAX            (UINT32_MAX - (64u << 20))

struct zip_entry {
    const char *name;
    uint32_t offset, crc, compressed, bytes;
};

struct report_zip {
    struct sl_report_sink sink;
    z_stream deflater;
    struct zip_entry files[REPORT_ZIP_FILES_MAX];
    unsigned count;
    uint32_t written;
    struct sl_buf record;
};

sl_rc report_zip_new(const struct sl_report_sink *sink, struct report_zip **ret, struct sl_err *err)
{
    struct report_zip *z = calloc(1, sizeof *z);

    SL_TRY(sl_check_alloc(z, err));
    z->sink = *sink;
    z->record = sl_buf_upto(4096);
    if (deflateInit2(&z->deflater, Z_BEST_SPEED, Z_DEFLATED, -MAX_WBITS, 8, Z_DEFAULT_STRATEGY) !=
        Z_OK) {
        free(z);
        return sl_fail_memory(err);
    }
    *ret = z;
    return SL_OK;
}

void report_zip_free(struct report_zip *z)
{
    if (z == NULL)
        return;
    (void)deflateEnd(&z->deflater);
    sl_buf_clear(&z->record);
    free(z);
}

/* ---- writing ZIP records ---- */

static void put_little_endian(struct report_writer *w, uint32_t number, size_t bytes)
{
    const uint8_t encoded[] = { (uint8_t)number, (uint8_t)(number >> 8), (uint8_t)(number >> 16),
                                (uint8_t)(number >> 24) };

    report_put_bytes(w, (struct sl_view){ encoded, bytes });
}

static void put_content_fields(struct report_writer *w, const struct zip_entry *f)
{
    put_little_endian(w, f->crc, 4);
    put_little_endian(w, f->compressed, 4);
    put_little_endian(w, f->bytes, 4);
}

/* Writes the fields that a file's local header and its central directory entry share. */
static void put_common_header_fields(struct report_writer *w, const struct zip_entry *f)
{
    put_little_endian(w, ZIP_VERSION, 2);
    put_little_endian(w, FLAG_DATA_DESCRIPTOR, 2);
    put_little_endian(w, Z_DEFLATED, 2);
    put_little_endian(w, 0, 2); /* The modification time is always midnight. */
    put_little_endian(w, DOS_EPOCH_DATE, 2);
    put_content_fields(w, f);
    put_little_endian(w, (uint32_t)strlen(f->name), 2);
    put_little_endian(w, 0, 2); /* The entry has no extra field. */
}

static sl_rc write_to_sink(struct report_zip *z, struct sl_view bytes, struct sl_err *err)
{
    z->written += (uint32_t)bytes.len;
    return bytes.len > 0 ? z->sink.put(z->sink.ctx, bytes, err) : SL_OK;
}

static sl_rc flush_zip_metadata_to_sink(struct report_zip *z, const struct report_writer *w)
{
    SL_TRY(w->rc);
    SL_TRY(write_to_sink(z, sl_buf_view(&z->record), w->err));
    z->record.len = 0;
    return SL_OK;
}

/* ---- compressing files ---- */

static sl_rc write_compressed(struct report_zip *z, struct sl_view text, int flush_mode,
                              struct sl_err *err)
{
    struct zip_entry *f = &z->files[z->count - 1];
    uint8_t out[16u << 10];

    z->deflater.next_in = text.at;
    z->deflater.avail_in = (uInt)text.len;
    do {
        z->deflater.next_out = out;
        z->deflater.avail_out = sizeof out;
        /* The result is ignored, because deflate() fails only if it is called incorrectly. */
        (void)deflate(&z->deflater, flush_mode);
        const struct sl_view compressed = { out, sizeof out - z->deflater.avail_out };
        f->compressed += (uint32_t)compressed.len;
        SL_TRY(write_to_sink(z, compressed, err));
    } while (z->deflater.avail_out == 0);
    return SL_OK;
}

static sl_rc finish_current_file(struct report_zip *z, struct sl_err *err)
{
    struct report_writer w = { &z->record, err, SL_OK };

    if (z->count == 0)
        return SL_OK;
    SL_TRY(write_compressed(z, (struct sl_view){ 0 }, Z_FINISH, err));
    (void)deflateReset(&z->deflater);
    report_put_raw(&w, "PK\x07\x08");
    put_content_fields(&w, &z->files[z->count - 1]);
    return flush_zip_metadata_to_sink(z, &w);
}

sl_rc report_zip_begin_file(struct report_zip *z, const char *name, struct sl_err *err)
{
    struct report_writer w = { &z->record, err, SL_OK };

    assert(z->count < REPORT_ZIP_FILES_MAX);
    SL_TRY(finish_current_file(z, err));
    z->files[z->count] = (struct zip_entry){ .name = name, .offset = z->written };
    report_put_raw(&w, "PK\x03\x04");
    put_common_header_fields(&w, &z->files[z->count++]);
    report_put_raw(&w, name);
    return flush_zip_metadata_to_sink(z, &w);
}

sl_rc report_zip_put(struct report_zip *z, struct sl_view text, struct sl_err *err)
{
    struct zip_entry *f = &z->files[z->count - 1];

    if (text.len == 0)
        return SL_OK;
    if (text.len > BYTES_MAX - f->bytes)
        return sl_fail(err, SL_E_USAGE, _("the report is too long for a spreadsheet (xlsx) file"));
    f->crc = (uint32_t)crc32_z(f->crc, text.at, text.len);
    f->bytes += (uint32_t)text.len;
    return write_compressed(z, text, Z_NO_FLUSH, err);
}

sl_rc report_zip_end(struct report_zip *z, struct sl_err *err)
{
    /* Each entry's comment length, disk number and attributes are zero. */
    static const uint8_t zeros[10];
    struct report_writer w = { &z->record, err, SL_OK };

    SL_TRY(finish_current_file(z, err));
    for (unsigned i = 0; i < z->count; i++) {
        report_put_raw(&w, "PK\x01\x02");
        put_little_endian(&w, ZIP_VERSION, 2);
        put_common_header_fields(&w, &z->files[i]);
        report_put_bytes(&w, (struct sl_view){ zeros, sizeof zeros });
        put_little_endian(&w, z->files[i].offset, 4);
        report_put_raw(&w, z->files[i].name);
    }
    const uint32_t directory_bytes = (uint32_t)z->record.len;
    report_put_raw(&w, "PK\x05\x06");
    put_little_endian(&w, 0, 4); /* Both disk numbers are 0, because the archive is not split. */
    /* ZIP stores the number of files twice: for this disk, and for the whole archive. */
    put_little_endian(&w, z->count, 2);
    put_little_endian(&w, z->count, 2);
    put_little_endian(&w, directory_bytes, 4);
    put_little_endian(&w, z->written, 4);
    put_little_endian(&w, 0, 2); /* The archive has no comment. */
    return flush_zip_metadata_to_sink(z, &w);
}
