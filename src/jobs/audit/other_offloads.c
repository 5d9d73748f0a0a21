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

/* ---- what waits in this home ---- */

static sl_rc look_at_spool(struct care *c, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    const struct sl_vault *v = c->in->vault;

    SL_TRY(sl_spool_open(c->in->home, v, &spool, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        uint64_t count = 0;
        SL_TRY(sl_spool_count(spool, &v->keepers[i].id, &count, err));
        c->waits.any |= count > 0 && !sl_vault_lost(v, i);
    }
    return sl_journal_unsent(c->in->journal, spool, &c->waits.unknown, err);
}

static struct sl_id id_of_roll(const void *journal, size_t number)
{
    return sl_roll_at(journal, number).id;
}

/* Offloads of that name (NULL: of any) that this home began and the journal does not know: killed
 * before their first part arrived. */
static bool has_strangers(const struct care *c, const char *name)
{
    const struct sl_journal *j = c->in->journal;
    const struct sl_known_rolls known = { sl_journal_believed_rolls(j), id_of_roll, j };
    unsigned strangers = 0;

    return sl_state_strangers(c->in->home, c->in->vault, name, NULL, &known, &strangers, NULL) !=
               SL_OK ||
           strangers > 0;
}

void sl_care_look_at_spool(struct care *c)
{
    unsigned begun = 0;

    if (c->waits.looked)
        return;
    if (look_at_spool(c, NULL) != SL_OK)
        c->waits.any = c->waits.unknown = true;
    if (sl_state_count(c->in->home, c->in->vault, &begun, NULL) != SL_OK || begun > 0)
        c->waits.begun = has_strangers(c, NULL);
    c->waits.looked = true;
}

static void tell_waiting(const struct care *c, struct sl_facts *f)
{
    if (c->waits.unknown)
        sl_facts_know(f, SL_WHY_ENTRIES);
    else if (c->waits.any)
        sl_facts_tell(
            f, SL_REMARK,
            _("some data still waits on this computer for a keeper; run: safelight send"));
    if (c->in->journal->missing > 0)
        sl_facts_tell(f, SL_REMARK,
                      _("some journal entries exist that no reachable keeper returns: a later "
                        "offload of this card may be among them"));
}

/* ---- what was begun in this home ---- */

/* `len`: of a's own name, without what tells it from others of that name. */
static bool is_namesake(const struct sl_roll *a, size_t len, const struct sl_roll *b)
{
    return strncmp(a->name, b->name, len) == 0 && (b->name[len] == '\0' || b->name[len] == '~');
}

static void tell_begun(const struct care *c, const struct sl_roll *roll, struct sl_facts *f)
{
    char name[SL_ROLL_NAME_TEXT];

    if (!c->waits.begun)
        return;
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(roll->name, "~"), roll->name);
    if (roll->locker < 0)
        sl_facts_tell(f, SL_REMARK,
                      _("an offload was started here and not finished; without the locker's key, "
                        "Safelight cannot tell whether it is of this card"));
    else if (has_strangers(c, name))
        sl_facts_know(f, SL_WHY_BEGUN);
}

/* ---- what is in the journal ---- */

static bool is_later(const struct sl_roll *r, const struct sl_roll *than, size_t len)
{
    return r->whole && !r->misread && r->claimed >= than->claimed && r->index != than->index &&
           !sl_id_same(&r->id, &than->id) && is_namesake(than, len, r);
}

/* Nobody finishes an offload that was run again from its beginning. The last of them is named. */
static void tell_later(const struct care *c, const struct sl_roll *roll, struct sl_facts *f)
{
    const struct sl_journal *j = c->in->journal;
    const size_t len = strcspn(roll->name, "~");
    const struct sl_view name = { (const uint8_t *)roll->name, len };

    if (roll->locker < 0)
        return;
    for (size_t i = sl_journal_seek_roll(j, roll->locker, name, true); i > 0; i--) {
        const struct sl_roll r = sl_roll_at(j, i - 1);
        if (r.locker != roll->locker || strncmp(r.name, roll->name, len) != 0)
            return;
        if (!is_later(&r, roll, len))
            continue;
        sl_facts_tell(f, SL_REMARK_UNSAFE,
                      _("'%s' is a later, complete offload with the same name: if it is of the "
                        "same card, 'safelight check %s' shows whether the card may be formatted"),
                      r.name, sl_typed(r.name).text);
        return;
    }
}

void sl_care_tell_others(const struct care *c, const struct sl_roll *roll, struct sl_facts *f)
{
    tell_begun(c, roll, f);
    tell_waiting(c, f);
    tell_later(c, roll, f);
}
