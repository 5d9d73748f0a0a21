/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rehearsal's first step, which generates the sample card: folders, clips from ffmpeg's
 * generators, sidecars, and finally times and modes.
 */
#include "rehearse/sample.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "base/user_paths.h"
#include "rehearse/folder_tree.h"

/* A generous upper bound for the size of all files except the large clip. */
#define OTHER_FILES_BYTES (64u << 20)
#define CHUNK_BYTES       (1u << 20)
#define ARGS_MAX          40u
/* The header of an MP4 box with a 64-bit size: the marker 1, the box type, and the size. */
#define BOX_HEADER_BYTES  16u
#define FIRST_MTIME       1762948800 /* An arbitrary shooting day, 2025-11-12. */

static const char *const FOLDERS[] = {
    "AVF_INFO",
    "PRIVATE",
    "PRIVATE/M4ROOT",
    "PRIVATE/M4ROOT/CLIP",
    "PRIVATE/M4ROOT/SUB",
    "PRIVATE/M4ROOT/THMBNL",
    "PRIVATE/M4ROOT/GENERAL",
    "XDROOT",
    "XDROOT/Clip",
    "XDROOT/Edit",
    "XDROOT/Take",
    "A003R1",
    "SOUND",
    "SOUND/A101",
};
enum { FOLDER_COUNT = sizeof FOLDERS / sizeof *FOLDERS };

#define VIDEO_SOURCE "testsrc2=size=640x360:rate=25:duration=2"
#define AUDIO_SOURCE "sine=frequency=440:sample_rate=48000:duration=2"
#define H264         "-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-c:a", "aac"
#define PRORES       "-c:v", "prores", "-profile:v", "0", "-c:a", "pcm_s16le"
#define LARGE_CLIP   "PRIVATE/M4ROOT/CLIP/C0003.MP4"

struct clip {
    const char *path;
    /* The ffmpeg sources that generate the tracks, or NULL for no such track. */
    const char *video, *audio;
    const char *args[14];
};

static const struct clip CLIPS[] = {
    { "PRIVATE/M4ROOT/CLIP/C0001.MP4", VIDEO_SOURCE, AUDIO_SOURCE, { H264 } },
    { "PRIVATE/M4ROOT/CLIP/C0002.MP4",
      "mandelbrot=size=640x360:rate=25",
      AUDIO_SOURCE,
      { "-t", "2", H264 } },
    { LARGE_CLIP, VIDEO_SOURCE, AUDIO_SOURCE, { H264, "-movflags", "+faststart" } },
    { "PRIVATE/M4ROOT/SUB/C0001S03.MP4",
      "testsrc2=size=320x180:rate=25:duration=2",
      NULL,
      { H264 } },
    { "PRIVATE/M4ROOT/THMBNL/C0001T01.JPG",
      VIDEO_SOURCE,
      NULL,
      { "-frames:v", "1", "-update", "1" } },
    { "XDROOT/Clip/A001C001_251112.MXF",
      VIDEO_SOURCE,
      AUDIO_SOURCE,
      { "-c:v", "mpeg2video", "-pix_fmt", "yuv422p", "-b:v", "20M", "-c:a", "pcm_s16le" } },
    { "XDROOT/Clip/A002C001_251112.MXF",
      VIDEO_SOURCE,
      AUDIO_SOURCE,
      { "-c:v", "dnxhd", "-profile:v", "dnxhr_lb", "-pix_fmt", "yuv422p", "-c:a", "pcm_s16le" } },
    { "A003R1/A003C001_251112.MOV", VIDEO_SOURCE, AUDIO_SOURCE, { PRORES } },
    { "A003R1/نمای دور ۲.MOV",
      "smptebars=size=640x360:rate=25:duration=2",
      AUDIO_SOURCE,
      { PRORES } },
    { "SOUND/A101/A101_1.WAV",
      NULL,
      AUDIO_SOURCE,
      { "-c:a", "pcm_s24le", "-write_bext", "1", "-metadata", "description=scene 12 take 3",
        "-metadata", "originator=rehearsal", "-metadata", "time_reference=0" } },
};
enum { CLIP_COUNT = sizeof CLIPS / sizeof *CLIPS };

struct sidecar {
    const char *path, *text;
};

static const struct sidecar SIDECARS[] = {
    { "PRIVATE/M4ROOT/CLIP/C0001M01.XML",
      "<NonRealTimeMeta><Duration value=\"50\"/></NonRealTimeMeta>\n" },
    { "PRIVATE/M4ROOT/CLIP/C0002M01.XML",
      "<NonRealTimeMeta><Duration value=\"50\"/></NonRealTimeMeta>\n" },
    { "PRIVATE/M4ROOT/CLIP/C0003M01.XML",
      "<NonRealTimeMeta><Duration value=\"50\"/></NonRealTimeMeta>\n" },
    { "PRIVATE/M4ROOT/MEDIAPRO.XML", "<MediaProfile><Contents/></MediaProfile>\n" },
    { "XDROOT/Clip/A001C001_251112M01.XML", "<NonRealTimeMeta/>\n" },
    { "XDROOT/Clip/A002C001_251112M01.XML", "<NonRealTimeMeta/>\n" },
    { "XDROOT/DISCMETA.XML", "<DiscMeta/>\n" },
    { "XDROOT/Edit/E0001E01.SMI", "" }, /* an empty file */
    { "AVF_INFO/AVIN0001.INP", "AVIN\n" },
    { "A003R1/.A003R1.sidecar", "{\"reel\":\"A003R1\"}\n" },
};
enum { SIDECAR_COUNT = sizeof SIDECARS / sizeof *SIDECARS };

/* A file or folder that gets an unusual time or mode, to test that both are restored. */
struct unusual_metadata {
    const char *path;
    mode_t mode;
    int64_t mtime_s;
    long mtime_ns;
};

static const struct unusual_metadata UNUSUAL_METADATA[] = {
    { "SOUND/A101/A101_1.WAV", 0640, 315532801, 987654321 }, /* 1980: the clock was never set */
    { "A003R1/نمای دور ۲.MOV", 0755, -2, 7 },                /* a time before 1970 */
    { "XDROOT/DISCMETA.XML", 0444, 4102444800, 999999999 },  /* read-only, in the year 2100 */
    { "PRIVATE/M4ROOT/GENERAL", 0555, 315532800, 0 },        /* an empty, read-only folder */
    { "XDROOT/Take", 0700, FIRST_MTIME, 1 },
};

uint64_t sl_sample_max_card_size(unsigned clip_mb)
{
    return OTHER_FILES_BYTES + ((uint64_t)clip_mb << 20);
}

/* ---- generating the files ---- */

static size_t append_args(const char **argv, size_t count, const char *const *more)
{
    while (*more != NULL)
        argv[count++] = *more++;
    return count;
}

static sl_rc make_clip_with_ffmpeg(const struct sl_os *os, const char *card_path,
                                   const struct clip *clip, struct sl_err *err)
{
    static const char *const start[] = { "ffmpeg",    "-nostdin", "-hide_banner",
                                         "-loglevel", "error",    "-threads",
                                         "2",         NULL };
    const char *argv[ARGS_MAX] = { 0 };
    char out[SL_PATH_MAX];
    size_t count = append_args(argv, 0, start);

    if (clip->video != NULL)
        count =
            append_args(argv, count, (const char *[]){ "-f", "lavfi", "-i", clip->video, NULL });
    if (clip->audio != NULL)
        count =
            append_args(argv, count, (const char *[]){ "-f", "lavfi", "-i", clip->audio, NULL });
    count = append_args(argv, count, clip->args);
    int len = snprintf(out, sizeof out, "file:%s/%s", card_path, clip->path);
    if (len < 0 || (size_t)len >= sizeof out)
        return sl_fail(err, SL_E_USAGE, _("the path of the rehearsal's folder is too long"));
    argv[count] = out;
    int status = os->run(os->self, argv, NULL);
    if (status == 127 || (status < 0 && errno == ENOENT))
        return sl_fail(err, SL_E_MISSING,
                       _("cannot make a sample card: ffmpeg is not installed\n"
                         "  install it (apt install ffmpeg), or rehearse with your own card: "
                         "safelight rehearse --card DIR"));
    if (status < 0)
        return sl_fail_errno(err, _("ffmpeg cannot be run"));
    if (status != 0)
        return sl_fail(err, SL_E_SYSTEM, _("ffmpeg could not make '%s' (exit status %d)"),
                       clip->path, status);
    return SL_OK;
}

static void put_big_endian(uint8_t *to, uint64_t value, unsigned bytes)
{
    for (unsigned i = 0; i < bytes; i++)
        to[i] = (uint8_t)(value >> (8 * (bytes - 1 - i)));
}

struct filler {
    const struct sl_os *os;
    sl_sample_progress_fn *on_progress;
    void *ctx;
};

static sl_rc write_random_bytes(const struct filler *f, int fd, off_t offset, uint64_t bytes,
                                struct sl_err *err)
{
    uint8_t *chunk = malloc(CHUNK_BYTES);
    sl_rc rc = chunk != NULL ? SL_OK : sl_fail_errno(err, _("not enough memory for the rehearsal"));

    for (uint64_t done = 0; rc == SL_OK && done < bytes; done += CHUNK_BYTES) {
        size_t len = bytes - done < CHUNK_BYTES ? (size_t)(bytes - done) : CHUNK_BYTES;
        if (f->os->random(f->os->self, chunk, len) != 0 ||
            sl_os_pwrite_all(f->os, fd, chunk, len, offset + (off_t)done) != 0)
            rc = sl_fail_errno(err, _("the sample clip '%s' cannot be written"), LARGE_CLIP);
        if (rc == SL_OK && f->on_progress != NULL)
            rc = f->on_progress(f->ctx, done, bytes, LARGE_CLIP, err);
    }
    free(chunk);
    return rc;
}

/* Extends the large clip to `bytes` by appending an MP4 box of type "free", which every player
 * skips. The box holds random data, so that it cannot be compressed. */
static sl_rc pad_large_clip(const struct filler *f, int dir, uint64_t bytes, struct sl_err *err)
{
    SL_AUTO_FD fd = { f->os, -1 };
    uint8_t box_header[BOX_HEADER_BYTES] = { 0 };
    struct stat st;

    fd.fd = f->os->open(f->os->self, dir, LARGE_CLIP, O_RDWR, 0, 0);
    if (fd.fd < 0 || f->os->fstat(f->os->self, fd.fd, &st) != 0)
        return sl_fail_errno(err, _("the sample clip '%s' cannot be opened"), LARGE_CLIP);
    uint64_t padding_start = (uint64_t)st.st_size + BOX_HEADER_BYTES;
    if (padding_start >= bytes)
        return SL_OK;
    put_big_endian(box_header, 1, 4);
    memcpy(box_header + 4, "free", 4);
    put_big_endian(box_header + 8, bytes - padding_start + BOX_HEADER_BYTES, 8);
    if (sl_os_pwrite_all(f->os, fd.fd, box_header, sizeof box_header, st.st_size) != 0)
        return sl_fail_errno(err, _("the sample clip '%s' cannot be written"), LARGE_CLIP);
    return write_random_bytes(f, fd.fd, (off_t)padding_start, bytes - padding_start, err);
}

/* Windows has no ffmpeg, so a clip there is random data. That is enough, because the rehearsal only
 * compares bytes and plays nothing. */
static sl_rc make_random_clip(const struct sl_os *os, int dir, const struct clip *clip,
                              struct sl_err *err)
{
    SL_AUTO_FD fd = { os, os->open(os->self, dir, clip->path, O_RDWR | O_CREAT | O_EXCL, 0644, 0) };

    if (fd.fd < 0)
        return sl_fail_errno(err, _("the sample clip '%s' cannot be written"), clip->path);
    return write_random_bytes(&(struct filler){ .os = os }, fd.fd, 0, CHUNK_BYTES, err);
}

static sl_rc write_sidecar(const struct sl_os *os, int dir, const struct sidecar *sidecar,
                           struct sl_err *err)
{
    SL_AUTO_FD fd = { os, -1 };

    fd.fd = os->open(os->self, dir, sidecar->path, O_RDWR | O_CREAT | O_EXCL, 0644, 0);
    if (fd.fd < 0 || sl_os_pwrite_all(os, fd.fd, sidecar->text, strlen(sidecar->text), 0) != 0)
        return sl_fail_errno(err, _("the sample file '%s' cannot be written"), sidecar->path);
    return SL_OK;
}

/* ---- setting times and modes ---- */

static sl_rc set_sample_metadata(const struct sl_os *os, int dir, const char *path, size_t number,
                                 bool is_folder, struct sl_err *err)
{
    SL_AUTO_FD fd = { os, -1 };
    struct timespec t = { FIRST_MTIME + (time_t)number * 97, (long)number * 7654321 };
    mode_t mode = is_folder ? 0755 : 0644;

    for (size_t i = 0; i < sizeof UNUSUAL_METADATA / sizeof *UNUSUAL_METADATA; i++) {
        if (strcmp(UNUSUAL_METADATA[i].path, path) != 0)
            continue;
        t = (struct timespec){ (time_t)UNUSUAL_METADATA[i].mtime_s, UNUSUAL_METADATA[i].mtime_ns };
        mode = UNUSUAL_METADATA[i].mode;
    }
    fd.fd = os->open(os->self, dir, path, O_RDONLY | (is_folder ? O_DIRECTORY : 0), 0, 0);
    if (fd.fd < 0 || os->fchmod(os->self, fd.fd, mode) != 0 ||
        os->futimens(os->self, fd.fd, (struct timespec[2]){ t, t }) != 0)
        return sl_fail_errno(err, _("cannot set the time and permissions of the sample '%s'"),
                             path);
    return SL_OK;
}

sl_rc sl_sample_create_card(const struct sl_os *os, int dir, const char *path, unsigned clip_mb,
                            sl_sample_progress_fn *on_progress, void *ctx, struct sl_err *err)
{
    const struct filler f = { os, on_progress, ctx };
    uint64_t bytes = (uint64_t)clip_mb << 20;
    size_t number = 0;

    for (size_t i = 0; i < FOLDER_COUNT; i++)
        SL_TRY(sl_tree_create_folder(os, dir, FOLDERS[i], err));
    for (size_t i = 0; i < CLIP_COUNT; i++) {
        if (on_progress != NULL)
            SL_TRY(on_progress(ctx, 0, bytes, CLIPS[i].path, err));
        SL_TRY(sl_on_windows ? make_random_clip(os, dir, &CLIPS[i], err)
                             : make_clip_with_ffmpeg(os, path, &CLIPS[i], err));
    }
    SL_TRY(pad_large_clip(&f, dir, bytes, err));
    for (size_t i = 0; i < SIDECAR_COUNT; i++)
        SL_TRY(write_sidecar(os, dir, &SIDECARS[i], err));

    /* Set times and modes last, and a folder's contents before the folder, because writing in a
     * folder changes its time. */
    for (size_t i = 0; i < CLIP_COUNT; i++)
        SL_TRY(set_sample_metadata(os, dir, CLIPS[i].path, number++, false, err));
    for (size_t i = 0; i < SIDECAR_COUNT; i++)
        SL_TRY(set_sample_metadata(os, dir, SIDECARS[i].path, number++, false, err));
    for (size_t i = FOLDER_COUNT; i-- > 0;)
        SL_TRY(set_sample_metadata(os, dir, FOLDERS[i], number++, true, err));
    return SL_OK;
}
