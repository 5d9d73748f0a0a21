/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts missing entries: those that no keeper returns, although trusted authors, this home's own
 * record or the hash chains show that they exist. It also reports entries that an author saw with
 * different content. That proves nobody guilty, because there is no way to know which side is
 * lying.
 */
#include <stdio.h>

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"

/* ---- who says so, in words ---- */

#define WHO_ROOM 96u

static const char *who_saw(const struct sl_journal *j, size_t by, char ret[WHO_ROOM])
{
    char plain[SL_PLAIN_BYTES(SL_ALIAS_MAX)];

    if (by == BY_HOME) {
        (void)snprintf(ret, WHO_ROOM, "%s", _("this key folder"));
        return ret;
    }
    const char *alias = sl_session_at(j, by).author;
    struct sl_view name = sl_view_of(alias);
    (void)snprintf(ret, WHO_ROOM, "'%.90s'", sl_plain(name, plain, sizeof plain));
    return ret;
}

/* Whose session it is, where that is known. */
static const char *whose(const struct sl_journal *j, size_t session, char ret[WHO_ROOM])
{
    if (session < j->session_count && sl_session_at(j, session).author[0] != '\0')
        return who_saw(j, session, ret);
    (void)snprintf(ret, WHO_ROOM, "%s", _("an unknown author"));
    return ret;
}

static void say_disagreement(struct sl_journal *j, size_t session, uint64_t number, size_t by)
{
    char who[WHO_ROOM], author[WHO_ROOM];

    if (j->disagreements++ > 0)
        return;
    (void)snprintf(j->disagreement_text, sizeof j->disagreement_text,
                   _("%s saw a different version of journal entry %llu by %s than the keepers now "
                     "return: one of the two may be forged"),
                   who_saw(j, by, who), (unsigned long long)number, whose(j, session, author));
}

static void say_missing(struct sl_journal *j, size_t session, uint64_t entries, size_t by)
{
    char who[WHO_ROOM], author[WHO_ROOM];
    uint64_t number = 0;

    if (j->missing_text[0] != '\0')
        return;
    if (session == j->session_count) {
        (void)snprintf(
            j->missing_text, sizeof j->missing_text,
            _("%s saw journal entries that no keeper returns: part of the journal is missing"),
            who_saw(j, by, who));
        return;
    }
    while (number < entries && sl_journal_find(j, session, number) < j->entry_count)
        number++;
    if (by == session) /* the chain itself */
        (void)snprintf(j->missing_text, sizeof j->missing_text,
                       _("journal entry %llu by %s is missing, although later entries exist"),
                       (unsigned long long)number, whose(j, session, author));
    else
        (void)snprintf(j->missing_text, sizeof j->missing_text,
                       _("journal entry %llu by %s is missing, although %s saw it"),
                       (unsigned long long)number, whose(j, session, author), who_saw(j, by, who));
}

/* ---- naming ---- */

/* Of some entries this home knows no more than that they were listed. */
static sl_rc compare(struct sl_journal *j, size_t session, const struct sl_head *head, size_t by,
                     struct sl_err *err)
{
    bool listed = by == BY_HOME && sl_all_zero((struct sl_view){ head->hash, sizeof head->hash });
    size_t held = sl_journal_find(j, session, head->number - 1);
    bool same = false;

    if (listed || held == j->entry_count || sl_entry_at(j, held).unread)
        return SL_OK;
    SL_TRY(sl_journal_has_hash(j, held, head->hash, &same, err));
    if (!same)
        say_disagreement(j, session, head->number - 1, by);
    return SL_OK;
}

/* So many entries its own chain has to have. A session that nobody vouches for, or that contradicts
 * itself, has to have nothing; nor has what came after its key was taken back. */
static uint64_t chain_of(const struct sl_journal *j, size_t session)
{
    const struct sl_journal_session s = sl_session_at(j, session);

    return s.believed && s.newest != SIZE_MAX ? sl_entry_at(j, s.newest).number + 1 : 0;
}

sl_rc sl_journal_name(struct sl_journal *j, const struct sl_head *head, size_t by,
                      struct sl_err *err)
{
    const struct named new = { *head, by };

    size_t session = sl_journal_session(j, head->session);
    if (session < j->session_count) {
        SL_TRY(compare(j, session, head, by, err));
        if (head->number <= chain_of(j, session)) /* nearly all: it says nothing new */
            return SL_OK;
    }
    return sl_table_add(&j->told->named, &new, err);
}

static int by_session(const void *a, const void *b, void *nobody)
{
    (void)nobody;
    return memcmp(((const struct named *)a)->head.session, ((const struct named *)b)->head.session,
                  SL_SESSION_BYTES);
}

/* Of each session, who saw most first. */
static int by_most_seen(const void *a, const void *b, void *nobody)
{
    const struct named *x = a, *y = b;
    int order = by_session(a, b, nobody);

    if (order == 0 && x->head.number != y->head.number)
        order = x->head.number > y->head.number ? -1 : 1;
    if (order == 0 && x->by != y->by)
        order = x->by < y->by ? -1 : 1;
    return order;
}

/* ---- counting ---- */

struct session_count {
    uint64_t entries; /* that there are */
    size_t by;        /* session that says so, its own where the chain does */
};

static void add_missing(struct sl_journal *j, uint64_t more)
{
    if (__builtin_add_overflow(j->missing, more, &j->missing))
        j->missing = UINT64_MAX;
}

/* What others have seen of one session. */
static void count_named(struct sl_journal *j, const struct named *n, struct sl_table *counts)
{
    const size_t session = sl_journal_session(j, n->head.session);
    struct session_count c;

    if (session == j->session_count && sl_journal_is_put_off(j, n->head.session))
        return;
    if (session == j->session_count) {
        add_missing(j, n->head.number);
        say_missing(j, session, n->head.number, n->by);
        return;
    }
    sl_table_get(counts, session, &c);
    if (!sl_session_at(j, session).left_out && n->head.number > c.entries)
        sl_table_set(counts, session, &(struct session_count){ n->head.number, n->by });
}

sl_rc sl_journal_count_missing(struct sl_journal *j, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) counts = sl_table_new(j->pager, sizeof(struct session_count));
    struct sl_table *named = &j->told->named;

    j->missing = 0;
    j->missing_text[0] = '\0';
    for (size_t i = 0; i < j->session_count; i++)
        SL_TRY(sl_table_add(&counts, &(struct session_count){ chain_of(j, i), i }, err));

    /* What others have seen. */
    SL_TRY(sl_table_sort(named, by_most_seen, NULL, err));
    sl_table_each_once(named, by_session, NULL);
    for (size_t i = 0; i < named->count; i++) {
        struct named n;
        sl_table_get(named, i, &n);
        count_named(j, &n, &counts);
    }

    /* And what keepers give. */
    for (size_t i = 0, next = 0; i < j->session_count; i++) {
        struct session_count c;
        uint64_t held = 0;
        sl_table_get(&counts, i, &c);
        for (; next < j->entry_count; next++) {
            const struct of_session which = sl_journal_sorted(j, next);
            if (which.session != i)
                break;
            held += which.number < c.entries ? 1 : 0;
        }
        if (held >= c.entries)
            continue;
        add_missing(j, c.entries - held);
        say_missing(j, i, c.entries, c.by);
    }
    return sl_journal_sound(j, err);
}
