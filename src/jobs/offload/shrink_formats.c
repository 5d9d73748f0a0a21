/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds, before a backup, the clips that would get no proxy here because of their format. Asking
 * the converter is slow, so it is asked about one clip of each format.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/extensions.h"
#include "base/message.h"
#include "media/format_hash.h"
#include "offload/proxies_internal.h"

#define QUESTIONS_MAX          64u
/* Cameras do not write these containers, and they have no hash, so only a few are asked about. */
#define UNHASHED_EXTENSIONS    "avi|mkv|mpeg|mpg|webm"
#define UNHASHED_QUESTIONS_MAX 16u
#define NAMES_SHOWN            5u

struct survey {
    const struct sl_proxy_roll *proxies;
    const struct sl_reporter *limit;
    struct {
        uint64_t hash;
        bool is_supported;
    } answers[QUESTIONS_MAX];
    size_t answer_count, questions, unhashed_questions;
    size_t capacity; /* of the result's list */
};

/* A clip that is damaged, or that was not examined, counts as supported. */
static bool is_supported_clip(struct survey *s, const char *path)
{
    const struct sl_os *os = s->proxies->args.os;
    const char *extension = strrchr(path, '.') + 1;
    bool is_supported = true;

    if (!sl_extensions_include(sl_media_convertible_extensions(), extension))
        return false;
    if (s->limit == NULL || sl_reporter_check_cancelled(s->limit, NULL) != SL_OK)
        return true;
    SL_AUTO_FD file = { os, sl_card_open_path(s->proxies->card, sl_view_of(path), O_NONBLOCK) };
    const uint64_t hash = file.fd >= 0 ? sl_format_hash_of(os, file.fd) : 0;
    for (size_t i = 0; hash != 0 && i < s->answer_count; i++)
        if (s->answers[i].hash == hash)
            return s->answers[i].is_supported;
    if (hash == 0 && (file.fd < 0 || !sl_extensions_include(UNHASHED_EXTENSIONS, extension) ||
                      s->unhashed_questions++ >= UNHASHED_QUESTIONS_MAX))
        return true;
    if (s->questions++ < QUESTIONS_MAX &&
        sl_media_check_format(os, s->limit, file.fd, &is_supported, NULL) == SL_OK) {
        s->answers[s->answer_count].hash = hash;
        s->answers[s->answer_count++].is_supported = is_supported;
    }
    return is_supported;
}

static sl_rc add_unsupported(struct survey *s, const char *path, struct sl_err *err)
{
    struct sl_shrink *shrunk = s->proxies->shrunk;
    void *at = shrunk->unsupported;

    SL_TRY(sl_array_grow(&at, shrunk->unsupported_count, &s->capacity, sizeof(char *), err));
    shrunk->unsupported = at;
    char *copy = strdup(path);
    SL_TRY(sl_check_alloc(copy, err));
    shrunk->unsupported[shrunk->unsupported_count++] = copy;
    return SL_OK;
}

sl_rc sl_shrink_find_unsupported(struct sl_proxy_roll *proxies, const struct sl_reporter *limit,
                                 struct sl_err *err)
{
    struct survey s = { .proxies = proxies, .limit = limit };

    for (size_t i = 0; i < proxies->clips.count; i++) {
        struct sl_proxy_pair *pair = &proxies->clips.at[i];
        /* A camera's proxy, or a sound file itself, goes early even if it cannot be shrunk. */
        pair->is_unsupported = sl_proxy_roll_needs_generating(proxies, i) && pair->proxy == NULL &&
                               !pair->is_sound && !sl_proxy_is_p2_sound(pair->path) &&
                               !is_supported_clip(&s, pair->path);
        if (pair->is_unsupported)
            SL_TRY(add_unsupported(&s, pair->path, err));
    }
    for (struct sl_view rest = sl_buf_view(&proxies->frame_folders); rest.len > 0;)
        SL_TRY(add_unsupported(&s, (const char *)sl_view_until(&rest, '\0').at, err));
    return SL_OK;
}

void sl_shrink_report_unsupported(const struct sl_proxy_roll *proxies)
{
    const struct sl_shrink *shrunk = proxies->shrunk;
    char shown[300];

    if (shrunk->unsupported_count == 0)
        return;
    sl_reporter_say(
        proxies->reporter, SL_LEVEL_INFO, NULL,
        _("clips that this computer cannot shrink: %zu; set the camera to record proxy clips"),
        shrunk->unsupported_count);
    for (size_t i = 0; i < shrunk->unsupported_count && i <= NAMES_SHOWN; i++)
        sl_reporter_say(proxies->reporter, SL_LEVEL_INFO, NULL, "  %s",
                        i < NAMES_SHOWN ? sl_message_escape(sl_view_of(shrunk->unsupported[i]),
                                                            shown, sizeof shown)
                                        : "...");
}
