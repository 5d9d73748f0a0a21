/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts a recorder's count of samples since midnight to its timecode. At 23.976 or 29.97 frames
 * per second, timecode runs 0.1 % slower than the clock, unless it drops frames. Only numbers are
 * taken from the file, and no XML parser runs.
 */
#include "media/wave.h"

#include <stdio.h>
#include <string.h>

#include "base/own.h"
#include "media/headers.h"

#define CHUNKS_MAX        256u
#define DESCRIPTION_BYTES 256u /* the first field of the chunk "bext" */
#define ORIGIN_BYTES      82u  /* its fields between the description and the count of samples */
/* These two limits keep the arithmetic within 64 bits. */
#define SAMPLES_MAX       (UINT64_C(1) << 40)
#define FRAME_RATE_MAX    1000u
#define DEFAULT_RATE      25u /* for a timecode track that counts the clock's seconds */

struct timecode_rate {
    uint64_t frames; /* in a second of timecode; 0: unknown */
    bool is_slow;    /* such a second lasts 1.001 seconds */
    bool drops;
};

static bool skip_one_of(struct sl_cur *c, const char *set)
{
    return c->left > 0 && c->at[0] != '\0' && strchr(set, c->at[0]) != NULL && sl_cur_u8(c) != 0;
}

/* Returns an empty cursor if the text lacks the label. */
static struct sl_cur text_after(struct sl_view text, const char *label)
{
    const uint8_t *at = text.len > 0 ? memmem(text.at, text.len, label, strlen(label)) : NULL;

    if (at == NULL)
        return sl_cur_over(sl_view_of(""));
    struct sl_cur c = sl_cur_over(text);
    (void)sl_cur_take(&c, (size_t)(at - text.at) + strlen(label));
    while (skip_one_of(&c, " \t\r\n"))
        continue;
    return c;
}

static bool is_at_digit(const struct sl_cur *c)
{
    return c->left > 0 && c->at[0] >= '0' && c->at[0] <= '9';
}

/* Returns 0 if there is no number, or if it has more than 32 bits. */
static uint64_t read_number(struct sl_cur *c)
{
    uint64_t number = 0;

    while (is_at_digit(c) && number <= UINT32_MAX)
        number = number * 10 + (uint64_t)(sl_cur_u8(c) - '0');
    return number <= UINT32_MAX ? number : 0;
}

static uint64_t number_after(struct sl_view text, const char *label)
{
    struct sl_cur c = text_after(text, label);

    return read_number(&c);
}

/* Parses "30000/1001", "25.000ND" or "029.970-DF". */
static struct timecode_rate parse_rate(struct sl_cur c)
{
    uint64_t thousandths = read_number(&c) * 1000;

    if (skip_one_of(&c, "/")) {
        const uint64_t divisor = read_number(&c);
        thousandths = divisor > 0 ? thousandths / divisor : 0;
    } else if (skip_one_of(&c, ".")) {
        for (uint64_t weight = 100; is_at_digit(&c); weight /= 10)
            thousandths += weight * (uint64_t)(sl_cur_u8(&c) - '0');
    }
    (void)skip_one_of(&c, "- ");
    const uint64_t frames = (thousandths + 500) / 1000;
    return (struct timecode_rate){ .frames = frames <= FRAME_RATE_MAX ? frames : 0,
                                   .is_slow = thousandths < frames * 1000,
                                   .drops = skip_one_of(&c, "Dd") };
}

/* Older recorders have the rate only in the description. Without any, the clock's seconds count. */
static struct timecode_rate find_rate(struct sl_view ixml, struct sl_view description)
{
    const struct timecode_rate described = parse_rate(text_after(description, "SPEED="));
    struct timecode_rate rate = parse_rate(text_after(ixml, "<TIMECODE_RATE>"));
    struct sl_cur flag = text_after(ixml, "<TIMECODE_FLAG>");

    if (rate.frames == 0)
        rate = described;
    rate.drops = flag.left > 0 ? skip_one_of(&flag, "Dd") : rate.drops || described.drops;
    return rate.frames > 0 ? rate : (struct timecode_rate){ .frames = 1 };
}

/* Drop-frame timecode skips the first numbers of each minute, except of every tenth. */
static uint64_t timecode_seconds(uint64_t frame, struct timecode_rate rate)
{
    const uint64_t skipped = rate.drops && rate.frames % 30 == 0 ? rate.frames / 15 : 0;
    const uint64_t ten_minutes = 600 * rate.frames - 9 * skipped, rest = frame % ten_minutes;
    const uint64_t minutes = rest > skipped ? (rest - skipped) / (60 * rate.frames - skipped) : 0;

    return (frame + skipped * (9 * (frame / ten_minutes) + minutes)) / rate.frames;
}

/* A frame can begin in the middle of a sample, so the sample's end decides. */
static uint64_t find_frame(uint64_t samples, uint64_t sample_rate, struct timecode_rate rate)
{
    return ((samples + 1) * rate.frames * 1000 - 1) / (sample_rate * (rate.is_slow ? 1001 : 1000));
}

/* A timecode track stores its frame rate in one byte. */
static struct sl_media_timecode make_track_timecode(uint64_t samples, uint64_t sample_rate,
                                                    struct timecode_rate rate)
{
    if (rate.frames == 1 || rate.frames > UINT8_MAX)
        rate = (struct timecode_rate){ .frames = DEFAULT_RATE };
    const bool drops = rate.drops && rate.frames % 30 == 0;
    const uint64_t day = 144 * (600 * rate.frames - (drops ? 9 * (rate.frames / 15) : 0));

    return (struct sl_media_timecode){ .first_frame =
                                           (uint32_t)(find_frame(samples, sample_rate, rate) % day),
                                       .rate = (uint8_t)rate.frames,
                                       .is_slow = rate.is_slow,
                                       .drops = drops };
}

uint64_t sl_wave_read_time_reference(const struct sl_wave_chunks *chunks)
{
    struct sl_cur bext = sl_cur_over(chunks->bext);

    (void)sl_cur_take(&bext, DESCRIPTION_BYTES + ORIGIN_BYTES);
    const uint64_t samples = sl_cur_u64(&bext);
    if (samples != 0)
        return samples;
    return number_after(chunks->ixml, "<TIMESTAMP_SAMPLES_SINCE_MIDNIGHT_HI>") << 32 |
           number_after(chunks->ixml, "<TIMESTAMP_SAMPLES_SINCE_MIDNIGHT_LO>");
}

static uint64_t find_start(const struct sl_wave_chunks *chunks, char ret[SL_MEDIA_NAME_BYTES],
                           struct sl_media_timecode *timecode)
{
    struct sl_cur format = sl_cur_over(chunks->format), bext = sl_cur_over(chunks->bext);
    const struct timecode_rate rate =
        find_rate(chunks->ixml, sl_cur_take(&bext, DESCRIPTION_BYTES));
    const uint64_t samples = sl_wave_read_time_reference(chunks);

    (void)sl_cur_take(&bext, ORIGIN_BYTES + sizeof samples);
    /* A pulled recording may count at 48048 Hz, and play at 48000 Hz. */
    uint64_t sample_rate = number_after(chunks->ixml, "<TIMESTAMP_SAMPLE_RATE>");
    (void)sl_cur_take(&format, 4);
    if (sample_rate == 0)
        sample_rate = sl_cur_u32(&format);
    ret[0] = '\0';
    *timecode = (struct sl_media_timecode){ 0 };
    if (sample_rate == 0 || samples > SAMPLES_MAX || (samples == 0 && bext.failed))
        return 0;
    *timecode = make_track_timecode(samples, sample_rate, rate);
    const uint64_t frame = find_frame(samples, sample_rate, rate);
    const unsigned s = (unsigned)(timecode_seconds(frame, rate) % 86400);
    (void)snprintf(ret, SL_MEDIA_NAME_BYTES, "%02u:%02u:%02u", s / 3600, s / 60 % 60, s % 60);
    return samples * SL_MEDIA_PROXY_SAMPLE_RATE / sample_rate;
}

uint64_t sl_wave_format_start(const struct sl_wave_chunks *chunks, char ret[SL_MEDIA_NAME_BYTES])
{
    struct sl_media_timecode unused;

    return find_start(chunks, ret, &unused);
}

sl_rc sl_wave_put_number(struct sl_buf *out, uint64_t number, size_t bytes, struct sl_err *err)
{
    uint8_t digits[sizeof number];

    for (size_t i = 0; i < sizeof digits; i++)
        digits[i] = (uint8_t)(number >> 8 * i);
    return sl_buf_put(out, (struct sl_view){ digits, bytes }, err);
}

void sl_wave_file_clear(struct sl_wave_file *wave)
{
    sl_buf_clear(&wave->format);
    sl_buf_clear(&wave->bext);
    sl_buf_clear(&wave->ixml);
}

sl_rc sl_wave_read_chunks(const struct sl_os *os, int file, struct sl_wave_file *ret,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) head = sl_buf_upto(24);
    uint64_t at = 12, rf64_data_bytes = 0;

    *ret = (struct sl_wave_file){ .format = sl_buf_upto(SL_WAVE_CHUNK_BYTES_MAX),
                                  .bext = sl_buf_upto(SL_WAVE_CHUNK_BYTES_MAX),
                                  .ixml = sl_buf_upto(SL_WAVE_CHUNK_BYTES_MAX) };
    SL_TRY(media_read_range(os, file, 8, 4, &head, err));
    const bool is_wave = sl_view_is(sl_buf_view(&head), "WAVE");
    for (unsigned count = 0; is_wave && count < CHUNKS_MAX; count++) {
        head.len = 0;
        SL_TRY(media_read_range(os, file, at, head.limit, &head, err));
        struct sl_cur c = sl_cur_over(sl_buf_view(&head));
        const struct sl_view type = sl_cur_take(&c, 4);
        uint64_t size = sl_cur_u32(&c);
        if (sl_view_is(type, "ds64")) {
            (void)sl_cur_u64(&c);
            rf64_data_bytes = sl_cur_u64(&c);
        } else if (sl_view_is(type, "data") && rf64_data_bytes > 0) {
            size = rf64_data_bytes;
        }
        if (c.failed || size > INT64_MAX / CHUNKS_MAX)
            break;
        if (sl_view_is(type, "data"))
            ret->data_bytes = size;
        struct sl_buf *body = sl_view_is(type, "fmt ")   ? &ret->format
                              : sl_view_is(type, "bext") ? &ret->bext
                              : sl_view_is(type, "iXML") ? &ret->ixml
                                                         : NULL;
        if (body != NULL && body->len == 0)
            SL_TRY(media_read_range(os, file, at + 8, size < body->limit ? size : body->limit, body,
                                    err));
        at += 8 + size + size % 2;
    }
    return SL_OK;
}

sl_rc sl_wave_read_start(const struct sl_os *os, int file, struct sl_media_info *info,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(wave_file) wave = { 0 };

    SL_TRY(sl_wave_read_chunks(os, file, &wave, err));
    const struct sl_wave_chunks chunks = { sl_buf_view(&wave.format), sl_buf_view(&wave.bext),
                                           sl_buf_view(&wave.ixml) };
    info->time_reference = find_start(&chunks, info->audio_start, &info->take_start);
    return SL_OK;
}
