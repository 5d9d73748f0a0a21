/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `offload --shrink`, after the verdict: makes a small proxy of every clip and sound file. Where
 * that fails or is stopped, the camera's proxy or the sound itself is stored, so that something of
 * the clip still goes abroad early. The result names each such clip.
 */
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "offload/proxies_internal.h"
#include "update/update.h"

void sl_shrink_clear(struct sl_shrink *shrink)
{
    for (size_t i = 0; i < shrink->problem_count; i++)
        free(shrink->problems[i].path);
    free(shrink->problems);
    for (size_t i = 0; i < shrink->unsupported_count; i++)
        free(shrink->unsupported[i]);
    free(shrink->unsupported);
    *shrink = (struct sl_shrink){ 0 };
}

bool sl_proxy_roll_will_shrink(const struct sl_proxy_roll *proxies)
{
    return proxies != NULL && proxies->mode == SL_PROXY_SHRINK && proxies->shrunk->available &&
           !proxies->abandoned &&
           (proxies->missing > 0 || (proxies->chain.next_part > 0 && !proxies->ended));
}

bool sl_proxy_roll_is_paused(const struct sl_proxy_roll *proxies)
{
    return proxies != NULL && proxies->paused;
}

/* ---- making and storing ---- */

static size_t count_stored(const struct sl_proxy_roll *proxies, enum proxy_status status,
                           bool only_sound)
{
    size_t count = 0;

    for (size_t i = 0; i < proxies->clips.count; i++)
        count +=
            proxies->stored[i] == status && (!only_sound || proxies->clips.at[i].is_sound) ? 1 : 0;
    return count;
}

static sl_rc make_small_proxies(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    SL_TRY(sl_reporter_check_cancelled(proxies->reporter, err));
    SL_TRY(sl_proxy_roll_reopen_card(proxies, err));
    /* A roll cannot hold a camera's proxy and the small one, because they have the same path. */
    if (count_stored(proxies, PROXY_COPIED, false) > 0)
        SL_TRY(sl_proxy_roll_end(proxies, err));
    return sl_proxy_roll_generate(proxies, err);
}

/* This also runs after a request to stop, because the card may be formatted next. */
static sl_rc store_unshrunk_files(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    /* One damaged take must not make a whole card of sound go early. */
    if (!proxies->paused && count_stored(proxies, PROXY_GENERATED, true) > 0)
        proxies->is_sound_card = false;
    const uint64_t bytes = sl_proxy_roll_unsent_bytes(proxies);
    if (bytes == 0)
        return SL_OK;
    SL_TRY(sl_proxy_roll_reopen_card(proxies, err));
    sl_reporter_say(
        proxies->reporter, SL_LEVEL_INFO, NULL,
        _("storing the remaining proxy clips and sound at their full size (%s): leave the card in"),
        sl_amount_format_bytes(bytes).text);
    return sl_proxy_roll_store_copies(proxies, false, err);
}

static void pause_with_warning(struct sl_proxy_roll *proxies, const struct sl_err *cause)
{
    proxies->paused = true;
    sl_reporter_warn(proxies->reporter, SL_TAG("proxies-incomplete", .cause = cause),
                     _("the proxy clips could not be stored: %s"), cause->text);
}

/* *why_stopped applies to each clip that was not tried, or whose proxy was not stored. */
static void shrink_and_store(struct sl_proxy_roll *proxies, struct sl_err *why_stopped)
{
    struct sl_err cause = { 0 };
    const sl_rc rc = make_small_proxies(proxies, why_stopped);

    if (rc == SL_E_CANCELLED)
        (void)sl_fail_as(why_stopped, rc, SL_TAG("proxies-stopped"),
                         _("you stopped before it was made"));
    proxies->paused |= rc != SL_OK;
    proxies->ignore_stop = true;
    if (store_unshrunk_files(proxies, &cause) != SL_OK && (rc == SL_OK || rc == SL_E_CANCELLED))
        pause_with_warning(proxies, &cause);
    sl_card_free(SL_TAKE(proxies->card));
    if (sl_proxy_roll_end(proxies, &cause) != SL_OK)
        pause_with_warning(proxies, &cause);
}

/* ---- the result ---- */

static sl_rc add_problem(struct sl_shrink *shrunk, size_t *capacity, const char *path,
                         enum sl_shrink_flaw flaw, const struct sl_err *why, struct sl_err *err)
{
    void *at = shrunk->problems;

    SL_TRY(sl_array_grow(&at, shrunk->problem_count, capacity, sizeof *shrunk->problems, err));
    shrunk->problems = at;
    char *copy = strdup(path);
    SL_TRY(sl_check_alloc(copy, err));
    shrunk->problems[shrunk->problem_count++] = (struct sl_shrink_problem){ copy, flaw, *why };
    return SL_OK;
}

static sl_rc list_problems(const struct sl_proxy_roll *proxies, const struct sl_err *why_stopped,
                           bool card_goes_early, struct sl_err *err)
{
    struct sl_err of_frames = { 0 }, of_unknown = { 0 };
    size_t capacity = 0;

    for (size_t i = 0; i < proxies->clips.count; i++) {
        const struct sl_proxy_pair *pair = &proxies->clips.at[i];
        const struct sl_err *why = &proxies->problems[i];
        const bool goes_early =
            proxies->stored[i] == PROXY_COPIED || (pair->is_sound && card_goes_early);
        if (sl_proxy_roll_needs_generating(proxies, i))
            SL_TRY(add_problem(
                proxies->shrunk, &capacity, pair->path,
                goes_early ? SL_SHRINK_UNSHRUNK : SL_SHRINK_NO_PROXY,
                sl_meaning_has_kind(&why->meaning, "proxy-failed") ? why : why_stopped, err));
        else if (why->rc != SL_OK)
            SL_TRY(add_problem(proxies->shrunk, &capacity, pair->path, SL_SHRINK_INCOMPLETE, why,
                               err));
    }
    (void)sl_fail_as(&of_frames, SL_E_BROKEN, SL_TAG("proxy-failed"),
                     _("a clip with one file for each frame cannot be converted"));
    for (struct sl_view rest = sl_buf_view(&proxies->frame_folders); rest.len > 0;)
        SL_TRY(add_problem(proxies->shrunk, &capacity, (const char *)sl_view_until(&rest, '\0').at,
                           SL_SHRINK_NO_PROXY, &of_frames, err));
    (void)sl_fail_as(&of_unknown, SL_E_BROKEN, SL_TAG("proxy-failed"),
                     _("this large file may be a clip, but its kind is unknown"));
    for (struct sl_view rest = sl_buf_view(&proxies->unknown_files); rest.len > 0;)
        SL_TRY(add_problem(proxies->shrunk, &capacity, (const char *)sl_view_until(&rest, '\0').at,
                           SL_SHRINK_NO_PROXY, &of_unknown, err));
    return SL_OK;
}

void sl_proxy_roll_shrink(struct sl_proxy_roll *proxies, const char *number)
{
    const bool card_goes_early = proxies->is_sound_card;
    struct sl_err why_stopped = proxies->obstacle, cause = { 0 };

    if (proxies->abandoned)
        return;
    if (sl_proxy_roll_will_shrink(proxies))
        shrink_and_store(proxies, &why_stopped);
    else /* The user may install FFmpeg, and repeat the offload. */
        proxies->paused = proxies->missing > 0 && !proxies->has_no_name;
    if (card_goes_early && count_stored(proxies, PROXY_NONE, true) == 0 &&
        sl_update_clear_early_flag(proxies->args.home, proxies->args.vault, number, &cause) !=
            SL_OK)
        sl_reporter_warn(proxies->reporter, SL_TAG("key-not-updated", .cause = &cause), "%s",
                         cause.text);
    proxies->shrunk->tried = true;
    proxies->shrunk->stopped = proxies->paused;
    proxies->shrunk->made = count_stored(proxies, PROXY_GENERATED, false);
    if (list_problems(proxies, &why_stopped, card_goes_early, &cause) != SL_OK)
        sl_reporter_warn(proxies->reporter, SL_TAG("proxies-incomplete", .cause = &cause), "%s",
                         cause.text);
}
