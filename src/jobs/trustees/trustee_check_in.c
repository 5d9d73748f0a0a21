/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores in a trustee's home the days without a check-in that a text is waiting for.
 * journal/check_in.h does the counting.
 */
#include "trustees/trustee_check_in.h"

#include <stdlib.h>

#include "base/message.h"
#include "home/request_notes.h"

_Static_assert(SL_SILENCE_BYTES_MAX <= SL_NOTED_BYTES_MAX, "a silence fits a note");

/* One that is damaged is begun anew, which makes it late and never early: that the text waits is
 * sure, and the journal says how long. */
static sl_rc load(struct sl *sl, const struct sl_vault_open *o, const uint8_t hash[SL_SHA256_BYTES],
                  struct sl_silence *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    struct sl_err why = { 0 };

    sl_rc rc = sl_noted_get(o->home, o->vault, SL_NOTED_SILENCE, hash, &text, &why);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_OK)
        rc = sl_silence_read(sl_secret_expose(text), ret, &why);
    if (rc != SL_OK) {
        sl_tell(sl, SL_SAY_WARNING,
                _("the saved number of days without a check-in cannot be read, so counting starts "
                  "again today, and you must wait longer before you may sign: %s"),
                why.text);
        ret->wait = 1;
    }
    return SL_OK;
}

static void keep(struct sl *sl, const struct sl_vault_open *o, const uint8_t hash[SL_SHA256_BYTES],
                 const struct sl_silence *s)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_SILENCE_BYTES_MAX);
    struct sl_err why = { 0 };

    sl_rc rc = sl_silence_write(s, &out, &why);
    if (rc == SL_OK)
        rc = sl_noted_put(o->home, o->vault, SL_NOTED_SILENCE, hash, sl_buf_view(&out), &why);
    if (rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("cannot save today's count of days without a check-in, so today does not count "
                  "towards the wait before you may sign: %s"),
                why.text);
}

static void fill(const struct sl_silence *s, struct sl_text_line *line)
{
    line->wait_days = s->wait;
    line->silent_days = sl_silence_days(s);
    line->looks = s->looks;
    line->heard = s->heard;
    line->first_seen = s->first;
    line->early = line->silent_days < s->wait;
}

/* A silence is too large for a stack: some 12 KiB. */
static sl_rc begin(struct sl *sl, const struct sl_vault_open *o,
                   const uint8_t hash[SL_SHA256_BYTES], struct sl_silence **ret, struct sl_err *err)
{
    struct sl_silence *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    sl_rc rc = load(sl, o, hash, s, err);
    if (rc == SL_OK)
        *ret = s;
    else
        free(s);
    return rc;
}

sl_rc sl_vigil_look(struct sl *sl, const struct sl_vault_open *o, const struct sl_journal *j,
                    const uint8_t hash[SL_SHA256_BYTES], const struct sl_wait *w,
                    struct sl_text_line *line, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    struct sl_silence *s = NULL;
    struct timespec now = { 0 };

    SL_TRY(begin(sl, o, hash, &s, err));
    s->wait = w->days > s->wait ? w->days : s->wait; /* a keeper may hide the longest */
    if (os->clock(os->self, &now) == 0) {            /* without a clock no time passes */
        sl_silence_look(s, j, w, now.tv_sec);
        if (sl_journal_sound(j, NULL) == SL_OK)
            keep(sl, o, hash, s);
    }
    fill(s, line);
    free(s);
    return sl_journal_sound(j, err);
}

sl_rc sl_vigil_recall(struct sl *sl, const struct sl_vault_open *o,
                      const uint8_t hash[SL_SHA256_BYTES], struct sl_text_line *line,
                      struct sl_err *err)
{
    struct sl_silence *s = NULL;

    SL_TRY(begin(sl, o, hash, &s, err));
    if (s->wait > 0)
        fill(s, line);
    free(s);
    return SL_OK;
}

sl_rc sl_vigil_judge(const struct sl_text_line *line, bool now, struct sl_err *err)
{
    if (!line->early || now)
        return SL_OK;
    if (line->silent_days >= line->wait_days)
        return sl_fail(err, SL_E_REFUSED,
                       _("a journal entry that requests this signature cannot be read now, and it "
                         "may ask you to sign only after missed check-ins\n"
                         "  try again later, or add --now if you know that it does not"));
    return sl_fail(err, SL_E_REFUSED,
                   _("this text should be signed only after %u days without a check-in, and this "
                     "key folder has counted %u\n"
                     "  if you know more than the journal, for example about an arrest, add --now"),
                   line->wait_days, line->silent_days);
}
