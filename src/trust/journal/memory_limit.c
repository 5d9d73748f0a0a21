/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Manages a journal's memory. Its tables share one pager, which uses as much memory as the home
 * allows during loading, and little while packs are being transferred.
 */
#include <stdlib.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "journal/internal.h"
#include "pipeline/threads.h"

#define BESIDE_PACKS (8u << 20) /* all of a journal of 10 TB */

static void begin_turn(void *gate)
{
    sl_gate_lock(gate);
}

static void end_turn(void *gate)
{
    sl_gate_unlock(gate);
}

static void make_tables(struct journal_tables *t, struct sl_pager *p)
{
    t->entries.pager = t->rows.pager = t->sessions.pager = p;
    t->session_places = sl_places_new(p);
    t->entry_places = sl_places_new(p);
    t->by_session = sl_table_new(p, sizeof(struct of_session));
    t->firsts = sl_table_of_numbers(p);
    t->loading = sl_table_new(p, sizeof(struct loading_session));
    t->authority.ballots = sl_ballots_new(p);
    t->authority.trustees = sl_table_new(p, sizeof(struct sl_named_trustee));
    t->later = sl_table_new(p, sizeof(struct later_slip));
    t->lists = sl_table_new(p, sizeof(struct heads_list));
    t->heads = sl_table_new(p, sizeof(struct seen_head));
    t->seen = sl_table_of_numbers(p);
    t->head_places = sl_places_new(p);
    t->named = sl_table_new(p, sizeof(struct named));
    t->rolls = sl_table_new(p, sizeof(struct sl_roll));
    t->parts = sl_table_of_numbers(p);
    t->earlier = sl_table_new(p, sizeof(struct sl_part_earlier));
    t->part_places = sl_places_new(p);
    t->verdicts = sl_table_new(p, sizeof(struct verdict));
    t->unread = sl_table_new(p, sizeof(struct unread));
    t->spare.unread = sl_table_new(p, sizeof(struct unread_bundle));
}

sl_rc sl_journal_make_told(struct sl_journal *j, struct sl_home *home, struct sl_err *err)
{
    const size_t held = home != NULL ? sl_home_journal_room(home) : SL_JOURNAL_HELD_LOW;
    struct journal_tables *t = j->told = calloc(1, sizeof *t);
    struct sl_gate *gate = NULL;

    SL_TRY(sl_have(t, err));
    t->pager.aside = home != NULL ? sl_scratch_aside(&t->place, home, j->vault)
                                  : sl_scratch_homeless(&t->place, j->os);
    t->pager.held_most = 1 + held / SL_ASIDE_PAGE_BYTES;
    j->pager = &t->pager;
    make_tables(t, j->pager);
    SL_TRY(sl_gate_new(&gate, err));
    t->turns = (struct sl_pager_turns){ begin_turn, end_turn, gate };
    return sl_keyring_new(&t->keys, err);
}

void sl_journal_share(struct sl_journal *j, bool shared)
{
    j->pager->turns = shared ? &j->told->turns : NULL;
}

void sl_journal_free_told(struct journal_tables *t)
{
    if (t == NULL)
        return;
    struct sl_table *const tables[] = { &t->by_session, &t->firsts, &t->loading, &t->named,
                                        &t->rolls,      &t->parts,  &t->earlier, &t->verdicts,
                                        &t->unread,     &t->later };
    for (size_t i = 0; i < sizeof tables / sizeof(struct sl_table *); i++)
        sl_table_clear(tables[i]);
    sl_paged_clear(&t->entries);
    sl_paged_clear(&t->rows);
    sl_paged_clear(&t->sessions);
    sl_places_clear(&t->session_places);
    sl_places_clear(&t->entry_places);
    sl_places_clear(&t->part_places);
    sl_journal_forget_heads(t);
    sl_journal_free_mail(t);
    sl_entry_set_clear(&t->spare.set);
    sl_table_clear(&t->spare.unread);
    sl_authority_clear(&t->authority);
    sl_pager_clear(&t->pager);
    sl_gate_free(t->turns.who);
    free(t->authors);
    free(t->taken);
    free(t->kept);
    free(t->put_off);
    free(t->passed);
    sl_keyring_free(t->keys);
    sl_once_clear(&t->once);
    free(t);
}

sl_rc sl_journal_sound(const struct sl_journal *j, struct sl_err *err)
{
    return sl_pager_sound(j->pager, err);
}

sl_rc sl_journal_unless_lost(const struct sl_journal *j, sl_rc rc, struct sl_err *err)
{
    if (j != NULL)
        SL_TRY(sl_journal_sound(j, err));
    return rc;
}

void sl_journal_hold_at_most(const struct sl_journal *j, size_t bytes)
{
    const size_t before = sl_pager_memory(j->pager);

    sl_pager_shrink(j->pager, bytes / SL_ASIDE_PAGE_BYTES);
    if (sl_pager_memory(j->pager) < before)
        sl_pages_return();
}

void sl_journal_make_way(const struct sl_journal *j)
{
    const size_t low = (size_t)SL_PAGER_HELD_LOW * SL_ASIDE_PAGE_BYTES;

    sl_journal_hold_at_most(j, j->vault->net.low_memory ? low : BESIDE_PACKS);
}

size_t sl_journal_leaves(const struct sl_journal *j, size_t budget)
{
    const size_t bytes = sl_pager_memory(j->pager) +
                         j->words.count * (sizeof *j->words.at + sizeof *j->words.says) +
                         j->told->spare.set.bytes;

    return budget > bytes ? budget - bytes : 0;
}
