/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the first timecode and the duration in a clip's headers. The clip is untrusted: only
 * numbers are read, and every loop has a fixed limit.
 */
#include "media/time_span.h"

#include <stdlib.h>
#include <string.h>

#define DAY_SECONDS      86400u
#define BOXES_MAX        64u /* in one parent */
#define MXF_HEADER_BYTES (256u << 10)

static const struct sl_time_span UNKNOWN = { 0 };

struct range {
    uint64_t at, end;
};

static bool read_in(const struct sl_time_span_file *f, struct range r, uint64_t offset,
                    size_t count, uint8_t *to)
{
    return offset + count <= r.end - r.at && f->read(f->ctx, r.at + offset, count, to);
}

static uint64_t big_endian(const uint8_t *at, size_t count)
{
    uint64_t number = 0;

    for (size_t i = 0; i < count; i++)
        number = number << 8 | at[i];
    return number;
}

/* Some files state the largest number for a duration that they do not know. */
static struct sl_time_span make_span(uint64_t start_s, uint64_t ticks, uint64_t ticks_per_second)
{
    if (ticks == 0 || ticks_per_second == 0 || ticks / ticks_per_second >= DAY_SECONDS)
        return UNKNOWN;
    return (struct sl_time_span){ .start_s = (uint32_t)(start_s % DAY_SECONDS),
                                  .duration_s = (uint32_t)((ticks - 1) / ticks_per_second + 1) };
}

/* Drop-frame timecode skips some numbers in each minute, and so keeps up with the clock. */
static uint64_t seconds_of_frame(uint64_t frame, uint64_t rate, bool drops)
{
    return drops && rate % 30 == 0 ? frame * 1001 / (1000 * rate) : frame / rate;
}

/* ---- MP4 and MOV ---- */

/* Returns the body of the next box of this type, and moves `rest` past it. It is empty if there is
 * none. */
static struct range next_box(const struct sl_time_span_file *f, struct range *rest,
                             const char *type)
{
    uint8_t head[16];

    for (unsigned i = 0; i < BOXES_MAX && read_in(f, *rest, 0, 8, head); i++) {
        uint64_t size = big_endian(head, 4), head_bytes = 8;
        if (size == 1 && read_in(f, *rest, 8, 8, head + 8)) {
            size = big_endian(head + 8, 8);
            head_bytes = 16;
        }
        if (size < head_bytes || size > rest->end - rest->at)
            break;
        const struct range body = { rest->at + head_bytes, rest->at + size };
        rest->at = body.end;
        if (memcmp(head + 4, type, 4) == 0)
            return body;
    }
    return (struct range){ 0 };
}

static struct range find_box(const struct sl_time_span_file *f, struct range parent,
                             const char *type)
{
    return next_box(f, &parent, type);
}

static bool read_first_sample(const struct sl_time_span_file *f, struct range tables, size_t count,
                              uint8_t *to)
{
    const struct range wide = find_box(f, tables, "co64");
    const size_t width = wide.end > 0 ? 8 : 4;
    uint8_t table[16];

    if (!read_in(f, wide.end > 0 ? wide : find_box(f, tables, "stco"), 0, 8 + width, table))
        return false;
    const uint64_t at = big_endian(table + 8, width);
    return big_endian(table + 4, 4) > 0 && at < f->bytes &&
           read_in(f, (struct range){ at, f->bytes }, 0, count, to);
}

static bool read_track_start(const struct sl_time_span_file *f, struct range track, uint64_t *ret)
{
    const struct range tables =
        find_box(f, find_box(f, find_box(f, track, "mdia"), "minf"), "stbl");
    const struct range formats = find_box(f, tables, "stsd");
    uint8_t type[4], format[13], sample[16];

    if (!read_in(f, formats, 12, sizeof type, type))
        return false;
    /* Sony's metadata track has hours, minutes and seconds in each sample. */
    if (memcmp(type, "rtmd", 4) == 0 && read_first_sample(f, tables, 16, sample)) {
        *ret = 3600u * sample[13] + 60u * sample[14] + sample[15];
        return sample[13] < 24 && sample[14] < 60 && sample[15] < 60;
    }
    if (memcmp(type, "tmcd", 4) != 0 || !read_in(f, formats, 28, sizeof format, format) ||
        !read_first_sample(f, tables, 4, sample))
        return false;
    const uint64_t scale = big_endian(format + 4, 4), step = big_endian(format + 8, 4);
    if (step == 0 || format[12] == 0)
        return false;
    /* A GoPro states 29 for 29.97, and counts 30. Other cameras state and count 30 for 60. */
    const uint64_t rate = format[12] == scale / step ? (scale + step / 2) / step : format[12];
    *ret = seconds_of_frame(big_endian(sample, 4), rate, (format[3] & 1) != 0);
    return true;
}

static struct sl_time_span read_movie(const struct sl_time_span_file *f)
{
    struct range movie = find_box(f, (struct range){ 0, f->bytes }, "moov");
    uint8_t times[32];
    uint64_t start_s = 0;

    /* The header of a movie in fragments has the duration of only the first one. */
    if (!read_in(f, find_box(f, movie, "mvhd"), 0, sizeof times, times) ||
        find_box(f, movie, "mvex").end > 0)
        return UNKNOWN;
    for (unsigned i = 0; i < BOXES_MAX; i++)
        if (read_track_start(f, next_box(f, &movie, "trak"), &start_s))
            return times[0] == 1
                       ? make_span(start_s, big_endian(times + 24, 8), big_endian(times + 20, 4))
                       : make_span(start_s, big_endian(times + 16, 4), big_endian(times + 12, 4));
    return UNKNOWN;
}

/* ---- MXF (SMPTE 377) ---- */

/* `c` is at the length that follows the component's key. */
static struct sl_time_span parse_timecode_component(struct sl_cur c)
{
    enum { DURATION = 0x0202, START = 0x1501, RATE = 0x1502, DROPS = 0x1503 };
    const uint8_t first = sl_cur_u8(&c);
    const struct sl_view length = sl_cur_take(&c, first < 0x80 ? 0 : first & 0x0f);
    struct sl_cur set =
        sl_cur_part(&c, first < 0x80 ? first : (uint16_t)big_endian(length.at, length.len));
    uint64_t duration = 0, start = 0, rate = 0, drops = 0;

    while (set.left > 0 && !set.failed) {
        const uint16_t tag = __builtin_bswap16(sl_cur_u16(&set));
        const struct sl_view value = sl_cur_take(&set, __builtin_bswap16(sl_cur_u16(&set)));
        const uint64_t number = big_endian(value.at, value.len);
        duration = tag == DURATION ? number : duration;
        start = tag == START ? number : start;
        rate = tag == RATE ? number : rate;
        drops = tag == DROPS ? number : drops;
    }
    return rate == 0 || set.failed
               ? UNKNOWN
               : make_span(seconds_of_frame(start, rate, drops != 0), duration, rate);
}

/* Each package has a timecode. If they differ, nobody knows which one an editing program took. */
static struct sl_time_span find_timecode_components(struct sl_view header)
{
    static const uint8_t KEY[] = { 6, 14, 0x2b, 0x34, 2, 0x53, 1, 1, 13, 1, 1, 1, 1, 1, 0x14, 0 };
    struct sl_time_span found = UNKNOWN;

    for (const uint8_t *at; (at = memmem(header.at, header.len, KEY, sizeof KEY)) != NULL;) {
        at += sizeof KEY;
        header = (struct sl_view){ at, header.len - (size_t)(at - header.at) };
        const struct sl_time_span one = parse_timecode_component(sl_cur_over(header));
        if (one.duration_s > 0 && found.duration_s > 0 && one.start_s != found.start_s)
            return UNKNOWN;
        if (one.duration_s > found.duration_s)
            found = one;
    }
    return found;
}

static struct sl_time_span read_mxf(const struct sl_time_span_file *f)
{
    const size_t count = f->bytes < MXF_HEADER_BYTES ? (size_t)f->bytes : MXF_HEADER_BYTES;
    uint8_t *header = malloc(count);
    struct sl_time_span found = UNKNOWN;

    if (header != NULL && f->read(f->ctx, 0, count, header))
        found = find_timecode_components((struct sl_view){ header, count });
    free(header);
    return found;
}

/* ---- Broadcast WAV (EBU Tech 3285) ---- */

static struct sl_time_span read_wave(const struct sl_time_span_file *f)
{
    enum { TIME_REFERENCE_OFFSET = 338 };
    struct range rest = { 12, f->bytes };
    uint64_t samples = 0, rate = 0, bytes_per_second = 0;
    uint8_t head[8], field[8];

    for (unsigned i = 0; i < BOXES_MAX && read_in(f, rest, 0, sizeof head, head); i++) {
        struct sl_cur size = sl_cur_over((struct sl_view){ head + 4, 4 });
        struct sl_cur c = sl_cur_over((struct sl_view){ field, sizeof field });
        const uint64_t padded = ((uint64_t)sl_cur_u32(&size) + 1) / 2 * 2;
        if (padded > rest.end - rest.at - sizeof head)
            break;
        const struct range body = { rest.at + sizeof head, rest.at + sizeof head + padded };
        if (memcmp(head, "fmt ", 4) == 0 && read_in(f, body, 4, sizeof field, field)) {
            rate = sl_cur_u32(&c);
            bytes_per_second = sl_cur_u32(&c);
        } else if (memcmp(head, "bext", 4) == 0 &&
                   read_in(f, body, TIME_REFERENCE_OFFSET, sizeof field, field)) {
            samples = sl_cur_u64(&c);
        }
        rest.at = body.end;
    }
    if (samples == 0 || rate == 0)
        return UNKNOWN;
    struct sl_time_span span = make_span(samples / rate, f->bytes, bytes_per_second);
    span.is_elapsed = true;
    return span;
}

struct sl_time_span sl_time_span_read(const struct sl_time_span_file *file)
{
    uint8_t head[12];

    if (!read_in(file, (struct range){ 0, file->bytes }, 0, sizeof head, head))
        return UNKNOWN;
    if (memcmp(head + 8, "WAVE", 4) == 0)
        return read_wave(file);
    return memcmp(head, "\x06\x0e\x2b\x34", 4) == 0 ? read_mxf(file) : read_movie(file);
}
