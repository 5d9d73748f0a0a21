/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates this person's unlock requests, and gathers the trustees' answers from the journal and
 * from files.
 */
#include "trustees/unlock_answers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/utf8.h"
#include "entry_writing/entry_writer.h"
#include "entry_writing/forward_entries.h"
#include "format/control_bodies.h"
#include "format/signing_bodies.h"
#include "home/secret_files.h"
#include "lockers/testimony_author.h"
#include "members/trusted_entries.h"
#include "quorum/request_file.h"
#include "user_files/files.h"
#include "user_files/incoming.h"

#define FILE_NAME_BYTES (SL_SECRET_FILE_NAME_MAX + 1)

void sl_unlock_state_clear(struct sl_unlock_state *unlock)
{
    for (size_t i = 0; i < unlock->count; i++) {
        if (unlock->requests[i].owns_answer_key)
            sl_age_identity_free(unlock->requests[i].answer_key);
        sl_buf_clear(&unlock->requests[i].bytes);
    }
    free(unlock->requests);
    unlock->requests = NULL;
    unlock->count = unlock->capacity = 0;
}

/* ---- loading this person's requests ---- */

static bool is_own_request_for_locker(const struct sl_unlock_state *unlock,
                                      const struct sl_request *r)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&unlock->prod->vault->sign_key, own_key);
    return sl_constant_time_equal(r->requester, own_key, sizeof own_key) &&
           sl_request_check_matches_locker(&unlock->quorum, &unlock->encrypted_key, r, NULL) ==
               SL_OK;
}

static const struct sl_unlock_request *find_request_by_hash(const struct sl_unlock_state *unlock,
                                                            const uint8_t hash[SL_SHA256_BYTES])
{
    for (size_t i = 0; i < unlock->count; i++)
        if (sl_constant_time_equal(unlock->requests[i].request.hash, hash, SL_SHA256_BYTES))
            return &unlock->requests[i];
    return NULL;
}

/* A request by another person, or for another locker, is skipped. */
static sl_rc add_own_request(struct sl_unlock_state *unlock, struct sl_view bytes,
                             struct sl_err *err)
{
    struct sl_unlock_request r = { .bytes = sl_buf_upto(SL_REQUEST_BYTES_MAX) };
    void *array = unlock->requests;

    if (sl_request_read_and_verify(bytes, &r.request, NULL) != SL_OK ||
        !is_own_request_for_locker(unlock, &r.request) ||
        find_request_by_hash(unlock, r.request.hash) != NULL)
        return SL_OK;
    SL_TRY(sl_array_grow(&array, unlock->count, &unlock->capacity, sizeof r, err));
    unlock->requests = array;
    SL_TRY(sl_unlock_find_answer_key(unlock->prod, &r, err));
    unlock->requests[unlock->count] = r;
    return sl_buf_put(&unlock->requests[unlock->count++].bytes, bytes, err);
}

static sl_rc load_journal_requests(struct sl_unlock_state *unlock, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&unlock->prod->vault->sign_key, own_key);
    while ((e = sl_trusted_next_entry(unlock->journal, SL_ENTRY_REQUEST, e)) != NULL) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        if (e->locker != unlock->locker || !sl_trusted_is_written_by(e, own_key))
            continue;
        const sl_rc rc = sl_journal_fetch_body(unlock->journal, e, &body, err);
        if (rc == SL_E_SYSTEM)
            return rc;
        if (rc == SL_OK)
            SL_TRY(add_own_request(unlock, sl_buf_view(&body), err));
    }
    return SL_OK;
}

static sl_rc load_saved_request(void *ctx, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    struct sl_unlock_state *unlock = ctx;

    if (strncmp(name, "r-", 2) != 0)
        return SL_OK;
    const sl_rc rc = sl_secret_file_load(unlock->prod->home, unlock->prod->vault,
                                         SL_SECRET_DIR_REQUESTS, name, &bytes, err);
    return rc == SL_OK ? add_own_request(unlock, sl_secret_expose(bytes), err)
                       : sl_only_io_error(rc);
}

static const struct sl_unlock_request *
newest_unexpired_request(const struct sl_unlock_state *unlock, bool key_lost, int64_t now)
{
    for (size_t i = unlock->count; i > 0; i--)
        if (key_lost == (unlock->requests[i - 1].answer_key == NULL) &&
            sl_request_check_not_expired(&unlock->requests[i - 1].request, now, NULL) == SL_OK)
            return &unlock->requests[i - 1];
    return NULL;
}

const struct sl_unlock_request *sl_unlock_find_pending_request(const struct sl_unlock_state *unlock,
                                                               int64_t now)
{
    return newest_unexpired_request(unlock, false, now);
}

bool sl_unlock_is_answer_key_lost(const struct sl_unlock_state *unlock, int64_t now)
{
    return newest_unexpired_request(unlock, true, now) != NULL;
}

/* ---- loading the trustees' answers ---- */

/* Returns SL_OK if the answer is counted now, or was counted before. With SL_E_REFUSED, `err` says
 * why it does not count. */
static sl_rc tally_answer(struct sl_unlock_state *unlock, struct sl_view bytes,
                          struct sl_answer *answer, struct sl_err *err)
{
    SL_TRY(sl_answer_read(bytes, answer, err));
    const struct sl_unlock_request *r = find_request_by_hash(unlock, answer->request);
    if (r == NULL)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("answer-for-other"),
            _("the trustee's answer cannot be used: it does not match any request that "
              "this key folder made to unlock locker '%s'"),
            unlock->prod->vault->lockers[unlock->locker].alias);
    size_t count = 0;
    uint32_t bit = 1u << answer->number, invalid_before = unlock->answers.cheaters;
    sl_rc rc = sl_combiner_add_answer(&unlock->answers, &r->request, answer, err);
    if (rc == SL_E_REFUSED && (unlock->answers.cheaters & ~invalid_before) != 0)
        sl_warn(unlock->sl,
                SL_TAG("answer-false", .name = sl_vault_current_trustees(unlock->prod->vault,
                                                                         &count)[answer->number - 1]
                                                   .alias),
                _("trustee '%s' signed a false answer (its cryptographic proof is invalid); it is "
                  "not counted as an approval"),
                sl_vault_current_trustees(unlock->prod->vault, &count)[answer->number - 1].alias);
    else if (rc == SL_E_REFUSED && (unlock->answers.approved & bit) != 0)
        return SL_OK; /* This trustee's approval is already counted. */
    return rc;
}

static sl_rc tally_journal_answers(struct sl_unlock_state *unlock, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_trusted_next_entry(unlock->journal, SL_ENTRY_ANSWER, e)) != NULL) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_answer answer;
        struct sl_err cause = { 0 };
        const struct sl_unlock_request *r = find_request_by_hash(unlock, e->fields->subject_hash);
        if (r == NULL || r->answer_key == NULL)
            continue;
        sl_rc rc = sl_journal_fetch_body_with(unlock->journal, e, r->answer_key, &body, &cause);
        if (rc == SL_OK)
            rc = tally_answer(unlock, sl_buf_view(&body), &answer, &cause);
        if (rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
    }
    return SL_OK;
}

static sl_rc tally_saved_answer(void *ctx, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    struct sl_unlock_state *unlock = ctx;
    struct sl_answer answer;

    if (strncmp(name, "a-", 2) != 0)
        return SL_OK;
    sl_rc rc = sl_secret_file_load(unlock->prod->home, unlock->prod->vault, SL_SECRET_DIR_REQUESTS,
                                   name, &bytes, err);
    if (rc == SL_OK)
        rc = tally_answer(unlock, sl_secret_expose(bytes), &answer, err);
    return sl_only_io_error(rc);
}

sl_rc sl_unlock_load(struct sl_unlock_state *unlock, struct sl_err *err)
{
    const struct sl_vault *v = unlock->prod->vault;
    const struct sl_locker_info *l = &v->lockers[unlock->locker];

    SL_TRY(sl_quorum_load_current(v, &unlock->quorum, err));
    SL_TRY(sl_quorum_find_encrypted_locker_key(v, unlock->journal, &l->id, l->epoch,
                                               &unlock->encrypted_key, err));
    SL_TRY(sl_combiner_init(&unlock->quorum, &unlock->encrypted_key, &unlock->answers, err));
    SL_TRY(sl_secret_files_list(unlock->prod->home, v, SL_SECRET_DIR_REQUESTS, load_saved_request,
                                unlock, err));
    SL_TRY(load_journal_requests(unlock, err));
    SL_TRY(sl_secret_files_list(unlock->prod->home, v, SL_SECRET_DIR_REQUESTS, tally_saved_answer,
                                unlock, err));
    return tally_journal_answers(unlock, err);
}

/* ---- answers that arrive as files ---- */

/* An encrypted answer does not show which request it belongs to, so the key of each request is
 * tried. */
static sl_rc decrypt_answer(const struct sl_unlock_state *unlock, struct sl_view encrypted,
                            struct sl_buf *ret, struct sl_err *err)
{
    sl_rc rc = sl_age_decrypt(encrypted, &unlock->prod->vault->person, 1, ret, err);

    for (size_t i = 0; i < unlock->count && rc == SL_E_REFUSED; i++)
        if (unlock->requests[i].owns_answer_key)
            rc = sl_age_decrypt(encrypted, &unlock->requests[i].answer_key, 1, ret, err);
    return rc;
}

/* Returns true for an answer to an unknown request, or a trustee's signing key. Both occur in
 * acknowledgements, which the administrator's key also decrypts. */
static bool is_acknowledgement_part(struct sl_unlock_state *unlock, struct sl_view bytes)
{
    struct sl_signing_key_body signing_key;
    struct sl_answer answer;

    if (sl_answer_read(bytes, &answer, NULL) == SL_OK)
        return find_request_by_hash(unlock, answer.request) == NULL;
    return sl_signing_key_body_read(bytes, &signing_key, NULL) == SL_OK;
}

/* Sets *unrelated if the text fails because it is meant for another person, locker or command. */
static sl_rc import_encrypted_answer(struct sl_unlock_state *unlock, struct sl_view encrypted,
                                     bool *unrelated, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ANSWER_BYTES);
    struct sl_answer answer;
    char id[SL_ID_TEXT], name[FILE_NAME_BYTES];

    sl_rc rc = decrypt_answer(unlock, encrypted, &bytes, err);
    *unrelated =
        rc == SL_E_REFUSED || (rc == SL_OK && is_acknowledgement_part(unlock, sl_buf_view(&bytes)));
    if (rc == SL_E_REFUSED)
        return sl_fail_as(
            err, rc, SL_TAG("answer-for-other"),
            _("this trustee's answer is encrypted for somebody else, or does not match "
              "any request of this key folder for locker '%s'\n"
              "  locking a locker deletes its earlier requests: ask again"),
            unlock->prod->vault->lockers[unlock->locker].alias);
    SL_TRY(rc);
    SL_TRY(tally_answer(unlock, sl_buf_view(&bytes), &answer, err));
    const struct sl_unlock_request *r = find_request_by_hash(unlock, answer.request);
    sl_id_text(&r->request.id, id);
    (void)snprintf(name, sizeof name, "a-%s-%u", id, answer.number);
    return sl_secret_file_store(unlock->prod->home, unlock->prod->vault, SL_SECRET_DIR_REQUESTS,
                                name, sl_buf_view(&bytes), err);
}

/* Imports answer number `index` of a file. Returns SL_E_MISSING after the last one. */
static sl_rc import_answer_at(struct sl_unlock_state *unlock, const char *path,
                              struct sl_view file_text, size_t index, bool *unrelated,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    SL_TRY(sl_file_decode_nth_armored_text(path, file_text, SL_ARMOR_TEXT_ANSWER, index, &encrypted,
                                           err));
    sl_rc rc = import_encrypted_answer(unlock, sl_buf_view(&encrypted), unrelated, err);
    if (rc == SL_OK)
        return SL_OK;
    return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading '%s'"),
                   sl_printable(path).text);
}

/* An error in one answer is returned at the end, so that the answers after it still count. Texts
 * for others are an error only if the file has nothing else. */
sl_rc sl_unlock_import_answers(struct sl_unlock_state *unlock, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file_text = { 0 };
    sl_rc first_rc = SL_OK;
    bool all_unrelated = true;

    SL_TRY(sl_incoming_read(unlock->sl, path, SL_INCOMING_ANSWER, 0, &file_text, err));
    for (size_t i = 0; i < SL_ARMOR_TEXTS_MAX; i++) {
        struct sl_err cause = { 0 };
        bool unrelated = false;
        sl_rc rc = import_answer_at(unlock, path, file_text.bytes, i, &unrelated, &cause);
        if (rc == SL_E_MISSING)
            break;
        if (unrelated)
            continue;
        all_unrelated = false;
        if (rc != SL_OK && first_rc == SL_OK)
            first_rc = sl_fail_from(err, rc, &cause);
        if (rc == SL_E_SYSTEM)
            break;
    }
    if (all_unrelated) /* The first text is read again, to report why it cannot be used. */
        return import_answer_at(unlock, path, file_text.bytes, 0, &all_unrelated, err);
    return first_rc;
}

/* ---- sending a request ---- */

/* Appends the request as encrypted text. The encrypted locker key goes with it as a LOCKER text,
 * unless every trustee already has that key from their invitation. */
static sl_rc write_request_text(struct sl_unlock_state *unlock, struct sl_view request,
                                struct sl_buf *file_text, struct sl_err *err)
{
    const struct sl_age_recipient *journal_key = &unlock->prod->vault->journal_recipient;
    struct sl_testimony_author_result found = { 0 };
    struct sl_locker_text *locker_text = &found.text;
    const char *alias = unlock->prod->vault->lockers[unlock->locker].alias;
    const struct sl_later_locker *later = &unlock->prod->vault->later[unlock->locker];

    /* The locker's id is bound to the name that its creator chose, not to the local alias
     * NAME~DIGITS. */
    if (later->is_later) {
        locker_text->key = unlock->encrypted_key;
        (void)snprintf(locker_text->name, sizeof locker_text->name, "%s", later->announced.name);
    } else {
        if (unlock->journal != NULL && unlock->prod->vault->encrypted_keys[unlock->locker].len == 0)
            SL_TRY(sl_testimony_author_find(unlock->journal, &unlock->encrypted_key.locker, &found,
                                            err));
        if (found.author_count == 0)
            return sl_request_file_write(journal_key, request, NULL, file_text, err);
        if (!found.has_text)
            return sl_fail(err, SL_E_REFUSED,
                           _("testimony '%s' is untrusted: the journal has only a copy of it, "
                             "written by somebody other than its author"),
                           alias);
        /* LTEXT-4: the author's name is sent only if the statement itself commits to it. */
        if (sl_locker_text_match_author(locker_text) != SL_AUTHOR_MATCH_NAME)
            locker_text->name[0] = '\0';
    }
    return sl_request_file_write(journal_key, request, locker_text, file_text, err);
}

sl_rc sl_unlock_write_request_file(struct sl_unlock_state *unlock,
                                   const struct sl_unlock_request *r, const char *out,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file_text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    char id[SL_ID_TEXT], name[FILE_NAME_BYTES];

    SL_TRY(write_request_text(unlock, sl_buf_view(&r->bytes), &file_text, err));
    sl_id_text(&r->request.id, id);
    (void)snprintf(name, sizeof name, "r-%s", id);
    SL_TRY(sl_secret_file_store(unlock->prod->home, unlock->prod->vault, SL_SECRET_DIR_REQUESTS,
                                name, sl_buf_view(&r->bytes), err));
    return sl_file_write_new(unlock->sl, out, sl_buf_view(&file_text), err);
}

/* The request is encrypted to the trustees and the requester. Other readers of the journal see only
 * the locker and the request's hash. */
static sl_rc publish_request(struct sl_unlock_state *unlock, const struct sl_unlock_request *r,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(4096);
    const struct sl_vault *v = unlock->prod->vault;
    struct sl_age_recipient recipients[SL_TRUSTEES_MAX + 1];
    struct sl_request_journal_body fields = { .locker = r->request.locker,
                                              .epoch = r->request.locker_epoch };
    struct sl_entry_content content = { .kind = SL_ENTRY_REQUEST,
                                        .body = sl_buf_view(&r->bytes),
                                        .recipients = recipients };

    memcpy(fields.request, r->request.hash, sizeof fields.request);
    SL_TRY(sl_request_journal_body_write(&fields, &journal_body, err));
    content.journal_body = sl_buf_view(&journal_body);
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_current_trustees(v, &count);
    for (size_t i = 0; i < count; i++)
        recipients[content.recipient_count++] = trustees[i].recipient;
    sl_age_identity_to_recipient(v->person, &recipients[content.recipient_count++]);
    return sl_forward_append_advice_to_retry_error(
        sl_entries_publish(unlock->sl, unlock->prod, unlock->journal, &content, 1, err),
        _("or ask the trustees offline: run safelight unlock LOCKER --out FILE, "
          "and send FILE to the trustees"),
        err);
}

sl_rc sl_unlock_check_reason_length(const char *reason, struct sl_err *err)
{
    struct sl_view text = { (const uint8_t *)reason, reason != NULL ? strlen(reason) : 0 };

    return sl_utf8_check_length(text, SL_REQUEST_REASON_MAX, _("the reason"), err);
}

sl_rc sl_unlock_send_new_request(struct sl_unlock_state *unlock, const char *reason,
                                 int64_t expires, const char *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_REQUEST_BYTES_MAX);
    struct sl_request r;

    sl_request_init(&unlock->quorum, &unlock->encrypted_key, &r);
    (void)snprintf(r.reason, sizeof r.reason, "%s", reason);
    r.expires = expires;
    /* The key is stored before the request is sent, because the answers are useless without it. */
    SL_TRY(sl_unlock_create_answer_key(unlock->prod, &r, err));
    SL_TRY(sl_request_write_signed(&r, &unlock->prod->vault->sign_key, &bytes, err));
    SL_TRY(add_own_request(unlock, sl_buf_view(&bytes), err));
    const struct sl_unlock_request *added = find_request_by_hash(unlock, r.hash);
    if (added == NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("your request to unlock the locker was made, but cannot be read back from "
                         "this key folder, so it was not sent"));
    return out != NULL ? sl_unlock_write_request_file(unlock, added, out, err)
                       : publish_request(unlock, added, err);
}
