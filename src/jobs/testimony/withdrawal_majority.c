/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks that more than half of the keepers hold a withdrawal of consent, and that an export has
 * read at least half of them.
 */
#include "testimony/withdrawal_majority.h"

#include <stdio.h>

#include "base/message.h"
#include "context/received.h"
#include "home/lost_keepers.h"
#include "journal/answered.h"
#include "journal/unsent_entries.h"
#include "members/trusted_entries.h"

#define REASON_TEXT 512u

static uint32_t get_keepers_not_lost(const struct sl_vault *v)
{
    uint32_t mask = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        mask |= sl_vault_keeper_is_lost(v, i) ? 0 : 1u << i;
    return mask;
}

static uint32_t get_reachable_keepers(const struct sl_journal *j)
{
    uint32_t mask = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        mask |= sl_journal_keeper_answered(&j->keepers[i]) ? 1u << i : 0;
    return mask & get_keepers_not_lost(j->vault);
}

static unsigned count_keepers(uint32_t mask)
{
    return (unsigned)__builtin_popcount(mask);
}

/* ---- Checking that an export has read enough keepers ---- */

static void warn_of_unreachable_keepers(struct sl *sl, const struct sl_journal *j)
{
    const uint32_t unreachable = get_keepers_not_lost(j->vault) & ~get_reachable_keepers(j);

    for (size_t i = 0; i < j->keeper_count; i++)
        if ((unreachable >> i & 1) != 0)
            sl_log(sl, SL_SAY_WARNING, _("keeper '%s' does not answer: %s"),
                   j->keepers[i].info->alias, j->keepers[i].first_error);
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
                                        const struct sl_majority_coverage *coverage,
                                        char ret[REASON_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const char *reason = "";
    bool unsent = false;

    /* With every keeper marked as lost, a received copy alone would pass as half of them. */
    if (coverage->answered == 0 && sl_received_keepers_replaced_by_copy(record->prod.vault) != 0) {
        (void)snprintf(ret, REASON_TEXT, "%s",
                       _("no keeper answers, and the copy from parcels has nothing that was "
                         "written after they were packed\n"
                         "  connect the keepers"));
        return SL_OK;
    }
    if (2 * coverage->answered < coverage->keepers) {
        (void)snprintf(ret, REASON_TEXT,
                       _("only %u of %u keepers answer, and %u are needed\n"
                         "  connect more of them"),
                       coverage->answered, coverage->keepers, (coverage->keepers + 1) / 2);
        return SL_OK;
    }
    SL_TRY(sl_spool_open(record->prod.home, record->prod.vault, &spool, err));
    SL_TRY(sl_journal_has_unsent_entries(record->journal, spool, &unsent, err));
    if (record->prod.has_deferred_keepers)
        reason = _("a keeper was added, and this command has not read from it, so it may have "
                   "missed journal entries\n"
                   "  run the same command again");
    else if (unsent)
        reason = _("this key folder has unsent journal entries that no reachable keeper has\n"
                   "  run 'safelight send' first");
    else if (record->journal->missing > 0 || is_accepted_withdrawal_missing(record))
        reason = _("some journal entries are known to exist, but no reachable keeper has them\n"
                   "  connect the other keepers");
    else if (record->entries.unreadable > 0)
        reason = _("a journal entry about a testimony cannot be read\n"
                   "  connect the other keepers, and run 'safelight check'");
    (void)snprintf(ret, REASON_TEXT, "%s", reason);
    return SL_OK;
}

sl_rc sl_majority_require_keepers_read(struct sl *sl, struct sl_testimony_record *record,
                                       bool allow_incomplete, struct sl_majority_coverage *ret,
                                       struct sl_err *err)
{
    char reason[REASON_TEXT];

    ret->keepers = count_keepers(get_keepers_not_lost(record->prod.vault));
    ret->answered = count_keepers(get_reachable_keepers(record->journal));
    warn_of_unreachable_keepers(sl, record->journal);
    SL_TRY(explain_incomplete_journal(record, ret, reason, err));
    ret->complete = reason[0] == '\0';
    if (ret->complete)
        return SL_OK;
    if (!allow_incomplete)
        return sl_fail(
            err, SL_E_RETRY,
            _("no testimony is exported, because an author may have withdrawn consent: %s\n"
              "  or ask each author again, and add --incomplete"),
            reason);
    sl_log(
        sl, SL_SAY_WARNING,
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

static sl_rc find_keepers_with_withdrawal(struct sl *sl, struct sl_production *prod,
                                          const struct sl_majority_withdrawal *withdrawal,
                                          uint32_t *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(testimony_entries) entries = { 0 };

    sl_received_allow_reading_copies(sl, prod, SL_RECEIVED_NEVER);
    SL_TRY(sl_production_load_and_sync_journal(sl, prod, false, &j, err));
    SL_TRY(sl_testimony_entries_read(sl, prod, j, &entries, err));
    *ret = get_reachable_keepers(j);
    for (size_t i = 0; i < withdrawal->count; i++)
        *ret &= get_keepers_with_entry(&entries, withdrawal->ids[i]);
    return SL_OK;
}

sl_rc sl_majority_check_consent_withdrawal_stored(struct sl *sl, struct sl_production *prod,
                                                  const struct sl_majority_withdrawal *withdrawal,
                                                  struct sl_err *err)
{
    const uint32_t counted = get_keepers_not_lost(prod->vault);
    struct sl_err cause = { 0 };
    uint32_t holders = 0;

    sl_rc rc = find_keepers_with_withdrawal(sl, prod, withdrawal, &holders, &cause);
    if (rc != SL_OK && rc != SL_E_RETRY)
        return sl_fail(err, rc,
                       _("the withdrawal of consent to share this testimony is written, but cannot "
                         "be confirmed at the keepers, so colleagues may not see it: %s"),
                       cause.text);
    if (prod->has_deferred_keepers)
        return sl_fail(err, SL_E_RETRY,
                       _("the withdrawal of consent to share this testimony is written, but a "
                         "keeper was added that does not have it\n"
                         "  run the same command again"));
    if (2 * count_keepers(holders) > count_keepers(counted))
        return SL_OK;
    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        if (((counted & ~holders) >> i & 1) != 0)
            sl_log(sl, SL_SAY_WARNING,
                   _("keeper '%s' does not have the withdrawal of consent to share this testimony"),
                   prod->vault->keepers[i].alias);
    return sl_fail(err, SL_E_RETRY,
                   _("the withdrawal of consent is written, but only %u of %u keepers have it, and "
                     "%u are needed\n"
                     "  tell your colleagues not to export this testimony; run the same command "
                     "again when more keepers answer"),
                   count_keepers(holders), count_keepers(counted), count_keepers(counted) / 2 + 1);
}
