/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A quick overview of which rolls are safe. It uses the same verdict rules as a check, with earlier
 * verification results for the packs. Nothing is read from any keeper: an entry counts if a keeper
 * lists it. The result is therefore not permission to format a card.
 */
#include <stdlib.h>

#include "audit/internal.h"
#include "base/message.h"

static enum sl_held held_at(const struct sl_journal *j, const struct sl_journal_entry *e,
                            size_t place)
{
    return j->keepers[place].away         ? SL_HELD_UNHEARD
           : (e->wrong >> place & 1) != 0 ? SL_HELD_LIES
           : (e->held >> place & 1) != 0  ? SL_HELD_PROVED
                                          : SL_HELD_LACKS;
}

void sl_care_list_slips(struct care *c, const struct sl_table *entries, slip_told *tell)
{
    const struct sl_journal *j = c->in->journal;

    for (size_t i = 0; i < entries->count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, sl_table_number(entries, i));
        for (size_t place = 0; place < c->in->vault->keeper_count; place++)
            tell(c, i, &e, place, held_at(j, &e, place));
    }
}

static void know_keepers(struct care *c)
{
    const struct sl_journal *j = c->in->journal;

    for (size_t i = 0; i < j->keeper_count; i++) {
        c->down[i] = j->keepers[i].away || j->keepers[i].handle == NULL;
        if (!c->down[i])
            sl_keeper_place_of(j->keepers[i].handle, &c->where[i]);
    }
}

struct sl_glancing {
    struct care care;
    struct sl_care_in knows;
    struct sl_checked one;
};

sl_rc sl_glancing_new(const struct sl_care_in *in, struct sl_glancing **ret, struct sl_err *err)
{
    struct sl_glancing *g = calloc(1, sizeof *g);

    SL_TRY(sl_have(g, err));
    g->knows = *in;
    g->care.in = &g->knows;
    g->care.recalls = g->care.glances = true;
    know_keepers(&g->care);
    *ret = g;
    return SL_OK;
}

void sl_glancing_free(struct sl_glancing *g)
{
    if (g != NULL)
        sl_pack_runs_clear(&g->care.packs);
    free(g);
}

sl_rc sl_care_glance(struct sl_glancing *g, const struct sl_roll *roll, uint32_t lacking,
                     struct sl_care_glanced *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };

    g->knows.lacking = lacking;
    const sl_rc rc = sl_care_judge_roll(&g->care, roll, &g->one, &why);
    *ret = (struct sl_care_glanced){ .passed = rc == SL_OK };
    ret->kept = ret->passed && g->one.verdict.kept;
    ret->said_disks = ret->passed ? g->one.verdict.said_disks : 0;
    if (ret->passed)
        ret->unplugged = g->one.unplugged;
    return rc == SL_OK || rc == SL_E_UNSAFE || rc == SL_E_BROKEN ? SL_OK
                                                                 : sl_fail(err, rc, "%s", why.text);
}
