/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One run of repair (REPAIR-1). What is known to be missing comes first, because it needs no search
 * and its loss is nearest. The budget then goes into looking for new damage.
 */
#include "audit/repair.h"

#include <stdio.h>
#include <stdlib.h>

#include "audit/repair_run.h"
#include "home/lost_keepers.h"
#include "journal/second_copy.h"

static void meet_keepers(struct repair *r)
{
    const struct sl_care_in *in = r->care.in;

    r->ret->keeper_count = (unsigned)in->vault->keeper_count;
    for (size_t i = 0; i < in->vault->keeper_count; i++) {
        const struct sl_journal_keeper *from = &in->journal->keepers[i];
        struct sl_repaired_keeper *k = &r->ret->keepers[i];
        (void)snprintf(k->alias, sizeof k->alias, "%s", in->vault->keepers[i].alias);
        k->lost = sl_vault_lost(in->vault, i);
        if (k->lost)
            continue;
        r->wanted |= 1u << i;
        if (from->away || from->handle == NULL || r->care.down[i]) {
            r->away |= 1u << i;
            sl_first_line(r->care.trouble[i], sizeof r->care.trouble[i], from->trouble);
        } else if (sl_journal_keeper_is_copied(in->journal, i)) {
            r->blocked |= 1u << i;
        } else if (from->handle->reads_only) {
            r->blocked |= 1u << i;
            k->obstacle = SL_OBSTACLE_CREDENTIALS;
        }
    }
}

/* A dry run reads nothing, so it estimates how far the budget would go. */
static void plan_verifying(struct repair *r)
{
    const uint64_t keepers = (uint64_t)__builtin_popcount(sl_repair_reachable(r));
    const bool from_start = sl_rounds_in(r, PHASE_ENTRIES) != 0;
    const uint64_t entries = from_start ? r->entries : 0;
    uint64_t packs = from_start ? r->map.rows.count : 0;
    struct sl_repaired *ret = r->ret;

    for (size_t i = 0; i < ret->keeper_count; i++)
        if (sl_has_keeper(sl_rounds_in(r, PHASE_PACKS), i) && r->cursors[i].left > packs)
            packs = r->cursors[i].left;
    for (; ret->verified_entries < entries && ret->read_bytes < r->budget; ret->verified_entries++)
        ret->read_bytes += keepers * SL_SLIP_BYTES;
    for (; ret->verified_packs < packs && ret->read_bytes < r->budget; ret->verified_packs++)
        ret->read_bytes += keepers * SL_FULL_BYTES;
    ret->finished = ret->verified_entries == entries && ret->verified_packs == packs;
}

static sl_rc find_proved(const struct repair *r, const struct sl_roll *roll, uint32_t *keepers,
                         struct sl_err *err)
{
    const struct sl_journal *j = r->care.in->journal;
    struct sl_pack_runs packs = { 0 };

    const sl_rc rc = sl_journal_packs(j, roll, &packs, err);
    if (packs.lost > 0 || packs.packs == 0)
        *keepers = 0;
    for (size_t i = 0; rc == SL_OK && *keepers != 0 && i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        const struct sl_journal_session s = sl_session_at(j, run.session);
        const size_t first = sl_pack_map_find(&r->map, sl_item_of(s.explained.session, run.first));
        for (size_t row = first; row < first + run.count && *keepers != 0; row++)
            *keepers &= row < r->map.rows.count ? sl_pack_map_row(&r->map, row).proved : 0;
    }
    sl_pack_runs_clear(&packs);
    return rc == SL_OK ? sl_journal_sound(j, err) : rc;
}

/* Without this, `status` would hold a failed check against a keeper after it was repaired. */
static sl_rc note_proved_rolls(const struct repair *r, struct sl_err *err)
{
    const struct sl_care_in *in = r->care.in;

    for (size_t i = 0; i < sl_journal_believed_rolls(in->journal); i++) {
        const struct sl_roll roll = sl_roll_at(in->journal, i);
        const struct sl_proved_roll known = sl_proved_roll_before(in->home, in->vault, roll.last);
        struct sl_proved_roll fresh = { .all = r->wanted &
                                               ~(known.all | (roll.proved & ~known.not_all)) };
        if (fresh.all != 0)
            SL_TRY(find_proved(r, &roll, &fresh.all, err));
        if (fresh.all != 0)
            sl_proved_roll_note(in->home, in->vault, roll.last, &fresh, true);
    }
    return SL_OK;
}

/* For the date of each keeper's last verification in `status`. */
static void note_proved_keepers(const struct repair *r)
{
    const struct sl_care_in *in = r->care.in;
    const uint32_t complete = sl_repair_writable(r) & ~(r->in_round | r->cached | r->names_used);
    const struct sl_repaired *ret = r->ret;

    if (r->dry_run || ret->unbuilt_packs + ret->waiting_packs + ret->disputed_packs +
                              ret->lost_entries + ret->waiting_entries + ret->disputed_entries >
                          0)
        return;
    for (size_t i = 0; i < ret->keeper_count; i++)
        if (sl_has_keeper(complete, i))
            sl_proved_note(in->home, in->vault, &in->vault->keepers[i].id);
}

static void sum_up(const struct repair *r)
{
    struct sl_repaired *ret = r->ret;

    ret->revoked_rolls = r->care.in->journal->revoked_count;
    ret->unbuilt_packs = r->map.lost;
    for (size_t i = 0; i < r->map.rows.count; i++) {
        const enum pack_state state = sl_pack_map_row(&r->map, i).state;
        ret->unbuilt_packs += state == PACK_UNBUILT ? 1 : 0;
        ret->waiting_packs += state == PACK_WAITING ? 1 : 0;
        ret->disputed_packs += state == PACK_DISPUTED ? 1 : 0;
    }
    for (size_t i = 0; i < ret->keeper_count; i++) {
        struct sl_repaired_keeper *k = &ret->keepers[i];
        const uint64_t faults =
            k->missing_shards + k->damaged_shards + k->missing_entries + k->damaged_entries;
        const bool copied = sl_journal_keeper_is_copied(r->care.in->journal, i);
        k->away = sl_has_keeper(r->away & r->wanted, i) && !copied;
        k->cached = sl_has_keeper(r->cached, i) && !copied;
        k->reached = r->cursors[i].round.reached;
        if (k->away)
            sl_first_line(k->trouble, sizeof k->trouble, r->care.trouble[i]);
        if (sl_has_keeper(r->names_used, i))
            k->obstacle = SL_OBSTACLE_NAMES;
        if (faults == 0)
            k->obstacle = SL_OBSTACLE_NONE;
        ret->written_bytes += k->rebuilt_shards * SL_FULL_BYTES + k->copied_entries * SL_SLIP_BYTES;
    }
}

static sl_rc run(struct repair *r, struct sl_err *err)
{
    meet_keepers(r);
    SL_TRY(sl_repair_survey(r, err));
    sl_rounds_resume(r);

    r->care.task = "rebuild";
    SL_TRY(sl_repair_copy_entries(r, err));
    SL_TRY(sl_repair_rebuild_packs(r, err));

    r->care.task = "verify";
    if (r->dry_run) {
        plan_verifying(r);
    } else {
        SL_TRY(sl_repair_verify_entries(r, err));
        const sl_rc rc = sl_repair_verify_packs(r, err);
        SL_TRY(sl_repair_note_coverage(r, err)); /* also after a stop */
        SL_TRY(rc);
        SL_TRY(note_proved_rolls(r, err));
        r->ret->finished = (r->in_round & sl_repair_reachable(r)) == 0;
    }
    sum_up(r);
    note_proved_keepers(r);
    return sl_journal_sound(r->care.in->journal, err);
}

sl_rc sl_care_repair(const struct sl_care_in *in, const struct sl_repair *job,
                     struct sl_repaired *ret, struct sl_err *err)
{
    struct repair *r = calloc(1, sizeof *r);

    SL_TRY(sl_have(r, err));
    r->ret = ret;
    r->findings = in->journal->findings;
    r->dry_run = job->dry_run;
    r->budget = job->limited ? job->budget : UINT64_MAX;
    r->care.uncached = true;
    sl_rc rc = sl_care_begin(&r->care, in, err);
    if (rc == SL_OK)
        rc = run(r, err);
    sl_rounds_save(r); /* also after a stop */
    sl_care_end(&r->care);
    sl_table_clear(&r->map.spans);
    sl_table_clear(&r->map.rows);
    sl_table_clear(&r->entry_read);
    sl_table_clear(&r->entry_needed);
    free(r);
    return rc;
}
