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
#include "context/recipients.h"
#include "testimony/consent.h"

/* One entry lists at most this many replaced reviews, plus the entry written just before it. */
#define REPLACED_IDS_MAX 32u

/* the fields that identify one review entry and link it to the reviews that it replaces */
struct review_header {
    char id[SL_RECORD_ID_TEXT], replaced_ids[(REPLACED_IDS_MAX + 1) * SL_RECORD_ID_TEXT];
    uint64_t sequence;
};

static void generate_hex_id(char ret[SL_RECORD_ID_TEXT])
{
    struct sl_id id;

    sl_id_generate(&id);
    sl_hex_encode((struct sl_view){ id.bytes, sizeof id.bytes }, ret);
    ret[SL_RECORD_ID_TEXT - 1] = '\0';
}

static sl_rc write_review_entry(struct sl *sl, struct sl_testimony_record *record,
                                const struct sl_testimony_entry *submission,
                                const char *fingerprint, const struct sl_record_sorted *review,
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
        { "date", sl_view_of(review->date) },
        { "heard", sl_view_of(review->heard) },
        { "may", sl_view_of(review->may) },
        { "text", sl_view_of(fingerprint) },
        { "turn", sl_view_of(sequence) },
        { "until", sl_view_of(strcmp(review->until, review->date) == 0 ? "" : review->until) },
        { "who", sl_view_of(review->who) },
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
        sl_warn(sl, NULL,
                _("this review is stored with its testimony in locker '%s', whose key may be "
                  "stolen: the thief can read both"),
                record->prod.vault->lockers[locker].alias);
    return SL_OK;
}

/* If there are more current reviews than one entry can list, several entries are written, each
 * replacing the one before. */
sl_rc sl_review_write(struct sl *sl, struct sl_testimony_record *record,
                      const struct sl_testimony_entry *submission, const char *fingerprint,
                      const struct sl_record_sorted *review, char id[SL_RECORD_ID_TEXT],
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(consent_reviews) current = { 0 };
    struct review_header header = { 0 };
    size_t next = 0;
    sl_rc rc = SL_OK;

    SL_TRY(warn_if_locker_key_stolen(sl, record, submission->locker, err));
    SL_TRY(sl_consent_get_current_reviews(&record->entries, submission, &current, err));
    do {
        size_t used =
            (size_t)snprintf(header.replaced_ids, sizeof header.replaced_ids, "%s", header.id);
        for (size_t i = 0; i < REPLACED_IDS_MAX && next < current.count; i++) {
            const struct sl_consent_review *old = &current.at[next++];
            used += (size_t)snprintf(header.replaced_ids + used, sizeof header.replaced_ids - used,
                                     "%s%.*s", used > 0 ? "," : "", (int)old->item->id.len,
                                     (const char *)old->item->id.at);
            header.sequence = old->sequence > header.sequence ? old->sequence : header.sequence;
        }
        header.sequence = sl_consent_next_review_number(header.sequence);
        rc = write_review_entry(sl, record, submission, fingerprint, review, &header, err);
    } while (next < current.count && (rc == SL_OK || rc == SL_E_RETRY));
    memcpy(id, header.id, sizeof header.id);
    return rc;
}

static sl_rc publish_consent_limit(struct sl *sl, struct sl_production *prod, int locker,
                                   struct sl_view prefix, const char *consent, struct sl_err *err)
{
    char id[SL_RECORD_ID_TEXT];
    struct sl_err cause = { 0 };

    generate_hex_id(id);
    const struct sl_testimony_field fields[] = { { "id", sl_view_of(id) },
                                                 { "what", sl_view_of("sorted") },
                                                 { "may", sl_view_of(consent) },
                                                 { "prefix", prefix } };
    sl_rc rc =
        sl_testimony_submit_entry(sl, prod, NULL, locker, fields, sizeof fields / sizeof *fields,
                                  (struct sl_view){ 0 }, &cause);
    return rc == SL_OK || rc == SL_E_RETRY ? SL_OK : sl_fail_from(err, rc, &cause);
}

/* The limit on consent is written for every key of this key folder. The testimony may be in any
 * unlocked locker, be encrypted to the user, or be a statement that the trustees unlocked for
 * them. */
sl_rc sl_review_write_consent_limit(struct sl *sl, struct sl_production *prod,
                                    struct sl_view prefix, const char *consent, struct sl_err *err)
{
    for (size_t i = 0; i < prod->vault->locker_count; i++)
        if (prod->vault->locker_identities[i] != NULL)
            SL_TRY(publish_consent_limit(sl, prod, (int)i, prefix, consent, err));
    return prod->vault->person != NULL ? publish_consent_limit(sl, prod, -1, prefix, consent, err)
                                       : SL_OK;
}
