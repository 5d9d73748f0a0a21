/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up whether the administrator has accepted or rejected an entry or a roll of a revoked or
 * unknown key. Only trusted decisions count (DEED-31).
 */
#include "journal/decisions.h"

#include <string.h>

#include "base/hex.h"
#include "journal/internal.h"

bool sl_decision_is_by_untrusted_key(const struct sl_journal_entry *e)
{
    return !e->malformed && (e->trust == SL_TRUST_REVOKED || e->trust == SL_TRUST_UNKNOWN_AUTHOR);
}

enum sl_decision_outcome sl_decision_on_entry(const struct sl_journal *j,
                                              const struct sl_journal_entry *e,
                                              const uint8_t hash[SL_SHA256_BYTES])
{
    const struct sl_journal_session s = sl_journal_session_at(j, e->session);
    bool rejected = false;

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *d = &j->control.at[i];
        if (d->kind != SL_ENTRY_DECISION || d->trust != SL_TRUST_YES)
            continue;
        const enum sl_decision decision = d->fields->decision;
        const bool names_entry = memcmp(d->fields->subject_hash, hash, SL_SHA256_BYTES) == 0;
        if (decision == SL_DECISION_ACCEPT && names_entry && e->kind == SL_ENTRY_TESTIMONY)
            return SL_ACCEPTED;
        rejected |= decision == SL_DECISION_REJECT && names_entry;
        rejected |= decision == SL_DECISION_REJECT_KEY &&
                    sl_journal_same_key(d->fields->subject_key, s.summary.author);
        rejected |= decision == SL_DECISION_REJECT_UNKNOWN && s.role == 0;
    }
    return rejected ? SL_REJECTED : SL_UNDECIDED;
}

void sl_decision_format_id(const uint8_t hash[SL_SHA256_BYTES], char ret[SL_DECISION_ID_DIGITS + 1])
{
    sl_hex_encode((struct sl_view){ hash, SL_DECISION_ID_DIGITS / 2 }, ret);
    ret[SL_DECISION_ID_DIGITS] = '\0';
}

static void look_up_decision_on_part(const struct sl_journal *j, struct sl_journal_entry part,
                                     const uint8_t hash[SL_SHA256_BYTES],
                                     struct sl_roll_decision *ret)
{
    ret->part = part;
    ret->rejected = sl_decision_on_entry(j, &part, hash) == SL_REJECTED;
    sl_decision_format_id(hash, ret->id);
}

sl_rc sl_decision_on_roll(const struct sl_journal *j, const struct sl_roll *roll,
                          struct sl_roll_decision *ret, struct sl_err *err)
{
    struct sl_roll_decision found = { 0 };

    if (roll->part_count > 0)
        look_up_decision_on_part(j, sl_journal_roll_part(j, roll, roll->part_count - 1),
                                 roll->last_part_hash, &found);
    for (size_t i = 0; roll->part_count == 0 && !found.rejected && i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        struct sl_part_fields fields;
        if (e.kind != SL_ENTRY_PART || !e.readable || !sl_decision_is_by_untrusted_key(&e))
            continue;
        SL_TRY(sl_journal_part_fields(j, &e, &fields, err));
        if (sl_id_equal(&fields.body.roll, &roll->id))
            look_up_decision_on_part(j, e, fields.hash, &found);
    }
    SL_TRY(sl_journal_io_status(j, err));
    *ret = found;
    return SL_OK;
}

sl_rc sl_decision_count_undecided_rolls(const struct sl_journal *j, uint64_t *count, size_t *first,
                                        struct sl_err *err)
{
    *count = 0;
    for (size_t i = sl_journal_trusted_roll_count(j); i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_roll_decision d;
        SL_TRY(sl_decision_on_roll(j, &roll, &d, err));
        if (!d.rejected && ++*count == 1)
            *first = i;
    }
    return SL_OK;
}
