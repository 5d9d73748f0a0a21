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

#define VERSION     20u                        /* of the format: the first with deflate */
#define SIZES_LATER 0x0008u                    /* behind the file's bytes */
#define FIRST_DAY   0x0021u                    /* 1980-01-01 */
#define BYTES_MAX   (UINT32_MAX - (64u << 20)) /* of a file; packed, with all else, it fits too */

struct zipped {
    const char *name;
    uint32_t at, sum, packed, bytes;
};

struct report_zip {
    struct sl_report_sink to;
    z_stream packer;
    struct zipped files[REPORT_ZIP_FILES];
    unsigned count;
    uint32_t written;
    struct sl_buf record;
};

sl_rc report_zip_new(const struct sl_report_sink *to, struct report_zip **ret, struct sl_err *err)
{
    struct report_zip *z = calloc(1, sizeof *z);

    SL_TRY(sl_have(z, err));
    z->to = *to;
    z->record = sl_buf_upto(4096);
    if (deflateInit2(&z->packer, Z_BEST_SPEED, Z_DEFLATED, -MAX_WBITS, 8, Z_DEFAULT_STRATEGY) !=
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
    (void)deflateEnd(&z->packer);
    sl_buf_clear(&z->record);
    free(z);
}

/* ---- records ---- */

static void put_low_first(struct report_pen *p, uint32_t number, size_t bytes)
{
    const uint8_t all[] = { (uint8_t)number, (uint8_t)(number >> 8), (uint8_t)(number >> 16),
                            (uint8_t)(number >> 24) };

    report_bytes(p, (struct sl_view){ all, bytes });
}

static void put_sizes(struct report_pen *p, const struct zipped *f)
{
    put_low_first(p, f->sum, 4);
    put_low_first(p, f->packed, 4);
    put_low_first(p, f->bytes, 4);
}

/* What a file's head and its line in the directory both say. */
static void put_about(struct report_pen *p, const struct zipped *f)
{
    put_low_first(p, VERSION, 2);
    put_low_first(p, SIZES_LATER, 2);
    put_low_first(p, Z_DEFLATED, 2);
    put_low_first(p, 0, 2); /* midnight */
    put_low_first(p, FIRST_DAY, 2);
    put_sizes(p, f);
    put_low_first(p, (uint32_t)strlen(f->name), 2);
    put_low_first(p, 0, 2); /* no further fields */
}

static sl_rc give(struct report_zip *z, struct sl_view bytes, struct sl_err *err)
{
    z->written += (uint32_t)bytes.len;
    return bytes.len > 0 ? z->to.put(z->to.who, bytes, err) : SL_OK;
}

static sl_rc give_record(struct report_zip *z, const struct report_pen *p)
{
    SL_TRY(p->rc);
    SL_TRY(give(z, sl_buf_view(&z->record), p->err));
    z->record.len = 0;
    return SL_OK;
}

/* ---- files ---- */

static sl_rc pack(struct report_zip *z, struct sl_view text, int how, struct sl_err *err)
{
    struct zipped *f = &z->files[z->count - 1];
    uint8_t out[16u << 10];

    z->packer.next_in = text.at;
    z->packer.avail_in = (uInt)text.len;
    do {
        z->packer.next_out = out;
        z->packer.avail_out = sizeof out;
        (void)deflate(&z->packer, how); /* it fails only where it is called wrongly */
        const struct sl_view packed = { out, sizeof out - z->packer.avail_out };
        f->packed += (uint32_t)packed.len;
        SL_TRY(give(z, packed, err));
    } while (z->packer.avail_out == 0);
    return SL_OK;
}

static sl_rc end_file(struct report_zip *z, struct sl_err *err)
{
    struct report_pen p = { &z->record, err, SL_OK };

    if (z->count == 0)
        return SL_OK;
    SL_TRY(pack(z, (struct sl_view){ 0 }, Z_FINISH, err));
    (void)deflateReset(&z->packer);
    report_put(&p, "PK\x07\x08");
    put_sizes(&p, &z->files[z->count - 1]);
    return give_record(z, &p);
}

sl_rc report_zip_file(struct report_zip *z, const char *name, struct sl_err *err)
{
    struct report_pen p = { &z->record, err, SL_OK };

    assert(z->count < REPORT_ZIP_FILES);
    SL_TRY(end_file(z, err));
    z->files[z->count] = (struct zipped){ .name = name, .at = z->written };
    report_put(&p, "PK\x03\x04");
    put_about(&p, &z->files[z->count++]);
    report_put(&p, name);
    return give_record(z, &p);
}

sl_rc report_zip_put(struct report_zip *z, struct sl_view text, struct sl_err *err)
{
    struct zipped *f = &z->files[z->count - 1];

    if (text.len == 0)
        return SL_OK;
    if (text.len > BYTES_MAX - f->bytes)
        return sl_fail(err, SL_E_USAGE, _("the report is too long for a spreadsheet (xlsx) file"));
    f->sum = (uint32_t)crc32_z(f->sum, text.at, text.len);
    f->bytes += (uint32_t)text.len;
    return pack(z, text, Z_NO_FLUSH, err);
}

sl_rc report_zip_end(struct report_zip *z, struct sl_err *err)
{
    static const uint8_t nothing[10]; /* no comment, the first disk, no attributes */
    struct report_pen p = { &z->record, err, SL_OK };

    SL_TRY(end_file(z, err));
    for (unsigned i = 0; i < z->count; i++) {
        report_put(&p, "PK\x01\x02");
        put_low_first(&p, VERSION, 2);
        put_about(&p, &z->files[i]);
        report_bytes(&p, (struct sl_view){ nothing, sizeof nothing });
        put_low_first(&p, z->files[i].at, 4);
        report_put(&p, z->files[i].name);
    }
    const uint32_t directory_bytes = (uint32_t)z->record.len;
    report_put(&p, "PK\x05\x06");
    put_low_first(&p, 0, 4);        /* all on the first disk */
    put_low_first(&p, z->count, 2); /* files on it, ... */
    put_low_first(&p, z->count, 2); /* ... and in all */
    put_low_first(&p, directory_bytes, 4);
    put_low_first(&p, z->written, 4);
    put_low_first(&p, 0, 2); /* no comment */
    return give_record(z, &p);
}
