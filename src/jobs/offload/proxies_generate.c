/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates the proxy clips that the camera did not write, one at a time with ffmpeg, from the card
 * in the reader. No proxy reaches a disk in plaintext: each stays in the home's encrypted scratch
 * space until it is stored, together with the others finished in the same minute.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/scratch.h"
#include "media/media.h"
#include "media/sandbox.h"
#include "offload/proxies_internal.h"

#define BATCH_FILES_MAX 32u /* maximum number of proxies that are stored in one run */
/* A batch is also stored once it takes this much scratch space in the key folder. */
#define BATCH_BYTES_MAX (256u << 20)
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
    const struct sl_proxy_pair *current;
    uint64_t frames; /* number of frames in the current clip */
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
                             .name = gen->current != NULL ? gen->current->path : NULL };

    if (reporter->progress != NULL)
        reporter->progress(reporter->ctx, &p);
}

static void report_encoding_progress(void *ctx, uint64_t frames)
{
    const struct generator *gen = ctx;
    double fraction = gen->frames > frames ? (double)frames / (double)gen->frames : 1.0;

    report_progress(gen, gen->frames > 0 ? (uint64_t)(fraction * (double)gen->current->bytes) : 0);
}

static void warn_card_removed(const struct generator *gen)
{
    sl_reporter_warn(
        gen->proxies->reporter, SL_TAG("proxies-incomplete"),
        _("the card was removed while proxy clips were being generated: the finished ones are "
          "kept"));
}

/* Only the first few failures are reported by name. The summary at the end gives the total. */
static void report_failed_clip(struct generator *gen, const struct sl_proxy_pair *pair,
                               const struct sl_err *cause)
{
    char shown[300];

    if (++gen->failed > FAILURES_SHOWN)
        return;
    sl_reporter_warn(gen->proxies->reporter, SL_TAG("proxies-incomplete", .cause = cause),
                     _("no proxy clip for '%s': %s"),
                     sl_message_escape(sl_view_of(pair->path), shown, sizeof shown), cause->text);
}

static void warn_if_proxy_is_incomplete(const struct generator *gen,
                                        const struct sl_media_info *info)
{
    const char *reason = sl_media_proxy_omission_text(info);
    char shown[300];

    if (reason == NULL)
        return;
    sl_reporter_warn(gen->proxies->reporter, SL_TAG("proxies-incomplete"),
                     _("the proxy clip for '%s' is incomplete: %s"),
                     sl_message_escape(sl_view_of(gen->current->path), shown, sizeof shown),
                     reason);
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

    if (gen->batch_count == 0 && (more_follow || proxies->ended || proxies->chain.next_part == 0))
        return SL_OK;
    for (size_t i = 0; i < gen->batch_count; i++)
        files[i] =
            (struct sl_virtual_file){ .path = proxies->clips.at[gen->batch[i].clip].roll_path,
                                      .read = read_scratch_file,
                                      .ctx = gen->batch[i].text,
                                      .size = sl_scratch_bytes(gen->batch[i].text) };
    proxies->ignore_stop = true;
    sl_rc rc = sl_proxy_roll_offload_files(proxies, files, gen->batch_count, more_follow, err);
    proxies->ignore_stop = false;
    for (size_t i = 0; rc == SL_OK && i < gen->batch_count; i++)
        proxies->is_stored[gen->batch[i].clip] = true;
    if (rc == SL_OK)
        rc = sl_proxy_roll_save_progress(proxies, err);
    discard_proxy_batch(gen);
    return rc;
}

static bool is_proxy_batch_due(const struct generator *gen)
{
    const struct sl_os *os = gen->proxies->args.os;

    return gen->batch_count > 0 &&
           (gen->batch_count == BATCH_FILES_MAX || gen->batch_bytes >= BATCH_BYTES_MAX ||
            os->monotonic_ns(os->self) - gen->batch_start_ns >= SL_PART_MS_MAX * UINT64_C(1000000));
}

/* ---- generating one proxy ---- */

static sl_rc append_to_scratch(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return sl_scratch_append(ctx, bytes, err);
}

static void patch_scratch_start(void *ctx, struct sl_view first_bytes)
{
    sl_scratch_overwrite_start(ctx, first_bytes);
}

static sl_rc generate_proxy(struct generator *gen, size_t clip_index, struct sl_err *err)
{
    struct sl_proxy_roll *proxies = gen->proxies;
    const struct sl_os *os = proxies->args.os;
    const struct sl_proxy_pair *pair = &proxies->clips.at[clip_index];
    SL_AUTO_FREE(scratch) *content = NULL;
    SL_AUTO_FD clip = { os, sl_card_open_path(proxies->card, sl_view_of(pair->path), O_NONBLOCK) };
    struct sl_media_info info;

    if (clip.fd < 0)
        return sl_fail_errno(err, _("the clip cannot be opened"));
    if (pair->roll_path == NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("another clip in the same folder would get the same proxy name"));
    SL_TRY(sl_media_probe(os, proxies->reporter, clip.fd, &info, err));
    SL_TRY(sl_scratch_new(proxies->args.home, proxies->args.vault, &content, err));
    gen->frames = info.frames;
    const struct sl_media_sink sink = { content, append_to_scratch, patch_scratch_start };
    const struct sl_media_progress progress = { gen, report_encoding_progress };
    SL_TRY(sl_media_make_proxy(os, proxies->reporter, clip.fd, &info, &sink, &progress, err));
    warn_if_proxy_is_incomplete(gen, &info);
    if (gen->batch_count == 0)
        gen->batch_start_ns = os->monotonic_ns(os->self);
    gen->batch_bytes += sl_scratch_bytes(content);
    gen->batch[gen->batch_count].clip = clip_index;
    gen->batch[gen->batch_count++].text = SL_TAKE(content);
    gen->generated++;
    return SL_OK;
}

/* ---- generating all missing proxies ---- */

/* Returns early, with SL_OK, if the user stops the run or the card is removed. */
static sl_rc add_generated_proxies(struct generator *gen, struct sl_err *err)
{
    struct sl_proxy_roll *proxies = gen->proxies;

    for (size_t i = 0; i < proxies->clips.count; i++) {
        struct sl_err cause = { 0 };
        if (proxies->is_stored[i] || proxies->clips.at[i].proxy != NULL)
            continue;
        gen->current = &proxies->clips.at[i];
        report_progress(gen, 0);
        sl_rc rc = generate_proxy(gen, i, &cause);
        if (rc == SL_E_CANCELLED)
            return SL_OK;
        if (rc != SL_OK && sl_card_is_gone(proxies->card)) {
            warn_card_removed(gen);
            return SL_OK;
        }
        if (rc != SL_OK)
            report_failed_clip(gen, gen->current, &cause);
        gen->done_bytes += gen->current->bytes;
        if (is_proxy_batch_due(gen))
            SL_TRY(store_proxy_batch(gen, true, err));
    }
    return SL_OK;
}

static void report_generated_proxy_count(const struct generator *gen)
{
    const size_t total = gen->proxies->missing;

    if (gen->generated == total)
        sl_reporter_say(gen->proxies->reporter, SL_SAY_INFO, NULL, _("proxy clips generated: %zu"),
                        gen->generated);
    else
        sl_reporter_warn(gen->proxies->reporter, SL_TAG("proxies-incomplete"),
                         _("proxy clips generated: %zu of %zu; clips without one: %zu"),
                         gen->generated, total, total - gen->generated);
}

void sl_proxy_roll_generate_missing(struct sl_proxy_roll *proxies)
{
    struct generator gen = { .proxies = proxies };
    struct sl_err cause = { 0 };

    if (!proxies->generate || proxies->missing == 0 ||
        sl_reporter_check_cancelled(proxies->reporter, NULL) != SL_OK)
        return;
    if (sl_card_open(proxies->args.os, proxies->args.card, &proxies->card, NULL) != SL_OK) {
        warn_card_removed(&gen);
        return;
    }
    const char *sandbox_problem =
        sl_media_sandbox_problem_text(sl_media_sandbox_check_ffmpeg_runs(proxies->args.os));
    if (sandbox_problem != NULL)
        (void)sl_fail(&cause, SL_E_SYSTEM, "%s", sandbox_problem);
    for (size_t i = 0; i < proxies->clips.count; i++) {
        const struct sl_proxy_pair *pair = &proxies->clips.at[i];
        if (proxies->is_stored[i] || pair->proxy != NULL)
            continue;
        gen.all_bytes += pair->bytes;
        if (sandbox_problem != NULL)
            report_failed_clip(&gen, pair, &cause);
    }
    if (sandbox_problem == NULL)
        sl_reporter_say(proxies->reporter, SL_SAY_INFO, NULL,
                        _("%s has been read. Proxy clips to generate: %zu. Leave the card in the "
                          "reader, or press Ctrl-C"),
                        proxies->card_roll, proxies->missing);
    sl_rc rc = sandbox_problem != NULL ? SL_OK : add_generated_proxies(&gen, &cause);
    if (rc == SL_OK)
        rc = store_proxy_batch(&gen, false, &cause);
    discard_proxy_batch(&gen);
    sl_card_free(SL_TAKE(proxies->card));
    if (rc != SL_OK)
        sl_reporter_warn(proxies->reporter, SL_TAG("proxies-incomplete", .cause = &cause),
                         _("the proxy clips could not be stored: %s"), cause.text);
    report_generated_proxy_count(&gen);
}
