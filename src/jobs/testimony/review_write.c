/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes reviews of testimonies, and limits on their consent, to the journal.
 */
#include "testimony/review_write.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/later_lockers.h"
#include "journal/remembered.h"
#include "lockers/recipients.h"
#include "testimony/review_history.h"

/* One entry lists at most this many replaced reviews, plus the entry written just before it. */
#define REPLACED_IDS_MAX 15u
#define ID_LIST_BYTES    ((size_t)(REPLACED_IDS_MAX + 1) * SL_TESTIMONY_HEX_TEXT)

/* the fields that identify one review entry and link it to the reviews that it replaces */
struct review_header {
    char id[SL_TESTIMONY_HEX_TEXT], replaced_ids[ID_LIST_BYTES];
    char answered_ids[ID_LIST_BYTES]; /* the doubtful ones among them, and an unconfirmed file */
    uint64_t sequence;
};

static void generate_hex_id(char ret[SL_TESTIMONY_HEX_TEXT])
{
    struct sl_id id;

    sl_id_generate(&id);
    sl_hex_encode((struct sl_view){ id.bytes, sizeof id.bytes }, ret);
    ret[SL_TESTIMONY_HEX_TEXT - 1] = '\0';
}

static sl_rc write_review_entry(struct sl *sl, struct sl_testimony_record *record,
                                const struct sl_testimony_entry *submission,
                                const char *fingerprint, const struct sl_review *review,
                                struct review_header *header, struct sl_err *err)
{
    char sequence[24];

    (void)snprintf(sequence, sizeof sequence, "%" PRIu64, header->sequence);
    generate_hex_id(header->id);
    const struct sl_testimony_field fields[] = {
        { "id", sl_view_of(header->id) },
        { "what", sl_view_of("sorted") },
        { "about", submission->id },
        { "act", sl_view_of(review->act) },
        { "after", sl_view_of(header->replaced_ids) },
        { "again", sl_view_of(header->answered_ids) },
        { "date", sl_view_of(review->date) },
        { "heard", sl_view_of(review->heard) },
        { "may", sl_view_of(review->may) },
        { "text", sl_view_of(fingerprint) },
        { "turn", sl_view_of(sequence) },
        { "until", sl_view_of(strcmp(review->until, review->date) == 0 ? "" : review->until) },
        { "who", sl_view_of(review->people) },
    };
    return sl_testimony_submit_entry(sl, &record->prod, record->journal, submission->locker, fields,
                                     sizeof fields / sizeof *fields, sl_view_of(review->summary),
                                     err);
}

/* A review counts only in the locker of its testimony, so it cannot be written to a replacement
 * locker even if the key was stolen. */
static sl_rc warn_if_locker_key_stolen(struct sl *sl, struct sl_testimony_record *record,
                                       int locker, struct sl_err *err)
{
    const struct sl_production_state state = sl_production_state_of(&record->prod, record->journal);
    struct sl_err exposed = { 0 };

    if (locker >= 0)
        SL_TRY(sl_recipient_format_exposure_warning(&state, locker, &exposed, err));
    if (exposed.rc != SL_OK)
        sl_warn(sl, SL_TAG("review-exposed"),
                _("this review is stored with its testimony in locker '%s', whose key may be "
                  "stolen: the thief can read both"),
                record->prod.vault->lockers[locker].alias);
    return SL_OK;
}

static void append_id(char list[ID_LIST_BYTES], struct sl_view id)
{
    const size_t used = strlen(list);

    (void)snprintf(list + used, ID_LIST_BYTES - used, "%s%.*s", used > 0 ? "," : "", (int)id.len,
                   (const char *)id.at);
}

/* Copied consent must not list an untrusted withdrawal: it would lift that withdrawal as soon as
 * its key is trusted. The witness's new answer replaces every review, even a rejected one. */
static bool must_replace(const struct sl_review_history *history,
                         const struct sl_review_target *target, const struct sl_past_review *review)
{
    return target->consent_chosen
               ? !sl_review_history_is_replaced(history, review, SL_REVIEWS_IN_FORCE)
               : sl_review_history_is_current(history, review, SL_REVIEWS_AS_RECORDED);
}

static size_t find_review_to_replace(const struct sl_review_history *history,
                                     const struct sl_review_target *target, size_t from)
{
    while (from < history->count && !must_replace(history, target, &history->at[from]))
        from++;
    return from;
}

/* If there are more current reviews than one entry can list, several entries are written, each
 * replacing the one before. */
sl_rc sl_review_write(struct sl *sl, struct sl_testimony_record *record,
                      const struct sl_review_target *target, const struct sl_review *review,
                      char id[SL_TESTIMONY_HEX_TEXT], struct sl_err *err)
{
    SL_AUTO_CLEAR(review_history) history = { 0 };
    const struct sl_testimony_entry *submission = target->testimony->submission;
    const struct sl_testimony_entry *file = target->testimony->doubt.file;
    const char *fingerprint = target->every_text ? SL_REVIEW_EVERY_TEXT : submission->fingerprint;
    struct review_header header = { 0 };
    sl_rc rc = SL_OK;

    SL_TRY(warn_if_locker_key_stolen(sl, record, submission->locker, err));
    SL_TRY(sl_review_history_read(&record->entries, submission, &history, err));
    size_t next = find_review_to_replace(&history, target, 0);
    do {
        header.replaced_ids[0] = header.answered_ids[0] = '\0';
        append_id(header.replaced_ids, sl_view_of(header.id));
        if (target->consent_chosen && file != NULL && review->may[0] != '\0')
            append_id(header.answered_ids, sl_view_of(file->fingerprint));
        for (size_t i = 0; i < REPLACED_IDS_MAX && next < history.count; i++) {
            const struct sl_past_review *old = &history.at[next];
            append_id(header.replaced_ids, old->item->id);
            if (target->consent_chosen && old->doubtful)
                append_id(header.answered_ids, old->item->id);
            header.sequence = old->sequence > header.sequence ? old->sequence : header.sequence;
            next = find_review_to_replace(&history, target, next + 1);
        }
        header.sequence = sl_review_history_next_number(header.sequence);
        rc = write_review_entry(sl, record, submission, fingerprint, review, &header, err);
    } while (next < history.count && (rc == SL_OK || rc == SL_E_RETRY));
    memcpy(id, header.id, sizeof header.id);
    return rc;
}

/* ---- Withdrawing consent by a prefix of the id ---- */

struct consent_limit {
    /* All copies have one id, so that a review which replaces one of them replaces all. */
    char id[SL_TESTIMONY_HEX_TEXT];
    struct sl_view prefix;
    const char *consent;
};

static sl_rc publish_consent_limit(struct sl *sl, struct sl_production *prod,
                                   const struct sl_age_recipient *recipient,
                                   const struct consent_limit *limit, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    const struct sl_testimony_field fields[] = { { "id", sl_view_of(limit->id) },
                                                 { "what", sl_view_of("sorted") },
                                                 { "may", sl_view_of(limit->consent) },
                                                 { "prefix", limit->prefix },
                                                 { "text", sl_view_of(SL_REVIEW_EVERY_TEXT) } };
    const sl_rc rc = sl_testimony_submit_fields(sl, prod, recipient, fields,
                                                sizeof fields / sizeof *fields, &cause);

    return rc == SL_OK || rc == SL_E_RETRY ? SL_OK : sl_fail_from(err, rc, &cause);
}

/* The vault lacks the later lockers that are locked here. An ended key can announce any number of
 * them, so the undecided ones have a limit. */
static sl_rc publish_to_later_lockers(struct sl *sl, struct sl_testimony_record *record,
                                      const struct consent_limit *limit, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *remembered = NULL;
    struct sl_production *prod = &record->prod;
    size_t undecided = 0;

    if (record->journal == NULL)
        SL_TRY(sl_remembered_load_journal(prod->home, prod->vault, &remembered, err));
    const struct sl_journal *j = record->journal != NULL ? record->journal : remembered;
    for (size_t i = 0; i < j->later_lockers.count; i++) {
        const struct sl_journal_later_locker *l = &j->later_lockers.at[i];
        if (sl_vault_find_locker_by_id(prod->vault, &l->announced.id, 0) < 0 &&
            (l->trusted || (l->entry->decision == SL_UNDECIDED && undecided++ < SL_LOCKERS_MAX)))
            SL_TRY(publish_consent_limit(sl, prod, &l->announced.recipient, limit, err));
    }
    return SL_OK;
}

/* The testimony may be in any locker, or be encrypted to the user. */
sl_rc sl_review_write_consent_limit(struct sl *sl, struct sl_testimony_record *record,
                                    struct sl_view prefix, const char *consent, struct sl_err *err)
{
    struct consent_limit limit = { .prefix = prefix, .consent = consent };
    const struct sl_vault *v = record->prod.vault;
    struct sl_age_recipient person;

    generate_hex_id(limit.id);
    for (size_t i = 0; i < v->locker_count; i++)
        SL_TRY(publish_consent_limit(sl, &record->prod, &v->lockers[i].recipient, &limit, err));
    if (v->person != NULL) {
        sl_age_identity_to_recipient(v->person, &person);
        SL_TRY(publish_consent_limit(sl, &record->prod, &person, &limit, err));
    }
    return publish_to_later_lockers(sl, record, &limit, err);
}
