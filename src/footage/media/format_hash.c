/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the header fields that name a clip's codecs, and hashes them without interpreting them.
 * Fields that differ between the clips of one camera setting, such as bit rates, are left out.
 */
#include "media/format_hash.h"

#include <string.h>

#include "crypto/derive.h"

#define WINDOW_BYTES       16384u
#define FIELD_BYTES_MAX    4096u
#define BOXES_MAX          2048u /* in one file */
#define VISUAL_ENTRY_BYTES 78u   /* fixed fields before the boxes of a sample entry */
#define TS_PACKET_BYTES    188u
#define TS_PACKETS_MAX     32u

struct reader {
    const struct sl_os *os;
    int file;
    uint8_t window[WINDOW_BYTES];
    uint64_t window_at, window_len;
    unsigned boxes;
    uint64_t hash;
};

/* Bytes that cannot be read count as zeros. */
static uint8_t read_byte(struct reader *r, uint64_t at)
{
    if (at - r->window_at >= r->window_len) {
        memset(r->window, 0, WINDOW_BYTES);
        if (at < INT64_MAX - WINDOW_BYTES)
            (void)sl_os_pread_all(r->os, r->file, r->window, WINDOW_BYTES, (off_t)at);
        r->window_at = at;
        r->window_len = WINDOW_BYTES;
    }
    return r->window[at - r->window_at];
}

static uint64_t read_number(struct reader *r, uint64_t at, unsigned bytes)
{
    uint64_t number = 0;

    for (unsigned i = 0; i < bytes; i++)
        number = number << 8 | read_byte(r, at + i);
    return number;
}

static bool has_tag(struct reader *r, uint64_t at, const char tag[4])
{
    for (unsigned i = 0; i < 4; i++)
        if (read_byte(r, at + i) != (uint8_t)tag[i])
            return false;
    return true;
}

/* The hash is cut to 64 bits. A collision can only make an estimate wrong. */
static void hash_range(struct reader *r, uint64_t at, uint64_t bytes)
{
    uint8_t input[sizeof r->hash + FIELD_BYTES_MAX], digest[SL_SHA256_BYTES];
    size_t len = sizeof r->hash;

    memcpy(input, &r->hash, len);
    for (uint64_t i = 0; i < bytes && len < sizeof input; i++)
        input[len++] = read_byte(r, at + i);
    sl_sha256_of((struct sl_view){ input, len }, digest);
    memcpy(&r->hash, digest, sizeof r->hash);
}

/* ---- MP4 and QuickTime (ISO/IEC 14496-12) ---- */

struct range {
    uint64_t at, end;
};

/* Returns the body of the next box of this type, or an empty range. `rest` moves past it. */
static struct range take_box(struct reader *r, struct range *rest, const char type[4])
{
    while (rest->at + 8 <= rest->end && r->boxes++ < BOXES_MAX) {
        const uint64_t at = rest->at, short_size = read_number(r, at, 4);
        const uint64_t size = short_size == 1 ? read_number(r, at + 8, 8) : short_size;
        const uint64_t header_bytes = short_size == 1 ? 16 : 8;
        if (size < header_bytes || size > rest->end - at)
            break;
        rest->at += size;
        if (has_tag(r, at + 4, type))
            return (struct range){ at + header_bytes, at + size };
    }
    return (struct range){ 0 };
}

static struct range find_box(struct reader *r, struct range parent, const char type[4])
{
    return take_box(r, &parent, type);
}

static void hash_track(struct reader *r, struct range trak)
{
    /* These boxes begin with the profile and the level, and some with the colour format. */
    static const struct {
        const char *type;
        unsigned bytes;
    } SETUPS[] = { { "avcC", 4 }, { "hvcC", 19 }, { "vpcC", 7 }, { "av1C", 3 } };
    const struct range mdia = find_box(r, trak, "mdia"), hdlr = find_box(r, mdia, "hdlr");
    const bool is_video = has_tag(r, hdlr.at + 8, "vide");

    if (!is_video && !has_tag(r, hdlr.at + 8, "soun"))
        return;
    const struct range stsd = find_box(r, find_box(r, find_box(r, mdia, "minf"), "stbl"), "stsd");
    const uint64_t entry = stsd.at + 16;
    hash_range(r, entry - 4, 4);                    /* the codec */
    hash_range(r, entry + (is_video ? 24 : 16), 4); /* the size, or the channels and their bits */
    for (size_t i = 0; is_video && i < sizeof SETUPS / sizeof *SETUPS; i++) {
        const struct range setup =
            find_box(r, (struct range){ entry + VISUAL_ENTRY_BYTES, stsd.end }, SETUPS[i].type);
        hash_range(r, setup.at, setup.end > 0 ? SETUPS[i].bytes : 0);
    }
}

static void hash_movie(struct reader *r)
{
    struct range moov = find_box(r, (struct range){ 0, INT64_MAX }, "moov");

    for (struct range trak; (trak = take_box(r, &moov, "trak")).end > 0;)
        hash_track(r, trak);
}

/* ---- other containers ---- */

/* The first partition pack ends with the labels of the essence containers (SMPTE 377). */
static void hash_mxf(struct reader *r)
{
    const unsigned first = read_byte(r, 16), length_bytes = first > 0x80 ? first - 0x80 : 0;
    const uint64_t labels = 17 + length_bytes + 80;

    hash_range(r, labels, 8 + 16u * read_byte(r, labels + 3));
}

/* The programme map table lists the codecs (ISO/IEC 13818-1). AVCHD puts 4 bytes before each
 * packet. */
static void hash_transport_stream(struct reader *r, unsigned prefix)
{
    for (uint64_t i = 0; i < TS_PACKETS_MAX && r->hash == 0; i++) {
        const uint64_t at = prefix + i * (TS_PACKET_BYTES + prefix);
        const bool begins_table = read_byte(r, at) == 0x47 && (read_byte(r, at + 1) & 0x40) != 0;
        if (begins_table && read_number(r, at + 4, 2) == 2)
            hash_range(r, at + 8, read_byte(r, at + 7));
    }
}

uint64_t sl_format_hash_of(const struct sl_os *os, int clip)
{
    struct reader r = { .os = os, .file = clip };

    if (has_tag(&r, 0, "\x06\x0e\x2b\x34"))
        hash_mxf(&r);
    for (unsigned prefix = 0; prefix <= 4; prefix += 4)
        if (read_byte(&r, prefix) == 0x47 && read_byte(&r, 2 * prefix + TS_PACKET_BYTES) == 0x47)
            hash_transport_stream(&r, prefix);
    if (r.hash == 0)
        hash_movie(&r);
    return r.hash;
}
