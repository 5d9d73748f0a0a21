/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * C code of letter.html. It verifies that the trustees signed the embedded letter, and prepares a
 * name for encryption. Errors are reported as codes, and the page has the sentence for each.
 */
#include <string.h>

#include "common/page.h"
#include "signing/classify.h"
#include "signing/verify.h"
#include "text/text.h"

enum { SLOT_SIGNERS, SLOT_LETTER }; /* Signature i is in input slot SLOT_LETTER + i. */
enum { SLOT_NAME, SLOT_CONTACT };

#define FIELD_BYTES_MAX 65536u /* size of the buffer for one form field */

static struct {
    bool is_verified;
    uint8_t hash[SL_SHA256_BYTES];
} shown_letter;

/* ---- verifying the embedded joint letter ---- */

/* Verifies the letter's signatures (LETTER-1), and reports "letter", "names" and "recipient" to the
 * script. If too few trustees signed, it reports only an error, because unverified content must not
 * be shown (TEXT-4). */
PAGE_CALL(page_read_letter)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_view signatures[SL_TRUSTEES_MAX];
    char recipient[SL_AGE_RECIPIENT_TEXT];
    struct sl_signers_file signers;
    struct sl_text_class class;
    struct sl_verify_result result;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++)
        signatures[i - 1] = page_get_input(SLOT_LETTER + i);
    shown_letter.is_verified =
        sl_signers_file_read(page_get_input(SLOT_SIGNERS), &signers, NULL) == SL_OK &&
        sl_verify_signed_letter(&signers, page_get_input(SLOT_LETTER), signatures, &letter, &result,
                                NULL) == SL_OK &&
        result.outcome == SL_VERIFY_FILMMAKERS &&
        sl_classify_text(sl_buf_view(&letter), &class, NULL) == SL_OK &&
        class.kind == SL_KIND_JOINT_LETTER;
    if (!shown_letter.is_verified)
        return page_pass_text_to_script("wrong", "altered");
    sl_sha256_of(sl_buf_view(&letter), shown_letter.hash);
    sl_age_recipient_to_text(&class.promise.recipient, recipient);
    page_pass_bytes_to_script("letter", sl_buf_view(&letter));
    page_pass_number_to_script("names", class.promise.min_names);
    page_pass_text_to_script("recipient", recipient);
}

/* ---- validating and encoding the signer's name and contact details ---- */

/* Reads and validates a field. It drops the spaces and invisible marks that keyboards and address
 * books put around a name or a phone number. */
static enum sl_joint_fault parse_form_field(unsigned slot, struct sl_buf *ret)
{
    SL_AUTO_CLEAR(buf) normalised = sl_buf_upto(FIELD_BYTES_MAX);

    if (page_get_input(slot).len > FIELD_BYTES_MAX / 4)
        return SL_JOINT_TOO_LONG;
    if (sl_text_normalise(page_get_input(slot), &normalised, NULL) != SL_OK)
        return SL_JOINT_BAD_CHARACTER;
    struct sl_view line = sl_buf_view(&normalised);
    while (line.len > 0 && line.at[0] == ' ')
        line = (struct sl_view){ line.at + 1, line.len - 1 };
    if (line.len == 0)
        return SL_JOINT_EMPTY;
    if (sl_buf_put(ret, line, NULL) != SL_OK)
        return SL_JOINT_TOO_LONG;
    return (slot == SLOT_NAME ? sl_joint_validate_name
                              : sl_joint_validate_contact)(sl_buf_view(ret));
}

static bool require_form_field(unsigned slot, struct sl_buf *ret)
{
    static const char *const codes[][4] = {
        [SLOT_NAME] = { [SL_JOINT_EMPTY] = "no-name",
                        [SL_JOINT_TOO_LONG] = "long",
                        [SL_JOINT_BAD_CHARACTER] = "sign" },
        [SLOT_CONTACT] = { [SL_JOINT_EMPTY] = "no-reach",
                           [SL_JOINT_TOO_LONG] = "long",
                           [SL_JOINT_BAD_CHARACTER] = "sign" },
    };
    enum sl_joint_fault fault = parse_form_field(slot, ret);

    if (fault == SL_JOINT_VALID)
        return true;
    page_pass_text_to_script("wrong", codes[slot][fault]);
    page_pass_text_to_script("field", slot == SLOT_NAME ? "name" : "reach");
    return false;
}

/* Builds the fixed-size record of a signer's name (LETTER-2), and reports it as "plain" for the
 * script to encrypt. For invalid input, it reports an error code and the field's name. */
PAGE_CALL(page_encode_signer)
{
    SL_AUTO_CLEAR(buf) name = sl_buf_upto(FIELD_BYTES_MAX), contact = sl_buf_upto(FIELD_BYTES_MAX);
    uint8_t plaintext[SL_JOINT_PLAIN_BYTES];

    if (!require_form_field(SLOT_NAME, &name) || !require_form_field(SLOT_CONTACT, &contact))
        return;
    struct sl_joint_name signer = { .name = sl_buf_view(&name), .contact = sl_buf_view(&contact) };
    memcpy(signer.letter_hash, shown_letter.hash, sizeof signer.letter_hash);
    if (!shown_letter.is_verified || !sl_joint_signer_write(&signer, plaintext))
        return page_pass_text_to_script("wrong", "failed");
    page_pass_bytes_to_script("plain", (struct sl_view){ plaintext, sizeof plaintext });
    sl_wipe(plaintext, sizeof plaintext);
}
