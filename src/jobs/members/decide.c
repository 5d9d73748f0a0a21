/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight confirm`: the administrator accepts or rejects work of a revoked or unknown key
 * (ARREST-2). A Yes lists its sessions as trusted, except for testimony entries: those
 * get a decision, which can never give consent.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keeper_changes/cancelled_keepers.h"
#include "members/decision_writer.h"
#include "members/revoke.h"
#include "members/work_journal.h"
#include "members/work_list.h"
#include "open_production/leave_notices.h"
#include "open_production/open.h"

struct decision_run {
    struct sl *sl;
    const struct sl_work_decide *job;
    struct sl_production prod;
    struct sl_journal *j;
    struct sl_key_work work;
    struct sl_decision_writer writer;
    struct sl_revocation_body *body;
    bool is_reply; /* one reply covers many rolls, so an incomplete one is only left out */
    bool writes;   /* false while the answers are only checked */
    uint64_t sessions;
    struct sl_err left_out;
    struct sl_err unreachable; /* set if `j` has only the remembered entries */
};

static void decision_run_clear(struct decision_run *run)
{
    free(run->body);
    sl_decision_writer_clear(&run->writer);
    sl_key_work_clear(&run->work);
    sl_journal_free(run->j);
    sl_production_clear(&run->prod);
}
#define AUTO_DECISION_RUN __attribute__((cleanup(decision_run_clear))) struct decision_run

/* ---- finding the work ---- */

static sl_rc check_id(const char *id, struct sl_err *err)
{
    const size_t len = strlen(id);

    if (len >= SL_DECISION_ID_DIGITS && len < SL_ENTRY_ID_TEXT &&
        strspn(id, "0123456789abcdef") == len)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' is not the id of a roll or other work: give %u or more characters, as "
                     "safelight confirm --verbose shows them"),
                   sl_printable(id).text, SL_DECISION_ID_DIGITS);
}

/* Sets found[i] to 1 + the index of the entry with ID number i. Several sessions can have the same
 * entry (SESSION-8); one that waits for an answer is preferred. */
static sl_rc match_ids(const struct decision_run *run, size_t *found, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    char text[SL_ENTRY_ID_TEXT] = "";

    for (size_t n = 0; n < run->j->entry_count; n++) {
        const struct sl_journal_entry e = sl_journal_entry_at(run->j, n);
        if (!sl_entry_kind_is_known(e.kind))
            continue;
        SL_TRY(sl_journal_entry_hash(run->j, &e, hash, err));
        sl_hex_encode((struct sl_view){ hash, sizeof hash }, text);
        for (size_t i = 0; i < run->job->id_count; i++)
            if (text[0] == run->job->ids[i][0] &&
                strncmp(text, run->job->ids[i], strlen(run->job->ids[i])) == 0 &&
                (found[i] == 0 || e.decision == SL_UNDECIDED))
                found[i] = n + 1;
    }
    return sl_journal_io_status(run->j, err);
}

static sl_rc fail_already_trusted(const struct sl_journal_entry *e, const char *id,
                                  struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("work-already-trusted"),
        e->decision == SL_ACCEPTED
            ? _("%s is already accepted, and a Yes is final\n"
                "  to change the consent for a testimony: safelight testimony sort ID")
            : _("there is nothing to decide: %s is already trusted"),
        id);
}

/* Work with a Yes is skipped, so that an interrupted command can be repeated. */
static sl_rc select_entries(const struct decision_run *run, const size_t *found,
                            struct sl_table *ret, struct sl_err *err)
{
    struct sl_err skipped = { 0 };

    for (size_t i = 0; i < run->job->id_count; i++) {
        const char *id = run->job->ids[i];
        bool repeated = false;
        if (found[i] == 0)
            return sl_fail_as(
                err, SL_E_MISSING, SL_TAG("work-not-found"),
                _("no reachable keeper has a roll with the id '%s', or other such work\n"
                  "  see: safelight confirm"),
                id);
        const struct sl_journal_entry e = sl_journal_entry_at(run->j, found[i] - 1);
        const bool has_yes = e.trust == SL_TRUST_YES || e.decision == SL_ACCEPTED;
        if (has_yes && run->job->decision != SL_DECISION_ACCEPT)
            return fail_already_trusted(&e, id, err);
        if (!has_yes && (e.decision == SL_NOTHING_TO_DECIDE || !sl_key_work_is_act(run->j, &e)))
            return sl_fail(err, SL_E_REFUSED,
                           _("there is nothing to decide: %s is invalid or has no effect, or its "
                             "author was not allowed to write it\n"
                             "  see: safelight entry list"),
                           id);
        for (size_t k = 0; k < i; k++)
            repeated |= found[k] == found[i];
        if (has_yes)
            (void)fail_already_trusted(&e, id, &skipped);
        else if (!repeated)
            SL_TRY(sl_table_add_number(ret, e.index, err));
    }
    if (skipped.rc != SL_OK && ret->count == 0)
        return sl_fail_from(err, skipped.rc, &skipped);
    if (skipped.rc != SL_OK)
        sl_warn(run->sl, SL_CAUSE(&skipped), "%s", skipped.text);
    return SL_OK;
}

static sl_rc find_work(struct decision_run *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) entries = sl_table_new_numbers(run->j->pager);
    size_t *found = calloc(run->job->id_count + 1, sizeof *found);

    SL_TRY(sl_check_alloc(found, err));
    sl_rc rc = match_ids(run, found, err);
    if (rc == SL_OK)
        rc = select_entries(run, found, &entries, err);
    free(found);
    SL_TRY(rc);
    return sl_key_work_list_by_entries(run->j, &entries, &run->work, err);
}

static sl_rc fail_not_stored(const struct sl_err *cause, struct sl_err *err)
{
    return sl_fail_as(err, cause->rc, SL_CAUSE(cause), _("your answer is not stored: %s"),
                      cause->text);
}

/* While no keeper answers, only a Yes to a keeper can be stored: at that keeper. */
static sl_rc find_remembered_keepers(struct decision_run *run, struct sl_err *err)
{
    if (run->job->decision == SL_DECISION_ACCEPT && find_work(run, NULL) == SL_OK) {
        const size_t count = run->work.count;
        sl_work_journal_keep_only_keepers(&run->work);
        if (run->work.count == count)
            return SL_OK;
    }
    return fail_not_stored(&run->unreachable, err);
}

/* A Yes in the spool would be final, and yet no command would send it to its cancelled server. */
static sl_rc require_reopened_keeper(struct decision_run *run, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err cause = { 0 };

    return sl_journal_load_control_entries(run->prod.home, run->prod.vault, SL_TIMEOUT_INTERACTIVE,
                                           &run->prod.reporter, &j, &cause) == SL_OK
               ? SL_OK
               : fail_not_stored(&cause, err);
}

static bool is_rejected_without_id(const struct decision_run *run, const struct sl_journal_entry *e)
{
    const struct sl_journal_session s = sl_journal_session_at(run->j, e->session);
    bool is_closed = run->job->decision == SL_DECISION_REJECT_UNKNOWN && s.role == 0;

    for (size_t i = 0; i < run->work.count; i++) {
        const struct sl_journal_entry *named = &run->work.items[i].last->entry;
        if (named->index == e->index)
            return false;
        is_closed = is_closed || sl_constant_time_equal(
                                     sl_journal_session_at(run->j, named->session).summary.author,
                                     s.summary.author, SL_SIGN_PUBLIC_BYTES);
    }
    return is_closed;
}

/* The work of a key that is about to be closed may include a real revocation (ARREST-5). */
static sl_rc list_also_rejected(struct decision_run *run, struct sl_work_list *ret,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(key_work) all = { 0 };
    size_t kept = 0;

    SL_TRY(sl_key_work_list_undecided(run->j, &all, err));
    for (size_t i = 0; i < all.count; i++)
        if (is_rejected_without_id(run, &all.items[i].last->entry))
            all.items[kept++] = all.items[i];
    all.count = kept;
    return sl_work_list_describe(run->j, &all, ret, err);
}

static sl_rc confirm_plan(struct decision_run *run, bool closes,
                          const struct sl_work_decided *found, struct sl_err *err)
{
    SL_AUTO_CLEAR(work_list) also_rejected = { 0 };
    struct sl_work_decided plan = *found;

    if (closes)
        SL_TRY(list_also_rejected(run, &also_rejected, err));
    plan.also_rejected = &also_rejected;
    return run->job->confirm(run->job->ctx, &plan, err);
}

/* ---- recording the answer ---- */

static sl_rc add_decision(struct decision_run *run, const struct sl_key_act *act,
                          struct sl_err *err)
{
    const struct sl_journal_session s = sl_journal_session_at(run->j, act->entry.session);

    return run->writes ? sl_decision_writer_add(&run->writer, run->job->decision, s.summary.author,
                                                act->fields.hash, err)
                       : SL_OK;
}

static sl_rc add_trusted_sessions(struct decision_run *run, struct sl_err *err)
{
    run->sessions += run->body->count;
    return run->writes
               ? sl_decision_writer_add_sessions(&run->writer, SL_ENTRY_TRUSTED, run->body, err)
               : SL_OK;
}

static sl_rc trust_roll(struct decision_run *run, const struct sl_journal_entry *last_part,
                        struct sl_err *err)
{
    struct sl_err cause = { 0 };
    const sl_rc rc = sl_journal_list_sessions_to_trust(run->j, last_part, run->body, &cause);

    if (rc == SL_OK)
        return add_trusted_sessions(run, err);
    if (!run->is_reply || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    run->left_out = cause;
    return SL_OK;
}

/* The trust ends before the next act, which the administrator was not shown. */
static sl_rc trust_session(struct decision_run *run, const struct sl_journal_entry *last,
                           struct sl_err *err)
{
    struct sl_journal_walk w = sl_journal_begin_session_walk(run->j, last->session);
    struct sl_journal_entry e;
    uint64_t entries = last->number + 1;

    while (sl_journal_walk_next(&w, &e))
        entries += e.number == entries && !sl_key_work_is_act(run->j, &e) ? 1 : 0;
    run->body->count = 0;
    memcpy(run->body->key, sl_journal_session_at(run->j, last->session).summary.author,
           sizeof run->body->key);
    SL_TRY(sl_journal_add_session_to_trust(run->j, last->session, entries, run->body, err));
    return add_trusted_sessions(run, err);
}

/* A testimony's files are in a roll of their own, which repair copies only once it is trusted. */
static sl_rc trust_attached_files(struct decision_run *run, const struct sl_key_act *file,
                                  struct sl_err *err)
{
    const struct sl_journal *j = run->j;
    const struct sl_journal_session s = sl_journal_session_at(j, file->entry.session);

    for (size_t i = sl_journal_trusted_roll_count(j); i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (!roll.complete || roll.locker < 0 || strcmp(roll.name, file->files_roll) != 0)
            continue;
        const struct sl_journal_entry last = sl_journal_roll_part(j, &roll, roll.part_count - 1);
        if (sl_constant_time_equal(sl_journal_session_at(j, last.session).summary.author,
                                   s.summary.author, SL_SIGN_PUBLIC_BYTES))
            SL_TRY(trust_roll(run, &last, err));
    }
    return SL_OK;
}

static sl_rc accept_item(struct decision_run *run, const struct sl_key_work_item *item,
                         struct sl_err *err)
{
    const struct sl_key_act *last_other = NULL;

    if (item->kind == SL_WORK_ROLL)
        return trust_roll(run, &item->last->entry, err);
    for (const struct sl_key_act *act = item->acts; act <= item->last; act++)
        if (act->entry.kind != SL_ENTRY_TESTIMONY)
            last_other = act;
    if (last_other != NULL)
        SL_TRY(trust_session(run, &last_other->entry, err));
    /* A successor is asked again, and gives one answer for each session (ASK-3). */
    if (run->writes && item->kind <= SL_WORK_INVITATION)
        SL_TRY(sl_decision_writer_send(&run->writer, err));
    if (last_other == item->last)
        return SL_OK;
    SL_TRY(trust_attached_files(run, item->last, err));
    return add_decision(run, item->last, err);
}

static sl_rc answer_items(struct decision_run *run, struct sl_err *err)
{
    for (size_t i = 0; i < run->work.count; i++)
        SL_TRY(run->job->decision == SL_DECISION_ACCEPT
                   ? accept_item(run, &run->work.items[i], err)
                   : add_decision(run, run->work.items[i].last, err));
    return SL_OK;
}

static sl_rc decide(struct sl *sl, const struct sl_work_decide *job, bool is_reply,
                    struct sl_work_decided *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    AUTO_DECISION_RUN run = {
        .sl = sl, .job = job, .is_reply = is_reply, .body = calloc(1, sizeof *run.body)
    };
    const bool all_unknown = job->decision == SL_DECISION_REJECT_UNKNOWN;

    *ret = (struct sl_work_decided){ 0 };
    SL_TRY(sl_check_alloc(run.body, err));
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, SL_ROLE_ADMIN, &run.prod, err));
    for (size_t i = 0; !all_unknown && (i == 0 || i < job->id_count); i++)
        SL_TRY(check_id(job->id_count > 0 ? job->ids[i] : "", err));
    SL_TRY(sl_work_journal_load(sl, &run.prod, true, &run.j, &run.unreachable, err));
    /* The journal may have just shown that this administrator was replaced. */
    SL_TRY(sl_production_require_admin(run.prod.vault, err));

    if (run.unreachable.rc != SL_OK)
        SL_TRY(find_remembered_keepers(&run, err));
    else if (!all_unknown)
        SL_TRY(find_work(&run, err));
    SL_TRY(answer_items(&run, err));
    ret->sessions = run.sessions;
    SL_TRY(sl_work_list_describe(run.j, &run.work, &ret->work, err));
    const bool closes = all_unknown || job->decision == SL_DECISION_REJECT_KEY;
    if (closes)
        ret->silent_count = sl_revoke_list_silent_keepers(run.j, ret->silent);
    if (job->confirm != NULL)
        SL_TRY(confirm_plan(&run, closes, ret, err));
    if (job->dry_run)
        return SL_OK;

    for (size_t i = 0; job->decision == SL_DECISION_ACCEPT && i < run.work.act_count; i++)
        SL_TRY(sl_cancelled_keepers_reopen(sl, &run.prod, run.j, &run.work.acts[i].entry, err));
    if (run.unreachable.rc != SL_OK)
        SL_TRY(require_reopened_keeper(&run, err));
    run.writer = (struct sl_decision_writer){ .sl = sl, .prod = &run.prod, .journal = run.j };
    run.writes = true;
    SL_TRY(all_unknown ? sl_decision_writer_add(&run.writer, job->decision, NULL, NULL, err)
                       : answer_items(&run, err));
    SL_TRY(sl_decision_writer_send(&run.writer, err));
    sl_leave_notices_after_change(&run.prod);
    return run.left_out.rc == SL_OK ? SL_OK : sl_fail_from(err, run.left_out.rc, &run.left_out);
}

sl_rc sl_work_decide_items(struct sl *sl, const struct sl_work_decide *job,
                           struct sl_work_decided *ret, struct sl_err *err)
{
    return decide(sl, job, false, ret, err);
}

static sl_rc record_answer(struct sl *sl, const struct sl_key_location *at,
                           const struct sl_work_list *list, enum sl_work_answer answer,
                           struct sl_err *err)
{
    const char **ids = calloc(list->count + 1, sizeof *ids);
    struct sl_work_decide job = {
        .at = *at,
        .decision = answer == SL_WORK_YES ? SL_DECISION_ACCEPT : SL_DECISION_REJECT,
        .ids = ids,
    };
    struct sl_work_decided done = { 0 };

    SL_TRY(sl_check_alloc(ids, err));
    for (size_t i = 0; i < list->count; i++)
        if (list->items[i].answer == answer && list->items[i].suggested != answer)
            ids[job.id_count++] = list->items[i].id;
    const sl_rc rc = job.id_count > 0 ? decide(sl, &job, true, &done, err) : SL_OK;
    sl_work_list_clear(&done.work);
    free(ids);
    return rc;
}

/* Each Yes comes first, because it may open the only disks that can take a No. */
sl_rc sl_work_record_replies(struct sl *sl, const struct sl_key_location *at,
                             struct sl_work_list *list, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    sl_work_list_apply_replies(list);
    const sl_rc rc = record_answer(sl, at, list, SL_WORK_YES, &cause);
    if (rc != SL_E_CANCELLED)
        SL_TRY(record_answer(sl, at, list, SL_WORK_NO, err));
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}
