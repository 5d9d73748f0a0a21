/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The location tags of real devices are found at every position, and their look-alikes are not.
 */
#include <stdlib.h>

#include "check.h"
#include "fuzz/memory_file.h"
#include "publish/release_location_search.h"

#define SAMPLE(text)                                                                               \
    {                                                                                              \
        (const uint8_t *)(text), sizeof(text) - 1                                                  \
    }
#define ANGLE       "\0\0\0\x0c\0\0\0\1\0\0\0\x14\0\0\0\1\0\0\0\x2c\0\0\0\1"
#define NO_ANGLE    "\0\0\0\0\0\0\0\1\0\0\0\0\0\0\0\1\0\0\0\0\0\0\0\1"
#define EXIF_START  "MM\0*\0\0\0\x08\0\1\x88\x25\0\4\0\0\0\1\0\0\0\x1a\0\0\0\0"
#define LATITUDE    "\0\1\0\2\0\5\0\0\0\3\0\0\0\x2c\0\0\0\0"
#define CHUNK_BYTES 48u
#define OVERLAP     32u

/* The chunks are small, so that every tag reaches beyond its chunk. */
static bool is_found(struct sl_view tag, size_t at)
{
    static struct sl_location_search search;
    uint8_t bytes[256] = { 0 };
    struct memory_file file = { { bytes, at + tag.len }, at + tag.len };
    const struct sl_os os = memory_file_os(&file);

    memcpy(bytes + at, tag.at, tag.len);
    sl_location_search_start(&search, &os, 0);
    for (size_t offset = 0; offset < file.bytes; offset += CHUNK_BYTES - OVERLAP) {
        const struct sl_view chunk = { bytes + offset,
                                       bytes_within(file.bytes, offset, CHUNK_BYTES) };
        CHECK(sl_location_search_chunk(&search, chunk, offset));
    }
    return search.found;
}

static void check_all(const struct sl_view *tags, size_t count, bool expected)
{
    for (size_t i = 0; i < count; i++)
        for (size_t at = 0; at < CHUNK_BYTES; at++)
            CHECK_EQ(is_found(tags[i], at) == expected ? count : i, count);
}

/* RELEASE-2 */
static void location_search__finds_each_kind_of_tag(void)
{
    static const struct sl_view tags[] = {
        SAMPLE(EXIF_START LATITUDE ANGLE),
        SAMPLE("CMT4II*\0\x08\0\0\0\1\0\2\0\5\0\3\0\0\0\x1a\0\0\0\0\0\0\0" ANGLE),
        SAMPLE("\xa9xyz\0\x12\x15\xc7+12.3456-065.4321/"),
        SAMPLE("data\0\0\0\1\0\0\0\0-12.3456+065.4321+012.000/"),
        SAMPLE("loci\0\0\0\0\x15\xc7\0\0\0\x41\x6e\x9e\0\x0c\x58\x79"),
        SAMPLE("LOCATION\x44\x7a\x83\x65ng\x44\x87\x92+12.3456+065.4321/"),
        SAMPLE("location=12.3456, 65.4321"),
        SAMPLE("<exif:GPSLatitude>5,0.0N<"),
        SAMPLE("drone-dji:GpsLatitude=\"+12.345600\""),
        SAMPLE("[latitude: -12.345600] [longitude: 65.432100]"),
        SAMPLE("<Item name=\"Latitude\" value=\"12:20:44.160\"/>"),
        SAMPLE("<trkpt lat=\"12.3456\""),
        SAMPLE("GPS (65.4321, 12.3456, 19)"),
        SAMPLE("GPS5l\x14\0\x12\x07\x5b\xca\0\x27\0\0\0"),
        SAMPLE("\x85\x01\0\x01N\x85\x02\0\x18" ANGLE),
        SAMPLE("\x20\x0c\x9a\x66MDPM\2\xb1S\0\0\0\xb2\0\x0c\0\1"),
        SAMPLE("$GPRMC,101500.00,A,1220.736,N"),
    };

    check_all(tags, sizeof tags / sizeof *tags, true);
}

static void location_search__ignores_chance_prose_and_empty_tags(void)
{
    static const struct sl_view tags[] = {
        SAMPLE(EXIF_START LATITUDE NO_ANGLE),
        SAMPLE(EXIF_START "\0\1\0\0\0\1\0\0\0\4\2\3\0\0"), /* only the version */
        SAMPLE(EXIF_START),
        SAMPLE("\xa9xyz\x83\x11\xfe\x07+1\x99"),
        SAMPLE("\xa9xyz\0\x12\x15\xc7+00.0000+000.0000/"),
        SAMPLE("loci\0\0\0\0\x15\xc7\0\0\0\0\0\0\0\0\0\0"),
        SAMPLE("+12.3456+065.4321/"), /* dark pixels of uncompressed video */
        SAMPLE("1,On location,12000,15000"),
        SAMPLE("a secret location.\n\n120\n00:10:02,500 --> 00:10:04,000"),
        SAMPLE("at this latitude\n\n10:02.500 --> 10:04.000"),
        SAMPLE("Exposure latitude: 14.5 stops"),
        SAMPLE("exif:GPSLatitude=\"0,0.0N\" exif:GPSLatitudeRef=\"N\""),
        SAMPLE("[latitude: 0.000000]"),
        SAMPLE("GPS5l\x14\0\x12\0\0\0\0\0\0\0\0"),
        SAMPLE("\x20\x0c\x9a\x66MDPM\1\x18\2\x20\x24\3"),
        SAMPLE("$GPRMC,101500.00,V,,"),
    };

    check_all(tags, sizeof tags / sizeof *tags, false);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(location_search__finds_each_kind_of_tag),
        CASE(location_search__ignores_chance_prose_and_empty_tags),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
