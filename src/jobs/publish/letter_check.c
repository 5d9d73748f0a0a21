/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release check LETTER.txt` command: verifies a letter and the signatures in its folder
 * against a signers file that the reader obtained earlier. It needs no home and no keeper.
 * signing/verify.h does the verification.
 */
#include "signing/verify.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "publish/letter_files.h"
#include "publish/signature_files.h"
#include "publish/signers_successor.h"
#include "user_files/files.h"

_Static_assert(SL_FILE_FINGERPRINT_TEXT == SL_SIGNERS_FINGERPRINT_TEXT, "a fingerprint fits");
_Static_assert(sizeof((struct sl_letter_checked *)0)->sentence == SL_VERIFY_SENTENCE_SIZE,
               "a sentence");

static bool is_folder(const struct sl_os *os, const char *path)
{
    struct stat st;

    return os->fstatat(os->self, SL_OS_CWD, path, &st) == 0 && S_ISDIR(st.st_mode);
}

static sl_rc require_signature_files(struct sl *sl, const char *text_path, struct sl_view file,
                                     const struct sl_signers_file *signers,
                                     struct sl_signature_files *ret, struct sl_err *err)
{
    char example_path[SL_PATH_MAX + 1];

    SL_TRY(sl_signature_files_find(sl, text_path, file, signers, SL_UNREADABLE_WARNS, ret, err));
    if (ret->count > 0)
        return SL_OK;
    if (ret->for_other_texts > 0)
        return sl_fail(err, SL_E_MISSING,
                       N_("there is no signature of '%s' in its folder: the %u signature by these "
                          "signers is for another text, or this text was changed",
                          "there is no signature of '%s' in its folder: the %u signatures by these "
                          "signers are for other texts, or this text was changed",
                          ret->for_other_texts),
                       sl_printable(text_path).text, ret->for_other_texts);
    SL_TRY(sl_letter_signature_path(text_path, 1, example_path, err));
    return sl_fail(err, SL_E_MISSING,
                   _("there is no signature in the folder of '%s': looked for files like '%s', and "
                     "for renamed ones"),
                   sl_printable(text_path).text, sl_printable(example_path).text);
}

static void fill_check_result(const struct sl_verify_result *result, struct sl_view letter,
                              struct sl_letter_checked *ret)
{
    static const char *const status_names[] = {
        [SL_SIGNATURE_ABSENT] = "none",           [SL_SIGNATURE_VALID] = "signed",
        [SL_SIGNATURE_OTHER_TEXT] = "other-text", [SL_SIGNATURE_WRONG_KEY] = "strange-key",
        [SL_SIGNATURE_DAMAGED] = "damaged",
    };
    uint8_t original_hash[SL_SHA256_BYTES];

    ret->undone = result->was_normalised;
    ret->need = result->need;
    ret->keys = result->count;
    ret->signers = result->valid_count;
    if (result->outcome == SL_VERIFY_SUCCESSOR)
        (void)snprintf(ret->next_fingerprint, sizeof ret->next_fingerprint, "%s",
                       result->successor_fingerprint);
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        ret->signatures[i].is = status_names[result->status[i]];
    sl_verify_describe_result(result, ret->sentence);
    /* TEXT-4: nothing from the text, not even the hash of its original, is shown without enough
     * valid signatures. */
    if (sl_verify_result_to_rc(result) != SL_OK ||
        !sl_letter_parse_original_hash(letter, original_hash))
        return;
    sl_hex_encode((struct sl_view){ original_hash, sizeof original_hash }, ret->original);
}

static void warn_if_misleading_text(struct sl *sl, struct sl_view letter)
{
    struct sl_text_class class;

    sl_rc rc = sl_classify_text(letter, &class, NULL);
    const char *caveat = sl_classify_imitation_warning(&class, rc);
    if (caveat != NULL)
        sl_warn(sl, NULL, "%s", caveat);
}

static sl_rc verify_letter(struct sl *sl, const struct sl_letter_check *job,
                           struct sl_signature_files *signatures, struct sl_letter_checked *ret,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_CLEAR(buf) signers_text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_signers_file signers;
    struct sl_verify_result result;

    SL_TRY(sl_letter_read_as_utf8(sl, job->text, &file, err));
    SL_TRY(sl_signature_files_load_signers(sl, job->text, job->signers_file, &signers_text,
                                           &signers, err));
    if (!ret->filed && sl_field_equal(sl_buf_view(&file), sl_buf_view(&signers_text)))
        return sl_fail(err, SL_E_USAGE,
                       _("a signers file cannot verify itself: use --voice FILE with the VOICE.txt "
                         "that you were given earlier"));
    SL_TRY(require_signature_files(sl, job->text, sl_buf_view(&file), &signers, signatures, err));
    sl_signers_fingerprint(sl_buf_view(&signers_text), ret->fingerprint);
    ret->person = signers.is_personal;
    SL_TRY(sl_verify_signed_letter(&signers, sl_buf_view(&file), signatures->view, &letter, &result,
                                   err));
    if (ret->filed)
        SL_TRY(sl_signers_successor_find(sl, job->text, &signers, &result, err));
    fill_check_result(&result, sl_buf_view(&letter), ret);
    if (sl_verify_result_to_rc(&result) != SL_OK)
        return sl_fail(err, sl_verify_result_to_rc(&result), "%s", ret->sentence);
    warn_if_misleading_text(sl, sl_buf_view(&letter));
    if (ret->filed)
        return SL_OK;
    sl_verify_advise_fingerprint_check(sl_buf_view(&signers_text), ret->sentence);
    return sl_fail(err, SL_E_UNSAFE, "%s", ret->sentence);
}

sl_rc sl_check_letter(struct sl *sl, const struct sl_letter_check *job,
                      struct sl_letter_checked *ret, struct sl_err *err)
{
    struct sl_signature_files signatures = { 0 };

    *ret = (struct sl_letter_checked){ .filed = job->signers_file != NULL };
    if (job->text == NULL || strlen(job->text) > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("name the text file to check"));
    if (is_folder(sl_context_os(sl), job->text))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is a folder: name the text file in it that you want to check"),
                       sl_printable(job->text).text);
    sl_rc rc = verify_letter(sl, job, &signatures, ret, err);
    sl_signature_files_clear(&signatures);
    return rc;
}
