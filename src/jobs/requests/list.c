/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight requests`: lists the requests, texts and motions that wait for a trustee, in one
 * production or in all those of a key folder.
 */
#include <stdlib.h>

#include "base/message.h"
#include "journal/roles.h"
#include "lockers/quorum.h"
#include "members/identity.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "publish/trustee_texts.h"
#include "quorum/answer.h"
#include "requests/internal.h"
#include "trustees/motions.h"
#include "trustees/requesters.h"

/* state of a listing that may cover several productions */
struct request_lister {
    struct sl *sl;
    const struct sl_key_location *at;
    bool all; /* list every request, not only each person's newest */
    /* All requests are listed first, then all texts, then all motions. Each callback is set to NULL
     * when its pass is finished. */
    sl_request_subject_each *on_request;
    sl_text_each *on_text;
    sl_motion_each *on_motion;
    void *ctx;
    /* the passphrase that unlocked the first production, reused for the others */
    struct sl_secret *passphrase;
    unsigned trustee_of_count; /* productions of which this person is a trustee */
    struct sl_err first_error; /* error of the first production whose requests could not be read */
    /* Keepers were added. They are not contacted before the user could check them. */
    bool has_new_keepers;
};

static bool can_decrypt_request(struct trustee_context *trustee, const struct sl_journal_entry *e)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    return sl_journal_fetch_body(trustee->journal, e, &body, NULL) != SL_E_REFUSED;
}

/* An entry only claims the hash of its request. Of the author's entries that claim the same hash as
 * `listed`, prefer one that really holds that request, so that junk hides nothing. */
static const struct sl_journal_entry *find_entry_with_request(struct trustee_context *trustee,
                                                              const struct sl_journal_entry *listed)
{
    const uint8_t *hash = listed->fields->subject_hash;
    const struct sl_journal_entry *e = NULL, *best = NULL;

    while ((e = sl_trusted_next_entry_about(trustee->journal, SL_ENTRY_REQUEST, hash, e)) != NULL) {
        struct loaded_request loaded = { 0 };
        if (sl_trusted_is_written_by(e, listed->fields->author.key) &&
            sl_entry_has_lower_hash(e, best) &&
            sl_requests_load_entry(trustee, e, &loaded, NULL) == SL_OK &&
            sl_constant_time_equal(loaded.request.hash, hash, sizeof loaded.request.hash))
            best = e;
        sl_buf_clear(&loaded.bytes);
    }
    return best != NULL ? best : listed;
}

static sl_rc list_unlock_request(struct trustee_context *trustee,
                                 const struct request_lister *lister,
                                 const struct sl_requester_entry *row, struct sl_err *err)
{
    struct loaded_request loaded = { 0 };
    struct sl_request_line line;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_requests_load_entry(trustee, find_entry_with_request(trustee, row->entry),
                                      &loaded, &cause);
    if (rc == SL_OK) {
        sl_requests_present(trustee, &loaded, &line);
        line.production = trustee->prod.vault->alias;
        line.sent = row->sent;
        sl_requests_warn_if_entrusted_key(trustee->sl, &loaded, &line);
        rc = lister->on_request(lister->ctx, &line, &loaded.subject.shown, err);
    } else if (trustee->quorum.epoch > 0 && !can_decrypt_request(trustee, row->entry)) {
        rc = SL_OK; /* The request was addressed to the previous trustees. */
    } else if (rc != SL_E_SYSTEM) {
        /* An invalid request may be deliberate. It is reported and skipped, so that it hides no
         * other. */
        sl_warn(trustee->sl, SL_TAG("request-unusable", .cause = &cause),
                _("a request to the trustees cannot be answered: %s"), cause.text);
        rc = SL_OK;
    } else {
        (void)sl_fail_from(err, rc, &cause);
    }
    sl_buf_clear(&loaded.bytes);
    return rc;
}

static sl_rc list_unlock_requests(struct trustee_context *trustee,
                                  const struct request_lister *lister, struct sl_err *err)
{
    struct sl_requester_entry *rows = NULL;
    size_t count = 0;

    /* A former or future trustee has no unlock requests to answer. */
    if (sl_quorum_own_trustee_number(trustee->prod.vault) == 0)
        return SL_OK;
    sl_rc rc = sl_requesters_list_ranked_requests(trustee->journal, SL_ENTRY_REQUEST, lister->all,
                                                  &rows, &count, err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        rc = list_unlock_request(trustee, lister, &rows[i], err);
    free(rows);
    return rc;
}

static sl_rc list_texts_to_sign(struct trustee_context *trustee,
                                const struct request_lister *lister, struct sl_err *err)
{
    return sl_trustee_texts_list(trustee->sl, &trustee->prod, &trustee->requesters, lister->all,
                                 lister->on_text, lister->ctx, err);
}

/* Lists a motion if the current trustees can still vote for it, or if it waits for a step by this
 * trustee. */
static sl_rc list_motion_if_pending(void *ctx, const struct sl_motion_shown *line,
                                    struct sl_err *err)
{
    const struct request_lister *lister = ctx;

    return line->mine || (!line->holds && line->why_not[0] == '\0')
               ? lister->on_motion(lister->ctx, line, err)
               : SL_OK;
}

static sl_rc list_pending_motions(struct trustee_context *trustee,
                                  const struct request_lister *lister, struct sl_err *err)
{
    struct request_lister copy = *lister;

    return sl_motion_describe_each(&trustee->prod, trustee->journal, list_motion_if_pending, &copy,
                                   err);
}

static sl_rc list_pending_in_production(struct request_lister *lister, const char *alias,
                                        struct trustee_context *trustee, struct sl_err *err)
{
    struct sl_key_location at = *lister->at;

    at.production = alias;
    SL_TRY(sl_production_open_with_passphrase(lister->sl, &at, lister->passphrase, &trustee->prod,
                                              err));
    if (lister->passphrase == NULL && trustee->prod.passphrase != NULL)
        SL_TRY(
            sl_secret_copy(sl_secret_expose(trustee->prod.passphrase), &lister->passphrase, err));
    if (trustee->prod.vault->role != SL_ROLE_TRUSTEE)
        return SL_OK;
    lister->trustee_of_count++;
    /* The first pass has only just reported the keepers' new addresses, so later passes do not try
     * them. The next command does. */
    if (lister->on_request == NULL)
        trustee->prod.moves_tried = UINT32_MAX;
    sl_rc rc = sl_requests_load_journal(trustee, false, err);
    lister->has_new_keepers |= trustee->prod.has_deferred_keepers;
    SL_TRY(rc);
    return (lister->on_request != NULL ? list_unlock_requests
            : lister->on_text != NULL  ? list_texts_to_sign
                                       : list_pending_motions)(trustee, lister, err);
}

/* Unreachable keepers or a damaged file in one production must not hide the requests of the
 * others. */
static sl_rc try_list_requests_in_production(void *ctx, const char *alias, struct sl_err *err)
{
    struct request_lister *lister = ctx;
    struct trustee_context trustee = { .sl = lister->sl };
    struct sl_err cause = { 0 };

    sl_rc rc = list_pending_in_production(lister, alias, &trustee, &cause);
    sl_requests_clear_context(&trustee);
    if (rc == SL_OK)
        return SL_OK;
    (void)sl_note(&cause, rc, _("looking for requests in production '%s'"), alias);
    if (rc != SL_E_RETRY && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return sl_fail_from(err, rc, &cause);
    if (lister->first_error.rc == SL_OK)
        lister->first_error = cause;
    else if (lister->on_request != NULL)
        /* The error is printed in the first pass only, and not again for texts and motions. */
        sl_warn(lister->sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

static sl_rc list_requests_in_all_productions(struct request_lister *lister, struct sl_home *home,
                                              struct sl_err *err)
{
    SL_TRY(sl_home_list_productions(home, try_list_requests_in_production, lister, err));
    lister->on_request = NULL;
    if ((lister->on_text != NULL || lister->on_motion != NULL) && lister->has_new_keepers)
        sl_warn(lister->sl, SL_TAG("keepers-changed"),
                _("somebody has added keepers that are new to this key folder: check them "
                  "(safelight keeper list); the next command contacts them, and shows the texts "
                  "that are waiting for your signature"));
    else if (lister->on_text != NULL)
        SL_TRY(sl_home_list_productions(home, try_list_requests_in_production, lister, err));
    lister->on_text = NULL;
    if (lister->on_motion != NULL && !lister->has_new_keepers)
        SL_TRY(sl_home_list_productions(home, try_list_requests_in_production, lister, err));
    if (lister->first_error.rc != SL_OK)
        return sl_fail_from(err, lister->first_error.rc, &lister->first_error);
    return lister->trustee_of_count > 0 ? SL_OK
                                        : sl_fail_as(err, SL_E_REFUSED, SL_TAG("trustee-needed"),
                                                     _("only a trustee can do this"));
}

static sl_rc count_production(void *ctx, const char *alias, struct sl_err *err)
{
    (void)alias;
    (void)err;
    ++*(unsigned *)ctx;
    return SL_OK;
}

static sl_rc list_requests_in_one_production(struct request_lister *lister, struct sl_err *err)
{
    struct trustee_context trustee = { 0 };
    sl_rc rc = sl_requests_open_trustee_production(lister->sl, lister->at, false, &trustee, err);

    if (rc == SL_OK)
        rc = list_unlock_requests(&trustee, lister, err);
    if (rc == SL_OK && lister->on_text != NULL)
        rc = list_texts_to_sign(&trustee, lister, err);
    if (rc == SL_OK && lister->on_motion != NULL)
        rc = list_pending_motions(&trustee, lister, err);
    sl_requests_clear_context(&trustee);
    return rc;
}

static sl_rc list_pending(struct request_lister *lister, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    unsigned production_count = 0;

    if (lister->at->production != NULL || lister->at->kit != NULL)
        return list_requests_in_one_production(lister, err);
    SL_TRY(sl_identity_open_home(lister->sl, lister->at, false, &home, err));
    SL_TRY(sl_home_list_productions(home, count_production, &production_count, err));
    sl_rc rc = production_count > 1 ? list_requests_in_all_productions(lister, home, err)
                                    : list_requests_in_one_production(lister, err);
    sl_secret_free(lister->passphrase);
    return rc;
}

/* Lists the unlock requests, texts and motions that wait for this trustee. */
sl_rc sl_list_requests(struct sl *sl, const struct sl_request_listing *job, struct sl_err *err)
{
    struct request_lister lister = { .sl = sl,
                                     .at = &job->at,
                                     .all = !job->newest,
                                     .on_request = job->subject,
                                     .on_text = job->text,
                                     .on_motion = job->motion,
                                     .ctx = job->ctx };

    return list_pending(&lister, err);
}
