/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the number by which users refer to a roll (SESSION-7), and finds a roll by its number.
 * An interrupted roll spans several sessions, and takes its number from the first.
 */
#include <string.h>

#include "journal/internal.h"

void sl_journal_roll_number(const struct sl_journal *j, size_t session,
                            char ret[SL_ROLL_NUMBER_TEXT])
{
    size_t previous = sl_journal_find_session_resumed_by(j, session), steps = 0;

    /* The steps are limited, because a stolen key can link sessions in a cycle. */
    while (previous < j->session_count && steps++ < j->session_count) {
        session = previous;
        previous = sl_journal_find_session_resumed_by(j, session);
    }
    const struct sl_journal_session s = sl_journal_session_at(j, session);
    /* The roll's first session may be only at unreachable keepers. Its key is enough, and the
     * resuming session records that key. */
    bool is_first =
        !s.resumes || sl_journal_session_by_key(j, s.resumed.session) < j->session_count;
    sl_session_roll_number(is_first ? s.summary.session : s.resumed.session, ret);
}

bool sl_journal_same_roll_name(const struct sl_roll *a, const struct sl_roll *b)
{
    size_t len = strcspn(a->name, "~");

    return a->locker == b->locker && strcspn(b->name, "~") == len &&
           memcmp(a->name, b->name, len) == 0;
}

unsigned sl_journal_find_rolls_by_number(const struct sl_journal *j, const char *typed,
                                         struct sl_roll ret[2])
{
    char number[SL_ROLL_NUMBER_TEXT];
    unsigned found = 0;

    if (!sl_session_parse_roll_number(typed, number))
        return 0;
    for (size_t i = 0; i < sl_journal_total_roll_count(j) && found < 2; i++) {
        const struct sl_roll r = sl_journal_roll_at(j, i);
        if (strcmp(r.number, number) == 0 &&
            (found == 0 || !sl_journal_same_roll_name(&r, &ret[0])))
            ret[found++] = r;
    }
    return found;
}
