/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the number by which users refer to a roll (SESSION-7), and finds a roll by its number.
 * An interrupted roll spans several sessions, and takes its number from the first.
 */
#include <string.h>

#include "journal/internal.h"

void sl_journal_number(const struct sl_journal *j, size_t session, char ret[SL_ROLL_NUMBER_TEXT])
{
    size_t before = sl_journal_session_before(j, session), steps = 0;

    while (before < j->session_count && steps++ < j->session_count) { /* a thief's may be a ring */
        session = before;
        before = sl_journal_session_before(j, session);
    }
    const struct sl_journal_session s = sl_session_at(j, session);
    /* The first may be where nobody answers now: this one has its key. */
    bool known = !s.goes_on || sl_journal_session(j, s.left.session) < j->session_count;
    sl_roll_number(known ? s.explained.session : s.left.session, ret);
}

bool sl_journal_one_name(const struct sl_roll *a, const struct sl_roll *b)
{
    size_t len = strcspn(a->name, "~");

    return a->locker == b->locker && strcspn(b->name, "~") == len &&
           memcmp(a->name, b->name, len) == 0;
}

unsigned sl_journal_numbered(const struct sl_journal *j, const char *typed, struct sl_roll ret[2])
{
    char number[SL_ROLL_NUMBER_TEXT];
    unsigned found = 0;

    if (!sl_roll_number_read(typed, number))
        return 0;
    for (size_t i = 0; i < sl_journal_all_rolls(j) && found < 2; i++) {
        const struct sl_roll r = sl_roll_at(j, i);
        if (strcmp(r.number, number) == 0 && (found == 0 || !sl_journal_one_name(&r, &ret[0])))
            ret[found++] = r;
    }
    return found;
}
