/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A person's identity in safelight.html: the contact file, the passphrase, the key file and the
 * recovery phrase. The formats are those of a key folder (home/identity.c).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/armor.h"
#include "crypto/recovery_phrase.h"
#include "format/contact.h"
#include "home/internal.h"
#include "quorum/armor.h"
#include "text/age_scan.h"
#include "text/container.h"
#include "text/phrase_sheet.h"
#include "trustee/trustee.h"

#define KEY_FILE_MAX (1u << 20)

struct trustee current_trustee;

/* ---- reporting results to the script ---- */

void trustee_report_error(const char *code)
{
    page_pass_text_to_script("wrong", code);
}

bool trustee_require_ok(sl_rc rc, const char *code)
{
    if (rc != SL_OK)
        trustee_report_error(rc == SL_E_SYSTEM ? "memory" : code);
    return rc == SL_OK;
}

void trustee_report_verification_code(const char *code)
{
    char numbers[SL_CODE_TEXT];

    sl_code_as_numbers(code, numbers);
    page_pass_text_to_script("words", code);
    page_pass_text_to_script("numbers", numbers);
}

sl_rc trustee_append_armored(struct sl_view encrypted, struct sl_buf *out, struct sl_err *err)
{
    struct sl_armor_writer writer = { 0 };

    SL_TRY(sl_armor_write(&writer, encrypted, out, err));
    return sl_armor_write_finish(&writer, out, err);
}

void trustee_pass_key_file_to_script(void)
{
    SL_AUTO_CLEAR(buf) key_file = sl_buf_upto(KEY_FILE_MAX);

    if (trustee_require_ok(
            sl_buf_put(&key_file, sl_buf_view(&current_trustee.encrypted_identity), NULL),
            "failed") &&
        trustee_require_ok(sl_buf_put(&key_file, sl_buf_view(&current_trustee.invitation), NULL),
                           "failed"))
        page_pass_bytes_to_script("key", sl_buf_view(&key_file));
}

void trustee_report_name(void)
{
    if (current_trustee.name[0] == '\0' && current_trustee.vault != NULL &&
        current_trustee.share.number > 0)
        page_pass_text_to_script(
            "name", current_trustee.vault->trustees[current_trustee.share.number - 1].alias);
    else
        page_pass_text_to_script("name", current_trustee.name);
}

/* ---- generating a new person's keys and contact file ---- */

/* Erases the keys and all other state of the current user. */
PAGE_CALL(page_forget)
{
    trustee_free_clip_reader();
    trustee_clear_request();
    trustee_clear_text();
    sl_age_identity_free(current_trustee.identity);
    sl_buf_clear(&current_trustee.encrypted_identity);
    sl_buf_clear(&current_trustee.invitation);
    sl_vault_free(current_trustee.vault);
    sl_share_clear(&current_trustee.share);
    current_trustee = (struct trustee){ .encrypted_identity = sl_buf_upto(KEY_FILE_MAX),
                                        .invitation = sl_buf_upto(KEY_FILE_MAX) };
}

static sl_rc report_contact_file(struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) contact = sl_buf_upto(SL_CONTACT_BYTES_MAX),
                       text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    char code[SL_VERIFICATION_CODE_BYTES];

    SL_TRY(sl_contact_file_create(current_trustee.name, current_trustee.identity, &contact, err));
    SL_TRY(sl_armor_text_write(SL_ARMOR_TEXT_CONTACT, sl_buf_view(&contact), &text, err));
    sl_verification_code_compute("card", sl_buf_view(&contact), code);
    trustee_report_verification_code(code);
    page_pass_bytes_to_script("card", sl_buf_view(&text));
    return SL_OK;
}

/* Reports the contact file of the key that is open. */
PAGE_CALL(page_make_contact)
{
    (void)trustee_require_ok(report_contact_file(NULL), "name");
}

/* Generates the keys of a new person, whose name is in input slot 0, and reports the contact
 * file. */
PAGE_CALL(page_create_identity)
{
    struct sl_view name = page_get_input(0);

    page_forget();
    if (name.len > SL_PERSON_NAME_MAX || memchr(name.at, '\0', name.len) != NULL)
        return trustee_report_error("name");
    memcpy(current_trustee.name, name.at, name.len);
    if (trustee_require_ok(sl_age_identity_new(&current_trustee.identity, NULL), "failed"))
        page_make_contact();
}

/* ---- suggesting a passphrase, and encrypting the private key with it ---- */

/* Generates a random passphrase. It has six words, so it is reported to the script in the same form
 * as a verification code. */
PAGE_CALL(page_suggest_passphrase)
{
    char passphrase[SL_VERIFICATION_CODE_BYTES];

    sl_bip39_generate_passphrase(passphrase);
    trustee_report_verification_code(passphrase);
    sl_wipe(passphrase, sizeof passphrase);
}

static sl_rc encrypt_identity(const struct sl_secret *passphrase, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_CLEAR(buf) encrypted = { 0 };

    SL_TRY(sl_home_format_identity(current_trustee.name, current_trustee.identity, &text, err));
    SL_TRY(sl_home_passphrase_encrypt(sl_secret_expose(text), passphrase, SL_WORK_FACTOR_BROWSER,
                                      &encrypted, err));
    current_trustee.encrypted_identity.len = 0;
    return trustee_append_armored(sl_buf_view(&encrypted), &current_trustee.encrypted_identity,
                                  err);
}

/* Encrypts the identity with the passphrase in input slot 0, and reports the resulting key file. */
PAGE_CALL(page_lock)
{
    SL_AUTO_FREE(secret) *passphrase = NULL;

    if (page_get_input(0).len == 0 || page_get_input(0).len > SL_AGE_PASSPHRASE_MAX)
        return trustee_report_error("failed");
    if (trustee_require_ok(sl_secret_copy(page_get_input(0), &passphrase, NULL), "failed") &&
        trustee_require_ok(encrypt_identity(passphrase, NULL), "failed"))
        trustee_pass_key_file_to_script();
}

/* ---- decrypting and loading a person's key file ---- */

/* sl_home_format_identity() writes the name as a comment in the identity's first line. */
static void load_name_from_identity(struct sl_view identity)
{
    static const char prefix[] = "# safelight person: ";
    const size_t skip = sizeof prefix - 1;
    const struct sl_view line = sl_view_until(&identity, '\n');

    if (line.len > skip && line.len - skip <= SL_PERSON_NAME_MAX &&
        sl_constant_time_equal(line.at, prefix, skip))
        memcpy(current_trustee.name, line.at + skip, line.len - skip);
}

/* Decrypts the identity with the passphrase in input slot 1. Returns NULL on success, and otherwise
 * an error code. */
static const char *decrypt_identity(struct sl_view encrypted)
{
    SL_AUTO_FREE(secret) *passphrase = NULL, *text = NULL;

    if (page_get_input(1).len == 0)
        return "no-passphrase";
    if (page_get_input(1).len > SL_AGE_PASSPHRASE_MAX)
        return "passphrase";
    sl_rc rc = sl_secret_copy(page_get_input(1), &passphrase, NULL);
    if (rc == SL_OK)
        rc = sl_home_passphrase_decrypt(encrypted, passphrase, &text, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : rc == SL_E_REFUSED ? "passphrase" : "key-cut";
    if (sl_home_parse_identity(sl_secret_expose(text), &current_trustee.identity, NULL) != SL_OK ||
        trustee_append_armored(encrypted, &current_trustee.encrypted_identity, NULL) != SL_OK)
        return "not-key";
    load_name_from_identity(sl_secret_expose(text));
    return NULL;
}

/* A key file holds up to two age files: first the identity, then the invitation that was accepted.
 * Returns NULL on success, and otherwise an error code. */
static const char *load_key_file_part(const struct sl_age_scan_file *file)
{
    const char *error_code = NULL;

    if (current_trustee.identity == NULL)
        return file->needs_passphrase ? decrypt_identity(file->bytes) : "not-key";
    if (current_trustee.vault == NULL)
        error_code = trustee_load_invitation(file->bytes, NULL);
    return error_code == NULL || strcmp(error_code, "memory") == 0 ? error_code : "key-cut";
}

/* Decrypts the key file in input slot 0 with the passphrase in slot 1. Reports "trustee" if the
 * file contains an invitation. */
PAGE_CALL(page_unlock)
{
    SL_AUTO_CLEAR(age_scan) scan = { 0 };

    page_forget();
    sl_rc rc = sl_age_scan_list(page_get_input(0), &scan, NULL);
    for (size_t i = 0; i < scan.count && rc == SL_OK; i++) {
        const struct sl_age_scan_file *file = &scan.files[i];
        if (!file->armored)
            continue;
        rc = file->state == SL_AGE_SCAN_WHOLE ? SL_OK : SL_E_USAGE;
        const char *error_code = rc == SL_OK ? load_key_file_part(file) : NULL;
        if (error_code != NULL)
            return trustee_report_error(error_code);
    }
    const char *container = sl_container_code(sl_container_find(page_get_input(0)));
    if (container != NULL && current_trustee.identity == NULL)
        return trustee_report_error(container);
    if (rc != SL_OK)
        return trustee_report_error(rc == SL_E_SYSTEM ? "memory" : "key-cut");
    if (current_trustee.identity == NULL)
        return trustee_report_error(page_get_input(0).len == 0 ? "no-key" : "not-key");
    trustee_report_name();
    if (current_trustee.vault != NULL)
        page_pass_text_to_script("trustee", "");
}

/* ---- showing the recovery phrase, and recreating the keys from it ---- */

/* Reports the recovery phrase, as 24 numbers, under the name "paper". */
PAGE_CALL(page_show_recovery_phrase)
{
    SL_AUTO_FREE(secret) *key = NULL;
    unsigned numbers[SL_RECOVERY_PHRASE_LENGTH];
    char text[SL_RECOVERY_PHRASE_LENGTH * 5 + 1];
    size_t used = 0;

    if (!trustee_require_ok(sl_age_identity_copy_secret(current_trustee.identity, &key, NULL),
                            "failed"))
        return;
    sl_recovery_phrase_encode(sl_secret_expose(key).at, numbers);
    for (size_t i = 0; i < SL_RECOVERY_PHRASE_LENGTH; i++)
        used +=
            (size_t)snprintf(text + used, sizeof text - used, "%s%u", i > 0 ? " " : "", numbers[i]);
    page_pass_text_to_script("paper", text);
    sl_wipe(numbers, sizeof numbers);
    sl_wipe(text, sizeof text);
}

/* Converts a typed phrase of words, prefixes or numbers to 24 numbers (WORDS-1). On failure, it
 * reports the error with the position of the wrong word (WORDS-2), and returns false. */
static bool parse_recovery_phrase(struct sl_view text, unsigned ret[SL_RECOVERY_PHRASE_LENGTH])
{
    struct sl_phrase_sheet sheet = { 0 };

    if (!trustee_require_ok(sl_phrase_sheet_add_text(&sheet, text, NULL), "few-numbers"))
        return false;
    bool complete = sheet.count == SL_RECOVERY_PHRASE_LENGTH;
    if (complete) {
        memcpy(ret, sheet.numbers, sizeof sheet.numbers);
    } else if (sheet.problem == SL_PHRASE_OK || sheet.problem == SL_PHRASE_TOO_MANY) {
        trustee_report_error("few-numbers");
    } else {
        trustee_report_error(sheet.problem == SL_PHRASE_NOT_A_WORD ? "wrong-number"
                                                                   : "wrong-numbers");
        page_pass_number_to_script("place", sheet.problem_position);
    }
    sl_wipe(&sheet, sizeof sheet);
    return complete;
}

/* Recreates the identity from the recovery phrase in input slot 0, which may be words or
 * numbers. */
PAGE_CALL(page_recover)
{
    unsigned numbers[SL_RECOVERY_PHRASE_LENGTH] = { 0 };
    uint8_t key[SL_AGE_X25519_BYTES];

    page_forget();
    if (!parse_recovery_phrase(page_get_input(0), numbers))
        return;
    bool is_valid = sl_recovery_phrase_decode(numbers, key);
    enum sl_phrase_order order =
        is_valid ? SL_PHRASE_NO_ORDER : sl_phrase_fix_word_order(numbers, NULL, NULL);
    sl_wipe(numbers, sizeof numbers);
    if (!is_valid)
        return trustee_report_error(
            order == SL_PHRASE_NO_ORDER ? "wrong-numbers" : sl_phrase_order_reason_code(order));
    (void)trustee_require_ok(sl_age_identity_from_bytes((struct sl_view){ key, sizeof key },
                                                        &current_trustee.identity, NULL),
                             "wrong-numbers");
    sl_wipe(key, sizeof key);
}
