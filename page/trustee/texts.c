/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates and signs a text for the film-makers in safelight.html. The steps are those of
 * publish/trustee_texts.c for a text that came as a file.
 */
#include "base/message.h"
#include "members/signers_state.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "signing/classify.h"
#include "signing/signature_search.h"
#include "text/text.h"
#include "trustee/trustee.h"

static struct {
    struct sl_buf text; /* the exact bytes that will be signed */
    struct sl_text_class class;
    struct sl_signers_file signers;
    struct sl_buf letter; /* if the text is a list of names, its joint letter */
    bool checked;         /* the text has passed every check */
} signing;

void trustee_clear_text(void)
{
    sl_buf_clear(&signing.text);
    sl_buf_clear(&signing.letter);
    sl_wipe(&signing, sizeof signing);
}

/* ---- reading the text to sign ---- */

static sl_rc report_release(struct sl_view text)
{
    SL_AUTO_FREE(release) *release = NULL;

    SL_TRY(sl_release_new(&release, NULL));
    SL_TRY(sl_release_read(text, release, NULL));
    page_pass_text_to_script("kind", "release");
    page_pass_text_to_script("film", release->film);
    page_pass_text_to_script("cut", release->cut);
    page_pass_text_to_script("not-before", release->not_before);
    page_pass_number_to_script("files", (unsigned)release->file_count);
    return SL_OK;
}

static sl_rc report_text_kind(struct sl_view text, const struct sl_text_class *class)
{
    if (class->kind == SL_KIND_RELEASE)
        return report_release(text);
    if (class->kind == SL_KIND_WITHDRAWAL) {
        page_pass_text_to_script("kind",
                                 class->withdrawal.is_objection ? "objection" : "withdrawal");
        page_pass_text_to_script("film", class->withdrawal.film);
    } else {
        page_pass_text_to_script("kind", class->kind == SL_KIND_NAME_LIST ? "list" : "letter");
    }
    return SL_OK;
}

/* Returns the error code, which selects a message in the page, for a text that nobody may sign. */
static const char *choose_refusal_code(enum sl_text_kind kind)
{
    if (kind == SL_KIND_NAME_LIST)
        return "bad-list";
    return kind == SL_KIND_LOOKALIKE ? "lookalike" : "not-text";
}

sl_rc trustee_read_normalised_input(struct sl_buf *ret)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    bool was_repaired = false;

    SL_TRY(sl_text_convert_if_utf16(page_get_input(0), &file, NULL));
    return sl_letter_normalise_line_endings(sl_buf_view(&file), ret, &was_repaired, NULL);
}

/* Validates the text in input slot 0. Reports its kind, the fingerprint that people compare aloud,
 * and its content. */
PAGE_CALL(page_read_text_request)
{
    struct sl_text_class *class = &signing.class;
    char fingerprint[SL_SIGNERS_FINGERPRINT_TEXT];

    sl_buf_clear(&signing.text);
    signing.text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    signing.checked = false;
    if (page_get_input(0).len == 0)
        return trustee_report_error("nothing");
    if (!trustee_require_ok(trustee_read_normalised_input(&signing.text), "not-text"))
        return;
    struct sl_view text = sl_buf_view(&signing.text);
    sl_rc rc = sl_letter_classify_for_signing(text, class, NULL);
    if (!trustee_require_ok(rc, choose_refusal_code(class->kind)))
        return;
    if (class->kind == SL_KIND_SIGNERS)
        return trustee_report_error("is-voice");
    if (class->kind == SL_KIND_JOINT_LETTER &&
        !trustee_require_ok(
            sl_joint_check_letter_locker_key(current_trustee.vault, &class->promise, NULL),
            "other-key"))
        return;
    if (!trustee_require_ok(report_text_kind(text, class), "not-text"))
        return;
    signing.checked = class->kind != SL_KIND_NAME_LIST;
    sl_signers_fingerprint(text, fingerprint);
    page_pass_text_to_script("digits", fingerprint);
    page_pass_bytes_to_script("text", text);
}

/* ---- checking this trustee's key in the signers file ---- */

static sl_rc get_trustee_signing_key(struct sl_sign_key *ret)
{
    const struct sl_signers_state signers_state = { .quorum = current_trustee.quorum,
                                                    .own_number = current_trustee.share.number };

    return sl_signers_get_own_private_key_if_listed(&signers_state, current_trustee.vault,
                                                    &signing.signers, ret, NULL);
}

/* Validates the signers file (VOICE.txt) in input slot 0. Of the keys in it, the page can check
 * only this trustee's own. */
PAGE_CALL(page_check_signers)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    const struct sl_signers_state signers_state = { .quorum = current_trustee.quorum,
                                                    .own_number = current_trustee.share.number };
    struct sl_sign_key key = { 0 };

    if (page_get_input(0).len == 0)
        return trustee_report_error("nothing");
    if (sl_letter_normalise_signers_file(page_get_input(0), &file, NULL) != SL_OK ||
        sl_signers_file_read(sl_buf_view(&file), &signing.signers, NULL) != SL_OK)
        return trustee_report_error("not-voice");
    if (sl_signers_validate_file(&signers_state, NULL, &signing.signers, NULL) != SL_OK)
        return trustee_report_error("other-voice");
    if ((signing.signers.present >> signers_state.own_number & 1) == 0)
        return trustee_report_error("no-line");
    if (trustee_require_ok(get_trustee_signing_key(&key), "wrong-line"))
        sl_secret_free(key.bytes);
}

/* ---- the joint letter that a list of names belongs to (LETTER-11) ---- */

/* Checks the list of names against its joint letter. The page stores nothing between uses, so the
 * user supplies the letter in input slot 0. */
PAGE_CALL(page_list_letter)
{
    const struct sl_joint_list *list = &signing.class.list;
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_text_class class;

    sl_buf_clear(&signing.letter);
    signing.letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    if (!trustee_require_ok(trustee_read_normalised_input(&signing.letter), "other-letter"))
        return;
    struct sl_view letter = sl_buf_view(&signing.letter);
    sl_sha256_of(letter, hash);
    if (!sl_constant_time_equal(hash, list->letter_hash, sizeof hash) ||
        sl_classify_text(letter, &class, NULL) != SL_OK || class.kind != SL_KIND_JOINT_LETTER)
        return trustee_report_error("other-letter");
    (void)trustee_require_ok(
        sl_joint_check_list_keeps_promise(current_trustee.vault, list, &class.promise, NULL),
        "bad-list");
}

/* Verifies the joint letter's signatures. Anybody could write a joint letter that requires fewer
 * names, so the input files must contain this trustee's own signature of the letter, or those of a
 * quorum. */
PAGE_CALL(page_list_letter_signed)
{
    uint32_t signer_mask = 0;

    for (unsigned slot = 0; slot < SL_TRUSTEES_MAX; slot++) {
        struct sl_ssh_signature found[SL_TRUSTEES_MAX];
        size_t count = 0;
        if (page_get_input(slot).len > 0)
            (void)sl_text_find_signatures(page_get_input(slot), found, SL_TRUSTEES_MAX, &count,
                                          NULL);
        for (size_t i = 0; i < count; i++)
            if (sl_ssh_sign_verify(&found[i], sl_buf_view(&signing.letter)))
                signer_mask |= 1u << sl_signature_signer_number(&signing.signers, &found[i]);
    }
    signer_mask &= ~1u; /* Bit 0 is set by signatures whose keys are not in the signers file. */
    signing.checked = (signer_mask >> current_trustee.share.number & 1) != 0 ||
                      (unsigned)__builtin_popcount(signer_mask) >= signing.signers.need;
    if (!signing.checked)
        trustee_report_error("letter-unsigned");
}

/* ---- signing the validated text with the trustee's key ---- */

PAGE_CALL(page_sign)
{
    char text[SL_SSH_SIGNATURE_TEXT + 1];
    struct sl_ssh_signature signature;
    struct sl_sign_key key = { 0 };

    if (!signing.checked)
        return trustee_report_error("not-text");
    if (!trustee_require_ok(get_trustee_signing_key(&key), "wrong-line"))
        return;
    sl_ssh_sign(&key, sl_buf_view(&signing.text), &signature);
    sl_secret_free(key.bytes);
    sl_ssh_signature_format(&signature, text);
    page_pass_text_to_script("signature", text);
    page_pass_number_to_script("number", current_trustee.share.number);
}
