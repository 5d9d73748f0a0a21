/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies who signed a letter, in voice.html. The steps are those of publish/letter_check.c, which
 * does the same for files on a disk, and the verdict comes from the same modules.
 */
#include "signing/letter.h"

#include <stdio.h>

#include "base/hex.h"
#include "base/message.h"
#include "common/page.h"
#include "signing/classify.h"
#include "text/text.h"
#include "voice/inputs.h"

/* ---- describing the signers file that is embedded in the page ---- */

PAGE_CALL(page_describe_signers)
{
    struct sl_signers_file signers;
    struct sl_err err = { 0 };
    char text[SL_VERIFY_SENTENCE_SIZE];

    if (sl_signers_file_read(page_get_input(SLOT_SIGNERS), &signers, &err) != SL_OK)
        return;
    if (signers.is_personal)
        (void)snprintf(text, sizeof text, "%s",
                       _("This page checks one person's own signature, not a joint signature of "
                         "the film-makers."));
    else
        (void)snprintf(
            text, sizeof text,
            _("This page checks the signatures of the film-makers. A text is their statement only "
              "if %u of their %u keys have signed it. What one of them says alone does not count."),
            signers.need, signers.count);
    page_pass_text_to_script("who", text);
    if (!signers.is_personal)
        page_pass_text_to_script("film", "");
}

/* ---- verifying a letter ---- */

static void report_bad_signatures(const struct sl_verify_result *result)
{
    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        char text[SL_VERIFY_SENTENCE_SIZE] = "";
        if (result->status[i - 1] == SL_SIGNATURE_OTHER_TEXT)
            (void)snprintf(text, sizeof text, _("Signature %u is for a different text."), i);
        else if (result->status[i - 1] == SL_SIGNATURE_WRONG_KEY)
            (void)snprintf(text, sizeof text,
                           _("Signature %u is by a key that this page does not know."), i);
        else if (result->status[i - 1] == SL_SIGNATURE_DAMAGED)
            (void)snprintf(text, sizeof text, _("Signature %u is damaged. Get a new copy."), i);
        if (text[0] != '\0')
            page_pass_text_to_script("note", text);
    }
}

/* A joint letter and its list of names are shown with the same fingerprint, so that readers can
 * match them without computing a hash. */
static void report_joint_letter(struct sl_view letter)
{
    struct sl_text_class class;
    char text[SL_VERIFY_SENTENCE_SIZE], fingerprint[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = "";

    sl_rc rc = sl_classify_text(letter, &class, NULL);
    const char *caveat = sl_classify_imitation_warning(&class, rc);
    struct sl_joint_list list = class.list;
    if (caveat != NULL)
        page_pass_text_to_script("note", caveat);
    if (rc != SL_OK)
        return;
    if (class.kind == SL_KIND_JOINT_LETTER) {
        sl_sha256_of(letter, list.letter_hash);
        (void)snprintf(text, sizeof text,
                       _("This is a joint letter, to be published with %u names or more. Its list "
                         "of names must show the same fingerprint:"),
                       class.promise.min_names);
    } else if (class.kind == SL_KIND_NAME_LIST) {
        (void)snprintf(text, sizeof text,
                       _("This is a list of %u names for the letter with this fingerprint:"),
                       list.name_count);
    } else {
        return;
    }
    sl_hex_encode((struct sl_view){ list.letter_hash, sizeof list.letter_hash }, fingerprint);
    page_pass_text_to_script("joint", text);
    page_pass_text_to_script("joint-digits", fingerprint);
}

/* Call this only after enough signatures are verified, because no other text may be shown
 * (TEXT-4). */
static void report_verified_letter(struct sl_view letter)
{
    uint8_t hash[SL_SHA256_BYTES];
    char text[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = "";

    page_pass_bytes_to_script("letter", letter);
    report_joint_letter(letter);
    if (!sl_letter_parse_original_hash(letter, hash))
        return;
    sl_hex_encode((struct sl_view){ hash, sizeof hash }, text);
    page_pass_text_to_script("original", text);
}

static sl_rc fail_no_signature(const struct sl_signature_search *found, struct sl_err *err)
{
    return sl_fail(err, SL_E_MISSING, "%s",
                   found->for_other_texts > 0
                       ? _("No signature matches this text. The signatures are for "
                           "another text, or this text was changed.")
                       : _("This text came without a signature, so its author cannot be "
                           "checked. Choose the files that end in .sig, too."));
}

static sl_rc verify_letter(struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    char sentence[SL_VERIFY_SENTENCE_SIZE];
    struct sl_signers_file signers;
    struct sl_signature_search found;
    struct sl_verify_result result;

    if (page_get_input(SLOT_LETTER).len > SL_LETTER_FILE_MAX)
        return sl_fail(err, SL_E_USAGE, _("This file is too large to be a letter."));
    SL_TRY(sl_text_convert_if_utf16(page_get_input(SLOT_LETTER), &file, err));
    SL_TRY(sl_signers_file_read(page_get_input(SLOT_SIGNERS), &signers, err));
    SL_TRY(page_collect_signatures(SLOT_LETTER, &signers, sl_buf_view(&file), &found, err));
    if (!page_has_signature(&found))
        return fail_no_signature(&found, err);
    page_pass_text_to_script("signed", "");
    SL_TRY(sl_verify_signed_letter(&signers, sl_buf_view(&file), found.signatures, &letter, &result,
                                   err));
    sl_verify_merge_successor_signers_result(&result, page_get_successor_signers_result());
    sl_verify_describe_result(&result, sentence);
    page_pass_text_to_script("sentence", sentence);
    if (result.outcome == SL_VERIFY_SUCCESSOR)
        page_pass_text_to_script("heirs", result.successor_fingerprint);
    if (result.was_normalised)
        page_pass_text_to_script(
            "note",
            _("A mail program had changed the line endings. They were restored for this check."));
    report_bad_signatures(&result);
    if (sl_verify_result_to_rc(&result) == SL_OK)
        report_verified_letter(sl_buf_view(&letter));
    return sl_verify_result_to_rc(&result);
}

PAGE_CALL(page_verify_letter)
{
    struct sl_err err = { 0 };
    sl_rc rc = verify_letter(&err);

    page_report_outcome(rc, err.text);
}
