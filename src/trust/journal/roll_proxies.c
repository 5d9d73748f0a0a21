/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Links the sessions of a roll of proxy clips in a home that cannot unlock its locker (BODY-26).
 * Such a roll grows over several runs, and only the encrypted parts name the previous part.
 * However, each run ends with a verdict that names the roll and counts its parts and packs so far.
 */
#include <string.h>

#include "journal/internal.h"

/* The size of a roll at the end of a run that did not finish it. */
struct roll_progress {
    /* The sort key is compared with memcmp(), so it must have no padding. */
    struct {
        uint8_t author[SL_SIGN_PUBLIC_BYTES];
        struct sl_id roll;
        uint64_t parts, packs;
    } key;
    uint32_t session;
};

static int compare_roll_progress(const void *a, const void *b, void *unused)
{
    const struct roll_progress *x = a, *y = b;

    (void)unused;
    return memcmp(&x->key, &y->key, sizeof x->key);
}

static struct roll_progress roll_progress_from_verdict(const struct sl_journal *j,
                                                       const struct verdict *v)
{
    struct roll_progress p = {
        .key = { .roll = v->body.roll, .parts = v->body.parts, .packs = v->body.packs },
        .session = v->entry.session
    };

    memcpy(p.key.author, sl_journal_session_at(j, p.session).summary.author, sizeof p.key.author);
    return p;
}

/* A verdict on proxy clips never has the flag that nothing on the card was left out. */
static bool may_be_proxy_clip_verdict(const struct verdict *v, bool revoked)
{
    return (v->body.flags & SL_VERDICT_NOTHING_SKIPPED) == 0 &&
           (revoked || v->entry.trust == SL_TRUST_YES);
}

/* Returns the roll's size before this run, by subtracting the parts and packs that the run wrote.
 * An interrupted run has several sessions, and `session` in the result is the first of them. */
static struct roll_progress roll_size_before_offload_run(const struct sl_journal *j,
                                                         struct roll_progress p, bool revoked)
{
    uint64_t below = UINT64_MAX;
    struct sl_journal_entry e;

    for (size_t at = p.session, steps = 0; at < j->session_count && steps < j->session_count;
         at = sl_journal_find_session_resumed_by(j, at), steps++) {
        for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, at);
             sl_journal_walk_next(&w, &e);) {
            if (e.number >= below || e.readable || !sl_journal_is_usable_part(&e, revoked))
                continue;
            p.key.parts--;
            p.key.packs -= e.pack_count;
        }
        below = sl_journal_session_at(j, at).resumed.entries;
        p.session = (uint32_t)at;
    }
    return p;
}

static sl_rc list_unfinished_proxy_rolls(const struct sl_journal *j, bool revoked,
                                         struct sl_table *ret, struct sl_err *err)
{
    struct verdict v;

    for (size_t i = 0; i < j->tables->verdicts.count; i++) {
        sl_table_get(&j->tables->verdicts, i, &v);
        if (!may_be_proxy_clip_verdict(&v, revoked) || (v.body.flags & SL_VERDICT_COMPLETE) != 0)
            continue;
        const struct roll_progress p = roll_progress_from_verdict(j, &v);
        SL_TRY(sl_table_add(ret, &p, err));
    }
    return sl_table_sort(ret, compare_roll_progress, NULL, err);
}

sl_rc sl_journal_link_proxy_sessions(const struct sl_journal *j, bool revoked, struct sl_table *ret,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(table) unfinished = sl_table_new(j->pager, sizeof(struct roll_progress));
    struct roll_progress earlier;
    struct verdict v;

    SL_TRY(sl_table_grow_to_row_count(ret, j->session_count, err));
    SL_TRY(list_unfinished_proxy_rolls(j, revoked, &unfinished, err));
    for (size_t i = 0; unfinished.count > 0 && i < j->tables->verdicts.count; i++) {
        sl_table_get(&j->tables->verdicts, i, &v);
        if (!may_be_proxy_clip_verdict(&v, revoked))
            continue;
        const struct roll_progress start =
            roll_size_before_offload_run(j, roll_progress_from_verdict(j, &v), revoked);
        const size_t at = sl_table_lower_bound(&unfinished, &start, compare_roll_progress, NULL);
        if (start.key.parts >= v.body.parts || at == unfinished.count)
            continue;
        sl_table_get(&unfinished, at, &earlier);
        if (compare_roll_progress(&earlier, &start, NULL) == 0)
            sl_table_set_number(ret, start.session, earlier.session + 1);
    }
    return sl_journal_io_status(j, err);
}
