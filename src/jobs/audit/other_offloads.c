/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks for other offloads of the same roll name, in the journal, in this home's unfinished
 * offloads and in its spool. Users ask by roll name whether a card may be formatted, so the verdict
 * must consider a later offload, perhaps with more footage, that did not arrive.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/facts.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "home/state.h"
#include "journal/unsent_entries.h"
#include "transfer/spool.h"

/* ---- Detecting unsent data in this key folder ---- */

static sl_rc detect_unsent_data_in_spool(struct audit *audit, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const struct sl_vault *v = audit->args->vault;

    SL_TRY(sl_spool_open(audit->args->home, v, &spool, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        uint64_t count = 0;
        SL_TRY(sl_spool_count_waiting(spool, &v->keepers[i].id, &count, err));
        audit->pending.has_objects |= count > 0 && !sl_vault_keeper_is_lost(v, i);
    }
    return sl_journal_has_unsent_entries(audit->args->journal, spool,
                                         &audit->pending.has_unsent_entries, err);
}

static struct sl_id roll_id_at(const void *journal, size_t number)
{
    return sl_journal_roll_at(journal, number).id;
}

/* Returns whether this home began an offload of that name (NULL: any name) that the journal does
 * not know. That happens if the offload was killed before its first part reached a keeper. */
static bool has_unrecorded_offloads(const struct audit *audit, const char *name)
{
    const struct sl_journal *j = audit->args->journal;
    const struct sl_known_rolls known = { sl_journal_trusted_roll_count(j), roll_id_at, j };
    struct sl_err cause = { 0 };
    unsigned unrecorded = 0;

    if (sl_state_count_unknown_rolls(audit->args->home, audit->args->vault, name, NULL, &known,
                                     &unrecorded, &cause) == SL_OK)
        return unrecorded > 0;
    sl_reporter_warn(audit->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
    return true;
}

void sl_audit_detect_unsent_offloads(struct audit *audit)
{
    struct sl_err cause = { 0 };
    unsigned unfinished = 0;

    if (audit->pending.scanned)
        return;
    if (detect_unsent_data_in_spool(audit, &cause) != SL_OK) {
        sl_reporter_warn(audit->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
        audit->pending.has_objects = audit->pending.has_unsent_entries = true;
    }
    if (sl_state_count_resume_files(audit->args->home, audit->args->vault, &unfinished, NULL) !=
            SL_OK ||
        unfinished > 0)
        audit->pending.has_unknown_offload = has_unrecorded_offloads(audit, NULL);
    audit->pending.scanned = true;
}

static void add_reasons_for_unsent_data(const struct audit *audit, struct sl_verdict_facts *f)
{
    if (audit->pending.has_unsent_entries)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_UNSENT_ENTRIES);
    else if (audit->pending.has_objects)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("data-waiting"),
            _("some data still waits on this computer for a keeper; run: safelight send"));
    if (audit->args->journal->missing > 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("journal-incomplete"),
            _("some journal entries exist that no reachable keeper returns: a later "
              "offload of this card may be among them"));
}

/* ---- Unfinished offloads of this home ---- */

/* `len` is the length of a's name without the "~" suffix that distinguishes rolls of the same
 * name. */
static bool has_same_base_name(const struct sl_roll *a, size_t len, const struct sl_roll *b)
{
    return strncmp(a->name, b->name, len) == 0 && (b->name[len] == '\0' || b->name[len] == '~');
}

static void add_unfinished_offload_fact(const struct audit *audit, const struct sl_roll *roll,
                                        struct sl_verdict_facts *f)
{
    char name[SL_ROLL_NAME_TEXT];

    if (!audit->pending.has_unknown_offload)
        return;
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(roll->name, "~"), roll->name);
    if (roll->locker < 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("other-backup-unfinished"),
            _("an offload was started here and not finished; without the locker's key, "
              "Safelight cannot tell whether it is of this card"));
    else if (has_unrecorded_offloads(audit, name))
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_OTHER_OFFLOAD);
}

/* ---- Finding a later roll with the same name ---- */

static bool is_later_complete_same_name_roll(const struct sl_roll *r, const struct sl_roll *than,
                                             size_t len)
{
    return r->complete && !r->misread && r->claimed_time >= than->claimed_time &&
           r->index != than->index && !sl_id_equal(&r->id, &than->id) &&
           has_same_base_name(than, len, r);
}

/* An offload that was restarted from the beginning leaves its first roll unfinished for ever. Point
 * the user to the latest complete roll of the same name. */
static void add_later_roll_remark(const struct audit *audit, const struct sl_roll *roll,
                                  struct sl_verdict_facts *f)
{
    const struct sl_journal *j = audit->args->journal;
    const size_t len = strcspn(roll->name, "~");
    const struct sl_view name = { (const uint8_t *)roll->name, len };

    if (roll->locker < 0)
        return;
    for (size_t i = sl_journal_seek_roll(j, roll->locker, name, true); i > 0; i--) {
        const struct sl_roll r = sl_journal_roll_at(j, i - 1);
        if (r.locker != roll->locker || strncmp(r.name, roll->name, len) != 0)
            return;
        if (!is_later_complete_same_name_roll(&r, roll, len))
            continue;
        sl_verdict_set_reason_text(
            f, SL_REMARK_IF_UNSAFE, SL_TAG("roll-same-name", .roll = r.name),
            _("'%s' is a later, complete offload with the same name: if it is of the "
              "same card, 'safelight check %s' shows whether the card may be formatted"),
            r.name, sl_shell_quoted(r.name).text);
        return;
    }
}

void sl_audit_add_other_offload_facts(const struct audit *audit, const struct sl_roll *roll,
                                      struct sl_verdict_facts *f)
{
    add_unfinished_offload_fact(audit, roll, f);
    add_reasons_for_unsent_data(audit, f);
    add_later_roll_remark(audit, roll, f);
}
