/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts metadata and thumbnails from a card's clips. One worker thread processes the clips in
 * turn while the card is read. Afterwards the reader thread joins in, so that a clip that hangs the
 * worker does not block the others.
 */
#include "offload/thumbnails.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/proxy_pairs.h"
#include "home/scratch.h"
#include "pipeline/threads.h"

#define CLIPS_MAX       10000u
/* This allows about 4,000 thumbnails, so that a browser can still open the report. */
#define PICTURES_BYTES  (32u << 20)
#define SECOND_NS       UINT64_C(1000000000)
/* This is enough for one clip even on a busy machine. */
#define CLIP_TIMEOUT_NS (60 * SECOND_NS)
/* After the card is read, unfinished thumbnails get at least this much time. */
#define WAIT_NS         (4 * SECOND_NS)
/* The wait is the card's reading time divided by this, if that is longer than WAIT_NS. */
#define WAIT_DIVISOR    50u

struct sl_thumbnails {
    const struct sl_offload_args *args;
    struct sl_card *card;
    /* collects the clips during the walk; NULL once the work has started */
    struct sl_proxy_scan *scan;
    struct sl_proxy_pairs clips;
    /* one for each clip; only the thread that claimed the clip writes it */
    struct sl_thumbnail *results;
    uint64_t start_ns, max_picture_bytes;
    bool card_failing; /* the card has unreadable areas, so no more clips are read */
    struct sl_threads *worker;
    struct sl_mutex *mutex;
    /* The mutex guards the following members. */
    size_t next;
    uint64_t deadline_ns;
    enum sl_media_sandbox_status sandbox;
    bool sandbox_tried;
    struct sl_scratch *pictures;
    bool full;
};

/* The time limit for one clip. */
struct clip_timer {
    struct sl_thumbnails *thumbs;
    uint64_t deadline_ns;
};

static uint64_t now_ns(const struct sl_thumbnails *thumbs)
{
    return thumbs->args->os->monotonic_ns(thumbs->args->os->self);
}

static void shorten_deadline(struct sl_thumbnails *thumbs, uint64_t ns)
{
    sl_mutex_lock(thumbs->mutex);
    thumbs->deadline_ns = ns < thumbs->deadline_ns ? ns : thumbs->deadline_ns;
    sl_mutex_unlock(thumbs->mutex);
}

static bool should_stop(struct sl_thumbnails *thumbs)
{
    sl_mutex_lock(thumbs->mutex);
    uint64_t deadline_ns = thumbs->deadline_ns;
    sl_mutex_unlock(thumbs->mutex);
    return (deadline_ns != UINT64_MAX && now_ns(thumbs) >= deadline_ns) ||
           sl_reporter_check_cancelled(thumbs->args->reporter, NULL) != SL_OK;
}

static bool should_stop_clip(void *ctx)
{
    const struct clip_timer *t = ctx;

    return should_stop(t->thumbs) || now_ns(t->thumbs) >= t->deadline_ns;
}

/* ---- processing one clip ---- */

/* The sandbox is tested only after a clip has failed, because the test starts two extra
 * processes. */
static bool is_sandbox_unavailable(struct sl_thumbnails *thumbs, bool may_test)
{
    sl_mutex_lock(thumbs->mutex);
    enum sl_media_sandbox_status sandbox = thumbs->sandbox;
    may_test &= !thumbs->sandbox_tried;
    sl_mutex_unlock(thumbs->mutex);
    if (may_test) {
        sandbox = sl_media_sandbox_check_ffmpeg_runs(thumbs->args->os);
        sl_mutex_lock(thumbs->mutex);
        thumbs->sandbox = sandbox;
        thumbs->sandbox_tried = true;
        sl_mutex_unlock(thumbs->mutex);
    }
    return sandbox != SL_MEDIA_SANDBOX_WORKS;
}

/* A failed write may leave the scratch file incomplete. Nothing more is added after that, so that
 * the earlier thumbnails stay valid. */
static enum sl_thumbnail_result save_thumbnail(struct sl_thumbnails *thumbs,
                                               struct sl_thumbnail *thumb, struct sl_view jpeg)
{
    sl_mutex_lock(thumbs->mutex);
    thumb->picture_at = sl_scratch_bytes(thumbs->pictures);
    thumbs->full = thumbs->full || thumb->picture_at + jpeg.len > thumbs->max_picture_bytes ||
                   sl_scratch_append(thumbs->pictures, jpeg, NULL) != SL_OK;
    thumb->picture_bytes = thumbs->full ? 0 : jpeg.len;
    sl_mutex_unlock(thumbs->mutex);
    return thumb->picture_bytes > 0 ? SL_THUMBNAIL_OK : SL_THUMBNAIL_NO_SPACE;
}

static enum sl_thumbnail_result extract_thumbnail(struct sl_thumbnails *thumbs,
                                                  struct sl_thumbnail *thumb, int clip)
{
    struct clip_timer timer = { thumbs, now_ns(thumbs) + CLIP_TIMEOUT_NS };
    const struct sl_reporter reporter = { .ctx = &timer, .is_cancelled = should_stop_clip };
    SL_AUTO_CLEAR(buf) jpeg = sl_buf_upto(SL_THUMBNAIL_BYTES_MAX);

    sl_rc rc = sl_preview_probe_clip_info(thumbs->args->os, &reporter, clip, &thumb->info, NULL);
    if (rc == SL_OK && !thumb->info.has_video)
        return thumb->info.audio_tracks > 0 && !thumb->info.has_unknown_video
                   ? SL_THUMBNAIL_AUDIO_ONLY
                   : SL_THUMBNAIL_NO_PICTURE;
    if (rc == SL_OK)
        rc =
            sl_preview_make_thumbnail(thumbs->args->os, &reporter, clip, &thumb->info, &jpeg, NULL);
    if (rc == SL_OK)
        return save_thumbnail(thumbs, thumb, sl_buf_view(&jpeg));
    if (rc == SL_E_CANCELLED)
        return now_ns(thumbs) >= timer.deadline_ns ? SL_THUMBNAIL_TIMED_OUT : SL_THUMBNAIL_LATE;
    if (is_sandbox_unavailable(thumbs, true))
        return SL_THUMBNAIL_NO_SANDBOX;
    return thumb->info.has_video ? SL_THUMBNAIL_NO_PICTURE : SL_THUMBNAIL_BROKEN;
}

static enum sl_thumbnail_result make_thumbnail(struct sl_thumbnails *thumbs,
                                               struct sl_thumbnail *thumb)
{
    const struct sl_os *os = thumbs->args->os;
    SL_AUTO_FD clip = { os, sl_card_open_path(thumbs->card, sl_view_of(thumb->path), O_NONBLOCK) };
    uint8_t header[SL_PREVIEW_HEADER_BYTES];

    ssize_t got = clip.fd < 0 ? -1 : sl_os_pread_all(os, clip.fd, header, sizeof header, 0);
    bool known_format =
        got > 0 && sl_preview_is_media_file((struct sl_view){ header, (size_t)got });
    sl_wipe(header, sizeof header);
    if (!known_format)
        return got < 0 ? SL_THUMBNAIL_UNREADABLE : SL_THUMBNAIL_UNKNOWN_FORMAT;
    if (is_sandbox_unavailable(thumbs, false))
        return SL_THUMBNAIL_NO_SANDBOX;
    sl_card_adjust_other_reader_count(thumbs->card, true);
    enum sl_thumbnail_result result = extract_thumbnail(thumbs, thumb, clip.fd);
    sl_card_adjust_other_reader_count(thumbs->card, false);
    return result;
}

/* ---- processing all clips ---- */

static void extract_all_thumbnails(void *ctx, size_t)
{
    struct sl_thumbnails *thumbs = ctx;

    while (!should_stop(thumbs)) {
        sl_mutex_lock(thumbs->mutex);
        struct sl_thumbnail *thumb =
            thumbs->next < thumbs->clips.count ? &thumbs->results[thumbs->next++] : NULL;
        sl_mutex_unlock(thumbs->mutex);
        if (thumb == NULL)
            break;
        thumb->result = make_thumbnail(thumbs, thumb);
    }
    sl_wipe_stack_deep(); /* The stack may hold file names and pictures. */
}

sl_rc sl_thumbnails_new(const struct sl_offload_args *args, struct sl_card *card,
                        struct sl_thumbnails **ret, struct sl_err *err)
{
    SL_AUTO_FREE(thumbnails) *thumbs = calloc(1, sizeof *thumbs);

    SL_TRY(sl_check_alloc(thumbs, err));
    *thumbs = (struct sl_thumbnails){ .args = args, .card = card, .deadline_ns = UINT64_MAX };
    SL_TRY(sl_mutex_new(&thumbs->mutex, err));
    SL_TRY(sl_proxy_scan_new(&thumbs->scan, err));
    /* FFmpeg alone takes more memory than --low-memory allows. */
    sl_proxy_scan_include_audio(thumbs->scan,
                                args->low_memory && !args->report.all_clips ? 0 : CLIPS_MAX);
    *ret = SL_TAKE(thumbs);
    return SL_OK;
}

void sl_thumbnails_free(struct sl_thumbnails *thumbs)
{
    if (thumbs == NULL)
        return;
    if (thumbs->worker != NULL)
        shorten_deadline(thumbs, 0);
    sl_threads_join(thumbs->worker);
    sl_scratch_free(thumbs->pictures);
    free(thumbs->results);
    sl_proxy_pairs_clear(&thumbs->clips);
    sl_proxy_scan_free(thumbs->scan);
    sl_mutex_free(thumbs->mutex);
    free(thumbs);
}

void sl_thumbnails_add_if_clip(struct sl_thumbnails *thumbs, const struct sl_card_item *item)
{
    sl_proxy_scan_add_if_media(thumbs->scan, item);
}

/* If the key folder's disk is nearly full, the roll needs the remaining space. Thumbnails are then
 * limited to what the scratch files, here and for the report, can keep in memory. */
static uint64_t thumbnail_space_limit(const struct sl_thumbnails *thumbs)
{
    const struct sl_os *os = thumbs->args->os;
    SL_AUTO_FD dir = { os, -1 };
    struct sl_os_space space = { 0 };

    if (sl_home_open_or_create_subfolder(thumbs->args->home, thumbs->args->vault, "state", &dir.fd,
                                         NULL) == SL_OK)
        (void)os->space(os->self, dir.fd, &space);
    return space.free_bytes >= UINT64_C(8) * PICTURES_BYTES ? PICTURES_BYTES
                                                            : SL_SCRATCH_IN_MEMORY_BYTES / 2;
}

static sl_rc prepare_extraction(struct sl_thumbnails *thumbs, struct sl_err *err)
{
    SL_AUTO_FREE(proxy_scan) *scan = SL_TAKE(thumbs->scan);

    SL_TRY(sl_proxy_pairs_find(scan, &thumbs->clips, err));
    thumbs->results = calloc(thumbs->clips.count + 1, sizeof *thumbs->results);
    SL_TRY(sl_check_alloc(thumbs->results, err));
    for (size_t i = 0; i < thumbs->clips.count; i++)
        thumbs->results[i].path = thumbs->clips.at[i].path;
    thumbs->max_picture_bytes = thumbs->clips.count > 0 ? thumbnail_space_limit(thumbs) : 0;
    return sl_scratch_new(thumbs->args->home, thumbs->args->vault, &thumbs->pictures, err);
}

sl_rc sl_thumbnails_start(struct sl_thumbnails *thumbs, bool *has_clips, struct sl_err *err)
{
    if (thumbs->scan != NULL) {
        SL_TRY(prepare_extraction(thumbs, err));
        thumbs->start_ns = now_ns(thumbs);
        /* If there is no worker thread, sl_thumbnails_finish_by_deadline() processes the clips. */
        if (thumbs->clips.count > 0 && !thumbs->args->one_thread)
            (void)sl_threads_start(1, extract_all_thumbnails, NULL, thumbs, &thumbs->worker, NULL);
    }
    *has_clips = thumbs->clips.count > 0 || thumbs->clips.omitted > 0;
    return SL_OK;
}

size_t sl_thumbnails_memory_bytes(const struct sl_thumbnails *thumbs)
{
    size_t bytes = 0;

    for (size_t i = 0; thumbs != NULL && i < thumbs->clips.count; i++)
        bytes += sizeof *thumbs->results + sizeof *thumbs->clips.at +
                 2 * strlen(thumbs->clips.at[i].path);
    return bytes;
}

void sl_thumbnails_stop_reading_card(struct sl_thumbnails *thumbs)
{
    thumbs->card_failing = true;
    shorten_deadline(thumbs, 0);
}

void sl_thumbnails_finish_by_deadline(struct sl_thumbnails *thumbs)
{
    const uint64_t now = now_ns(thumbs), fraction_ns = (now - thumbs->start_ns) / WAIT_DIVISOR;

    if (!thumbs->args->report.all_clips)
        shorten_deadline(thumbs, now + (fraction_ns > WAIT_NS ? fraction_ns : WAIT_NS));
    extract_all_thumbnails(thumbs, 1);
    sl_threads_join(SL_TAKE(thumbs->worker));
    shorten_deadline(thumbs, 0);
    for (size_t i = 0; thumbs->card_failing && i < thumbs->clips.count; i++)
        if (thumbs->results[i].result == SL_THUMBNAIL_LATE)
            thumbs->results[i].result = SL_THUMBNAIL_UNREADABLE;
}

struct sl_thumbnail_list sl_thumbnails_get_list(const struct sl_thumbnails *thumbs)
{
    return (struct sl_thumbnail_list){ thumbs->results, thumbs->clips.count, thumbs->clips.omitted,
                                       thumbs->sandbox };
}

static int compare_by_path(const void *path, const void *thumb)
{
    return strcmp(path, ((const struct sl_thumbnail *)thumb)->path);
}

const struct sl_thumbnail *sl_thumbnails_find(const struct sl_thumbnails *thumbs, const char *path)
{
    return bsearch(path, thumbs->results, thumbs->clips.count, sizeof *thumbs->results,
                   compare_by_path);
}

sl_rc sl_thumbnails_read_jpeg(const struct sl_thumbnails *thumbs, const struct sl_thumbnail *thumb,
                              uint8_t ret[SL_THUMBNAIL_BYTES_MAX], struct sl_err *err)
{
    return sl_scratch_read(thumbs->pictures, thumb->picture_at, ret, thumb->picture_bytes, err);
}
