/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight rehearse`: simulates the whole workflow, from an offload through three raids to a
 * bit-for-bit restore. It acts on the production only through safelight.h, as a user would.
 */
#include "rehearse/rehearse.h"

#include <stdlib.h>

#include "base/message.h"
#include "rehearse/internal.h"
#include "rehearse/story.h"

/* The simulated people's commands report every verification code and every unreachable keeper. The
 * rehearsal passes those messages on only as details. */
static void forward_message_as_detail(void *ctx, enum sl_level level, const char *text)
{
    (void)level;
    sl_log(ctx, SL_LEVEL_DETAIL, "%s", text);
}

static sl_rc run_rehearsal_steps(struct sl_rehearsal *r, struct sl_err *err)
{
    sl_rc (*const steps[])(struct sl_rehearsal * r, struct sl_err * err) = {
        sl_rehearse_prepare_card,
        sl_rehearse_set_up_production,
        sl_rehearse_export_signers,
        sl_rehearse_offload,
        sl_rehearse_send_parcels,
        sl_rehearse_expect_nobody_can_decrypt,
        sl_rehearse_restore_after_partial_raids,
        sl_rehearse_release,
        sl_rehearse_restore_after_total_raid,
    };

    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        SL_TRY(steps[i](r, err));
        SL_TRY(sl_check_cancelled(r->sl, err));
    }
    SL_TRY(sl_rehearse_report_results(r, err));
    sl_log(r->sl, SL_LEVEL_INFO,
           _("rehearsal passed: the footage was restored bit for bit four times, and forcing the "
             "director to withdraw the film had no effect"));
    return SL_OK;
}

/* The folder remains if the user gave --keep, or if the rehearsal failed, so that the failure can
 * be examined. */
static sl_rc dispose_of_work_dir(struct sl_rehearsal *r, sl_rc rc, struct sl_err *err)
{
    bool failed = rc != SL_OK && rc != SL_E_CANCELLED;
    struct sl_err remove_err = { 0 };

    if (r->job->keep || failed) {
        sl_log(
            r->sl, SL_LEVEL_INFO,
            _("the rehearsal's files remain in '%s'\n"
              "  that folder contains keys without a passphrase: delete it when you have finished"),
            sl_printable(r->work_dir.path).text);
        return rc;
    }
    sl_rc remove_rc = sl_rehearse_remove_work_dir(r, &remove_err);
    if (remove_rc == SL_OK)
        return rc;
    if (rc != SL_OK) {
        sl_warn(r->sl, SL_CAUSE(&remove_err), "%s", remove_err.text);
        return rc;
    }
    if (err != NULL)
        *err = remove_err;
    return sl_note(err, remove_rc, _("removing the rehearsal's folder '%s'"),
                   sl_printable(r->work_dir.path).text);
}

static sl_rc run_rehearsal(struct sl_rehearsal *r, struct sl_err *err)
{
    if (r->printer != NULL && !r->printer->verbose)
        sl_message_log_start_holding_back(&r->log, r->sl);
    sl_story_print_title(r);
    sl_rc rc = run_rehearsal_steps(r, err);
    sl_message_log_stop_holding_back(&r->log, rc != SL_OK && rc != SL_E_CANCELLED);
    SL_TRY(dispose_of_work_dir(r, rc, err));
    sl_story_print_success(r);
    return SL_OK;
}

sl_rc sl_rehearse_all_with_summary(struct sl *sl, const struct sl_rehearse *job,
                                   const struct sl_story_printer *printer, struct sl_err *err)
{
    struct sl_rehearsal *r = calloc(1, sizeof *r);

    if (r == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("not enough memory for the rehearsal"));
    r->sl = sl;
    r->os = sl_context_os(sl);
    r->job = job;
    r->printer = printer;
    r->work_dir.fd = -1;
    const struct sl_callbacks callbacks = { .ctx = sl, .message = forward_message_as_detail };
    sl_rc rc = sl_start(&callbacks, &r->quiet, err);
    if (rc == SL_OK)
        rc = sl_rehearse_create_work_dir(r, err);
    if (rc == SL_OK) {
        sl_rehearse_set_home_paths(r);
        rc = run_rehearsal(r, err);
    } else if (r->work_dir.created && r->work_dir.fd >= 0)
        (void)sl_rehearse_remove_work_dir(r, NULL);
    if (r->work_dir.fd >= 0)
        (void)r->os->close(r->os->self, r->work_dir.fd);
    sl_end(r->quiet);
    free(r);
    return rc;
}

sl_rc sl_rehearse_production(struct sl *sl, const struct sl_rehearse *job, struct sl_err *err)
{
    return sl_rehearse_all_with_summary(sl, job, NULL, err);
}
