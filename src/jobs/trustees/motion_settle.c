/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a new administrator take over from the previous ones. Their keys are revoked. Their changes
 * to people, kits and keepers remain valid, except those that the new administrator cancels. This
 * shuts out a thief who has a previous administrator's home, and cancels the thief's changes
 * (ORDER-5).
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/setup.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "members/identity.h"
#include "members/revoke.h"

/* a session in which a previous administrator changed people, kits, keepers or lockers */
struct admin_session {
    const struct sl_journal_entry *first; /* the first such change in the session */
    int64_t seen_since; /* when somebody else first saw the session; INT64_MAX if nobody has */
};

struct takeover {
    struct sl *sl;
    const struct sl_order_settle *job;
    struct sl_production prod;
    struct sl_journal *journal;
    uint8_t old_admins[SL_ADMINS_MAX][SL_SIGN_PUBLIC_BYTES];
    size_t old_count;
    bool is_appointed; /* a passed motion appoints this person as administrator */
    struct admin_session *sessions;
    size_t session_count, session_capacity;
};

static void takeover_clear(struct takeover *takeover)
{
    free(takeover->sessions);
    sl_journal_free(takeover->journal);
    sl_production_clear(&takeover->prod);
}
#define AUTO_TAKEOVER __attribute__((cleanup(takeover_clear))) struct takeover

/* ---- the administrators to be revoked ---- */

static bool is_replaced_admin(const struct takeover *takeover,
                              const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < takeover->old_count; i++)
        if (sl_constant_time_equal(takeover->old_admins[i], key, SL_SIGN_PUBLIC_BYTES))
            return true;
    return false;
}

static sl_rc collect_replaced_admins(void *ctx, const struct sl_journal_motion *motion,
                                     struct sl_err *err)
{
    const struct sl_motion_text *parsed = &motion->parsed;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    struct takeover *takeover = ctx;

    (void)err;
    sl_sign_get_public_key(&takeover->prod.vault->sign_key, own_key);
    if (!motion->passed || parsed->replaces_trustees ||
        !sl_constant_time_equal(parsed->new_admin.key, own_key, sizeof own_key))
        return SL_OK;
    takeover->is_appointed = true;
    for (size_t k = 0; k < parsed->admin_count; k++) {
        const uint8_t *key = parsed->admins[k].key;
        if (sl_journal_role_of(takeover->journal, key, alias) == SL_ROLE_ADMIN &&
            !sl_journal_is_former_admin(takeover->journal, key) &&
            !is_replaced_admin(takeover, key) && takeover->old_count < SL_ADMINS_MAX)
            memcpy(takeover->old_admins[takeover->old_count++], key,
                   sizeof takeover->old_admins[0]);
    }
    return SL_OK;
}

/* Finds the administrators whom this person was appointed to replace, and whose keys are not
 * revoked yet. */
static sl_rc find_replaced_admins(struct takeover *takeover, struct sl_err *err)
{
    SL_TRY(sl_motions_each_newest_first(takeover->journal, collect_replaced_admins, takeover, err));
    return takeover->is_appointed
               ? SL_OK
               : sl_fail(err, SL_E_REFUSED,
                         _("the trustees have not appointed you to replace an administrator\n"
                           "  see: safelight motion"));
}

/* ---- the previous administrators' changes ---- */

/* An administrator's revocation of their own predecessor is permanent, so it is not offered for
 * cancelling. */
static bool is_cancellable_change(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    char alias[SL_ALIAS_MAX + 1];

    if (e->trust != SL_TRUST_YES)
        return false;
    if (e->kind == SL_ENTRY_REVOKED)
        return sl_journal_role_of(j, e->fields->subject_key, alias) != SL_ROLE_ADMIN;
    return e->kind == SL_ENTRY_AUTHOR || e->kind == SL_ENTRY_TRUSTED ||
           e->kind == SL_ENTRY_DECISION || e->kind == SL_ENTRY_KEEPER ||
           e->kind == SL_ENTRY_MOVED || e->kind == SL_ENTRY_LOCKER || e->kind == SL_ENTRY_NEXT_SET;
}

/* Adds the entry's session to the list, or updates it, so that each session records its earliest
 * change. */
static sl_rc note_earliest_change_in_session(struct takeover *takeover,
                                             const struct sl_journal_entry *e, int64_t seen_since,
                                             struct sl_err *err)
{
    void *array = takeover->sessions;

    for (size_t i = 0; i < takeover->session_count; i++) {
        if (takeover->sessions[i].first->session != e->session)
            continue;
        takeover->sessions[i].first =
            e->number < takeover->sessions[i].first->number ? e : takeover->sessions[i].first;
        return SL_OK;
    }
    SL_TRY(sl_array_grow(&array, takeover->session_count, &takeover->session_capacity,
                         sizeof *takeover->sessions, err));
    takeover->sessions = array;
    takeover->sessions[takeover->session_count++] =
        (struct admin_session){ .first = e, .seen_since = seen_since };
    return SL_OK;
}

/* The production's setup, with its first people, cannot be cancelled. */
static bool is_setup_session(const struct sl_journal *j, size_t session)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);)
        if (e.is_setup)
            return true;
    return false;
}

/* Sessions that others saw last, or never, come first, because they are the likeliest to be a
 * thief's. */
static int compare_last_seen_session_first(const void *a, const void *b)
{
    const struct admin_session *x = a, *y = b;

    if (x->seen_since != y->seen_since)
        return x->seen_since > y->seen_since ? -1 : 1;
    if (x->first->claimed_time != y->first->claimed_time)
        return x->first->claimed_time > y->first->claimed_time ? -1 : 1;
    return (int)(y->first->session > x->first->session) * 2 - 1;
}

static sl_rc find_cancellable_admin_sessions(struct takeover *takeover, struct sl_err *err)
{
    const struct sl_journal *j = takeover->journal;
    SL_AUTO_CLEAR(table) seen_since = { 0 };

    SL_TRY(sl_journal_first_seen_times(j, &seen_since, err));
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (is_cancellable_change(j, e) && is_replaced_admin(takeover, e->fields->author.key) &&
            !is_setup_session(j, e->session))
            SL_TRY(note_earliest_change_in_session(
                takeover, e, sl_journal_first_seen_time_of(&seen_since, e->session), err));
    }
    if (takeover->session_count > 0)
        qsort(takeover->sessions, takeover->session_count, sizeof *takeover->sessions,
              compare_last_seen_session_first);
    return sl_journal_io_status(j, err);
}

/* ---- describing the changes ---- */

struct description {
    struct sl_order_run run;
    struct sl_buf *meanings; /* a struct sl_meaning for each line of run.text */
};

SL_PRINTF(4, 5)
static sl_rc append_line(struct description *shown, struct sl_err *err, const struct sl_tag *tag,
                         const char *fmt, ...)
{
    const struct sl_meaning meaning = sl_meaning_of(tag);
    const size_t used = strlen(shown->run.text);
    va_list args;

    if (used + 1 == sizeof shown->run.text)
        return SL_OK;
    va_start(args, fmt);
    (void)vsnprintf(shown->run.text + used, sizeof shown->run.text - used, fmt, args);
    va_end(args);
    return sl_buf_put(shown->meanings,
                      (struct sl_view){ (const uint8_t *)&meaning, sizeof meaning }, err);
}

static sl_rc describe_trust_change(const struct takeover *takeover, struct sl_view journal_body,
                                   struct description *shown, uint32_t kind, struct sl_err *err)
{
    /* The body has about 56 KiB, which is too large for the stack. */
    struct sl_revocation_body *body = calloc(1, sizeof *body);
    char alias[SL_ALIAS_MAX + 1] = "?";
    bool is_revocation = kind == SL_ENTRY_REVOKED;

    SL_TRY(sl_check_alloc(body, err));
    if ((is_revocation ? sl_revocation_body_read : sl_trusted_body_read)(journal_body, body,
                                                                         NULL) == SL_OK)
        (void)sl_journal_role_of(takeover->journal, body->key, alias);
    free(body);
    if (is_revocation)
        return append_line(shown, err, SL_TAG("change-revokes", .name = alias),
                           _("revokes the key of '%s'\n"), alias);
    return append_line(shown, err, SL_TAG("change-trusts-roll", .name = alias),
                       _("marks a roll by the revoked key '%s' as trusted\n"), alias);
}

static sl_rc describe_change(const struct takeover *takeover, const struct sl_journal_entry *e,
                             struct description *shown, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) journal_body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_keeper_body keeper = { 0 };
    struct sl_author_body author = { 0 };
    struct sl_printable_name name;

    SL_TRY(sl_journal_read_journal_body(takeover->journal, e, &journal_body, err));
    const struct sl_view body = sl_buf_view(&journal_body);
    switch (e->kind) {
    case SL_ENTRY_AUTHOR:
        SL_TRY(sl_author_body_read(body, &author, err));
        name = sl_printable(author.alias);
        if (author.role == SL_ROLE_CAPTURE)
            return append_line(shown, err, SL_TAG("change-adds-kit", .name = name.text),
                               _("adds the kit '%s'\n"), name.text);
        return append_line(shown, err, SL_TAG("change-adds-member", .name = name.text),
                           _("adds the member '%s'\n"), name.text);
    case SL_ENTRY_KEEPER:
        if (sl_keeper_body_read(body, &keeper, NULL) != SL_OK)
            return SL_OK;
        name = sl_printable(keeper.keeper.alias);
        return append_line(shown, err, SL_TAG("change-adds-keeper", .keeper = name.text),
                           _("adds the keeper '%s'\n"), name.text);
    case SL_ENTRY_MOVED:
        if (sl_keeper_moved_body_read(body, &keeper, NULL) != SL_OK)
            return SL_OK;
        name = sl_printable(keeper.keeper.alias);
        return append_line(shown, err, SL_TAG("change-moves-keeper", .keeper = name.text),
                           _("changes the location of the keeper '%s'\n"), name.text);
    case SL_ENTRY_DECISION:
        if (e->fields->decision == SL_DECISION_ACCEPT)
            return append_line(shown, err, SL_TAG("change-accepts-withdrawal"),
                               _("accepts a withdrawal of consent by a revoked or unknown key\n"));
        return append_line(
            shown, err, SL_TAG("change-rejects"),
            _("rejects rolls or withdrawals of consent by a revoked or unknown key\n"));
    case SL_ENTRY_NEXT_SET:
        return append_line(shown, err, SL_TAG("change-closes-set"), _("closes a set of disks\n"));
    case SL_ENTRY_LOCKER:
        return append_line(shown, err, SL_TAG("change-adds-locker"), _("creates a locker\n"));
    default: return describe_trust_change(takeover, body, shown, e->kind, err);
    }
}

/* Returns the next cancellable change after `e` in the same session, or NULL. */
static const struct sl_journal_entry *next_change_in_session(const struct sl_journal *j,
                                                             const struct sl_journal_entry *e)
{
    const struct sl_journal_entry *next = NULL;

    for (const struct sl_journal_entry *other = j->control.at;
         other < j->control.at + j->control.count; other++)
        if (other->session == e->session && other->number > e->number &&
            is_cancellable_change(j, other) && (next == NULL || other->number < next->number))
            next = other;
    return next;
}

static sl_rc report_old_admin_changes(const struct takeover *takeover, struct sl_err *err)
{
    for (size_t i = 0; i < takeover->session_count && takeover->job->each != NULL; i++) {
        const struct sl_journal_entry *e = takeover->sessions[i].first;
        SL_AUTO_CLEAR(buf) meanings = sl_buf_upto(SIZE_MAX);
        struct description shown = { { .claimed = e->claimed_time,
                                       .unseen = takeover->sessions[i].seen_since == INT64_MAX },
                                     &meanings };
        (void)snprintf(shown.run.who, sizeof shown.run.who, "%s", e->fields->author.alias);
        for (; e != NULL; e = next_change_in_session(takeover->journal, e))
            SL_TRY(describe_change(takeover, e, &shown, err));
        SL_TRY(sl_journal_io_status(takeover->journal, err));
        shown.run.meanings = (const struct sl_meaning *)meanings.at;
        SL_TRY(takeover->job->each(takeover->job->who, &shown.run, err));
    }
    return SL_OK;
}

/* ---- revoking the keys ---- */

/* The first `cancel_count` sessions are cancelled: in each, the first change and all later entries
 * become untrusted. */
static sl_rc revoke_replaced_admins(struct takeover *takeover, unsigned cancel_count,
                                    struct sl_err *err)
{
    struct sl_journal *j = takeover->journal;
    const struct sl_revoke_limits limits = { calloc(cancel_count + 1, sizeof *limits.at),
                                             cancel_count };
    sl_rc rc = sl_check_alloc(limits.at, err);

    for (size_t i = 0; rc == SL_OK && i < cancel_count; i++)
        limits.at[i] = (struct sl_revoke_limit){ takeover->sessions[i].first->session,
                                                 takeover->sessions[i].first->number };
    for (size_t i = 0; rc == SL_OK && i < takeover->old_count; i++) {
        struct sl_kit_revoked result = { 0 };
        rc = sl_revoke_key(takeover->sl, &takeover->prod, j, takeover->old_admins[i], &limits,
                           &result, err);
    }
    free(limits.at);
    return rc;
}

/* Implements `motion settle`: revokes the previous administrators, and cancels the chosen
 * changes. */
sl_rc sl_order_settle(struct sl *sl, const struct sl_order_settle *job,
                      struct sl_order_settled *ret, struct sl_err *err)
{
    AUTO_TAKEOVER takeover = { .sl = sl, .job = job };
    unsigned cancel_count = job->undone;

    *ret = (struct sl_order_settled){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &takeover.prod, err));
    SL_TRY(sl_production_load_journal(sl, &takeover.prod, true, &takeover.journal, err));
    SL_TRY(find_replaced_admins(&takeover, err));
    SL_TRY(find_cancellable_admin_sessions(&takeover, err));
    SL_TRY(report_old_admin_changes(&takeover, err));
    ret->runs = (unsigned)takeover.session_count;
    if (takeover.old_count == 0 || job->dry_run)
        return SL_OK;
    if (job->choose != NULL && takeover.session_count > 0)
        SL_TRY(job->choose(job->who, ret->runs, &cancel_count, err));
    if (cancel_count > takeover.session_count)
        return sl_fail(err, SL_E_USAGE,
                       _("the list of the previous administrator's changes has only %zu items to "
                         "cancel: give a number no larger than that"),
                       takeover.session_count);
    SL_TRY(revoke_replaced_admins(&takeover, cancel_count, err));
    ret->undone = cancel_count;
    ret->makers = (unsigned)takeover.old_count;
    return SL_OK;
}
