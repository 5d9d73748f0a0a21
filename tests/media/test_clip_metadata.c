/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What ffprobe tells of a clip, which may be a stranger's: words that are none are left out.
 */
#include "check.h"
#include "media/media.h"

static struct sl_media_info read_it(const char *told)
{
    struct sl_media_info look;

    sl_media_parse_probe_output(sl_view_of(told), &look);
    return look;
}

static void told__is_the_first_film_and_all_sound(void)
{
    struct sl_media_info l = read_it(
        "index=0\ncodec_name=mjpeg\ncodec_type=video\nwidth=9\nheight=9\n"
        "DISPOSITION:attached_pic=1\n"
        "index=1\ncodec_name=h264\ncodec_type=video\nwidth=1920\nheight=1080\nnb_frames=250\n"
        "DISPOSITION:attached_pic=0\nTAG:timecode=01:00:00;02\n"
        "index=2\ncodec_name=aac\ncodec_type=audio\nindex=3\ncodec_type=audio\n"
        "duration=10.010000\n");

    CHECK(l.has_video && strcmp(l.codec, "h264") == 0);
    CHECK_EQ(l.width, 1920);
    CHECK_EQ(l.frames, 250);
    CHECK_EQ(l.audio_tracks, 2);
    CHECK_EQ(l.duration_ms, 10010);
    CHECK(strcmp(l.timecode, "01:00:00;02") == 0);
}

static void told__counts_pictures_by_their_ticks(void)
{
    struct sl_media_info l =
        read_it("index=0\ncodec_name=mpeg2video\ncodec_type=video\nwidth=9\nheight=9\n"
                "r_frame_rate=30000/1001\ntime_base=1001/30000\nduration_ts=77\nnb_frames=N/A\n");

    CHECK_EQ(l.frames, 77);
    l = read_it("index=0\ncodec_name=h264\ncodec_type=video\nwidth=9\nheight=9\n"
                "r_frame_rate=25/1\ntime_base=1/90000\nduration_ts=360000\nnb_frames=N/A\n");
    CHECK_EQ(l.frames, 0);
}

static void told__twice_counts_once(void)
{
    struct sl_media_info l =
        read_it("index=0\ncodec_name=h264\ncodec_type=video\nwidth=9\nheight=9\nfield_order=tt\n"
                "nb_read_packets=26\nindex=1\ncodec_type=audio\n\n"
                "index=0\ncodec_name=h264\ncodec_type=video\nindex=1\ncodec_type=audio\n");

    CHECK_EQ(l.audio_tracks, 1);
    CHECK_EQ(l.frames, 26);
    CHECK(l.interlaced);
}

static void told__has_no_word_that_ffmpeg_would_obey(void)
{
    static const char *const bad[] = { "01:00:00:",   "01:00:00:00000", "-i /etc/passwd",
                                       "aa:bb:cc:dd", "01;00:00:00",    "01:00:00:0\x1b" };
    char told[80];

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        (void)snprintf(told, sizeof told, "TAG:timecode=%s\n", bad[i]);
        CHECK(read_it(told).timecode[0] == '\0');
    }
}

static void told__nothing_is_no_film(void)
{
    CHECK(!read_it("").has_video);
    CHECK(!read_it("index=0\ncodec_name=unknown\ncodec_type=video\nwidth=9\nheight=9\n").has_video);
    CHECK(!read_it("index=0\ncodec_name=h264\ncodec_type=video\nwidth=0\nheight=9\n").has_video);
}

static void avchd__gets_a_warning_about_its_timecode(void)
{
    struct sl_media_info l = read_it("index=0\ncodec_name=h264\ncodec_tag_string=HDMV\n");

    CHECK(sl_media_proxy_omission_text(&l) != NULL);
    l = read_it("index=0\ncodec_name=h264\ncodec_tag_string=avc1\n");
    CHECK(sl_media_proxy_omission_text(&l) == NULL);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(told__is_the_first_film_and_all_sound),
        CASE(told__counts_pictures_by_their_ticks),
        CASE(told__twice_counts_once),
        CASE(told__has_no_word_that_ffmpeg_would_obey),
        CASE(told__nothing_is_no_film),
        CASE(avchd__gets_a_warning_about_its_timecode),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
