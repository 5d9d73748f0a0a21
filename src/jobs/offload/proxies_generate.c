/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates proxies, one at a time, from the card in the reader. No proxy reaches a disk in
 * plaintext: each stays in the home's encrypted scratch space until its batch is stored.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/proxies_internal.h"

#define BATCH_FILES_MAX 32u /* maximum number of proxies that are stored in one run */
/* A batch is also stored once it takes this much scratch space in the key folder. */
#define BATCH_BYTES_MAX (256u << 20)
/* Each batch ends with a padded pack and several entries, which parcels must carry. */
#define BATCH_MS        60000u
#define SHRINK_BATCH_MS 1800000u
#define FAILURES_SHOWN  5u

struct generator {
    struct sl_proxy_roll *proxies;
    /* proxies that are generated but not yet stored */
    struct {
        struct sl_scratch *text;
        size_t clip;
    } batch[BATCH_FILES_MAX];
    size_t batch_count;
    /* the batch's size, and when its first proxy was finished */
    uint64_t batch_bytes, batch_start_ns;
    uint64_t done_bytes, all_bytes; /* progress, in bytes of the original clips */
    size_t generated, failed;
    struct proxy_conversion current;
};

/* ---- progress and warnings ---- */

static void report_progress(const struct generator *gen, uint64_t clip_done_bytes)
{
    const struct sl_reporter *reporter = gen->proxies->reporter;
    struct sl_progress p = { .task = "proxies",
                             .done_bytes = gen->done_bytes + clip_done_bytes,
                             .all_bytes = gen->all_bytes,
                             .done_files = gen->generated + gen->failed,
                             .all_files = gen->proxies->missing,
                             .name = gen->current.pair != NULL ? gen->current.pair->path : NULL };

    if (reporter->progress != NULL)
        reporter->progress(reporter->ctx, &p);
}

static void report_encoding_progress(void *ctx, uint64_t frames)
{
    const struct generator *gen = ctx;
    const uint64_t all = gen->current.source.frames;
    double fraction = all > frames ? (double)frames / (double)all : 1.0;

    report_progress(gen, all > 0 ? (uint64_t)(fraction * (double)gen->current.pair->bytes) : 0);
}

/* --shrink lists every failure in its result. Otherwise the first few are reported by name. */
static void report_failed_clip(struct generator *gen, size_t clip, const struct sl_err *cause)
{
    struct sl_proxy_roll *proxies = gen->proxies;
    char shown[300];

    gen->failed++;
    if (proxies->mode == SL_PROXY_SHRINK) {
        (void)sl_fail_as(&proxies->problems[clip], cause->rc,
                         SL_TAG("proxy-failed", .cause = cause), "%s", cause->text);
        proxies->paused |= cause->rc != SL_E_BROKEN; /* The clip is not to blame. */
    } else if (gen->failed <= FAILURES_SHOWN) {
        sl_reporter_warn(
            proxies->reporter, SL_TAG("proxies-incomplete", .cause = cause),
            _("no proxy clip for '%s': %s"),
            sl_message_escape(sl_view_of(proxies->clips.at[clip].path), shown, sizeof shown),
            cause->text);
    }
}

static void report_omission(const struct generator *gen, size_t clip)
{
    const bool lacks_lens = gen->current.lacks_lens;
    const char *other = gen->current.omission;
    char shown[300], text[480];

    (void)snprintf(text, sizeof text, "%s%s%s",
                   lacks_lens ? _("it lacks the original's second lens or video track") : "",
                   lacks_lens && other != NULL ? "; " : "", other != NULL ? other : "");
    if (gen->proxies->mode == SL_PROXY_SHRINK)
        (void)sl_fail_as(&gen->proxies->problems[clip], SL_E_BROKEN,
                         !lacks_lens     ? SL_TAG("proxy-lacks-track")
                         : other == NULL ? SL_TAG("proxy-lacks-lens")
                                         : SL_TAG("proxy-lacks-lens-and-track"),
                         "%s", text);
    else
        sl_reporter_warn(
            gen->proxies->reporter, SL_TAG("proxies-incomplete"),
            _("the proxy clip for '%s' is incomplete: %s"),
            sl_message_escape(sl_view_of(gen->current.pair->path), shown, sizeof shown), text);
}

/* ---- storing a batch of proxies ---- */

static int read_scratch_file(const void *ctx, uint64_t at, void *to, size_t count)
{
    if (sl_scratch_read(ctx, at, to, count, NULL) == SL_OK)
        return 0;
    errno = EIO;
    return -1;
}

static void discard_proxy_batch(struct generator *gen)
{
    for (size_t i = 0; i < gen->batch_count; i++)
        sl_scratch_free(gen->batch[i].text);
    gen->batch_count = 0;
    gen->batch_bytes = 0;
}

/* Stop requests are ignored here: storing takes seconds, while generating the proxies again would
 * take much longer. */
static sl_rc store_proxy_batch(struct generator *gen, bool more_follow, struct sl_err *err)
{
    struct sl_proxy_roll *proxies = gen->proxies;
    struct sl_virtual_file files[BATCH_FILES_MAX];
    struct sl_err cause = { 0 };

    if (gen->batch_count == 0 && (more_follow || proxies->ended || proxies->chain.next_part == 0))
        return SL_OK;
    /* By the time of its source, a restore recognises two versions of one proxy. */
    for (size_t i = 0; i < gen->batch_count; i++)
        files[i] =
            (struct sl_virtual_file){ .path = proxies->clips.at[gen->batch[i].clip].small_path,
                                      .mtime_s = proxies->clips.at[gen->batch[i].clip].mtime_s,
                                      .read = read_scratch_file,
                                      .ctx = gen->batch[i].text,
                                      .size = sl_scratch_bytes(gen->batch[i].text) };
    proxies->ignore_stop = true;
    sl_rc rc = sl_proxy_roll_offload_files(proxies, files, gen->batch_count, more_follow, &cause);
    proxies->ignore_stop = false;
    for (size_t i = 0; rc == SL_OK && i < gen->batch_count; i++)
        proxies->stored[gen->batch[i].clip] = PROXY_GENERATED;
    if (rc == SL_OK)
        rc = sl_proxy_roll_save_progress(proxies, &cause);
    discard_proxy_batch(gen);
    return rc == SL_OK ? SL_OK
                       : sl_fail_as(err, rc, SL_TAG("proxies-incomplete", .cause = &cause),
                                    _("the proxy clips could not be stored: %s"), cause.text);
}

static bool is_proxy_batch_due(const struct generator *gen)
{
    const struct sl_os *os = gen->proxies->args.os;
    const uint64_t limit_ms = gen->proxies->mode == SL_PROXY_SHRINK ? SHRINK_BATCH_MS : BATCH_MS;

    return gen->batch_count > 0 &&
           (gen->batch_count == BATCH_FILES_MAX || gen->batch_bytes >= BATCH_BYTES_MAX ||
            os->monotonic_ns(os->self) - gen->batch_start_ns >= limit_ms * UINT64_C(1000000));
}

/* ---- generating the proxies ---- */

static sl_rc generate_proxy(struct generator *gen, size_t clip, struct sl_err *err)
{
    const struct sl_os *os = gen->proxies->args.os;

    gen->current = (struct proxy_conversion){ .proxies = gen->proxies,
                                              .pair = &gen->proxies->clips.at[clip],
                                              .progress = { gen, report_encoding_progress } };
    report_progress(gen, 0);
    SL_TRY(sl_proxy_convert(&gen->current, err));
    if (gen->current.omission != NULL || gen->current.lacks_lens)
        report_omission(gen, clip);
    if (gen->batch_count == 0)
        gen->batch_start_ns = os->monotonic_ns(os->self);
    gen->batch_bytes += sl_scratch_bytes(gen->current.content);
    gen->batch[gen->batch_count].clip = clip;
    gen->batch[gen->batch_count++].text = SL_TAKE(gen->current.content);
    gen->generated++;
    return SL_OK;
}

static sl_rc add_generated_proxies(struct generator *gen, struct sl_err *err)
{
    struct sl_proxy_roll *proxies = gen->proxies;

    for (size_t i = 0; i < proxies->clips.count; i++) {
        struct sl_err cause = { 0 };
        if (!sl_proxy_roll_needs_generating(proxies, i))
            continue;
        if (is_proxy_batch_due(gen))
            SL_TRY(store_proxy_batch(gen, true, err));
        SL_TRY(sl_reporter_check_cancelled(proxies->reporter, err));
        if (generate_proxy(gen, i, &cause) != SL_OK) {
            SL_TRY(sl_reporter_check_cancelled(proxies->reporter, err));
            if (sl_card_is_gone(proxies->card))
                return sl_proxy_roll_fail_card_removed(err);
            SL_TRY(sl_proxy_roll_reopen_card(proxies, err));
            report_failed_clip(gen, i, &cause);
        }
        gen->done_bytes += proxies->clips.at[i].bytes;
    }
    report_progress(gen, 0);
    return SL_OK;
}

sl_rc sl_proxy_roll_generate(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    struct generator gen = { .proxies = proxies };

    for (size_t i = 0; i < proxies->clips.count; i++)
        gen.all_bytes +=
            sl_proxy_roll_needs_generating(proxies, i) ? proxies->clips.at[i].bytes : 0;
    const sl_rc rc = add_generated_proxies(&gen, err);
    /* With --shrink, the files that were not shrunk follow in the same roll. */
    const bool more_follow =
        proxies->mode == SL_PROXY_SHRINK && gen.generated < proxies->clips.count;
    SL_TRY(store_proxy_batch(&gen, more_follow, err));
    return rc;
}

/* ---- --proxies ---- */

static void report_generated_proxy_count(const struct sl_proxy_roll *proxies)
{
    size_t left = 0;

    for (size_t i = 0; i < proxies->clips.count; i++)
        left += sl_proxy_roll_needs_generating(proxies, i) ? 1 : 0;
    if (left == 0)
        sl_reporter_say(proxies->reporter, SL_LEVEL_INFO, NULL, _("proxy clips generated: %zu"),
                        proxies->missing);
    else
        sl_reporter_warn(proxies->reporter, SL_TAG("proxies-incomplete"),
                         _("proxy clips generated: %zu of %zu; clips without one: %zu"),
                         proxies->missing - left, proxies->missing, left);
}

static sl_rc generate_if_available(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    struct generator gen = { .proxies = proxies };
    struct sl_err cause = { 0 };

    SL_TRY(sl_proxy_roll_reopen_card(proxies, err));
    if (sl_proxy_check_converter(proxies->args.os, &cause) != SL_OK) {
        for (size_t i = 0; i < proxies->clips.count; i++)
            if (sl_proxy_roll_needs_generating(proxies, i))
                report_failed_clip(&gen, i, &cause);
        return store_proxy_batch(&gen, false, err);
    }
    sl_reporter_say(proxies->reporter, SL_LEVEL_INFO, NULL,
                    _("%s has been read. Proxy clips to generate: %zu. Leave the card in the "
                      "reader, or press Ctrl-C"),
                    proxies->card_roll, proxies->missing);
    return sl_proxy_roll_generate(proxies, err);
}

void sl_proxy_roll_generate_missing(struct sl_proxy_roll *proxies)
{
    struct sl_err cause = { 0 };

    if (proxies->missing == 0 || sl_reporter_check_cancelled(proxies->reporter, NULL) != SL_OK)
        return;
    const sl_rc rc = generate_if_available(proxies, &cause);
    sl_card_free(SL_TAKE(proxies->card));
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_reporter_warn(proxies->reporter, SL_CAUSE(&cause), "%s", cause.text);
    report_generated_proxy_count(proxies);
}
