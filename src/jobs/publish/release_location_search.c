/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds each marker of a location tag, and then checks the bytes after it. Four bytes occur by
 * chance in every long film, so only a well-formed position counts. Devices without a fix write
 * zeros, which do not count either.
 */
#include "publish/release_location_search.h"

#include <string.h>

#define MARKER_BYTES_MIN 4u
#define STRIDE           (MARKER_BYTES_MIN - 1) /* every marker has a pair that is looked up */
#define VALUE_BYTES      256u
#define KEY_GAP_MAX      40u /* between a key and its value: a suffix, a language and a length */
#define EXIF_BYTES_MAX   65536u
#define TIFF_FIELDS_MAX  512u
#define TIFF_FIELD_BYTES 12u

enum { TAG_LATITUDE = 2, TAG_LONGITUDE = 4, TAG_GPS_DIRECTORY = 0x8825 };
enum { TYPE_RATIONAL = 5, TYPE_SIGNED_RATIONAL = 10 };

/* ---- Coordinates in text ---- */

static bool take_one_of(struct sl_cur *c, const char *choices)
{
    if (c->left == 0 || c->at[0] == 0 || strchr(choices, c->at[0]) == NULL)
        return false;
    (void)sl_cur_u8(c);
    return true;
}

struct number {
    unsigned digits;
    bool has_sign, has_fraction, is_zero;
};

static struct number take_number(struct sl_cur *c, const char *separators)
{
    struct number n = { .has_sign = take_one_of(c, "+-"), .is_zero = true };

    for (;; n.has_fraction = true) {
        for (; c->left > 0 && c->at[0] >= '0' && c->at[0] <= '9'; n.digits++)
            n.is_zero &= sl_cur_u8(c) == '0';
        if (n.digits == 0 || !take_one_of(c, separators))
            return n;
    }
}

/* Accepts ISO 6709, "+12.3456+065.4321", and "12.3456, 65.4321", but not "12000,15000". */
static bool is_position(struct sl_cur c)
{
    const struct number first = take_number(&c, ".");
    const bool has_comma = take_one_of(&c, ",");

    if (has_comma)
        (void)take_one_of(&c, " ");
    const struct number second = take_number(&c, ".");
    if (first.is_zero && second.is_zero)
        return false;
    return has_comma ? first.has_fraction && second.has_fraction && first.digits >= 5 &&
                           second.digits >= 5
                     : first.has_sign && second.has_sign && first.digits >= 2 && second.digits >= 2;
}

static bool is_quicktime_position(struct sl_cur c)
{
    (void)sl_cur_take(&c, 4); /* a length and a language, or a locale */
    return is_position(c);
}

static bool is_position_near(struct sl_cur c)
{
    for (unsigned i = 0; i < KEY_GAP_MAX && c.left > 0; i++, (void)sl_cur_u8(&c))
        if (is_position(c))
            return true;
    return false;
}

/* Skips what XML, JSON and PNG put between a name and its value. */
static struct number take_value(struct sl_cur c)
{
    static const char attribute[] = "\" value=";

    if (c.left >= strlen(attribute) && memcmp(c.at, attribute, strlen(attribute)) == 0)
        (void)sl_cur_take(&c, strlen(attribute));
    if (c.left > 0 && c.at[0] == 0)
        (void)sl_cur_u8(&c);
    while (take_one_of(&c, " =:>\"'"))
        continue;
    return take_number(&c, ".,;:/");
}

static bool is_angle(struct sl_cur c)
{
    return !take_value(c).is_zero;
}

/* A press kit may praise a camera's "latitude: 14.5 stops". */
static bool is_precise_angle(struct sl_cur c)
{
    const struct number n = take_value(c);

    return !n.is_zero && n.digits >= 5;
}

static bool is_nmea_fix(struct sl_cur c)
{
    return take_number(&c, ".").digits >= 6 && take_one_of(&c, ",") && take_one_of(&c, "A");
}

/* ---- Coordinates in binary tags ---- */

static uint16_t read_u16(struct sl_cur *c, bool big_endian)
{
    return big_endian ? __builtin_bswap16(sl_cur_u16(c)) : sl_cur_u16(c);
}

static uint32_t read_u32(struct sl_cur *c, bool big_endian)
{
    return big_endian ? __builtin_bswap32(sl_cur_u32(c)) : sl_cur_u32(c);
}

/* 3GPP TS 26.244: a language, the place's name, a role, the longitude and the latitude. */
static bool is_3gpp_place(struct sl_cur c)
{
    (void)sl_cur_u16(&c);
    if (sl_cur_u8(&c) != 0)
        return true;
    (void)sl_cur_u8(&c);
    return sl_cur_u64(&c) != 0;
}

/* The number of samples, then the first one's latitude and longitude in 1e-7 degrees. */
static bool is_gopro_fix(struct sl_cur c)
{
    const uint16_t samples = read_u16(&c, true);
    const int32_t latitude = (int32_t)read_u32(&c, true);

    return samples > 0 && samples <= UINT8_MAX && latitude != 0 && latitude >= -900000000 &&
           latitude <= 900000000;
}

/* Degrees, minutes and seconds, each with a denominator. */
static bool is_rational_angle(struct sl_cur c)
{
    uint32_t numerators = 0;

    for (unsigned i = 0; i < 3; i++) {
        const uint32_t numerator = sl_cur_u32(&c);
        numerators |= sl_cur_u32(&c) != 0 ? numerator : 0;
    }
    return numerators != 0;
}

/* AVCHD's tags are one byte each, in ascending order: the hemisphere, then the degrees. */
static bool is_avchd_fix(struct sl_cur c)
{
    while (c.left > 0)
        if (sl_cur_u8(&c) == 0xb1 && take_one_of(&c, "NS"))
            return memchr(c.at, 0xb2, c.left < 5 ? c.left : 5) != NULL;
    return false;
}

/* ---- Exif, which has the structure of a TIFF file ---- */

struct reader {
    const struct sl_location_search *search;
    struct sl_view chunk;
    uint64_t chunk_offset;
    bool failed;
};

/* Returns up to `len` bytes of the file. They are in the chunk, or else in `spare`. */
static struct sl_cur read_at(struct reader *r, uint64_t at, uint8_t *spare, size_t len)
{
    if (at >= r->chunk_offset && at - r->chunk_offset + len <= r->chunk.len)
        return sl_cur_over((struct sl_view){ r->chunk.at + (at - r->chunk_offset), len });
    const ssize_t got =
        r->failed ? -1 : sl_os_pread_all(r->search->os, r->search->file, spare, len, (off_t)at);
    r->failed = got < 0;
    return sl_cur_over((struct sl_view){ spare, got < 0 ? 0 : (size_t)got });
}

struct tiff_directory {
    bool has_position;
    uint32_t gps_directory; /* its offset, or 0 */
};

static struct tiff_directory read_tiff_directory(struct reader *r, uint64_t tiff, uint32_t at,
                                                 bool big_endian)
{
    uint8_t fields[2 + TIFF_FIELDS_MAX * TIFF_FIELD_BYTES], angle[24];
    struct sl_cur c = read_at(r, tiff + at, fields, sizeof fields);
    struct tiff_directory d = { 0 };

    for (unsigned left = read_u16(&c, big_endian); left > 0 && !c.failed; left--) {
        const uint16_t tag = read_u16(&c, big_endian), type = read_u16(&c, big_endian);
        const uint32_t count = read_u32(&c, big_endian), value = read_u32(&c, big_endian);
        if (type == 0 || type > UINT8_MAX)
            break;
        if (tag == TAG_GPS_DIRECTORY && count == 1)
            d.gps_directory = value;
        if ((tag == TAG_LATITUDE || tag == TAG_LONGITUDE) && count == 3 &&
            (type == TYPE_RATIONAL || type == TYPE_SIGNED_RATIONAL))
            d.has_position |= is_rational_angle(read_at(r, tiff + value, angle, sizeof angle));
    }
    return d;
}

/* In Canon's CR3 files, the first directory is the GPS directory itself. */
static bool has_exif_position(struct reader *r, uint64_t tiff)
{
    uint8_t header[8];
    struct sl_cur c = read_at(r, tiff, header, sizeof header);
    const bool big_endian = (sl_cur_u32(&c) & 0xff) == 'M';
    const uint32_t first = read_u32(&c, big_endian);

    if (tiff > 0 && first >= EXIF_BYTES_MAX)
        return false;
    const struct tiff_directory d = read_tiff_directory(r, tiff, first, big_endian);
    return d.has_position ||
           (d.gps_directory != 0 &&
            read_tiff_directory(r, tiff, d.gps_directory, big_endian).has_position);
}

/* ---- The search ---- */

#define MARKER(text, check)                                                                        \
    {                                                                                              \
        text, sizeof(text) - 1, check                                                              \
    }

static const struct marker {
    const char *bytes;
    size_t len;
    bool (*is_location)(struct sl_cur after); /* NULL: the marker begins a TIFF structure */
} MARKERS[] = {
    /* Exif in JPEG, HEIC, PNG, WebP, TIFF and raw files; Olympus and Panasonic have their own. */
    MARKER("II*\0", NULL),
    MARKER("MM\0*", NULL),
    MARKER("IIRO", NULL),
    MARKER("IIU\0", NULL),
    /* MP4 and MOV: Android's and DJI's atom, the text of any key such as Apple's, and 3GPP's. */
    MARKER("\xa9xyz", is_quicktime_position),
    MARKER("data\0\0\0\1", is_quicktime_position),
    MARKER("loci\0\0\0\0", is_3gpp_place),
    /* The same text as a tag of Matroska, Ogg, FLAC or MP3. */
    MARKER("ocation", is_position_near),
    MARKER("OCATION", is_position_near),
    /* XMP, Sony's sidecars, DJI's subtitles, and GPX or KML tracks. */
    MARKER("GPSLatitude", is_angle),
    MARKER("atitude", is_precise_angle),
    MARKER(" lat=", is_precise_angle),
    MARKER("GPS(", is_position),
    MARKER("GPS (", is_position),
    MARKER("<coordinates>", is_position_near),
    /* Positions among the frames: GoPro, Sony's XAVC, AVCHD, and dashboard cameras. */
    MARKER("GPS5l\x14", is_gopro_fix),
    MARKER("GPS9?\x20", is_gopro_fix),
    MARKER("\x85\x01\0\x01N\x85\x02\0\x18", is_rational_angle),
    MARKER("\x85\x01\0\x01S\x85\x02\0\x18", is_rational_angle),
    MARKER("\x20\x0c\x9a\x66MDPM", is_avchd_fix),
    MARKER("$GPRMC,", is_nmea_fix),
    MARKER("$GNRMC,", is_nmea_fix),
};
#define MARKER_COUNT (sizeof MARKERS / sizeof *MARKERS)

static size_t pair_index(const uint8_t *at)
{
    return (size_t)at[0] << 8 | at[1];
}

void sl_location_search_start(struct sl_location_search *search, const struct sl_os *os, int file)
{
    *search = (struct sl_location_search){ .os = os, .file = file };
    for (const struct marker *m = MARKERS; m < MARKERS + MARKER_COUNT; m++)
        for (unsigned i = 0; i < STRIDE; i++)
            search->pairs[pair_index((const uint8_t *)m->bytes + i)] |= (uint8_t)(1u << i);
}

static bool is_location_at(struct reader *r, size_t index)
{
    const uint8_t *start = r->chunk.at + index;
    const uint64_t at = r->chunk_offset + index;
    uint8_t value[VALUE_BYTES];

    for (const struct marker *m = MARKERS; m < MARKERS + MARKER_COUNT; m++)
        if (m->len <= r->chunk.len - index && memcmp(start, m->bytes, MARKER_BYTES_MIN) == 0 &&
            memcmp(start, m->bytes, m->len) == 0)
            return m->is_location != NULL
                       ? m->is_location(read_at(r, at + m->len, value, sizeof value))
                       : has_exif_position(r, at);
    return false;
}

bool sl_location_search_chunk(struct sl_location_search *search, struct sl_view chunk,
                              uint64_t offset)
{
    struct reader r = { .search = search, .chunk = chunk, .chunk_offset = offset };

    for (size_t i = STRIDE - 1; i + 2 <= chunk.len && !search->found; i += STRIDE) {
        const unsigned positions = search->pairs[pair_index(chunk.at + i)];
        for (unsigned k = 0; positions >> k != 0 && !search->found; k++) {
            search->found = (positions >> k & 1) != 0 && is_location_at(&r, i - k);
            search->offset = offset + i - k;
        }
    }
    return !r.failed;
}
