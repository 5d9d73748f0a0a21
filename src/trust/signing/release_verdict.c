/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Composes the verdict on a received release: its signatures, altered, missing or extra files, and
 * any withdrawal.
 */
#include "signing/release_verdict.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

/* buffer size for a phrase such as "3 valid signatures", in any language */
#define COUNT_PHRASE_SIZE 80u

/* Returns SL_OK if enough film-makers signed RELEASE.txt. Otherwise the message must show nothing
 * from that file, which may be forged (TEXT-4). */
static sl_rc describe_signature_failure(const struct sl_verify_result *result,
                                        char ret[SL_RELEASE_VERDICT_SIZE])
{
    switch (result->outcome) {
    case SL_VERIFY_FILMMAKERS: return SL_OK;
    case SL_VERIFY_PERSON: /* A personal signing key cannot release a film (VOICE-7). */
        (void)snprintf(ret, SL_RELEASE_VERDICT_SIZE, "%s",
                       _("Not released: only one person has signed, with a personal key that "
                         "cannot release a film."));
        return SL_E_REFUSED;
    case SL_VERIFY_TOO_FEW:
        (void)snprintf(ret, SL_RELEASE_VERDICT_SIZE,
                       _("Not released: it has only %u of the %u signatures needed. Do not show "
                         "the film. Ask your contact."),
                       result->valid_count, result->need);
        return SL_E_REFUSED;
    default: sl_verify_describe_result(result, ret); return sl_verify_result_to_rc(result);
    }
}

static sl_rc describe_altered_files(const struct sl_release_facts *f,
                                    char ret[SL_RELEASE_VERDICT_SIZE])
{
    if (f->altered == 1)
        (void)snprintf(ret, SL_RELEASE_VERDICT_SIZE,
                       f->missing == 1 ? _("%s is missing: get a copy of it")
                                       : _("%s differs from the signed file: get a new copy"),
                       f->first_altered);
    else if (f->missing == f->altered)
        (void)snprintf(ret, SL_RELEASE_VERDICT_SIZE,
                       _("%zu of %zu files are missing, such as %s: get copies of them"),
                       f->missing, f->files, f->first_altered);
    else if (f->missing > 0)
        (void)snprintf(ret, SL_RELEASE_VERDICT_SIZE,
                       _("%zu of %zu files are missing or differ from the signed files, such as "
                         "%s: get new copies"),
                       f->altered, f->files, f->first_altered);
    else
        (void)snprintf(ret, SL_RELEASE_VERDICT_SIZE,
                       _("%zu of %zu files differ from the signed files: get new copies"),
                       f->altered, f->files);
    return SL_E_BROKEN;
}

static void append_unlisted_files_note(const struct sl_release_facts *f,
                                       char ret[SL_RELEASE_VERDICT_SIZE])
{
    size_t used = strlen(ret);

    if (f->unlisted == 1)
        (void)snprintf(ret + used, SL_RELEASE_VERDICT_SIZE - used,
                       _(" 1 file here is not part of the release: %s"), f->first_unlisted);
    else if (f->unlisted > 1)
        (void)snprintf(ret + used, SL_RELEASE_VERDICT_SIZE - used,
                       _(" %zu files here are not part of the release, such as: %s"), f->unlisted,
                       f->first_unlisted);
}

/* A valid withdrawal takes effect after 14 days (WITHDRAW-1). The person who received it counts
 * those days; no machine's clock does. */
static sl_rc append_withdrawal_note(const struct sl_release_facts *f,
                                    char ret[SL_RELEASE_VERDICT_SIZE])
{
    const struct sl_withdrawal_tally *tally = &f->withdrawal;
    size_t used = strlen(ret);
    const char *full_stop = ret[used - 1] == '.' ? "" : ".";
    char count[COUNT_PHRASE_SIZE], against[COUNT_PHRASE_SIZE];

    if (!f->has_withdrawal)
        return SL_OK;
    if (tally->is_valid) {
        (void)snprintf(ret + used, SL_RELEASE_VERDICT_SIZE - used,
                       _("%s %u of %u signers ask to withdraw the film. Tell every contact today. "
                         "If the withdrawal is still valid in 14 days, the film is withdrawn."),
                       full_stop, tally->count, f->signatures.count);
        return SL_E_UNSAFE;
    }
    (void)snprintf(count, sizeof count,
                   tally->count == 1 ? _("%u valid signature") : _("%u valid signatures"),
                   tally->count);
    (void)snprintf(against, sizeof against,
                   tally->objections == 1 ? _("%u objection") : _("%u objections"),
                   tally->objections);
    (void)snprintf(ret + used, SL_RELEASE_VERDICT_SIZE - used,
                   _("%s Not withdrawn: %s, %s, %u needed.%s"), full_stop, count, against,
                   tally->need,
                   tally->objections > 0 ? _(" Somebody may have been forced to sign.") : "");
    return SL_OK;
}

static sl_rc describe_intact_release(const struct sl_release_facts *f,
                                     char ret[SL_RELEASE_VERDICT_SIZE])
{
    if (f->enclosed_signers.len == 0) {
        (void)snprintf(ret, SL_RELEASE_VERDICT_SIZE,
                       _("Signed by the film-makers: %u of %u signed. All %zu files are intact."),
                       f->signatures.valid_count, f->signatures.count, f->files);
        return SL_OK;
    }
    sl_verify_advise_fingerprint_check(f->enclosed_signers, ret);
    return SL_E_UNSAFE;
}

sl_rc sl_release_verdict_describe(const struct sl_release_facts *f,
                                  char ret[SL_RELEASE_VERDICT_SIZE])
{
    sl_rc rc = describe_signature_failure(&f->signatures, ret);

    if (rc != SL_OK)
        return rc;
    rc = f->altered > 0 ? describe_altered_files(f, ret) : describe_intact_release(f, ret);
    if (f->altered == 0)
        append_unlisted_files_note(f, ret);
    sl_rc withdrawal_rc = append_withdrawal_note(f, ret);
    return rc == SL_OK ? withdrawal_rc : rc;
}
