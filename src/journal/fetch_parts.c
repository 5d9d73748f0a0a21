/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a journey rests on, read anew: the parts of a roll, and the earlier parts that they refer
 * to, at every keeper that lists them. What a home remembers found them, and proves nothing. A
 * short journal is read whole: it costs little, and whoever lies in any entry is named. Of a longer
 * one an entry that nobody can foresee is read besides, each time another.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

#define SHORT 256u /* entries: 16 MiB at each keeper */

static void choose_others(const struct sl_journal *j, bool *chosen)
{
    uint64_t any = 0;

    if (j->entry_count <= SHORT) {
        memset(chosen, true, j->entry_count * sizeof *chosen);
        return;
    }
    sl_random(&any, sizeof any);
    chosen[any % j->entry_count] = true;
}

static sl_rc choose_part(void *chosen, const struct sl_journal *j,
                         const struct sl_journal_entry *part, struct sl_err *err)
{
    (void)err;
    ((bool *)chosen)[part - j->entries] = true;
    return SL_OK;
}

/* The parts of a roll, with what they refer to, each once. */
static sl_rc choose(const struct sl_journal *j, const struct sl_roll *roll, bool *chosen,
                    struct sl_err *err)
{
    for (size_t n = 0; n < roll->part_count; n++) {
        chosen[roll->parts[n]] = true;
        SL_TRY(sl_journal_each_earlier(j, &j->entries[roll->parts[n]], choose_part, chosen, NULL,
                                       err));
    }
    return SL_OK;
}

/* The names of some from *next on at all keepers, one of each in turn. */
static size_t list(struct sl_journal *j, const bool *chosen, size_t *next, struct errand *ret)
{
    size_t count = 0;

    for (; *next < j->entry_count && count < ERRANDS_ONCE; ++*next)
        for (size_t k = 0; k < j->keeper_count && chosen[*next]; k++)
            if (!j->keepers[k].away &&
                sl_journal_where(j, &j->keepers[k], &j->entries[*next], NULL, &ret[count]) &&
                ret[count].at->state == LISTED_OPENED)
                count++;
    return count;
}

static sl_rc is_known(const struct sl_journal *j, const struct errand *e,
                      const struct opened_slip *s, bool *ret, struct sl_err *err)
{
    size_t at = sl_journal_find(j, sl_journal_session(j, s->session.session), s->record.number);

    SL_TRY(sl_journal_has_hash(j, at, s->hash, ret, err));
    *ret = *ret && sl_journal_is_at(j, e, &j->entries[at]);
    return SL_OK;
}

static sl_rc compare(struct sl_journal *j, const struct errand *e, const uint8_t *slip,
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

static sl_rc read_all(struct sl_journal *j, const bool *chosen, const struct sl_voice *voice,
                      bool *same, struct sl_err *err)
{
    struct errand *some = calloc(ERRANDS_ONCE + SL_KEEPERS_MAX, sizeof *some);
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(some, err));
    for (size_t next = 0; rc == SL_OK && next < j->entry_count;) {
        size_t count = list(j, chosen, &next, some);
        if (count > 0)
            rc = sl_journal_ahead(j, some, count, compare, voice, err);
        for (size_t i = 0; i < count; i++)
            *same &= some[i].at->state != LISTED_WRONG;
    }
    free(some);
    return rc;
}

sl_rc sl_journal_anew(struct sl_journal *j, int locker, const struct sl_roll *roll,
                      const struct sl_voice *voice, bool *same, struct sl_err *err)
{
    const struct sl_roll **rolls = calloc(j->roll_count + j->revoked_count + 1, sizeof(void *));
    size_t count = 0;

    SL_TRY(sl_have(rolls, err));
    for (size_t i = 0; i < j->roll_count + j->revoked_count; i++) {
        const struct sl_roll *r = i < j->roll_count ? &j->rolls[i] : &j->revoked[i - j->roll_count];
        if (roll != NULL ? r == roll : r->locker == locker)
            rolls[count++] = r;
    }
    sl_rc rc = sl_journal_anew_rolls(j, rolls, count, voice, same, err);
    free(rolls);
    return rc;
}

sl_rc sl_journal_anew_rolls(struct sl_journal *j, const struct sl_roll *const *rolls, size_t count,
                            const struct sl_voice *voice, bool *same, struct sl_err *err)
{
    bool *chosen = calloc(j->entry_count + 1, sizeof *chosen);
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(chosen, err));
    for (size_t i = 0; rc == SL_OK && i < count; i++)
        rc = choose(j, rolls[i], chosen, err);
    choose_others(j, chosen);
    *same = true;
    sl_way_wait(&j->hands->way, SL_PATIENCE_ANSWER); /* as when it was loaded */
    if (rc == SL_OK)
        rc = read_all(j, chosen, voice, same, err);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    free(chosen);
    return rc;
}
