/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes "Proxy/T001.WAV" beside each restored "Proxy/T001.m4a", because editing programs sync
 * sound by the timecode of a WAV file. That file is not stored, and is not counted as restored.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "card/proxy_pairs.h"
#include "media/headers.h"
#include "media/take.h"
#include "restore/internal.h"

#define PROXY_EXTENSION ".m4a"
#define WAV_EXTENSION   ".WAV"
#define PATH_BYTES      (SL_PATH_MAX + SL_ALIAS_MAX + 32)
#define LIST_BYTES_MAX  (16u << 20)
#define FAILURES_SHOWN  5u

struct decoder {
    bool tested;
    const char *problem; /* or NULL */
};

struct wav {
    struct restore *r;
    char path[PATH_BYTES], temp[TEMP_NAME_TEXT];
    struct sl_fd proxy, file;
    struct sl_take take;
    struct sl_buf header;
    uint64_t bytes, written;
    bool write_failed;
};

static void wav_clear(struct wav *w)
{
    sl_fd_clear(&w->proxy);
    sl_fd_clear(&w->file);
    if (w->temp[0] != '\0')
        sl_restore_remove_temp_file(w->r, w->temp);
    sl_take_clear(&w->take);
    sl_buf_clear(&w->header);
}

static bool ends_with(struct sl_view text, const char *end)
{
    const size_t len = strlen(end);

    return text.len >= len && memcmp(text.at + text.len - len, end, len) == 0;
}

/* Returns whether the path is "Proxy/NAME" with this extension, in any folder. */
static bool is_in_proxy_folder(struct sl_view path, const char *extension)
{
    const uint8_t *slash = ends_with(path, extension) ? memrchr(path.at, '/', path.len) : NULL;
    const struct sl_view folder = { path.at, slash != NULL ? (size_t)(slash - path.at) : 0 };

    return sl_view_is(folder, SL_PROXY_FOLDER) || ends_with(folder, "/" SL_PROXY_FOLDER);
}

static void warn_without_wav(const struct restore *r, const char *path, const struct sl_err *cause)
{
    char text[DISPLAY_PATH_TEXT];
    const char *file = sl_restore_display_path(path, text);

    sl_reporter_warn(r->args->reporter, SL_TAG("sound-without-wav", .file = file),
                     _("no WAV file for syncing could be made from '%s': %s"), file, cause->text);
}

void sl_restore_note_sound_proxy(struct restore *r, const struct plan_line *l)
{
    const struct sl_view stored = sl_restore_line_path(r->plan, l);
    char path[PATH_BYTES] = "";
    struct sl_err cause = { 0 };

    /* The part has the stored name. The roll may have been renamed after its original. */
    if (r->args->dry_run || !ends_with(r->plan->part.roll_name, SL_PROXIES_SUFFIX) ||
        !is_in_proxy_folder(stored, PROXY_EXTENSION))
        return;
    r->sound_proxies.limit = LIST_BYTES_MAX;
    if (sl_restore_dest_path(r, stored, path, sizeof path, &cause) != SL_OK ||
        sl_buf_put(&r->sound_proxies, (struct sl_view){ (const uint8_t *)path, strlen(path) + 1 },
                   &cause) != SL_OK)
        warn_without_wav(r, path, &cause);
}

static bool read_file_start(const struct restore *r, int parent_fd, const char *name,
                            struct sl_buf *ret)
{
    SL_AUTO_FD file = { r->os, sl_restore_open_beneath(r, parent_fd, name, O_RDONLY | O_NONBLOCK) };

    return file.fd >= 0 && media_read_range(r->os, file.fd, 0, ret->limit, ret, NULL) == SL_OK;
}

bool sl_restore_is_wav_in_place_of(const struct restore *r, const struct plan_line *l,
                                   int parent_fd, const char *name)
{
    SL_AUTO_CLEAR(buf) start = sl_buf_upto(SL_TAKE_WAV_MARK_END);
    struct stat st;

    /* With the same size, it may be this very file: somebody has backed up an editor's folder. */
    return is_in_proxy_folder(sl_restore_line_path(r->plan, l), WAV_EXTENSION) &&
           r->os->fstatat(r->os->self, parent_fd, name, &st) == 0 &&
           (uint64_t)st.st_size != l->size && read_file_start(r, parent_fd, name, &start) &&
           sl_take_is_our_wav(sl_buf_view(&start));
}

static sl_rc fail_writing(struct wav *w, struct sl_err *err)
{
    char text[DISPLAY_PATH_TEXT];

    w->write_failed = true;
    return sl_fail_errno(err, _("cannot write '%s'"), sl_restore_display_path(w->path, text));
}

/* A file gets its name only when it is complete, so its header and size identify it. */
static sl_rc find_earlier_wav(struct wav *w, bool *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) start = sl_buf_upto(w->header.len);
    const struct sl_os *os = w->r->os;
    const char *name = NULL;
    struct stat st;

    const int parent_fd = sl_restore_open_parent(w->r, w->path, false, &name);
    if (parent_fd < 0)
        return fail_writing(w, err);
    if (os->fstatat(os->self, parent_fd, name, &st) != 0)
        return sl_errno_means_absent(errno) ? SL_OK : fail_writing(w, err);
    if ((uint64_t)st.st_size != w->bytes || !read_file_start(w->r, parent_fd, name, &start) ||
        start.len != w->header.len || memcmp(start.at, w->header.at, start.len) != 0)
        return sl_restore_fail_path_occupied(w->path, err);
    *ret = true;
    return SL_OK;
}

static sl_rc append_to_wav(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct wav *w = ctx;

    if (sl_os_pwrite_all(w->r->os, w->file.fd, bytes.at, bytes.len, (off_t)w->written) != 0)
        return fail_writing(w, err);
    w->written += bytes.len;
    return SL_OK;
}

static sl_rc write_temp_file(struct wav *w, struct sl_err *err)
{
    const struct restore *r = w->r;
    const struct sl_os *os = r->os;
    const struct sl_media_sink sink = { .ctx = w, .put = append_to_wav };
    struct stat st;

    /* sl_restore_create_temp_file() says why a browser needs the extension. */
    (void)snprintf(w->temp, sizeof w->temp, "sound%s", r->in_browser ? WAV_EXTENSION : "");
    w->file.fd = sl_restore_open_beneath(r, r->temp_dir.fd, w->temp, O_RDWR | O_CREAT | O_EXCL);
    if (w->file.fd < 0 || os->fstat(os->self, w->proxy.fd, &st) != 0)
        return fail_writing(w, err);
    SL_TRY(append_to_wav(w, sl_buf_view(&w->header), err));
    SL_TRY(sl_take_write_wav_samples(os, r->args->reporter, w->proxy.fd, &w->take, &sink, err));
    if (os->fchmod(os->self, w->file.fd, st.st_mode & SL_RESTORE_MODE_MASK) != 0 ||
        os->fsync(os->self, w->file.fd) != 0)
        return fail_writing(w, err);
    sl_fd_clear(&w->file);
    return SL_OK;
}

/* The test starts programs, so it runs once, and only if there is something to decode. */
static sl_rc check_decoder(const struct restore *r, struct decoder *decoder, struct sl_err *err)
{
    if (!decoder->tested) {
        *decoder = (struct decoder){ true, sl_media_converter_problem_text(r->os) };
        if (decoder->problem == NULL)
            sl_reporter_say(r->args->reporter, SL_LEVEL_INFO, NULL,
                            _("making WAV files for syncing from the sound proxies"));
    }
    return decoder->problem == NULL ? SL_OK : sl_fail(err, SL_E_BROKEN, "%s", decoder->problem);
}

static sl_rc make_wav(struct wav *w, const char *proxy, struct decoder *decoder, struct sl_err *err)
{
    struct restore *r = w->r;
    const char *name = NULL;
    bool exists = false;

    (void)snprintf(w->path, sizeof w->path, "%.*s" WAV_EXTENSION,
                   (int)(strlen(proxy) - strlen(sl_restore_name_extension(proxy))), proxy);
    w->proxy.fd = sl_restore_open_beneath(r, r->dest.fd, proxy, O_RDONLY | O_NONBLOCK);
    if (w->proxy.fd < 0)
        return sl_fail_errno(err, _("cannot read a file at the destination"));
    SL_TRY(sl_take_read_proxy(r->os, w->proxy.fd, &w->take, err));
    SL_TRY(sl_take_wav_header(&w->take, &w->header, &w->bytes, err));
    SL_TRY(find_earlier_wav(w, &exists, err));
    if (exists)
        return SL_OK;
    if (r->is_fat && w->bytes > UINT32_MAX)
        return sl_fail(err, SL_E_SYSTEM, _("the converted copy of this file is larger than 4 GB"));
    SL_TRY(check_decoder(r, decoder, err));
    SL_TRY(write_temp_file(w, err));
    const int parent_fd = sl_restore_open_parent(r, w->path, false, &name);
    if (parent_fd < 0 || sl_restore_rename_with_fallbacks(r, w->temp, parent_fd, name, false) != 0)
        return fail_writing(w, err);
    w->temp[0] = '\0';
    return SL_OK;
}

sl_rc sl_restore_write_sound_wavs(struct restore *r, struct sl_err *err)
{
    struct decoder decoder = { 0 };
    size_t failed = 0;

    for (struct sl_view list = sl_buf_view(&r->sound_proxies); list.len > 0;) {
        const char *proxy = (const char *)sl_view_until(&list, '\0').at;
        __attribute__((cleanup(wav_clear))) struct wav w = { .r = r,
                                                             .proxy = { r->os, -1 },
                                                             .file = { r->os, -1 },
                                                             .header = sl_buf_upto(SIZE_MAX / 2) };
        struct sl_err cause = { 0 };
        const sl_rc rc = make_wav(&w, proxy, &decoder, &cause);
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        /* A full disk fails the roll, so that the next save of new rolls tries again. */
        if (w.write_failed) {
            r->result->failed_files++;
            sl_restore_report_failure(r, &cause);
        } else if (rc != SL_OK && ++failed <= FAILURES_SHOWN) {
            warn_without_wav(r, proxy, &cause);
        }
    }
    if (failed > FAILURES_SHOWN)
        sl_reporter_warn(r->args->reporter,
                         SL_TAG("sounds-without-wav", .count = SL_NUMBER(failed)),
                         _("sound proxies from which no WAV file could be made: %zu"), failed);
    if (failed > 0)
        sl_reporter_say(r->args->reporter, SL_LEVEL_INFO, NULL, "%s",
                        _("to make the WAV files later: safelight restore --proxies FOLDER"));
    return SL_OK;
}
