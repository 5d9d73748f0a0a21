/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies without metadata: what was planted in a file is in no byte of its copy, every picture is,
 * upright; and a copy with something else in it is none.
 */
#include "clip.h"
#include "media/scrub.h"
#include "media/scrub_allowlist.h"

#define PLANTED "PLANTED"

static const struct sl_os *os;
static const struct sl_reporter voice; /* nobody says stop */

static void run(const char *how)
{
    char command[2048];
    const char *const argv[] = { "sh", "-c", command, NULL };

    (void)snprintf(command, sizeof command, "cd '%s' && %s", clip_dir, how);
    CHECK_EQ(os->run(NULL, argv, NULL), 0);
}

static struct sl_buf bytes_of(const char *name)
{
    struct sl_buf all = sl_buf_upto(64u << 20);
    uint8_t piece[65536];
    FILE *f = fopen(clip_path(name), "re");

    CHECK(f != NULL);
    for (size_t got = 1; f != NULL && got > 0;) {
        got = fread(piece, 1, sizeof piece, f);
        CHECK_EQ(sl_buf_put(&all, (struct sl_view){ piece, got }, NULL), SL_OK);
    }
    if (f != NULL)
        (void)fclose(f);
    return all;
}

static void write_file(const char *name, struct sl_view in)
{
    CHECK_EQ(folder_write(clip_path(name), in.at, in.len), 0);
}

static bool has_planted(const char *name)
{
    struct sl_buf all = bytes_of(name);
    bool has = memmem(all.at, all.len, PLANTED, strlen(PLANTED)) != NULL;

    sl_buf_clear(&all);
    return has;
}

/* ---- a copy ---- */

static sl_rc take(void *who, struct sl_view bytes, struct sl_err *err)
{
    return sl_buf_put(who, bytes, err);
}

static void patch(void *who, struct sl_view first)
{
    memcpy(((struct sl_buf *)who)->at, first.at, first.len);
}

static sl_rc judge(const char *name, enum sl_media_kind kind)
{
    int fd = open(clip_path(name), O_RDONLY | O_CLOEXEC);
    sl_rc rc = sl_media_scrub_verify_no_metadata(os, &voice, fd, kind, NULL);

    (void)close(fd);
    return rc;
}

/* "copy" beside it, judged. */
static sl_rc scrub(const char *name, struct sl_media_scrub_plan *ret)
{
    struct sl_buf copy = sl_buf_upto(64u << 20);
    const struct sl_media_sink to = { &copy, take, patch };
    int fd = open(clip_path(name), O_RDONLY | O_CLOEXEC);

    CHECK(fd >= 0);
    sl_rc rc =
        sl_media_scrub_make_plan(os, &voice, fd, (struct sl_media_track_choice){ 0 }, ret, NULL);
    if (rc == SL_OK)
        rc = sl_media_scrub_reencode_file(os, &voice, fd, ret, &to, NULL, NULL);
    if (rc == SL_OK)
        write_file("copy", sl_buf_view(&copy));
    if (rc == SL_OK)
        rc = judge("copy", ret->kind);
    sl_buf_clear(&copy);
    (void)close(fd);
    return rc;
}

/* ---- film ---- */

#define PICTURES "-f lavfi -i testsrc=s=640x360:r=25:d=1.2 "
#define SOUND    "-f lavfi -i sine=440:d=1.2 "

/* A title, a place, a serial number, chapters, subtitles, a timecode; a data track as GPS has one,
 * and a message within the film. */
static void make_films(void)
{
    run("printf ';FFMETADATA1\\ntitle=" PLANTED "\\n[CHAPTER]\\nTIMEBASE=1/1000\\nSTART=0\\n"
        "END=500\\ntitle=" PLANTED "\\n' >tags.txt && "
        "printf '1\\n00:00:00,000 --> 00:00:01,000\\n" PLANTED "\\n' >words.srt && "
        "ffmpeg -v error " PICTURES SOUND "-i words.srt -i tags.txt -map 0 -map 1 -map 2 "
        "-map_metadata 3 -map_chapters 3 -c:v mpeg4 -c:s mov_text -timecode 01:02:03:04 "
        "-metadata location=+35.7+051.4/ -metadata serial=" PLANTED " -metadata comment=" PLANTED
        " -metadata:s:v handler_name=" PLANTED " -movflags use_metadata_tags -y tags.mov");
    run("printf '" PLANTED " 35.7N 51.4E' >place.txt && "
        "ffmpeg -v error " PICTURES SOUND "-f data -i place.txt -map 0 -map 1 -map 2 "
        "-c:v libx264 -bsf:v "
        "h264_metadata=sei_user_data=086f3693-b7b3-4f2c-9653-21492feee5b8+" PLANTED " -y track.ts");
}

static void film__keeps_its_pictures_and_nothing_else(void)
{
    static const char *const films[] = { "tags.mov", "track.ts" };
    struct sl_media_scrub_plan what;
    struct sl_media_info is;

    if (!clip_can())
        return;
    make_films();
    for (size_t i = 0; i < sizeof films / sizeof *films; i++) {
        CHECK(has_planted(films[i]));
        CHECK_EQ(scrub(films[i], &what), SL_OK);
        CHECK_EQ(what.kind, SL_MEDIA_VIDEO);
        CHECK(!has_planted("copy"));
        int fd = open(clip_path("copy"), O_PATH | O_CLOEXEC);
        CHECK_EQ(sl_media_probe(os, &voice, fd, &is, NULL), SL_OK);
        (void)close(fd);
        CHECK_EQ(is.frames, 30);
        CHECK_EQ(is.audio_tracks, 1);
        CHECK(is.width == 640 && is.height == 360 && is.timecode[0] == '\0');
        run("ffmpeg -v error -xerror -i copy -f null -"); /* it plays */
    }
}

/* A telephone's: the file says "turn me", and the copy is turned. */
static void film__stands_upright(void)
{
    struct sl_media_scrub_plan what;
    struct sl_media_info is;

    if (!clip_can())
        return;
    run("ffmpeg -v error " PICTURES "-c:v mpeg4 -y flat.mp4 && "
        "ffmpeg -v error -i flat.mp4 -c copy -metadata:s:v rotate=90 -y turned.mp4");
    CHECK_EQ(scrub("turned.mp4", &what), SL_OK);
    int fd = open(clip_path("copy"), O_PATH | O_CLOEXEC);
    CHECK_EQ(sl_media_probe(os, &voice, fd, &is, NULL), SL_OK);
    (void)close(fd);
    CHECK(is.width == 360 && is.height == 640);
}

/* Shortened on a telephone: what was cut off is still in the file, and in no copy. */
static void film__has_no_picture_that_was_cut_off(void)
{
    struct sl_media_scrub_plan what;

    if (!clip_can())
        return;
    run("ffmpeg -v error " PICTURES "-c:v mpeg4 -g 30 -y whole.mov && "
        "ffmpeg -v error -ss 0.4 -i whole.mov -c copy -y short.mov");
    CHECK_EQ(scrub("short.mov", &what), SL_OK);
    CHECK_EQ(what.info.frames, 20);
}

/* ---- pictures ---- */

/* EXIF with "turn me by 90 degrees" and a description, a comment, and something behind the end. */
static void make_photo(void)
{
    static const uint8_t exif[] = "\xff\xe1\0\x42" /* 66 bytes with these two */
                                  "Exif\0\0MM\0*\0\0\0\x08\0\x02"
                                  "\x01\x0e\0\x02\0\0\0\x08\0\0\0\x26"
                                  "\x01\x12\0\x03\0\0\0\x01\0\x06\0\0"
                                  "\0\0\0\0" PLANTED "\0............";
    static const uint8_t comment[] = "\xff\xfe\0\x0a" PLANTED;
    struct sl_buf photo = sl_buf_upto(1u << 20);

    run("ffmpeg -v error " PICTURES "-frames:v 1 -y plain.jpg");
    struct sl_buf plain = bytes_of("plain.jpg");
    const struct sl_view parts[] = { { plain.at, 2 },
                                     { exif, 68 },
                                     { comment, sizeof comment },
                                     { plain.at + 2, plain.len - 2 },
                                     { (const uint8_t *)PLANTED, strlen(PLANTED) } };
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        CHECK_EQ(sl_buf_put(&photo, parts[i], NULL), SL_OK);
    write_file("photo", sl_buf_view(&photo));
    sl_buf_clear(&plain);
    sl_buf_clear(&photo);
}

static void photo__stands_upright_and_tells_nothing(void)
{
    struct sl_media_scrub_plan what;
    struct sl_buf size = sl_buf_upto(64);
    char command[1024];
    const char *const argv[] = { "sh", "-c", command, NULL };

    if (!clip_can())
        return;
    make_photo();
    CHECK_EQ(scrub("photo", &what), SL_OK);
    CHECK_EQ(what.kind, SL_MEDIA_PHOTO);
    CHECK(!has_planted("copy"));
    (void)snprintf(command, sizeof command,
                   "ffprobe -v error -show_entries stream=width,height -of csv=p=0 '%s'",
                   clip_path("copy"));
    CHECK_EQ(os->run(NULL, argv, &size), 0);
    CHECK(sl_view_is(sl_buf_view(&size), "360,640\n"));
    sl_buf_clear(&size);
}

/* Half of a photograph is no copy of it, though ffmpeg would fill it up with grey. */
static void photo__that_was_cut_off_has_no_copy(void)
{
    struct sl_media_scrub_plan what;

    if (!clip_can())
        return;
    run("ffmpeg -v error " PICTURES "-frames:v 1 -y plain.jpg && head -c 6000 plain.jpg >half.jpg");
    CHECK_EQ(scrub("half.jpg", &what), SL_E_BROKEN);
}

/* Somebody erased a face in a drawing program: it became transparent, and is still there. */
static void drawing__shows_nothing_that_was_erased(void)
{
    struct sl_media_scrub_plan what;

    if (!clip_can())
        return;
    run("ffmpeg -v error -f lavfi -i color=red:s=64x64,format=rgba,colorchannelmixer=aa=0 "
        "-frames:v 1 -y erased.png");
    CHECK_EQ(scrub("erased.png", &what), SL_OK);
    CHECK_EQ(what.kind, SL_MEDIA_DRAWING);
    run("ffmpeg -v error -i copy -f rawvideo -pix_fmt rgb24 -y raw");
    struct sl_buf raw = bytes_of("raw");
    CHECK_EQ(raw.len, 64 * 64 * 3);
    for (size_t i = 0; i < raw.len; i++)
        if (raw.at[i] != 0) {
            CHECK(raw.at[i] == 0);
            break;
        }
    sl_buf_clear(&raw);
}

/* ---- sound ---- */

/* The last of six microphones, which a player would take for the loudspeaker behind. */
static void sound__has_every_microphone(void)
{
    struct sl_media_scrub_plan what;
    bool loud = false;

    if (!clip_can())
        return;
    run("ffmpeg -v error " SOUND "-af 'pan=5.1|c3=c0' -metadata title=" PLANTED " -y six.wav");
    CHECK(has_planted("six.wav"));
    CHECK_EQ(scrub("six.wav", &what), SL_OK);
    CHECK_EQ(what.kind, SL_MEDIA_AUDIO);
    CHECK(!has_planted("copy"));
    run("ffmpeg -v error -i copy -f s8 -y raw");
    struct sl_buf raw = bytes_of("raw");
    CHECK(raw.len > 48000);
    for (size_t i = 0; i < raw.len; i++)
        loud |= raw.at[i] == 1 || raw.at[i] == 2;
    CHECK(loud);
    sl_buf_clear(&raw);
}

/* ---- the judge ---- */

/* The last of these, which stands in the index. */
static void replace(struct sl_buf *in, const char *was, const char *is, size_t len)
{
    size_t at = in->len - len;

    while (at > 0 && memcmp(in->at + at, was, len) != 0)
        at--;
    CHECK(at > 0);
    memcpy(in->at + at, is, len);
}

/* A picture that refers to others (its length, then 0x41) becomes a message. */
static void plant_message(struct sl_buf *in)
{
    size_t at = 0;

    while (at + 6 < in->len && (in->at[at] != 0 || in->at[at + 1] != 0 || in->at[at + 4] != 0x41 ||
                                in->at[at + 5] != 0x9a))
        at++;
    CHECK(at + 6 < in->len);
    in->at[at + 4] = 0x06;
}

static void judge__refuses_a_film_with_anything_else(void)
{
    static const struct {
        const char *was, *is;
        size_t len;
    } altered[] = {
        { "VideoHandler", "Ana's camera", 12 },    /* a name */
        { "vmhd", "uuid", 4 },                     /* a box of its maker's */
        { "mvhd\0\0\0\0\0", "mvhd\0\0\0\0\1", 9 }, /* a time */
        { "", "", 0 },                             /* a message */
        { NULL, NULL, 0 },                         /* something behind the end */
    };
    struct sl_media_scrub_plan what;

    if (!clip_can())
        return;
    run("ffmpeg -v error " PICTURES "-y plain.mp4");
    CHECK_EQ(judge("plain.mp4", SL_MEDIA_VIDEO), SL_E_BROKEN); /* ffmpeg's version is in it */
    CHECK_EQ(scrub("plain.mp4", &what), SL_OK);
    for (size_t i = 0; i < sizeof altered / sizeof *altered; i++) {
        struct sl_buf copy = bytes_of("copy");
        if (altered[i].was == NULL)
            CHECK_EQ(sl_buf_put(&copy, sl_view_of("more"), NULL), SL_OK);
        else if (altered[i].len == 0)
            plant_message(&copy);
        else
            replace(&copy, altered[i].was, altered[i].is, altered[i].len);
        write_file("altered", sl_buf_view(&copy));
        CHECK_EQ(judge("altered", SL_MEDIA_VIDEO), SL_E_BROKEN);
        sl_buf_clear(&copy);
    }
}

static void judge__refuses_pictures_with_another_part(void)
{
    static const uint8_t jpeg[] = { 0xff, 0xd8, 0xff, 0xda, 0, 2, 1, 0xff, 0, 2, 0xff, 0xd9, 7 };
    static const uint8_t noted[] = { 0xff, 0xd8, 0xff, 0xfe, 0, 3, 'a', 0xff, 0xd9 };
    static const uint8_t png[] = "\x89PNG\r\n\x1a\n\0\0\0\1IDATx....\0\0\0\0IEND....";
    static const uint8_t text[] = "\x89PNG\r\n\x1a\n\0\0\0\1tEXtx....\0\0\0\0IEND....";

    CHECK(scrub_allowlist_accepts_jpeg((struct sl_view){ jpeg, sizeof jpeg - 1 }));
    CHECK(!scrub_allowlist_accepts_jpeg((struct sl_view){ jpeg, sizeof jpeg }));
    CHECK(!scrub_allowlist_accepts_jpeg((struct sl_view){ jpeg, sizeof jpeg - 2 }));
    CHECK(!scrub_allowlist_accepts_jpeg((struct sl_view){ noted, sizeof noted }));
    CHECK(scrub_allowlist_accepts_png((struct sl_view){ png, sizeof png - 1 }));
    CHECK(!scrub_allowlist_accepts_png((struct sl_view){ png, sizeof png }));
    CHECK(!scrub_allowlist_accepts_png((struct sl_view){ text, sizeof text - 1 }));
    CHECK(!scrub_allowlist_accepts_mp4_index((struct sl_view){ png, 0 }));
}

/* Another reader of metadata finds none: no date but zero, no place, no text but these. */
static void copy__is_clean_by_exiftool(void)
{
    static const char *const files[] = { "tags.mov", "track.ts", "photo" };
    struct sl_media_scrub_plan what;

    if (!clip_can())
        return;
    if (os->run(NULL, (const char *const[]){ "sh", "-c", "command -v exiftool", NULL }, NULL) !=
        0) {
        check_skip("no exiftool here");
        return;
    }
    make_films();
    make_photo();
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        CHECK_EQ(scrub(files[i], &what), SL_OK);
        run("exiftool -a -u -ee -args --System:all --ExifTool:all --Composite:all copy >told && "
            "grep -q ImageWidth told && ! grep -Ev "
            "'^-(File|MIME|Major|Minor|Compatible|Media|Movie|"
            "Track|Time|Preferred|Preview|Poster|Selection|Current|Next|Matrix|Image|Handler|"
            "Graphics|OpColor|Compress|Source|[XY]Res|Resolution|Bit|AVCC|Color|Transfer|Buffer|"
            "Max|"
            "Average|Video|Sync|Sample|Chunk|Audio|Balance|Unknown_(btrt|esds)|JFIF|Encoding|YCbCr|"
            "Pixel|Duration)[A-Za-z_]*=|^-(Create|Modify)Date=0000:00:00 00:00:00$' told && "
            "! grep -E 'Date=[^0]' told");
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(film__keeps_its_pictures_and_nothing_else),
        CASE(film__stands_upright),
        CASE(film__has_no_picture_that_was_cut_off),
        CASE(photo__stands_upright_and_tells_nothing),
        CASE(photo__that_was_cut_off_has_no_copy),
        CASE(drawing__shows_nothing_that_was_erased),
        CASE(sound__has_every_microphone),
        CASE(judge__refuses_a_film_with_anything_else),
        CASE(judge__refuses_pictures_with_another_part),
        CASE(copy__is_clean_by_exiftool),
    };

    os = sl_os_real();
    folder_new(NULL, clip_dir);
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    folder_remove(clip_dir);
    return rc;
}
