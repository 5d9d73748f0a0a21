/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The number by which people speak of a roll (SESSION-7), and the roll that they mean by one. A
 * roll that was interrupted stands in several sessions: all of them lead to the first.
 */
#include <string.h>

#include "journal/inside.h"

void sl_journal_number(const struct sl_journal *j, size_t session, char ret[SL_ROLL_NUMBER_TEXT])
{
    size_t before = sl_journal_session_before(j, session), steps = 0;

    while (before < j->session_count && steps++ < j->session_count) { /* a thief's may be a ring */
        session = before;
        before = sl_journal_session_before(j, session);
    }
    const struct sl_journal_session *s = &j->sessions[session];
    /* The first may be where nobody answers now: this one has its key. */
    bool known = s->left == NULL || sl_journal_session(j, s->left->session) < j->session_count;
    sl_roll_number(known ? s->explained.session : s->left->session, ret);
}

bool sl_journal_one_name(const struct sl_roll *a, const struct sl_roll *b)
{
    size_t len = strcspn(a->name, "~");

    return a->locker == b->locker && strcspn(b->name, "~") == len &&
           memcmp(a->name, b->name, len) == 0;
}

struct meant { /* rolls that go by one number */
    const char *number;
    const struct sl_roll *one, *other;
};

static void look(const struct sl_roll *rolls, size_t count, struct meant *m)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(rolls[i].number, m->number) != 0)
            continue;
        if (m->one == NULL)
            m->one = &rolls[i];
        else if (m->other == NULL && !sl_journal_one_name(&rolls[i], m->one))
            m->other = &rolls[i];
    }
}

const struct sl_roll *sl_journal_numbered(const struct sl_journal *j, const char *typed,
                                          const struct sl_roll **other)
{
    char number[SL_ROLL_NUMBER_TEXT];
    struct meant m = { .number = number };

    if (sl_roll_number_read(typed, number)) {
        look(j->rolls, j->roll_count, &m);
        look(j->shut, j->shut_count, &m);
        look(j->revoked, j->revoked_count, &m);
    }
    *other = m.other;
    return m.one;
}
