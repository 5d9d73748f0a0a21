/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores in a trustee's home the days without a check-in that a text is waiting for.
 * journal/check_in.h does the counting.
 */
#include "trustees/trustee_check_in.h"

#include <stdlib.h>

#include "base/message.h"
#include "home/request_notes.h"
#include "production/news_advice.h"

_Static_assert(SL_CHECK_IN_BYTES_MAX <= SL_REQUEST_NOTE_BYTES_MAX, "the record fits a note");

/* A damaged record restarts the count of days, which can delay the signature but never allows it
 * early. The record still proves that the text has a waiting period, and the journal gives its
 * length. */
static sl_rc read_check_in_timer(struct sl *sl, const struct sl_production *prod,
                                 const uint8_t hash[SL_SHA256_BYTES], struct sl_check_in_timer *ret,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    struct sl_err cause = { 0 };

    sl_rc rc =
        sl_request_note_load(prod->home, prod->vault, SL_REQUEST_NOTE_SILENCE, hash, &text, &cause);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_OK)
        rc = sl_check_in_timer_read(sl_secret_expose(text), ret, &cause);
    if (rc != SL_OK) {
        sl_warn(sl, SL_TAG("days-not-counted", .cause = &cause),
                _("the saved number of days without a check-in cannot be read, so counting starts "
                  "again today, and you must wait longer before you may sign: %s"),
                cause.text);
        ret->wait_days = 1;
    }
    return SL_OK;
}

static void save_check_in_timer(struct sl *sl, const struct sl_production *prod,
                                const uint8_t hash[SL_SHA256_BYTES],
                                const struct sl_check_in_timer *timer)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_CHECK_IN_BYTES_MAX);
    struct sl_err cause = { 0 };

    sl_rc rc = sl_check_in_timer_write(timer, &out, &cause);
    if (rc == SL_OK)
        rc = sl_request_note_store(prod->home, prod->vault, SL_REQUEST_NOTE_SILENCE, hash,
                                   sl_buf_view(&out), &cause);
    if (rc != SL_OK)
        sl_warn(sl, SL_TAG("days-not-counted", .cause = &cause),
                _("cannot save today's count of days without a check-in, so today does not count "
                  "towards the wait before you may sign: %s"),
                cause.text);
}

static void describe_check_in_timer(const struct sl_check_in_timer *timer,
                                    struct sl_text_line *line)
{
    line->wait_days = timer->wait_days;
    line->silent_days = sl_check_in_days_inactive(timer);
    line->observations = timer->checks;
    line->heard = timer->resets;
    line->first_seen = timer->first_check;
    line->early = line->silent_days < timer->wait_days;
}

static void warn_if_day_does_not_count(struct sl *sl, const struct sl_journal *j)
{
    const struct sl_news_count count = sl_news_count_answering_majority(j);
    const struct sl_news_advice advice = sl_news_advice_make(j->vault, count);

    if (!count.enough)
        sl_warn(sl, SL_TAG("days-need-keepers", .keepers = advice.names.text),
                _("today does not count as a day without a check-in: only %u of %u keepers answer, "
                  "and %u are needed\n"
                  "  %s\n"
                  "  if one is gone for good, run: safelight keeper lost NAME"),
                count.count, count.total, count.needed, advice.text);
}

/* The timer has about 12 KiB, which is too large for the stack. The caller frees *ret. */
static sl_rc load_timer(struct sl *sl, const struct sl_production *prod,
                        const uint8_t hash[SL_SHA256_BYTES], struct sl_check_in_timer **ret,
                        struct sl_err *err)
{
    struct sl_check_in_timer *timer = calloc(1, sizeof *timer);

    SL_TRY(sl_check_alloc(timer, err));
    sl_rc rc = read_check_in_timer(sl, prod, hash, timer, err);
    if (rc == SL_OK)
        *ret = timer;
    else
        free(timer);
    return rc;
}

sl_rc sl_trustee_check_in_advance_timer(struct sl *sl, const struct sl_production *prod,
                                        const struct sl_journal *j,
                                        const uint8_t hash[SL_SHA256_BYTES],
                                        const struct sl_check_in_wait *wait,
                                        struct sl_text_line *line, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    struct sl_check_in_timer *timer = NULL;
    struct timespec now = { 0 };

    SL_TRY(load_timer(sl, prod, hash, &timer, err));
    /* The longest waiting period ever seen is kept, because a keeper may hide the entry that set
     * it. */
    timer->wait_days = wait->days > timer->wait_days ? wait->days : timer->wait_days;
    if (os->clock(os->self, &now) == 0) { /* If the clock cannot be read, no time is counted. */
        sl_check_in_timer_update(timer, j, wait, now.tv_sec);
        if (sl_journal_io_status(j, NULL) == SL_OK)
            save_check_in_timer(sl, prod, hash, timer);
    }
    describe_check_in_timer(timer, line);
    free(timer);
    if (line->early)
        warn_if_day_does_not_count(sl, j);
    return sl_journal_io_status(j, err);
}

sl_rc sl_trustee_check_in_describe_timer(struct sl *sl, const struct sl_production *prod,
                                         const uint8_t hash[SL_SHA256_BYTES],
                                         struct sl_text_line *line, struct sl_err *err)
{
    struct sl_check_in_timer *timer = NULL;

    SL_TRY(load_timer(sl, prod, hash, &timer, err));
    if (timer->wait_days > 0)
        describe_check_in_timer(timer, line);
    free(timer);
    return SL_OK;
}

sl_rc sl_trustee_check_in_require_wait_over(const struct sl_text_line *line, bool skip_wait,
                                            struct sl_err *err)
{
    if (!line->early || skip_wait)
        return SL_OK;
    if (line->silent_days >= line->wait_days)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("too-early-to-sign"),
            _("a journal entry that requests this signature cannot be read now, and it "
              "may ask you to sign only after missed check-ins\n"
              "  try again later, or add --now if you know that it does not"));
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("too-early-to-sign"),
        _("this text should be signed only after %u days without a check-in, and this "
          "key folder has counted %u\n"
          "  if you know more than the journal, for example about an arrest, add --now"),
        line->wait_days, line->silent_days);
}
