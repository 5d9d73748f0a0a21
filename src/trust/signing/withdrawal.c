/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses withdrawals of a released film and objections to them, and counts their
 * signatures.
 */
#include "signing/withdrawal.h"

#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"

#define WITHDRAWAL "# SAFELIGHT WITHDRAWAL 1\n"
#define OBJECTION  "# SAFELIGHT OBJECTION 1\n"
#define HASH_TEXT  SL_HEX_TEXT(SL_SHA256_BYTES)

bool sl_withdrawal_is(struct sl_view text)
{
    return sl_field_begins(text, WITHDRAWAL) || sl_field_begins(text, OBJECTION);
}

sl_rc sl_withdrawal_write(const struct sl_withdrawal *w, struct sl_buf *out, struct sl_err *err)
{
    const char *first = w->objection ? OBJECTION : WITHDRAWAL;
    char hash[HASH_TEXT + 1] = "";

    sl_hex_write((struct sl_view){ w->release, sizeof w->release }, hash);
    SL_TRY(sl_buf_put(out, sl_view_of(first), err));
    if (w->objection)
        return sl_field_write("release", hash, HASH_TEXT, out, err);
    SL_TRY(sl_field_write("film", w->film, SL_RELEASE_VALUE_MAX, out, err));
    SL_TRY(sl_field_write("release", hash, HASH_TEXT, out, err));
    return sl_field_write("reason", w->reason, SL_RELEASE_VALUE_MAX, out, err);
}

static bool read_all(struct sl_view in, struct sl_withdrawal *w)
{
    char hash[HASH_TEXT + 1];

    w->objection = sl_field_begins(in, OBJECTION);
    (void)sl_view_until(&in, '\n');
    if (!w->objection && !sl_field_take(&in, "film", w->film, SL_RELEASE_VALUE_MAX))
        return false;
    if (!sl_field_take(&in, "release", hash, HASH_TEXT) ||
        !sl_hex_read(sl_view_of(hash), w->release, sizeof w->release))
        return false;
    return w->objection || sl_field_take(&in, "reason", w->reason, SL_RELEASE_VALUE_MAX);
}

sl_rc sl_withdrawal_read(struct sl_view in, struct sl_withdrawal *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(in.len + 1);
    struct sl_withdrawal w = { 0 };

    if (sl_withdrawal_is(in) && read_all(in, &w) &&
        sl_withdrawal_write(&w, &again, NULL) == SL_OK &&
        sl_field_same(sl_buf_view(&again), in)) { /* WITHDRAW-3 */
        *ret = w;
        return SL_OK;
    }
    return sl_fail(
        err, SL_E_USAGE,
        _("this text is not a valid request to withdraw a film, or a valid objection to one"));
}

sl_rc sl_withdrawal_weigh(const struct sl_voice_file *v, struct sl_view file,
                          const struct sl_view signatures[SL_TRUSTEES_MAX],
                          const struct sl_withdrawal *about, uint32_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_ROOM);
    struct sl_withdrawal says;
    struct sl_weighed w;
    uint32_t by = 0;

    SL_TRY(sl_text_weigh(v, file, signatures, &text, &w, err));
    if (w.signers > 0 && sl_withdrawal_read(sl_buf_view(&text), &says, NULL) == SL_OK &&
        says.objection == about->objection &&
        memcmp(says.release, about->release, sizeof says.release) == 0 &&
        (says.objection || strcmp(says.film, about->film) == 0)) /* it is what signers read */
        for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++)
            by |= w.by[i - 1] == SL_SIGNED ? 1u << i : 0;
    *ret = by;
    return SL_OK;
}

struct sl_withdrawing sl_withdrawing(unsigned need, uint32_t by, uint32_t against)
{
    struct sl_withdrawing ret = { .count = (unsigned)__builtin_popcount(by & ~against),
                                  .objections = (unsigned)__builtin_popcount(against) };

    ret.need = need + ret.objections;
    ret.holds = ret.count >= ret.need;
    return ret;
}

bool sl_withdrawing_never(unsigned need, unsigned count, unsigned objections)
{
    return count - objections < need + objections;
}
