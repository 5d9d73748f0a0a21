/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Explains why a testimony is not exported although somebody recorded consent, and names the step
 * that removes the obstacle (ARREST-4, ARREST-6).
 */
#include "base/message.h"
#include "testimony/consent.h"

/* A Yes for the last entry of a session covers its text and all its files. */
static void format_last_entry_id(const struct sl_journal_entries *all,
                                 const struct sl_journal_entry *last,
                                 char ret[SL_DECISION_ID_DIGITS + 1])
{
    for (const struct sl_journal_entry *e = all->at; e < all->at + all->count; e++)
        if (e->session == last->session && e->number > last->number && !e->malformed)
            last = e;
    sl_decision_format_id(last->fields->hash, ret);
}

static const struct sl_testimony_entry *
find_untrusted_part(const struct sl_testimony_item *testimony)
{
    if (!sl_testimony_entry_is_trusted(testimony->submission))
        return testimony->submission;
    for (size_t i = 0; i < testimony->file_count; i++)
        if (!sl_testimony_entry_is_trusted(testimony->files[i]))
            return testimony->files[i];
    return NULL;
}

static sl_rc require_trusted_text_and_files(const struct sl_testimony_entries *entries,
                                            const struct sl_testimony_item *testimony,
                                            struct sl_err *err)
{
    const struct sl_testimony_entry *part = find_untrusted_part(testimony);
    const char *name = (const char *)testimony->submission->id.at;
    char id[SL_DECISION_ID_DIGITS + 1];

    if (part == NULL)
        return SL_OK;
    format_last_entry_id(&entries->journal_entries, part->entry, id);
    if (part->entry->decision == SL_UNDECIDED)
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("undecided"),
                          _("testimony %.12s is held back: '%s' submitted it, with a key that is "
                            "no longer trusted\n"
                            "  ask the witness; if it is genuine, the administrator runs: "
                            "safelight kit believe %s\n"
                            "  if a thief wrote it, add --reject"),
                          name, sl_printable(sl_testimony_entry_author(part)).text, id);
    if (part->entry->decision == SL_REJECTED)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_CODE("rejected"),
            _("testimony %.12s is held back: the administrator rejected this work of '%s'\n"
              "  if it is genuine after all, the administrator runs: safelight kit believe %s"),
            name, sl_printable(sl_testimony_entry_author(part)).text, id);
    return sl_fail(err, SL_E_REFUSED,
                   _("testimony %.12s is held back: its journal entry is not valid\n"
                     "  ask the witness, and submit it again: safelight testimony add FILE"),
                   name);
}

sl_rc sl_testimony_fail_if_held_back(const struct sl_testimony_entries *entries,
                                     const struct sl_testimony_item *testimony, unsigned consent,
                                     struct sl_err *err)
{
    const struct sl_testimony_entry *text = testimony->submission;
    const unsigned readers = consent & ~(unsigned)SL_CONSENT_FILES;

    if ((testimony->consent & readers) == 0)
        return sl_consent_fail_if_reviewer_untrusted(entries, testimony, readers, err);
    SL_TRY(require_trusted_text_and_files(entries, testimony, err));
    if (testimony->duplicate_id)
        return sl_fail(
            err, SL_E_REFUSED,
            _("testimony %.12s is held back: another testimony has the same id\n"
              "  if this one is genuine, review it again: safelight testimony sort %.12s~%s"),
            (const char *)text->id.at, (const char *)text->id.at, text->fingerprint);
    return sl_consent_fail_if_withdrawal_undecided(entries, testimony, consent, err);
}
