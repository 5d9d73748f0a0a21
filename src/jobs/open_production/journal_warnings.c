/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns about journal entries that are untrusted, missing or ignored.
 */
#include "open_production/journal_warnings.h"

#include <string.h>

#include "base/message.h"
#include "journal/answered.h"
#include "journal/decisions.h"
#include "journal/disk_sets.h"
#include "journal/newer_entries.h"
#include "journal/news_count.h"
#include "journal/remembered.h"
#include "production/production.h"

static void warn_of_unstored_entries(struct sl *sl, const struct sl_journal *j)
{
    const uint64_t count = sl_remembered_count_held_by_no_keeper(j);
    const uint32_t answering = sl_disk_sets_answering_keepers(j);

    if (sl_journal_is_only_from_parcels(j)) {
        if (j->missing > 0)
            sl_warn(sl, SL_TAG("parcels-partial"),
                    _("the parcels have brought only part of the journal, so the film may have "
                      "more rolls or testimony than this shows"));
        return;
    }
    /* Disks that were stored away cannot have what was written since. */
    if (answering != 0 && (answering & ~sl_disk_sets_uncounted(j)) == 0)
        return;
    if (j->missing > 0)
        sl_warn(
            sl, SL_TAG("journal-incomplete"),
            N_("%ju journal entry is known to exist, but no reachable keeper returns it: %s",
               "%ju journal entries are known to exist, but no reachable keeper returns them: %s",
               j->missing),
            (uintmax_t)j->missing, j->missing_text);
    if (count > 0)
        sl_warn(
            sl, SL_TAG("journal-incomplete"),
            N_("%ju journal entry is known to exist, but no reachable keeper returns it: %s",
               "%ju journal entries are known to exist, but no reachable keeper returns them: %s",
               count),
            (uintmax_t)count,
            _("this key folder uses its own copy\n"
              "  to store that copy at the keepers, run: safelight repair"));
}

/* The work of a revoked key stays untrusted for ever, and has a list of its own (ARREST-1). */
static uint64_t count_untrusted_without_revocation(const struct sl_journal *j)
{
    uint64_t count = j->untrusted;

    for (size_t i = 0; i < j->entry_count && count > 0; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        count -= e.trust == SL_TRUST_REVOKED && (e.unread || sl_entry_kind_is_known(e.kind));
    }
    return count;
}

/* Work that has an answer, or needs none, stays untrusted for ever, and is no news (ASK-1). Only
 * the administrator can answer, and a command that leaves out work tells everybody itself. */
static bool needs_attention(const struct sl_production *prod, const struct sl_journal *j)
{
    const sl_kind_set access =
        SL_KIND(AUTHOR) | SL_KIND(KEEPER) | SL_KIND(MOVED) | SL_KIND(REVOKED);
    const bool reminds = prod->vault->role == SL_ROLE_ADMIN && !prod->asks_questions;
    uint64_t rolls = 0;

    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.trust == SL_TRUST_YES || e.unread || e.newer || !sl_entry_kind_is_known(e.kind))
            continue;
        if (!sl_decision_is_by_untrusted_key(&e) ||
            (reminds && e.decision == SL_UNDECIDED && (access >> e.kind & 1) != 0))
            return true;
    }
    return reminds &&
           (sl_decision_count_undecided_rolls(j, &rolls, &(size_t){ 0 }, NULL) != SL_OK ||
            rolls > 0);
}

static void warn_of_refusing_servers(struct sl *sl, const struct sl_journal *j)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct sl_journal_keeper *k = &j->keepers[i];
        if ((sl_news_count_refusing_servers(j) >> i & 1) != 0)
            sl_warn(
                sl, SL_TAG("server-may-have-news", .keeper = k->info->alias),
                _("keeper '%s' refuses your password or key. If it was changed after an arrest, "
                  "a thief's rolls may look trusted here\n"
                  "  get the new one, and run: safelight keeper move %s --access FILE"),
                k->info->alias, sl_shell_quoted(k->info->alias).text);
    }
}

/* Every command that loads the journal warns about entries that keepers hide or that somebody
 * forged, whatever else the command does. */
static void warn_of_journal_anomalies(struct sl *sl, const struct sl_production *prod,
                                      const struct sl_journal *j)
{
    if (j->untrusted > 0)
        sl_log_as(
            sl, needs_attention(prod, j) ? SL_LEVEL_WARNING : SL_LEVEL_DETAIL,
            SL_TAG("journal-untrusted", .count = SL_NUMBER(count_untrusted_without_revocation(j))),
            N_("%ju journal entry is not trusted, and may need an answer: safelight confirm",
               "%ju journal entries are not trusted, and may need an answer: safelight confirm",
               j->untrusted),
            (uintmax_t)j->untrusted);
    if (j->convicted > 0)
        sl_warn(sl, SL_TAG("journal-untrusted"),
                N_("the journal entries of %ju run of Safelight are untrusted: it signed two "
                   "different entries with the same number",
                   "the journal entries of %ju runs of Safelight are untrusted: each signed two "
                   "different entries with the same number",
                   j->convicted),
                (uintmax_t)j->convicted);
    if (j->dropped_sessions > 0)
        sl_warn(sl, SL_TAG("journal-too-large"),
                N_("the journal has too many entries: those of %ju run of Safelight are ignored, "
                   "because they exceed the limit per author; the main source is %s",
                   "the journal has too many entries: those of %ju runs of Safelight are ignored, "
                   "because they exceed the limit per author; the main source is %s",
                   j->dropped_sessions),
                (uintmax_t)j->dropped_sessions, j->flood_author);
    if (j->heads_skipped > 0)
        sl_warn(sl, SL_TAG("journal-too-large"),
                _("the journal is too large to check that the keepers return every entry: if a "
                  "keeper hides entries, this may go unnoticed"));
    if (j->bundles_skipped)
        sl_warn(sl, SL_TAG("journal-too-large"),
                _("too many copies of journal entries are enclosed with the rolls, so some were "
                  "not read: a revocation may go unnoticed unless every keeper is connected"));
    if (j->disagreements > 0)
        sl_warn(sl, SL_TAG("journal-untrusted"),
                N_("in %ju case, two authors saw different versions of a journal entry: %s",
                   "in %ju cases, two authors saw different versions of a journal entry: %s",
                   j->disagreements),
                (uintmax_t)j->disagreements, j->disagreement_text);
    if (j->newer > 0) {
        struct sl_err cause = { 0 };
        (void)sl_newer_entries_fail(j, &cause);
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    if (j->unknown_kinds > 0)
        sl_log(sl, SL_LEVEL_INFO,
               N_("%ju journal entry is of a kind that this version of Safelight does not know",
                  "%ju journal entries are of kinds that this version of Safelight does not know",
                  j->unknown_kinds),
               (uintmax_t)j->unknown_kinds);
}

void sl_production_warn_of_journal(struct sl *sl, const struct sl_production *prod,
                                   const struct sl_journal *j)
{
    warn_of_refusing_servers(sl, j);
    warn_of_journal_anomalies(sl, prod, j);
    if (!prod->expects_missing_entries)
        warn_of_unstored_entries(sl, j);
}
