/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony sort`: records a review of a testimony, with what the reviewer knows about
 * it and whom its author allows to see it. The review is stored next to the testimony and does not
 * change it.
 */
#include <safelight.h>
#include <string.h>

#include "base/message.h"
#include "journal/disk_sets.h"
#include "journal/news_count.h"
#include "journal/roles.h"
#include "testimony/consent.h"
#include "testimony/review_write.h"
#include "testimony/withdrawal_majority.h"

/* A longer field of an earlier review is not copied, because a withdrawal might then not fit into
 * its entry. */
#define FIELD_BYTES_MAX 256u

static sl_rc validate_choice(const char *text, const char *const *choices, const char *question,
                             struct sl_err *err)
{
    for (size_t i = 0; choices[i] != NULL; i++)
        if (strcmp(text, choices[i]) == 0)
            return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%.40s' is not a valid answer to the question of %s\n"
                     "  for the valid answers, see: safelight testimony sort --help"),
                   text, question);
}

static sl_rc validate_date(const char *day, struct sl_err *err)
{
    char first[SL_DAY_TEXT], last[SL_DAY_TEXT];

    if (day[0] == '\0')
        return SL_OK;
    SL_TRY(sl_parse_date_range(day, first, last, err));
    return strcmp(day, first) == 0 && strcmp(day, last) == 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("'%.40s' is not a date in the form 2026-05-14"), day);
}

static sl_rc validate_abuse_type(const char *name, struct sl_err *err)
{
    struct sl_abuse_type act;

    for (size_t i = 0; sl_abuse_type_at(i, &act); i++)
        if (strcmp(name, act.id) == 0)
            return SL_OK;
    return name[0] == '\0' ? SL_OK
                           : sl_fail(err, SL_E_USAGE,
                                     _("'%.40s' is not a known kind of act\n"
                                       "  to list them: safelight testimony sort --help"),
                                     name);
}

static sl_rc validate_date_range(const struct sl_review *review, struct sl_err *err)
{
    SL_TRY(validate_date(review->date, err));
    SL_TRY(validate_date(review->until, err));
    if (review->until[0] != '\0' &&
        (review->date[0] == '\0' || strcmp(review->until, review->date) < 0))
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("date-order"),
                          _("the end date is before the start date, or there is no start date"));
    return SL_OK;
}

static sl_rc validate_consent(const char *consent, struct sl_err *err)
{
    static const char *const choices[] = { "",           "court",      "fund",
                                           "court,fund", "fund,files", "court,fund,files",
                                           NULL };

    return validate_choice(consent, choices, _("who may see the testimony"), err);
}

/* Only changed fields are validated, so that a forged value or one from a newer version cannot
 * prevent a withdrawal. Consent requires that somebody has spoken with the witness; otherwise the
 * police could plant a testimony and have it published. */
static sl_rc validate_changed_review_fields(const struct sl_review *previous,
                                            const struct sl_review *review, struct sl_err *err)
{
    static const char *const sources[] = { "", "self", "colleague", "public", "unheard", NULL };

    if (strcmp(review->date, previous->date) != 0 || strcmp(review->until, previous->until) != 0)
        SL_TRY(validate_date_range(review, err));
    if (strcmp(review->act, previous->act) != 0)
        SL_TRY(validate_abuse_type(review->act, err));
    if (strcmp(review->heard, previous->heard) != 0 || review->may[0] != '\0')
        SL_TRY(validate_choice(review->heard, sources, _("whom you have spoken with"), err));
    SL_TRY(validate_consent(review->may, err));
    if (review->may[0] != '\0' &&
        (review->heard[0] == '\0' || strcmp(review->heard, "unheard") == 0))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("witness-unheard"),
            _("cannot record consent: nobody has spoken with the witness\n"
              "  ask the witness first, and add --heard self; until then, the testimony "
              "cannot be exported"));
    return SL_OK;
}

/* ---- Withdrawing consent ---- */

static bool has_same_id(const struct sl_testimony_entry *a, const struct sl_testimony_entry *b)
{
    return memcmp(a->id.at, b->id.at, b->id.len) == 0;
}

/* Returns true if the review can be written without knowing which of several testimonies with one
 * id is genuine. New names or a new summary must not reach the locker of a forged testimony. */
static bool can_apply_to_all_duplicates(const struct sl_testimony_list *list,
                                        const struct sl_testimony_entry *target,
                                        const struct sl_review *previous,
                                        const struct sl_review *review)
{
    const bool adds_details = strcmp(review->summary, previous->summary) != 0 ||
                              strcmp(review->people, previous->people) != 0;

    for (size_t i = 0; i < list->count && adds_details; i++)
        if (has_same_id(list->at[i].submission, target) &&
            list->at[i].submission->locker != target->locker)
            return false;
    return review->may[0] == '\0';
}

/* An earlier reviewer may have filled the entry completely, so that a withdrawal with the same
 * fields would not fit. */
static void drop_long_fields(struct sl *sl, const struct sl_review *previous,
                             struct sl_review *review)
{
    const char *const old[] = { previous->date, previous->until, previous->act, previous->people,
                                previous->heard };
    const char **const fields[] = { &review->date, &review->until, &review->act, &review->people,
                                    &review->heard };

    for (size_t i = 0; i < sizeof old / sizeof *old; i++) {
        if (strlen(old[i]) <= FIELD_BYTES_MAX || strcmp(*fields[i], old[i]) != 0)
            continue;
        sl_warn(sl, NULL,
                _("'%.40s...', from the testimony's earlier review, is too long, and is not copied "
                  "into the record that withdraws its author's consent"),
                sl_printable(old[i]).text);
        *fields[i] = "";
    }
}

/* If several testimonies have this id, the withdrawal is written to each locker that has one
 * (TELL-11). It succeeds only when more than half of the keepers list it (TELL-13). */
static sl_rc withdraw_consent(struct sl *sl, struct sl_testimony_record *record,
                              const struct sl_review_target *named, const struct sl_review *review,
                              struct sl_err *err)
{
    const struct sl_testimony_entry *target = named->testimony->submission;
    const struct sl_review empty_review = { "", "", "", "", "", "", "" };
    /* `done` is indexed by the locker's index plus 1. Index 0 is for the user's personal key. */
    bool done[SL_LOCKERS_MAX + 1] = { false };
    struct sl_majority_withdrawal written = { 0 };

    for (size_t i = 0; i < record->testimonies.count; i++) {
        const struct sl_testimony_entry *item = record->testimonies.at[i].submission;
        struct sl_review_target one = *named;
        struct sl_err cause = { 0 };
        if ((named->every_text ? !has_same_id(item, target) : item != target) ||
            done[item->locker + 1])
            continue;
        done[item->locker + 1] = true;
        one.testimony = &record->testimonies.at[i];
        sl_rc rc = sl_review_write(sl, record, &one,
                                   item->locker == target->locker ? review : &empty_review,
                                   written.ids[written.count++], &cause);
        if (rc != SL_OK && rc != SL_E_RETRY)
            return sl_fail_from(err, rc, &cause);
    }
    return sl_majority_check_consent_withdrawal_stored(sl, &record->prod, &written, err);
}

/* Returns true if the same withdrawal is the only current review. It is then not written again,
 * because a user who can write to only a few keepers is waiting for others to copy that entry to
 * the rest. */
static bool is_withdrawal_already_written(const struct sl_testimony_item *testimony,
                                          const struct sl_review *previous,
                                          const struct sl_review *review)
{
    return testimony->withdrawn && testimony->review_count == 1 && testimony->review != NULL &&
           !sl_consent_must_ask_again(testimony) && strcmp(review->date, previous->date) == 0 &&
           strcmp(review->until, previous->until) == 0 && strcmp(review->act, previous->act) == 0 &&
           strcmp(review->people, previous->people) == 0 &&
           strcmp(review->heard, previous->heard) == 0 && strcmp(review->may, previous->may) == 0 &&
           strcmp(review->summary, previous->summary) == 0;
}

/* Only the key folder that wrote an entry brings it to the other disks of a set. Anybody else must
 * write the withdrawal again, or it would never reach the disks that are connected now. */
static bool lacks_connected_disks(const struct sl_journal *j,
                                  const struct sl_testimony_entry *review)
{
    const struct sl_vault *v = j->vault;

    return sl_news_count_servers(v) == 0 &&
           !sl_news_count_keepers(v, j, review->entry->held_by, SL_NEWS_MAJORITY).enough &&
           sl_news_count_keepers(v, j, sl_disk_sets_answering_keepers(j), SL_NEWS_MAJORITY).enough;
}

static sl_rc check_majority_has_withdrawal(struct sl *sl, struct sl_testimony_record *record,
                                           const struct sl_testimony_entry *review,
                                           struct sl_err *err)
{
    struct sl_majority_withdrawal written = { .count = 1 };

    memcpy(written.ids[0], review->id.at, SL_TESTIMONY_HEX_TEXT - 1);
    return sl_majority_check_consent_withdrawal_stored(sl, &record->prod, &written, err);
}

static bool may_have_missed_entries(const struct sl_testimony_record *record)
{
    const struct sl_journal *j = record->journal;
    const uint32_t accounted =
        sl_disk_sets_answering_keepers(j) | sl_disk_sets_uncounted(j) | j->vault->lost;

    return (sl_session_slot_mask(j->keeper_count) & ~accounted) != 0 || j->missing > 0;
}

/* Withdraws consent when the testimony cannot be looked up, for every id with the given prefix
 * (ASK-6). That is never a success, because the id may be mistyped. */
static sl_rc withdraw_by_id_prefix(struct sl *sl, struct sl_testimony_record *record,
                                   const struct sl_review_job *job, const struct sl_err *cause,
                                   struct sl_err *err)
{
    struct sl_view prefix;

    SL_TRY(sl_testimony_parse_id_prefix(job->id, &prefix, err));
    SL_TRY(sl_review_write_consent_limit(sl, record, prefix, job->may, err));
    if (record->journal != NULL)
        SL_TRY(sl_majority_require_confirmed_keepers(record->journal, err));
    if (record->journal != NULL && cause->rc == SL_E_MISSING && !may_have_missed_entries(record))
        return sl_fail_as(
            err, SL_E_RETRY, SL_CODE("id-unchecked"),
            _("consent is withdrawn, except what --may names, but the id could not be checked: "
              "some testimony is locked here\n"
              "  ask a colleague who can read it to check: safelight testimony show %s"),
            job->id);
    return sl_fail_as(
        err, SL_E_RETRY, SL_CAUSE(cause),
        _("%.*s\n"
          "  the id could not be checked; all consent for it is withdrawn, except what "
          "--may names\n"
          "  tell your colleagues not to export this testimony; run the same command "
          "again when more keepers answer"),
        (int)strcspn(cause->text, "\n"), cause->text);
}

/* ---- Running `testimony sort`, which records a review ---- */

/* An administrator can revoke members, but neither a trustee nor an administrator (DEED-11), so
 * those two roles need a different test. */
static bool is_own_key_revoked(const struct sl_vault *v, const struct sl_journal *j)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];

    sl_sign_get_public_key(&v->sign_key, own_key);
    return sl_journal_role_of(j, own_key, alias) == SL_ROLE_MEMBER
               ? sl_journal_is_key_revoked(j, own_key)
               : sl_journal_is_former_admin(j, own_key);
}

/* The review is still written, because it may also withdraw other consent. */
static void warn_if_own_key_unconfirmed(struct sl *sl, const struct sl_testimony_record *record)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];

    sl_sign_get_public_key(&record->prod.vault->sign_key, own_key);
    if (sl_journal_role_of(record->journal, own_key, alias) == 0 ||
        sl_decision_find_pause(record->journal, own_key) != NULL)
        sl_warn(
            sl, SL_TAG("consent-unconfirmed"),
            _("this consent does not count yet: your key is unconfirmed\n"
              "  ask a colleague to record it, or the administrator to run: safelight confirm"));
}

/* Returns true if the testimony may exist although it could not be looked up. */
static bool may_be_out_of_sight(const struct sl_testimony_record *record, sl_rc failure)
{
    if (failure != SL_E_MISSING)
        return failure == SL_E_RETRY && record->prod.vault != NULL;
    return record->journal != NULL &&
           (may_have_missed_entries(record) || record->entries.locked_count > 0);
}

static sl_rc load_testimony_to_review(struct sl *sl, const struct sl_review_job *job,
                                      struct sl_testimony_record *record,
                                      const struct sl_testimony_item **ret, size_t *count,
                                      struct sl_err *err)
{
    SL_TRY(sl_testimony_record_load(sl, &job->at, record, err));
    if (is_own_key_revoked(record->prod.vault, record->journal))
        return sl_fail(err, SL_E_REFUSED,
                       _("the key of this key folder is blocked, so its reviews would not count\n"
                         "  ask a colleague to review the testimony"));
    sl_rc rc = sl_testimony_find_by_id(sl, &record->testimonies, job->id, ret, count, err);
    if (rc == SL_E_MISSING && job->may != NULL && may_have_missed_entries(record))
        return sl_fail(err, SL_E_RETRY,
                       _("no reachable keeper has a testimony whose id begins with '%s'"), job->id);
    return rc;
}

static sl_rc write_checked_review(struct sl *sl, struct sl_testimony_record *record,
                                  const struct sl_review_target *target,
                                  const struct sl_review *previous, struct sl_review *review,
                                  struct sl_err *err)
{
    const struct sl_testimony_item *testimony = target->testimony;
    char written[SL_TESTIMONY_HEX_TEXT];

    if (target->consent_chosen && review->may[0] != '\0')
        warn_if_own_key_unconfirmed(sl, record);
    /* A refusal counts as a withdrawal even if no consent is known here, because an unreachable
     * keeper may hold a review that gives consent. */
    if (!target->every_text &&
        (!target->consent_chosen ||
         !sl_consent_is_withdrawal(testimony, sl_consent_parse(review->may))))
        return sl_review_write(sl, record, target, review, written, err);
    if (!target->every_text && is_withdrawal_already_written(testimony, previous, review) &&
        !lacks_connected_disks(record->journal, testimony->review))
        return check_majority_has_withdrawal(sl, record, testimony->review, err);
    drop_long_fields(sl, previous, review);
    return withdraw_consent(sl, record, target, review, err);
}

/* Records a review of a testimony, which may give or withdraw consent. */
sl_rc sl_review_testimony(struct sl *sl, const struct sl_review_job *job, bool *ask_again,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_record) record = { 0 };
    SL_AUTO_CLEAR(testimony_view) view = { 0 };
    const struct sl_review *previous = &view.line.review;
    const struct sl_testimony_item *testimony = NULL;
    struct sl_err cause = { 0 };
    size_t count = 0;

    if (job->may != NULL)
        SL_TRY(validate_consent(job->may, err));
    sl_rc rc = load_testimony_to_review(sl, job, &record, &testimony, &count, &cause);
    if (job->may != NULL && sl_consent_parse(job->may) != SL_CONSENT_ALL &&
        may_be_out_of_sight(&record, rc))
        return withdraw_by_id_prefix(sl, &record, job, &cause, err);
    if (rc != SL_OK && err != NULL)
        *err = cause;
    if (rc != SL_OK || testimony == NULL)
        return rc;

    SL_TRY(sl_testimony_convert_to_api_struct(&record, testimony, &view, err));
    struct sl_review review = *previous;
    review.may = job->may != NULL ? job->may : review.may;
    *ask_again = sl_consent_must_ask_again(testimony);
    SL_TRY(job->ask(job->ctx, &view.line, &review, err));
    const struct sl_review_target target = { .testimony = testimony,
                                             .every_text = count > 1,
                                             .consent_chosen = review.may != previous->may };
    /* A change of details must not turn consent that is in doubt into the witness's refusal. */
    if (!target.consent_chosen && *ask_again)
        review.may = sl_consent_format(testimony->recorded_consent);
    SL_TRY(validate_changed_review_fields(previous, &review, err));
    if (count > 1 &&
        !can_apply_to_all_duplicates(&record.testimonies, testimony->submission, previous, &review))
        return sl_testimony_fail_ambiguous_id(job->id, count, err);
    return write_checked_review(sl, &record, &target, previous, &review, err);
}
