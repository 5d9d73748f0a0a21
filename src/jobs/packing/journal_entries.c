/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the entries that must go abroad first, and those that each roll needs there. A session
 * always goes from its first entry on: its bundle is there, and a gap would look like a loss.
 */
#include "packing/journal_entries.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "journal/entry_copy.h"

#define WHOLE_SESSION UINT64_MAX
/* Some cameras give every card one name. Later rolls than this do not bring their namesakes. */
#define NAMESAKES_MAX 16u

struct session_progress {
    size_t roll;        /* the roll that needed the session last */
    uint64_t of_roll;   /* the entries below this number were described for that roll */
    uint64_t described; /* the entries below this number were described for any use */
};

struct describer {
    struct sl_journal *journal;
    sl_source_entry_fn *each;
    void *ctx;
    struct sl_source_entry entry;      /* `use` and `roll` apply to all that is described next */
    struct session_progress *sessions; /* by index in the journal */
};

/* Another session block can enclose the same entry (SESSION-8), so the id covers the block too. */
static sl_rc describe_copies(struct describer *d, const struct sl_journal_entry *e,
                             struct sl_err *err)
{
    struct sl_journal *j = d->journal;
    const struct sl_journal_session session = sl_journal_session_at(j, e->session);
    uint8_t hashes[2 * SL_SHA256_BYTES], id[SL_SHA256_BYTES];

    memcpy(hashes, session.block_hash, SL_SHA256_BYTES);
    SL_TRY(sl_journal_entry_hash(j, e, hashes + SL_SHA256_BYTES, err));
    sl_sha256_of((struct sl_view){ hashes, sizeof hashes }, id);
    memcpy(d->entry.id.bytes, id, sizeof d->entry.id.bytes);
    for (size_t i = 0; i < j->keeper_count; i++) {
        d->entry.keeper = j->vault->keepers[i].id;
        if (j->keepers[i].unreachable) {
            /* An earlier run may have recorded the entry as sent under this keeper's name. */
            struct sl_object first_attempt;
            sl_object_derive_name_wrapped(&session.name_key, SL_OBJECT_ENTRY, &d->entry.keeper,
                                          e->number, 0, 0, &first_attempt);
            memcpy(d->entry.name, first_attempt.name, SL_NAME_BYTES);
        } else if (!sl_entry_copy_find_name(j, i, e, d->entry.name)) {
            continue;
        }
        SL_TRY(d->each(d->ctx, &d->entry, err));
    }
    return SL_OK;
}

/* Describes the session's entries whose numbers are at least `from`, and below `end`. */
static sl_rc describe_range(struct describer *d, size_t session, uint64_t from, uint64_t end,
                            struct sl_err *err)
{
    struct sl_journal_walk walk = sl_journal_begin_session_walk(d->journal, session);
    struct sl_journal_entry e;

    if (end > d->sessions[session].described)
        d->sessions[session].described = end;
    while (from < end && sl_journal_walk_next(&walk, &e) && e.number < end)
        if (e.number >= from && !e.unread)
            SL_TRY(describe_copies(d, &e, err));
    return SL_OK;
}

/* ---- urgent entries ---- */

/* Without the locker's key, a withdrawal of consent looks like any testimony. But a kit cannot
 * write one. */
static bool is_session_urgent(const struct sl_journal *j, size_t session)
{
    struct sl_journal_walk walk = sl_journal_begin_session_walk(j, session);
    const sl_kind_set routine = SL_KINDS_MANY & ~SL_KIND(TESTIMONY);
    struct sl_journal_entry e;

    if (sl_journal_session_at(j, session).role == SL_ROLE_CAPTURE)
        return false;
    while (sl_journal_walk_next(&walk, &e))
        if ((e.trust == SL_TRUST_YES || e.decision == SL_ACCEPTED) &&
            e.kind <= SL_ENTRY_KIND_LAST && (routine >> e.kind & 1) == 0)
            return true;
    return false;
}

/* ---- the entries of one roll ---- */

/* Adds a session's entries below `end`, and the sessions that it resumes: the first of these gives
 * the roll its number (SESSION-7). */
static sl_rc add_session(struct describer *d, size_t session, uint64_t end, struct sl_err *err)
{
    while (session < d->journal->session_count) {
        struct session_progress *progress = &d->sessions[session];
        const uint64_t from = progress->roll == d->entry.roll ? progress->of_roll : 0;
        if (from >= end)
            break;
        progress->roll = d->entry.roll;
        progress->of_roll = end;
        SL_TRY(describe_range(d, session, from, end, err));
        session = sl_journal_find_session_resumed_by(d->journal, session);
        end = WHOLE_SESSION;
    }
    return SL_OK;
}

static sl_rc add_session_of_part(void *describer, const struct sl_journal *,
                                 const struct sl_journal_entry *part, struct sl_err *err)
{
    return add_session(describer, part->session, WHOLE_SESSION, err);
}

/* Without the first part of A001, the roll A001~2 would be called A001 abroad. */
static sl_rc add_starts_of_namesakes(struct describer *d, const struct sl_roll *roll,
                                     struct sl_err *err)
{
    const char *suffix = roll->locker >= 0 ? strchr(roll->name, '~') : NULL;
    const uint64_t place = suffix != NULL ? sl_view_number(sl_view_of(suffix + 1)) : 1;

    for (unsigned i = 1; i < place && place <= NAMESAKES_MAX; i++) {
        char name[SL_ROLL_NAME_TEXT];
        struct sl_roll earlier;
        (void)snprintf(name, sizeof name, "%.*s~%u", (int)(suffix - roll->name), roll->name, i);
        if (!sl_journal_find_roll(d->journal, roll->locker, sl_view_of(name), &earlier))
            continue;
        const struct sl_journal_entry first = sl_journal_roll_part(d->journal, &earlier, 0);
        SL_TRY(add_session(d, first.session, first.number + 1, err));
    }
    return SL_OK;
}

/* The mark may be in the session of the roll's successor (MISREAD-2). */
static sl_rc add_misread_marks(struct describer *d, struct sl_err *err)
{
    for (size_t i = 0; i < d->journal->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(d->journal, i);
        if (e.kind == SL_ENTRY_MISREAD)
            SL_TRY(add_session(d, e.session, e.number + 1, err));
    }
    return SL_OK;
}

static sl_rc describe_roll(struct describer *d, const struct sl_roll *roll, struct sl_err *err)
{
    const struct sl_journal *j = d->journal;

    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        SL_TRY(add_session_of_part(d, j, &part, err));
        SL_TRY(sl_journal_each_referenced_part(j, &part, add_session_of_part, d, NULL, err));
    }
    if (roll->has_verdict)
        SL_TRY(add_session(d, sl_journal_entry_at(j, roll->verdict).session, WHOLE_SESSION, err));
    if (roll->misread)
        SL_TRY(add_misread_marks(d, err));
    return add_starts_of_namesakes(d, roll, err);
}

static sl_rc describe_journal(struct describer *d, const struct sl_table *rolls, struct sl_err *err)
{
    const struct sl_journal *j = d->journal;

    d->entry = (struct sl_source_entry){ .use = SL_SOURCE_ENTRY_URGENT };
    for (size_t i = 0; i < j->session_count; i++)
        if (is_session_urgent(j, i))
            SL_TRY(describe_range(d, i, 0, WHOLE_SESSION, err));
    for (size_t i = 0; i < rolls->count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, sl_table_get_number(rolls, i));
        d->entry = (struct sl_source_entry){ .use = SL_SOURCE_ENTRY_OF_ROLL, .roll = i };
        SL_TRY(describe_roll(d, &roll, err));
    }
    d->entry = (struct sl_source_entry){ .use = SL_SOURCE_ENTRY_OTHER };
    for (size_t i = 0; i < j->session_count; i++)
        SL_TRY(describe_range(d, i, d->sessions[i].described, WHOLE_SESSION, err));
    return SL_OK;
}

sl_rc sl_journal_entries_describe(struct sl_journal *j, const struct sl_table *rolls,
                                  sl_source_entry_fn *each, void *ctx, struct sl_err *err)
{
    struct describer d = { .journal = j, .each = each, .ctx = ctx };

    d.sessions = calloc(j->session_count + 1, sizeof *d.sessions);
    SL_TRY(sl_check_alloc(d.sessions, err));
    const sl_rc rc = describe_journal(&d, rolls, err);
    free(d.sessions);
    return sl_journal_final_status(j, rc, err);
}
