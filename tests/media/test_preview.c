/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is believed of a picture that comes out of the cage, and of what a recorder's file says.
 * Real clips are looked into by tests/story/59-report.sh.
 */
#include "base/own.h"
#include "check.h"
#include "media/preview.h"
#include "media/take.h"

#define V(text) ((struct sl_view){ (const uint8_t *)(text), sizeof(text) - 1 })

#define BEGIN  "\xff\xd8"
#define NOTES  "\xff\xe1\x00\x05GPS\xff\xfe\x00\x06name"
#define TABLES "\xff\xdb\x00\x03q\xff\xc4\x00\x03h"
#define FRAME  "\xff\xc0\x00\x07\x08\x00\xb4\x01\x40"
#define SCAN   "\xff\xda\x00\x03sxy\xff\x00z"
#define END    "\xff\xd9"

static void still__keeps_the_picture_and_no_notes(void)
{
    const struct sl_view want = V(BEGIN TABLES FRAME SCAN END);
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_THUMBNAIL_BYTES_MAX);

    CHECK_EQ(sl_preview_sanitize_jpeg(V(BEGIN NOTES TABLES FRAME SCAN END), &out, NULL), SL_OK);
    CHECK(out.len == want.len && memcmp(out.at, want.at, want.len) == 0);
}

static void still__refuses_all_else(void)
{
    const struct sl_view whole = V(BEGIN NOTES TABLES FRAME SCAN END);
    const struct sl_view others[] = {
        V("<svg onload=x>"),
        V(BEGIN TABLES FRAME SCAN END "behind it"),
        V(BEGIN TABLES FRAME SCAN SCAN END),
        V(BEGIN TABLES FRAME FRAME SCAN END),
        V(BEGIN TABLES SCAN END),
        V(BEGIN TABLES "\xff\xc0\x00\x07\x08\x00\xb5\x01\x40" SCAN END), /* too high */
        V(BEGIN TABLES "\xff\xc0\x00\x07\x08\x00\xb4\x01\x41" SCAN END), /* too wide */
        V(BEGIN TABLES "\xff\xc2\x00\x07\x08\x00\xb4\x01\x40" SCAN END), /* progressive */
        V(BEGIN "\xff\xdb\x00\x01" FRAME SCAN END),
    };
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_THUMBNAIL_BYTES_MAX);

    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        CHECK_EQ(sl_preview_sanitize_jpeg(others[i], &out, NULL), SL_E_BROKEN);
    for (size_t len = 0; len < whole.len; len++)
        CHECK_EQ(sl_preview_sanitize_jpeg((struct sl_view){ whole.at, len }, &out, NULL),
                 SL_E_BROKEN);
    CHECK_EQ(out.len, 0);
}

static void sound__begins_at_the_recorders_timecode(void)
{
    struct sl_wave_chunks take = { .ixml = V("<TIMECODE_RATE>24000/1001</TIMECODE_RATE>"
                                             "<TIMESTAMP_SAMPLES_SINCE_MIDNIGHT_LO>2190940753<") };
    char start[SL_MEDIA_NAME_BYTES];

    sl_wave_format_start(&take, start);
    CHECK(start[0] == '\0');
    take.format = (struct sl_view){ (const uint8_t *)"\1\0\1\0\x80\xbb\0\0", 8 }; /* 48000 Hz */
    sl_wave_format_start(&take, start);
    CHECK(strcmp(start, "12:39:59") == 0);
}

static void a_wav_file__is_rf64_from_4_gib(void)
{
    const struct sl_take take = {
        .sample_rate = 48000, .channels = 8, .bits = 32, .samples = 1u << 27
    };
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(200);
    uint64_t bytes = 0;

    CHECK_EQ(sl_take_wav_header(&take, &header, &bytes, NULL), SL_OK);
    CHECK(bytes == header.len + (UINT64_C(1) << 32) && sl_take_is_our_wav(sl_buf_view(&header)));
    struct sl_cur c = sl_cur_over(sl_buf_view(&header));
    CHECK(sl_view_is(sl_cur_take(&c, 16), "RF64\xff\xff\xff\xffWAVEds64"));
    CHECK_EQ(sl_cur_u32(&c), 28);
    CHECK(sl_cur_u64(&c) == bytes - 8);
    CHECK(sl_cur_u64(&c) == UINT64_C(1) << 32);
    CHECK(sl_cur_u64(&c) == take.samples);
}

#define LABEL "Safelight proxy of lower quality - not the original recording."
#define NOTE  "<NOTE>" LABEL "</NOTE>"

static void the_label__joins_the_recorders_note(void)
{
    static const char *const pairs[][2] = {
        { "<BWFXML><NOTE>wind</NOTE></BWFXML>", "<BWFXML><NOTE>" LABEL " wind</NOTE></BWFXML>" },
        { "<BWFXML><A/><NOTE /></BWFXML>", "<BWFXML><A/>" NOTE "</BWFXML>" },
        { "<?xml?><BWFXML a='b'><!-- > <NOTE> --><NOTES/><U><NOTE>x</NOTE></U><CUT",
          "<?xml?><BWFXML a='b'>" NOTE "<!-- > <NOTE> --><NOTES/><U><NOTE>x</NOTE></U><CUT" },
        { "   ", "<?xml version=\"1.0\" encoding=\"UTF-8\"?><BWFXML>" NOTE "</BWFXML>" },
        { "<other/>", "<other/>" },
    };

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        SL_AUTO_CLEAR(take) take = { .ixml = sl_buf_upto(200) };
        const size_t len = strlen(pairs[i][1]);
        CHECK_EQ(sl_buf_put(&take.ixml, sl_view_of(pairs[i][0]), NULL), SL_OK);
        CHECK_EQ(sl_take_label_as_proxy(&take, NULL), SL_OK);
        CHECK(take.ixml.len == len + len % 2 && memcmp(take.ixml.at, pairs[i][1], len) == 0);
    }
}

static void the_label__keeps_the_time_and_the_coding_history(void)
{
    static const char history[] = "A=PCM\r\nA=PCM,F=48000,W=24,M=mono,T=" LABEL "\r\n";
    SL_AUTO_CLEAR(take) take = { 48000, 1, 24, 0, sl_buf_upto(1000), sl_buf_upto(100) };

    CHECK_EQ(sl_buf_put(&take.ixml, sl_view_of("<TIMESTAMP_SAMPLES_SINCE_MIDNIGHT_LO>77<"), NULL),
             SL_OK);
    CHECK_EQ(sl_take_label_as_proxy(&take, NULL), SL_OK);
    CHECK(take.bext.len > 610 && take.bext.at[338] == 77);
    take.bext.at[607] = '\0'; /* The history is now "A=PCM", with padding but no line end. */
    take.bext.at[338] = 78;
    CHECK_EQ(sl_take_label_as_proxy(&take, NULL), SL_OK);
    CHECK(take.bext.len >= 602 + strlen(history) && take.bext.at[338] == 78);
    CHECK(memcmp(take.bext.at + 602, history, strlen(history)) == 0);
}

/* A raw format in a container that ffmpeg knows is no "sound only". */
static void film__that_nothing_knows_is_told(void)
{
    struct sl_media_info l;

    sl_media_parse_probe_output(
        V("index=0\ncodec_name=unknown\ncodec_type=video\nwidth=6144\nheight=3456\n"
          "index=1\ncodec_name=pcm_s24le\ncodec_type=audio\n"),
        &l);
    CHECK(!l.has_video && l.has_unknown_video && l.audio_tracks == 1);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(still__keeps_the_picture_and_no_notes),
        CASE(still__refuses_all_else),
        CASE(sound__begins_at_the_recorders_timecode),
        CASE(a_wav_file__is_rf64_from_4_gib),
        CASE(the_label__joins_the_recorders_note),
        CASE(the_label__keeps_the_time_and_the_coding_history),
        CASE(film__that_nothing_knows_is_told),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
