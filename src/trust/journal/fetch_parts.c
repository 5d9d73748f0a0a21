/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads again, at every keeper that lists them, the entries that a command depends on: a roll's
 * parts and the earlier parts that they refer to. The cache only locates entries and proves
 * nothing. A short journal is read completely, which is cheap and exposes a keeper that altered any
 * entry. In a longer journal, one more entry is chosen at random each time.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"

#define SHORT 256u /* entries: 16 MiB at each keeper */

/* `chosen` has indices of entries, in no order and some twice. */
static sl_rc choose_others(const struct sl_journal *j, struct sl_table *chosen, struct sl_err *err)
{
    uint64_t any = 0;

    for (size_t i = 0; j->entry_count <= SHORT && i < j->entry_count; i++)
        SL_TRY(sl_table_add_number(chosen, i, err));
    if (j->entry_count <= SHORT)
        return SL_OK;
    sl_random(&any, sizeof any);
    return sl_table_add_number(chosen, any % j->entry_count, err);
}

static sl_rc choose_part(void *chosen, const struct sl_journal *j,
                         const struct sl_journal_entry *part, struct sl_err *err)
{
    (void)j;
    return sl_table_add_number(chosen, part->index, err);
}

/* The parts of a roll, with what they refer to. */
static sl_rc choose(const struct sl_journal *j, const struct sl_roll *roll, struct sl_table *chosen,
                    struct sl_err *err)
{
    for (size_t n = 0; n < roll->part_count; n++) {
        const struct sl_journal_entry part = sl_roll_part(j, roll, n);
        SL_TRY(choose_part(chosen, j, &part, err));
        SL_TRY(sl_journal_each_earlier(j, &part, choose_part, chosen, NULL, err));
    }
    return SL_OK;
}

/* The names of some from *next on at all keepers, one of each in turn. */
static size_t list(struct sl_journal *j, const struct sl_table *chosen, size_t *next,
                   struct entry_request *ret)
{
    size_t count = 0;

    for (; *next < chosen->count && count < ERRANDS_ONCE; ++*next) {
        const struct sl_journal_entry e = sl_entry_at(j, sl_table_number(chosen, *next));
        for (size_t k = 0; k < j->keeper_count; k++)
            if (!j->keepers[k].away && sl_journal_where(j, &j->keepers[k], &e, NULL, &ret[count]) &&
                ret[count].at.state == LISTED_OPENED)
                count++;
    }
    return count;
}

static sl_rc is_known(const struct sl_journal *j, const struct entry_request *e,
                      const struct opened_slip *s, bool *ret, struct sl_err *err)
{
    const size_t session = sl_journal_claim(j, s->session.session, s->explains);
    size_t at = sl_journal_find(j, session, s->record.number);

    SL_TRY(sl_journal_has_hash(j, at, s->hash, ret, err));
    if (!*ret)
        return SL_OK;
    const struct sl_journal_entry known = sl_entry_at(j, at);
    *ret = sl_journal_is_at(j, e, &known);
    return sl_journal_sound(j, err);
}

static sl_rc compare(struct sl_journal *j, const struct entry_request *e, const uint8_t *slip,
                     const struct sl_err *came, struct sl_err *err)
{
    AUTO_OPENED opened = { 0 };
    struct sl_err why = *came;
    bool known = false;

    if (why.rc == SL_OK && sl_journal_open_slip(j, slip, &j->room.plain, &opened, &why) == SL_OK)
        (void)is_known(j, e, &opened, &known, &why);
    sl_journal_forget_plain(&j->room);
    if (came->rc == SL_OK && why.rc == SL_E_SYSTEM)
        return sl_fail(err, why.rc, "%s", why.text);
    if (!known)
        sl_journal_wrong_at(e);
    return SL_OK;
}

static sl_rc read_all(struct sl_journal *j, const struct sl_table *chosen,
                      const struct sl_reporter *voice, bool *same, struct sl_err *err)
{
    struct entry_request *some = calloc(ERRANDS_ONCE + SL_KEEPERS_MAX, sizeof *some);
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(some, err));
    for (size_t next = 0; rc == SL_OK && next < chosen->count;) {
        size_t count = list(j, chosen, &next, some);
        if (count > 0)
            rc = sl_journal_ahead(j, some, count, compare, voice, err);
        for (size_t i = 0; i < count; i++)
            *same &= sl_listing_state(some[i].k->listing, &some[i].at) != LISTED_WRONG;
    }
    free(some);
    return rc;
}

sl_rc sl_journal_anew(struct sl_journal *j, int locker, const struct sl_roll *roll,
                      const struct sl_reporter *voice, bool *same, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) rolls = sl_table_of_numbers(j->pager);

    if (roll != NULL)
        SL_TRY(sl_table_add_number(&rolls, roll->index, err));
    for (size_t i = 0; roll == NULL && i < sl_journal_all_rolls(j); i++)
        if (sl_roll_at(j, i).locker == locker)
            SL_TRY(sl_table_add_number(&rolls, i, err));
    return sl_journal_anew_rolls(j, &rolls, voice, same, err);
}

sl_rc sl_journal_anew_rolls(struct sl_journal *j, const struct sl_table *rolls,
                            const struct sl_reporter *voice, bool *same, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) chosen = sl_table_of_numbers(j->pager);

    for (size_t i = 0; i < rolls->count; i++) {
        const struct sl_roll roll = sl_roll_at(j, sl_table_number(rolls, i));
        SL_TRY(choose(j, &roll, &chosen, err));
    }
    SL_TRY(choose_others(j, &chosen, err));
    SL_TRY(sl_table_settle_numbers(&chosen, err));
    *same = true;
    sl_way_wait(&j->hands->way, SL_PATIENCE_ANSWER); /* as when it was loaded */
    sl_rc rc = read_all(j, &chosen, voice, same, err);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    return sl_journal_unless_lost(j, rc, err);
}
