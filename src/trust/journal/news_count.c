/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts keepers at the servers, which everybody can reach, or else in each set of disks.
 */
#include "journal/news_count.h"

#include "journal/disk_sets.h"

uint32_t sl_news_count_all_servers(const struct sl_vault *v)
{
    return sl_sets_members(v->keepers, v->keeper_count, SL_SET_EVERY);
}

uint32_t sl_news_count_servers(const struct sl_vault *v)
{
    return sl_news_count_all_servers(v) & ~(v->lost | v->cancelled);
}

static struct sl_news_count count_group(uint32_t group, uint32_t keepers, enum sl_news_need need)
{
    struct sl_news_count c = { .count = (unsigned)__builtin_popcount(group & keepers),
                               .total = (unsigned)__builtin_popcount(group) };

    c.needed = need == SL_NEWS_MAJORITY ? c.total / 2 + 1 : (c.total + 1) / 2;
    c.enough = c.count >= c.needed;
    c.lacking = c.enough ? 0 : group & ~keepers;
    return c;
}

static struct sl_news_count count_sets(const struct sl_vault *v, uint32_t sets, uint32_t ignored,
                                       uint32_t keepers, enum sl_news_need need)
{
    struct sl_news_count weakest = count_group(0, keepers, need);
    uint32_t lacking = 0;

    for (unsigned set = 1; set <= SL_SETS_MAX; set++) {
        const uint32_t members = sl_sets_members(v->keepers, v->keeper_count, set) & ~ignored;
        if ((sets >> set & 1) == 0 || members == 0)
            continue;
        const struct sl_news_count c = count_group(members, keepers, need);
        lacking |= c.lacking;
        if (weakest.total == 0 || c.count + weakest.needed < weakest.count + c.needed)
            weakest = c;
    }
    weakest.lacking = lacking;
    return weakest;
}

struct sl_news_count sl_news_count_keepers(const struct sl_vault *v, const struct sl_journal *j,
                                           uint32_t keepers, enum sl_news_need need)
{
    struct sl_news_count c = count_group(sl_news_count_servers(v), keepers, need);

    c.at_servers = c.total > 0;
    if (c.at_servers)
        return c;
    const uint32_t sets =
        j != NULL ? sl_disk_sets_read(j).in_use : 2u << __builtin_popcount(v->full_sets);
    c = count_sets(v, sets, v->lost | v->cancelled, keepers, need);
    /* A closed set cannot answer in place of a later one whose keepers are all lost. */
    return c.total == 0 && v->full_sets != 0 ? count_sets(v, sets, v->cancelled, keepers, need) : c;
}

struct sl_news_count sl_news_count_majority_of_disks(const struct sl_journal *j, uint32_t keepers)
{
    const struct sl_vault *v = j->vault;

    return count_sets(v, sl_disk_sets_read(j).in_use,
                      v->lost | v->cancelled | sl_news_count_all_servers(v), keepers,
                      SL_NEWS_MAJORITY);
}

uint32_t sl_news_count_refusing_servers(const struct sl_journal *j)
{
    uint32_t refusing = 0;

    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].unreachable &&
            sl_meaning_has_kind(&j->keepers[i].first_error.meaning, "server-refuses"))
            refusing |= 1u << i;
    return refusing & sl_news_count_servers(j->vault);
}

uint32_t sl_news_count_emptied_keepers(const struct sl_journal *j)
{
    uint32_t holders = 0;

    for (size_t i = 0; i < j->control.count; i++)
        holders |= j->control.at[i].is_setup ? j->control.at[i].held_by : 0;
    return holders != 0 ? sl_disk_sets_answering_keepers(j) & ~holders : 0;
}

struct sl_news_count sl_news_count_answering_majority(const struct sl_journal *j)
{
    return sl_news_count_keepers(j->vault, j, sl_disk_sets_answering_keepers(j), SL_NEWS_MAJORITY);
}
