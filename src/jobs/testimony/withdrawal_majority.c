/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks that more than half of the counted keepers hold a withdrawal of consent, and that an
 * export has read at least half of them (AWAY-3).
 */
#include "testimony/withdrawal_majority.h"

#include <stdio.h>

#include "base/message.h"
#include "journal/disk_sets.h"
#include "journal/key_work.h"
#include "journal/unsent_entries.h"
#include "keeper_changes/keeper_records.h"
#include "keeper_changes/received.h"
#include "members/trusted_entries.h"
#include "open_production/sync_journal.h"
#include "production/lost_news.h"
#include "production/news_advice.h"

#define REASON_TEXT 512u

static uint32_t get_counted_keepers(const struct sl_vault *v, uint32_t sets)
{
    return sl_session_slot_mask(v->keeper_count) &
           ~(v->lost | sl_sets_disks(v->keepers, v->keeper_count, ~sets));
}

static void advise_closing_if_several_sets(struct sl *sl, const struct sl_journal *j)
{
    if (j != NULL && sl_news_count_servers(j->vault) == 0 &&
        __builtin_popcount(sl_disk_sets_read(j).in_use) > 1)
        sl_warn(sl, SL_TAG("set-still-open"),
                _("an older set of disks is not closed yet, so enough disks of each set must be "
                  "connected\n"
                  "  the administrator closes it with: safelight keeper fill --close-set"));
}

/* Until the administrator has answered, nobody knows which keepers to count (ASK-4). `ret` stays
 * empty if every keeper is trusted or blocked. */
static sl_rc explain_unconfirmed_keeper(struct sl_journal *j, char ret[REASON_TEXT],
                                        struct sl_err *err)
{
    SL_AUTO_CLEAR(keeper_records) records = { 0 };

    if (!sl_keeper_records_any_untrusted(j))
        return SL_OK;
    SL_TRY(sl_keeper_records_read(j, &records, err));
    for (size_t i = 0; i < records.count && ret[0] == '\0'; i++) {
        const struct sl_keeper_record *r = &records.at[i];
        if (r->entry->kind == SL_ENTRY_KEEPER && r->entry->decision == SL_UNDECIDED &&
            sl_keeper_records_find_addition(&records, &r->info, true) == NULL)
            (void)snprintf(ret, REASON_TEXT,
                           _("keeper '%.64s' is unconfirmed\n"
                             "  the administrator runs: safelight confirm"),
                           sl_printable(r->info.alias).text);
    }
    return SL_OK;
}

/* ---- Checking that an export has read enough keepers ---- */

static void warn_of_unreachable_keepers(struct sl *sl, const struct sl_journal *j)
{
    const uint32_t unreachable = get_counted_keepers(j->vault, sl_disk_sets_read(j).in_use) &
                                 ~sl_disk_sets_answering_keepers(j);

    for (size_t i = 0; i < j->keeper_count; i++)
        if ((unreachable >> i & 1) != 0)
            sl_warn(sl,
                    SL_TAG("keeper-failed", .keeper = j->keepers[i].info->alias,
                           .cause = &j->keepers[i].first_error),
                    _("keeper '%s' does not answer: %s"), j->keepers[i].info->alias,
                    j->keepers[i].first_error.text);
}

/* A keeper may be cancelled by mistake. This is no refusal, because a thief's never answers. */
static void warn_of_unread_cancelled_keepers(struct sl *sl, const struct sl_journal *j)
{
    const uint32_t unread = j->vault->cancelled & ~sl_disk_sets_answering_keepers(j);

    if (unread != 0)
        sl_warn(sl, SL_TAG("withdrawal-may-be-missed"),
                _("these blocked or unconfirmed keepers were not read, and may hold a withdrawal "
                  "of consent: %s\n"
                  "  if your team used them, ask the authors before you pass this export on"),
                sl_production_list_keeper_names(j->vault, unread).text);
}

/* A damaged entry that is known from nowhere else may be a withdrawal. Once all keepers answer, no
 * better copy can appear, so junk at a keeper cannot block the export for ever. A keeper that was
 * emptied never counts, because it may have held a withdrawal. */
static uint32_t find_fully_read_keepers(struct sl *sl, const struct sl_journal *j, uint32_t sets)
{
    const uint32_t answering = sl_disk_sets_answering_keepers(j);
    const uint32_t counted = get_counted_keepers(j->vault, sets);
    const uint32_t emptied = sl_news_count_emptied_keepers(j) & counted;
    uint32_t damaged = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        damaged |= j->keepers[i].unrecognised > 0 ? 1u << i & counted : 0;
    if ((damaged | emptied) != 0)
        sl_warn(
            sl, SL_TAG("withdrawal-may-be-missed"),
            _("these keepers have damaged or lost journal entries, and one may be a withdrawal of "
              "consent: %s"),
            sl_production_list_keeper_names(j->vault, damaged | emptied).text);
    return (counted & ~answering) != 0 ? answering & ~(damaged | emptied) : answering & ~emptied;
}

/* A keeper with a damaged entry is connected already, and counts again once all others answer. */
static struct sl_news_count count_read_keepers(const struct sl_journal *j, uint32_t sets,
                                               uint32_t read)
{
    const uint32_t answering = sl_disk_sets_answering_keepers(j);
    struct sl_news_count count = sl_news_count_keepers(j->vault, j, read, SL_NEWS_HALF);

    if ((count.lacking & answering) != 0) {
        count.lacking = get_counted_keepers(j->vault, sets) & ~answering;
        count.at_servers = false;
    }
    return count;
}

/* The journal never counts untrusted entries as missing. But the administrator's decision to accept
 * a withdrawal proves that its entry exists. */
static bool is_accepted_withdrawal_missing(const struct sl_testimony_record *record)
{
    const struct sl_journal_entries *present = &record->entries.journal_entries;
    const struct sl_journal_entry *decision = NULL;

    while ((decision = sl_trusted_next_entry(record->journal, SL_ENTRY_DECISION, decision)) !=
           NULL) {
        bool missing = decision->fields->decision == SL_DECISION_ACCEPT;
        for (size_t i = 0; missing && i < present->count; i++)
            missing = !sl_constant_time_equal(present->fields[i].hash,
                                              decision->fields->subject_hash, SL_SHA256_BYTES);
        if (missing)
            return true;
    }
    return false;
}

/* Writes to `ret` why a withdrawal of consent may have been missed, and what to do about it. The
 * text is empty if none can have been missed. */
static sl_rc explain_incomplete_journal(struct sl_testimony_record *record,
                                        struct sl_news_count count, char ret[REASON_TEXT],
                                        struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const char *reason = "";
    bool unsent = false;

    /* With every keeper marked as lost, a received copy alone would pass as half of them. */
    if (count.count == 0 && sl_received_keepers_replaced_by_copy(record->prod.vault) != 0) {
        (void)snprintf(ret, REASON_TEXT, "%s",
                       _("no keeper answers, and the copy from parcels has nothing that was "
                         "written after they were packed\n"
                         "  connect the keepers"));
        return SL_OK;
    }
    if (!count.enough && count.lacking == 0) {
        (void)snprintf(ret, REASON_TEXT,
                       _("these keepers were emptied, and may have held the only copies of a "
                         "withdrawal: %s\n"
                         "  ask each author again and record the answers; then refill each keeper: "
                         "safelight keeper fill NAME"),
                       sl_production_list_keeper_names(
                           record->prod.vault, sl_news_count_emptied_keepers(record->journal))
                           .text);
        return SL_OK;
    }
    if (!count.enough) {
        (void)snprintf(ret, REASON_TEXT,
                       _("only %u of %u keepers answer, and %u are needed\n"
                         "  %s"),
                       count.count, count.total, count.needed,
                       sl_news_advice_make(record->prod.vault, count).text);
        return SL_OK;
    }
    SL_TRY(sl_spool_open(record->prod.home, record->prod.vault, &spool, err));
    SL_TRY(sl_journal_has_unsent_entries(record->journal, spool, &unsent, err));
    if (record->prod.has_deferred_keepers)
        reason = _("a keeper was added, and this command has not read from it, so it may have "
                   "missed journal entries\n"
                   "  run the same command again");
    else if (record->journal->home_partly_read)
        reason = _("this key folder's record of the journal cannot be read\n"
                   "  use another key folder");
    else if (unsent)
        reason = _("this key folder has unsent journal entries that no reachable keeper has\n"
                   "  run 'safelight send' first");
    else if (record->journal->missing > 0 || is_accepted_withdrawal_missing(record))
        reason = _("some journal entries are known to exist, but no reachable keeper has them\n"
                   "  connect the other keepers");
    else if (record->entries.unreadable > 0)
        reason = _("a journal entry about a testimony cannot be read\n"
                   "  connect the other keepers, and run 'safelight check'");
    else if (record->entries.unreadable_undecided > 0)
        reason = _("an unconfirmed journal entry about a testimony cannot be fetched\n"
                   "  connect the other keepers");
    (void)snprintf(ret, REASON_TEXT, "%s", reason);
    return SL_OK;
}

/* The flood limit may have dropped a reviewer's withdrawal together with a thief's entries. Closing
 * the key ends the doubt (ARREST-5). */
static sl_rc explain_flood(struct sl *sl, const struct sl_journal *j, char ret[REASON_TEXT],
                           struct sl_err *err)
{
    struct sl_flooding_key found;

    SL_TRY(sl_key_work_find_flooding_key(j, false, &found, err));
    if (found.can_close)
        (void)snprintf(
            ret, REASON_TEXT,
            _("a blocked or unconfirmed key wrote too many journal entries to read them all\n"
              "  ask who withdrew consent; then the administrator runs: safelight confirm "
              "%s%s"),
            found.id, found.id[0] != '\0' ? " --reject-all" : "--reject-unknown");
    else if (found.exists)
        sl_warn(sl, SL_TAG("withdrawal-may-be-missed"),
                _("a blocked key wrote too many journal entries to read them all, and one may be a "
                  "withdrawal of consent\n"
                  "  ask the authors before you pass this export on"));
    return SL_OK;
}

static bool explain_lost_keepers(const struct sl_testimony_record *record, char ret[REASON_TEXT])
{
    const uint32_t unread = sl_lost_news_find(&record->prod, record->journal).withdrawal;

    if (unread != 0)
        (void)snprintf(ret, REASON_TEXT,
                       _("only these keepers may know: %s\n"
                         "  connect them; if they are gone, ask your team who was arrested and who "
                         "withdrew consent\n"
                         "  record that again, then run: safelight keeper lost --asked"),
                       sl_production_list_keeper_names(record->prod.vault, unread).text);
    return unread != 0;
}

sl_rc sl_majority_require_keepers_read(struct sl *sl, struct sl_testimony_record *record,
                                       bool allow_incomplete, struct sl_majority_coverage *ret,
                                       struct sl_err *err)
{
    const struct sl_vault *v = record->prod.vault;
    const uint32_t sets = sl_disk_sets_read(record->journal).in_use;
    const uint32_t read = find_fully_read_keepers(sl, record->journal, sets);
    const struct sl_set_tally tally = sl_disk_sets_weakest_tally(v, sets, read, v->lost);
    const struct sl_news_count count = count_read_keepers(record->journal, sets, read);
    char reason[REASON_TEXT] = "";

    ret->silent = tally.total - tally.count;
    warn_of_unreachable_keepers(sl, record->journal);
    warn_of_unread_cancelled_keepers(sl, record->journal);
    SL_TRY(explain_unconfirmed_keeper(record->journal, reason, err));
    const char *code = reason[0] != '\0' ? "unconfirmed" : NULL;
    if (reason[0] == '\0')
        SL_TRY(explain_incomplete_journal(record, count, reason, err));
    if (reason[0] == '\0')
        SL_TRY(explain_flood(sl, record->journal, reason, err));
    if (reason[0] == '\0' && explain_lost_keepers(record, reason))
        code = "news-lost";
    ret->complete = reason[0] == '\0';
    if (ret->complete)
        return SL_OK;
    advise_closing_if_several_sets(sl, record->journal);
    const struct sl_news_advice advice = sl_news_advice_make(v, count);
    if (!allow_incomplete)
        return sl_fail_as(
            err, SL_E_RETRY,
            code == NULL && !count.enough && count.lacking != 0
                ? SL_TAG("connect-keepers", .keepers = advice.names.text)
                : SL_TAG("withdrawal-may-be-missed", .code = code),
            _("no testimony is exported, because an author may have withdrawn consent: %s\n"
              "  or ask each author again, and add --incomplete"),
            reason);
    sl_warn(
        sl, NULL,
        _("the export of testimonies is incomplete, and an author may have withdrawn consent: %s"),
        reason);
    return SL_OK;
}

/* ---- Confirming that enough keepers hold a withdrawal ---- */

static uint32_t get_keepers_with_entry(const struct sl_testimony_entries *entries, const char *id)
{
    for (const struct sl_testimony_entry *item = entries->at; item < entries->at + entries->count;
         item++)
        if (item->entry->trust == SL_TRUST_YES && sl_view_is(item->id, id))
            return item->entry->held_by;
    return 0;
}

/* The listing is newer than the withdrawal. If it shows no closing, then a later closing will find
 * the withdrawal and copy it (DEED-36). The caller frees *j, even after a failure. */
static sl_rc find_keepers_with_withdrawal(struct sl *sl, struct sl_production *prod,
                                          const struct sl_majority_withdrawal *withdrawal,
                                          struct sl_journal **j, uint32_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(testimony_entries) entries = { 0 };

    sl_received_allow_reading_copies(sl, prod, SL_RECEIVED_NEVER);
    SL_TRY(sl_production_sync_journal(sl, prod, false, j, err));
    SL_TRY(sl_testimony_entries_read(sl, prod, *j, &entries, err));
    *ret = sl_disk_sets_answering_keepers(*j);
    for (size_t i = 0; i < withdrawal->count; i++)
        *ret &= get_keepers_with_entry(&entries, withdrawal->ids[i]);
    return SL_OK;
}

sl_rc sl_majority_require_confirmed_keepers(struct sl_journal *j, struct sl_err *err)
{
    char reason[REASON_TEXT] = "";

    SL_TRY(explain_unconfirmed_keeper(j, reason, err));
    if (reason[0] == '\0')
        return SL_OK;
    return sl_fail_as(err, SL_E_RETRY, SL_CODE("unconfirmed"),
                      _("the withdrawal of consent is written, but colleagues may not see it: %s\n"
                        "  then run the same command again"),
                      reason);
}

sl_rc sl_majority_check_consent_withdrawal_stored(struct sl *sl, struct sl_production *prod,
                                                  const struct sl_majority_withdrawal *withdrawal,
                                                  struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_vault *v = prod->vault;
    struct sl_err cause = { 0 };
    uint32_t holders = 0;

    sl_rc rc = find_keepers_with_withdrawal(sl, prod, withdrawal, &j, &holders, &cause);
    if (rc != SL_OK && rc != SL_E_RETRY)
        return sl_fail_as(
            err, rc, SL_CAUSE(&cause),
            _("the withdrawal of consent to share this testimony is written, but cannot "
              "be confirmed at the keepers, so colleagues may not see it: %s"),
            cause.text);
    if (j != NULL)
        SL_TRY(sl_majority_require_confirmed_keepers(j, err));
    if (prod->has_deferred_keepers)
        return sl_fail(err, SL_E_RETRY,
                       _("the withdrawal of consent to share this testimony is written, but a "
                         "keeper was added that does not have it\n"
                         "  run the same command again"));
    const struct sl_news_count count = sl_news_count_keepers(v, j, holders, SL_NEWS_MAJORITY);
    const struct sl_news_advice advice = sl_news_advice_make(v, count);
    sl_news_advice_warn_of_writing(sl, v, count, holders,
                                   j != NULL ? sl_disk_sets_answering_keepers(j) : 0);
    if (count.enough)
        return SL_OK;
    advise_closing_if_several_sets(sl, j);
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("connect-keepers", .keepers = advice.names.text),
        _("the withdrawal of consent is written, but only %u of %u keepers have it, and %u are "
          "needed\n"
          "  %s\n"
          "  tell your colleagues not to export this testimony; run the same command again when "
          "more keepers answer"),
        count.count, count.total, count.needed, advice.text);
}
