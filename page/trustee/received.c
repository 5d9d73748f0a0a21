/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the file that a person gives to safelight.html, from its content alone. This only
 * selects a task; each task validates the file again.
 */
#include <string.h>

#include "base/fields.h"
#include "crypto/armor.h"
#include "format/contact.h"
#include "quorum/armor.h"
#include "quorum/motion.h"
#include "signing/classify.h"
#include "signing/letter.h"
#include "text/age_scan.h"
#include "text/container.h"
#include "text/text.h"
#include "trustee/trustee.h"

#define ARMORED_INVITATION_MAX (2 * (size_t)SL_INVITATION_MAX)

static void report_kind(const char *kind)
{
    page_pass_text_to_script("kind", kind);
}

/* A damaged text counts too, so that its task can say what is wrong with it. */
static bool contains_text(struct sl_view file, enum sl_armor_text_kind kind)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    sl_rc rc = sl_armor_text_extract(kind, file, 0, &bytes, NULL);

    return rc == SL_OK || rc == SL_E_BROKEN;
}

static bool is_loaded_invitation(struct sl_view encrypted)
{
    SL_AUTO_CLEAR(buf) armored = sl_buf_upto(ARMORED_INVITATION_MAX);

    return trustee_append_armored(encrypted, &armored, NULL) == SL_OK &&
           sl_field_equal(sl_buf_view(&armored), sl_buf_view(&current_trustee.invitation));
}

/* Returns NULL if no key is open, or if the key cannot decrypt the file. */
static const char *classify_by_decrypting(struct sl_view encrypted)
{
    SL_AUTO_FREE(secret) *plaintext = NULL;

    if (current_trustee.identity == NULL ||
        sl_age_decrypt_to_secret(encrypted, &current_trustee.identity, 1, &plaintext, NULL) !=
            SL_OK)
        return NULL;
    if (!sl_field_has_prefix(sl_secret_expose(plaintext), "SLINVIT\n"))
        return "clip";
    return is_loaded_invitation(encrypted) ? "known-invitation" : "invitation";
}

static const char *classify_armored_files(const struct sl_age_scan *scan, bool begins_with_key)
{
    /* Only a key without a film takes the invitation out of another key file. */
    if (begins_with_key && current_trustee.vault != NULL)
        return "key";
    for (size_t i = 0; i < scan->count; i++) {
        const struct sl_age_scan_file *file = &scan->files[i];
        if (!file->armored || file->state != SL_AGE_SCAN_WHOLE ||
            file->bytes.len > ARMORED_INVITATION_MAX)
            continue;
        const char *content = classify_by_decrypting(file->bytes);
        if (content != NULL)
            return content;
    }
    return begins_with_key ? "key" : "encrypted";
}

static void classify_plain_text(void)
{
    SL_AUTO_CLEAR(buf) normalised = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_text_class class;

    if (!trustee_require_ok(trustee_read_normalised_input(&normalised), "unknown"))
        return;
    struct sl_view text = sl_buf_view(&normalised);
    if (text.len == 0 || memchr(text.at, '\0', text.len) != NULL ||
        sl_field_has_prefix(text, "-----BEGIN "))
        return trustee_report_error("unknown");
    if (sl_motion_text_has_header(text))
        return report_kind("motion");
    if (sl_classify_text(text, &class, NULL) != SL_OK && class.kind == SL_KIND_LETTER)
        return trustee_report_error("not-text");
    if (class.kind == SL_KIND_SIGNERS)
        return trustee_report_error("is-voice");
    report_kind("text");
}

static bool has_intact_request(struct sl_view file)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    return sl_armor_text_extract(SL_ARMOR_TEXT_REQUEST, file, 0, &bytes, NULL) == SL_OK;
}

/* Reports the kind of the file whose beginning is in input slot 0. The kind "encrypted" becomes
 * more exact once the right key is open. */
PAGE_CALL(page_classify_file)
{
    const struct sl_view file = page_get_input(0);
    SL_AUTO_CLEAR(age_scan) scan = { 0 };

    if (file.len == 0)
        return trustee_report_error("nothing");
    const bool is_armored = sl_armor_detect(file);
    if (sl_text_is_binary_age_file(file) || (is_armored && file.len > ARMORED_INVITATION_MAX))
        return report_kind("clip");
    if (!trustee_require_ok(sl_age_scan_list(file, &scan, NULL), "unknown"))
        return;
    const struct sl_age_scan_file *first = sl_age_scan_first_armored(&scan);
    const bool is_whole = first != NULL && first->state == SL_AGE_SCAN_WHOLE;
    const char *container = sl_container_code(sl_container_find(file));
    if (container != NULL && !is_whole && !has_intact_request(file))
        return trustee_report_error(container);
    /* A reply with a request may quote a part of the invitation. */
    if (first != NULL && first->bytes.len <= ARMORED_INVITATION_MAX &&
        (is_whole || !has_intact_request(file)))
        return report_kind(classify_armored_files(&scan, is_whole && first->needs_passphrase));
    if (contains_text(file, SL_ARMOR_TEXT_REQUEST))
        return report_kind("request");
    if (is_armored && contains_text(file, SL_ARMOR_TEXT_CONTACT))
        return trustee_report_error("is-card");
    if (is_armored && contains_text(file, SL_ARMOR_TEXT_ANSWER))
        return trustee_report_error("is-answer");
    if (scan.count > 0)
        return trustee_report_error("attached");
    classify_plain_text();
}
