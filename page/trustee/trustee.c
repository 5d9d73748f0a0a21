/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Accepts invitations and answers unlock requests in safelight.html. The steps are those of
 * join/accept.c and requests/answer.c. The page has no journal, so it knows lockers only from the
 * invitation and from the LOCKER text that is attached to a request.
 */
#include "trustee/trustee.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/verification_code.h"
#include "format/contact.h"
#include "lockers/quorum.h"
#include "members/invitation_check.h"
#include "quorum/armor.h"
#include "quorum/request_file.h"
#include "text/age_scan.h"

/* ---- accepting an invitation ---- */

/* The views in `fields` point into `plaintext`. */
struct decrypted_invitation {
    struct sl_secret *plaintext;
    struct sl_invitation fields;
    struct sl_setup_entry setup;
};

static const char *load_trustee_state(const struct decrypted_invitation *invitation)
{
    struct sl_vault *vault = current_trustee.vault;

    sl_rc rc = sl_invitation_fill_vault(&invitation->fields, &invitation->setup,
                                        current_trustee.identity, vault, NULL);
    if (rc == SL_OK)
        rc = sl_quorum_load_current(vault, &current_trustee.quorum, NULL);
    if (rc == SL_OK)
        rc = sl_invitation_check_lockers(vault, &current_trustee.quorum, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : "bad-invitation";
    rc = sl_invitation_verified_share(&invitation->fields, &invitation->setup,
                                      &current_trustee.quorum, &current_trustee.share, NULL);
    return rc == SL_OK ? NULL : rc == SL_E_SYSTEM ? "memory" : "bad-share";
}

static const char *decrypt_own_invitation(struct sl_view encrypted,
                                          struct decrypted_invitation *invitation)
{
    struct sl_age_identity *const identities[] = { current_trustee.identity };
    uint8_t own_public_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_sign_key signing_key = { 0 };
    struct sl_err err = { 0 };

    sl_rc rc = sl_age_decrypt_to_secret(encrypted, identities, 1, &invitation->plaintext, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : rc == SL_E_REFUSED ? "for-another" : "changed";
    rc = sl_invitation_read(sl_secret_expose(invitation->plaintext), &invitation->fields,
                            &invitation->setup, &err);
    if (sl_meaning_has_kind(&err.meaning, "newer-version"))
        return "newer-version";
    if (rc == SL_OK)
        rc = sl_contact_derive_sign_key(current_trustee.identity, &signing_key, NULL);
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : "bad-invitation";
    sl_sign_get_public_key(&signing_key, own_public_key);
    sl_secret_free(signing_key.bytes);
    if (!sl_constant_time_equal(own_public_key, invitation->fields.invitee, sizeof own_public_key))
        return "for-another";
    if (invitation->fields.role != SL_INVITED_TRUSTEE)
        return "not-trustee";
    /* An invitation that another person passed on must be checked against the journal (BACK-2). A
     * page cannot read the journal, so it refuses such an invitation. */
    bool is_self_issued =
        sl_constant_time_equal(own_public_key, invitation->fields.signer, sizeof own_public_key) &&
        invitation->fields.share.len > 0;
    return invitation->fields.forwarded && !is_self_issued ? "bad-invitation" : NULL;
}

static const char *adopt_invitation(struct sl_view encrypted,
                                    struct decrypted_invitation *invitation,
                                    char *verification_code)
{
    const char *error_code = decrypt_own_invitation(encrypted, invitation);

    if (error_code == NULL)
        error_code = load_trustee_state(invitation);
    if (error_code == NULL &&
        trustee_append_armored(encrypted, &current_trustee.invitation, NULL) != SL_OK)
        error_code = "memory";
    if (error_code == NULL && verification_code != NULL)
        sl_verification_code_compute("invitation", sl_secret_expose(invitation->plaintext),
                                     verification_code);
    return error_code;
}

const char *trustee_load_invitation(struct sl_view encrypted, char *verification_code)
{
    /* The struct is too large for a page's stack. */
    struct decrypted_invitation *invitation = calloc(1, sizeof *invitation);
    const char *error_code = "memory";

    sl_vault_free(SL_TAKE(current_trustee.vault));
    sl_share_clear(&current_trustee.share);
    current_trustee.invitation.len = 0;
    if (invitation != NULL && sl_vault_new(&current_trustee.vault, NULL) == SL_OK)
        error_code = adopt_invitation(encrypted, invitation, verification_code);
    if (invitation != NULL)
        sl_secret_free(invitation->plaintext);
    free(invitation);
    if (error_code != NULL)
        sl_vault_free(SL_TAKE(current_trustee.vault));
    return error_code;
}

/* Loads the invitation in input slot 0. The input may be an old key file, in which the invitation
 * follows the encrypted identity, so every age file in it is tried. */
PAGE_CALL(page_read_invitation)
{
    char code[SL_VERIFICATION_CODE_BYTES];
    const char *error_code = "unknown";
    SL_AUTO_CLEAR(age_scan) scan = { 0 };

    if (page_get_input(0).len == 0)
        return trustee_report_error("nothing");
    if (!trustee_require_ok(sl_age_scan_list(page_get_input(0), &scan, NULL), "unknown"))
        return;
    for (size_t i = 0; i < scan.count && error_code != NULL; i++)
        if (scan.files[i].armored)
            error_code = scan.files[i].state == SL_AGE_SCAN_WHOLE
                             ? trustee_load_invitation(scan.files[i].bytes, code)
                             : "cut";
    if (error_code != NULL)
        return trustee_report_error(error_code);
    trustee_report_verification_code(code);
    trustee_report_name();
    if (sl_age_scan_first_armored(&scan)->needs_passphrase)
        page_pass_text_to_script("key-file", "");
    page_pass_number_to_script("need", current_trustee.quorum.need);
    page_pass_number_to_script("count", current_trustee.quorum.count);
}

/* Accepts the loaded invitation. Reports the acknowledgement for the administrator, and the key
 * file, which now includes the invitation. */
PAGE_CALL(page_accept)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto((size_t)SL_ACK_TEXTS * SL_ARMOR_TEXT_MAX);

    if (!trustee_require_ok(sl_invitation_write_ack_text(current_trustee.vault,
                                                         &current_trustee.share, &text, NULL),
                            "failed"))
        return;
    page_pass_bytes_to_script("text", sl_buf_view(&text));
    trustee_pass_key_file_to_script();
}

/* ---- answering an unlock request ---- */

static struct {
    struct sl_request request;
    struct sl_locker_key encrypted_key;
    struct sl_locker_text text; /* describes the locker if the invitation does not list it */
    int locker_index;           /* index among the invitation's lockers, or -1 */
} pending;

void trustee_clear_request(void)
{
    sl_wipe(&pending, sizeof pending);
}

/* Makes all the checks that must pass before the trustee's share is applied to the encrypted locker
 * key. Returns NULL if they pass, and otherwise an error code. */
static const char *validate_unlock_request(struct sl_view bytes, struct sl_view message)
{
    const struct sl_vault *vault = current_trustee.vault;
    struct sl_request *request = &pending.request;

    if (sl_request_read_and_verify(bytes, request, NULL) != SL_OK)
        return "bad-request";
    if (!sl_constant_time_equal(request->production, vault->production, sizeof vault->production))
        return "other-film";
    sl_rc rc = sl_locker_text_find_verified(message, &current_trustee.quorum, request,
                                            &pending.text, NULL);
    if (rc == SL_E_REFUSED || rc == SL_E_SYSTEM)
        return rc == SL_E_SYSTEM ? "memory" : "bad-request";
    pending.locker_index =
        sl_vault_find_locker_by_id(vault, &request->locker, request->locker_epoch);
    if (pending.locker_index < 0 && rc != SL_OK)
        return rc == SL_E_BROKEN ? "cut" : "other-locker";
    if (pending.locker_index < 0)
        pending.encrypted_key = pending.text.key;
    else if (sl_quorum_find_encrypted_locker_key(vault, NULL, &request->locker,
                                                 request->locker_epoch, &pending.encrypted_key,
                                                 NULL) != SL_OK)
        return "bad-request";
    if (sl_locker_key_verify(&current_trustee.quorum, &pending.encrypted_key, NULL) != SL_OK ||
        sl_request_check_matches_locker(&current_trustee.quorum, &pending.encrypted_key, request,
                                        NULL) != SL_OK)
        return "bad-request";
    return NULL;
}

static void report_unix_time(const char *name, int64_t seconds)
{
    char text[32];

    (void)snprintf(text, sizeof text, "%lld", (long long)seconds);
    page_pass_text_to_script(name, text);
}

/* Reports the statement's day and author, but only as far as the statement itself commits to them
 * (LTEXT-5). */
static void report_statement_origin(const struct sl_locker_text *locker_text)
{
    char id[SL_HEX_LEN(SL_ID_BYTES) + 1] = "", code[SL_VERIFICATION_CODE_BYTES],
                                      numbers[SL_CODE_TEXT];

    sl_hex_encode((struct sl_view){ locker_text->key.locker.bytes, SL_ID_BYTES }, id);
    page_pass_text_to_script("statement", id);
    report_unix_time("written", sl_locker_text_claimed_day(locker_text));
    if (sl_locker_text_match_author(locker_text) == SL_AUTHOR_MATCH_UNSTATED)
        return;
    sl_verification_code_compute(
        "key", (struct sl_view){ locker_text->author, sizeof locker_text->author }, code);
    sl_code_as_numbers(code, numbers);
    page_pass_text_to_script("author-words", code);
    page_pass_text_to_script("author-numbers", numbers);
    page_pass_text_to_script("author", locker_text->name);
    if (sl_constant_time_equal(locker_text->author, current_trustee.vault->admin,
                               sizeof locker_text->author))
        page_pass_text_to_script("by-maker", "");
}

static void report_requested_locker(void)
{
    if (pending.locker_index >= 0)
        return page_pass_text_to_script("locker",
                                        current_trustee.vault->lockers[pending.locker_index].alias);
    if (pending.text.is_statement)
        return report_statement_origin(&pending.text);
    page_pass_text_to_script("locker", pending.text.name);
    page_pass_text_to_script("later", "");
}

int64_t trustee_parse_input_number(unsigned slot)
{
    struct sl_view in = page_get_input(slot);
    int64_t number = 0;

    for (size_t i = 0; i < in.len && i < 15; i++)
        number = 10 * number + (in.at[i] - '0');
    return number;
}

/* Decrypts a REQUEST text of `message` into *bytes, and validates it. Returns NULL or an error
 * code. */
static const char *open_unlock_request(struct sl_view payload, struct sl_view message,
                                       struct sl_buf *bytes)
{
    SL_AUTO_CLEAR(buf) locker_text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    struct sl_err err = { 0 };

    const sl_rc rc = sl_request_file_open(current_trustee.vault->journal_identity, payload, bytes,
                                          &locker_text, &err);
    if (sl_meaning_has_kind(&err.meaning, "newer-version"))
        return "newer-version";
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? "memory" : rc == SL_E_REFUSED ? "other-film" : "bad-request";
    return validate_unlock_request(sl_buf_view(bytes),
                                   locker_text.len > 0 ? sl_buf_view(&locker_text) : message);
}

/* Validates a request. The inputs are a file, the time in seconds, and the request's index in the
 * file. The error is "not-request" if the file has no request with that index. */
PAGE_CALL(page_read_request)
{
    SL_AUTO_CLEAR(buf) payload = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    const struct sl_request *request = &pending.request;
    char code[SL_VERIFICATION_CODE_BYTES];

    pending.request = (struct sl_request){ 0 };
    sl_rc rc = sl_armor_text_extract(SL_ARMOR_TEXT_REQUEST, page_get_input(0),
                                     (size_t)trustee_parse_input_number(2), &payload, NULL);
    if (rc == SL_E_MISSING || rc == SL_E_USAGE)
        return trustee_report_error("not-request");
    if (!trustee_require_ok(rc, "cut"))
        return;
    const char *error_code = open_unlock_request(sl_buf_view(&payload), page_get_input(0), &bytes);
    if (error_code == NULL &&
        sl_request_check_not_expired(request, trustee_parse_input_number(1), NULL) != SL_OK)
        error_code = "expired";
    if (error_code != NULL)
        return trustee_report_error(error_code);
    sl_verification_code_compute("request", sl_buf_view(&bytes), code);
    trustee_report_verification_code(code);
    report_requested_locker();
    page_pass_text_to_script("reason", request->reason);
    report_unix_time("expires", request->expires);
    if (sl_constant_time_equal(request->requester, current_trustee.vault->admin,
                               sizeof request->requester))
        page_pass_text_to_script("maker", "");
}

static sl_rc write_encrypted_answer(bool approve, struct sl_buf *text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(4096);
    const struct sl_answer_args args = { &current_trustee.quorum, &pending.encrypted_key,
                                         &pending.request };
    const struct sl_sign_key *key = &current_trustee.vault->sign_key;
    const char *recipient_text = pending.request.recipient;
    struct sl_age_recipient recipient;
    struct sl_answer answer;

    SL_TRY(approve
               ? sl_answer_create_approval(&args, &current_trustee.share, key, NULL, &answer, err)
               : sl_answer_create_refusal(&args, current_trustee.share.number, key, NULL, &answer,
                                          err));
    SL_TRY(sl_age_recipient_parse(
        (struct sl_view){ (const uint8_t *)recipient_text, strlen(recipient_text) }, &recipient,
        err));
    SL_TRY(sl_age_encrypt(&recipient, 1, (struct sl_view){ answer.bytes, sizeof answer.bytes },
                          &encrypted, err));
    return sl_armor_text_write(SL_ARMOR_TEXT_ANSWER, sl_buf_view(&encrypted), text, err);
}

/* Answers the request that page_read_request() validated last. The answer is an approval if input
 * slot 0 is not empty, and otherwise a refusal. */
PAGE_CALL(page_answer_request)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    if (trustee_require_ok(write_encrypted_answer(page_get_input(0).len > 0, &text, NULL),
                           "bad-request"))
        page_pass_bytes_to_script("text", sl_buf_view(&text));
}
