/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies a text's signatures against a signers file, and describes the result in a sentence.
 */
#include "signing/verify.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"

/* Signature number i counts only if it was made with key i of the signers file, so each signer
 * counts once (TEXT-3). */
static enum sl_signature_status verify_one_signature(const struct sl_signers_file *signers,
                                                     unsigned number, struct sl_view file,
                                                     struct sl_view letter)
{
    struct sl_ssh_signature s;

    if (file.len == 0)
        return SL_SIGNATURE_ABSENT;
    if (!sl_ssh_signature_parse(file, &s))
        return SL_SIGNATURE_DAMAGED;
    if (number > signers->count || (signers->present >> number & 1) == 0 ||
        memcmp(s.key, signers->keys[number - 1], sizeof s.key) != 0)
        return SL_SIGNATURE_WRONG_KEY;
    return sl_ssh_sign_verify(&s, letter) ? SL_SIGNATURE_VALID : SL_SIGNATURE_OTHER_TEXT;
}

static bool any_signature_has_status(const struct sl_verify_result *result,
                                     enum sl_signature_status status)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        if (result->status[i] == status)
            return true;
    return false;
}

static enum sl_verify_outcome decide_signature_outcome(const struct sl_verify_result *result,
                                                       bool is_personal)
{
    if (result->valid_count >= result->need)
        return is_personal ? SL_VERIFY_PERSON : SL_VERIFY_FILMMAKERS;
    if (result->valid_count > 0)
        return SL_VERIFY_TOO_FEW;
    if (any_signature_has_status(result, SL_SIGNATURE_OTHER_TEXT))
        return SL_VERIFY_ALTERED;
    return any_signature_has_status(result, SL_SIGNATURE_DAMAGED) ? SL_VERIFY_DAMAGED
                                                                  : SL_VERIFY_UNKNOWN_SIGNERS;
}

static void tally_signatures(const struct sl_signers_file *signers,
                             const struct sl_view signatures[SL_TRUSTEES_MAX], struct sl_view text,
                             struct sl_verify_result *result)
{
    result->valid_count = 0;
    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        result->status[i - 1] = verify_one_signature(signers, i, signatures[i - 1], text);
        result->valid_count += result->status[i - 1] == SL_SIGNATURE_VALID ? 1 : 0;
    }
}

/* Removes what mail programs add invisibly: spaces and tabs at the end of each line, and empty
 * lines at the end of the text (TEXT-2). */
static sl_rc strip_trailing_whitespace(struct sl_view text, struct sl_buf *ret, struct sl_err *err)
{
    size_t content_end = 0;

    while (text.len > 0) {
        struct sl_view line = sl_view_until(&text, '\n');
        while (line.len > 0 && (line.at[line.len - 1] == ' ' || line.at[line.len - 1] == '\t'))
            line.len--;
        SL_TRY(sl_buf_put(ret, line, err));
        SL_TRY(sl_buf_put(ret, (struct sl_view){ (const uint8_t *)"\n", 1 }, err));
        content_end = line.len > 0 ? ret->len : content_end;
    }
    ret->len = content_end;
    return SL_OK;
}

/* If the text that enough keys have signed is itself another signers file, it is the successor of
 * the current one (VOICE-15). */
static void detect_successor_signers(const struct sl_signers_file *signers, struct sl_view text,
                                     struct sl_verify_result *result)
{
    SL_AUTO_CLEAR(buf) current = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    struct sl_signers_file next;

    if (result->outcome != SL_VERIFY_FILMMAKERS ||
        sl_signers_file_read(text, &next, NULL) != SL_OK || next.is_personal ||
        sl_signers_file_write(signers, &current, NULL) != SL_OK ||
        sl_field_equal(text, sl_buf_view(&current)))
        return;
    result->outcome = SL_VERIFY_SUCCESSOR;
    sl_signers_fingerprint(text, result->successor_fingerprint);
}

void sl_verify_merge_successor_signers_result(struct sl_verify_result *result,
                                              const struct sl_verify_result *successor)
{
    bool may_merge =
        result->outcome == SL_VERIFY_UNKNOWN_SIGNERS || result->outcome == SL_VERIFY_SUCCESSOR;
    bool conflicts = result->outcome == SL_VERIFY_SUCCESSOR &&
                     strcmp(result->successor_fingerprint, successor->successor_fingerprint) != 0;

    if (!may_merge || (successor->outcome != SL_VERIFY_SUCCESSOR &&
                       successor->outcome != SL_VERIFY_RIVAL_SUCCESSORS))
        return;
    result->outcome = successor->outcome == SL_VERIFY_RIVAL_SUCCESSORS || conflicts
                          ? SL_VERIFY_RIVAL_SUCCESSORS
                          : SL_VERIFY_SUCCESSOR;
    memcpy(result->successor_fingerprint, successor->successor_fingerprint,
           sizeof result->successor_fingerprint);
}

sl_rc sl_verify_signed_text(const struct sl_signers_file *signers, struct sl_view file,
                            const struct sl_view signatures[SL_TRUSTEES_MAX], struct sl_buf *ret,
                            struct sl_verify_result *verification, struct sl_err *err)
{
    struct sl_verify_result result = { .need = signers->need, .count = signers->count };
    size_t start = ret->len;

    SL_TRY(sl_letter_normalise_line_endings(file, ret, &result.was_normalised, err));
    struct sl_view text = { ret->at + start, ret->len - start };
    tally_signatures(signers, signatures, text, &result);
    if (result.valid_count == 0 && any_signature_has_status(&result, SL_SIGNATURE_OTHER_TEXT)) {
        SL_AUTO_CLEAR(buf) stripped = sl_buf_upto(text.len);
        struct sl_verify_result retry = result;
        SL_TRY(strip_trailing_whitespace(text, &stripped, err));
        tally_signatures(signers, signatures, sl_buf_view(&stripped), &retry);
        if (retry.valid_count > 0) {
            memcpy(ret->at + start, stripped.at, stripped.len);
            ret->len = start + stripped.len;
            retry.was_normalised = true;
            result = retry;
        }
    }
    result.outcome = decide_signature_outcome(&result, signers->is_personal);
    detect_successor_signers(signers, (struct sl_view){ ret->at + start, ret->len - start },
                             &result);
    *verification = result;
    return SL_OK;
}

sl_rc sl_verify_signed_letter(const struct sl_signers_file *signers, struct sl_view file,
                              const struct sl_view signatures[SL_TRUSTEES_MAX],
                              struct sl_buf *letter, struct sl_verify_result *ret,
                              struct sl_err *err)
{
    size_t start = letter->len;
    struct sl_verify_result result;

    SL_TRY(sl_verify_signed_text(signers, file, signatures, letter, &result, err));
    /* The letter's content is examined only after enough signatures are verified (TEXT-4). */
    if (sl_verify_result_to_rc(&result) == SL_OK)
        SL_TRY(
            sl_letter_validate((struct sl_view){ letter->at + start, letter->len - start }, err));
    *ret = result;
    return SL_OK;
}

void sl_verify_describe_result(const struct sl_verify_result *result,
                               char ret[SL_VERIFY_SENTENCE_SIZE])
{
    const char *sentence = "";

    switch (result->outcome) {
    case SL_VERIFY_FILMMAKERS:
        (void)snprintf(ret, SL_VERIFY_SENTENCE_SIZE,
                       _("Signed by the film-makers: %u of %u signed this text."),
                       result->valid_count, result->count);
        return;
    case SL_VERIFY_TOO_FEW:
        (void)snprintf(
            ret, SL_VERIFY_SENTENCE_SIZE,
            _("Not a statement of the film-makers: it has only %u of the %u signatures needed."),
            result->valid_count, result->need);
        return;
    case SL_VERIFY_PERSON:
        sentence = _("Signed by the person to whom this page or signers file belongs.");
        break;
    case SL_VERIFY_ALTERED:
        sentence =
            _("This text is not the one that they signed: it differs from the signers' original.");
        break;
    case SL_VERIFY_DAMAGED:
        sentence = _("No signature arrived intact. Get new copies of the text and its signatures.");
        break;
    case SL_VERIFY_UNKNOWN_SIGNERS:
        sentence =
            _("Not signed by the people who gave you this page or signers file. Somebody may be "
              "pretending to be them. Call them.");
        break;
    case SL_VERIFY_SUCCESSOR:
        (void)snprintf(
            ret, SL_VERIFY_SENTENCE_SIZE,
            _("The film-makers have new signing keys. Call somebody whom you already know, compare "
              "the fingerprint %s, then keep the new signers file (VOICE.txt)."),
            result->successor_fingerprint);
        return;
    case SL_VERIFY_RIVAL_SUCCESSORS:
        sentence = _("Two different sets of new signing keys were signed, so somebody else has the "
                     "film-makers' old keys. Trust neither set. Call the film-makers.");
        break;
    }
    (void)snprintf(ret, SL_VERIFY_SENTENCE_SIZE, "%s", sentence);
}

sl_rc sl_verify_result_to_rc(const struct sl_verify_result *result)
{
    if (result->outcome == SL_VERIFY_FILMMAKERS || result->outcome == SL_VERIFY_PERSON)
        return SL_OK;
    if (result->outcome == SL_VERIFY_SUCCESSOR)
        return SL_E_UNSAFE;
    return result->outcome == SL_VERIFY_DAMAGED ? SL_E_BROKEN : SL_E_REFUSED;
}

void sl_verify_advise_fingerprint_check(struct sl_view signers, char ret[SL_VERIFY_SENTENCE_SIZE])
{
    char fingerprint[SL_SIGNERS_FINGERPRINT_TEXT];

    sl_signers_fingerprint(signers, fingerprint);
    (void)snprintf(ret, SL_VERIFY_SENTENCE_SIZE,
                   _("Intact. You know who signed it only if you got this fingerprint from another "
                     "source: %s"),
                   fingerprint);
}
