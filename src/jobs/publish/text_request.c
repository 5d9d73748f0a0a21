/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a text that a trustee is asked to sign, from the journal or from a file. If several entries
 * ask for the same text, it decides whose waiting period counts.
 */
#include "publish/text_request.h"

#include "base/message.h"
#include "format/signing_bodies.h"
#include "publish/letter_files.h"
#include "trustees/requesters.h"
#include "trustees/trustee_history.h"

void sl_text_request_clear(struct sl_text_request *request)
{
    sl_buf_clear(&request->body);
    sl_check_in_wait_clear(&request->wait);
}

/* The purpose comes from the text itself, because an entry could falsely describe a release as a
 * letter. */
uint16_t sl_text_request_purpose(const struct sl_text_class *class)
{
    switch (class->kind) {
    case SL_KIND_SIGNERS: return SL_TEXT_SIGNERS;
    case SL_KIND_RELEASE: return SL_TEXT_RELEASE;
    case SL_KIND_WITHDRAWAL: return SL_TEXT_WITHDRAWAL;
    default: return SL_TEXT_LETTER;
    }
}

/* A NUL is appended to the body, so that the text can be displayed as a C string. */
static sl_rc parse_text_request(struct sl_text_request *request, struct sl_err *err)
{
    size_t len = request->body.len;

    SL_TRY(sl_buf_put(&request->body, (struct sl_view){ (const uint8_t *)"", 1 }, err));
    SL_TRY(sl_text_body_read((struct sl_view){ request->body.at, len }, &request->text, err));
    sl_history_key_for_text(request->text.text, &request->history_key);
    request->refusal.rc =
        sl_letter_classify_for_signing(request->text.text, &request->class, &request->refusal);
    return SL_OK;
}

/* Returns true if a keeper returns the entry as its author signed it. If its body is still
 * unreadable, the author is at fault and not the keepers. */
static bool can_fetch_entry(struct sl_journal *j, const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_stored_entry stored_entry;
    struct sl_entry_record record;
    struct sl_session session;

    return sl_journal_fetch_full_entry(j, e, &plain, &stored_entry, &record, &session, NULL) ==
           SL_OK;
}

/* A request to sign a signers file is encrypted to the trustees in that file. The previous trustees
 * must sign it too, and read it from the part of the entry that the journal key decrypts. */
static sl_rc read_signers_file_from_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                          struct sl_buf *body, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_text_journal_body fields;

    SL_TRY(sl_journal_read_journal_body(j, e, &journal_body, err));
    SL_TRY(sl_text_journal_body_read(sl_buf_view(&journal_body), &fields, err));
    const struct sl_text_body text = { .purpose = SL_TEXT_SIGNERS, .text = fields.signers_file };
    return sl_text_body_write(&text, body, err);
}

static sl_rc read_request_from_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                     struct sl_text_request *request, struct sl_err *err)
{
    sl_buf_clear(&request->body);
    request->body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    sl_rc rc = sl_journal_fetch_body(j, e, &request->body, err);
    if (rc == SL_E_REFUSED && e->fields->is_signers_file)
        rc = read_signers_file_from_entry(j, e, &request->body, err);
    request->has_unread_entry |= rc == SL_E_BROKEN && !can_fetch_entry(j, e);
    SL_TRY(rc);
    SL_TRY(parse_text_request(request, err));
    /* VOICE-10: the text must match the hash that its entry states. */
    if (!sl_constant_time_equal(request->history_key.hash, e->fields->subject_hash,
                                sizeof e->fields->subject_hash))
        return sl_fail(err, SL_E_REFUSED,
                       _("the text that you are asked to sign was altered: it does not match the "
                         "checksum in its request"));
    if (request->text.purpose <= SL_TEXT_LETTER &&
        request->text.purpose != sl_text_request_purpose(&request->class))
        return sl_fail(err, SL_E_REFUSED,
                       _("the request to sign is misleading: it describes the text as another kind "
                         "of text than it is, such as a film's release as a letter"));
    return SL_OK;
}

static const struct sl_journal_entry *next_entry_for_text(const struct sl_journal *j,
                                                          const uint8_t hash[SL_SHA256_BYTES],
                                                          enum sl_requester_trust worst,
                                                          const struct sl_journal_entry *e)
{
    do
        e = sl_requesters_next_entry(j, SL_ENTRY_TEXT, worst, e);
    while (e != NULL && !sl_constant_time_equal(e->fields->subject_hash, hash, SL_SHA256_BYTES));
    return e;
}

/* VOICE-13: the waiting periods set by all the people who request one text */
struct waiting_periods {
    struct sl_check_in_wait binding, non_binding;
    const uint8_t *requester; /* key of the requester who was seen last */
    bool several_requesters;  /* more than one key requests the text */
};

static void waiting_periods_clear(struct waiting_periods *periods)
{
    sl_check_in_wait_clear(&periods->binding);
    sl_check_in_wait_clear(&periods->non_binding);
}

/* A waiting period that is set by a trustee or a revoked key does not delay a text that somebody
 * else also requests. */
static bool cannot_delay_others(const struct sl_journal_entry *e)
{
    return e->fields->author.role == SL_ROLE_TRUSTEE || e->fields->author.revoked;
}

static sl_rc add_waiting_period(struct waiting_periods *periods, const struct sl_journal_entry *e,
                                unsigned days, struct sl_err *err)
{
    const uint8_t *author = e->fields->author.key;

    periods->several_requesters |=
        periods->requester != NULL &&
        !sl_constant_time_equal(periods->requester, author, SL_SIGN_PUBLIC_BYTES);
    periods->requester = author;
    return sl_check_in_wait_add_author(
        cannot_delay_others(e) ? &periods->non_binding : &periods->binding, author, days, err);
}

/* An entry that no keeper returns intact may set a waiting period, so it is assumed to set one. The
 * exception is an entry by a trustee or a revoked key, if somebody else also requests the text. */
static bool unread_entry_may_set_waiting_period(struct sl_journal *j,
                                                const uint8_t hash[SL_SHA256_BYTES],
                                                enum sl_requester_trust worst,
                                                const struct waiting_periods *periods)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = next_entry_for_text(j, hash, worst, e)) != NULL)
        if ((!cannot_delay_others(e) ||
             (!periods->several_requesters &&
              sl_constant_time_equal(periods->requester, e->fields->author.key,
                                     SL_SIGN_PUBLIC_BYTES))) &&
            !can_fetch_entry(j, e))
            return true;
    return false;
}

static bool has_stronger_waiting_period(const struct sl_journal_entry *e, unsigned days,
                                        const struct sl_journal_entry *best, unsigned best_days)
{
    if (best == NULL)
        return true;
    if (cannot_delay_others(e) != cannot_delay_others(best))
        return cannot_delay_others(best);
    return days != best_days ? days > best_days : sl_entry_has_lower_hash(e, best);
}

/* Every entry that requests the text is tried, so that one with this hash but another text cannot
 * hide it. The entry with the longest binding waiting period is shown, so that a second request
 * cannot shorten the wait. */
static sl_rc read_request_from_entries(struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                       enum sl_requester_trust worst,
                                       struct sl_text_request *request, struct sl_err *err)
{
    const struct sl_journal_entry *best = NULL, *last = NULL, *e = NULL;
    __attribute__((cleanup(waiting_periods_clear))) struct waiting_periods periods = { 0 };
    sl_rc rc = SL_E_MISSING;
    unsigned days = 0;

    while (rc != SL_E_SYSTEM && (e = next_entry_for_text(j, hash, worst, e)) != NULL) {
        rc = read_request_from_entry(j, e, request, err);
        last = e;
        if (rc != SL_OK)
            continue;
        SL_TRY(add_waiting_period(&periods, e, request->text.wait_days, err));
        if (!has_stronger_waiting_period(e, request->text.wait_days, best, days))
            continue;
        best = e;
        days = request->text.wait_days;
    }
    if (rc == SL_E_SYSTEM || best == NULL)
        return rc;
    request->entry = best;
    request->ignored_wait_days = periods.several_requesters ? periods.non_binding.days : 0;
    struct sl_check_in_wait *wait = periods.several_requesters || periods.binding.days > 0
                                        ? &periods.binding
                                        : &periods.non_binding;
    request->wait = *wait;
    *wait = (struct sl_check_in_wait){ 0 };
    request->has_unread_entry =
        request->has_unread_entry && unread_entry_may_set_waiting_period(j, hash, worst, &periods);
    return rc == SL_OK && best == last ? SL_OK : read_request_from_entry(j, best, request, err);
}

static void ignore_less_trusted_waiting_periods(struct sl_journal *j,
                                                const uint8_t hash[SL_SHA256_BYTES],
                                                struct sl_text_request *request)
{
    const struct sl_journal_entry *e = NULL;
    struct sl_text_request other = { 0 };

    while ((e = next_entry_for_text(j, hash, SL_REQUESTER_REJECTED, e)) != NULL)
        if (sl_requester_trust_of(e) > sl_requester_trust_of(request->entry) &&
            read_request_from_entry(j, e, &other, NULL) == SL_OK &&
            other.text.wait_days > request->ignored_wait_days)
            request->ignored_wait_days = other.text.wait_days;
    sl_text_request_clear(&other);
}

/* Only the most trusted entries count, so a revoked key can neither lengthen nor cancel their
 * waiting period (ARREST-4). */
sl_rc sl_text_request_from_journal(struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                   struct sl_text_request *request, struct sl_err *err)
{
    sl_rc rc = SL_E_MISSING;

    for (enum sl_requester_trust worst = SL_REQUESTER_TRUSTED;
         worst <= SL_REQUESTER_REJECTED && rc != SL_E_SYSTEM && request->entry == NULL; worst++)
        rc = read_request_from_entries(j, hash, worst, request, err);
    if (rc == SL_OK)
        ignore_less_trusted_waiting_periods(j, hash, request);
    return rc;
}

static sl_rc read_request_from_file(struct sl *sl, const char *path,
                                    struct sl_text_request *request, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_text_body body = { .purpose = SL_TEXT_LETTER };
    bool normalised = false;

    request->body = sl_buf_upto(SL_LETTER_BUFFER_SIZE + 32u);
    SL_TRY(sl_letter_read_normalised(sl, path, &letter, &normalised, err));
    if (normalised)
        sl_log(sl, SL_LEVEL_INFO,
               _("a mail program had changed the text's line endings; they have been restored"));
    body.text = sl_buf_view(&letter);
    SL_TRY(sl_text_body_write(&body, &request->body, err));
    SL_TRY(parse_text_request(request, err));
    /* A file states no purpose, so the purpose is derived from the text. */
    request->text.purpose = sl_text_request_purpose(&request->class);
    return SL_OK;
}

/* If a text that came as a file was also requested in the journal, the journal's waiting period
 * applies to it. */
sl_rc sl_text_request_from_file(struct sl *sl, struct sl_journal *j, const char *path,
                                struct sl_text_request *request, struct sl_err *err)
{
    struct sl_text_request in_journal = { 0 };

    SL_TRY(read_request_from_file(sl, path, request, err));
    sl_rc rc = j != NULL
                   ? sl_text_request_from_journal(j, request->history_key.hash, &in_journal, NULL)
                   : SL_E_MISSING;
    if (rc == SL_OK && in_journal.wait.days > 0)
        request->entry = in_journal.entry;
    request->wait = in_journal.wait;
    request->ignored_wait_days = in_journal.ignored_wait_days;
    request->has_unread_entry = in_journal.has_unread_entry;
    sl_buf_clear(&in_journal.body);
    return rc == SL_E_SYSTEM ? sl_fail_as(err, rc, SL_TAG("out-of-memory"), _("out of memory"))
                             : SL_OK;
}
