/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and parses withdrawals of a released film and objections to them, and counts their
 * signatures.
 */
#include "signing/withdrawal.h"

#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/io_error.h"
#include "base/message.h"

#define WITHDRAWAL_FIRST_LINE "# SAFELIGHT WITHDRAWAL 1\n"
#define OBJECTION_FIRST_LINE  "# SAFELIGHT OBJECTION 1\n"
#define HASH_TEXT             SL_HEX_LEN(SL_SHA256_BYTES)

bool sl_withdrawal_has_header(struct sl_view text)
{
    return sl_field_has_prefix(text, WITHDRAWAL_FIRST_LINE) ||
           sl_field_has_prefix(text, OBJECTION_FIRST_LINE);
}

sl_rc sl_withdrawal_write(const struct sl_withdrawal *w, struct sl_buf *out, struct sl_err *err)
{
    const char *first = w->is_objection ? OBJECTION_FIRST_LINE : WITHDRAWAL_FIRST_LINE;
    char hash[HASH_TEXT + 1] = "";

    sl_hex_encode((struct sl_view){ w->release, sizeof w->release }, hash);
    SL_TRY(sl_buf_put(out, sl_view_of(first), err));
    if (w->is_objection)
        return sl_field_write("release", hash, HASH_TEXT, out, err);
    SL_TRY(sl_field_write("film", w->film, SL_RELEASE_VALUE_MAX, out, err));
    SL_TRY(sl_field_write("release", hash, HASH_TEXT, out, err));
    return sl_field_write("reason", w->reason, SL_RELEASE_VALUE_MAX, out, err);
}

static bool parse_withdrawal_text(struct sl_view in, struct sl_withdrawal *w)
{
    char hash[HASH_TEXT + 1];

    w->is_objection = sl_field_has_prefix(in, OBJECTION_FIRST_LINE);
    (void)sl_view_until(&in, '\n');
    if (!w->is_objection && !sl_field_parse(&in, "film", w->film, SL_RELEASE_VALUE_MAX))
        return false;
    if (!sl_field_parse(&in, "release", hash, HASH_TEXT) ||
        !sl_hex_decode(sl_view_of(hash), w->release, sizeof w->release))
        return false;
    return w->is_objection || sl_field_parse(&in, "reason", w->reason, SL_RELEASE_VALUE_MAX);
}

sl_rc sl_withdrawal_read(struct sl_view in, struct sl_withdrawal *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) reencoded = sl_buf_upto(in.len + 1);
    struct sl_withdrawal w = { 0 };

    const sl_rc rc = sl_withdrawal_has_header(in) && parse_withdrawal_text(in, &w)
                         ? sl_withdrawal_write(&w, &reencoded, err)
                         : SL_E_USAGE;
    SL_TRY(sl_only_io_error(rc));
    /* The text must be byte for byte what the writer produces from its values (WITHDRAW-3). */
    if (rc == SL_OK && sl_field_equal(sl_buf_view(&reencoded), in)) {
        *ret = w;
        return SL_OK;
    }
    return sl_fail(
        err, SL_E_USAGE,
        _("this text is not a valid request to withdraw a film, or a valid objection to one"));
}

sl_rc sl_withdrawal_verified_signers(const struct sl_signers_file *signers, struct sl_view file,
                                     const struct sl_view signatures[SL_TRUSTEES_MAX],
                                     const struct sl_withdrawal *expected, uint32_t *ret,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_withdrawal parsed;
    struct sl_verify_result result;
    uint32_t signed_by = 0;

    SL_TRY(sl_verify_signed_text(signers, file, signatures, &text, &result, err));
    const sl_rc rc = result.valid_count > 0 ? sl_withdrawal_read(sl_buf_view(&text), &parsed, err)
                                            : SL_E_REFUSED;
    SL_TRY(sl_only_io_error(rc));
    /* The title must match too, because the signers read the title and not the hash. */
    if (rc == SL_OK && parsed.is_objection == expected->is_objection &&
        memcmp(parsed.release, expected->release, sizeof parsed.release) == 0 &&
        (parsed.is_objection || strcmp(parsed.film, expected->film) == 0))
        for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++)
            signed_by |= result.status[i - 1] == SL_SIGNATURE_VALID ? 1u << i : 0;
    *ret = signed_by;
    return SL_OK;
}

struct sl_withdrawal_tally sl_withdrawal_count_signatures(unsigned need, uint32_t signed_by,
                                                          uint32_t objectors)
{
    struct sl_withdrawal_tally ret = { .count =
                                           (unsigned)__builtin_popcount(signed_by & ~objectors),
                                       .objections = (unsigned)__builtin_popcount(objectors) };

    ret.need = need + ret.objections;
    ret.is_valid = ret.count >= ret.need;
    return ret;
}

bool sl_withdrawal_is_impossible(unsigned need, unsigned count, unsigned objections)
{
    return count - objections < need + objections;
}
