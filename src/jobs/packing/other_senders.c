/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A kit cannot distinguish a kit that it replaced from one that shares its disks and sends its own
 * rolls. So only its first upload warns. A courier is expected to carry everything (PLIST-12).
 */
#include "packing/other_senders.h"

#include "home/other_kits.h"
#include "keeper/sets.h"
#include "packing/run.h"

static const char *describe_earlier_kit(void)
{
    return _(
        "rolls of an earlier kit, or of another one, may be waiting: this key sends only its own\n"
        "  send them with the kit and the computer that offloaded them, or with a member's key "
        "folder");
}

/* A folder that cannot be read may be a kit's, but must not keep this key's rolls at home. */
static struct sl_other_kits find_other_kits(const struct sl_source *s)
{
    struct sl_other_kits kits = { .have_rolls = true };

    (void)sl_other_kits_find(s->prod->home, s->prod->vault, &kits, NULL);
    return kits;
}

/* Returns the first set of disks that this key wrote to, or else that it knows; 0 without disks. */
static unsigned find_first_own_set(const struct sl_source *s)
{
    const struct sl_vault *v = s->prod->vault;
    uint32_t keepers = 0;

    for (size_t i = 0; i < s->roll_count; i++)
        keepers |= s->rolls[i].keepers;
    for (unsigned set = 1; set <= SL_SETS_MAX; set++)
        if ((sl_sets_disks(v->keepers, v->keeper_count, 1u << set) &
             (keepers != 0 ? keepers : UINT32_MAX)) != 0)
            return set;
    return 0;
}

/* Returns whether there is a sign of other rolls which the connected disks would not show. */
static bool may_have_unseen_rolls(struct sl_source *s)
{
    const struct sl_vault *v = s->prod->vault;
    const struct sl_other_kits kits = find_other_kits(s);
    const unsigned first_set = find_first_own_set(s);
    uint32_t connected_sets = 0;
    unsigned absent = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        if (sl_source_get_disk_keeper(s, i) != NULL)
            connected_sets |= 1u << sl_sets_number_of(&v->keepers[i]);
        else
            absent++;
    }
    for (unsigned set = 1; set < first_set; set++)
        if ((connected_sets >> set & 1) == 0)
            return true;
    /* An offload writes to more than k keepers. */
    return kits.share_keepers || (kits.have_rolls && absent > v->need);
}

sl_rc sl_other_senders_report(struct sl_packing *run, struct sl_err *err)
{
    struct sl_source *s = run->source;
    const bool is_write_only = run->prod.vault->journal_identity == NULL;
    const bool is_first = is_write_only && run->first == 1;
    const bool sends_all = run->named_end == 0;
    const bool is_required = sends_all && (run->job->courier || s->roll_count == 0);
    uint64_t *packs = &run->result->unknown_packs;
    struct sl_err cause = { 0 };

    if (!sends_all && !is_first)
        return SL_OK;
    s->must_find_all = run->job->courier;
    s->abroad = sl_standing_all_keepers(&run->record.messages, run->prod.vault);
    SL_TRY(sl_source_count_footage_left_out(s, packs, err));
    if (!is_write_only || (!is_first && !is_required))
        return SL_OK;
    if (*packs > 0)
        (void)sl_fail_as(
            &cause, SL_E_MISSING, SL_TAG("earlier-kit"),
            _("about %s on the disks has no packing list here, and does NOT go into these parcels\n"
              "  it may be from an earlier kit or version, or another kit or computer\n"
              "  send it with the kit and the computer that offloaded it, or with a member's key "
              "folder"),
            sl_amount_format_bytes(*packs * run->prod.vault->need * SL_SHARD_BYTES).text);
    else if (may_have_unseen_rolls(s))
        (void)sl_fail_as(&cause, SL_E_MISSING, SL_TAG("earlier-kit"), "%s", describe_earlier_kit());
    else
        return SL_OK;
    sl_log_as(run->sl, SL_LEVEL_DETAIL, SL_TAG("no-packing-list"), "%s",
              _("the footage of other keys has no packing list here"));
    /* Once this key's own rolls are abroad, a mere sign of other kits fails no run (WRAP-6). */
    if (is_required && (*packs > 0 || (run->job->courier && !run->result->all_arrived)))
        sl_packing_report_omission(run, &cause);
    else
        sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

void sl_other_senders_mention(struct sl_source *s)
{
    if (find_other_kits(s).have_rolls || find_first_own_set(s) > 1)
        sl_log(s->sl, SL_LEVEL_INFO, "%s", describe_earlier_kit());
}
