/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks that more than half of the keepers hold a withdrawal of consent, and that an export has
 * read at least half of them.
 */
#include "testimony/withdrawal_majority.h"

#include <stdio.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/unsent_entries.h"
#include "members/trusted_entries.h"

#define REASON_TEXT 512u

static uint32_t counted_keepers(const struct sl_vault *v)
{
    uint32_t places = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        places |= sl_vault_lost(v, i) ? 0 : 1u << i;
    return places;
}

static uint32_t answering_keepers(const struct sl_journal *j)
{
    uint32_t places = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        places |= j->keepers[i].away ? 0 : 1u << i;
    return places & counted_keepers(j->vault);
}

static unsigned count_of(uint32_t places)
{
    return (unsigned)__builtin_popcount(places);
}

/* ---- an export ---- */

static void name_silent(struct sl *sl, const struct sl_journal *j)
{
    const uint32_t silent = counted_keepers(j->vault) & ~answering_keepers(j);

    for (size_t i = 0; i < j->keeper_count; i++)
        if ((silent >> i & 1) != 0)
            sl_tell(sl, SL_SAY_WARNING, _("keeper '%s' does not answer: %s"),
                    j->keepers[i].info->alias, j->keepers[i].trouble);
}

/* Untrusted entries are never counted as missing, but the decision proves that this one exists. */
static bool misses_accepted_withdrawal(const struct sl_archive *a)
{
    const struct sl_words *present = &a->all.entries;
    const struct sl_journal_entry *d = NULL;

    while ((d = sl_believed(a->journal, SL_ENTRY_DECISION, d)) != NULL) {
        bool missing = d->says->decision == SL_DECISION_ACCEPT;
        for (size_t i = 0; missing && i < present->count; i++)
            missing = !sl_same(present->says[i].hash, d->says->request, SL_SHA256_BYTES);
        if (missing)
            return true;
    }
    return false;
}

/* Why a withdrawal may be unseen, with the remedy; empty if none can be. */
static sl_rc find_gap(struct sl_archive *a, const struct sl_coverage *c, char ret[REASON_TEXT],
                      struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const char *reason = "";
    bool unsent = false;

    if (2 * c->answered < c->keepers) {
        (void)snprintf(ret, REASON_TEXT,
                       _("only %u of %u keepers answer, and %u are needed\n"
                         "  connect more of them"),
                       c->answered, c->keepers, (c->keepers + 1) / 2);
        return SL_OK;
    }
    SL_TRY(sl_spool_open(a->open.home, a->open.vault, &spool, err));
    SL_TRY(sl_journal_unsent(a->journal, spool, &unsent, err));
    if (a->open.met_keepers)
        reason = _("a keeper was added, and this command has not read from it, so it may have "
                   "missed journal entries\n"
                   "  run the same command again");
    else if (unsent)
        reason = _("this key folder has unsent journal entries that no reachable keeper has\n"
                   "  run 'safelight send' first");
    else if (a->journal->missing > 0 || misses_accepted_withdrawal(a))
        reason = _("some journal entries are known to exist, but no reachable keeper has them\n"
                   "  connect the other keepers");
    else if (a->all.unreadable > 0)
        reason = _("a journal entry about a testimony cannot be read\n"
                   "  connect the other keepers, and run 'safelight check'");
    (void)snprintf(ret, REASON_TEXT, "%s", reason);
    return SL_OK;
}

sl_rc sl_coverage_judge(struct sl *sl, struct sl_archive *a, bool allow_incomplete,
                        struct sl_coverage *ret, struct sl_err *err)
{
    char gap[REASON_TEXT];

    ret->keepers = count_of(counted_keepers(a->open.vault));
    ret->answered = count_of(answering_keepers(a->journal));
    name_silent(sl, a->journal);
    SL_TRY(find_gap(a, ret, gap, err));
    ret->complete = gap[0] == '\0';
    if (ret->complete)
        return SL_OK;
    if (!allow_incomplete)
        return sl_fail(
            err, SL_E_RETRY,
            _("no testimony is exported, because an author may have withdrawn consent: %s\n"
              "  or ask each author again, and add --incomplete"),
            gap);
    sl_tell(
        sl, SL_SAY_WARNING,
        _("the export of testimonies is incomplete, and an author may have withdrawn consent: %s"),
        gap);
    return SL_OK;
}

/* ---- a withdrawal ---- */

static uint32_t holders_of(const struct sl_told_all *all, const char *id)
{
    for (const struct sl_told *t = all->at; t < all->at + all->count; t++)
        if (t->entry->trust == SL_TRUST_YES && sl_view_is(t->id, id))
            return t->entry->held;
    return 0;
}

static sl_rc find_holders(struct sl *sl, struct sl_vault_open *o, const struct sl_withdrawn *w,
                          uint32_t *ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(told_all) all = { 0 };

    SL_TRY(sl_vault_journal(sl, o, false, &j, err));
    SL_TRY(sl_told_read(sl, o, j, &all, err));
    *ret = answering_keepers(j);
    for (size_t i = 0; i < w->count; i++)
        *ret &= holders_of(&all, w->ids[i]);
    return SL_OK;
}

sl_rc sl_withdrawn_confirm(struct sl *sl, struct sl_vault_open *o, const struct sl_withdrawn *w,
                           struct sl_err *err)
{
    const uint32_t counted = counted_keepers(o->vault);
    struct sl_err why = { 0 };
    uint32_t holders = 0;

    sl_rc rc = find_holders(sl, o, w, &holders, &why);
    if (rc != SL_OK && rc != SL_E_RETRY)
        return sl_fail(err, rc,
                       _("the withdrawal of consent to share this testimony is written, but cannot "
                         "be confirmed at the keepers, so colleagues may not see it: %s"),
                       why.text);
    if (o->met_keepers)
        return sl_fail(err, SL_E_RETRY,
                       _("the withdrawal of consent to share this testimony is written, but a "
                         "keeper was added that does not have it\n"
                         "  run the same command again"));
    if (2 * count_of(holders) > count_of(counted))
        return SL_OK;
    for (size_t i = 0; i < o->vault->keeper_count; i++)
        if (((counted & ~holders) >> i & 1) != 0)
            sl_tell(
                sl, SL_SAY_WARNING,
                _("keeper '%s' does not have the withdrawal of consent to share this testimony"),
                o->vault->keepers[i].alias);
    return sl_fail(err, SL_E_RETRY,
                   _("the withdrawal of consent is written, but only %u of %u keepers have it, and "
                     "%u are needed\n"
                     "  tell your colleagues not to export this testimony; run the same command "
                     "again when more keepers answer"),
                   count_of(holders), count_of(counted), count_of(counted) / 2 + 1);
}
