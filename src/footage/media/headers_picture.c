/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the orientation of a PNG, WebP or TIFF file, and whether it has more than one picture.
 * Exif data has the structure of a TIFF file. See headers.h.
 */
#include <string.h>

#include "media/headers.h"
#include "media/mp4_internal.h"

#define DIRECTORIES_MAX 16u

enum {
    TAG_SUBFILE_TYPE = 254,
    TAG_PHOTOMETRIC = 262,
    TAG_ORIENTATION = 274,
    TAG_DNG_VERSION = 50706,
    TYPE_SHORT = 3,
    PHOTOMETRIC_SENSOR = 32803,
};

static bool has_bytes_at(struct sl_view in, size_t at, const char *bytes, size_t len)
{
    return in.len >= at + len && memcmp(in.at + at, bytes, len) == 0;
}

static uint16_t read_u16(struct sl_cur *c, bool big_endian)
{
    return big_endian ? __builtin_bswap16(sl_cur_u16(c)) : sl_cur_u16(c);
}

static uint32_t read_u32(struct sl_cur *c, bool big_endian)
{
    return big_endian ? mp4_read_u32(c) : sl_cur_u32(c);
}

struct tiff_directory {
    unsigned orientation;
    bool preview, sensor_data;
    uint32_t next; /* offset of the next directory, or 0 for the last one */
};

static struct tiff_directory read_tiff_directory(struct sl_view tiff, uint32_t at, bool big_endian)
{
    struct sl_cur c = sl_cur_over(tiff);
    struct tiff_directory d = { 0 };

    (void)sl_cur_take(&c, at);
    for (unsigned left = read_u16(&c, big_endian); left > 0 && !c.failed; left--) {
        struct sl_cur field = sl_cur_part(&c, 12);
        uint16_t tag = read_u16(&field, big_endian), type = read_u16(&field, big_endian);
        (void)sl_cur_u32(&field);
        uint32_t value =
            type == TYPE_SHORT ? read_u16(&field, big_endian) : read_u32(&field, big_endian);
        if (tag == TAG_ORIENTATION && value <= 8)
            d.orientation = value;
        d.preview |= tag == TAG_SUBFILE_TYPE && (value & 1) != 0;
        d.sensor_data |=
            tag == TAG_DNG_VERSION || (tag == TAG_PHOTOMETRIC && value == PHOTOMETRIC_SENSOR);
    }
    d.next = read_u32(&c, big_endian);
    return d;
}

static struct media_picture_header read_tiff_header(struct sl_view tiff)
{
    bool big_endian = has_bytes_at(tiff, 0, "MM", 2);
    struct sl_cur c = sl_cur_over(tiff);

    (void)sl_cur_u32(&c);
    struct tiff_directory d = read_tiff_directory(tiff, read_u32(&c, big_endian), big_endian);
    struct media_picture_header h = {
        .orientation = d.orientation,
        /* "CR" at offset 8 marks Canon's raw format, CR2. */
        .raw = d.preview || d.sensor_data || has_bytes_at(tiff, 8, "CR\2", 3),
    };
    for (unsigned i = 0; d.next != 0 && !h.has_several_pages; i++) {
        d = read_tiff_directory(tiff, d.next, big_endian);
        h.has_several_pages = !d.preview || i == DIRECTORIES_MAX;
    }
    return h;
}

/* Skips the "Exif" prefix if it is present. It belongs in JPEG files, but some programs write it in
 * other formats too. */
static unsigned read_exif_orientation(struct sl_view exif)
{
    if (has_bytes_at(exif, 0, "Exif\0\0", 6))
        exif = (struct sl_view){ exif.at + 6, exif.len - 6 };
    return read_tiff_header(exif).orientation;
}

static struct media_picture_header read_png_header(struct sl_view png)
{
    struct sl_cur c = sl_cur_over(png);
    struct media_picture_header h = { 0 };

    (void)sl_cur_take(&c, 8);
    while (!c.failed) {
        uint32_t size = mp4_read_u32(&c), type = mp4_read_u32(&c);
        struct sl_view body = sl_cur_take(&c, size);
        (void)sl_cur_u32(&c);
        if (c.failed || type == BOX('I', 'E', 'N', 'D'))
            break;
        h.animated |= type == BOX('a', 'c', 'T', 'L');
        if (type == BOX('e', 'X', 'I', 'f'))
            h.orientation = read_exif_orientation(body);
    }
    return h;
}

static struct media_picture_header read_webp_header(struct sl_view webp)
{
    struct sl_cur c = sl_cur_over(webp);
    struct media_picture_header h = { 0 };

    (void)sl_cur_take(&c, 12);
    while (!c.failed) {
        uint32_t type = mp4_read_u32(&c), size = sl_cur_u32(&c);
        struct sl_view body = sl_cur_take(&c, size);
        h.animated |= type == BOX('A', 'N', 'I', 'M');
        if (!c.failed && type == BOX('E', 'X', 'I', 'F'))
            h.orientation = read_exif_orientation(body);
        (void)sl_cur_take(&c, size % 2);
    }
    return h;
}

struct media_picture_header media_headers_parse_picture(struct sl_view file)
{
    if (has_bytes_at(file, 0, "\x89PNG", 4))
        return read_png_header(file);
    if (has_bytes_at(file, 0, "RIFF", 4) && has_bytes_at(file, 8, "WEBP", 4))
        return read_webp_header(file);
    if (has_bytes_at(file, 0, "II*\0", 4) || has_bytes_at(file, 0, "MM\0*", 4))
        return read_tiff_header(file);
    return (struct media_picture_header){ 0 };
}
