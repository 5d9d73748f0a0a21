/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The record of findings: two commands at once keep each other's changes, and a keeper with more
 * damage than fits is not trusted.
 */
#include "audit/packs.h"
#include "transfer/findings_format.h"

static struct sl_findings *command(const struct packs *p)
{
    struct sl_findings *f = NULL;

    CHECK_EQ(sl_findings_new(p->home, p->writer.vault, NULL, &f, NULL), SL_OK);
    return f;
}

static struct sl_item_id pack(uint64_t number)
{
    return (struct sl_item_id){ .session = { 1 }, .number = number };
}

static void findings__keep_the_changes_of_two_commands(void)
{
    struct packs p;

    packs_new(&p, SL_VERDICT_ALL);
    SL_AUTO_FREE(findings) *first = command(&p), *second = command(&p), *later = command(&p);
    sl_findings_set_damaged(first, SL_FOUND_DAMAGED_SHARD, 0, pack(1), true);
    CHECK_EQ(sl_findings_save(first, NULL), SL_OK);
    /* has loaded pack 1 */
    sl_findings_set_damaged(second, SL_FOUND_DAMAGED_SHARD, 1, pack(2), true);
    sl_findings_set_damaged(first, SL_FOUND_DAMAGED_SHARD, 0, pack(1), false);
    sl_findings_set_damaged(first, SL_FOUND_DAMAGED_SHARD, 2, pack(2), true);
    sl_findings_set_round(first, 2, &(struct sl_verify_round){ .verified_since = 77 });
    CHECK_EQ(sl_findings_save(first, NULL), SL_OK);
    CHECK_EQ(sl_findings_save(second, NULL), SL_OK);

    CHECK_EQ(sl_findings_affected_keepers(later, SL_FOUND_DAMAGED_SHARD, pack(1)), 0);
    CHECK_EQ(sl_findings_affected_keepers(later, SL_FOUND_DAMAGED_SHARD, pack(2)), 6);
    CHECK_EQ(sl_findings_affected_keepers(later, SL_FOUND_DAMAGED_ENTRY, pack(2)), 0);
    CHECK_EQ(sl_findings_get_round(later, 2).verified_since, 77);
    packs_end(&p);
}

static void findings__distrust_a_keeper_with_too_much_damage_until_a_later_round(void)
{
    struct packs p;

    packs_new(&p, SL_VERDICT_ALL);
    SL_AUTO_FREE(findings) *first = command(&p), *later = command(&p);
    for (uint64_t i = 0; i < SL_FINDINGS_PER_KIND_MAX; i++)
        sl_findings_set_damaged(first, SL_FOUND_DAMAGED_SHARD, 1, pack(i), true);
    CHECK_EQ(sl_findings_keepers_with_dropped_findings(first), 0);
    sl_findings_set_damaged(first, SL_FOUND_DAMAGED_SHARD, 1, pack(SL_FINDINGS_PER_KIND_MAX), true);
    CHECK_EQ(sl_findings_save(first, NULL), SL_OK);

    CHECK_EQ(sl_findings_keepers_with_dropped_findings(later), 2);
    sl_findings_set_round(later, 1, &(struct sl_verify_round){ .verified_since = 77 });
    CHECK_EQ(sl_findings_keepers_with_dropped_findings(later), 2);
    sl_findings_set_round(later, 1, &(struct sl_verify_round){ .verified_since = INT64_MAX });
    CHECK_EQ(sl_findings_keepers_with_dropped_findings(later), 0);
    packs_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(findings__keep_the_changes_of_two_commands),
        CASE(findings__distrust_a_keeper_with_too_much_damage_until_a_later_round),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
