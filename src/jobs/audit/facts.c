/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects the facts for a check's verdict: each keeper's state, and what the journal says about
 * the roll.
 */
#include "audit/facts.h"

#include "base/message.h"
#include "format/next_set.h"
#include "home/lost_keepers.h"
#include "journal/disk_sets.h"
#include "journal/entry_order.h"
#include "transfer/samples.h"

static enum sl_copy_state keeper_copy_state(const struct sl_check_keeper *k)
{
    return k->verified                                  ? SL_COPY_VERIFIED
           : k->lied_shards + k->lied_entries > 0       ? SL_COPY_ALTERED
           : k->missing_shards + k->missing_entries > 0 ? SL_COPY_MISSING
           : k->unreachable || k->unasked               ? SL_COPY_UNREACHABLE
           : k->unfilled > 0                            ? SL_COPY_MISSING
           : k->weak_shards + k->weak_entries > 0       ? SL_COPY_CACHED
                                                        : SL_COPY_UNREACHABLE;
}

static void add_keeper_facts(const struct audit *audit, const struct sl_roll *roll,
                             const struct sl_checked *checked, struct sl_verdict_facts *f)
{
    const uint32_t counterfeit = sl_samples_counterfeit_disks(audit->args->vault);

    f->basis = audit->uses_past_results ? SL_BASIS_PAST_RESULTS : SL_BASIS_CHECK;
    for (size_t i = 0; i < checked->keeper_count; i++) {
        const struct sl_check_keeper *k = &checked->keepers[i];
        bool lied = k->lied_shards + k->lied_entries > 0;
        const enum sl_domain_overlap overlap = (roll->declared_separate >> i & 1) != 0
                                                   ? SL_DOMAIN_DECLARED_SEPARATE
                                                   : SL_DOMAIN_SEPARATE;
        if (k->lost || (checked->other_sets >> i & 1) != 0)
            continue;
        f->keepers[f->keeper_count++] =
            (struct sl_keeper_facts){ .keeper = { &audit->args->vault->keepers[i],
                                                  &audit->locations[i] },
                                      .card_relation = k->on_card ? SL_DOMAIN_ON_CARD : overlap,
                                      .state = keeper_copy_state(k),
                                      /* `state` covers reused packs too. */
                                      .reused_state = SL_COPY_VERIFIED,
                                      .shards = lied ? k->lied_shards : k->missing_shards,
                                      .entries = lied ? k->lied_entries : k->missing_entries,
                                      .counterfeit = (counterfeit >> i & 1) != 0,
                                      .unreachable = k->unreachable };
    }
}

static unsigned max_shards_needed(const struct audit *audit)
{
    const struct sl_journal *j = audit->args->journal;
    unsigned need = audit->args->vault->need;

    /* Each session can need a different number of shards. */
    for (size_t i = 0; i < audit->packs.at.count; i++) {
        unsigned session_need =
            sl_journal_session_at(j, sl_pack_run_at(&audit->packs, i).session).summary.need;
        need = session_need > need ? session_need : need;
    }
    return need;
}

/* A home that has the locker's key does not depend on the trustees to unlock it. */
static bool has_locker_key(const struct sl_vault *v, const struct sl_roll *roll)
{
    return roll->locker >= 0 && v->locker_identities[roll->locker] != NULL;
}

/* A roll can hold proxy clips although no journal entry (qualification) marks it so (BODY-27). The
 * verdict of such a roll says that part of the card was left out. */
static bool may_be_unmarked_proxies(const struct sl_roll *roll)
{
    return roll->has_verdict && roll->qualification_flags == 0 &&
           (roll->verdict_flags & SL_VERDICT_NOTHING_SKIPPED) == 0;
}

static enum sl_verdict_source classify_source(const struct sl_roll *roll)
{
    if ((roll->qualification_flags & SL_QUALIFIED_PROXIES) != 0 ||
        (may_be_unmarked_proxies(roll) && sl_is_proxy_roll_name(roll->name)))
        return SL_SOURCE_PROXIES;
    return (roll->qualification_flags & SL_QUALIFIED_FOLDER) != 0 ? SL_SOURCE_FOLDER
                                                                  : SL_SOURCE_CARD;
}

/* A roll of proxy clips always leaves out the card's original clips. Report that in its own
 * message, instead of the general one about missing files. */
static void add_unsafe_reason_only_proxies(const struct sl_roll *roll, struct sl_verdict_facts *f)
{
    sl_verdict_reasons_from_flags(f, roll->verdict_flags | SL_VERDICT_NOTHING_SKIPPED);
    sl_verdict_set_reason_text(
        f, SL_UNSAFE_PARTIAL_CARD, SL_TAG("only-proxies"),
        _("this roll holds only proxy clips: the card's original clips are in another roll"));
}

static void add_roll_caveats_to_verdict(const struct sl_roll *roll, struct sl_verdict_facts *f)
{
    if (roll->qualification_unknown)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_QUALIFICATION);
    if ((roll->qualification_flags & SL_QUALIFIED_DELETED) != 0)
        sl_verdict_set_reason_text(
            f, SL_REMARK, SL_TAG("mhl-deleted"),
            _("the card's checksum manifest (MHL) lists missing files: the person who "
              "offloaded it declared them deleted on purpose (--deleted)"));
    f->clips_not_needed = (roll->qualification_flags & SL_QUALIFIED_NOT_NEEDED) != 0;
    if (roll->locker < 0 && may_be_unmarked_proxies(roll))
        sl_verdict_set_reason_text(
            f, SL_REMARK_IF_UNSAFE, SL_TAG("only-proxies"),
            _("this roll may hold only low-resolution proxy clips, not the originals, if "
              "an earlier version of Safelight stored it: check it with a key folder "
              "that can unlock its locker"));
}

/* Closing a set copies the entries that it finds to the next set. */
static bool was_found_by_closing(struct sl_journal *j, const struct sl_roll *roll, unsigned set)
{
    const struct sl_journal_entry verdict = sl_journal_entry_at(j, roll->verdict);
    struct sl_entry_order order;

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind == SL_ENTRY_NEXT_SET && e->trust == SL_TRUST_YES &&
            e->fields->next_set == set + 1 && e->fields->closing_stage == SL_CLOSING_DONE &&
            sl_entry_order_read(j, e, &order, NULL) == SL_OK &&
            !sl_entry_order_was_written_after(j, &order, &verdict))
            return false;
    }
    return true;
}

/* SAFE-37. The journal must agree with the writer, who may have met a false notice. An offload
 * without enough disks could not know, and its card may have been sent after the closing. */
static bool is_late_on_full_set(const struct sl_audit_args *args, const struct sl_roll *roll)
{
    if (args->vault->full_sets == 0 || !roll->has_verdict ||
        classify_source(roll) == SL_SOURCE_PROXIES)
        return false;
    const unsigned set = sl_disk_sets_of_roll(args->journal, roll);
    return (args->vault->full_sets >> set & 1) != 0 &&
           ((roll->qualification_flags & SL_QUALIFIED_SET_FULL) != 0 ||
            (__builtin_popcount(roll->verified_keepers | roll->read_back) <= args->vault->need &&
             !was_found_by_closing(args->journal, roll, set)));
}

static void add_roll_unsafe_reasons(const struct audit *audit, const struct sl_roll *roll,
                                    struct sl_verdict_facts *f)
{
    const struct sl_audit_args *args = audit->args;

    if (roll->revoked)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_REVOKED);
    if (is_late_on_full_set(args, roll))
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_SET_FULL);
    if (roll->misread)
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_CARD_DIFFERS, SL_TAG("roll-misread"),
            _("this roll is misread: the card gave different data when it was read "
              "again; unless a later roll of the card is safe, offload the card with "
              "another reader"));
    if (roll->lacks_parts)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_LACKS_PARTS);
    else if (!roll->has_verdict)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_NO_VERDICT);
    else if (f->source == SL_SOURCE_PROXIES)
        add_unsafe_reason_only_proxies(roll, f);
    else
        sl_verdict_reasons_from_flags(f, roll->verdict_flags |
                                             (roll->unplugged ? roll->declared_flags : 0));
    f->was_guided = roll->unplugged;
    f->unplugged_disks = roll->unplugged_disks;
    f->unplugged_together = roll->unplugged_disks < (unsigned)__builtin_popcount(roll->read_back);
    if (!roll->has_verdict && roll->locker >= 0 && !roll->complete && !roll->lacks_parts)
        sl_verdict_flag_unsafe_reason(f, SL_UNSAFE_UNFINISHED);
    if (args->unlock_problem != NULL && args->unlock_problem->rc != SL_OK &&
        !has_locker_key(args->vault, roll))
        sl_verdict_set_reason_from(f, SL_UNSAFE_LOCKER, args->unlock_problem);
    if (args->only_key)
        sl_verdict_flag_only_key(f, sl_home_is_on_ram_disk(args->home, args->vault, "."));
    for (size_t i = 0; i < args->later_roll_count; i++)
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_LATER_ROLL, SL_TAG("card-has-other-roll", .roll = args->later_rolls[i]),
            _("the card was offloaded again, and its roll '%s' is not safe yet"),
            args->later_rolls[i]);
}

/* The packs of a set that is put away are unread, not damaged. This holds only while too few
 * keepers are verified, so it cannot make a roll safe. */
static bool is_set_put_away(const struct audit *audit, const struct sl_checked *checked)
{
    unsigned verified = 0;

    for (size_t i = 0; i < checked->keeper_count; i++)
        verified += checked->keepers[i].verified ? 1 : 0;
    return verified < audit->args->vault->need &&
           (sl_disk_sets_put_away(audit->args->journal) & ~checked->other_sets &
            ~audit->args->vault->lost) != 0;
}

void sl_audit_decide_verdict(const struct audit *audit, const struct sl_roll *roll,
                             struct sl_checked *ret)
{
    if (ret->unbuilt > 0 && is_set_put_away(audit, ret))
        ret->unbuilt = 0;
    struct sl_verdict_facts f = { .source = classify_source(roll),
                                  .cannot_bypass_cache = audit->args->os->cannot_bypass_cache,
                                  .need = max_shards_needed(audit),
                                  .lost_packs = ret->unbuilt,
                                  .lost_entries = ret->lost };

    add_keeper_facts(audit, roll, ret, &f);
    add_roll_unsafe_reasons(audit, roll, &f);
    if (ret->disputed > 0)
        sl_verdict_flag_unsafe_reason(&f, SL_UNSAFE_DISPUTED);
    add_roll_caveats_to_verdict(roll, &f);
    sl_audit_add_other_offload_facts(audit, roll, &f);
    if (audit->relies_on_offload)
        sl_verdict_set_reason_text(
            &f, SL_REMARK, SL_TAG("verified-earlier"),
            _("some keepers' copies were not verified from here: they count because the "
              "machine that offloaded the card reported that it verified them"));
    ret->unplugged = sl_verdict_decide(&f, &ret->verdict);
    ret->verdict.packs = sl_audit_pack_count(audit);
    ret->verdict.parts = roll->part_count;
}

/* Converts a mask by index in the vault into one by index in the facts. */
static uint32_t select_in_facts(const struct sl_verdict_facts *f, const struct sl_vault *v,
                                uint32_t keepers)
{
    uint32_t selected = 0;

    for (size_t i = 0; i < f->keeper_count; i++)
        selected |= (keepers >> (f->keepers[i].keeper.info - v->keepers) & 1) << i;
    return selected;
}

void sl_audit_sum_up_copies(const struct audit *audit, const struct sl_roll *roll,
                            const struct sl_unplugged_disks *unplugged, struct sl_roll_copies *ret)
{
    const struct sl_vault *v = audit->args->vault;
    const struct sl_checked *checked = audit->checked;
    struct sl_verdict_facts f = { .need = max_shards_needed(audit), .guided = unplugged != NULL };

    *ret = (struct sl_roll_copies){ .packs = checked->packs };
    add_keeper_facts(audit, roll, checked, &f);
    for (size_t n = 0; n < f.keeper_count; n++) {
        struct sl_keeper_facts *facts = &f.keepers[n];
        const size_t i = (size_t)(facts->keeper.info - v->keepers);
        const struct sl_check_keeper *k = &checked->keepers[i];
        const uint64_t shards = k->verified_shards + k->weak_shards;
        const bool is_whole = !k->unreachable && shards == checked->packs &&
                              k->verified_entries + k->weak_entries == checked->entries;
        ret->whole |= is_whole ? 1u << i : 0;
        ret->incomplete |= !is_whole && !k->unreachable ? 1u << i : 0;
        ret->rebuilt_packs = shards > ret->rebuilt_packs ? shards : ret->rebuilt_packs;
        if (unplugged != NULL && is_whole &&
            ((unplugged->returned >> i & 1) != 0 || (k->remote && k->verified))) {
            facts->state = SL_COPY_VERIFIED;
            facts->pull = SL_PULL_RETURNED;
        }
        if (unplugged != NULL)
            facts->unplugged_with = select_in_facts(&f, v, unplugged->together[i]);
        ret->proved |= (sl_verdict_verified_keepers(&f) >> n & 1) << i;
    }
    ret->is_whole = (unsigned)__builtin_popcount(ret->whole) >= f.need &&
                    checked->unbuilt + checked->lost + checked->disputed == 0;
    ret->spare = ret->is_whole ? sl_verdict_count_spare_disks(&f) : 0;
}
